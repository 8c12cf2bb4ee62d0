# The meaning of each metric, in one line.

metric-under-replicated-partitions = Partitions led by this broker that have fewer in-sync replicas than their replication factor.
metric-under-min-isr-partition-count = Partitions led by this broker whose ISR is smaller than min.insync.replicas. They reject writes with acks=all.
metric-at-min-isr-partition-count = Partitions led by this broker whose ISR has exactly min.insync.replicas members, so they cannot lose another.
metric-offline-partitions-count = Partitions without a leader. They can be neither written nor read.
metric-active-controller-count = 1 on the active controller and 0 on the others. The sum over the cluster must be 1.
metric-active-broker-count = Brokers that are registered and not fenced.
metric-fenced-broker-count = Registered brokers that are fenced, because they have stopped or miss their heartbeats. Always 0 with ZooKeeper.
metric-global-topic-count = Topics in the cluster, including internal topics.
metric-global-partition-count = Partitions in the cluster, including those of internal topics.
metric-preferred-replica-imbalance-count = Partitions whose leader is not their preferred replica.
metric-unclean-leader-elections-per-sec = Elections of an out-of-sync replica as leader, which can lose acknowledged records.
metric-isr-shrinks-per-sec = How often this leader removed lagging followers from an ISR. Removals by the controller are not counted.
metric-isr-expands-per-sec = How often this leader added a follower that had caught up to an ISR.
metric-partition-count = Replicas on this broker, both leaders and followers.
metric-leader-count = Partitions that this broker leads. It should be similar on all brokers.
metric-reassigning-partitions = Partitions led by this broker that are being reassigned.
metric-max-lag = The most records by which a follower on this broker was behind its leader at its last fetch.
metric-broker-state = The state of the broker: 1 is starting, 2 is recovering, 3 is running and 6 is a controlled shutdown.
metric-messages-in-per-sec = Records that this broker appended as leader.
metric-bytes-in-per-sec = Bytes that this broker appended as leader, after compression. Replication is not included.
metric-bytes-out-per-sec = Bytes of records that this broker sent to consumers. Replication is not included.
metric-bytes-rejected-per-sec = Bytes of batches that were rejected for exceeding max.message.bytes.
metric-total-produce-requests-per-sec = Produce requests, counted once for each partition in a request.
metric-failed-produce-requests-per-sec = Appends that failed, for example with NOT_ENOUGH_REPLICAS. Leader changes and oversized batches are not counted.
metric-replication-bytes-in-per-sec = Bytes that the followers on this broker fetched from their leaders.
metric-replication-bytes-out-per-sec = Bytes that the leaders on this broker sent to their followers.
metric-size = The size of a replica's log on disk, in bytes. A plot shows the sum for each broker.
metric-log-start-offset = The first offset in a replica's log.
metric-log-end-offset = The offset that the next record in a replica's log will get.
