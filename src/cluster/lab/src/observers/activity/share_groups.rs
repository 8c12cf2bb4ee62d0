//! A bounded history of the records that share group members acquired and acknowledged (KIP-932), taken from the
//! members' own frames.

use super::{Activity, bounded_log::BoundedLog};
use ottla_collections::OrderedMap;
use ottla_wire::{RequestKind, Uuid, messages::ShareFetchResponse};
use ottla_world::{Pid, Time};
use std::sync::Arc;

/// A record that a member of a share group acquired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcquiredRecord {
    /// When the member received it.
    pub at: Time,
    /// The member.
    pub pid: Pid,
    /// Its group.
    pub group: String,
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The record's offset.
    pub offset: i64,
    /// The delivery count, including this delivery.
    pub deliveries: i16,
}

/// How a member acknowledged a record (Kafka's `AcknowledgeType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AcknowledgeType {
    /// The record was processed successfully.
    Accepted,
    /// The record is available for another delivery.
    Released,
    /// The record cannot be processed and is not delivered again.
    Rejected,
}

/// A record that a share group member accepted, released or rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcknowledgedRecord {
    /// When the broker received the acknowledgement.
    pub at: Time,
    /// The member.
    pub pid: Pid,
    /// Its group.
    pub group: String,
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The record's offset.
    pub offset: i64,
    /// How the record was acknowledged.
    pub acknowledge_type: AcknowledgeType,
}

/// The last delivery of a record in a share group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LastDelivery {
    /// The member.
    pub pid: Pid,
    /// How the member acknowledged the record, if it has.
    pub acknowledge_type: Option<AcknowledgeType>,
}

/// A group, topic and partition.
pub(super) type GroupPartition = (String, String, i32);

/// The maximum number of acquired records and of acknowledged records to store.
const MAX_RECORDS: usize = 20_000;
/// The maximum number of partitions, and of records per partition, whose last delivery is stored.
const MAX_PARTITIONS: usize = 200;
const MAX_LAST_DELIVERIES: usize = 64;

/// The history of all share groups.
#[derive(Clone, Debug)]
pub struct ShareHistory {
    acquired: BoundedLog<AcquiredRecord>,
    acknowledged: BoundedLog<AcknowledgedRecord>,
    last_deliveries: Arc<OrderedMap<GroupPartition, OrderedMap<i64, LastDelivery>>>,
}

impl Default for ShareHistory {
    fn default() -> Self {
        ShareHistory {
            acquired: BoundedLog::bounded(MAX_RECORDS),
            acknowledged: BoundedLog::bounded(MAX_RECORDS),
            last_deliveries: Arc::default(),
        }
    }
}

impl ShareHistory {
    /// Records that members acquired, in order.
    pub fn acquired(&self) -> &BoundedLog<AcquiredRecord> {
        &self.acquired
    }

    /// Records that members acknowledged, in order.
    pub fn acknowledged(&self) -> &BoundedLog<AcknowledgedRecord> {
        &self.acknowledged
    }

    /// The last delivery of each of a partition's newest records, by offset.
    pub fn last_deliveries(
        &self,
        group: &str,
        topic: &str,
        partition: i32,
    ) -> impl Iterator<Item = (i64, LastDelivery)> {
        let key = (group.to_owned(), topic.to_owned(), partition);
        self.last_deliveries.get(&key).into_iter().flatten().map(|(offset, delivery)| (*offset, *delivery))
    }

    fn record_delivery(&mut self, key: GroupPartition, offset: i64, delivery: LastDelivery) {
        let all = Arc::make_mut(&mut self.last_deliveries);
        if all.len() >= MAX_PARTITIONS && !all.contains_key(&key) {
            return;
        }
        let records = all.entry(key).or_default();
        records.insert(offset, delivery);
        while records.len() > MAX_LAST_DELIVERIES {
            records.pop_first();
        }
    }

    pub(super) fn acquire(&mut self, acquired: AcquiredRecord) {
        let key = (acquired.group.clone(), acquired.topic.clone(), acquired.partition);
        self.record_delivery(key, acquired.offset, LastDelivery { pid: acquired.pid, acknowledge_type: None });
        if !self.acquired.is_full() {
            self.acquired.push(acquired);
        }
    }

    /// Records an acknowledgement batch. `types` has one entry per record, or a single entry for all of them.
    pub(super) fn acknowledge(&mut self, first: AcknowledgedRecord, last: i64, types: &[i8]) {
        for (index, offset) in (first.offset..=last).enumerate() {
            let acknowledge_type = match types.get(index).or(types.first().filter(|_| types.len() == 1)) {
                Some(1) => AcknowledgeType::Accepted,
                Some(2) => AcknowledgeType::Released,
                Some(3) => AcknowledgeType::Rejected,
                _ => continue,
            };
            let key = (first.group.clone(), first.topic.clone(), first.partition);
            self.record_delivery(
                key,
                offset,
                LastDelivery { pid: first.pid, acknowledge_type: Some(acknowledge_type) },
            );
            if self.acknowledged.is_full() {
                continue;
            }
            self.acknowledged.push(AcknowledgedRecord { offset, acknowledge_type, ..first.clone() });
        }
    }
}

impl Activity {
    /// Records a request from a share group member.
    pub(super) fn share_request(&mut self, at: Time, pid: Pid, body: &RequestKind) {
        match body {
            RequestKind::ShareGroupHeartbeat(heartbeat) => {
                self.groups.insert(pid, heartbeat.group_id.to_string());
            }
            RequestKind::ShareFetch(fetch) => {
                self.requests_seen.entry(pid).or_default().has_fetched = true;
                for topic in &fetch.topics {
                    for p in &topic.partitions {
                        let batches = p.acknowledgement_batches.iter();
                        let batches = batches.map(|b| (b.first_offset, b.last_offset, b.acknowledge_types.as_slice()));
                        self.record_acknowledgements((at, pid), (&topic.topic_id, p.partition_index), batches);
                    }
                }
            }
            RequestKind::ShareAcknowledge(acknowledge) => {
                for topic in &acknowledge.topics {
                    for p in &topic.partitions {
                        let batches = p.acknowledgement_batches.iter();
                        let batches = batches.map(|b| (b.first_offset, b.last_offset, b.acknowledge_types.as_slice()));
                        self.record_acknowledgements((at, pid), (&topic.topic_id, p.partition_index), batches);
                    }
                }
            }
            _ => {}
        }
    }

    /// Records a member's acknowledgement batches.
    fn record_acknowledgements<'a>(
        &mut self,
        (at, pid): (Time, Pid),
        (topic, partition): (&Uuid, i32),
        batches: impl Iterator<Item = (i64, i64, &'a [i8])>,
    ) {
        let group = self.groups.get(&pid).cloned().unwrap_or_default();
        let topic = self.topic_names.get(topic.as_bytes()).cloned().unwrap_or_default();
        for (offset, last, types) in batches {
            let (group, topic, acknowledge_type) = (group.clone(), topic.clone(), AcknowledgeType::Accepted);
            self.share_history.acknowledge(
                AcknowledgedRecord { at, pid, group, topic, partition, offset, acknowledge_type },
                last,
                types,
            );
        }
    }

    /// Records the acquired records in a `ShareFetch` response.
    pub(super) fn record_acquired(&mut self, (at, pid): (Time, Pid), fetch: ShareFetchResponse) {
        let group = self.groups.get(&pid).cloned().unwrap_or_default();
        for topic in fetch.responses {
            let name = self.topic_names.get(topic.topic_id.as_bytes()).cloned().unwrap_or_default();
            for p in topic.partitions {
                for acquired in p.acquired_records {
                    let count = u64::try_from(acquired.last_offset - acquired.first_offset + 1).unwrap_or(0);
                    self.ledger.count_fetched(pid, count);
                    for offset in (acquired.first_offset..=acquired.last_offset).take(MAX_RECORDS) {
                        let (group, topic, partition) = (group.clone(), name.clone(), p.partition_index);
                        let deliveries = acquired.delivery_count;
                        self.share_history.acquire(AcquiredRecord {
                            at,
                            pid,
                            group,
                            topic,
                            partition,
                            offset,
                            deliveries,
                        });
                    }
                }
            }
        }
    }
}
