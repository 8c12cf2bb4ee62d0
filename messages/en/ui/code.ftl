# The Code view's mount point, and the tasks that open it. Its own text is in ../code.

code-view = Code
code-loading = Loading the editor
code-load-failed = The editor could not be loaded. Check your connection and reload the page.
code-task-edit = Edit { $file }
code-task-test = Test under faults
code-task-open-run = Open the failing run
code-test-run = Test run { $seed }
code-test-run-note = Your own run is paused and unchanged.
code-test-run-close = Back to test results
