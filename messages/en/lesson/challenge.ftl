# Results of "Check my solution" that do not come from a challenge's file.

challenge-too-busy = The lab is too busy to be checked. Stop any load test or endless loop that you started, and check again.
