## The steps of a lesson

steps-show-all = Show all steps
steps-show-current = Show current step
steps-list = Steps
steps-spoken-done = Completed:{ " " }
steps-spoken-current = Current:{ " " }
steps-spoken-upcoming = Upcoming:{ " " }
steps-missed = This step can no longer be completed
steps-restart = Restart step
steps-skip = Continue anyway
steps-finish = Finish
steps-next = Next: { $step }

## Tasks

task-done = Done
task-run-again = Run again
task-type = Type
task-type-label = Type in Terminal { $terminal }: { $line }
task-in-terminal = in Terminal { $terminal }
task-show-command = Show command
task-blank = fill in the blank
task-program-ended = The program in this terminal is no longer running. Start it again:
