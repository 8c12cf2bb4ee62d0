//! Tests of verdicts on recorded runs. `tests/applications` has real applications.

mod causes;
mod records;
mod shapes;

use super::{
    history::{CommitKind, Event, Incident},
    output::{Matcher, Output},
    verdict::{Recording, Verdict},
    *,
};
use clap::Parser;
use ottla_causes::{Client, Diagnosis};
use ottla_world::ConnectionId;
use std::time::Duration;

#[derive(Parser)]
struct Line {
    #[command(flatten)]
    options: Options,
}

fn options(more: &[&str]) -> Options {
    let first = ["test", "--input", "orders", "--output", "invoices"];
    Line::parse_from(first.iter().chain(more).chain(&["--", "java", "my app.jar"])).options
}

fn parse(text: &str) -> Result<Vec<input::InputRecord>, String> {
    input::parse(text, input::Format::Text).map(|(records, _)| records)
}

fn orders() -> Vec<input::InputRecord> {
    input::orders(input::Format::Text)
}

/// A test whose records are in the three partitions in turn.
fn with_options(mut records: Vec<input::InputRecord>, more: &[&str]) -> Test {
    (0..3).cycle().zip(&mut records).for_each(|(partition, record)| record.partition = partition);
    Test::new(input::Input { records, ..Default::default() }, options(more)).unwrap()
}

fn with_records(records: Vec<input::InputRecord>) -> Test {
    with_options(records, &[])
}

fn output(topic: &str, key: &str, value: &str) -> Output {
    Output { topic: topic.to_owned(), key: key.to_owned().into(), value: value.to_owned().into(), ..Output::default() }
}

/// A run that ends at `resume_offset` in every partition, and has output for each record in the topics that `topics` names.
fn recording(test: &Test, resume_offset: i64, topics: impl Fn(usize) -> &'static str) -> Recording {
    let mut recording = Recording::default();
    for (index, record) in test.input.records.iter().enumerate() {
        recording
            .seen
            .offsets
            .records
            .insert(index, wire::Position { partition: record.partition, offset: index as i64 / 3 });
        recording.seen.offsets.on_fetch(ConnectionId(1), record.partition, resume_offset);
        recording.outputs.extend(topics(index).split_whitespace().map(|topic| output(topic, &record.key, "due")));
    }
    recording
}

fn baseline(test: &Test, topics: impl Fn(usize) -> &'static str) -> Baseline {
    let mut baseline = Baseline::empty(test);
    baseline.expect(test, &recording(test, 67, topics));
    baseline
}

#[test]
fn a_record_is_judged_against_its_output_without_faults() {
    let test = with_records(orders());
    for (usual, now, resume_offset, expected) in [
        ("invoices", "invoices", 67, ""),
        ("invoices", "", 11, "lost"),
        ("invoices", "", 10, "waiting"),
        ("invoices", "invoices invoices", 67, "duplicated"),
        ("invoices", "failed", 67, "dead letter"),
        ("invoices audit", "audit", 67, "lost"),
        ("invoices audit", "invoices audit audit", 67, ""),
        ("invoices audit", "invoices", 67, ""),
        ("failed", "", 67, "lost"),
        ("", "", 67, ""),
        ("", "failed", 67, ""),
        ("", "invoices", 67, "no verdict"),
    ] {
        let only_record_30 = |topics| move |record| if record == 30 { topics } else { "invoices" };
        let run = recording(&test, resume_offset, only_record_30(now));
        let found =
            Verdict::new(&test, &baseline(&test, only_record_30(usual)), &run).map_or("no verdict".to_owned(), |it| {
                let all = [
                    (it.lost, "lost"),
                    (it.waiting, "waiting"),
                    (it.duplicated, "duplicated"),
                    (it.dead_letters, "dead letter"),
                ];
                all.map(|(records, name)| name.repeat(records.len())).concat()
            });
        assert_eq!(found, expected, "{usual:?} became {now:?}");
    }
}

#[test]
fn a_topic_that_the_application_consumes_holds_no_dead_letters() {
    let test = with_records(orders());
    let mut run = recording(&test, 67, |record| if record == 30 { "orders-retry" } else { "invoices" });
    run.seen.consumed.insert("orders-retry".to_owned());
    let verdict = Verdict::new(&test, &baseline(&test, |_| "invoices"), &run).unwrap();
    assert_eq!((verdict.lost.len(), verdict.dead_letters.len()), (1, 0));
}

#[test]
fn only_a_named_topic_is_trusted_with_dead_letters() {
    let status = |options: &[&str], topics| {
        let test = with_options(orders(), options);
        let run = recording(&test, 67, |record| if record == 30 { topics } else { "invoices" });
        Outcome::judge(&test, Scenario::Sigterm, &baseline(&test, |_| "invoices"), &run, Trigger::Fired).unwrap().status
    };
    let named = ["--dead-letter-topic", "failed"];
    assert_eq!([status(&[], "failed"), status(&named, "app-logs")], [Status::NotTested; 2]);
    assert_eq!([status(&named, "app-logs failed"), status(&["--no-strict"], "failed")], [Status::Passed; 2]);
}

#[test]
fn an_audit_topic_is_not_required_of_filtered_records() {
    let test = with_records(orders());
    let baseline = baseline(&test, |record| if record % 2 == 0 { "invoices audit" } else { "audit" });
    let run = recording(&test, 67, |record| if record % 2 == 0 { "invoices" } else { "" });
    let outcome = Outcome::judge(&test, Scenario::WritesRefused, &baseline, &run, Trigger::Fired).unwrap();
    assert_eq!(outcome.headline, "none of the 100 checked records lost or duplicated");
}

#[test]
fn a_missing_record_that_could_be_elsewhere_is_not_called_lost() {
    let test = with_records(orders());
    let status = |change: fn(&mut Recording)| {
        let mut run = recording(&test, 67, |record| if record == 30 { "" } else { "invoices" });
        change(&mut run);
        Outcome::judge(&test, Scenario::Sigterm, &baseline(&test, |_| "invoices"), &run, Trigger::Fired).unwrap().status
    };
    assert_eq!(status(|_| {}), Status::Failed);
    assert_eq!(status(|run| run.bad_record = Some(30)), Status::Passed);
    assert_eq!(status(|run| run.in_transit = [30].into()), Status::NotTested);
    assert_eq!(status(|run| run.in_transit = [31].into()), Status::Failed);
    assert_eq!(status(|run| run.outputs.push(output("failed", "", "an error"))), Status::NotTested);
}

#[test]
fn output_is_matched_by_the_input_key_wherever_it_is() {
    let sources = |template, key, value| {
        Vec::from_iter(Matcher::new(&parse(template).unwrap()).sources(&output("invoices", key, value)))
    };
    assert_eq!(sources("order-{n}\tx", "order-102", "after order-101"), [1]);
    assert_eq!(sources("order-{n}\tx", "INVOICE-ORDER-103", ""), [2]);
    assert_eq!(sources("order-{n}\tx", "customer-1", "[order-101, order-300]"), [0, 199]);
    assert_eq!(sources("value {n}", "", "value 104"), [3]);
    assert_eq!(sources("70{n}\tx", "", "id=70101 at=1770102999"), [0]);
    assert!(sources("order-{n}\tx", "", "x").is_empty());
    assert!(sources("{n}\tx", "", "amount=150").is_empty());
}

#[test]
fn the_report_explains_a_loss_and_keeps_records_as_text() {
    let test = with_records(parse("<b>{n}\"\t]]></td><script>\u{1b}[2J&").unwrap());
    let mut run = recording(&test, 45, |record| if [126, 129, 132].contains(&record) { "" } else { "invoices" });
    run.seen.history = vec![
        Event::Fetched { partition: 0, offsets: 40..=44 },
        Event::Committed { partition: 0, offset: 45, kind: CommitKind::Plain },
        Event::Incident(Incident::Killed),
        Event::Incident(Incident::Restarted),
        Event::Resumed { partition: 0, offset: 45, committed: Some(45) },
    ];
    let baseline = baseline(&test, |_| "invoices");
    let outcome = Outcome::judge(&test, Scenario::KilledAfterCommit, &baseline, &run, Trigger::Fired).unwrap();
    assert_eq!(
        outcome.explanation,
        "Your application committed offset 45 of orders-0 without output for offsets 42 to 44. Ottla killed it at that \
         moment, and after the restart it resumed at 45 and skipped those records. "
            .to_owned() + Diagnosis::CommittedEarly.sentence()
    );
    assert_eq!(outcome.fix, Diagnosis::CommittedEarly.advice(Client::Java));
    assert!(outcome.repeat.join(" ").ends_with("--scenario killed-after-commit -- java 'my app.jar'"));
    let others = [
        Outcome::not_tested(&test, Scenario::Paused, "<b>2"),
        Outcome::error(&test, Scenario::Sigterm, &TestError::Interrupted),
    ];
    let report = Report::new(&test, others.into_iter().chain([outcome]).collect(), Duration::ZERO);
    assert_eq!(report.conclusion().0, 1);
    for (name, text) in report.render(&test) {
        assert!(text.contains("3 of 200 records lost") && text.contains("&lt;b&gt;227&quot;"), "{name}");
        assert!(["<b>2", "]]>", "<script>", "\u{1b}"].iter().all(|markup| !text.contains(markup)), "{name}");
    }
}

#[test]
fn an_overloaded_machine_gets_more_time() {
    let loads = ["", "3.99 1.00 1.00 1/90 7", "6.10 1.00 1.00 1/90 7", "25.00 1.00 1.00 1/90 7"];
    assert_eq!(loads.map(|load| options::default_timeout_s(load, 2)), [60, 60, 180, 300]);
}
