## ottla test: a mistake, its consequence and its fix. The other consequences are in lab/fault-test.ftl.

test-mistake-early = Your application committed offset { $offset } of { $partition } before it had produced the output for { $offsets }.
test-mistake-unacknowledged = Your application committed offset { $offset } of { $partition } without an acknowledgement of the output for { $offsets }.
test-mistake-commit-first = Your application committed offset { $offset } of { $partition } before it sent the output for { $id }, which the broker then refused with { $error }.
test-then-killed = Ottla killed it at that moment, and after the restart it resumed at { $offset } and skipped { $count ->
    [one] that record
   *[other] those records
}.
test-fix-wait = Commit an offset only after the output of every earlier record is acknowledged.
test-fix-store = Commit an offset only after the result of every earlier record is stored.
test-fix-shutdown = At shutdown, finish the queued records and wait for their output, or commit only the offsets of finished records.
test-fix-rebalance = Before partitions are revoked, finish their queued records, or commit only the offsets of finished records.

test-mistake-exit = Your application committed offset { $offset } of { $partition } and then exited, without output for { $offsets }.
test-mistake-refused-exit = The broker refused the output for { $id } with { $error }, and your application committed offset { $offset } of { $partition } before it exited.
test-fix-refused-exit = Check the result of every send, and commit only if it succeeded: not in a finally block, and not with enable.auto.commit=true, which makes close() commit.
test-fix-exit = Commit only after processing has succeeded: not before it, not in a finally block, and not with enable.auto.commit=true, which makes close() commit.

test-mistake-ignored = After the restart, your application received { $id } again, but committed offset { $offset } of { $partition } without producing its output.
test-fix-ignored = If it skips records that it has seen before, mark a record as seen only after its output is acknowledged.

test-mistake-batch = After the bad record, your application committed offset { $offset } of { $partition } without output for { $offsets }.
test-fix-batch = Handle errors for each record, so that one failure does not skip the rest of its batch.

test-mistake-refused = The broker refused the output for { $id } with { $error }, and your application still committed offset { $offset } of { $partition }.
test-fix-refused = Check the result of every send, and if one fails, send it again or exit, because any later commit also covers the failed record.

test-mistake-gave-up = Your application gave up on { $id } after { $attempts } refused writes ({ $error }), and committed offset { $offset } of { $partition }.
test-fix-gave-up = Keep retrying, exit without committing, or send the record to a dead-letter topic and check that write.
test-fix-spring = Keep retrying or use a dead-letter topic; in Spring, replace the default error handling, which skips a record after ten attempts.

test-mistake-dead-letter = The broker refused the dead letter for { $id } in { $topic } with { $error }, and your application still committed offset { $offset } of { $partition }.
test-fix-dead-letter = Wait for the dead letter's acknowledgement, and do not commit if that write fails too.

test-mistake-aborted = The transaction with the output for { $id } was not committed, but your application committed offset { $offset } of { $partition }.
test-fix-aborted = Commit offsets only inside the transaction, and after an abort seek back to the committed offsets or exit.

test-mistake-acks-0 = Your application writes to { $output } with acks=0, so it never learns whether a write has failed.
test-mistake-acks-1 = Your application writes to { $output } with acks=1, so the leader acknowledged the output for { $id } before any follower had it.
test-then-failover = Ottla killed that leader, and the new leader does not have the record.
test-fix-acks = Produce with acks=all, and commit only after the acknowledgement.

test-mistake-latest = Your application had no committed offset for { $partition }, so a new instance started at the end, at offset { $offset }.
test-fix-latest = Set auto.offset.reset=earliest.
test-mistake-seek = A new instance of your application started { $partition } at offset { $offset }, although the committed offset was { $committed }.
test-fix-seek = Resume from the committed offset: keep the same group.id, and do not seek forward.
test-then-skipped = It skipped { $offsets }, whose output is missing from { $output }.

test-mistake-zombie = The paused instance could still commit its transaction after another had taken over, because it sent the offsets without its member ID.
test-fix-zombie = Pass the consumer's own groupMetadata() to sendOffsetsToTransaction(), or use one transactional.id for each input partition.
test-mistake-offsets-outside = Your application committed a transaction with a record's output, and then received and processed that record again.
test-fix-offsets-outside = Commit the output and the next input offset in the same transaction, with sendOffsetsToTransaction() or, in Spring, by sending inside the container's transaction.
test-mistake-repeated = Your application received a record once, but wrote its output more than once.
test-fix-repeated = Write each output once, and leave retries to an idempotent producer or repeat them in a new transaction.
test-fix-idempotence = Set enable.idempotence=true.
test-fix-transaction = Write the output and commit the offsets in one transaction.
test-fix-upsert = Make the write idempotent, for example with a unique key in the database.

## The titles of the linked lessons

test-lesson-at-least-once = At-least-once delivery
test-lesson-acks = Acks: 0, 1 and all
test-lesson-dead-letters = Poison pills and dead-letter topics
test-lesson-commits = Commit strategies
test-lesson-transactions = Exactly-once with transactions
test-lesson-fencing = Zombie fencing
test-lesson-idempotence = The idempotent producer
test-lesson-idempotent-consumer = Idempotent consumers

## The sequence diagram. A row is a bold name and the rest.

test-step-fetched = returns { $partition }, { $offsets }
test-step-resumed = { $partition }, from offset { $offset }
test-step-commit = { $partition }, offset { $offset }
test-step-end-txn = commits { $partition }, offset { $offset }
test-step-produced = to { $topic }, for offset { $offset }: { $outcome }
test-step-acknowledged = acknowledged
test-step-acks-1 = acknowledged with acks=1
test-step-written = stored
test-step-unanswered = no response
test-step-refused = refused
test-step-aborted = aborted later
test-step-restarted = Restarted
test-step-second = A second instance
test-step-second-starts = starts
test-step-second-joins = joins the group
test-step-first = The first instance
test-step-continues = continues
test-step-exited = Exited
test-step-killed = Killed
test-step-sigkill = with SIGKILL
test-step-before-commit = with SIGKILL, just before a commit arrives
test-step-sigterm = asks it to stop
test-step-paused = Paused
test-step-expired = with SIGSTOP. Its session expires
test-step-all-topics = for all topics
test-step-one-topic = for { $topic }
test-step-accepted = Writes accepted again
test-step-no-value = at offset { $offset } of { $input }-{ $partition } has no value
test-step-closed = as the connection closes
test-step-broker = Broker { $id }
test-step-cut-off = is cut off from its followers
test-step-broker-killed = is killed
