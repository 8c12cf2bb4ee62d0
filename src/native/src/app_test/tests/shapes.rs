//! Tests of matching by a field, of totals, and of what the last line admits.

use super::*;
use crate::app_test::{
    field::FieldMatcher,
    totals::{Change, Totals},
};

type LastOutcome = fn(&Test) -> Outcome;

#[test]
fn a_field_is_matched_by_its_name_on_either_side() {
    let records = parse("k{n}\t{\"order\": {\"id\": {n}}, \"grams\": 5}").unwrap();
    let source = |option, value| FieldMatcher::new(option, &records).unwrap().source(&output("invoices", "", value));
    for option in ["id", "order.id", "billed", "id=billed"] {
        assert_eq!(source(option, r#"{"billed": "103", "at": 1.5}"#), Some(2), "{option}");
        assert_eq!(source(option, r#"{"billed": 7}"#), None, "{option}");
    }
    assert_eq!(source("id", r#"{"id": 103.0, "cents": 150}"#), Some(2));
    assert_eq!(source("id", r#"{"billed": 103, "cents": 150}"#), None);
    assert_eq!(source("id=billed", r#"{"billed": 103, "cents": 150}"#), Some(2));
    assert!(FieldMatcher::new("grams", &records).is_err() && FieldMatcher::new("ID=billed", &records).is_err());
}

#[test]
fn only_a_total_that_grows_can_be_too_low_or_too_high() {
    let totals =
        |values: &[&str]| Totals::new(Vec::from_iter(values.iter().map(|it| output("sums", "ada", it))).iter());
    let (mean, later) = (r#"{"n": 2, "mean": 4}"#, r#"{"n": 2, "at": 1700000009}"#);
    for (usual, now, expected) in [
        (&["1", "2"][..], &["1", "1", "2"][..], None),
        (&["1", "2"], &["1", "2", "1"], Some(Change::Lower)),
        (&["1", "2"], &[], Some(Change::Lower)),
        (&["1", "2"], &["2", ""], Some(Change::Lower)),
        (&["9", "10"], &["11"], Some(Change::Higher)),
        (&["\0\0\0\0\0\0\0\x02"], &["\0\0\0\0\0\0\x01\0"], Some(Change::Higher)),
        (&["0.1", "0.30000000000000004"], &["0.3"], None),
        (&["5", "3"], &["2"], Some(Change::Other)),
        (&["open", "paid"], &["open"], Some(Change::Other)),
        (&[], &["1"], Some(Change::Other)),
        (&[r#"{"n": 1, "mean": 5}"#, mean], &[r#"{"n": 1, "mean": 5}"#], Some(Change::Lower)),
        (&[r#"{"n": 1, "mean": 5}"#, mean], &[r#"{"n": 2, "mean": 3}"#], Some(Change::Other)),
        (&[r#"{"n": 2, "at": 1700000000}"#], &[later], Some(Change::Other)),
    ] {
        let differences = totals(usual).differences(&totals(now));
        assert_eq!(differences.first().map(|difference| difference.change), expected, "{usual:?} became {now:?}");
    }
    let results = |line| Totals::new([Output::result(line)].iter());
    assert_eq!(results("ada lovelace|20").differences(&results("ada lovelace|19"))[0].change, Change::Lower);
    let average = results("ada|4").after(results("ada|5"));
    assert_eq!(average.differences(&results("ada|3"))[0].change, Change::Other);
    assert!(totals(&["1", "2", "3"]).are_running("sums") && !totals(&["1700000001", "1700000002"]).are_running("sums"));
}

#[test]
fn results_outside_kafka_pass_only_with_an_outage_or_its_refusal() {
    let conclude = |more: &[&str]| {
        let test = with_options(orders(), more);
        let passed = || Outcome { status: Status::Passed, ..Outcome::default() };
        let outcome = |scenario| match scenario {
            Scenario::Outage => test.run_scenario(scenario, &Baseline::empty(&test)).unwrap(),
            _ => passed(),
        };
        Report::new(&test, test.scenarios().into_iter().map(outcome).collect(), Duration::ZERO).conclusion()
    };
    for option in ["--results", "--results-from-log"] {
        assert_eq!(conclude(&[option, "x"]), (2, "10 scenarios passed, 1 not tested".to_owned()));
        assert_eq!(
            conclude(&[option, "x", "--no-outage"]),
            (0, "All 10 scenarios passed, no outage tested".to_owned())
        );
        assert_eq!(conclude(&[option, "x", "--no-strict"]).0, 0);
        assert_eq!(conclude(&[option, "x", "--scenario", "sigterm"]).0, 0);
        assert_eq!(conclude(&[option, "x", "--scenario", "sigterm,outage"]).0, 2);
    }
    assert_eq!(conclude(&[]), (0, "All 10 scenarios passed".to_owned()));
}

#[test]
fn the_last_line_counts_what_a_pass_does_not_cover() {
    let conclude = |more: &[&str], last: LastOutcome| {
        let test = with_options(orders(), more);
        let outcomes = vec![judged(&test, false), judged(&test, false), last(&test)];
        let report = Report::new(&test, outcomes, Duration::ZERO);
        assert!(report.render(&test).iter().all(|(_, text)| text.contains(&report.conclusion().1)));
        report.conclusion()
    };
    fn judged(test: &Test, is_stuck: bool) -> Outcome {
        let run = Recording { is_stuck, ..recording(test, 67, |_| "invoices") };
        Outcome::judge(test, Scenario::Sigterm, &baseline(test, |_| "invoices"), &run, Trigger::Fired).unwrap()
    }
    let cases: [(LastOutcome, _, _); 5] = [
        (|test| judged(test, false), "All 3 scenarios passed", 0),
        (|test| judged(test, true), "2 scenarios passed, 1 stuck", 1),
        (|test| Outcome::not_tested(test, Scenario::Paused, ""), "2 scenarios passed, 1 not tested", 2),
        (
            |test| Outcome { is_inapplicable: true, ..Outcome::not_tested(test, Scenario::Paused, "") },
            "2 scenarios passed, 1 not tested (not applicable)",
            0,
        ),
        (|test| Outcome { unchecked: 40, ..judged(test, false) }, "3 scenarios passed, 40 records unchecked", 0),
    ];
    for (last, line, strict_status) in cases {
        assert_eq!(conclude(&["--no-strict"], last), (0, line.to_owned()));
        assert_eq!(conclude(&[], last), (strict_status, line.to_owned()));
        assert_eq!(conclude(&["--strict"], last), (strict_status, line.to_owned()));
    }
}
