### The pane that replaces the cluster after the engine has crashed repeatedly.

safe-title = The cluster has stopped
safe-about = The engine crashed repeatedly, so it was not restarted automatically. Your saved lab is unchanged. You can restart the engine, reset the lab, or download the run first.
safe-restart = Restart engine
safe-save-about = The run contains every input that led to the crash. Attach it to a bug report so that the crash can be reproduced.
safe-error = Error: { $error }
