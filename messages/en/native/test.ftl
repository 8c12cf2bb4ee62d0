## ottla test: the command line

test-about = Run your own application under faults, and report the records that it loses or duplicates
test-help =
    Examples:
      ottla test --input orders --output invoices -- java -jar billing.jar
      ottla test --output orders --send 'curl -fsS localhost:$SERVER_PORT/orders --json "$OTTLA_VALUE"' -- java -jar shop.jar

    The command gets BOOTSTRAP_SERVERS and its equivalents for Spring, OTTLA_INSTANCE (1 or 2) and SERVER_PORT (0, or a free
    port with --send). It must stay in the foreground, and is restarted whenever it exits.

    Without --records, the input is 200 orders. The first has the key order-101 and the value
    {"{"}"id":"order-101","customer":"customer-1","amount":39.19{"}"}

    The exit status is 0 if everything that applies was tested and passed, 1 if the test failed, and otherwise 2.
test-help-command = The command that starts your application, after --
test-help-input = The topic that your application consumes
test-help-send = Instead of --input, a shell command that sends one request to your application. It gets OTTLA_KEY and OTTLA_VALUE, and exits with 0 if the request was accepted
test-help-output = A topic that it writes to. Can be repeated
test-help-dead-letter-topic = A topic to which it sends the records that it cannot process. Can be repeated
test-help-filters = Your application drops some input records on purpose
test-help-retries-forever = Your application never gives up on a failed write, so a scenario can pass while it still retries
test-help-guarantee = With exactly-once, duplicates fail the test too
test-help-scenario = Run only this scenario, after no-faults. Can be repeated
# clap would turn the placeholder itself into a line break.
test-help-records = Your own input, one record per line: KEY, a tab and VALUE, or only VALUE. If every line contains the letter n in curly braces, the lines are repeated with a new number in its place
test-help-key-format = How the input's keys are encoded. int and long are as Java's serializers write them
test-help-value-format = How the input's values are encoded
test-help-partitioner = The hash of the key that chooses an input record's partition. Goka needs fnv1a [default: murmur2]
test-help-compare = With final, only each output key's last value is compared, for counts and sums that only grow. With records, that is never done
test-help-match-field = The JSON field that an output shares with its input, or INPUT=OUTPUT if it has two names
test-help-results = A shell command that prints the processed keys, one per line, if your application writes to a database
test-help-results-from-log = If your application only logs its work, a regular expression for the line of each processed record. The line, or the expression's first group, must contain the key
test-help-outage = A shell command that makes your application's database or service fail. It adds the scenario outage
test-help-restore = A shell command that ends that failure. It also runs after an error or Ctrl-C
test-help-no-outage = Accept that the test never makes that database or service fail. With results outside Kafka, a pass needs this or --outage
test-help-reset = A shell command to run before each scenario, such as one that empties that database
test-help-strict = Exit with 1 if your application gets stuck, and with 2 if something was not tested. This is the default
test-help-no-strict = Accept an application that gets stuck, and scenarios, records and outputs that were not tested
test-help-kafka-version = The brokers' version: 4.3, 3.9 or 2.8
test-help-base-port = The first of the three brokers' ports. 0 chooses free ports
test-help-schema-registry = Also start a Schema Registry, and set SCHEMA_REGISTRY_URL
test-help-value-schema = Register this Avro schema, and convert the input's JSON values to Avro
test-help-timeout = The time limit for your application to start or to give up retrying, and for each of your shell commands [default: 60, and up to 300 on an overloaded machine]
test-help-idle = The test expects no more work after your application has been idle for this time. Raise it if output or commits come on a slow timer
test-help-report = The folder for index.html, junit.xml and the logs

## Errors in the options and files

test-needs-unix = This command needs Unix signals. On Windows, run it in WSL.
test-port-taken = Cannot listen on port { $port }: { $error }. Nothing was started. Stop the program that uses the port, or pass --base-port 0 if your application takes its brokers from BOOTSTRAP_SERVERS.
test-no-input = Name the input: --input TOPIC if your application consumes a topic, or --send COMMAND if it takes requests.
test-no-output = Name the output: --output TOPIC if your application produces, --results COMMAND if it writes to a database, or --results-from-log REGEX if it only logs.
test-send-without-output = With --send, name the topic that your application produces to with --output.
test-field-and-final = --compare final compares the output's keys and values, so it cannot be used with --match-field.
test-one-input = --input takes one topic. Test each input topic separately.
test-same-topic = { $topic } cannot be both the input and an output.
test-same-dead-letter-topic = { $topic } cannot be both a dead-letter topic and the input or an output.
test-curl-without-fail = Add --fail to the curl in --send. Without it, curl exits with 0 for an HTTP error, and the test would count that request as accepted.
test-foreign-file = This file is not from an earlier test, and was not replaced. Choose another folder with --report.
test-file-too-large = The file is larger than { $most } MiB.
test-too-many-records = The file has { $count } records, and the limit is { $most }.
test-too-few-records = The test needs at least { $least } records, and the file has { $count }. Add more, or put {"{"}n{"}"} into the key or ID on every line, as in order-{"{"}n{"}"}. The lines are then repeated with a new number in its place.
test-line-too-long = Line { $line } is longer than { $most } KiB.
test-json-document = The file is a JSON document. Put each record on one line; for an array, jq -c '.[]' does that.
test-other-separator = The columns are separated by "{ $separator }". Save the file with tabs between key and value. If each whole line is one value, put a key and a tab before it.
test-comment-line = Line { $line } ({ $text }) is a comment or markup, and not a record. Remove it.
test-title-line = Line { $line } ({ $text }) looks like a title. Remove it. If it is a record, move it further down.
test-heading-line = Line { $line } ({ $text }) has no key, unlike the others, so it looks like a heading. Remove it, or put a key and a tab before it.
test-footer-line = Line { $line } ({ $text }) looks like a footer. Remove it. If it is a record, move it further up.
test-open-quote = Line { $line } has a quoted cell with a line break or a tab, or without its closing quote. A record must be on one line.
test-bad-line = Line { $line } is not a record. Write VALUE, or KEY<tab>VALUE, or NAME:TEXT,NAME:TEXT<tab>KEY<tab>VALUE with headers.
test-repeated-key = Line { $line } repeats the key { $key } of line { $first }. Every key must be unique.
test-key-without-number = Line { $line } is repeated, so its key must contain {"{"}n{"}"} too.
test-not-avro = The value of { $key } does not fit this schema: { $error }
test-wrong-key-format = The key { $key } does not fit --key-format { $format }. Change the keys in --records; for numbers, a key can be just {"{"}n{"}"}.
test-wrong-value-format = The value of { $key } does not fit --value-format { $format }. Supply values in that format with --records. It was { $value }
test-repeated-number = The key { $key } has the same bytes as an earlier one. Every key must be unique.
test-field-not-unique = --match-field needs a JSON field that has another value in every input record, and { $name } does not.
test-warning = Warning: { $warning }
test-warning-title-skipped = Line { $line } ({ $title }) is a title row, and was skipped.

## Why there is no verdict

test-cannot-start = Cannot run { $program }: { $error }. Write the program and its arguments after --, without quotes around them all.
test-start-silent = Your application did not connect to { $address } within { $seconds } seconds. It probably has the address of another cluster, and may be using that one. It must take its brokers from the variable BOOTSTRAP_SERVERS, or use the test's address. If it takes requests, use --send instead of --input. If it only starts slowly, raise --timeout.
test-start-tls = Something connected, but sent no Kafka request. Your application probably uses TLS. Set security.protocol=PLAINTEXT for the test.
test-start-sasl = Your application tried to log in with SASL. Set security.protocol=PLAINTEXT for the test.
test-start-share-group = Your application uses a share group. The test supports only consumers that have offsets.
test-start-exited = Your application exited ({ $status }) before it accepted a request. It must stay in the foreground.
test-start-not-accepting = The command of --send did not succeed within { $seconds } seconds. Your application must listen on the port that it uses, such as SERVER_PORT, and accept the input, which --records can replace.
test-removed-version = Your application sent { $api } version { $version }, which Kafka { $kafka } does not support, so the broker closed the connection. Upgrade its Kafka client, or pass --kafka-version 3.9.
test-goka = Your application uses Goka, which needs its input partitioned by the FNV-1a hash of the key. Pass --partitioner fnv1a.
test-start-finished = The command exited with status 0 before it consumed { $topic }. It must stay in the foreground and keep polling.
test-start-crashed = Your application exited ({ $status }) before it consumed { $topic }. Its log may say why.
test-start-some-partitions = Your application consumes only { $count } of the { $total } partitions of { $topic }. It must subscribe to the topic, or assign itself all partitions.
test-start-other-topics = Your application did not consume { $topic }, but asked for { $others }. Check --input, or use --send if it takes requests. If --input is right, its consumer probably has the address of another cluster.
test-start-no-fetch = Your application connected, but did not fetch from { $topic } within { $seconds } seconds. Its consumer may have the address of another cluster, instead of BOOTSTRAP_SERVERS. Otherwise check --input and its subscription. If it takes requests, use --send instead. If it only starts slowly, raise --timeout.
test-survivor = A consumer of { $topic } is still running after the command was killed. Either another instance of your application is connected, or the command starts it outside its process group, as Docker and the Gradle daemon do. Stop it, and run the program directly, such as with java -jar.
test-never-idle = Your application was still working after { $seconds } seconds. Either it writes output without input, or it needs fewer --records or a higher --timeout.
test-log-too-long = Your application's log exceeds 16 MiB, so --results-from-log could miss lines. Lower its log level.
test-records-used-up = The test has used every record for a request. Put more into --records.
test-empty = Without faults, your application wrote nothing to { $output }, so there is nothing to compare. { $cause }
test-empty-refused = The broker refused its output with { $error }.
test-empty-aborted = It did not commit its transactions.
test-empty-other-topics = It wrote to { $others }. Check --output, or supply input that it accepts with --records.
test-empty-number = Its log has an error of a deserializer for numbers. Pass --key-format { $format } or --value-format { $format }.
test-empty-pattern = No line of its log matches --results-from-log.
test-empty-results = Check the command of --results.
test-empty-logged = Its log names the input's keys. If that is all it does, pass --results-from-log REGEX instead of --output.
test-empty-elsewhere = It committed the input. If it writes to a database or a service, pass --results COMMAND instead of --output. If it expects other input, supply that with --records.
test-empty-input = If it expects other input, supply that with --records, and with --key-format and --value-format if it is binary. The first record had the key { $key } and the value { $value }
test-producer-elsewhere = No write reached the test's brokers. If your application does produce, its producer probably has the address of another cluster, instead of BOOTSTRAP_SERVERS. Check that cluster for the test's records.
test-stuck-without-faults = Your application gets stuck even without faults. { $count ->
    [one] It neither processed nor committed { $key }.
   *[other] It neither processed nor committed { $count } records, starting with { $key }.
} If it expects other input, supply that with --records, and with --key-format and --value-format if it is binary.
test-dropped-without-faults = { $count } of { $total } records had no output even without faults, starting with { $key }. If your application drops them on purpose, pass --filters. Otherwise it loses them, or needs other input, which --records supplies.
test-empty-output = Without faults, your application wrote nothing to { $output }, so the test cannot check it. Supply input that reaches it with --records. For a dead-letter topic, use --dead-letter-topic instead of --output.
test-undeclared-topic = { $count ->
    [one] 1 record has
   *[other] { $count } records have
} no output, except in { $topic }. If that is your dead-letter topic, name it with --dead-letter-topic. If it is only a log, the records are lost.
test-totals-differ = The output looks like running totals, but they differ between two runs without faults, so the test cannot check them. If your application keeps state, clear it with --reset. If they are no totals, pass --compare records.
test-unknown-topic = Your application's log mentions an unknown topic. Some clients neither create a topic nor ask for it by name. If it is a dead-letter topic, name it with --dead-letter-topic, and repeat the test.
test-incomparable = The output in { $output } cannot be compared between runs, because it does not name one input key. One output had the key "{ $key }" and the value "{ $value }". { $advice }
test-incomparable-results = The results cannot be compared between runs, because their lines do not name one input key. One was "{ $line }". { $advice }
test-advice-final = The values look like running totals. Pass --compare final.
test-advice-field = It shares a JSON field with the input. Pass --match-field { $field }.
test-advice-send = Make the command of --send pass on OTTLA_KEY, or a value that contains it. If only one JSON field reaches the output, pass --match-field NAME.
test-advice-general = For counts or sums, pass --compare final. If each output belongs to one input, pass --match-field NAME for a JSON field that they share, or copy the input's key into a header.
test-totals-unstable = The last value of { $key } was { $first } in one run without faults and { $second } in another, so it cannot be compared. If your application keeps state, clear it with --reset. Otherwise the value depends on time, chance or the order of the partitions.
test-totals-other = The last value of { $key } is { $found }, and without faults it is { $expected }. That is neither a lower nor a higher total, so --compare final cannot judge it.
test-totals-line = Each line of the results must have a key and end with one total.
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
test-missed-needs-input = This scenario is for a consumer, and --send tests a producer.
test-missed-needs-send = This scenario needs --send.
test-missed-needs-outage = This scenario needs --outage and --restore.
test-missed-no-outage = Your application's results are outside Kafka, and many applications drop records while their database or service is down. Pass --outage and --restore to test that, or --no-outage to accept a pass without it.
test-missed-never-at-work = Your application commits on a timer, as librdkafka does by default. That commit can cover a record that is still being processed, but the test could never freeze your application during its work. For a verdict, pass an --outage during which it waits for its database or service, or let it sleep for 20 ms before it stores each result while OTTLA_INSTANCE is set.
test-missed-no-effect = Output kept arriving during the outage. Check that the command of --outage makes a service fail that your application needs.
test-missed-not-repeated = The test could not repeat the fault for { $topic } alone, because it had too few records left or saw no write to it.
test-missed-still-retrying = Your application had not given up after { $seconds } seconds of refused writes, so the test did not see what it does then. If its retries have no limit, pass --retries-forever. Otherwise shorten them for the test, or raise --timeout.
test-missed-no-commit = Your application did not commit while the test waited. Try a shorter commit interval.
test-missed-no-write = Your application wrote nothing while the test waited. It may have filtered that part of the input. If it writes on a slow timer, raise --idle-timeout.
test-missed-no-work = Your application did not work on the input while the test waited. If it works on a slow timer, raise --idle-timeout.
test-missed-no-takeover = No instance took over during the pause. { $reason }
test-missed-no-partition = The second instance joined the group, but fetched no partition. Run fewer than three consumers in each instance.
test-second-exited = An instance exited ({ $status }) when two were running. They may need the same port, lock or state directory. Give each its own with the variable OTTLA_INSTANCE.
test-second-silent = The second instance did not start consuming within { $seconds } seconds. It may be waiting for a lock. Give each instance its own state with the variable OTTLA_INSTANCE.
test-unfinished = Your application did not finish after the fault, even when it was restarted. Records without output: { $count }. { $whereabouts }
test-totals-unfinished = Your application did not finish after the fault, even when it was restarted. Its totals are too low, but { $count } input records may still be waiting.
test-never-accepts-again = Your application accepted no request after the fault, even when it was restarted. { $reason }
test-internal-lag = They may still be waiting in one of its own topics.
test-unrecognized = Records without output: { $count }. They may be dead letters, because { $output } has new records that name no input key. Put the input's key into their key, their value or a header.

## Notes

test-note-filtered = Your application filtered { $count } of { $total } records, so the test does not check them.
test-note-unchecked = { $count } of { $total } records had no output even without faults, so the test does not check them.
test-note-rejected = { $count ->
    [one] 1 request was
   *[other] { $count } requests were
} not accepted even without faults.
test-note-totals = The output looks like running totals, so the test also checks that no key ends with a lower value. --compare records turns that off.
test-note-few-records = With fewer than { $least } records, the test can miss a mistake in the handling of batches.
test-note-traced = The output in { $output } does not name the input's keys. The test matched it to the input in two more runs.
test-note-other-topic = Your application also writes to { $topic }. Add it with --output if every record must reach it.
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
test-note-restarted-service = Your application kept running, but accepted requests or sent its remaining output only after the test had restarted it.
test-note-slow-shutdown = Your application was still running { $seconds } seconds after SIGTERM, so the test killed it.
test-note-shared-id = Both instances use { $setting }={ $id }, so they fence each other, and the test continued with one. This is not a loss. Unless the ID moves with its partition, each instance needs its own.
test-note-skipped = Your application left some records without output and continued with later ones. It had not committed past them, so the test restarted it. Check that no later commit would cover them.
test-note-tail = Your application recovered, but held back the last records ({ $count }) without committing them. It may be waiting for a full batch.
test-note-consumed = Lost records reached { $topic }. Your application consumes that topic, so it is no dead-letter topic.
test-note-outlasted-outage = Your application was still waiting when the outage ended after { $seconds } seconds. To test a longer one, raise --timeout.

## The scenarios

test-no-faults = No faults
test-no-faults-about = Your application processes the input undisturbed. The other scenarios are compared with this output.
test-writes-refused = Writes refused
test-writes-refused-about = The brokers refuse writes with TOPIC_AUTHORIZATION_FAILED until your application gives up, while commits still work.
test-bad-record = A bad record
test-bad-record-about = One record in the middle of a batch has no value. Only the other records are checked.
test-killed-before = Killed before a commit
test-killed-before-about = Your application is killed just before its first commit after a fetch arrives, or at work if it never commits. More input is produced while it is down.
test-killed-after = Killed after a commit
test-killed-after-about = Writes are delayed, and your application is killed at a commit that is ahead of its output, or else after a later one.
test-before-write = Killed before a write is stored
test-before-write-about = A write is delayed, and your application is killed before a broker gets it.
test-after-write = Killed after a write is stored
test-after-write-about = A broker stores a write, and your application is killed before it gets the acknowledgement.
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
test-outage = Outage
test-outage-about = The command of --outage makes your application's database or service fail while input arrives.

## The report

test-intro = Testing { $guarantee } delivery from { $input } to { $output }, with { $count } records.
test-intro-send = Testing { $guarantee } delivery from requests to { $output }, with up to { $count } requests.
test-intro-first = The first input has the key { $key } and the value { $value }
test-intro-cluster = { $port ->
    [0] Each scenario starts a new cluster on free ports.
   *[other] Each scenario starts a new cluster on localhost:{ $port }.
}
test-progress-starting = waiting for it to start
test-progress-stopping = waiting for it to stop
test-progress-records = { $sent } records in, { $count } out
test-log-cut = The log became too long, and lines were removed here
test-log-first-input = First input
test-log-end = End of the scenario
test-mark-passed = PASS
test-mark-failed = FAIL
test-not-tested = Not tested
test-count-lost = { $count } lost
test-count-not-stored = { $count } not stored
test-count-duplicates = { $count ->
    [one] 1 duplicate
   *[other] { $count } duplicates
}
test-count-unchecked = { $count } unchecked
test-count-stuck = stuck
test-count-accepted = { $count } accepted
test-count-lower = { $count ->
    [one] 1 total low
   *[other] { $count } totals low
}
test-count-higher = { $count ->
    [one] 1 total high
   *[other] { $count } totals high
}
test-headline-passed = { $filtered ->
    [0] no record lost or duplicated
   *[other] none of the { $checked } checked records lost or duplicated
}
test-headline-passed-with = no record lost, { $count }
test-headline-lost = { $count } of { $total } records lost
test-headline-not-stored = { $count } of { $total } records missing from the results
test-headline-duplicated = { $count } of { $total } records duplicated
test-headline-lower = { $count } of { $total } totals too low
test-headline-higher = { $count } of { $total } totals too high
test-headline-totals-equal = all totals as without faults ({ $total })
test-headline-stuck = stuck, but no record lost
test-headline-stuck-for-good = stuck, and no verdict
test-headline-not-tested = not tested
test-headline-no-verdict = no verdict
test-duplicates-allowed = At-least-once delivery allows this.
test-same-cause = The cause and the fix are the same as for { $scenario }. The report has the details.
test-summary-failed = { $failed } of { $total } scenarios failed
test-summary-passed = { $total ->
    [2] Both scenarios passed
   *[other] All { $total } scenarios passed
}
test-summary-partly = { $passed ->
    [one] 1 scenario passed
   *[other] { $passed } scenarios passed
}
test-summary-stuck = { $stuck } stuck
test-summary-untested = { $inapplicable ->
    [0] { $untested } not tested
   *[other] { $untested } not tested ({ $inapplicable } of them not applicable)
}
test-summary-inapplicable = { $untested } not tested (not applicable)
test-summary-one-error = 1 without a verdict
test-summary-unchecked = { $unchecked ->
    [one] 1 record unchecked
   *[other] { $unchecked } records unchecked
}
test-summary-no-outage = no outage tested
test-summary-no-fault = No fault was tested
test-summary-error = No verdict
test-last-line = { $status ->
    [2] { $summary }. Report: { $path }
   *[other] { $summary } in { $duration }. Report: { $path }
}
test-last-line-long = { $summary }. Took { $duration }. Report: { $path }
test-limits = Not checked: the output's contents and order, and writes to other systems.
test-limits-results = Not checked: the contents and order of the output and the results.
test-limits-totals = Not checked: the values before each key's last one, and writes to other systems.
test-limits-outage = No database or other service failed; --outage tests that.
test-limits-early-commit = The test cannot delay a write outside Kafka, so it can miss an early commit.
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
test-no-value = missing
test-table-lost = Lost records
test-table-duplicated = Duplicated records
test-table-totals = Last values
test-table-key = Key
test-table-request = Request
test-table-accepted = accepted
test-table-failed = failed
test-table-in = In { $output }
test-table-found = In this scenario
test-table-expected = Without faults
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
