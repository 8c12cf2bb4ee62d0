# The meaning of each metric, in one line.

metric-under-replicated-partitions = Partitions led by this broker that have fewer in-sync replicas than their replication factor.
metric-under-min-isr-partition-count = Partitions led by this broker whose ISR is smaller than min.insync.replicas. They reject writes with acks=all.
metric-at-min-isr-partition-count = Partitions led by this broker whose ISR has exactly min.insync.replicas members. If one more drops out, writes with acks=all fail.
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
metric-leader-count = Partitions whose leader is this broker. The number should be similar on all brokers.
metric-reassigning-partitions = Partitions led by this broker that are being reassigned.
metric-max-lag = The largest lag of any follower on this broker at its last fetch, in records.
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
metric-record-send-rate = Records that the producer sends per second, including retries.
metric-record-retry-rate = Records per second that the producer sends again after a retriable error.
metric-record-error-rate = Records per second that failed permanently and were reported to the application as errors.
metric-request-latency-avg = The average time from sending a produce request to its response, in milliseconds.
metric-batch-size-avg = The average size of a batch in bytes, after compression.
metric-compression-rate-avg = The average compressed size of a batch divided by its uncompressed size. Lower is better.
metric-record-queue-time-avg = The average time that a batch waited in the producer's buffer, in milliseconds.
metric-produce-throttle-time-avg = The average time for which brokers delayed the producer because of a quota, in milliseconds.
metric-records-lag-max = The largest recent lag of any of the consumer's partitions, measured from its position and not from the committed offset.
metric-records-consumed-rate = Records that the consumer receives per second.
metric-fetch-latency-avg = The average duration of a fetch request in milliseconds. It is near fetch.max.wait.ms when there are no new records.
metric-fetch-throttle-time-avg = The average time for which brokers delayed the consumer because of a quota, in milliseconds.
