//! The assignor's user data in JoinGroup and SyncGroup, in version 11 of Kafka's format.

use crate::group::TaskId;
use bytes::{Buf, BufMut, Bytes};
use ottla_client::TopicPartition;
use ottla_wire::Uuid;
use std::collections::BTreeMap;

const VERSION: i32 = 11;

/// What a member tells the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SubscriptionInfo {
    pub(super) process_id: Uuid,
    pub(super) offset_sums: BTreeMap<TaskId, i64>,
    /// A number that changes with every join, because a follower that rejoins with the same bytes starts no rebalance.
    pub(super) unique_field: u8,
}

impl SubscriptionInfo {
    pub(super) fn encode(&self) -> Bytes {
        let mut out = header();
        out.put_slice(self.process_id.as_bytes());
        out.put_i32(0); // The length of `application.server`.
        put_count(&mut out, self.offset_sums.len());
        for (task, sum) in &self.offset_sums {
            out.put_u32(task.subtopology);
            out.put_i32(task.partition);
            out.put_i64(*sum);
            out.put_i16(-1); // A null topology name.
        }
        out.put_u8(self.unique_field);
        out.put_i32(0); // The error code.
        out.put_i32(0); // The number of client tags.
        out.into()
    }

    /// Returns `None` for malformed data, another version or a named topology.
    pub(super) fn decode(bytes: &[u8]) -> Option<SubscriptionInfo> {
        let input = &mut after_header(bytes)?;
        let process_id = Uuid::from_u128(input.try_get_u128().ok()?);
        let endpoint_length = input.try_get_u32().ok()?;
        input.split_off(..endpoint_length as usize)?;
        let offset_sums = read_list(input, |input| {
            let task = TaskId { subtopology: input.try_get_u32().ok()?, partition: input.try_get_i32().ok()? };
            let sum = input.try_get_i64().ok()?;
            (input.try_get_i16().ok()? <= 0).then_some((task, sum))
        })?;
        Some(SubscriptionInfo { process_id, offset_sums, unique_field: input.try_get_u8().ok()? })
    }
}

/// What the leader tells a member.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct AssignmentInfo {
    /// The task of each assigned partition, in the sorted order of the partitions.
    pub(super) active: Vec<TaskId>,
    /// The standby tasks, with their input partitions.
    pub(super) standby: BTreeMap<TaskId, Vec<TopicPartition>>,
    pub(super) error_code: i32,
    /// The wall-clock time at which the member must start a rebalance.
    pub(super) next_rebalance_ms: Option<i64>,
}

impl AssignmentInfo {
    pub(super) fn encode(&self) -> Bytes {
        let mut out = header();
        put_count(&mut out, self.active.len());
        self.active.iter().for_each(|task| put_task(&mut out, *task));
        put_count(&mut out, self.standby.len());
        for (task, partitions) in &self.standby {
            put_task(&mut out, *task);
            put_count(&mut out, partitions.len());
            for partition in partitions {
                out.put_u16(u16::try_from(partition.topic.len()).unwrap_or(u16::MAX));
                out.put_slice(partition.topic.as_bytes());
                out.put_i32(partition.partition);
            }
        }
        out.put_bytes(0, 12); // Three empty tables for interactive queries: topics, active hosts and standby hosts.
        out.put_i32(self.error_code);
        out.put_i64(self.next_rebalance_ms.unwrap_or(i64::MAX));
        out.into()
    }

    /// Returns `None` for malformed data, another version or a named topology.
    pub(super) fn decode(bytes: &[u8]) -> Option<AssignmentInfo> {
        let input = &mut after_header(bytes)?;
        let active = read_list(input, read_task)?;
        let standby = read_list(input, |input| Some((read_task(input)?, read_list(input, read_partition)?)))?;
        // The tables for interactive queries are skipped.
        let mut tail = input.get(12..)?.last_chunk::<12>()?.as_slice();
        let (error_code, next_rebalance_ms) = (tail.get_i32(), Some(tail.get_i64()).filter(|ms| *ms < i64::MAX));
        Some(AssignmentInfo { active, standby, error_code, next_rebalance_ms })
    }
}

/// The version in use, followed by the latest supported version.
fn header() -> Vec<u8> {
    VERSION.to_be_bytes().repeat(2)
}

fn after_header(bytes: &[u8]) -> Option<&[u8]> {
    bytes.strip_prefix(&VERSION.to_be_bytes())?.get(4..)
}

fn put_count(out: &mut Vec<u8>, count: usize) {
    out.put_i32(i32::try_from(count).unwrap_or(i32::MAX));
}

fn put_task(out: &mut Vec<u8>, task: TaskId) {
    out.put_u32(task.subtopology);
    out.put_i32(task.partition);
    out.put_i32(0); // The length of the topology name.
}

fn read_list<T, C: FromIterator<T>>(input: &mut &[u8], read: impl Fn(&mut &[u8]) -> Option<T>) -> Option<C> {
    (0..input.try_get_u32().ok()?).map(|_| read(input)).collect()
}

fn read_task(input: &mut &[u8]) -> Option<TaskId> {
    let task = TaskId { subtopology: input.try_get_u32().ok()?, partition: input.try_get_i32().ok()? };
    (input.try_get_i32().ok()? == 0).then_some(task)
}

fn read_partition(input: &mut &[u8]) -> Option<TopicPartition> {
    let length = usize::from(input.try_get_u16().ok()?);
    let topic = std::str::from_utf8(input.split_off(..length)?).ok()?;
    Some(TopicPartition::new(topic, input.try_get_i32().ok()?))
}
