//! Builds log strips, which show a replica's offsets and last records. Each replica is read from its own broker's disk.

use super::{
    detail::Detail,
    stored::{StoredLog, records},
};
use crate::lab::Lab;
use ottla_broker::{BrokerView, PartitionView, ReplicaRole};
use ottla_collections::OrderedMap;
use ottla_controller::MetadataImage;
use ottla_records::{Batch, EndTransactionMarker, Record};
use ottla_view::{BrokerCard, MAX_CELLS, RecordCell, ReplicaStrip, SegmentBar, TransactionOutcome};

/// The maximum number of segments per strip.
const MAX_SEGMENTS: usize = 12;
/// The maximum length of a displayed key or value, in characters.
const MAX_TEXT_CHARS: usize = 40;

/// The strips of a broker's replicas; `image` is the freshest metadata, derived once for a view.
pub(super) fn strips(
    lab: &Lab,
    image: Option<&MetadataImage>,
    node: i32,
    view: &BrokerView,
    detail: Detail<'_>,
) -> Vec<ReplicaStrip> {
    let strip = |p: &PartitionView| {
        let state = image.and_then(|image| image.partition(&p.topic, p.partition));
        let (segments, older_segments) = bars(&p.segments);
        let host = lab.cluster().host(node).filter(|_| !ottla_broker::is_internal_topic(&p.topic));
        let log = host.map(|host| {
            let dir = format!("{}/{}-{}", lab.cluster().log_dir(node), p.topic, p.partition);
            StoredLog { host, dir, segments: &p.segments }
        });
        let topic_partition = (p.topic.as_str(), p.partition);
        let ((cells, markers), earlier_records) =
            log.map(|log| last_records(lab, topic_partition, &log, p.log_start_offset, detail)).unwrap_or_default();
        ReplicaStrip {
            topic: p.topic.clone(),
            partition: p.partition,
            is_leader: p.role == ReplicaRole::Leader,
            in_sync: state.is_some_and(|state| state.isr.contains(&node)),
            eligible: state.is_some_and(|state| state.elr.contains(&node)),
            diverges_at: None,
            segments,
            older_segments,
            at_rest: false,
            leader_epoch: p.leader_epoch,
            log_start_offset: p.log_start_offset,
            high_watermark: p.high_watermark,
            log_end_offset: p.log_end_offset,
            last_stable_offset: Some(p.last_stable_offset).filter(|offset| *offset < p.high_watermark),
            cells,
            earlier_records,
            markers,
            thrown_away: truncated_cells(lab, node, topic_partition),
            size_bytes: p.segments.iter().map(|(_, size)| size).sum(),
        }
    };
    view.partitions.iter().map(strip).collect()
}

/// The last segments of a log as bars, and the number of earlier segments.
pub(super) fn bars(segments: &[(i64, u64)]) -> (Vec<SegmentBar>, u64) {
    let older = segments.len().saturating_sub(MAX_SEGMENTS);
    let bar =
        |(base_offset, size_bytes): &(i64, u64)| SegmentBar { base_offset: *base_offset, size_bytes: *size_bytes };
    (segments[older..].iter().map(bar).collect(), older as u64)
}

/// The records that a broker recently truncated from a partition.
pub(super) fn truncated_cells(lab: &Lab, node: i32, topic_partition: (&str, i32)) -> Vec<RecordCell> {
    let batches =
        lab.activity.truncated_batches(lab.now(), node, &format!("{}-{}", topic_partition.0, topic_partition.1));
    if batches.is_empty() { Vec::new() } else { cells_of(lab, topic_partition, &batches, MAX_CELLS).0 }
}

/// Marks where each replica diverges from its leader's log, comparing only the records shown for both.
pub(super) fn mark_divergence(brokers: &mut [BrokerCard], image: &MetadataImage, detail: Detail<'_>) {
    for index in 0..brokers.len() {
        let (id, replicas) = (brokers[index].id, std::mem::take(&mut brokers[index].replicas));
        let marked = replicas.into_iter().map(|replica| {
            let is_shown = detail.cells(&replica.topic, replica.partition) > 1;
            let diverges_at = is_shown.then(|| divergence(brokers, image, id, &replica)).flatten();
            ReplicaStrip { diverges_at, ..replica }
        });
        brokers[index].replicas = marked.collect();
    }
}

fn divergence(brokers: &[BrokerCard], image: &MetadataImage, id: i32, replica: &ReplicaStrip) -> Option<i64> {
    let leader = image.partition(&replica.topic, replica.partition)?.leader;
    let broker = brokers.iter().find(|broker| broker.id == leader && leader != id)?;
    let same = |other: &&ReplicaStrip| (&other.topic, other.partition) == (&replica.topic, replica.partition);
    let leader = broker.replicas.iter().find(same).filter(|other| other.is_leader)?;
    let epoch_at = |offset| {
        let index = leader.cells.binary_search_by_key(&offset, |cell| cell.offset).ok()?;
        Some(leader.cells[index].leader_epoch)
    };
    let diverges = |cell: &&RecordCell| {
        cell.offset >= leader.log_end_offset || epoch_at(cell.offset).is_some_and(|epoch| epoch != cell.leader_epoch)
    };
    // A log that has diverged stays diverged to its end, so check the last record first.
    replica.cells.last().filter(diverges)?;
    replica.cells.iter().find(diverges).map(|cell| cell.offset)
}

/// Records, and the transaction markers between them.
pub(super) type Cells = (Vec<RecordCell>, Vec<(i64, bool)>);

/// The last records of a partition that can be read, the markers among them, and how many records precede them.
pub(super) fn last_records(
    lab: &Lab,
    topic_partition: (&str, i32),
    log: &StoredLog<'_>,
    start: i64,
    detail: Detail<'_>,
) -> (Cells, u64) {
    let max = detail.cells(topic_partition.0, topic_partition.1);
    let (batches, is_whole_log) = log.tail(lab.world(), max);
    let (mut cells, mut markers) = cells_of(lab, topic_partition, &batches, max);
    cells.retain(|cell| cell.offset >= start);
    markers.retain(|(offset, _)| *offset >= start);
    let offsets = cells.first().and_then(|first| u64::try_from(first.offset - start).ok()).unwrap_or(0);
    let with_records = batches.iter().filter(|batch| !batch.header.is_control() && batch.header.next_offset() > start);
    let records: u64 = with_records.map(|batch| u64::from(batch.header.records_count.unsigned_abs())).sum();
    let earlier = if is_whole_log { records.saturating_sub(cells.len() as u64).min(offsets) } else { offsets };
    ((cells, markers), earlier)
}

/// Returns the last records of these batches and the markers among them. A record's transaction outcome comes from its
/// producer's next marker.
fn cells_of(lab: &Lab, (topic, partition): (&str, i32), batches: &[Batch], max: usize) -> Cells {
    let producer_of = lab.ledger().producers_of(topic, partition);
    let (mut cells, mut markers): Cells = Default::default();
    // The outcome in each producer's next marker.
    let mut outcomes: OrderedMap<i64, TransactionOutcome> = OrderedMap::new();
    for batch in batches.iter().rev() {
        if cells.len() >= max {
            break;
        }
        let Some(records) = records(batch) else { continue };
        let header = &batch.header;
        if header.is_control() {
            let marker = records.first().and_then(|(record, _)| EndTransactionMarker::parse(record).ok());
            let Some(marker) = marker else { continue };
            markers.push((header.base_offset, marker.committed));
            outcomes.insert(
                header.producer_id,
                if marker.committed { TransactionOutcome::Committed } else { TransactionOutcome::Aborted },
            );
            continue;
        }
        let outcome = outcomes.get(&header.producer_id).copied().unwrap_or(TransactionOutcome::Open);
        let (producer, is_acknowledged) = producer_of(header);
        cells.extend(records.iter().rev().take(max - cells.len()).map(|(record, value_bytes)| {
            let (key, value) = key_and_value(lab, topic, record);
            RecordCell {
                offset: record.offset,
                leader_epoch: header.partition_leader_epoch,
                key,
                value,
                fate: header.is_transactional().then_some(outcome),
                timestamp_ms: record.timestamp,
                writer: producer.map(|pid| pid.0),
                confirmed: is_acknowledged,
                value_bytes: *value_bytes,
            }
        }));
    }
    cells.reverse();
    markers.reverse();
    (cells, markers)
}

/// The key and the value as text. A Streams application's records are decoded with its serdes.
fn key_and_value(lab: &Lab, topic: &str, record: &Record) -> (Option<String>, Option<String>) {
    match lab.activity.record_format(topic).and_then(|format| format.text(topic, record)) {
        Some((key, value)) => (key.map(|key| text(key.as_bytes())), value.map(|value| text(value.as_bytes()))),
        None => (record.key.as_deref().map(text), record.value.as_deref().map(text)),
    }
}

fn text(bytes: &[u8]) -> String {
    // A character has at most four bytes.
    String::from_utf8_lossy(&bytes[..bytes.len().min(4 * MAX_TEXT_CHARS)]).chars().take(MAX_TEXT_CHARS).collect()
}
