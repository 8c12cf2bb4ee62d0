//! The course's puzzles and incidents have known causes. Why? must name each, and must not name it in the healthy run.

use super::tasks::lesson;
use crate::{scripted_learner::ScriptedLearner, tester::Tester};
use ottla_lab::Lab;
use ottla_lesson::open_lab;
use ottla_view::{CountKind, Symptom};
use std::collections::BTreeSet;

/// The causes that Why? names for the counts and the consumers of the topics and groups whose name contains `subject`. An empty
/// one also asks about the partitions and the latest warnings.
fn named(lab: &Lab, subject: &str) -> BTreeSet<String> {
    let mut questions = Vec::new();
    for row in lab.counts() {
        let kinds = CountKind::ALL
            .into_iter()
            .filter(|kind| format!("{} {:?} {kind:?}", row.topic, row.reader).contains(subject));
        questions.extend(kinds.map(|kind| Symptom::Count(row.topic.clone(), row.reader.clone(), kind)));
    }
    let consumers =
        lab.view().clients.into_iter().filter(|it| it.group.as_ref().is_some_and(|id| id.contains(subject)));
    questions.extend(consumers.map(|consumer| Symptom::Idle(consumer.pid)));
    if subject.is_empty() {
        let warnings = lab.activity().diagnostics().iter().rev().take(10);
        questions.extend(warnings.map(|warning| Symptom::Diagnostic(warning.line.clone())).chain(lab.symptoms()));
    }
    let findings = questions.iter().filter_map(|question| lab.why(question)).flat_map(|why| why.findings);
    findings.map(|finding| format!("{:?}", finding.diagnosis)).collect()
}

/// The runs in which a lesson's puzzle is solved, and in which it is left alone.
fn puzzle_runs(id: &str) -> [Lab; 2] {
    let lesson = lesson(id);
    let tester = Tester::new(&lesson, None);
    let mut learner = ScriptedLearner::quick(&tester, open_lab(&lesson).unwrap());
    loop {
        let (_, task) = learner.next_task().unwrap().unwrap();
        let mut healthy = learner.clone();
        learner.complete(&task).unwrap();
        if task.check.is_puzzle {
            healthy.wait_ms(learner.lab.now().millis_since(healthy.lab.now()));
            return [learner.lab, healthy.lab];
        }
    }
}

/// The run of an incident with a cause, or of the same variant without it.
fn incident_run(id: &str, cause: &str, is_healthy: bool) -> Lab {
    let mut variants = (1..100).map(|seed| lesson(&format!("challenge-{id}")).into_variant(seed).unwrap());
    let mut variant = variants.find(|lesson| lesson.challenge.as_ref().unwrap().variant.cause().id == cause).unwrap();
    let left_out = if is_healthy { variant.challenge.as_ref().unwrap().variant.cause().setup.len() } else { 0 };
    variant.setup.truncate(variant.setup.len() - left_out);
    open_lab(&variant).unwrap()
}

fn failure(case: &str, runs: [&Lab; 2], subject: &str, expected: &str) -> Option<String> {
    // A consumer that works in bursts is not always there to ask about.
    let over_time = |lab: &Lab| {
        let mut lab = lab.clone();
        BTreeSet::from_iter((0..8).flat_map(|_| (named(&lab, subject), lab.run_for_ms(2_000)).0))
    };
    let [broken, healthy] = runs.map(over_time);
    let is_right = broken.contains(expected) && !healthy.contains(expected);
    (!is_right).then(|| format!("{case}: {broken:?} instead of {expected}, and when healthy {healthy:?}\n"))
}

/// The puzzles of `min-isr` and `rebalance` harm no record, and that of `streams-windows` has no count.
#[test]
fn why_names_the_cause_of_each_puzzle() {
    let puzzles = [
        ("acks", "AcksOne"),
        ("at-least-once", "CrashBeforeCommit"),
        ("committed", "NeverCommitted"),
        ("isolation", "OpenTransaction"),
        ("retries", "Reordered"),
        ("slow-poll", "PollTimeout"),
        ("unclean", "UncleanElection"),
    ];
    let failures = puzzles.map(|(id, expected)| failure(id, puzzle_runs(id).each_ref(), "", expected));
    assert_eq!(String::from_iter(failures.into_iter().flatten()), "");
}

/// The cases of a hard incident take long. The stage `causes-all` sets `OTTLA_ALL_CAUSES`, to check more than the first.
fn sample<T>(cases: &[T]) -> &[T] {
    if std::env::var_os("OTTLA_ALL_CAUSES").is_some() { cases } else { &cases[..1] }
}

/// Each case has a cause, the topic or group that it harms, and the answer.
fn check_incident(id: &str, cases: &[(&str, &str, &str)]) {
    let healthy = incident_run(id, cases[0].0, true);
    let check = |(cause, subject, expected): &(&str, &str, &str)| {
        failure(cause, [&incident_run(id, cause, false), &healthy], subject, expected)
    };
    assert_eq!(String::from_iter(cases.iter().filter_map(check)), "");
}

#[test]
fn why_names_the_cause_of_checkout_errors() {
    let cases = [
        ("forgotten-throttle", "orders", "MinIsr"),
        ("default-quota", "orders", "Throttled"),
        ("firewall", "orders", "BrokerUnreachable"),
        ("advertised-listener", "orders", "WrongAddress"),
        ("min-isr-and-full-disk", "orders", "MinIsr"),
    ];
    check_incident("checkout-errors", sample(&cases));
}

#[test]
fn why_names_the_cause_of_mismatched_invoices() {
    let cases = [
        ("timestamps-in-seconds", "billing", "OldTimestamps"),
        ("compacted-events", "billing", "Compacted"),
        ("shared-group", "billing", "OtherMember"),
        ("aborted-transactions", "billing", "ReadAborted"),
        ("automatic-commits", "billing\")) Twice", "PollTimeout"),
    ];
    check_incident("invoice-mismatch", sample(&cases));
}

#[test]
fn why_names_the_cause_of_late_shipments() {
    let cases = [
        ("shared-quota", "shipping", "Throttled"),
        ("hot-key", "shipping", "HotPartition"),
        ("open-transaction", "shipping", "OpenTransaction"),
        ("rebalance-loop", "shipping", "PollTimeout"),
    ];
    check_incident("late-shipments", sample(&cases));
}

#[test]
fn why_names_the_cause_of_a_failed_export() {
    let cases = [
        ("silent-rejection", "", "SilentRejection"),
        ("wrong-topic", "", "UnknownTopic"),
        ("small-isr", "", "MinIsr"),
        ("request-size", "", "RequestTooLarge"),
    ];
    check_incident("troubleshooting", &cases);
}
