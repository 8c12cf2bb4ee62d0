# The table of causes. A cause's sentence holds for every run and client, and its fix follows the settings that the table names.

list = { $first } and { $last }
change = { $action ->
    [raise] Raise { $settings }
    [lower] Lower { $settings }
    [unset] Leave { $settings } unset
   *[set] Set { $settings }
} on the { $scope ->
    [Producer] producer
    [Consumer] consumer
    [Topic] topic
   *[Broker] brokers
}.
fix-durable = With three replicas, a record is then acknowledged only once two brokers have it.
fix-store-after-work = Then call store_offsets() after the work on each record.
unknown = The run does not show a cause.
normal = Nothing is wrong.

## Records that no log has

acks-one = With acks=1, the leader acknowledged the records before a follower had fetched them, and the next leader did not have them.
acks-zero = With acks=0, the producer took the records for delivered as soon as it had sent them. The leader's log does not have them.
fix-acks-zero = The producer then retries until the records are stored, or reports an error.
silent-rejection = The broker rejected a batch that was too large. With acks=0, the producer never saw the error.
fix-silent-rejection = The producer then reports the error. To store such records, the topic needs a higher max.message.bytes.
stale-leader = A broker still took itself for the leader after another was elected, and acknowledged records that no follower fetched.
unclean-election = A replica became leader although it was not in sync, so it lacked these records.
fix-unclean-election = The partition then stays offline until a replica with every committed record returns.
unflushed = A broker lost power before it had flushed the records to its disk, and then led the partition without them.
fix-unflushed = Kafka relies on replicas instead of flushes, so use three replicas that cannot lose power together.
producer-exited = The producer's process ended while these records were still in its buffer.
fix-producer-exited = Call flush() before exiting, and treat a record as sent only after its acknowledgement.

## Records that a group skipped

started-at-end = The group had no committed offset, so it started after records that were already there.
fix-started-at-end = That applies only while the group has no committed offset. Once it has one, stop the group and reset its offsets.
new-partition = A partition was added, and got records before the group noticed it. The group had no committed offset for it, and started after them.
fix-new-partition = Do that before you add partitions.
never-committed = The group had been assigned this partition, but had never committed an offset for it, so the next consumer did not continue where the last had stopped.
fix-never-committed = A partition without a committed offset is then read from its start.
new-group-id = The program restarted with another group.id, which had no committed offset.
fix-new-group-id = Keep the group.id the same across restarts.
offsets-expired = The group's committed offset had expired or was deleted.
fix-offsets-expired = It must exceed the longest time for which the group is empty.
out-of-range = The group's position was no longer in the log, and the reset also skipped records that remained.
fix-out-of-range = Also let the topic's retention outlast the time for which a consumer can be away.
offsets-reset = A tool changed the group's committed offset.
fix-offsets-reset = To process skipped records, stop the group and reset its offsets to an earlier point. Before you replay records, make the processing idempotent.
seek = The application changed its position with seek().
committed-early = A consumer committed an offset beyond records that it had not processed, so the group continues after them.
fix-committed-early = Turn automatic commits off, and commit an offset only after its record has been processed and any output is acknowledged. That also applies at shutdown and before partitions are revoked.
stored-early = librdkafka stores a record's offset as soon as poll() returns it, and commits on a timer. It committed records that were not processed yet, so the group continues after them.
failed-after-commit = A consumer failed after an automatic commit had covered the last record that it received. If its work on that record was unfinished, the record is lost.
passed-over = The application stores or commits the offset of each record, but left some out. A later offset covers them, so if their processing failed, they are not delivered again.
fix-passed-over = Leaving an offset out does not retry its record. Retry the record before the next poll(), or write it to a dead-letter topic.
retention-time = The topic's retention.ms deleted these records before the group read them.
fix-retention-time = It must exceed the group's longest delay.
retention-size = The topic's retention.bytes deleted these records before the group read them.
fix-retention-size = It applies to each partition, and must exceed the group's largest backlog.
deleted-on-request = A DeleteRecords request deleted these records before the group read them.
topic-deleted = The topic was deleted before the group had read these records.
fix-topic-deleted = Before you delete a topic, stop its producers and wait until no group has a lag.
topic-recreated = The topic was deleted and created again, and its offsets began at 0 again. The group started after these records.
fix-topic-recreated = Stop the group's consumers before you delete a topic. When it exists again, reset the group's offsets to the earliest and start them.
old-timestamps = The records had timestamps far in the past, so retention.ms deleted them before the group read them.
fix-old-timestamps = Or correct the producer, whose timestamps must be in milliseconds.
compacted = The topic is compacted. Later records with the same keys replaced these before the consumer got to them.
fix-compacted = Do that only if every record matters: retention then also deletes the latest record of a key.
skipped-as-malformed = The application could not parse these records, and skipped them.
fix-skipped-as-malformed = Write such records to a dead-letter topic, so that they can be repaired.
attempts-exhausted = After the last attempt at a record, the error handler logged it, skipped it and committed its offset. Spring's default handler does that.
fix-attempts-exhausted = Give the handler an unlimited back-off for errors that pass, or let it write the record to a dead-letter topic.

## Repeated and reordered records

producer-retry = The broker stored a batch, but its producer got no acknowledgement and sent the batch again. The log has it twice.
fix-producer-retry = The broker then recognizes a retry by its sequence number.
resent-after-loss = A consumer had fetched these records when the log lost them, in a leader change or with its topic. Their producer had no acknowledgement yet, and sent them again.
fix-resent-after-loss = Make processing idempotent. An idempotent producer does not help here, because no broker has the first copy.
reordered = The producer retried a record after a later record had been stored.
fix-reordered = The broker then stores a producer's batches in order.
crash-before-commit = A consumer died after it had processed these records, but before it committed them. The next one started at the committed offset.
fix-crash-before-commit = Committing more often repeats fewer records. Only idempotent processing or a transaction makes a repeat harmless.
not-committed = A consumer has read these records without committing them.
fix-not-committed-spring = Spring commits once the listener has finished a whole poll, so a shutdown must have time for one.
fix-not-committed-librdkafka = Commit after processing, and before close(). enable.auto.commit alone can lose records instead, because librdkafka also commits records that are not processed yet.
fix-not-committed = Commit after processing, and before close(). Otherwise a restart reads these records again.
commit-lost = The brokers with the group's offsets lost power before they had flushed its latest commits.
fix-commit-lost = Commits are records in __consumer_offsets, and survive only if one of its replicas does. Keep those from losing power together, and make processing idempotent.
revoked-before-commit = A rebalance took the partition from a consumer that had not committed these records. The next owner started at the committed offset.
fix-revoked-before-commit = Commit before partitions are revoked, and make the processing idempotent.
poll-timeout = A consumer worked on the records of one poll for longer than its max.poll.interval.ms. It lost its partitions, and could not commit.
fix-poll-timeout-librdkafka = It must exceed the longest work between two polls.
fix-poll-timeout = If a single record takes that long, the consumer needs a longer max.poll.interval.ms.
session-timeout = The group removed a consumer that had missed a deadline. The next owner of its partitions starts at the committed offset.
fix-session-timeout = Make the processing idempotent: no timeout can tell a dead consumer from a slow one.
reset-to-start = The group's position was outside the log, and the reset moved it back to records that it had already read.
fix-reset-to-start = Make the processing idempotent, and commit only offsets that the consumer has read.
committed-one-short = The consumer committed the offset of the last record that it had read. A committed offset names the next record to read, so that one was read again.
fix-committed-one-short = Commit the record's offset plus 1.
manual-assignment = A consumer chose its partitions with assign(). The group does not coordinate such consumers, so another one with the same group.id read them too.
fix-manual-assignment = Use subscribe(), or assign each partition to only one consumer.
aborted-offsets = The offsets of these records were committed in a transaction that was then aborted, so the group read the records again.
fix-aborted-offsets = That is how transactions recover. Consumers of the output see each result once if they use isolation.level=read_committed.
service-retry = The application got no response from the service that it calls, and repeated its request.
fix-service-retry = Give each request a key by which the service recognizes a repeat.
split-key = Records with one key are in two partitions, because their producers hash keys differently. Kafka keeps order only within a partition.
fix-split-key = That is a setting of librdkafka, and selects Java's hash. Records that are already stored stay in their partitions.

## Transactions

transaction-aborted = These records belong to transactions that were aborted. Consumers with isolation.level=read_committed skip them.
read-aborted = These records belong to transactions that were aborted. This consumer gets them anyway, because its isolation.level is read_uncommitted.
fenced = Another producer started with the same transactional.id, which fences this one.
fix-fenced = Give each running instance its own transactional.id.
transaction-timeout = The transaction was open for longer than its transaction.timeout.ms, so the coordinator aborted it. No other producer took its transactional.id.
fix-transaction-timeout = The brokers accept at most their transaction.max.timeout.ms, 15 minutes by default. Beyond that, commit sooner.
open-transaction = A transaction is still open, and a read_committed consumer cannot read past its first record.
fix-open-transaction = It ends when its producer commits, aborts or restarts with the same transactional.id, or after its transaction.timeout.ms.
unstable-offsets = An open transaction holds offsets of this group, so the consumer cannot learn where to start (UNSTABLE_OFFSET_COMMIT).
transaction-marker = The group has read every record. Only transaction markers or aborted records follow its committed offset, and they have offsets too.
fix-transaction-marker = This lag is harmless. It ends when the consumer commits its position instead of the last record's offset plus one.

## Refused records

request-too-large = A record was larger than its producer allows, so it was never sent.
fix-request-too-large = The topic's max.message.bytes must allow the record too.
larger-than-buffer = A record was larger than its producer's whole buffer.memory, so it was never sent.
record-too-large = A batch was larger than the topic's max.message.bytes.
fix-record-too-large = Or compress the records, or send smaller ones.
key-required = The topic is compacted, and a record had no key.
fix-key-required = Give every record a key.
unknown-topic = The client used a topic that did not exist.
fix-unknown-topic = Check its name, or create it.
unknown-partition = The application chose a partition that the topic does not have.
fix-unknown-partition = Partitions are numbered from 0. Read their number from the metadata, or let the key choose.
unserved-reports = The producer's queue was full of records that had been delivered. They stay there until the application polls their delivery reports.
fix-unserved-reports = Call poll(0) after each produce().
buffer-full = The producer's buffer was full. No fault held its records back, so the application filled it faster than it was sent.
fix-buffer-full = A larger buffer absorbs only bursts. If the rate lasts, wait and send the record again.
delivery-timeout = The producer got no acknowledgement within its delivery timeout, and gave up. The records may be in the log anyway.
fix-delivery-timeout = The timeout must outlast the longest outage, and the buffer must hold the records of that time.
denied = A security check stopped this client.
fix-denied = Correct its settings, or give its principal the missing permission.
injected = A request fault made the broker reject, drop or delay a request.

## Brokers

min-isr = The partition has fewer in-sync replicas than min.insync.replicas requires.
fix-min-isr = Bring the missing replicas back. To survive one failure, keep min.insync.replicas below the replication factor.
leaderless = The partition has no leader, because no replica that has every committed record is online.
fix-leaderless = Restart a broker that was last in the ISR.
broker-unreachable = The client gets no response from a broker that it needs.
fix-broker-unreachable = Restart the broker or repair the link. Another replica takes over from a broker that is down once its session expires.
wrong-address = A broker is running, but advertises an address at which this client cannot reach it.
fix-wrong-address = Correct advertised.listeners on that broker, and restart it. After the first connection, a client uses only advertised addresses.
follower-down = A follower is down or paused, but is still in the ISR. A record is committed only when the whole ISR has it.
fix-follower-down = The controller removes it from the ISR when its session expires: after broker.session.timeout.ms, 9 seconds by default, or zookeeper.session.timeout.ms. A clean shutdown leaves the ISR at once.
follower-stalled = A follower in the ISR does not fetch in time, because its link to the leader is slow or cut. A record is committed only when the whole ISR has it.
fix-follower-stalled = Repair that link. The leader removes a follower from the ISR only once it has lagged for replica.lag.time.max.ms.
disk-failed = A broker could not write to its disk.
fix-disk-failed = Repair the disk or free some space, and restart the broker.
throttled = A quota makes the brokers delay this client.
fix-throttled = Check the quotas with kafka-configs.sh. Clients with the same client.id share one.
no-coordinator = The group has no coordinator, because its partition of __consumer_offsets has no leader.
fix-no-coordinator = Restart a broker that has a replica of that partition. With three replicas, __consumer_offsets survives a broker failure.
no-offsets-topic = The group has no coordinator, because the cluster has too few brokers to create __consumer_offsets.
fix-no-offsets-topic = Start as many brokers as offsets.topic.replication.factor. A cluster with one broker needs the value 1.

## Consumers that get no records

no-consumer = No consumer of this group is running.
fix-no-consumer = Start one. The records wait until retention deletes them.
poison-pill = The consumer exited at a record that it cannot parse, and a restart meets the same record.
fix-poison-pill = Skip such records, or write them to a dead-letter topic.
awaits-session = A consumer died without leaving the group, and the group waits for it until its session times out.
fix-awaits-session = A consumer that is closed leaves at once. The session timeout cannot be below the brokers' minimum, by default 6 seconds, or 45 with group.protocol=consumer.
awaits-static-member = A static member has stopped, and the group keeps its partitions for it until its session times out.
fix-awaits-static-member = Restart it with the same group.instance.id.
suspended = The client's process is suspended.
fix-suspended = Resume it, or stop it.
rebalancing = The group is rebalancing, and waits until every member has finished its work and rejoined.
inconsistent-protocol = The consumer has no assignor in common with the group's other members.
fix-inconsistent-protocol-librdkafka = Give it the group's assignor. librdkafka cannot list an eager and a cooperative one together, so stop all members before you change to cooperative-sticky.
fix-inconsistent-protocol = Add the group's assignor to its partition.assignment.strategy.
invalid-session-timeout = The consumer's session.timeout.ms is outside the range that the brokers allow.
fix-invalid-session-timeout = Or choose a value between the brokers' group.min.session.timeout.ms and group.max.session.timeout.ms.
group-full = The group already has as many members as the brokers allow.
fix-group-full = Run fewer consumers. The limit is the brokers' group.max.size, or group.consumer.max.size with group.protocol=consumer.
instance-id-taken = Another consumer has the same group.instance.id, and the coordinator accepts only one of them.
fix-instance-id-taken = Give each instance its own group.instance.id.
unassigned = The partition is new, and the group's consumers have not noticed it yet.
fix-unassigned = By default, a consumer looks for new partitions every five minutes.
epoch-of-deleted-topic = The group committed an offset of a deleted topic with this name. Its leader epoch is higher than the new topic's, so the consumer takes the leader for outdated and does not fetch.
not-subscribed = The group's consumers are running, but none of them subscribes to this topic any more.
fix-not-subscribed = A call of subscribe() replaces the previous one, so pass all topics in one call.
paused = The application has paused the partition.
fix-paused = Call resume().
not-polling = The application has stopped calling poll().
fix-not-polling = Find out what it is waiting for. After max.poll.interval.ms, it loses its partitions.
service-down = The consumer waits for its database, which does not respond.
fix-service-down = Resume or restart the database. In the lab, ledger serve & starts the ledger.
spare-member = Each partition is assigned to one consumer of the group, and this group has more consumers than partitions.
fix-spare-member = If it is another application, which needs every record, give it a group.id of its own. Otherwise it is a standby, and gets work if you add partitions.
range-assignor = The range assignor divides each topic by itself, starting with the same member, so the later members get no partition.
fix-range-assignor-java = Stop all members for that change, because they need an assignor in common.
fix-range-assignor = Stop all members, and pass partition_assignment_strategy=[RoundRobinPartitionAssignor] to each.
resumed-at-commit = The group had already read these partitions. A consumer starts at its committed offsets, whatever auto.offset.reset or --from-beginning says.
fix-resumed-at-commit = To read the records again, reset the group's offsets, or use another group.id.
other-member = This consumer has read its own partitions to the end. Other members of its group have the remaining partitions, and get those records.
fix-other-member = An application that needs every record needs a group.id of its own.
empty-topic = No record has ever been written to the consumer's topic.
fix-empty-topic = Check that the producer uses the same topic name. A misspelled topic can be created automatically.

## Backlogs that nothing blocks

working = The consumer has not got to these records yet, and the run shows nothing that blocks it.
catching-up = The group is working off a backlog.
after-outage = The backlog built up while a broker or a consumer was unavailable. That outage is over.
too-slow = Records arrive at least as fast as the group processes them. At these rates, it does not catch up.
fix-too-slow = Make the processing faster, or add consumers. Once every partition has its own consumer, add partitions too.
hot-partition = One partition gets so many of the records that its consumer does not catch up.
fix-hot-partition = More consumers do not help. Choose keys that spread more evenly.

## Mistakes in code that only the fault tests see

ignored-write-error = The application carried on although a write had failed.
fix-ignored-write-error = Check the result of every send, also of a dead letter or in a transaction. If one fails, send it again, abort or exit, because any later commit also covers the failed record.
committed-at-exit = The application committed its position although its work had failed, and then exited.
fix-committed-at-exit = Check the result of every send. Commit only after processing and every send have succeeded: not in a finally block, and not with auto-commit, which makes close() commit.
skipped-after-error = After an error, the application skipped valid records.
fix-skipped-after-error = If a database or service fails, keep retrying or exit without committing. Skip only a record that is invalid itself, and not the rest of its batch.
seen-too-early = The application ignored a redelivered record whose output it had never written.
fix-seen-too-early = If it skips records that it has seen before, mark a record as seen only after its output is acknowledged.
no-commits = A consumer that commits no offsets cannot continue where it stopped.
fix-no-commits = Also consume in a group, and commit each offset after its work. Without commits, every start would repeat the whole topic.
resumed-elsewhere = The application did not resume from its committed offset.
fix-resumed-elsewhere = Check your client's option for where to start, keep the same group, and do not seek forward.
not-redelivered = A running consumer gets a record only once, even without a commit.
fix-not-redelivered = Process it, seek() back to it, or exit.
committed-after-abort = An aborted transaction takes its output back, but does not move the consumer back.
fix-committed-after-abort = Commit offsets only inside the transaction, and after an abort seek back to the committed offsets or exit.
offsets-outside-transaction = The output and the input's offset were not committed atomically.
fix-offsets-outside-transaction = Commit both in the same transaction, with sendOffsetsToTransaction() or, in Spring, by sending inside the container's transaction.
zombie-commit = A consumer could still commit its transaction after another had taken over, because it sent the offsets without its member ID.
fix-zombie-commit = Pass the consumer's own groupMetadata() to sendOffsetsToTransaction(), or use one transactional.id for each input partition.
read-unstable-offset = A consumer's OffsetFetch request lacked require_stable, so it did not wait for the transaction that held its group's offsets.
fix-read-unstable-offset = Use a client version whose consumer sets require_stable, or one transactional.id for each input partition.
sent-again = The application itself wrote the same output again.
fix-sent-again = Leave retries to an idempotent producer, because a record whose delivery timed out may have been written. If repeats cannot be avoided, as with an outbox, give each record an ID, and let its consumers skip them.
answered-early = The application answered a request before its work was safe.
fix-answered-early = Answer a request only after the broker has acknowledged its event and any result is written, and report an error if either fails.
dual-write = A write to a database and one to Kafka are not atomic, and neither can safely come first.
fix-dual-write = Store the event in an outbox table in the same database transaction, and mark it as sent only after the broker has acknowledged it.
state-lost = The application lost its state in a restart or a rebalance.
fix-state-lost = Store a total where every instance can restore it, before you commit the offsets of its records.
counted-again = A redelivered record was added to its total again.
fix-counted-again = Store a total and its offsets atomically, or skip the records that it already includes. In Kafka Streams, use exactly-once processing.
