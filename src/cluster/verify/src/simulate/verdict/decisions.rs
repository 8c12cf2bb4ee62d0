//! Detects transactions that a coordinator decided both to commit and to abort. Kafka's coordinator can do this too, so such
//! runs skip the transaction checks.
//!
//! If a prepare record is not committed in time, the coordinator resets the pending state (`appendTransactionToLog`) and may
//! then decide the other way, leaving both records in its log. A coordinator elected meanwhile acts on the first record,
//! because it loads up to the log end offset. After an election from the ELR (KIP-966), the original log may win, and the
//! transaction has both commit and abort markers. Decisions that were loaded and later truncated are in no log, so `Watch`
//! tracks those.

use crate::simulate::{
    inspect::{self, TRANSACTIONS},
    replicas,
};
use ottla_lab::Lab;
use ottla_wire::schema::{CoordinatorLog, coordinator_value};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The status codes of `PrepareCommit` and `PrepareAbort`.
const DECISIONS: [i8; 2] = [2, 3];

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct TransactionLogValue {
    producer_epoch: i16,
    transaction_status: i8,
}

/// Whether a coordinator reversed a decision within one leader epoch.
pub(super) fn were_reversed(lab: &Lab) -> bool {
    let topic = inspect::metadata(lab).and_then(|image| image.topic(TRANSACTIONS));
    let partitions = topic.into_iter().flat_map(|topic| &topic.partitions);
    partitions.into_iter().any(|(partition, state)| {
        let records = replicas::records(lab, state.leader, (TRANSACTIONS, *partition)).unwrap_or_default();
        has_reversal(records.iter().filter_map(|entry| {
            let key = entry.key.as_deref()?;
            let (_, value) = coordinator_value(CoordinatorLog::Transactions, 0, entry.value.as_deref()?).ok()?;
            Some((key, entry.leader_epoch, serde_json::from_str(&value).ok()?))
        }))
    })
}

fn has_reversal<'a>(records: impl Iterator<Item = (&'a [u8], i32, TransactionLogValue)>) -> bool {
    let mut last: BTreeMap<&[u8], (i32, i16, i8)> = BTreeMap::new();
    let mut records = records;
    records.any(|(id, leader_epoch, value)| {
        let current = (leader_epoch, value.producer_epoch, value.transaction_status);
        let previous = last.insert(id, current);
        previous.is_some_and(|(epoch, producer, status)| {
            (epoch, producer) == (current.0, current.1)
                && status != current.2
                && DECISIONS.contains(&status)
                && DECISIONS.contains(&current.2)
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_reversal_within_the_same_epochs_counts() {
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
            let to_record = |(epoch, producer_epoch, transaction_status): &(i32, i16, i8)| {
                (
                    b"t".as_slice(),
                    *epoch,
                    TransactionLogValue { producer_epoch: *producer_epoch, transaction_status: *transaction_status },
                )
            };
            assert_eq!(has_reversal(records.iter().map(to_record)), expected, "{records:?}");
        }
    }
}
