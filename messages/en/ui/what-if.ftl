### What-if runs: choosing a change and comparing the outcomes.

what-if-other = What-if run
what-if-replay = Replay this run with a suggested change, or with any number of your own
what-if-choose = What do you want to change?
# The row of changes that do not belong to one command.
what-if-all = whole cluster
what-if-change = What-if run
what-if-change-key = Replay this run with changes and compare the outcomes (D)
what-if-edit = Edit…
what-if-restore = Undo change
what-if-run-edits =
    { $count ->
        [one] Run with 1 changed command
       *[other] Run with { $count } changed commands
    }
what-if-open = What if…
what-if-share = Share both runs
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
what-if-except-files = { $change } (except in files)
what-if-omit = skip it
what-if-other-seed = different seed
what-if-earlier = { $duration } earlier
what-if-later = { $duration } later
what-if-total-acknowledged = ✓ { $count } acknowledged
what-if-total-refused = { $count } refused
what-if-total-duplicated = { $count } duplicated
what-if-total-out-of-order = { $count } out of order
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
what-if-refused =
    { $this ->
        [one] This run refused 1 record; the what-if run refused { $other }.
       *[other] This run refused { $this } records; the what-if run refused { $other }.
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
what-if-count = { $name }: { $this } { $what } in this run, { $other } in the what-if run.
what-if-gone = Acknowledged but gone from the log: { $this } in this run, { $other } in the what-if run.
what-if-unreplayed = No verdict: the what-if run could not repeat "{ $action }", so the runs differ by more than your change.
what-if-revoked =
    { $this ->
        [one] This run revoked 1 partition; the what-if run revoked { $other }.
       *[other] This run revoked { $this } partitions; the what-if run revoked { $other }.
    }
what-if-waited = The longest producer wait was { $this } in this run and { $other } in the what-if run.
