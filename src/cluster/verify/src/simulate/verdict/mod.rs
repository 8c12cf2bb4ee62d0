//! The final checks of a run. They compare what the clients observed with the logs on disk. A check is skipped where
//! retention, compaction or permitted data loss would make it fail.
//!
//! - A record acknowledged with `acks=all` is at its reported offset, unless the faults exceeded Kafka's guarantees
//!   (`risk.rs`).
//! - An idempotent producer's records appear once and in order.
//! - Every record in the log was sent by a producer.
//! - A consumer without a group received all records of its partitions in order. A group's members together received every
//!   record.
//! - A `read_committed` consumer received exactly the committed records.
//!
//! As in Kafka, a producer may write duplicates in its next epoch if a leader rejects a retry as out of order, because the
//! producer then resets its sequence numbers. This is allowed in three cases, of which the first two need several requests in
//! flight:
//!
//! - The leader loaded its producer state from a snapshot, which holds only each producer's last batch.
//! - A new leader had no state for the producer and accepted its second batch first.
//! - The producer lost the topic's metadata and sent to a stale leader, which did not have its last batch.

mod decisions;
mod groups;
mod transactions;

use super::{
    harness::Harness,
    inspect::{self, TOPIC},
    replicas::{self, TransactionOutcome},
    risk,
    violation::Violation,
    watch::{ConsumerHistory, ProducerHistory, Watch},
};
use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_lab::{Lab, load::Outcome};
use std::collections::{BTreeMap, BTreeSet};

/// The test topic's logs at the end of a run. Each vector is indexed by partition, and each map is keyed by offset.
struct Logs {
    values: Vec<BTreeMap<i64, bytes::Bytes>>,
    /// The producer ID and epoch of each record.
    producers: Vec<BTreeMap<i64, (i64, i16)>>,
    /// Producers whose first batch of an epoch has a sequence above 0. A leader with no state for a producer accepts any
    /// sequence (`ProducerAppendInfo.checkSequence`), so a batch can overtake one that was sent to the previous leader.
    started_mid_sequence: Vec<BTreeSet<(i64, i16)>>,
    /// The outcome of each record's transaction.
    txn_outcomes: Vec<BTreeMap<i64, TransactionOutcome>>,
    retention: Retention,
}

/// The names of the two consumers that start after healing: `read_uncommitted` and `read_committed`.
pub(super) const FINAL_CONSUMERS: [&str; 2] = ["last", "last-committed"];

/// Checks the order of one producer's records in a partition.
#[derive(Debug, Default)]
struct OrderChecker {
    /// The number and offset of the highest record from earlier epochs that must not be repeated.
    lower_bound: Option<(u64, i64)>,
    /// The previous record's number, offset, and producer ID and epoch.
    last: Option<(u64, i64, (i64, i16))>,
}

impl OrderChecker {
    /// Checks the log's next record, which is the `n`th that the producer sent.
    ///
    /// # Errors
    /// Returns the number and offset of an earlier record whose number is `n` or higher.
    fn check_next(
        &mut self,
        n: u64,
        offset: i64,
        id_and_epoch: (i64, i16),
        lost_producer_state: impl Fn((i64, i16)) -> bool,
    ) -> Result<(), (u64, i64)> {
        if let Some((last, at, before)) = self.last.replace((n, offset, id_and_epoch)) {
            if before == id_and_epoch && last >= n {
                return Err((last, at));
            }
            if before != id_and_epoch && !lost_producer_state(before) {
                self.lower_bound = self.lower_bound.max(Some((last, at)));
            }
        }
        self.lower_bound.filter(|(lower_bound, _)| *lower_bound >= n).map_or(Ok(()), Err)
    }
}

/// How the topic's records are cleaned up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Retention {
    /// No record is deleted during the run.
    Forever,
    /// Each replica deletes old segments independently.
    Expiring,
    /// Only the last record of each key is guaranteed to remain.
    Compacted,
}

impl Retention {
    fn from_image(image: Option<&MetadataImage>) -> Retention {
        let resource = ConfigResource::Topic(TOPIC.to_owned());
        let topic_config = |key: &str| image.and_then(|image| image.config(&resource, key));
        match (topic_config("cleanup.policy"), topic_config("retention.ms").and_then(|ms| ms.parse::<u64>().ok())) {
            (Some("compact"), _) => Retention::Compacted,
            (_, Some(ms)) if ms < 600_000 => Retention::Expiring,
            _ => Retention::Forever,
        }
    }
}

/// Runs the final checks on a quiescent cluster, and returns the number of records in the topic.
///
/// # Errors
/// The first violation found.
pub(super) fn run_final_checks(harness: &Harness<'_>) -> Result<u64, Violation> {
    let clients = harness.watch.clients();
    let allows_loss = harness.watch.may_lose_records();
    let retention = Retention::from_image(harness.watch.image());
    let logs = Logs::read(&harness.lab, retention)?;
    for producer in clients.producers.values() {
        if !allows_loss && retention != Retention::Compacted {
            logs.check_acknowledged(producer)?;
        }
        check_send_errors(producer, allows_loss)?;
        check_no_illegal_state(&producer.name, &producer.thrown)?;
    }
    logs.check_origin_and_order(&harness.watch, allows_loss)?;
    if !allows_loss && retention == Retention::Forever {
        let may_be_stuck = harness.watch.may_hang();
        for consumer in clients.consumers.values() {
            logs.check_delivered(consumer)?;
            if !consumer.grouped {
                logs.check_consumed_in_order(consumer, !risk::may_lag(may_be_stuck, consumer.committed))?;
            }
        }
        let must_catch_up =
            |c: &ConsumerHistory| c.grouped && !c.lost_group && !risk::may_lag(may_be_stuck, c.committed);
        let mut alive = clients.consumers.iter().filter(|(pid, _)| harness.lab.world().is_alive(**pid));
        if let Some((_, member)) = alive.find(|(_, consumer)| must_catch_up(consumer)) {
            logs.check_group_consumed_all(
                clients.consumers.values().filter(|consumer| consumer.group == member.group),
            )?;
        }
    }
    if !harness.watch.may_lose_any_data() {
        groups::check_offsets(&harness.lab, clients)?;
        let reversed = harness.watch.may_have_lost_transaction_state() || decisions::were_reversed(&harness.lab);
        if retention == Retention::Forever && !reversed {
            transactions::check_atomicity(&logs, clients)?;
            transactions::check_exactly_once(&harness.lab, &logs)?;
        }
    }
    Ok(logs.values.iter().map(|log| log.len() as u64).sum())
}

impl Logs {
    /// Reads each partition's log. Without retention or compaction, its replicas must be identical.
    fn read(lab: &Lab, retention: Retention) -> Result<Logs, Violation> {
        if let Some(difference) = replicas::metadata_difference(lab) {
            return Err(Violation::Metadata(difference));
        }
        let (mut values, mut producers, mut txn_outcomes) = (Vec::new(), Vec::new(), Vec::new());
        let mut started_mid_sequence = Vec::new();
        for partition in 0..inspect::partitions(lab) {
            let difference = if retention == Retention::Forever { replicas::difference(lab, partition) } else { None };
            if let Some(difference) = difference {
                return Err(Violation::Replicas(difference));
            }
            let image = inspect::metadata(lab);
            let Some(state) = image.and_then(|image| image.partition(TOPIC, partition)) else { continue };
            // Read only the first replica.
            let Some(id) = state.replicas.first().copied() else { continue };
            let records = replicas::records(lab, id, (TOPIC, partition))
                .map_err(|error| Violation::Unreadable(format!("{TOPIC}-{partition} of broker {id}: {error}")))?;
            let mut seen = BTreeSet::new();
            let first_entries = records.iter().filter(|entry| seen.insert(entry.producer));
            started_mid_sequence
                .push(first_entries.filter(|entry| entry.sequence > 0).map(|entry| entry.producer).collect());
            producers.push(records.iter().map(|entry| (entry.offset, entry.producer)).collect());
            txn_outcomes.push(records.iter().map(|entry| (entry.offset, entry.txn_outcome)).collect());
            values.push(records.into_iter().map(|entry| (entry.offset, entry.value.unwrap_or_default())).collect());
        }
        Ok(Logs { values, producers, started_mid_sequence, txn_outcomes, retention })
    }

    fn value_at(&self, partition: i32, offset: i64) -> Option<&bytes::Bytes> {
        self.values.get(usize::try_from(partition).ok()?)?.get(&offset)
    }

    /// The outcome of a record's transaction.
    fn txn_outcome(&self, partition: i32, offset: i64) -> TransactionOutcome {
        let txn_outcomes = usize::try_from(partition).ok().and_then(|n| self.txn_outcomes.get(n));
        txn_outcomes
            .and_then(|txn_outcomes| txn_outcomes.get(&offset))
            .copied()
            .unwrap_or(TransactionOutcome::NonTransactional)
    }

    /// The records of a partition that a consumer can see. `committed` selects `read_committed`.
    fn readable(&self, partition: i32, committed: bool) -> BTreeMap<i64, bytes::Bytes> {
        let log = usize::try_from(partition).ok().and_then(|n| self.values.get(n));
        let is_readable =
            |(offset, _): &(&i64, &bytes::Bytes)| !committed || self.txn_outcome(partition, **offset).is_visible();
        log.into_iter().flatten().filter(is_readable).map(|(offset, value)| (*offset, value.clone())).collect()
    }

    /// Whether retention has deleted this offset.
    fn is_expired(&self, partition: i32, offset: i64) -> bool {
        let log = usize::try_from(partition).ok().and_then(|n| self.values.get(n));
        self.retention == Retention::Expiring
            && log.and_then(|log| log.keys().next()).is_none_or(|first| offset < *first)
    }

    fn check_acknowledged(&self, producer: &ProducerHistory) -> Result<(), Violation> {
        for acked in producer.acked.iter().filter(|acked| producer.acks == -1 && acked.offset >= 0) {
            let value = format!("{}:{}", producer.name, acked.sequence);
            let found = self.value_at(acked.partition, acked.offset);
            if self.is_expired(acked.partition, acked.offset) || may_be_misnumbered(producer, acked.sequence) {
                continue;
            }
            if found.is_none_or(|found| found != value.as_bytes()) {
                let (partition, offset) = (acked.partition, acked.offset);
                return Err(Violation::Lost(format!(
                    "{value} at {TOPIC}-{partition}@{offset}, there is now {found:?}"
                )));
            }
        }
        Ok(())
    }

    fn check_origin_and_order(&self, watch: &Watch, allows_loss: bool) -> Result<(), Violation> {
        let producers = watch.clients().producers.values();
        let producers: BTreeMap<&str, &ProducerHistory> = producers.map(|p| (p.name.as_str(), p)).collect();
        for (((partition, log), producer_ids), mid_sequence) in
            (0..).zip(&self.values).zip(&self.producers).zip(&self.started_mid_sequence)
        {
            let mut orders: BTreeMap<&str, OrderChecker> = BTreeMap::new();
            for (offset, value) in log {
                let text = String::from_utf8_lossy(value);
                let parsed = text.split_once(':').and_then(|(name, n)| Some((name, n.parse::<u64>().ok()?)));
                let known = parsed.and_then(|(name, n)| Some((*producers.get(name)?, n)));
                let Some((producer, n)) = known.filter(|(producer, n)| *n < producer.sent) else {
                    return Err(Violation::PhantomRecord(format!(
                        "{TOPIC}-{partition}@{offset} is {text}, which no producer sent"
                    )));
                };
                let order = orders.entry(&producer.name).or_default();
                let lost_producer_state = |id_and_epoch| {
                    let pipelined = producer.pipelined
                        && (mid_sequence.contains(&id_and_epoch)
                            || watch.has_lost_producer_state(partition, id_and_epoch));
                    producer.used_stale_leader || pipelined
                };
                let id_and_epoch = producer_ids.get(offset).copied().unwrap_or((-1, -1));
                let before = order.check_next(n, *offset, id_and_epoch, lost_producer_state).err();
                if let Some((earlier, at)) = before.filter(|_| producer.idempotent && !allows_loss) {
                    let name = &producer.name;
                    let text = format!("{TOPIC}-{partition} has {name}:{earlier} at {at} and {text} at {offset}");
                    return Err(Violation::Order(text));
                }
            }
        }
        Ok(())
    }

    /// Checks that every record that a consumer received is still in the log and visible at its isolation level.
    fn check_delivered(&self, consumer: &ConsumerHistory) -> Result<(), Violation> {
        for received in &consumer.received {
            let (partition, offset) = (received.partition, received.offset);
            let found = self.value_at(partition, offset);
            if found != Some(&received.value) {
                let (name, value) = (&consumer.name, &received.value);
                return Err(Violation::ReadUncommitted(format!(
                    "{name} got {value:?} at {TOPIC}-{partition}@{offset}, there is now {found:?}"
                )));
            }
            let txn_outcome = self.txn_outcome(partition, offset);
            if consumer.committed && !txn_outcome.is_visible() {
                let (name, value) = (&consumer.name, &received.value);
                let text = format!("{name} got {value:?} at {TOPIC}-{partition}@{offset}, which is {txn_outcome:?}");
                return Err(Violation::Transaction(text));
            }
        }
        Ok(())
    }

    /// Checks that a consumer received records in offset order without gaps. With `must_finish`, a final consumer must also
    /// reach the end of each partition from which it received a record.
    ///
    /// A consumer may restart from the beginning (`auto.offset.reset`) after fetching from a fenced leader with a shorter log.
    /// A client that lost the topic's metadata accepts that leader's stale epoch (`Metadata.updateLatestMetadata`).
    fn check_consumed_in_order(&self, consumer: &ConsumerHistory, must_finish: bool) -> Result<(), Violation> {
        for partition in (0..).take(self.values.len()) {
            let log = self.readable(partition, consumer.committed);
            let log: Vec<(&i64, &bytes::Bytes)> = log.iter().collect();
            let mut position = 0;
            for record in consumer.received.iter().filter(|received| received.partition == partition) {
                let matches_at = |n: usize| {
                    log.get(n).is_some_and(|(offset, value)| (**offset, *value) == (record.offset, &record.value))
                };
                position = match (matches_at(position), matches_at(0)) {
                    (true, _) => position + 1,
                    (_, true) => 1,
                    _ => {
                        return Err(Violation::Skipped(format!(
                            "{}: after record {position} of the {} in {TOPIC}-{partition} it got {record:?}",
                            consumer.name,
                            log.len(),
                        )));
                    }
                };
            }
            if must_finish && FINAL_CONSUMERS.contains(&consumer.name.as_str()) && position > 0 && position < log.len()
            {
                let (name, count) = (&consumer.name, log.len());
                return Err(Violation::Skipped(format!(
                    "{name} got {position} of {count} records of {TOPIC}-{partition}"
                )));
            }
        }
        Ok(())
    }

    /// Checks that a group's members together received every record at least once.
    fn check_group_consumed_all<'a>(
        &self,
        members: impl Iterator<Item = &'a ConsumerHistory>,
    ) -> Result<(), Violation> {
        let members: Vec<&ConsumerHistory> = members.collect();
        let committed = members.iter().any(|member| member.committed);
        let partitions = (0..).take(self.values.len());
        let mut unread: Vec<_> = partitions.map(|partition| self.readable(partition, committed)).collect();
        for received in members.iter().flat_map(|member| &member.received) {
            if let Some(log) = usize::try_from(received.partition).ok().and_then(|p| unread.get_mut(p)) {
                log.remove(&received.offset);
            }
        }
        let first_unread = unread.iter().enumerate().find_map(|(p, log)| Some((p, *log.keys().next()?, log.len())));
        match first_unread {
            None => Ok(()),
            Some((partition, offset, count)) => {
                Err(Violation::Skipped(format!("no member got {TOPIC}-{partition}@{offset} ({count} such records)")))
            }
        }
    }
}

/// Whether an acknowledgement may belong to another record. After a batch is rejected as out of order, later batches reuse its
/// sequence numbers (`adjustSequencesDueToFailedBatch`) and may be mistaken for duplicates. The application gets the error, and
/// its transaction is aborted.
fn may_be_misnumbered(producer: &ProducerHistory, n: u64) -> bool {
    let had_sequence_error = producer.thrown.iter().any(|error| error.is("OutOfOrderSequenceException"));
    let mut txns = producer.transactions.iter();
    had_sequence_error
        && txns.any(|transaction| {
            transaction.outcome == Outcome::Aborted && (transaction.first..transaction.next).contains(&n)
        })
}

/// The errors that a send may fail with during faults. Each is a `RetriableException`, reported when the producer runs out of
/// time.
const RETRIABLE_ERRORS: [&str; 9] = [
    "TimeoutException",
    "NetworkException",
    "DisconnectException",
    "NotEnoughReplicasException",
    "NotEnoughReplicasAfterAppendException",
    "NotLeaderOrFollowerException",
    "LeaderNotAvailableException",
    "UnknownTopicOrPartitionException",
    "KafkaStorageException",
];

/// Checks that sends failed only with retriable errors. If records may be lost, `OutOfOrderSequenceException` is allowed too.
fn check_send_errors(producer: &ProducerHistory, allows_loss: bool) -> Result<(), Violation> {
    let is_allowed =
        |name: &str| RETRIABLE_ERRORS.contains(&name) || (allows_loss && name == "OutOfOrderSequenceException");
    let fatal = |class: &str| !class.rsplit('.').next().is_some_and(is_allowed);
    match producer.failed.iter().find(|(_, error)| fatal(&error.class)) {
        Some((n, error)) => Err(Violation::Client(format!("{}:{n} failed with {error}", producer.name))),
        None => Ok(()),
    }
}

/// Checks that the producer threw no `IllegalStateException`, apart from the case in [`risk::awaits_epoch_bump`].
fn check_no_illegal_state(name: &str, thrown: &[ottla_client::JavaError]) -> Result<(), Violation> {
    let is_unexpected =
        |error: &&ottla_client::JavaError| error.is("IllegalStateException") && !risk::awaits_epoch_bump(error);
    match thrown.iter().find(is_unexpected) {
        Some(error) => Err(Violation::Client(format!("{name} was told {error}"))),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duplicates_are_allowed_only_after_lost_producer_state() {
        // Record numbers with their producer epochs, the epoch whose state a leader lost, and the expected out-of-order record.
        type Case = (&'static [(u64, i16)], i16, Option<u64>);
        let cases: [Case; 7] = [
            (&[(0, 0), (1, 0), (2, 1), (4, 1)], -1, None),
            (&[(0, 0), (1, 0), (1, 0)], 0, Some(1)),
            (&[(0, 0), (2, 0), (1, 0)], 0, Some(1)),
            (&[(0, 0), (1, 0), (1, 1)], -1, Some(1)),
            (&[(0, 0), (1, 0), (0, 1), (1, 1), (2, 1)], 0, None),
            (&[(0, 0), (1, 0), (2, 1), (2, 2)], 0, Some(2)),
            (&[(0, 0), (3, 1), (4, 1), (2, 2), (1, 2)], 1, Some(1)),
        ];
        for (records, lost_producer_state, expected) in cases {
            let mut order = OrderChecker::default();
            let found = (0..).zip(records).find_map(|(offset, (n, epoch))| {
                let result = order
                    .check_next(*n, offset, (1000, *epoch), |id_and_epoch| id_and_epoch == (1000, lost_producer_state));
                result.is_err().then_some(*n)
            });
            assert_eq!(found, expected, "{records:?}");
        }
    }
}
