## The warning before a link or a download that contains a password.

passwords-link-title = This run contains a password
passwords-link-about = Anyone who gets the link or the report can read the passwords and keys in these places:
passwords-lesson-title = This lesson contains a password
passwords-lesson-about = The link contains the whole lesson, so anyone who has it can read these:
passwords-link-accept = Share anyway
passwords-download-title = This download contains a password
passwords-download-about = Anyone who gets { $name } can read the passwords and keys in these places:
passwords-download-accept = Download anyway
passwords-advice = A password that you made up as an example is safe to share. A run keeps everything that you typed or uploaded, even after you delete the file. To remove a real password, reset the lab in Settings and use an example instead.
passwords-cancel = Cancel

## Where a password is. The name of its setting follows.

passwords-typed = Terminal { $terminal }, typed line { $line }
passwords-file = { $path }, line { $line }
passwords-key-store = { $path }, a key store
passwords-editor = A file that was saved in the editor
passwords-script = The lesson's setup
passwords-settings = The cluster's configuration
passwords-message = The run's message
passwords-report = The report
passwords-stored = The stored files and configuration
passwords-more = and { $count } more
