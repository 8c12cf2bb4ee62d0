//! Tests of the input format, and of verdicts on recorded runs. `tests/applications` has real applications.

use super::{
    history::{CommitKind, Event, Incident},
    output::{Matcher, Output},
    verdict::{Recording, Verdict},
    *,
};
use clap::Parser;
use ottla_world::{ConnectionId, Rng};

#[derive(Parser)]
struct Line {
    #[command(flatten)]
    options: Options,
}

fn options(more: &[&str]) -> Options {
    let first = ["test", "--input", "orders", "--output", "invoices"];
    Line::parse_from(first.iter().chain(more).chain(&["--", "java", "my app.jar"])).options
}

fn with_records(records: Vec<input::InputRecord>) -> Test {
    Test { options: options(&[]), input: input::Input { records, schema: None }, console: Console::default() }
}

fn output(topic: &str, key: &str, value: &str) -> Output {
    Output { topic: topic.to_owned(), key: key.to_owned().into(), value: value.to_owned().into(), ..Output::default() }
}

/// A run that ends at `resume_offset` in every partition, and has output for each record in the topics that `topics` names.
fn recording(test: &Test, resume_offset: i64, topics: impl Fn(usize) -> &'static str) -> Recording {
    let mut recording = Recording::default();
    for (index, record) in test.input.records.iter().enumerate() {
        recording.seen.offsets.records.insert(index, index as i64 / 3);
        recording.seen.offsets.on_fetch(ConnectionId(1), input::partition_of(index), resume_offset);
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
    let test = with_records(input::orders());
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
fn an_audit_topic_is_not_required_of_filtered_records() {
    let test = with_records(input::orders());
    let baseline = baseline(&test, |record| if record % 2 == 0 { "invoices audit" } else { "audit" });
    let run = recording(&test, 67, |record| if record % 2 == 0 { "invoices" } else { "" });
    let outcome = Outcome::judge(&test, Scenario::WritesRefused, &baseline, &run, Trigger::Fired).unwrap();
    assert_eq!(outcome.headline, "none of the 100 checked records lost or duplicated");
}

#[test]
fn a_missing_record_that_could_be_elsewhere_is_not_called_lost() {
    let test = with_records(input::orders());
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
        Vec::from_iter(Matcher::new(&input::parse(template).unwrap()).sources(&output("invoices", key, value)))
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
    let test = with_records(input::parse("<b>{n}\"\t]]></td><script>\u{1b}[2J&").unwrap());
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
        "Your application committed offset 45 of orders-0 before it had produced the output for offsets 42 to 44. Ottla killed \
         it at that moment, and after the restart it resumed at 45 and skipped those records."
    );
    assert!(outcome.repeat.join(" ").ends_with("--scenario killed-after-commit -- java 'my app.jar'"));
    let others = [
        Outcome::not_tested(&test, Scenario::Paused, "<b>2"),
        Outcome::error(&test, Scenario::Sigterm, &TestError::Interrupted),
    ];
    let report = Report { outcomes: others.into_iter().chain([outcome]).collect(), duration: Default::default() };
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

#[test]
fn the_help_shows_the_first_order() {
    assert!(msg!(test_help).contains(&input::orders()[0].text));
}

#[test]
fn records_are_read_from_windows_and_spreadsheet_files() {
    let clean: String = (0..60).map(|number| format!("type:order,by:a:b\tkey-{number}\tcafé\n")).collect();
    let expected = input::parse(&clean).unwrap();
    assert_eq!((&*expected[59].key, &*expected[59].text), ("key-59", "café"));
    assert_eq!(expected[0].headers[1].value.as_deref(), Some(&b"a:b"[..]));
    let path = std::env::temp_dir().join(format!("ottla-records-{}", std::process::id()));
    let windows = format!("\u{feff}\r\n{}", clean.replace('\n', "\r\n \r\n"));
    for bytes in [windows.encode_utf16().flat_map(u16::to_le_bytes).collect(), windows.into_bytes()] {
        std::fs::write(&path, bytes).unwrap();
        assert_eq!(input::Input::load(&options(&["--records", path.to_str().unwrap()])).unwrap().records, expected);
    }
    std::fs::remove_file(path).unwrap();
    let spreadsheet = input::parse("Key\tValue\t\nk{n}\t\"{\"\"id\"\":{n}}\"\t\n\t\t\n").unwrap();
    assert_eq!((&*spreadsheet[0].key, &*spreadsheet[0].text), ("k101", r#"{"id":101}"#));
}

#[test]
fn unusable_records_are_refused_with_their_line() {
    for (text, reason) in [
        (String::new(), "the file has 0"),
        ("a\t1\n\na\t2".to_owned(), "Line 3 repeats the key a of line 1"),
        ("a\t{n}".to_owned(), "its key must contain {n}"),
        ("a\t1\n\t2".to_owned(), "Line 2 is not a record"),
        ("[\n{},\n{}\n]".to_owned(), "a JSON document"),
        ("a\tb\tc".to_owned(), "Line 1 is not a record"),
        ("x\n".repeat(2001), "the limit is 2000"),
        ("x".repeat(300_000), "Line 1 is longer"),
    ] {
        let error = input::parse(&text).unwrap_err();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn every_key_of_a_random_file_identifies_its_record() {
    let (mut random, mut accepted) = (Rng::new(7), 0);
    let pieces = ["{n}", "{n}", "\t", "\n", "\r", ":", ",", " ", "é", "1", "key", "{"];
    for _ in 0..300 {
        let text: String = (0..random.below(12)).map(|_| pieces[random.below(pieces.len() as u64) as usize]).collect();
        let Ok(records) = input::parse(&text) else { continue };
        let matcher = Matcher::new(&records);
        for (index, record) in records.iter().enumerate() {
            assert_eq!(Vec::from_iter(matcher.sources(&output("", &record.key, ""))), [index], "{text:?}");
        }
        accepted += 1;
    }
    assert!(accepted > 50, "{accepted}");
}
