//! Tests that an explanation says only what the history shows.

use super::*;
use crate::app_test::{
    history::{TransactionEnd, Write, WriteOutcome},
    wire::Library,
};
use ottla_wire::ErrorCode;

const FETCH: Event = Event::Fetched { partition: 0, offsets: 10..=10 };
const COMMIT: Event = Event::Committed { partition: 0, offset: 11, kind: CommitKind::Transactional };

/// A write with the output of record 30, which is at offset 10 of partition 0.
fn write(outcome: WriteOutcome, transaction_end: Option<TransactionEnd>) -> Event {
    Event::Produced(Write {
        topic: "invoices".to_owned(),
        partition: 0,
        records: [30].into(),
        acks: -1,
        is_idempotent: true,
        transactional_id: transaction_end.as_ref().map(|_| "billing".to_owned()),
        outcome,
        transaction_end,
    })
}

/// The explanation and the fix, if record 30 has these outputs.
fn explain(outputs: &'static str, history: Vec<Event>, change: impl Fn(&mut Recording)) -> String {
    let test = with_options(orders(), &["--guarantee", "exactly-once"]);
    let mut run = recording(&test, 67, |record| if record == 30 { outputs } else { "invoices" });
    run.seen.history = history;
    change(&mut run);
    let outcome = Outcome::judge(&test, Scenario::Sigterm, &baseline(&test, |_| "invoices"), &run, Trigger::Fired);
    outcome.map(|outcome| format!("{} {}", outcome.explanation, outcome.fix)).unwrap()
}

#[test]
fn a_refused_write_is_explained_by_how_its_transaction_ended() {
    let refused = WriteOutcome::Refused(ErrorCode::TopicAuthorizationFailed);
    for (end, words) in [
        (TransactionEnd::Committed(vec![(0, 11)]), "still committed that transaction"),
        (TransactionEnd::Aborted, "was not committed"),
    ] {
        let text = explain("", vec![FETCH, write(refused, Some(end)), COMMIT], |_| {});
        assert!(text.contains(words), "{text}");
    }
}

#[test]
fn a_duplicate_is_explained_by_how_its_offset_was_committed() {
    for (offsets, is_unstable, words) in [
        (vec![], true, "but without its offset"),
        (vec![(0, 11)], true, "lacked require_stable"),
        (vec![(0, 11)], false, "still processed the record again"),
    ] {
        let stored = write(WriteOutcome::Acknowledged, Some(TransactionEnd::Committed(offsets)));
        let resumed = Event::Resumed { partition: 0, offset: 10, committed: Some(11) };
        let history = vec![FETCH, stored.clone(), COMMIT, resumed, FETCH, stored];
        let text =
            explain("invoices invoices", history, |run| run.seen.clients.has_unstable_offset_fetch = is_unstable);
        assert!(text.contains(words), "{text}");
    }
}

#[test]
fn no_commit_is_blamed_unless_one_came_before_the_output() {
    for history in [vec![FETCH], vec![FETCH, write(WriteOutcome::Acknowledged, None), COMMIT]] {
        let text = explain("", history, |_| {});
        assert!(text.contains(Diagnosis::Unknown.sentence()) && !text.contains("committed"), "{text}");
    }
}

#[test]
fn a_setting_is_spelled_as_the_client_does() {
    for (library, words) in [
        (Some(Library::KafkaJs), "In your client, that is fromBeginning: true."),
        (Some(Library::Python), "Set auto_offset_reset='earliest'"),
        (None, "Your client may have other names"),
    ] {
        let history = vec![Event::Resumed { partition: 0, offset: 11, committed: None }];
        let text = explain("", history, |run| run.seen.clients.libraries.extend(library));
        assert!(text.contains(words), "{text}");
    }
}

#[test]
fn a_history_gets_the_cause_that_it_shows() {
    use Diagnosis::*;
    let (stored, refused) = (WriteOutcome::Acknowledged, WriteOutcome::Refused(ErrorCode::TopicAuthorizationFailed));
    let [stored, refused] = [stored, refused].map(|outcome| move || write(outcome, None));
    let (exit, at) = (|| Event::Incident(Incident::Exited("1".to_owned())), Event::Incident);
    let twice = |between| vec![FETCH, stored(), at(between), FETCH, stored()];
    for (outputs, history, expected) in [
        ("", vec![FETCH, COMMIT], CommittedEarly),
        ("", vec![FETCH, refused(), COMMIT], IgnoredWriteError),
        ("", vec![FETCH, refused(), refused(), COMMIT], AttemptsExhausted),
        ("", vec![FETCH, COMMIT, exit()], CommittedAtExit),
        ("", vec![at(Incident::Outage), FETCH, COMMIT], SkippedAfterError),
        ("", vec![FETCH, at(Incident::Restarted), FETCH, COMMIT], SeenTooEarly),
        ("", vec![Event::Resumed { partition: 0, offset: 11, committed: Some(5) }], ResumedElsewhere),
        ("invoices invoices", vec![FETCH, stored(), stored()], SentAgain),
        ("invoices invoices", twice(Incident::Killed), CrashBeforeCommit),
        ("invoices invoices", twice(Incident::Terminated), NotCommitted),
        ("invoices invoices", twice(Incident::Paused), SessionTimeout),
        ("invoices invoices", twice(Incident::SecondJoined), RevokedBeforeCommit),
    ] {
        let text = explain(outputs, history, |_| {});
        assert!(text.contains(&format!("{} {}", expected.sentence(), expected.advice(Client::Java))), "{text}");
    }
}

#[test]
fn every_linked_lesson_has_a_title() {
    for &diagnosis in Diagnosis::ALL {
        assert_eq!(explain::Lesson::about(diagnosis).map(|lesson| lesson.id), diagnosis.lesson());
    }
}
