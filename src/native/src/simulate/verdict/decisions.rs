//! Transactions that were decided twice. Serves the verdict; invariant: only what Kafka's coordinator does in the same place is excused.
//!
//! A coordinator whose decision is not committed in time forgets it and may decide otherwise (`appendTransactionToLog` resets the
//! pending state), with both records in its log. If a broker that was elected meanwhile had read the first one, it had acted on it:
//! it loads up to the end of its log, committed or not. With an election from the ELR (KIP-966) the first log may win in the end, and
//! the transaction has markers of both kinds. What the second broker found and then lost again is in no log: the watch has seen it.

use crate::simulate::{
    inspect::{self, TRANSACTIONS},
    replicas,
};
use ottla_lab::Lab;
use ottla_wire::schema::{CoordinatorLog, coordinator_value};
use serde::Deserialize;
use std::collections::BTreeMap;

/// `PrepareCommit` and `PrepareAbort`.
const DECISIONS: [i8; 2] = [2, 3];

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Value {
    producer_epoch: i16,
    transaction_status: i8,
}

/// Whether a coordinator decided one way and, in the same epoch of its own, the other way.
pub(super) fn were_taken_back(lab: &Lab) -> bool {
    let topic = inspect::metadata(lab).and_then(|image| image.topic(TRANSACTIONS));
    let partitions = topic.into_iter().flat_map(|topic| &topic.partitions);
    partitions.into_iter().any(|(partition, state)| {
        let records = replicas::records(lab, state.leader, (TRANSACTIONS, *partition)).unwrap_or_default();
        had_two(records.iter().filter_map(|entry| {
            let key = entry.key.as_deref()?;
            let (_, value) = coordinator_value(CoordinatorLog::Transactions, 0, entry.value.as_deref()?).ok()?;
            Some((key, entry.leader_epoch, serde_json::from_str(&value).ok()?))
        }))
    })
}

fn had_two<'a>(records: impl Iterator<Item = (&'a [u8], i32, Value)>) -> bool {
    let mut last: BTreeMap<&[u8], (i32, i16, i8)> = BTreeMap::new();
    let mut records = records;
    records.any(|(id, leader_epoch, value)| {
        let now = (leader_epoch, value.producer_epoch, value.transaction_status);
        let before = last.insert(id, now);
        before.is_some_and(|(epoch, producer, status)| {
            (epoch, producer) == (now.0, now.1)
                && status != now.2
                && DECISIONS.contains(&status)
                && DECISIONS.contains(&now.2)
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_decision_that_its_own_coordinator_took_back_counts() {
        // Leader epochs, producer epochs and states of one transactional id's records.
        type Case = (&'static [(i32, i16, i8)], bool);
        let cases: [Case; 5] = [
            (&[(0, 3, 1), (0, 3, 2), (0, 3, 3)], true),
            (&[(0, 3, 2), (1, 3, 3)], false),
            (&[(0, 3, 2), (0, 4, 3)], false),
            (&[(0, 3, 2), (0, 3, 4), (0, 3, 3)], false),
            (&[(0, 3, 2), (0, 3, 2)], false),
        ];
        for (records, expected) in cases {
            let of = |(epoch, producer_epoch, transaction_status): &(i32, i16, i8)| {
                (
                    b"t".as_slice(),
                    *epoch,
                    Value { producer_epoch: *producer_epoch, transaction_status: *transaction_status },
                )
            };
            assert_eq!(had_two(records.iter().map(of)), expected, "{records:?}");
        }
    }
}
