## The report of Test under faults

test-headline-passed = { $runs ->
    [one] The run passed
   *[other] All { $runs } runs passed
}
test-headline-failed = { $failed } of { $runs } runs failed
test-headline-crashed = The program fails even without faults
test-headline-stuck = The program gets stuck even without faults
test-headline-no-output = The program has no effect
test-headline-setup = The test could not be set up
test-stopped-early = The test stopped after the first run.
test-runs = { $failed } of { $runs } runs { $what }
test-runs-crashed = ended with an error
test-runs-stuck = got stuck
test-runs-no-output = had no effect
test-runs-lost = lost records
test-runs-duplicated = had duplicates
test-runs-reordered = processed records out of order
test-runs-not-dead-lettered = dropped a poison record
test-runs-unexpected = put records in the wrong place
test-runs-uncommitted = left offsets uncommitted
test-runs-altered = wrote wrong data
test-runs-unavailable = could not write with one broker down
test-runs-not-shared = did not share the work
test-none-lost = No run lost a record
test-none-duplicated = No run left a duplicate
test-none-reordered = No run processed records out of order
test-description = Seeds 1 to { $runs }, with { $faults }. A run passes if { $conditions }.
test-list = { $first } and { $last }
test-with-no-faults = no faults
test-with-crashes = crashes
test-with-exceptions = exceptions during processing
test-with-rebalances = rebalances
test-with-broker-failures = broker failures
test-with-lost-responses = lost responses
test-with-outages = outages
test-with-ledger-outages = ledger outages
test-with-slow-processing = slow processing
test-with-rejected-writes = rejected writes
test-if-no-loss = no record is lost
test-if-no-silent-loss = every record is delivered or reported as failed
test-if-no-duplicates = the output has no duplicate
test-if-key-order = records with the same key stay in order
test-if-dead-lettered = poison records reach the dead-letter topic
test-if-filtered = filtered records are left out
test-if-intact = the data arrives unchanged
test-if-writable = the topic stays writable without any one broker
test-if-shared = three consumers can share the work
test-if-committed = all offsets are committed

test-summary = { $faults ->
    [one] Run { $seed } · 1 fault · { $outcome }
   *[other] Run { $seed } · { $faults } faults · { $outcome }
}
test-summary-setup = Setup failed
test-summary-lost = { $count ->
    [one] 1 record lost
   *[other] { $count } records lost
}
test-summary-duplicated = { $count ->
    [one] 1 record processed twice
   *[other] { $count } records processed twice
}
test-summary-reordered = { $count ->
    [one] 1 record out of order
   *[other] { $count } records out of order
}
test-summary-misplaced = { $count ->
    [one] 1 record misplaced
   *[other] { $count } records misplaced
}

test-no-cluster = The test's cluster did not start.
test-setup-failed = This command failed: { $script }
test-input-not-loaded = The test could not produce its input to { $topic }.

## What the programs did. $who is a file name, or one of the first two messages.

test-instance = { $file } in terminal { $terminal }
test-restarted = The restarted { $name }
test-receives = { $who } receives record { $id } ({ $topic }-{ $partition }, offset { $offset }) on line { $line }.
test-commits = { $who } commits offset { $offset } on line { $line }.
test-commits-late = The earlier commit() on line { $line } is asynchronous, and reads the stored offsets only now. It commits offset { $offset }. Pass the message to it, or asynchronous=False.
test-group-commits = The group's committed offset moves to { $offset }.
test-revoked = A rebalance takes that partition from { $who }.
test-charges = { $who } charges record { $id } on line { $line }.
test-charge-ignored = On line { $line }, the ledger ignores the charge for record { $id }, because its idempotency key was already used.
test-indexes = { $who } indexes record { $id } as document { $document } on line { $line }.
test-produces = { $who } queues record { $id } for topic { $topic } on line { $line }.
test-raises = { $name } fails on line { $line }: { $error }
test-ends-with-exception = { $who } ends on line { $line } with { $error }
test-exits = { $who } exits with status { $code }.
test-exits-unsent = { $count ->
    [one] { $who } exits while 1 record is still waiting for delivery.
   *[other] { $who } exits while { $count } records are still waiting for delivery.
}
test-delivery-fails = { $who } gets the report of a failed delivery during { $name } on line { $line }.
test-all-acknowledged = { $who } gets an acknowledgement for every record.
test-still-blocked = { $who } is still in { $name } on line { $line } after { $seconds } seconds.

## Faults

test-killed-before = { $who } is killed on line { $line }, just before { $name }.
test-killed-during = { $who } is killed on line { $line }, during { $name }.
test-signalled = { $who } is asked to stop with { $signal } on line { $line }.
test-instance-joins = Another instance of { $file } starts in terminal { $terminal }.
test-broker-killed = Broker { $broker } is killed, and restarted a moment later.
test-broker-stops = Broker { $broker } shuts down, and is restarted a moment later.
test-broker-loses-power = Broker { $broker } loses power, and with it the data that it had not flushed.
test-broker-isolated = Broker { $broker } is cut off from the other nodes for { $seconds } seconds, while clients can still reach it.
test-responses-lost = Broker { $broker } still receives requests, but its responses are lost.
test-acknowledgement-lost = Broker { $broker } receives a request ({ $request }), and shuts down before it can acknowledge it.
test-outage = No broker can be reached for { $seconds } seconds.
test-ledger-frozen = The ledger stops answering for { $seconds } seconds, and then handles the requests that it has received.

## Scenarios

test-starts-now = The test runs { $command }.
test-starts-slowly = The test runs { $command }, and slows it down to { $ms } ms per record.
test-starts-failing = The test runs { $command }, and makes charge() raise an exception once in every { $every } calls.
test-scales-out = The test runs { $command } in three terminals.
test-killed-processing = { $who } is killed on line { $line }, before the slow { $name } has taken effect.
test-broker-leaves = Broker { $broker } shuts down.
test-broker-returns = Broker { $broker } restarts.
test-last-broker-loses-power = Broker { $broker }, the only one left in the ISR, loses power, and with it the data that it had not flushed.
test-responses-delayed = Broker { $broker } still handles requests, but its responses are delayed.
test-ledger-stops = The ledger shuts down.
test-ledger-returns = The ledger restarts.
test-overtaken-in-log = The log already has them in that order.
test-all-brokers-stop = All brokers shut down.
test-topic-rejects = The topic { $topic } starts to reject records with MESSAGE_TOO_LARGE.
test-topic-accepts = The topic { $topic } accepts records again.
test-healed = All faults are healed, { $seconds } s after the first one.

## Conclusions. $output is one of the first three messages.

test-output-ledger = the ledger
test-output-index = the index { $name }
test-output-topic = the topic { $name }
test-lost = Record { $id } is missing from { $output }.
test-lost-before-consumer = Record { $id } is not in the topic in the end, so it never reaches { $output }.
test-unanswered-charge = The ledger also made a charge whose response the program never got.
test-never-received = Record { $id } is at offset { $offset } of { $topic }-{ $partition }, but no consumer ever receives it.
test-not-reported = It is not reported in { $file } either.
test-reported-without-fault = It is reported in { $file }, although nothing prevented its delivery.
test-twice-in-topic = Record { $id } was produced more than once, so it has several offsets.
test-redelivered = The record was delivered again because the group's committed offset was not past it.
test-duplicated = Record { $id } is in { $output } { $count } times.
test-key-split = Records { $id } and { $later } both belong to { $key }, but are in different partitions. Kafka keeps order only within a partition.
test-reordered = Record { $later } is in { $output } before record { $id }, although it comes later for { $key }.
test-not-dead-lettered = Record { $id } cannot be processed, and is missing from the dead-letter topic { $topic }.
test-valid-dead-lettered = Record { $id } is valid, but is in the dead-letter topic { $topic }.
test-unexpected-output = Record { $id } must be left out, but is in { $output }.
test-keeps-failing = It fails again after each restart.
test-must-keep-running = It must keep running until it is stopped.
test-must-exit = All records are processed, but the program must also exit.
test-outstanding = Records not processed by then: { $count } of { $total }.
test-unknown-effect = Nothing in { $output } has the id of a record of the input. For example, it has: { $text }
test-nothing-received = No record of { $topic } was received. Check the subscription and auto.offset.reset.
test-nothing-written = Nothing was written to { $output }.
test-first-record = The first record of the test's input is: { $value }
test-never-committed = Group { $group } never commits an offset for { $topic }-{ $partition }, which ends at offset { $end }.
test-committed-behind = The committed offset of group { $group } for { $topic }-{ $partition } stays at { $offset }, but the partition ends at { $end }.
test-still-waiting = Record { $id } is not lost. It is at offset { $offset } of { $topic }-{ $partition }, and the group has not committed past it.
test-check-subscription = No consumer receives it. Check the subscription and auto.offset.reset.
test-altered-amount = The charge for record { $id } does not have the amount of its order: { $value }
test-altered-key = Record { $id } must be produced with the key { $key }.
test-altered-value = Record { $id } must be produced with its original value: { $value }
test-no-header = The dead letter for record { $id } has no header that says why it failed.
test-no-leader = While broker { $broker } is down, { $topic }-{ $partition } has no leader, because it has no other replica.
test-under-min-isr = While broker { $broker } is down, the ISR of { $topic }-{ $partition } has size { $isr }, and min.insync.replicas requires { $min_isr }. Writes with acks=all fail with NOT_ENOUGH_REPLICAS.
test-not-one-group = The three consumers are not members of one group. Each must subscribe with the same group.id, and they cannot share a group.instance.id.
test-idle-consumers = Group { $group } has partitions for only { $busy } of its three consumers. The topic needs at least one partition for each.
test-one-partition = All records of { $topic } are in one partition and their keys do not differ, so one consumer does all the work.
test-secured = The test's own clients cannot log in. Make the brokers' first listener PLAINTEXT.
