//! Identifies real producers, and records their batches in the delivery ledger.

use super::{
    Outside,
    connection::{ClientName, Connection, Pending, topic_name},
};
use crate::{
    messages::msg,
    observers::{
        activity::{Activity, PartitionKey},
        ledger::{Ledger, ProduceExchange},
    },
};
use ottla_broker::DuplicateBatch;
use ottla_client::flow::RequestRef;
use ottla_controller::MetadataImage;
use ottla_records::BatchHeader;
use ottla_view::{EventKind, live::Tone};
use ottla_wire::{
    Uuid,
    messages::{ProduceRequest, ProduceResponse},
};
use ottla_world::{Pid, Time};
use std::collections::BTreeSet;

/// The number of producers without a connection that are remembered, because they may come back.
const MAX_DISCONNECTED: usize = 100;

#[derive(Clone, Debug, Default)]
pub(super) struct Producer {
    pub(super) name: ClientName,
    /// Its producer ID and epoch, if it is idempotent.
    pub(super) id: Option<(i64, i16)>,
    pub(super) transactional_id: Option<String>,
    pub(super) acks: i16,
    pub(super) topics: BTreeSet<String>,
    /// The number of records that were acknowledged, or sent with `acks=0`.
    pub(super) records: u64,
    pub(super) connected_at: Time,
}

#[derive(Clone, Debug)]
pub(super) struct SentBatch {
    topic_partition: PartitionKey,
    topic_id: Uuid,
    header: BatchHeader,
    request: RequestRef,
    /// Whether the broker discarded it as a supposed retry of another producer's batch.
    is_discarded: bool,
}

/// The batches of a request, one for each partition.
fn batches(image: &MetadataImage, request: &ProduceRequest, id: RequestRef) -> Vec<SentBatch> {
    let partitions =
        request.topic_data.iter().flat_map(|topic| topic.partition_data.iter().map(move |row| (topic, row)));
    let batches = partitions.filter_map(|(topic, row)| {
        let name =
            topic_name(image, &topic.name, topic.topic_id).filter(|name| image.partition(name, row.index).is_some())?;
        let header = BatchHeader::parse(row.records.as_ref()?).ok()?;
        Some(SentBatch {
            topic_partition: (name.to_owned(), row.index),
            topic_id: topic.topic_id,
            header,
            request: id,
            is_discarded: false,
        })
    });
    batches.collect()
}

impl Outside {
    /// Finds the producer that sent a batch. Without a producer ID, the candidates have the same name and `acks` and no
    /// other connection to this broker. The one that has sent this batch before is preferred, then the most recently
    /// connected.
    fn find_producer(&self, ledger: &Ledger, connection: &Connection, batch: &SentBatch, acks: i16) -> Option<Pid> {
        let producer_id = Some(batch.header.producer_id).filter(|id| *id >= 0);
        let is_match = |pid: &Pid| {
            self.producers.get(pid).is_some_and(|known| {
                known.id.map(|(id, _)| id) == producer_id && known.acks == acks && known.name == connection.name
            })
        };
        let is_taken =
            |pid| self.connections.values().any(|other| (other.node, other.producer) == (connection.node, Some(pid)));
        let similar =
            self.producers.keys().copied().filter(|pid| is_match(pid) && (producer_id.is_some() || !is_taken(*pid)));
        connection.producer.filter(is_match).or_else(|| {
            let sender = ledger.sender_of(&batch.topic_partition, batch.header.crc);
            similar.max_by_key(|pid| (Some(*pid) == sender, self.producers[pid].connected_at))
        })
    }

    /// Records a `Produce` request. Returns `None` if no response is expected.
    pub(super) fn produce(
        &mut self,
        activity: &mut Activity,
        (at, image): (Time, &MetadataImage),
        connection: &mut Connection,
        (correlation_id, request): (i32, &ProduceRequest),
    ) -> Option<Pending> {
        let (batches, acks) = (batches(image, request, (connection.id, correlation_id)), request.acks);
        let first = batches.first()?.header;
        let id = (first.producer_id >= 0).then_some((first.producer_id, first.producer_epoch));
        let pid =
            self.find_producer(&activity.ledger, connection, &batches[0], acks).unwrap_or_else(|| self.next_pid());
        connection.producer = Some(pid);
        let producer = self.producers.entry(pid).or_insert_with(|| {
            let transactional_id = request.transactional_id.as_ref().map(|id| id.to_string());
            Producer { name: connection.name.clone(), transactional_id, acks, ..Producer::default() }
        });
        (producer.id, producer.connected_at) = (id, at);
        for SentBatch { topic_partition, header, request, .. } in &batches {
            if !producer.topics.contains(&topic_partition.0) {
                producer.topics.retain(|topic| image.topic(topic).is_some());
                producer.topics.insert(topic_partition.0.clone());
            }
            // Equal records sent within one millisecond give identical batches. A batch cannot be a retry if it has
            // `acks=0`, or if the identical one still awaits its response on this connection.
            let is_equal =
                |other: &SentBatch| other.header.crc == header.crc && other.topic_partition == *topic_partition;
            let mut pending = connection.pending.iter();
            let is_awaited =
                pending.any(|(.., it)| matches!(it, Pending::Produce(_, sent) if sent.iter().any(is_equal)));
            let exchange = ProduceExchange { at, pid, node: Some(connection.node), acks, request: *request };
            activity.ledger.arrived_from_outside(exchange, topic_partition.clone(), header, acks != 0 && !is_awaited);
            producer.records += if acks == 0 { u64::from(header.records_count.unsigned_abs()) } else { 0 };
        }
        (acks != 0).then_some(Pending::Produce(pid, batches))
    }

    pub(super) fn record_produce_response(
        &mut self,
        activity: &mut Activity,
        (at, pid, node): (Time, Pid, i32),
        batches: &[SentBatch],
        response: &ProduceResponse,
    ) -> Option<()> {
        let producer = self.producers.get_mut(&pid)?;
        for SentBatch { topic_partition: (name, index), topic_id, header, request, is_discarded } in batches {
            let exchange = ProduceExchange { at, pid, node: Some(node), acks: producer.acks, request: *request };
            let topics = response.responses.iter().filter(|topic| match topic_id.is_nil() {
                true => topic.name.as_str() == name,
                false => topic.topic_id == *topic_id,
            });
            let row = topics.flat_map(|topic| &topic.partition_responses).find(|row| row.index == *index)?;
            activity.log_produce_error((at, pid), exchange.node, name, row.error_code);
            activity.record_produce_result((at, pid), name, row.error_code);
            if row.error_code == 0 {
                producer.records += u64::from(header.records_count.unsigned_abs());
                if *is_discarded {
                    activity.ledger.discarded(&(name.clone(), *index), header);
                } else {
                    activity.ledger.acknowledge(exchange, (name.clone(), *index), row.base_offset, header);
                }
            }
        }
        Some(())
    }

    /// Finds a batch that the broker wrongly discarded as a retry. Two producers can have one ID if one of them got it
    /// from an earlier cluster.
    fn mistaken_batch(&mut self, ledger: &Ledger, broker: i32, batch: &DuplicateBatch) -> Option<&mut SentBatch> {
        let producer_id = |connection: &Connection| Some(self.producers.get(&connection.producer?)?.id?.0);
        let sharing =
            self.connections.values_mut().filter(|it| it.node == broker && producer_id(it) == Some(batch.producer_id));
        // Some clients encode a retry differently, so a new checksum alone proves nothing.
        let sharing = Some(Vec::from_iter(sharing)).filter(|connections| connections.len() > 1)?;
        let requests = sharing.into_iter().flat_map(|connection| &mut connection.pending);
        let sent = requests.filter_map(|(.., it)| if let Pending::Produce(_, sent) = it { Some(sent) } else { None });
        let topic_partition = (batch.topic.clone(), batch.partition);
        sent.flatten().find(|sent| {
            sent.topic_partition == topic_partition
                && ledger.is_sequence_taken(&topic_partition, batch.base_offset, &sent.header)
        })
    }

    pub(super) fn deduplicate(&mut self, activity: &mut Activity, at: Time, broker: i32, batch: &DuplicateBatch) {
        if let Some(sent) = self.mistaken_batch(&activity.ledger, broker, batch) {
            sent.is_discarded = true;
            let text = msg!(event_producer_id_shared, producer = batch.producer_id, broker);
            return self.feed.mark(activity.events.add_sentence(at, EventKind::Other, text, None), Tone::Fault);
        }
        let text = msg!(event_deduplicated, producer = batch.producer_id, broker);
        self.feed.mark(activity.events.add_sentence(at, EventKind::Other, text, None), Tone::Prevented);
        self.deduplicated = Some((at, (format!("{}-{}", batch.topic, batch.partition), batch.base_offset)));
    }

    pub(super) fn sample_producers(&mut self, now: Time) {
        for pid in self.connections.values().filter_map(|connection| connection.producer) {
            self.producers.get_mut(&pid).into_iter().for_each(|producer| producer.connected_at = now);
        }
        let disconnected = self.producers.iter().filter(|(_, producer)| producer.connected_at < now);
        let by_time = BTreeSet::from_iter(disconnected.map(|(pid, producer)| (producer.connected_at, *pid)));
        by_time.iter().rev().skip(MAX_DISCONNECTED).for_each(|(_, pid)| drop(self.producers.remove(pid)));
    }
}
