# The figures of experiments. A cell has room for one short word.

experiment-link = A run of the experiment "{ $question }" with { $values }.
experiment-seconds = { $seconds } s
experiment-partition = Partition { $partition }
experiment-broker = Broker { $broker }
experiment-offset = offset { $offset }
experiment-record = record { $number }
experiment-role = { $role ->
    [leader] Leader
    [new] New leader
    [old] Old leader
   *[follower] Follower
}
experiment-down = { $role }, down

## Logs

experiment-offsets = Topic { $topic }. Each partition has its own offsets.
experiment-consumed = consumed
experiment-log-end = log end
experiment-segments = Each tile is a record, with its age in seconds. Each bracket is a segment. Dashed records are deleted, and orange ones are older than retention.ms.
experiment-keys = Each column is a key. The number is the partition that its record went to.
experiment-first-record = Before
experiment-last-record = After
experiment-moved = moved
experiment-batches = { $count } records of the run. Each tile is a record, and each bracket is one batch.

## Delivery

experiment-acknowledged = ✓
experiment-sent = sent
experiment-failed = error
experiment-waiting = waiting
experiment-lost = lost
experiment-missing = missing
experiment-deliveries = Each column is an order. The ledger shows how often it was charged.
experiment-restarted = After the restart
experiment-resumes = resumes at offset { $offset }
experiment-ledger = Ledger
experiment-times = { $count }×
experiment-duplicate = duplicate
experiment-ignored = 1 ignored

## Timelines

experiment-in-isr = in the ISR
experiment-out-of-isr = out of the ISR
experiment-waits = waits { $seconds } s
experiment-assignments = Each bar is the consumer that owns the partition. Nothing is consumed in a hatched gap.
experiment-unassigned = no consumer

## Windows

experiment-windows = Records arrive from left to right. Each tile shows a record's event time, in seconds.
experiment-stream-time = Stream time
experiment-window = Window { $start }–{ $end }
experiment-window-closed = Closes at { $seconds }
experiment-window-open = Still open
experiment-dropped = dropped
experiment-in-grace = in grace
