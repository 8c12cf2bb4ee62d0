//! Checks the KRaft quorum: each epoch has at most one leader, and all nodes agree on every committed metadata batch.

use super::durability;
use crate::simulate::violation::Violation;
use ottla_controller::raft::{Raft, Role};
use ottla_lab::Lab;
use ottla_records::Batches;
use ottla_world::{Disk, Pid};
use std::collections::BTreeMap;

/// A node's state after its last event.
#[derive(Clone, Copy, Debug, Default)]
struct NodeSnapshot {
    pid: Pid,
    high_watermark: i64,
    leading_epoch: Option<i32>,
}

/// The observed history of the quorum.
#[derive(Debug, Default)]
pub(super) struct QuorumWatch {
    nodes: BTreeMap<i32, NodeSnapshot>,
    /// The leader of each epoch. The PID is included because a restarted node must not lead the same epoch again.
    leaders: BTreeMap<i32, (i32, Pid)>,
    /// The epoch and CRC of each committed batch, by base offset.
    committed: BTreeMap<i64, (i32, u32)>,
}

impl QuorumWatch {
    /// Checks a voter or observer after an event.
    pub(super) fn check_node(
        &mut self,
        lab: &Lab,
        id: i32,
        pid: Pid,
        raft: &Raft,
        disk: &Disk,
    ) -> Result<(), Violation> {
        let leading_epoch = matches!(raft.role(), Role::Leader(_)).then(|| raft.epoch());
        let snapshot = self.nodes.entry(id).or_default();
        if snapshot.pid != pid {
            *snapshot = NodeSnapshot { pid, ..NodeSnapshot::default() };
        }
        let (from, to) = (snapshot.high_watermark, raft.high_watermark());
        let new_epoch = leading_epoch.filter(|_| snapshot.leading_epoch != leading_epoch);
        (snapshot.high_watermark, snapshot.leading_epoch) = (to.max(from), leading_epoch);
        if let Some(epoch) = new_epoch {
            self.check_leader(id, pid, epoch, raft, disk)?;
            durability::check_votes(lab, raft)?;
        }
        if to > from && leading_epoch.is_some() {
            durability::check_high_watermark(lab, raft)?;
        }
        if to > from { self.check_committed(id, raft, disk, from, to) } else { Ok(()) }
    }

    fn check_leader(&mut self, id: i32, pid: Pid, epoch: i32, raft: &Raft, disk: &Disk) -> Result<(), Violation> {
        let first = *self.leaders.entry(epoch).or_insert((id, pid));
        if first != (id, pid) {
            let other = first.0;
            return Err(Violation::TwoLeaders(format!("controllers {other} and {id} in epoch {epoch}")));
        }
        if self.leaders.last_key_value().is_some_and(|(last, _)| *last > epoch) {
            // This node won on delayed votes. The leader of a later epoch may have committed records without it.
            return Ok(());
        }
        let end = self.committed.last_key_value().map_or(0, |(base, _)| base + 1);
        self.compare(id, raft, disk, 0, end)?;
        match self.committed.last_key_value() {
            Some((base, _)) if raft.log().end_offset() <= *base => Err(Violation::Metadata(format!(
                "controller {id} leads in epoch {epoch} with a log up to {}, committed is {base}",
                raft.log().end_offset()
            ))),
            _ => Ok(()),
        }
    }

    fn check_committed(&mut self, id: i32, raft: &Raft, disk: &Disk, from: i64, to: i64) -> Result<(), Violation> {
        self.compare(id, raft, disk, from.max(0), to)
    }

    /// Compares a range of a node's log with the known committed batches. Records new ones if the range is below its high
    /// watermark.
    fn compare(&mut self, id: i32, raft: &Raft, disk: &Disk, from: i64, to: i64) -> Result<(), Violation> {
        // Offsets below the log start offset are in a snapshot.
        let mut position = from.max(raft.log().start().offset);
        let is_committed = to <= raft.high_watermark();
        while position < to.min(raft.log().end_offset()) {
            let before = position;
            for batch in Batches::new(raft.log().read(disk, position, 1 << 20)).map_while(Result::ok) {
                let header = &batch.header;
                if header.base_offset >= to {
                    return Ok(());
                }
                position = position.max(header.next_offset());
                let actual = (header.partition_leader_epoch, header.crc);
                let base = header.base_offset;
                let known = match self.committed.get(&base) {
                    Some(known) => *known,
                    None if is_committed => *self.committed.entry(base).or_insert(actual),
                    None => continue,
                };
                if known != actual {
                    return Err(Violation::Metadata(format!(
                        "at offset {base} node {id} has the batch {actual:?} (epoch, CRC), committed is {known:?}"
                    )));
                }
            }
            if position == before {
                break;
            }
        }
        Ok(())
    }
}
