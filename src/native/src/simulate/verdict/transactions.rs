//! Whether transactions are whole and copies exact. Serves the verdict; invariant: what programs were told is held against the markers
//! in the logs.

use super::Logs;
use crate::simulate::{
    inspect::{self, COPIES, TOPIC},
    replicas::{self, TransactionOutcome},
    violation::Violation,
    watch::{Clients, ProducerHistory},
};
use ottla_lab::{
    Lab,
    load::{Outcome, Transaction},
};
use std::collections::BTreeMap;

/// A committed transaction is there with all its records, an aborted one with none, one whose program does not know with all or
/// none; and none is open any more.
pub(super) fn are_whole(logs: &Logs, clients: &Clients) -> Result<(), Violation> {
    let mut fates: BTreeMap<(&str, u64), TransactionOutcome> = BTreeMap::new();
    for (partition, log) in (0..).zip(&logs.values) {
        for (offset, value) in log {
            let text = std::str::from_utf8(value).ok().and_then(|text| text.split_once(':'));
            let Some((name, n)) = text.and_then(|(name, n)| Some((name, n.parse().ok()?))) else { continue };
            let fate = logs.fate(partition, *offset);
            if fate == TransactionOutcome::Open {
                let text = format!("{name}:{n} at {TOPIC}-{partition}@{offset} is neither committed nor aborted");
                return Err(Violation::Liveness(text));
            }
            fates.insert((name, n), fate);
        }
    }
    for producer in clients.producers.values() {
        for transaction in &producer.transactions {
            is_whole(producer, *transaction, |n| fates.get(&(producer.name.as_str(), n)).copied())?;
        }
    }
    Ok(())
}

fn is_whole(
    producer: &ProducerHistory,
    transaction: Transaction,
    fate: impl Fn(u64) -> Option<TransactionOutcome>,
) -> Result<(), Violation> {
    let Transaction { first, next, outcome } = transaction;
    let is_seen = |n: &u64| fate(*n) == Some(TransactionOutcome::Committed);
    let seen = (first..next).filter(is_seen).count() as u64;
    let fits = match outcome {
        Outcome::Committed => seen == next - first,
        Outcome::Aborted => seen == 0,
        Outcome::Unknown => seen == 0 || seen == next - first,
    };
    if fits {
        return Ok(());
    }
    let (name, all) = (&producer.name, next - first);
    let text = format!("{name}:{first} to {name}:{}, {outcome:?}: {seen} of {all} records are committed", next - 1);
    Err(Violation::Transaction(text))
}

/// Each record that a reader of committed records gets was copied once, and nothing else was.
pub(super) fn are_copied_once(lab: &Lab, logs: &Logs) -> Result<(), Violation> {
    let Some(copies) = inspect::metadata(lab).and_then(|image| image.topic(COPIES)) else { return Ok(()) };
    // Each record, and where its copy is.
    let mut all: BTreeMap<String, Option<String>> = BTreeMap::new();
    for partition in (0..).take(logs.values.len()) {
        all.extend(logs.readable(partition, true).keys().map(|offset| (format!("{partition}@{offset}"), None)));
    }
    for (partition, state) in &copies.partitions {
        let broken = |error| Violation::Unreadable(format!("{COPIES}-{partition} of broker {}: {error}", state.leader));
        let records = replicas::records(lab, state.leader, (COPIES, *partition)).map_err(broken)?;
        for entry in records.into_iter().filter(|entry| entry.fate.is_visible()) {
            let of = String::from_utf8_lossy(&entry.value.unwrap_or_default()).into_owned();
            let ((producer, epoch), marker) = (entry.producer, entry.decided_at);
            let copy = format!("{COPIES}-{partition}@{} ({producer}/{epoch}, marker at {marker})", entry.offset);
            match all.get_mut(&of) {
                Some(place @ None) => *place = Some(copy),
                Some(Some(first)) => {
                    return Err(Violation::Copies(format!("{TOPIC}-{of} was copied to {first} and to {copy}")));
                }
                None => return Err(Violation::Copies(format!("{copy} is a copy of {of}, which is not there"))),
            }
        }
    }
    let mut missing = all.iter().filter(|(_, copy)| copy.is_none());
    match missing.next() {
        Some((of, _)) => Err(Violation::Copies(format!("{TOPIC}-{of} and {} more have no copy", missing.count()))),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_transaction_is_there_or_not() {
        // Its outcome as the program knows it, how many of its three records are committed, whether that may be.
        let cases = [
            (Outcome::Committed, 3, true),
            (Outcome::Committed, 2, false),
            (Outcome::Aborted, 0, true),
            (Outcome::Aborted, 3, false),
            (Outcome::Unknown, 0, true),
            (Outcome::Unknown, 3, true),
            (Outcome::Unknown, 1, false),
        ];
        for (outcome, committed, fits) in cases {
            let transaction = Transaction { first: 4, next: 7, outcome };
            let fate =
                |n| Some(if n < 4 + committed { TransactionOutcome::Committed } else { TransactionOutcome::Aborted });
            let found = is_whole(&ProducerHistory::default(), transaction, fate);
            assert_eq!(found.is_ok(), fits, "{outcome:?} with {committed}");
        }
    }
}
