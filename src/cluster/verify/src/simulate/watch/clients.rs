//! Records and checks what each client observes. A client's history is retained after it is killed.

use crate::simulate::{risk, violation::Violation};
use ottla_client::JavaError;
use ottla_lab::load::{Acked, LoadConsumer, LoadProducer, LoadTransactor, Membership, Received, Transaction};
use ottla_world::Pid;
use std::collections::BTreeMap;

/// A producer's sends and their results.
#[derive(Clone, Debug, Default)]
pub(in crate::simulate) struct ProducerHistory {
    pub(in crate::simulate) name: String,
    pub(in crate::simulate) topic: String,
    pub(in crate::simulate) acks: i16,
    pub(in crate::simulate) idempotent: bool,
    /// Whether several requests may be in flight.
    pub(in crate::simulate) pipelined: bool,
    /// Whether the producer switched to a stale leader.
    pub(in crate::simulate) used_stale_leader: bool,
    pub(in crate::simulate) sent: u64,
    pub(in crate::simulate) acked: Vec<Acked>,
    pub(in crate::simulate) failed: Vec<(u64, JavaError)>,
    pub(in crate::simulate) transactions: Vec<Transaction>,
    /// The exceptions from transactional methods.
    pub(in crate::simulate) thrown: Vec<JavaError>,
}

/// A consumer's state and the records that it received.
#[derive(Clone, Debug, Default)]
pub(in crate::simulate) struct ConsumerHistory {
    pub(in crate::simulate) name: String,
    pub(in crate::simulate) topic: String,
    pub(in crate::simulate) grouped: bool,
    /// The consumer's `group.id`.
    pub(in crate::simulate) group: Option<String>,
    /// Whether the consumer started in a healthy cluster, with no node fault, link fault or `kill` command since.
    is_fault_free: bool,
    /// Whether the consumer uses `read_committed`.
    pub(in crate::simulate) committed: bool,
    /// Whether the consumer's position was reset after going out of range.
    pub(in crate::simulate) was_reset: bool,
    /// Whether the consumer failed because its group was lost.
    pub(in crate::simulate) lost_group: bool,
    pub(in crate::simulate) received: Vec<Received>,
}

/// The histories of all clients.
#[derive(Debug, Default)]
pub(in crate::simulate) struct Clients {
    pub(in crate::simulate) producers: BTreeMap<Pid, ProducerHistory>,
    pub(in crate::simulate) consumers: BTreeMap<Pid, ConsumerHistory>,
    /// The owner of each partition, keyed by group, generation or member epoch, and partition.
    owners: BTreeMap<(String, i32, i32), Pid>,
}

impl Clients {
    /// Updates a producer's history, and checks that records acknowledged with `acks=all` are committed.
    pub(super) fn producer(
        &mut self,
        pid: Pid,
        process: &LoadProducer,
        committed: impl Fn(&str, i32) -> Option<i64>,
    ) -> Result<(), Violation> {
        let history = self.producers.entry(pid).or_insert_with(|| ProducerHistory {
            name: process.load_name().to_owned(),
            topic: process.topic().to_owned(),
            acks: process.acks(),
            idempotent: process.is_idempotent(),
            pipelined: process.is_pipelined(),
            ..ProducerHistory::default()
        });
        history.sent = process.sent();
        history.used_stale_leader = process.has_used_stale_leader();
        if process.failed().len() > history.failed.len() {
            history.failed.extend_from_slice(&process.failed()[history.failed.len()..]);
        }
        history.record_acks(process.acked(), committed)
    }

    /// Updates a transactional producer's history, and checks that its acknowledged records are below the high watermark.
    pub(super) fn transactor(
        &mut self,
        pid: Pid,
        process: &LoadTransactor,
        committed: impl Fn(&str, i32) -> Option<i64>,
    ) -> Result<(), Violation> {
        let history = self.producers.entry(pid).or_insert_with(|| ProducerHistory {
            name: process.load_name().to_owned(),
            topic: process.topic().to_owned(),
            acks: -1,
            idempotent: true,
            pipelined: true,
            ..ProducerHistory::default()
        });
        history.sent = process.sent();
        // Of the known transactions, only the last can have changed.
        history.transactions.truncate(history.transactions.len().saturating_sub(1));
        history.transactions.extend_from_slice(&process.transactions()[history.transactions.len()..]);
        history.thrown.extend_from_slice(&process.thrown()[history.thrown.len()..]);
        history.record_acks(process.acked(), committed)
    }

    /// Records a member's assignment, and checks that no other member owned those partitions in the same generation.
    pub(super) fn member(&mut self, pid: Pid, name: &str, membership: Option<Membership>) -> Result<(), Violation> {
        let Some(Membership { group, generation, partitions }) = membership else { return Ok(()) };
        for partition in partitions {
            let owner = *self.owners.entry((group.clone(), generation, partition)).or_insert(pid);
            if owner != pid {
                let text =
                    format!("{name} and process {} have partition {partition} in {generation} of {group}", owner.0);
                return Err(Violation::Owners(text));
            }
        }
        Ok(())
    }

    /// Records a fault, after which members may legitimately be removed from their groups.
    pub(super) fn record_fault(&mut self) {
        self.consumers.values_mut().for_each(|consumer| consumer.is_fault_free = false);
    }

    /// Updates a consumer's history. Checks that its records are below the high watermark, and that it was not removed from its
    /// group without a fault. `is_healthy` is called only for a new consumer.
    pub(super) fn consumer(
        &mut self,
        pid: Pid,
        process: &LoadConsumer,
        is_healthy: impl Fn() -> bool,
        committed: impl Fn(&str, i32) -> Option<i64>,
    ) -> Result<(), Violation> {
        let history = self.consumers.entry(pid).or_insert_with(|| ConsumerHistory {
            name: process.load_name().to_owned(),
            topic: process.topic().to_owned(),
            grouped: process.is_grouped(),
            group: process.group(),
            is_fault_free: is_healthy(),
            committed: process.reads_committed(),
            was_reset: false,
            lost_group: false,
            received: Vec::new(),
        });
        if history.is_fault_free && process.lost_partitions_unexpectedly() {
            return Err(Violation::MemberEvicted(format!("{} of {:?}", history.name, history.group)));
        }
        history.was_reset = process.was_reset();
        history.lost_group = risk::has_lost_its_group(process);
        for received in &process.received()[history.received.len()..] {
            let limit = committed(&history.topic, received.partition);
            if let Some(limit) = limit.filter(|limit| received.offset >= *limit) {
                return Err(Violation::ReadUncommitted(format!(
                    "{} got {}-{}@{}, no leader's high watermark was above {limit}",
                    history.name, history.topic, received.partition, received.offset
                )));
            }
            history.received.push(received.clone());
        }
        Ok(())
    }
}

impl ProducerHistory {
    fn record_acks(
        &mut self,
        acknowledgements: &[Acked],
        committed: impl Fn(&str, i32) -> Option<i64>,
    ) -> Result<(), Violation> {
        for acked in &acknowledgements[self.acked.len()..] {
            let limit = committed(&self.topic, acked.partition);
            if let Some(limit) = limit.filter(|limit| self.acks == -1 && acked.offset >= *limit) {
                return Err(Violation::AckedUncommitted(format!(
                    "{}:{} at {}-{}@{}, committed is up to {limit}",
                    self.name, acked.sequence, self.topic, acked.partition, acked.offset
                )));
            }
            self.acked.push(*acked);
        }
        Ok(())
    }
}
