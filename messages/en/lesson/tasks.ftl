elapsed-time = { $minutes } min { $seconds } s
