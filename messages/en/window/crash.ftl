### Why the engine stopped, when it left no panic message. The page shows these after "Error:".

crash-no-message = The engine exited without a message. It probably ran out of memory.
crash-outdated = The site has been updated since this page was opened. Reload the page.
crash-not-loaded = The engine could not be loaded.
crash-load-error = The engine could not be loaded: { $error }
crash-invalid-message = The engine sent an invalid message: { $error }
