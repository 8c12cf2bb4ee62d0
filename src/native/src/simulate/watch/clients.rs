//! What clients were told. Serves the watch and the verdict; invariant: it is kept even if the client is killed.

use crate::simulate::{risk, violation::Violation};
use ottla_client::JavaError;
use ottla_lab::load::{Acked, LoadConsumer, LoadProducer, LoadTransactor, Membership, Received, Transaction};
use ottla_world::Pid;
use std::collections::BTreeMap;

/// What a producer did and was told.
#[derive(Clone, Debug, Default)]
pub(in crate::simulate) struct ProducerHistory {
    pub(in crate::simulate) name: String,
    pub(in crate::simulate) topic: String,
    pub(in crate::simulate) acks: i16,
    pub(in crate::simulate) idempotent: bool,
    /// It sends batches before it knows what became of the last.
    pub(in crate::simulate) pipelined: bool,
    /// It turned to a leader of old.
    pub(in crate::simulate) went_back: bool,
    pub(in crate::simulate) sent: u64,
    pub(in crate::simulate) acked: Vec<Acked>,
    pub(in crate::simulate) failed: Vec<(u64, JavaError)>,
    pub(in crate::simulate) transactions: Vec<Transaction>,
    /// What the methods of transactions threw.
    pub(in crate::simulate) thrown: Vec<JavaError>,
}

/// What a consumer was given.
#[derive(Clone, Debug, Default)]
pub(in crate::simulate) struct ConsumerHistory {
    pub(in crate::simulate) name: String,
    pub(in crate::simulate) topic: String,
    pub(in crate::simulate) grouped: bool,
    /// `group.id`.
    pub(in crate::simulate) group: Option<String>,
    /// It came when all was well, and nothing was done to anybody since.
    is_safe: bool,
    /// It reads committed records only.
    pub(in crate::simulate) committed: bool,
    /// Its position was out of a log's range.
    pub(in crate::simulate) was_reset: bool,
    /// Its group was lost, and it gave up.
    pub(in crate::simulate) gave_up: bool,
    pub(in crate::simulate) received: Vec<Received>,
}

/// All of them.
#[derive(Debug, Default)]
pub(in crate::simulate) struct Clients {
    pub(in crate::simulate) producers: BTreeMap<Pid, ProducerHistory>,
    pub(in crate::simulate) consumers: BTreeMap<Pid, ConsumerHistory>,
    /// Who was given a partition, by group, generation or member epoch, and partition.
    owners: BTreeMap<(String, i32, i32), Pid>,
}

impl Clients {
    /// A producer after an event: what it was told with `acks=all` is committed.
    pub(super) fn producer(
        &mut self,
        pid: Pid,
        process: &LoadProducer,
        committed: impl Fn(&str, i32) -> Option<i64>,
    ) -> Result<(), Violation> {
        let known = self.producers.entry(pid).or_insert_with(|| ProducerHistory {
            name: process.load_name().to_owned(),
            topic: process.topic().to_owned(),
            acks: process.acks(),
            idempotent: process.is_idempotent(),
            pipelined: process.is_pipelined(),
            ..ProducerHistory::default()
        });
        known.sent = process.sent();
        known.went_back = process.went_back();
        if process.failed().len() > known.failed.len() {
            known.failed.extend_from_slice(&process.failed()[known.failed.len()..]);
        }
        known.take_acked(process.acked(), committed)
    }

    /// A program that writes transactions, after an event: what its producer was told is committed, in the log's sense.
    pub(super) fn transactor(
        &mut self,
        pid: Pid,
        process: &LoadTransactor,
        committed: impl Fn(&str, i32) -> Option<i64>,
    ) -> Result<(), Violation> {
        let known = self.producers.entry(pid).or_insert_with(|| ProducerHistory {
            name: process.load_name().to_owned(),
            topic: process.topic().to_owned(),
            acks: -1,
            idempotent: true,
            pipelined: true,
            ..ProducerHistory::default()
        });
        known.sent = process.sent();
        // Only of the last one did the end change.
        known.transactions.truncate(known.transactions.len().saturating_sub(1));
        known.transactions.extend_from_slice(&process.transactions()[known.transactions.len()..]);
        known.thrown.extend_from_slice(&process.thrown()[known.thrown.len()..]);
        known.take_acked(process.acked(), committed)
    }

    /// A member after an event: nobody else was given its partitions in the same generation.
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

    /// Something is done that a group may lose a member to.
    pub(super) fn endanger(&mut self) {
        self.consumers.values_mut().for_each(|consumer| consumer.is_safe = false);
    }

    /// A consumer after an event: what it was given is committed, and nobody throws it out for no reason. Whether all is well is asked
    /// when it is seen first.
    pub(super) fn consumer(
        &mut self,
        pid: Pid,
        process: &LoadConsumer,
        is_well: impl Fn() -> bool,
        committed: impl Fn(&str, i32) -> Option<i64>,
    ) -> Result<(), Violation> {
        let known = self.consumers.entry(pid).or_insert_with(|| ConsumerHistory {
            name: process.load_name().to_owned(),
            topic: process.topic().to_owned(),
            grouped: process.is_grouped(),
            group: process.group(),
            is_safe: is_well(),
            committed: process.reads_committed(),
            was_reset: false,
            gave_up: false,
            received: Vec::new(),
        });
        if known.is_safe && process.was_thrown_out() {
            return Err(Violation::ThrownOut(format!("{} of {:?}", known.name, known.group)));
        }
        known.was_reset = process.was_reset();
        known.gave_up = risk::has_lost_its_group(process);
        for received in &process.received()[known.received.len()..] {
            let limit = committed(&known.topic, received.partition);
            if let Some(limit) = limit.filter(|limit| received.offset >= *limit) {
                return Err(Violation::ReadUncommitted(format!(
                    "{} got {}-{}@{}, no leader's high watermark was above {limit}",
                    known.name, known.topic, received.partition, received.offset
                )));
            }
            known.received.push(received.clone());
        }
        Ok(())
    }
}

impl ProducerHistory {
    fn take_acked(&mut self, all: &[Acked], committed: impl Fn(&str, i32) -> Option<i64>) -> Result<(), Violation> {
        for acked in &all[self.acked.len()..] {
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
