# What a run adds to the sentence of a cause, which is in ../causes/causes.ftl.

# Follows the largest findings of one kind.
cause-more-variants = The same cause applies in { $count } more cases, with other brokers, clients or settings.
cause-error-seen = The producer reported { $exception }: { $message }.
cause-printed = It printed: { $line }
cause-consumer-failed = The last one failed, and printed: { $line }
cause-injected = The error was { $error }.
cause-leader-changed = Broker { $broker } acknowledged them, and broker { $leader } became leader.
cause-broker = That was broker { $broker }.
cause-topic = The topic is { $topic }.
cause-limit = That limit is { $limit } bytes.
cause-timeout = That timeout is { $timeout_ms } ms.
cause-batch-size = It had { $bytes } bytes, and the topic's max.message.bytes is { $limit }.
cause-attempts = Processing failed { $attempts } times for each of these records.
cause-reset-policy = { $policy ->
    [earliest] auto.offset.reset={ $policy } chose the start of the log.
    [latest] auto.offset.reset={ $policy } chose the end of the log.
   *[other] auto.offset.reset={ $policy } chose the first record within that duration.
}
cause-earlier-group = Its group was { $group } before.
cause-kept-position = It continued at the offset that it had reached in the deleted topic.
cause-fetched-before-deletion = The consumer fetched these records before their topic was deleted.
cause-offsets-reused = Later records got the same offsets. The group had already passed those offsets, and skipped the later records.
cause-moved-forward = The new offset is after these records.
cause-moved-back = The new offset is before records that had already been read.
cause-timestamp = One of them was { $timestamp }.
cause-exited = It exited, so the next one read them again.
cause-not-committing = Its last commit or its start was { $seconds } seconds ago, and lag counts from the committed offset.
cause-missed-deadline = { $state ->
    [dead] The consumer had died, and its session timed out after { $timeout_ms } ms.
    [late] The consumer did not rejoin a rebalance within { $timeout_ms } ms.
   *[silent] The consumer sent no heartbeat for { $timeout_ms } ms, although it had not exited.
}
cause-unreachable = That is broker { $broker }.
cause-coordinator-unreachable = That is broker { $broker }, which coordinates the group.
cause-wrong-address = Broker { $broker } advertises { $address }.
cause-client-id = Its client.id is { $id }.
cause-transactional-id = That ID is { $id }.
cause-open-transaction = It is the transaction of { $id }, whose timeout is { $timeout_ms } ms.
cause-min-isr = With { $isr } of { $needed }, its leader rejected writes with acks=all.
cause-min-isr-hides = With { $isr } of { $needed }, its high watermark does not advance, so consumers cannot see new records.
cause-only-replica = It has only one replica.
cause-on-its-way = No more than about a second's work is waiting.
cause-in-producer = The producer is collecting a batch, or its request is on its way.
cause-connecting = The producer is still connecting to the cluster.
cause-next-commit = These records have been read, and the next commit will cover them.
cause-caught-up = The consumer has read its partitions to the end.
cause-trend = In the last { $seconds } s, { $sent } records arrived and the group processed { $processed }.
cause-peak = The backlog reached { $peak } records, and is now { $waiting }.
cause-retrying = The producer is still sending the records that it held meanwhile.
cause-consumers = { $consumers ->
    [one] It has 1 consumer
   *[other] It has { $consumers } consumers
} for { $partitions ->
    [one] 1 partition.
   *[other] { $partitions } partitions.
}
cause-hot-partition = Partition { $partition } gets { $share }% of them.
cause-session = { $timeout_ms ->
    [0] That timeout is the brokers' group.consumer.session.timeout.ms.
   *[other] Its session.timeout.ms is { $timeout_ms }.
}
cause-no-offsets-topic = It needs { $needed } brokers, and has { $brokers }.
cause-offsets-partition = That is partition { $partition }.
cause-assignors = They use { $assignor }, and its first is { $own }.
cause-widest-topic = { $widest ->
    [one] No topic has more than 1 partition.
   *[other] No topic has more than { $widest } partitions.
}
cause-not-polling = Its last call was { $seconds } s ago.
cause-last-received = That record is at offset { $offset } of { $partition }.
cause-passed-over = It left out the record at offset { $offset } of { $partition }, which the next offset, { $next }, covers.
cause-split-key = The key { $key } is in partition { $first } by { $first_hash }, and in partition { $second } by { $second_hash }.
cause-hash = { $partitioner ->
    [java] murmur2 (Java's partitioner)
    [consistent] CRC32 (librdkafka's { $partitioner })
    [consistent_random] CRC32 (librdkafka's default partitioner)
   *[other] librdkafka's { $partitioner }
}
