//! Runs whose cause is known. Why? must name it, and must not name it for a healthy twin of the run.
#![cfg(feature = "python")]

use crate::python_host::InProcess;
use ottla_causes::{Change, Client, Diagnosis, Scope, Value};
use ottla_lab::{KafkaVersion, Lab, LabConfig};
use ottla_view::{CountKind, Finding, LabInput, Reader, Symptom};
use std::collections::BTreeMap;

/// The format is described at the top of the file.
const CASES: &str = include_str!("causes.txt");

/// The causes that Why? never names. `fault_test.rs`, `app_test/tests/causes.rs` and `tests/applications` have their cases.
const OF_FAULT_TESTS: &[Diagnosis] = &[
    Diagnosis::IgnoredWriteError,
    Diagnosis::CommittedAtExit,
    Diagnosis::SkippedAfterError,
    Diagnosis::SeenTooEarly,
    Diagnosis::NoCommits,
    Diagnosis::ResumedElsewhere,
    Diagnosis::NotRedelivered,
    Diagnosis::CommittedAfterAbort,
    Diagnosis::OffsetsOutsideTransaction,
    Diagnosis::ZombieCommit,
    Diagnosis::ReadUnstableOffset,
    Diagnosis::SentAgain,
    Diagnosis::AnsweredEarly,
    Diagnosis::DualWrite,
    Diagnosis::StateLost,
    Diagnosis::CountedAgain,
];

fn expand(line: &str) -> String {
    let tools = [
        ("CREATE", "kafka-topics.sh SERVERS --create --topic orders"),
        ("CONSUME", "kafka-console-consumer.sh SERVERS --topic orders --group billing"),
        ("RESET", "kafka-consumer-groups.sh SERVERS --group billing --topic orders --execute --reset-offsets"),
        ("TRANSACT", "kafka-producer-perf-test.sh --topic orders --payload-monotonic --transactional-id shop"),
        (
            "PY_WRITER",
            r#"import sys; from confluent_kafka import Producer; p = Producer({"bootstrap.servers": "localhost:9092"} | PY_SETTINGS)"#,
        ),
        (
            "PY_READER",
            r#"import sys; from confluent_kafka import Consumer, TopicPartition; c = Consumer({"bootstrap.servers": "localhost:9092", "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": sys.argv[1]} | PY_SETTINGS)"#,
        ),
        (
            "PY_SHOP",
            r#"import sys; from confluent_kafka import Producer; p = Producer({"bootstrap.servers": "localhost:9092", "transactional.id": sys.argv[-1], "transaction.timeout.ms": 300000}); p.init_transactions(); p.begin_transaction()"#,
        ),
        (
            "PY_SEND_OFFSET",
            r#"p.send_offsets_to_transaction([TopicPartition("orders", 0, m.offset() + 1)], c.consumer_group_metadata())"#,
        ),
        ("PY_SETTINGS", r#"dict([word.split("=") for word in sys.argv if "=" in word])"#),
        ("IMPATIENT", "--property delivery.timeout.ms=5000 --property request.timeout.ms=3000"),
        ("LIBRDKAFKA", "--client librdkafka --property auto.offset.reset=earliest --property session.timeout.ms=6000"),
        ("DELETE", "kafka-delete-records.sh SERVERS --offset-json-file delete.json"),
        ("SERVERS", "--bootstrap-server localhost:9092,localhost:9093,localhost:9094"),
    ];
    tools.iter().fold(line.to_owned(), |line, (name, command)| line.replace(name, command))
}

/// The lines of each case, with its title first.
fn cases() -> impl Iterator<Item = Vec<&'static str>> {
    CASES.split("\n== ").skip(1).map(|case| case.lines().collect())
}

fn is_about(case: &[&str], diagnosis: Diagnosis) -> bool {
    case[0].starts_with(&format!("{diagnosis:?}:"))
}

/// The steps of a case, or of its twin.
fn steps(case: &[&str], is_twin: bool) -> Vec<String> {
    let choose = |line: &&str| {
        let parts = line.split("{{").map(|part| match part.split_once("}}") {
            Some((choice, rest)) => format!("{}{rest}", choice.split("||").nth(is_twin.into()).unwrap_or_default()),
            None => part.to_owned(),
        });
        expand(&parts.collect::<String>())
    };
    case[1..].iter().map(choose).collect()
}

/// Runs steps, and returns the findings that their question gets.
fn causes(steps: &[String]) -> Vec<Finding> {
    let settings = steps.iter().filter_map(|step| step.strip_prefix("set ")?.split_once('='));
    let settings = settings.map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
    let controllers = steps.iter().find_map(|step| step.strip_prefix("controllers ")?.parse().ok()).unwrap_or(3);
    let version = if steps.iter().any(|step| step == "zookeeper") { KafkaVersion::V2_8 } else { KafkaVersion::V4_3 };
    let mut lab = Lab::new(LabConfig { settings, controllers, version, ..LabConfig::default() }).unwrap();
    assert!(lab.settle());
    for step in steps {
        match step.split_once(' ').unwrap_or_default() {
            (kind @ ("$" | "&"), script) => {
                let shell = lab.apply(&LabInput::Run { script: script.to_owned(), stdin: None }).unwrap();
                while kind == "$" && lab.exit_code(&shell).is_none() {
                    assert!(lab.now().as_millis() < 1_800_000, "timed out: {script}");
                    lab.run_for_ms(100);
                }
            }
            ("~", seconds) => lab.run_for_ms(seconds.parse::<u64>().unwrap() * 1000),
            ("?", question) => {
                return symptom(&lab, question).and_then(|symptom| lab.why(&symptom)).unwrap_or_default().findings;
            }
            _ => {}
        }
    }
    panic!("no question in {steps:?}")
}

fn symptom(lab: &Lab, question: &str) -> Option<Symptom> {
    let group = Some(Reader::Group("billing".into()))
        .filter(|group| lab.counts().iter().any(|row| row.reader.as_ref() == Some(group)));
    if let Some(kind) = CountKind::ALL.into_iter().find(|kind| format!("{kind:?}") == question) {
        return Some(Symptom::Count("orders".into(), group, kind));
    }
    let newest = lab.view().clients.last().map(|client| client.pid);
    match question {
        "Lag" => Some(Symptom::Lagging("billing".into())),
        "Ledger" => lab.symptoms().into_iter().next(),
        "Idle" => newest.map(Symptom::Idle),
        "Blocked" => newest.map(Symptom::AwaitingResponse),
        _ => lab
            .activity()
            .diagnostics()
            .iter()
            .rfind(|it| it.line.contains(question))
            .map(|it| Symptom::Diagnostic(it.line.clone())),
    }
}

/// Whether the findings are what a line after the question asks for.
fn satisfies(findings: &[Finding], line: &str) -> bool {
    let has = |words| findings.iter().any(|it| format!("{}: {}", it.records, it.text).contains(words));
    match line.split_once(' ').unwrap_or_default() {
        ("+", words) => has(words),
        ("-", words) => !has(words),
        ("#", count) => count.parse() == Ok(findings.len()),
        _ => true,
    }
}

/// Checks every second case, so that two tests share the work.
fn check_cases(first: usize) {
    ottla_interpreter::register(&InProcess);
    let mut failures = Vec::new();
    for case in cases().skip(first).step_by(2) {
        let is_expected = |finding: &Finding| is_about(&case, finding.diagnosis);
        let [broken, healthy] =
            [false, true].map(|is_twin| std::panic::catch_unwind(|| causes(&steps(&case, is_twin))));
        let is_named = |found: &Vec<Finding>| {
            // The advice must be the one that the twin follows.
            let is_followed = |client| is_twin_of(&case, found[0].diagnosis.fix(client).changes);
            let followed =
                Vec::from_iter(Client::ALL.into_iter().filter(|client| !found.is_empty() && is_followed(*client)));
            found.first().is_some_and(is_expected)
                && case.iter().all(|line| satisfies(found, line))
                && (followed.is_empty() || followed.iter().any(|it| found[0].advice == found[0].diagnosis.advice(*it)))
        };
        if !broken.as_ref().is_ok_and(is_named) || !healthy.as_ref().is_ok_and(|found| !found.iter().any(is_expected)) {
            failures.push(format!("{}: {broken:?}, and for the twin {healthy:?}", case[0]));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn each_known_cause_is_named_first_and_never_for_its_twin() {
    check_cases(0);
}

#[test]
fn each_other_known_cause_is_named_first_and_never_for_its_twin() {
    check_cases(1);
}

/// The `NAME=VALUE` words of a case or its twin, and its other words without the options that take a setting.
fn settings_and_rest(case: &[&str], is_twin: bool) -> (BTreeMap<String, String>, Vec<String>) {
    let (mut settings, mut rest) = (BTreeMap::new(), Vec::new());
    for word in steps(case, is_twin).join(" ").replace(';', " ;").split_whitespace() {
        match word.split_once('=') {
            Some((name, value)) => _ = settings.insert(name.to_owned(), value.to_owned()),
            None if ["--property", "--command-property", "--config", "-X"].contains(&word) => {}
            None => rest.push(word.to_owned()),
        }
    }
    (settings, rest)
}

/// Whether a twin is its case with exactly these changes.
fn is_twin_of(case: &[&str], changes: &[Change]) -> bool {
    let [(mut before, commands), (mut after, twins_commands)] = [false, true].map(|it| settings_and_rest(case, it));
    let is_made = |change: &Change| {
        let (old, new) = (before.remove(change.name), after.remove(change.name));
        let numbers = [&old, &new].map(|value| value.as_ref().and_then(|it| it.parse::<u64>().ok()));
        match (change.value, numbers) {
            (Value::Is(value), _) => new.as_deref() == Some(value),
            (Value::Higher, [Some(old), Some(new)]) => new > old,
            (Value::Lower, [Some(old), Some(new)]) => new < old,
            (value, _) => value == Value::Unset && new.is_none(),
        }
    };
    !changes.is_empty() && changes.iter().all(is_made) && before == after && commands == twins_commands
}

/// The case whose twin runs a fix that changes settings.
fn case_of_fix(diagnosis: Diagnosis, changes: &[Change]) -> Option<Vec<&'static str>> {
    cases().find(|case| is_about(case, diagnosis) && is_twin_of(case, changes))
}

#[test]
fn each_cause_has_a_case_and_a_lesson_and_each_fix_a_twin() {
    let mut missing = Vec::new();
    for &diagnosis in Diagnosis::ALL.iter().filter(|it| !matches!(it, Diagnosis::Unknown | Diagnosis::Normal)) {
        let needs_case = !OF_FAULT_TESTS.contains(&diagnosis);
        if needs_case && !cases().any(|case| is_about(&case, diagnosis)) {
            missing.push(format!("a case of {diagnosis:?}"));
        }
        let path = |id| format!("{}/../../lessons/{id}.md", env!("CARGO_MANIFEST_DIR"));
        if diagnosis.lesson().is_some_and(|id| !std::path::Path::new(&path(id)).exists()) {
            missing.push(format!("the lesson of {diagnosis:?}"));
        }
        for client in Client::ALL {
            let changes = diagnosis.fix(client).changes;
            if needs_case && !changes.is_empty() && case_of_fix(diagnosis, changes).is_none() {
                missing.push(format!("a twin with the fix of {diagnosis:?} for {client:?}"));
            }
        }
    }
    assert_eq!(missing, Vec::<String>::new());
}

/// A script that succeeds if a client with these settings can produce a record, or consume one.
fn client_script(client: Client, scope: Scope, settings: &[String], group: usize) -> String {
    let properties = String::from_iter(settings.iter().map(|setting| format!(" --property {setting}")));
    let (name, keywords) = (format!("{client:?}").to_lowercase(), settings.join(", "));
    let python = |code: String| format!("cat > k.py <<'END'\nimport kafka\n{code}\nEND\npython3 k.py");
    let has_reset = keywords.contains("offset");
    match (client, scope) {
        (Client::KafkaPython, Scope::Producer) => {
            python(format!("kafka.KafkaProducer({keywords}).send('orders', b'x').get(9)"))
        }
        (Client::KafkaPython, _) => {
            let reset = if has_reset { "" } else { "auto_offset_reset='earliest', " };
            python(format!("next(kafka.KafkaConsumer('orders', group_id='g{group}', {reset}{keywords}))"))
        }
        (_, Scope::Producer) => format!("order-producer --client {name} --count 1{properties}"),
        _ => format!(
            "order-processor --client {name} --group g{group} --count 1 --property auto.offset.reset=earliest{properties}"
        ),
    }
}

#[test]
fn each_client_accepts_its_advice() {
    ottla_interpreter::register(&InProcess);
    let mut lab = Lab::new(LabConfig::default()).unwrap();
    assert!(lab.settle());
    let mut run = |script: &str| {
        let shell = lab.apply(&LabInput::Run { script: script.to_owned(), stdin: None }).unwrap();
        let limit = lab.now().plus_millis(60_000);
        while lab.exit_code(&shell).is_none() && lab.step(limit) {}
        let (stdout, stderr) = lab.take_output(&shell);
        assert!(lab.exit_code(&shell) == Some(0) && stderr.is_empty(), "{script}\n{stdout}{stderr}");
    };
    run(&expand("CREATE; order-producer --count 1"));
    let mut tried = Vec::new();
    for (&diagnosis, client) in Diagnosis::ALL.iter().flat_map(|it| Client::ALL.map(|client| (it, client))) {
        let changes = diagnosis.fix(client).changes;
        let Some(case) = case_of_fix(diagnosis, changes) else { continue };
        let twins = settings_and_rest(&case, true).0;
        for scope in [Scope::Producer, Scope::Consumer] {
            let spell = |change: &Change| match change.value {
                Value::Is(_) => Some(change.spelled_for(client)),
                Value::Higher | Value::Lower => Some(format!("{}={}", change.spelled_for(client), twins[change.name])),
                Value::Unset => None,
            };
            let settings = Vec::from_iter(changes.iter().filter(|it| it.scope == scope).filter_map(spell));
            if !settings.is_empty() && !tried.contains(&(client, settings.clone())) {
                run(&client_script(client, scope, &settings, tried.len()));
                tried.push((client, settings));
            }
        }
    }
    assert!(Client::ALL.iter().all(|client| tried.iter().any(|(other, _)| other == client)));
}
