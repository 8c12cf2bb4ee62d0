elapsed-time = { $minutes } min { $seconds } s
goal-holds-succeeded = { $command } ran successfully.
goal-not-succeeded = { $command } has not run successfully yet.
