### What-if runs: choosing a change and comparing the outcomes.

what-if-other = What-if run
what-if-replay = Replay this run with one change
what-if-choose = What do you want to change?
# The row of changes that do not belong to one command.
what-if-all = whole cluster
what-if-change = What-if run
what-if-change-key = Replay this run with one change and compare the outcomes (D)
what-if-compare = Compare
what-if-not-now = Cancel
what-if-back = Close comparison
what-if-first = First difference
# Jumps to the end of both runs.
what-if-outcome = Outcome
what-if-plays = Replaying the run…
what-if-same = No difference yet.
what-if-always-same = Both runs have the same outcome for producers and consumers.
# The changes on offer for a fault, and for the whole run.
what-if-omit = skip it
what-if-other-seed = different seed
what-if-earlier = { $duration } earlier
what-if-later = { $duration } later
what-if-total-acknowledged = ✓ { $count } acknowledged
what-if-total-rejected = { $count } rejected
what-if-total-duplicated = { $count } duplicated
what-if-total-out-of-order = { $count } out of order
what-if-total-redelivered = { $count } redelivered
what-if-total-wait = longest wait { $duration }
what-if-lost =
    { $this ->
        [one] This run lost 1 acknowledged record; the what-if run lost { $other }.
       *[other] This run lost { $this } acknowledged records; the what-if run lost { $other }.
    }
what-if-acknowledged =
    { $this ->
        [one] This run acknowledged 1 record; the what-if run acknowledged { $other }.
       *[other] This run acknowledged { $this } records; the what-if run acknowledged { $other }.
    }
what-if-rejected =
    { $this ->
        [one] This run rejected 1 record; the what-if run rejected { $other }.
       *[other] This run rejected { $this } records; the what-if run rejected { $other }.
    }
what-if-duplicated =
    { $this ->
        [one] This run wrote 1 duplicate; the what-if run wrote { $other }.
       *[other] This run wrote { $this } duplicates; the what-if run wrote { $other }.
    }
what-if-reordered =
    { $this ->
        [one] This run reordered 1 record; the what-if run reordered { $other }.
       *[other] This run reordered { $this } records; the what-if run reordered { $other }.
    }
what-if-redelivered =
    { $this ->
        [one] This run redelivered 1 record; the what-if run redelivered { $other }.
       *[other] This run redelivered { $this } records; the what-if run redelivered { $other }.
    }
what-if-revoked =
    { $this ->
        [one] This run revoked 1 partition; the what-if run revoked { $other }.
       *[other] This run revoked { $this } partitions; the what-if run revoked { $other }.
    }
what-if-waited = The longest producer wait was { $this } in this run and { $other } in the what-if run.
