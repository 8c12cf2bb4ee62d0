//! Finds the cause of a record's fate in the programs' calls. `None` means that they do not show it.

use super::{
    TestOutput,
    timeline::{RunEvent, RunEventKind, Timeline},
};
use ottla_causes::{Client, Diagnosis};

fn of_kind(events: &[RunEvent], kind: RunEventKind) -> Vec<&RunEvent> {
    let mut found = Vec::from_iter(events.iter().filter(|event| event.kind == kind));
    found.sort_by_key(|event| event.at);
    found
}

fn has_call(timeline: Timeline<'_>, function: &str) -> bool {
    let mut executions = 0..timeline.run.supervisor.executions.len();
    executions.any(|execution| timeline.calls(execution).any(|call| call.name.contains(function)))
}

pub(super) fn of_loss(timeline: Timeline<'_>, record: usize, events: &[RunEvent]) -> Option<Diagnosis> {
    if !of_kind(events, RunEventKind::Effect).is_empty() {
        let mut statuses = timeline.run.supervisor.executions.iter().filter_map(|it| it.status.as_ref());
        let has_unsent = statuses.any(|status| status.ending.as_ref().is_some_and(|ending| ending.unsent > 0));
        return match timeline.first_failed_delivery() {
            _ if timeline.run.effects.reported.contains(&record) => None,
            _ if has_call(timeline, "abort_transaction") => Some(Diagnosis::CommittedAfterAbort),
            Some(_) => Some(Diagnosis::IgnoredWriteError),
            None => has_unsent.then_some(Diagnosis::ProducerExited),
        };
    }
    if of_kind(events, RunEventKind::Receipt).is_empty() {
        return None;
    }
    // No call accounts for an automatic commit.
    let is_automatic = of_kind(events, RunEventKind::Commit).first()?.place.is_none();
    let chooses_offsets = has_call(timeline, "store_offsets") || has_call(timeline, "send_offsets");
    let is_stored_early = is_automatic && !chooses_offsets && timeline.client() == Client::Librdkafka;
    Some(if is_stored_early { Diagnosis::StoredEarly } else { Diagnosis::CommittedEarly })
}

pub(super) fn of_duplicate(timeline: Timeline<'_>, record: usize, events: &[RunEvent]) -> Option<Diagnosis> {
    if timeline.positions(record).len() > 1 {
        return None;
    }
    if let [first, second, ..] = of_kind(events, RunEventKind::Receipt)[..] {
        return of_redelivery(timeline, first, second);
    }
    let effects = of_kind(events, RunEventKind::Effect).len();
    match timeline.spec.output {
        TestOutput::Topic(_) if effects == 1 => Some(Diagnosis::ProducerRetry),
        TestOutput::Topic(_) => timeline.first_failed_delivery().map(|_| Diagnosis::SentAgain),
        _ => None,
    }
}

fn of_redelivery(timeline: Timeline<'_>, first: &RunEvent, second: &RunEvent) -> Option<Diagnosis> {
    let [pid, next_pid] = [first, second].map(|receipt| receipt.place.as_ref().map(|(place, _)| place.pid));
    if pid == next_pid {
        return None;
    }
    let execution = timeline.run.supervisor.executions.iter().find(|execution| Some(execution.pid.0) == pid)?;
    Some(match execution.exit.filter(|(at, _)| *at < second.at) {
        None => Diagnosis::RevokedBeforeCommit,
        Some((_, 0)) => Diagnosis::NotCommitted,
        Some(_) => Diagnosis::CrashBeforeCommit,
    })
}

pub(super) fn of_reordering(timeline: Timeline<'_>, record: usize, other: usize) -> Option<Diagnosis> {
    // After a failed delivery, it was the program that sent the record again.
    (timeline.is_swapped(record, other) && timeline.first_failed_delivery().is_none()).then_some(Diagnosis::Reordered)
}
