# The Code view. After changing an id or a variable, run `UPDATE_TYPES=1 cargo test -p ottla-catalog`.

## The editor

code-editor = Code editor
code-source = Source code of { $name }
code-keys = Tab indents. To leave the editor, press Escape and then Tab.
code-files = Files
code-language = Language
code-no-files = This lab has no Python files yet. To edit another file, run nano FILE in a terminal.
code-new-file = New file
code-file-name = File name
code-create = Create
code-cancel = Cancel
code-save = Save
code-saved = Saved
code-saved-automatically = Saved automatically
code-not-saved = Not saved
code-commands-wait = The commands after nano run when you save this file.
code-discard = Discard changes
code-close-tab = Close { $name }
code-close-editor = Close the editor
code-run = Run
code-stop = Stop
code-kill = Kill
code-reset = Reset
code-reset-label = Reset to starter
code-was-reset = The file was reset to the starter code.
code-solution-shown = The solution replaced your code.
code-undo = Undo
code-download = Download
code-download-failed = The download failed. Check your connection and try again.

## The program's status

code-read-only = This is the finished program in Java, which does not run in the lab. Choose Python to edit and run.
code-running = Running
code-running-earlier = Running an earlier version
code-blocked = { $count ->
    [one] Blocked on line { $lines }
   *[other] Blocked on lines { $lines }
}
code-blocked-in = Blocked in { $call }
code-blocked-for = Blocked in { $call } for { $duration }
code-milliseconds = { $count } ms
code-seconds = { $count } s
code-interrupted = Stopped by Ctrl-C
code-exited = Exited with status { $code }
code-error = Error on line { $line }

## Files that cannot be created, edited or saved

code-not-written = This file cannot be saved: the path is not writable, the disk is full, or this run has reached its limit of uploads. Your text is still here, and you can download it.
code-problem-exists = A file with this name already exists.
code-problem-invalid_name = A file cannot be created at this path. Use a name such as consumer.py.
code-problem-too_many_files = The editor has reached its limit of files. Delete one in a terminal, with rm.
code-problem-too_large = This text exceeds the limit of { $limit } KB, so the lab cannot save or run it. Shorten it, undo the change, or download it.
code-problem-unwritable = The lab cannot write this file: this run has reached its limit of uploads, or a directory has the same name. Restart the lab to run it; that does not discard your code.
code-problem-unreadable_too_large = This file exceeds the editor's limit of { $limit } KB.
code-problem-unreadable_encoding = The editor cannot open this file, because it is not UTF-8 text. If it has another encoding, save it as UTF-8 and upload it again.
code-problem-other_lab = Another lab has opened. Try again.
code-problem-timeout = The engine did not respond. Try again.
code-problem-invalid_query = The engine could not read this text.

## Test under faults

code-test = Test under faults
code-results = Test results
code-show-results = Results
code-close = Close
code-testing = Testing under faults
code-progress = { $done } of { $runs } runs finished
code-shrinking = Finding the smallest failing run
code-outdated = The code has changed since this test. Run the test again.
code-passed = { $count } passed
code-failed = { $count } failed
code-run-passed = Run { $seed } passed
code-run-failed = Run { $seed } failed
code-smallest = Smallest failing run
code-open-run = Open this run
code-rewinds-to = Rewinds to { $time }
code-rewinds-to-line = Rewinds to { $time }, line { $line }
