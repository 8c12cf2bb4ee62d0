### Challenges, their checks and results, and concealed incidents. Code is between backticks.

challenge-title = Challenge: { $title }
challenge-about = Challenge · { $duration }
challenge-about-variant = Challenge · variant { $variant } · { $duration }
challenge-preparing = The brief and the requirements appear once the cluster has started.
challenge-requirements = Requirements
challenge-hint = Show hint { $number } of { $count }
challenge-hint-about = After a hint, this variant counts as “Solved with hints”. The solution comes after the last hint.
challenge-show-solution = Show solution
challenge-solution = Solution
challenge-solution-confirm = Show the solution?
challenge-solution-about = This variant will be recorded as “Solution shown”, which does not count as solved. You can still solve a new variant.
challenge-keep-trying = Keep trying
challenge-check = Check my solution
challenge-checking = Checking…
challenge-check-about = Tests each requirement on copies of your lab.
challenge-check-again = You have used the lab since the last check.
challenge-recheck = Check again
challenge-show-results = Show check results
challenge-new-variant = New variant
challenge-restart = Restart challenge
challenge-restart-about = Restarting resets this variant’s lab and discards your changes. Your best result and the hints that you have seen stay saved.
challenge-interrupted = The cluster restarted from its disks, which ended the incident. Restart the challenge to investigate it again. The files that you wrote or changed will be in the folder /previous.
challenge-no-variant = The variant in that address does not exist, so your current variant is open. Use a number from 1 to { $max }.
challenge-explanation = Explanation
challenge-next = Next on the { $path } path

## Results

challenge-solved = Solved
challenge-solved-with-hints = Solved with hints
challenge-solution-shown = Solution shown
challenge-verdict-solved = Your lab met every requirement, and you used no hints.
challenge-verdict-hints = Your lab met every requirement. Try a new variant to solve it without hints.
challenge-verdict-solution = Your lab met every requirement. Solve a new variant without the solution to complete the challenge.
challenge-verdict-shared = This lab met every requirement. It is a shared run, so your progress is unchanged.
challenge-project-about = Hints are recorded in your result. After Show solution, this project no longer counts as solved.
challenge-project-confirm = Show solution and give up
challenge-progress = View your progress

## The check

check-results = Check results
check-running = Checking your solution…
check-progress = { $ended } of { $count } runs finished
check-cancel = Cancel
check-close = Close check results
check-met = { $count ->
    [one] { $met } of 1 requirement met
   *[other] { $met } of { $count } requirements met
}
check-about = Each square is one run on a copy of your lab. Your lab is unchanged.
check-stale = You have used the lab since this check. Check again to test your changes.
check-status-met = Met
check-status-failed = Not met
check-status-pending = Not checked yet
check-runs-passed = { $count ->
    [one] { $method } · { $passed } of 1 run passed
   *[other] { $method } · { $passed } of { $count } runs passed
}
check-run-failed = Run { $number } failed
check-open-run = Open this run
check-open-run-about = Opens at the end of the run
check-open-run-restored = This check is from before the page was reloaded. Check again to open its runs.
check-run-label = Run of the check
check-run-title = Failed run { $number }: { $requirement }
check-run-note = Changes that you make in this run do not reach your lab.
check-run-close = Back to my lab

## A concealed incident

incident-title = Incident in progress
incident-about = Investigate as you would on a real cluster. The diagram returns once the incident is solved.
incident-tools = Terminals
incident-tools-about = Kafka’s tools describe topics, groups and configurations.
incident-console = Console
incident-console-about = The Console view shows brokers, topics, consumer lag and metrics.
incident-logs = Server logs
incident-logs-about = Search `/opt/kafka/logs/NODE/server.log` with `grep` or `tail`.
incident-hosts = Processes and disks
incident-hosts-about = `ps` lists the processes, and `df` shows disk usage.
incident-no-events = The cluster’s events are hidden until the incident is solved. Read the server logs instead.
