## ottla test: the command line

test-about = Run your own application under faults, and report the records that it loses or duplicates
test-help =
    Example:
      ottla test --input orders --output invoices -- java -jar billing.jar

    The command gets BOOTSTRAP_SERVERS, SPRING_KAFKA_BOOTSTRAP_SERVERS and SERVER_PORT=0.
    It must stay in the foreground, and is restarted whenever it exits.

    Without --records, the input is 200 orders. The first has the key order-101 and the value
    {"{"}"id":"order-101","customer":"customer-1","amount":39.19{"}"}

    The exit status is 0 if the test passed, 1 if it failed, and 2 if it could not run or no fault triggered.
test-help-command = The command that starts your application, after --
test-help-input = The topic that your application consumes
test-help-output = A topic that it writes to. Can be repeated
test-help-guarantee = With exactly-once, duplicates fail the test too
test-help-scenario = Run only this scenario, after no-faults. Can be repeated
# clap would turn the placeholder itself into a line break.
test-help-records = Your own input, one record per line: KEY, a tab and VALUE, or only VALUE. If every line contains the letter n in curly braces, the lines are repeated with a new number in its place
test-help-results = A shell command that prints the processed keys, one per line, if your application writes to a database
test-help-reset = A shell command to run before each scenario, such as one that empties that database
test-help-base-port = The first of the three brokers' ports. 0 chooses free ports
test-help-schema-registry = Also start a Schema Registry, and set SCHEMA_REGISTRY_URL
test-help-value-schema = Register this Avro schema, and convert the input's JSON values to Avro
test-help-timeout = The time limit for your application to start consuming, and for --results and --reset [default: 60, and up to 300 on an overloaded machine]
test-help-idle = The test expects no more work after your application has been idle for this time. Raise it if output or commits come on a slow timer
test-help-report = The folder for index.html, junit.xml and the logs

## Errors in the options and files

test-needs-unix = This command needs Unix signals. On Windows, run it in WSL.
test-port-taken = Cannot listen on port { $port }: { $error }. Nothing was started. Stop the program that uses the port, or pass --base-port 0 if your application takes its brokers from BOOTSTRAP_SERVERS.
test-one-input = --input takes one topic. Test each input topic separately.
test-same-topic = { $topic } cannot be both the input and an output.
test-foreign-file = This file is not from an earlier test, and was not replaced. Choose another folder with --report.
test-file-too-large = The file is larger than { $most } MiB.
test-too-many-records = The file has { $count } records, and the limit is { $most }.
test-too-few-records = The test needs at least { $least } records, and the file has { $count }. Add more, or put {"{"}n{"}"} into the key or ID on every line, as in order-{"{"}n{"}"}. The lines are then repeated with a new number in its place.
test-line-too-long = Line { $line } is longer than { $most } KiB.
test-json-document = The file is a JSON document. Put each record on one line; for an array, jq -c '.[]' does that.
test-bad-line = Line { $line } is not a record. Write VALUE, or KEY<tab>VALUE, or NAME:TEXT,NAME:TEXT<tab>KEY<tab>VALUE with headers.
test-repeated-key = Line { $line } repeats the key { $key } of line { $first }. Every key must be unique.
test-key-without-number = Line { $line } is repeated, so its key must contain {"{"}n{"}"} too.
test-not-avro = The value of { $key } does not fit this schema: { $error }

## Why there is no verdict

test-cannot-start = Cannot run { $program }: { $error }. Write the program and its arguments after --, without quotes around them all.
test-start-silent = Your application did not connect to { $address } within { $seconds } seconds. It must take its brokers from the variable BOOTSTRAP_SERVERS, or use that address. If it only starts slowly, raise --timeout.
test-start-tls = Something connected, but sent no Kafka request. Your application probably uses TLS. Set security.protocol=PLAINTEXT for the test.
test-start-sasl = Your application tried to log in with SASL. Set security.protocol=PLAINTEXT for the test.
test-start-share-group = Your application uses a share group. The test supports only consumers that have offsets.
test-start-finished = The command exited with status 0 before it consumed { $topic }. It must stay in the foreground and keep polling.
test-start-crashed = Your application exited ({ $status }) before it consumed { $topic }. Its log may say why.
test-start-some-partitions = Your application consumes only { $count } of the { $total } partitions of { $topic }. It must subscribe to the topic, or assign itself all partitions.
test-start-other-topics = Your application did not consume { $topic }, but asked for { $others }. Check --input.
test-start-no-fetch = Your application connected, but did not fetch from { $topic } within { $seconds } seconds. Check --input and its subscription. If it only starts slowly, raise --timeout.
test-survivor = A consumer of { $topic } is still running after the command was killed. Either another instance of your application is connected, or the command starts it outside its process group, as Docker and the Gradle daemon do. Stop it, and run the program directly, such as with java -jar.
test-never-idle = Your application was still working after { $seconds } seconds. Either it writes output without input, or it needs fewer --records or a higher --timeout.
test-empty = Without faults, your application wrote nothing to { $output }, so there is nothing to compare. { $cause }
test-empty-refused = The broker refused its output with { $error }.
test-empty-aborted = It did not commit its transactions.
test-empty-other-topics = It wrote to { $others }. Check --output, or supply input that it accepts with --records.
test-empty-input = If it expects other input, supply that with --records. The first record had the key { $key } and the value { $value }
test-stuck-without-faults = Your application gets stuck even without faults. { $count ->
    [one] It neither processed nor committed { $key }.
   *[other] It neither processed nor committed { $count } records, starting with { $key }.
} Its log may say why. If it expects other input, supply that with --records.
test-incomparable = The output in { $output } cannot be compared between runs. It does not name one input key, and it is random, combines records or depends on their order. Put the input's key into the output's key, its value or a header. One output had the key "{ $key }" and the value "{ $value }".
test-unstable = The output cannot be compared between runs: { $key } reached { $output } in this scenario, but not without faults. Either your application loses records even without faults, or its filter depends on time, chance or earlier records.
test-remembers = Your application skipped all input, although it processed the same records in an earlier scenario. It probably remembers their keys or offsets. Clear that state with --reset.
test-results-not-reset = --results lists { $key } before any input was produced. Give --reset a command that deletes the results of earlier runs.
test-script-failed = The command of { $option } failed. { $reason }
test-script-status = It ended with { $status }. { $error }
test-script-timed-out = It did not finish within --timeout. It may be waiting for a lock or a password.
test-script-too-much = It printed more than { $most } MiB.
test-cluster-failed = The test's cluster failed: { $reason }
test-request-failed = { $api } returned { $error }.
test-interrupted = The test was interrupted, and your application was stopped.
test-not-reached = The test ended before this scenario.

## Why a scenario was not tested

test-missed-no-producer = Your application did not write to Kafka in the run without faults.
test-missed-no-acks = Your application produces with acks=0, so there is no acknowledgement to lose.
test-missed-never-commits = Your application did not commit any offset in the run without faults.
test-missed-no-group = Your application does not join a consumer group.
test-missed-no-commit = Your application did not commit while the test waited. Try a shorter commit interval.
test-missed-no-write = Your application wrote nothing while the test waited. It may have filtered that part of the input.
test-missed-no-work = Your application did not work on the input while the test waited.
test-missed-no-takeover = No instance took over during the pause. { $reason }
test-missed-no-partition = The second instance joined the group, but fetched no partition. Run fewer than three consumers in each instance.
test-second-exited = An instance exited ({ $status }) when two were running. They may need the same port, lock or state directory.
test-second-silent = The second instance did not start consuming within { $seconds } seconds. It may be waiting for a lock.
test-unfinished = Your application did not finish after the fault, even when it was restarted. Records without output: { $count }. { $whereabouts }
test-internal-lag = They may still be waiting in one of its own topics.
test-unrecognized = Records without output: { $count }. They may be dead letters, because { $output } has new records that name no input key. Put the input's key into their key, their value or a header.

## Notes

test-note-filtered = { $count } of { $total } records had no output even without faults. The test assumes that your application filters them, and does not check them. If it has no filter, it loses them or holds them back.
test-note-few-records = With fewer than { $least } records, the test can miss a mistake in the handling of batches.
test-note-traced = The output in { $output } does not name the input's keys. The test matched it to the input in two more runs.
test-note-other-topic = Your application also writes to { $topic }. Add it with --output if every record must reach it.
test-note-empty-output = Nothing was written to { $output }.
test-note-crashes = { $count ->
    [one] Your application exited once without any fault, and was restarted.
   *[other] Your application exited { $count } times without any fault, and was restarted.
}
test-note-dead-letters = { $count ->
    [one] 1 record went to { $topic } instead of its output. It counts as a dead letter, and is not lost.
   *[other] { $count } records went to { $topic } instead of their output. They count as dead letters, and are not lost.
}
test-note-diverted = { $count ->
    [one] Because of the fault, 1 valid record went to { $topic }. It counts as a dead letter, and is not lost.
   *[other] Because of the fault, { $count } valid records went to { $topic }. They count as dead letters, and are not lost.
}
test-note-bad-record-in = The bad record went to { $topic }.
test-note-blocked = Your application does not get past the bad record while the test waits, even after a restart. { $count ->
    [one] 1 other record is
   *[other] { $count } other records are
} waiting, and not lost. Skip such a record or send it to a dead-letter topic, without long retries.
test-note-restarted = Your application kept running but stopped processing records, so the test restarted it. In production, a health check would have to do that.
test-note-slow-shutdown = Your application was still running { $seconds } seconds after SIGTERM, so the test killed it.
test-note-shared-id = Both instances use { $setting }={ $id }, so they fence each other, and the test continued with one. This is not a loss. Unless the ID moves with its partition, each instance needs its own.
test-note-not-refused = The test could not refuse the writes to { $topic } alone, because no more were sent.
test-note-skipped = Your application left some records without output and continued with later ones. It had not committed past them, so the test restarted it. Check that no later commit would cover them.
test-note-tail = Your application recovered, but held back the last records ({ $count }) without committing them. It may be waiting for a full batch.
test-note-consumed = Your application also consumes { $topic }. If that is a retry topic, check that it does not drop records; the test cannot tell.

## The scenarios

test-no-faults = No faults
test-no-faults-about = Your application processes the input undisturbed. The other scenarios are compared with this output.
test-writes-refused = Writes refused
test-writes-refused-about = The brokers refuse writes with TOPIC_AUTHORIZATION_FAILED for up to 10 seconds, while commits still work.
test-bad-record = A bad record
test-bad-record-about = One record in the middle of a batch has no value. Only the other records are checked.
test-killed-before = Killed before a commit
test-killed-before-about = Your application is killed just before its first commit after a fetch arrives, and more input is produced while it is down.
test-killed-after = Killed after a commit
test-killed-after-about = Writes are delayed, and your application is killed at a commit that is ahead of its output, or else after a later one.
test-sigterm = Stopped with SIGTERM
test-sigterm-about = Your application gets SIGTERM in the middle of its work, while writes are delayed. It is then restarted.
test-paused = Paused past the session timeout
test-paused-about = Your application is paused in the middle of its work. A second instance takes over, and then the first continues.
test-second = A second instance joins
test-second-about = A second instance joins the group while the first is in the middle of its work and writes are delayed.
test-ack-lost = Acknowledgement lost
test-ack-lost-about = A broker stores a batch of output, and closes the connection instead of acknowledging it.
test-leader-killed = Partition leader killed
test-leader-killed-about = A leader is cut off from its followers while your application uses it, and is then killed.

## The report

test-intro = Testing { $guarantee } delivery from { $input } to { $output }, with { $count } records.
test-intro-cluster = { $port ->
    [0] Each scenario starts a new cluster on free ports.
   *[other] Each scenario starts a new cluster on localhost:{ $port }.
}
test-progress-starting = waiting for it to start consuming
test-progress-stopping = waiting for it to stop
test-progress-records = { $sent } records in, { $count } out
test-log-cut = The log became too long, and lines were removed here
test-log-end = End of the scenario
test-mark-passed = PASS
test-mark-failed = FAIL
test-not-tested = Not tested
test-count-lost = { $count } lost
test-count-duplicates = { $count ->
    [one] 1 duplicate
   *[other] { $count } duplicates
}
test-count-unchecked = { $count } unchecked
test-headline-passed = { $filtered ->
    [0] no record lost or duplicated
   *[other] none of the { $checked } checked records lost or duplicated
}
test-headline-passed-with = no record lost, { $count }
test-headline-lost = { $count } of { $total } records lost
test-headline-duplicated = { $count } of { $total } records duplicated
test-headline-not-tested = not tested
test-headline-no-verdict = no verdict
test-duplicates-allowed = At-least-once delivery allows this.
test-summary-failed = { $failed } of { $total } scenarios failed
test-summary-passed = { $total ->
    [2] Both scenarios passed
   *[other] All { $total } scenarios passed
}
test-summary-partly = { $passed } scenarios passed, { $untested } not tested
test-summary-no-fault = No fault was tested
test-summary-error = No verdict
test-last-line = { $status ->
    [2] { $summary }. Report: { $path }
   *[other] { $summary } in { $duration }. Report: { $path }
}
test-limits = Not checked: the output's contents and order, writes to other systems, and what happens when a database or another service fails.
test-limits-results = Not checked: what happens when your database fails, and the results' contents. The test cannot delay database writes, so it can miss an early commit.
test-label-note = Note:
test-label-lost = Lost:
test-label-keys = Keys:
test-label-log = Log:
test-label-lesson = Lesson:
test-label-repeat = Repeat:
test-lesson-link = { $title } (linked in the report)
test-keys = { $more ->
    [0] { $keys } ({ $partition }, { $offsets })
   *[other] { $keys } ({ $partition }, { $offsets }) and { $more } more
}
test-the-results = the results
test-list = { $first } and { $last }
test-range = { $first } to { $last }
test-more = { $count } more
test-offsets = { $count ->
    [one] offset { $list }
   *[other] offsets { $list }
}
test-seconds = { $seconds } s
test-minutes = { $minutes } min { $seconds } s
