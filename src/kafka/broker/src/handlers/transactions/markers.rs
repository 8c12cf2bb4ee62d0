//! Handles WriteTxnMarkers (`handleWriteTxnMarkersRequest`), sent by transaction coordinators and `kafka-transactions.sh
//! abort`. A marker is acknowledged once all in-sync replicas have it.

use crate::{
    AppendedBatch, BatchContent,
    connections::RequestId,
    node::Broker,
    replica::TopicIdPartition,
    transaction::{MarkerResult, TxnMarkers},
};
use ottla_collections::OrderedMap;
use ottla_log::{AppendOrigin, Verification};
use ottla_records::EndTransactionMarker;
use ottla_wire::{
    ErrorCode, KafkaVersion, ProducerId, RequestKind, ResponseKind, TopicPartition,
    later::{TRANSACTION_VERSION, TaggedFields},
    messages::{
        WriteTxnMarkersRequest, WriteTxnMarkersResponse,
        write_txn_markers_request::{WritableTxnMarker, WritableTxnMarkerTopic},
        write_txn_markers_response::{
            WritableTxnMarkerPartitionResult, WritableTxnMarkerResult, WritableTxnMarkerTopicResult,
        },
    },
    topic_name,
};
use ottla_world::{Context, Time};

/// The WriteTxnMarkers version that brokers of a Kafka version send.
pub(super) const fn version(kafka: KafkaVersion) -> i16 {
    if kafka.has_zookeeper() { 1 } else { 2 }
}

/// A request whose markers are not replicated yet.
#[derive(Clone, Debug)]
pub(crate) struct DelayedMarkers {
    pub(crate) deadline: Time,
    /// Each marker's partition, required high watermark and position in the response (marker, topic, partition).
    pub(crate) pending_partitions: Vec<(TopicIdPartition, i64, [usize; 3])>,
    response: WriteTxnMarkersResponse,
}

/// Builds the WriteTxnMarkers request for one broker.
pub(super) fn request(txn_markers: &[TxnMarkers]) -> RequestKind {
    let marker = |pending_markers: &TxnMarkers| {
        let mut topics: OrderedMap<&str, Vec<i32>> = OrderedMap::new();
        pending_markers.topic_partitions.iter().for_each(|tp| topics.entry(&tp.topic).or_default().push(tp.partition));
        let topic = |(name, partitions): (&str, _)| {
            WritableTxnMarkerTopic::default().with_name(topic_name(name)).with_partition_indexes(partitions)
        };
        let mut fields = TaggedFields::new();
        TRANSACTION_VERSION.set(&mut fields, i64::from(pending_markers.version.level()));
        WritableTxnMarker::default()
            .with_producer_id(ProducerId(pending_markers.producer.id))
            .with_producer_epoch(pending_markers.producer.epoch)
            .with_transaction_result(pending_markers.commit)
            .with_topics(topics.into_iter().map(topic).collect())
            .with_coordinator_epoch(pending_markers.coordinator_epoch)
            .with_unknown_tagged_fields(fields)
    };
    let markers = txn_markers.iter().map(marker).collect();
    RequestKind::WriteTxnMarkers(WriteTxnMarkersRequest::default().with_markers(markers))
}

impl Broker {
    pub(crate) fn write_txn_markers(&mut self, cx: &mut Context<'_>, id: RequestId, r: &WriteTxnMarkersRequest) {
        let (mut pending_partitions, mut results) = (Vec::new(), Vec::new());
        for marker in &r.markers {
            let mut topics = Vec::new();
            for topic in &marker.topics {
                let mut rows = Vec::new();
                for index in &topic.partition_indexes {
                    let written = self.write_marker(cx, marker, &topic.name, *index);
                    let slot = [results.len(), topics.len(), rows.len()];
                    pending_partitions
                        .extend(written.ok().map(|(topic_partition, required)| (topic_partition, required, slot)));
                    let code = written.err().unwrap_or(ErrorCode::None).code();
                    let row = WritableTxnMarkerPartitionResult::default().with_partition_index(*index);
                    rows.push(row.with_error_code(code));
                }
                let row = WritableTxnMarkerTopicResult::default().with_name(topic.name.clone());
                topics.push(row.with_partitions(rows));
            }
            results.push(WritableTxnMarkerResult::default().with_producer_id(marker.producer_id).with_topics(topics));
        }
        let response = WriteTxnMarkersResponse::default().with_markers(results);
        let deadline = cx.now().plus_millis(self.config.number("request.timeout.ms"));
        self.purgatory.markers.insert(id, DelayedMarkers { deadline, pending_partitions, response });
        self.try_markers(cx, id);
    }

    fn write_marker(
        &mut self,
        cx: &mut Context<'_>,
        marker: &WritableTxnMarker,
        topic: &str,
        index: i32,
    ) -> Result<(TopicIdPartition, i64), ErrorCode> {
        let topic_partition = self.image.topic(topic).map(|topic| (topic.id, index));
        let topic_partition =
            topic_partition.filter(|topic_partition| self.replicas.partitions.contains_key(topic_partition));
        let topic_partition = topic_partition.ok_or(ErrorCode::UnknownTopicOrPartition)?;
        let (committed, coordinator_epoch) = (marker.transaction_result, marker.coordinator_epoch);
        let batch = EndTransactionMarker { committed, coordinator_epoch };
        let batch = batch.batch(marker.producer_id.0, marker.producer_epoch, cx.wall_ms());
        let origin = match TRANSACTION_VERSION.get(&marker.unknown_tagged_fields) {
            2.. => AppendOrigin::EpochMarker,
            _ => AppendOrigin::Coordinator,
        };
        let required = self.replicas.append_from(cx, topic_partition, batch, (origin, Verification::Off))?;
        if topic == super::OFFSETS_TOPIC {
            self.groups.end_transaction(index, marker.producer_id.0, committed);
        } else if let Some(partition) = self.replicas.partitions.get(&topic_partition) {
            cx.note(AppendedBatch {
                partition: partition.name(),
                topic_id: topic_partition.0,
                leader_epoch: partition.state.leader_epoch,
                offsets: required - 1..required,
                content: BatchContent::Marker { producer_id: marker.producer_id.0, committed },
            });
        }
        Ok((topic_partition, required))
    }

    /// Completes a delayed request once all its markers are replicated or have failed.
    pub(crate) fn try_markers(&mut self, cx: &mut Context<'_>, id: RequestId) {
        let Some(delayed) = self.purgatory.markers.get_mut(&id) else { return };
        let timed_out = delayed.deadline <= cx.now();
        let results = &mut delayed.response.markers;
        delayed.pending_partitions.retain(|(topic_partition, required, [marker, topic, row])| {
            let error = match self.replicas.partitions.get(topic_partition) {
                Some(p) if !p.is_leader() => ErrorCode::NotLeaderOrFollower,
                Some(p) if p.log.high_watermark() >= *required => return false,
                Some(_) if timed_out => ErrorCode::RequestTimedOut,
                Some(_) => return true,
                None => ErrorCode::UnknownTopicOrPartition,
            };
            results[*marker].topics[*topic].partitions[*row].error_code = error.code();
            false
        });
        if delayed.pending_partitions.is_empty()
            && let Some(done) = self.purgatory.markers.remove(&id)
        {
            self.respond(cx, id, ResponseKind::WriteTxnMarkers(done.response));
        }
    }

    /// Handles a WriteTxnMarkers response, which is `None` after a disconnect or timeout.
    pub(super) fn handle_markers_response(
        &mut self,
        cx: &mut Context<'_>,
        txn_markers: &[TxnMarkers],
        peer_response: Option<ResponseKind>,
    ) {
        let results = match peer_response {
            Some(ResponseKind::WriteTxnMarkers(response)) => response.markers,
            _ => Vec::new(),
        };
        for pending_markers in txn_markers {
            let producer_result = results.iter().find(|result| result.producer_id.0 == pending_markers.producer.id);
            let error_at = |TopicPartition { topic, partition }: &TopicPartition| {
                let topic = producer_result?.topics.iter().find(|result| **result.name == **topic)?;
                topic.partitions.iter().find(|row| row.partition_index == *partition).map(|row| row.error_code)
            };
            self.transactions.coordinator.handle_marker_results(pending_markers, cx.now(), |tp| {
                error_at(tp).map_or(MarkerResult::Retry, |code| MarkerResult::from_error(ErrorCode::from_code(code)))
            });
        }
    }
}
