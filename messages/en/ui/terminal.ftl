### Terminals and the clipboard.

terminal-choose = Terminal tabs
terminal-open = New terminal
terminal-clear = Clear
terminal-stderr = Error output
# Screen-reader text before a line of standard error.
terminal-stderr-spoken = error output:{ " " }
terminal-input-hint = Press Escape and then Tab to leave the terminal, or Escape twice to return to the lesson
# Follows a line that has not run yet.
terminal-queued = queued
terminal-waits-for-lab = The cluster is starting. These commands are queued and will run in order (Ctrl-C cancels them):
terminal-waits-for-engine = The engine has stopped. These commands are queued until you restart it:
# The name of the prompt that appears when a command is sent to a busy terminal.
terminal-busy = This terminal is busy
terminal-runs-here = Running:{ " " }
terminal-waits-for-end = Queued:{ " " }
terminal-end-it = Stop program (Ctrl-C)
terminal-do-not-run = Cancel
# The name of the completion buttons on a touch screen.
terminal-suggestions = Suggestions
terminal-enter = Enter ↵
terminal-run-in = Run in terminal { $number }
terminal-not-run = [ottla] This command did not run because the lab was replaced: { $line }
terminal-name = Terminal { $number }
terminal-input = Terminal { $number } input
terminal-output = Terminal { $number } output
terminal-copied = Copied
terminal-copy-failed = The browser blocked clipboard access. Select the text and copy it manually
