//! Checks transaction atomicity and exactly-once processing, by comparing the clients' outcomes with the markers in the logs.

use super::Logs;
use crate::simulate::{
    inspect::{self, OUTPUT_TOPIC, TOPIC},
    replicas::{self, TransactionOutcome},
    violation::Violation,
    watch::{Clients, ProducerHistory},
};
use ottla_lab::{
    Lab,
    load::{Outcome, Transaction},
};
use std::collections::BTreeMap;

/// Checks that no transaction is open, and that each has the right records visible: all if committed, none if aborted, and all
/// or none if its producer does not know the outcome.
pub(super) fn check_atomicity(logs: &Logs, clients: &Clients) -> Result<(), Violation> {
    let mut txn_outcomes: BTreeMap<(&str, u64), TransactionOutcome> = BTreeMap::new();
    for (partition, log) in (0..).zip(&logs.values) {
        for (offset, value) in log {
            let text = std::str::from_utf8(value).ok().and_then(|text| text.split_once(':'));
            let Some((name, n)) = text.and_then(|(name, n)| Some((name, n.parse().ok()?))) else { continue };
            let txn_outcome = logs.txn_outcome(partition, *offset);
            if txn_outcome == TransactionOutcome::Open {
                let text = format!("{name}:{n} at {TOPIC}-{partition}@{offset} is neither committed nor aborted");
                return Err(Violation::Liveness(text));
            }
            txn_outcomes.insert((name, n), txn_outcome);
        }
    }
    for producer in clients.producers.values() {
        for transaction in &producer.transactions {
            check_transaction(producer, *transaction, |n| txn_outcomes.get(&(producer.name.as_str(), n)).copied())?;
        }
    }
    Ok(())
}

fn check_transaction(
    producer: &ProducerHistory,
    transaction: Transaction,
    txn_outcome: impl Fn(u64) -> Option<TransactionOutcome>,
) -> Result<(), Violation> {
    let Transaction { first, next, outcome } = transaction;
    let is_committed = |n: &u64| txn_outcome(*n) == Some(TransactionOutcome::Committed);
    let committed = (first..next).filter(is_committed).count() as u64;
    let is_valid = match outcome {
        Outcome::Committed => committed == next - first,
        Outcome::Aborted => committed == 0,
        Outcome::Unknown => committed == 0 || committed == next - first,
    };
    if is_valid {
        return Ok(());
    }
    let (name, total) = (&producer.name, next - first);
    let text =
        format!("{name}:{first} to {name}:{}, {outcome:?}: {committed} of {total} records are committed", next - 1);
    Err(Violation::Transaction(text))
}

/// Checks that each committed input record was copied exactly once, and that nothing else was copied.
pub(super) fn check_exactly_once(lab: &Lab, logs: &Logs) -> Result<(), Violation> {
    let Some(copies) = inspect::metadata(lab).and_then(|image| image.topic(OUTPUT_TOPIC)) else { return Ok(()) };
    // Maps each input record to the location of its copy.
    let mut locations: BTreeMap<String, Option<String>> = BTreeMap::new();
    for partition in (0..).take(logs.values.len()) {
        locations.extend(logs.readable(partition, true).keys().map(|offset| (format!("{partition}@{offset}"), None)));
    }
    for (partition, state) in &copies.partitions {
        let unreadable =
            |error| Violation::Unreadable(format!("{OUTPUT_TOPIC}-{partition} of broker {}: {error}", state.leader));
        let records = replicas::records(lab, state.leader, (OUTPUT_TOPIC, *partition)).map_err(unreadable)?;
        for entry in records.into_iter().filter(|entry| entry.txn_outcome.is_visible()) {
            let source = String::from_utf8_lossy(&entry.value.unwrap_or_default()).into_owned();
            let ((producer, epoch), marker) = (entry.producer, entry.decided_at);
            let copy = format!("{OUTPUT_TOPIC}-{partition}@{} ({producer}/{epoch}, marker at {marker})", entry.offset);
            match locations.get_mut(&source) {
                Some(slot @ None) => *slot = Some(copy),
                Some(Some(first)) => {
                    return Err(Violation::ExactlyOnce(format!(
                        "{TOPIC}-{source} was copied to {first} and to {copy}"
                    )));
                }
                None => {
                    return Err(Violation::ExactlyOnce(format!("{copy} is a copy of {source}, which is not there")));
                }
            }
        }
    }
    let mut missing = locations.iter().filter(|(_, copy)| copy.is_none());
    match missing.next() {
        Some((source, _)) => {
            Err(Violation::ExactlyOnce(format!("{TOPIC}-{source} and {} more have no copy", missing.count())))
        }
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn transaction_must_be_all_or_nothing() {
        // The outcome that the producer saw, how many of its three records are committed, and whether that is valid.
        let cases = [
            (Outcome::Committed, 3, true),
            (Outcome::Committed, 2, false),
            (Outcome::Aborted, 0, true),
            (Outcome::Aborted, 3, false),
            (Outcome::Unknown, 0, true),
            (Outcome::Unknown, 3, true),
            (Outcome::Unknown, 1, false),
        ];
        for (outcome, committed, is_valid) in cases {
            let transaction = Transaction { first: 4, next: 7, outcome };
            let txn_outcome =
                |n| Some(if n < 4 + committed { TransactionOutcome::Committed } else { TransactionOutcome::Aborted });
            let found = check_transaction(&ProducerHistory::default(), transaction, txn_outcome);
            assert_eq!(found.is_ok(), is_valid, "{outcome:?} with {committed}");
        }
    }
}
