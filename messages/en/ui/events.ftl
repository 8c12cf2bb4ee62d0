### Events on the timeline, in the event list and in Why. The page capitalizes the first letter, so do not start with a
### topic or group name.

event-column-time = Time
event-column-node = Node
event-column-event = Event
event-column-log-message = Log message
event-some-broker = a broker
event-started = { $node } started
event-stopped = { $node } shut down
event-failed = { $node } exited after a fatal error
event-follower-lagging = Broker { $follower } has lagged behind the leader of { $topic } for { $duration }
event-under-min-isr = Topic { $topic } rejects acks=all writes: ISR size { $size }, min.insync.replicas={ $needed }
event-truncated =
    { $count ->
        [one] { $node } truncated 1 record from { $topic }
       *[other] { $node } truncated { $count } records from { $topic }
    }
event-segments-deleted = Old segments of { $topic } were deleted
event-compacted = Topic { $topic } was compacted
event-controller-active = { $node } became the active controller
event-candidate = { $node } started an election
event-session-expired = Broker { $broker } sent no heartbeat for { $duration }
event-rebalanced = Group { $group } rebalanced
event-committed = Group { $group } committed offsets
event-laptop = the laptop
event-process = process { $pid }
event-killed = { $process } was killed
event-stopping = { $process } was asked to shut down
event-paused = { $process } was paused
event-resumed = { $process } resumed
event-signalled = { $process } received signal { $signal }
event-power-lost = { $host } lost power
event-power-restored = Power to { $host } was restored
event-disk-full = The disk on { $host } is full
event-disk-failed = The disk on { $host } failed
event-disk-healed = The disk on { $host } was healed
event-disk-latency-normal = Disk latency on { $host } is back to normal
event-disk-latency = Disk latency on { $host } increased by { $ms } ms
event-clock-corrected = The clock on { $host } was corrected
event-clock-ahead = The clock on { $host } is { $skew } ahead
event-clock-behind = The clock on { $host } is { $skew } behind
event-link-cut = The link between { $first } and { $second } was cut
event-link-healed = The link between { $first } and { $second } was healed
event-link-cut-one-way = The link from { $from } to { $to } was cut
event-link-healed-one-way = The link from { $from } to { $to } was healed
event-latency-normal = Latency from { $from } to { $to } is back to normal
event-latency = Latency from { $from } to { $to } increased by { $ms } ms
event-packet-loss-ended = Packet loss from { $from } to { $to } ended
event-packet-loss = The link from { $from } to { $to } drops { $percent }% of packets
event-packets-dropped =
    { $count ->
        [one] The next packet from { $from } to { $to } will be dropped
       *[other] The next { $count } packets from { $from } to { $to } will be dropped
    }
event-topic-created = Topic { $topic } was created
event-topic-deleted = Topic { $topic } was deleted
event-broker-fenced = Broker { $id } was fenced
event-broker-unfenced = Broker { $id } was unfenced
event-broker-stopping = Broker { $id } began a controlled shutdown
event-broker-unregistered = Broker { $id } was unregistered
event-no-leader = No leader is available for { $topics }
event-elected =
    { $count ->
        [one] Broker { $brokers } was elected leader for { $topics }
       *[other] Brokers { $brokers } were elected leaders for { $topics }
    }
event-isr-shrunk =
    { $count ->
        [one] Broker { $brokers } left the ISR of { $topics }
       *[other] Brokers { $brokers } left the ISR of { $topics }
    }
event-isr-expanded =
    { $count ->
        [one] Broker { $brokers } joined the ISR of { $topics }
       *[other] Brokers { $brokers } joined the ISR of { $topics }
    }
event-stale-leader = A write went to a broker that is not the leader of { $topic } ({ $error })
event-write-rejected = A write to { $topic } failed with { $error }
event-missed-heartbeat = A consumer was removed from group { $group }: no heartbeat for { $timeout }
event-missed-poll = A consumer left group { $group }: no poll() for { $timeout } (max.poll.interval.ms)
event-missed-rebalance = A consumer was removed from group { $group }: it did not rejoin within { $timeout }
event-more-topics = { $first } and { $count } more
event-tasks-assigned = an instance of { $application } was assigned { $count ->
    [one] task
   *[other] tasks
} { $tasks }
event-task-count = an instance of { $application } has { $count } active tasks
event-task-restoring = task { $task } is restoring a state store
event-task-restored = task { $task } restored { $count } { $count ->
    [one] record
   *[other] records
} from its changelog
event-late-record = task { $task } dropped a late record
event-instance-failed = an instance of { $application } failed with { $error }
