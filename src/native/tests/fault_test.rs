//! Tests the "Test under faults" feature with Python programs, through `ottla lesson test` and `ottla lesson check`.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

const LESSON: &str = include_str!("../../../tests/fault-test/charges.md");

/// Writes the sample lesson, with the given text replacements, to a folder and returns the folder.
fn lesson(name: &str, changes: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("fault-test-{name}"));
    fs::create_dir_all(&folder).unwrap();
    let text = changes.iter().fold(LESSON.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    });
    fs::write(folder.join("charges.md"), text).unwrap();
    folder
}

/// Runs `ottla`, and returns its exit status and its standard output followed by its standard error.
fn ottla(folder: &Path, arguments: &str) -> (i32, String) {
    let output =
        Command::new(env!("CARGO_BIN_EXE_ottla")).current_dir(folder).args(arguments.split(' ')).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

/// Tests a program, and asserts that it fails with a report that contains `parts` in order.
fn assert_fails(folder: &Path, source: &str, parts: &[&str]) {
    fs::write(folder.join("mine.py"), source).unwrap();
    let (code, report) = ottla(folder, "lesson test charges.md mine.py");
    assert_eq!(code, 1, "{report}");
    assert_in_order(&report, parts);
}

fn assert_in_order(report: &str, parts: &[&str]) {
    let mut rest = report;
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("{part:?} is missing or out of order in:\n{report}")).1;
    }
}

#[test]
fn a_loss_is_shrunk_to_one_fault_and_explained() {
    let folder = lesson("loss", &[]);
    let (code, report) = ottla(&folder, "lesson test charges.md starter --journal failing.journal");
    assert_eq!(code, 1, "{report}");
    let expected_parts = [
        "of 12 runs lost records",
        "1 fault · 1 record lost",
        "app.py receives record",
        "on line 9.",
        "app.py commits offset",
        "on line 13.",
        "app.py is killed on line 14, just before charge().",
        "is missing from the ledger",
        "See app.py, line 14",
    ];
    assert_in_order(&report, &expected_parts);
    let journal = fs::read_to_string(folder.join("failing.journal")).unwrap();
    assert_eq!(journal.matches("kill_client").count(), 1);
    assert_eq!(ottla(&folder, "replay failing.journal").0, 0);
}

#[test]
fn broken_programs_and_setups_get_specific_reports() {
    let folder = lesson("broken", &[]);
    let consumer = "from confluent_kafka import Consumer\n\
                    c = Consumer({'bootstrap.servers': 'localhost:9092', 'group.id': 'billing'})\nc.subscribe(['orders'])\n";
    assert_fails(&folder, "", &["fails even without faults", "exits with status 0", "must keep running"]);
    assert_fails(
        &folder,
        "x = 1\nx['a']\n",
        &["fails even without faults", "ends on line 2 with TypeError", "Traceback"],
    );
    assert_fails(&folder, "import time\ntime.sleep(9999)\n", &["gets stuck", "still in sleep() on line 2", "4 of 4"]);
    assert_fails(
        &folder,
        &format!("{consumer}while True:\n    c.poll(1)\n"),
        &["has no effect", "No record of orders was received"],
    );
    let folder = lesson("setup", &[("--topic orders\"", "--topic orders --replication-factor 3\"")]);
    assert_fails(&folder, "", &["could not be set up", "--replication-factor 3", "InvalidReplicationFactorException"]);
}

#[test]
fn producer_must_flush_report_failures_and_avoid_duplicates() {
    let changes = [
        ("runs = 12", "runs = 10\noutage_seconds = 3\nfailure_file = \"failed\""),
        ("[\"crash\"]", "[\"outage\"]"),
        ("output = \"ledger\"\ngroup = \"billing\"", "output = { topic = \"orders\" }"),
        ("topic = \"orders\"\nrecords", "file = \"orders.jsonl\"\nrecords"),
        ("python3 app.py\"", "python3 app.py\"\nonce = true"),
    ];
    let folder = lesson("producer", &changes);
    let producer = "from confluent_kafka import Producer\nfailed = open('failed', 'a')\n\
                    def report(error, msg):\n    if error and REPORTS:\n        failed.write(msg.value().decode() + '\\n')\n\
                    p = Producer({'bootstrap.servers': 'localhost:9092', 'message.timeout.ms': 1000})\n\
                    for line in open('orders.jsonl').read().splitlines():\n    p.produce('orders', line, on_delivery=report)\n";
    let flushing = |reports| format!("{}p.flush()\nfailed.close()\n", producer.replace("REPORTS", reports));
    assert_fails(
        &folder,
        producer,
        &["10 of 10 runs lost", "0 faults", "queues record 1", "exits while 4 records are still waiting"],
    );
    assert_fails(&folder, &flushing("False"), &["No broker can be reached for 3 seconds", "not reported in failed"]);
    fs::write(folder.join("mine.py"), flushing("True")).unwrap();
    assert_in_order(&ottla(&folder, "lesson test charges.md mine.py").1, &["All 10 runs passed"]);

    // The broker has written these records, so reporting them as failed is allowed, and sending them again is a duplicate.
    let lost_response =
        [("[\"outage\"]", "[\"lost_response\"]"), ("no_loss", "no_duplicates"), ("runs = 10", "runs = 2")];
    let folder = lesson("lost-response", &[&changes[..], &lost_response].concat());
    let retrying = flushing("p.produce('orders', msg.value())").replace("p.flush()", "p.flush()\np.flush()");
    assert_fails(&folder, &retrying, &["had duplicates", "its responses are lost", "in the topic orders 2 times"]);
}

#[test]
fn lesson_check_tests_wrong_versions_unless_quick() {
    let findings = |name, changes| ottla(&lesson(name, changes), "lesson check --runs 3 charges.md").1;
    assert_eq!(findings("check", &[]), "ok   charges.md\n1 passed, 0 failed\n");
    let changes =
        [("runs = 12", "runs = 3"), ("[\"crash\"]", "[]"), ("violation = \"uncommitted\"", "violation = \"lost\"")];
    let parts = [
        "the starter passes",
        "wrong/no-commit is never reported as \"lost\"",
        "never commits",
        "the test does not give the expected result",
    ];
    assert_in_order(&findings("check-weak", &changes), &parts);

    let (status, quick) = ottla(&lesson("check-quick", &changes), "lesson check --quick --runs 3 charges.md");
    assert_eq!(status, 1);
    assert_in_order(&quick, &["the starter passes", "the test does not give the expected result"]);
    assert!(!quick.contains("wrong/no-commit"), "{quick}");
}

/// Runs a course lesson's test with `--seed`. `code` names a case in `tests/fault-test` or a version of the lesson's code.
fn course_run(lesson: &str, code: &str, seed: u32) -> (i32, String) {
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/fault-test");
    let case = format!("python-{lesson}/{code}");
    let files = fs::read_dir(cases.join(&case)).map_or(vec![code.to_owned()], |files| {
        files.map(|file| format!("{case}/{}", file.unwrap().file_name().display())).collect()
    });
    ottla(&cases, &format!("lesson test python-{lesson} {} --seed {seed}", files.join(" ")))
}

#[test]
fn a_record_that_waits_for_a_timeout_is_not_lost() {
    for (lesson, code, seed) in [("payments", "pass-default-partitioner", 906), ("commit", "pass-batches", 5)] {
        let (status, report) = course_run(lesson, code, seed);
        assert_eq!(status, 0, "{report}");
    }
}

#[test]
fn a_transaction_marker_at_the_end_of_a_log_needs_no_commit() {
    let (status, report) = course_run("payments", "pass-transaction-store-offsets", 1);
    assert_eq!(status, 0, "{report}");
}

#[test]
fn a_program_may_use_kafka_python() {
    for (lesson, seed) in [("commit", 2), ("payments", 3)] {
        let (status, report) = course_run(lesson, "pass-kafka-python", seed);
        assert_eq!(status, 0, "{report}");
    }
}

#[test]
fn incorrect_programs_fail_with_the_expected_report() {
    for (lesson, code, seed, expected_parts) in [
        ("commit", "fail-default-auto-commit", 2, ["1 record lost", "offset moves to 1", "before the slow charge()"]),
        (
            "commit",
            "fail-default-auto-commit",
            2,
            ["is missing", "librdkafka stores", "enable.auto.offset.store=false"],
        ),
        ("consumer", "wrong/auto-store", 2, ["1 record lost", "raise an exception", "offset moves to 2"]),
        ("rebalance", "wrong/repeats-batch", 3, ["processed twice", "raise an exception", "3 times"]),
        ("payments", "fail-no-key", 2, ["2 of 2 runs", "0 faults", "in different partitions"]),
        ("payments", "fail-min-isr-1", 3, ["9 records lost", "an acknowledgement", "only one left in the ISR"]),
        ("payments", "wrong/min-isr-3", 4, ["could not write", "Broker 1 shuts down", "has size 2"]),
        ("payments", "wrong/two-partitions", 5, ["did not share", "three terminals", "only 2 of its three"]),
        ("payments", "wrong/no-idempotence", 7, ["out of order", "are delayed", "before record order-4"]),
        ("payments", "wrong/delivery-timeout", 15, ["out of order", "All brokers shut down", "a failed delivery"]),
        ("dead-letters", "wrong/result-ignored", 3, ["starts to reject", "commits offset 3", "is missing"]),
        ("dead-letters", "fail-catches-ledger-error", 4, ["The ledger shuts down", "charge() fails", "is valid"]),
        ("delivery", "fail-resend-timed-out", 3, ["are delayed", "2 times", "may have been written"]),
        ("transactions", "fail-abort-without-seek", 3, ["starts to reject", "must be aborted", "seek() back"]),
        ("dead-letters", "fail-no-type-error", 1, ["ended with an error", "0 faults", "TypeError"]),
        ("dead-letters", "wrong/no-header", 1, ["wrote wrong data", "0 faults", "has no header"]),
    ] {
        let (status, report) = course_run(lesson, code, seed);
        assert_eq!(status, 1, "{report}");
        assert_in_order(&report, &expected_parts);
    }
}

#[test]
fn a_consumer_that_stops_making_progress_is_stuck_and_loses_nothing() {
    let folder = lesson("paused", &[]);
    fs::write(folder.join("settings.py"), "LAST_OFFSET = 1\n").unwrap();
    let solution = LESSON.split(":::file solution/app.py\n").nth(1).unwrap().split(":::").next().unwrap();
    let pause = "    if msg.offset() == settings.LAST_OFFSET:\n        consumer.pause(consumer.assignment())\n";
    let expected_parts = ["gets stuck", "still in poll() on line 10", "2 of 4", "Record 3 is not lost"];
    assert_fails(&folder, &format!("import settings\n{solution}{pause}"), &expected_parts);
}
