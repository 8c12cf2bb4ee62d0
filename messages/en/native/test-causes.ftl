## ottla test: what a scenario shows of a mistake. Its cause and its fix are in causes/causes.ftl.

test-mistake-early = Your application committed offset { $offset } of { $partition } without output for { $offsets }.
test-mistake-unacknowledged = Your application committed offset { $offset } of { $partition } without an acknowledgement of the output for { $offsets }.
test-mistake-commit-first = Your application committed offset { $offset } of { $partition } before it sent the output for { $id }, which the broker then refused with { $error }.
test-then-killed = Ottla killed it at that moment, and after the restart it resumed at { $offset } and skipped { $count ->
    [one] that record
   *[other] those records
}.

test-mistake-ignored = After the restart, your application received { $id } again, but committed offset { $offset } of { $partition } without producing its output.

test-mistake-refused = The broker refused the output for { $id } with { $error }, and your application still committed offset { $offset } of { $partition }.
test-mistake-moved-on = The broker refused the output for { $id } with { $error }, and your application continued with later records without sending it again.
test-seen-moved-on = Your application received { $id }, and continued with later records although its output was missing.
test-then-never-commits = It committed no offsets, but the record is missing from { $output } for as long as it keeps running.

test-mistake-gave-up = Your application gave up on { $id } after { $attempts } refused writes ({ $error }), and committed offset { $offset } of { $partition }.

test-mistake-dead-letter = The broker refused the dead letter for { $id } in { $topic } with { $error }, and your application still committed offset { $offset } of { $partition }.

test-mistake-aborted = The transaction with the output for { $id } was not committed, but your application committed offset { $offset } of { $partition }.
test-mistake-committed-anyway = The broker refused the output for { $id } with { $error }, and your application still committed that transaction, and offset { $offset } of { $partition }.

test-mistake-latest = A new instance started { $partition } at its end, at offset { $offset }.
test-mistake-seek = A new instance of your application started { $partition } at offset { $offset }, although the committed offset was { $committed }.
test-seen-jump = A new instance also started { $partition } at offset { $offset }, although the committed offset was { $committed }, and skipped more records.
test-seen-exit = Your application exited ({ $status }), and was restarted.
test-then-skipped = It skipped { $offsets }, whose output is missing from { $output }.

test-mistake-offsets-outside = Your application committed a transaction with a record's output but without its offset, and then received and processed that record again.
test-seen-processed-again = A transaction committed the record's output and its offset, and your application still processed the record again.
test-request-no-event = Your application accepted the request for { $id }, but its event is missing from { $output }.
test-request-result-only = The request for { $id } failed and its event is missing from { $output }, but the results have it.
test-request-not-stored = Your application accepted the request for { $id }, but the results do not have it.
test-request-event-only = The request for { $id } failed and the results do not have it, but its event is in Kafka.
test-request-refused = The broker refused the event with { $error }, and your application did not send it again.
test-request-killed = Ottla killed your application before a broker had stored the event, and it did not send it again.
test-request-unanswered = Your application sent the event but got no acknowledgement, and did not send it again.
test-request-aborted = The event's transaction was not committed.
test-request-never-sent = No request with the event reached a broker while the test waited. If it is sent on a slow timer, raise --idle-timeout.
test-request-ended-after = Your application ended after it had sent the event, and did not store the result afterwards.
test-request-write-stored = Your application never stored the result.
test-total-differs = The last value of { $key } in { $output } is { $found }, and without faults it is { $expected }.
test-seen-fall = During the scenario, it fell from { $from } to { $to }.
test-seen-outage = Your application finished its input, although its database or service was down for a part of it.
test-fix-not-a-total = If this number is not meant as a total, pass --compare records.
test-seen-refusals = The brokers refused some writes with { $error }, and your application still finished its input.
test-seen-redelivered = { $count ->
    [one] 1 input record was
   *[other] { $count } input records were
} delivered more than once.
test-seen-failover = Ottla killed a partition's leader.
test-own-names = In your client, that is { $settings }.
test-other-names = Your client may have other names for these settings.
test-read-message = In a group, kafka-go's ReadMessage() commits before it returns, so use FetchMessage() and then CommitMessages().
test-fix-unknown = Compare the report's sequence of requests with your application's log.

## The sequence diagram. A row is a bold name and the rest.

test-step-fetched = returns { $partition }, { $offsets }
test-step-resumed = { $partition }, from offset { $offset }
test-step-commit = { $partition }, offset { $offset }
test-step-end-txn = commits { $partition }, offset { $offset }
test-step-produced = to { $topic }, for offset { $offset }: { $outcome }
test-step-produced-key = to { $topic }, for { $key }: { $outcome }
test-step-request-accepted = is accepted
test-step-request-failed = is not accepted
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
test-step-before-write = with SIGKILL, before a write is stored
test-step-after-write = with SIGKILL, after a write is stored
test-step-input = Input
test-step-before-timer = is timed so that a commit is due during its processing
test-step-outage = The outage
test-step-begins = begins
test-step-ends = ends
test-step-sigterm = asks it to stop
test-step-last-chance = from the test, in case a restart sends the missing output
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
