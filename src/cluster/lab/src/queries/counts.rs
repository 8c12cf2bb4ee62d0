//! The counts of records for each topic and reader, and the records behind a count.

use crate::{
    lab::Lab,
    machines::NodeKind,
    observers::{
        ledger::flow::{FailureKind, Flow, MAX_SAMPLES, Stored, Unprocessed, samples_of},
        ranges::Ranges,
    },
};
use ottla_records::Batches;
use ottla_view::{CountKind, CountRow, CountedRecord, Reader};
use ottla_world::Pid;

/// The number of bytes per read of a log.
const CHUNK_BYTES: u64 = 1 << 20;
const HARMS: [CountKind; 4] = [CountKind::Refused, CountKind::Waiting, CountKind::Lost, CountKind::Twice];

impl Lab {
    /// The counts for each reader of each topic that the lab's clients have sent to, and for the topic itself if nobody reads it.
    pub fn counts(&self) -> Vec<CountRow> {
        let mut rows = Vec::new();
        for (topic, flow) in self.user_flows() {
            let readers = flow.readers.keys().map(Some).chain(flow.readers.is_empty().then_some(None));
            // A deleted topic is shown only for what went wrong with it.
            let is_open = |row: &CountRow| HARMS.iter().any(|kind| row.counts[*kind] > 0);
            let all = readers.filter_map(|reader| self.count(topic, reader));
            rows.extend(all.filter(|row| !flow.is_gone() || is_open(row)));
        }
        rows.retain(|row| row.counts[CountKind::Sent] > 0 || row.reader.is_some());
        for row in &mut rows {
            row.warnings = self.warned_counts(&row.topic, row.reader.as_ref());
        }
        rows
    }

    /// The counts of a topic for one reader.
    pub fn count(&self, topic: &str, reader: Option<&Reader>) -> Option<CountRow> {
        self.ledger().count(self.world(), self.cluster(), topic, reader)
    }

    /// The longest time from a record's timestamp until a reader first processed it, in milliseconds.
    pub fn longest_delay_ms(&self, topic: &str, reader: &Reader) -> u64 {
        let logs = self.ledger().flow(topic).into_iter().flat_map(Flow::logs);
        logs.filter_map(|(_, stored)| Some(stored.readers.get(reader)?.longest_delay_ms)).max().unwrap_or(0)
    }

    /// The longest time that a counted record has waited in a producer, or is waiting now, in milliseconds.
    pub fn longest_wait_ms(&self) -> u64 {
        let waiting_ms = |pid: &Pid| {
            let since = ottla_shell::clients_of(self.world(), *pid)?.producer?.waiting_since()?;
            Some(self.now().millis_since(since))
        };
        let longest_ms =
            |flow: &Flow| flow.sends.senders.keys().filter_map(waiting_ms).fold(flow.sends.longest_wait_ms, u64::max);
        self.user_flows().map(|(_, flow)| longest_ms(flow)).max().unwrap_or(0)
    }

    fn user_flows(&self) -> impl Iterator<Item = (&str, &Flow)> {
        self.ledger().counted().filter(|(topic, _)| !self.is_internal_topic(topic))
    }

    /// Whether a topic has the state of Kafka itself, of Connect or of a registry.
    pub(crate) fn is_internal_topic(&self, topic: &str) -> bool {
        ottla_broker::is_internal_topic(topic) || self.activity.is_service_topic(topic)
    }

    /// The number of records that a reader has processed, and that a later leader's log lacks.
    pub fn processed_but_gone(&self, topic: &str, reader: &Reader) -> u64 {
        let logs = self.ledger().flow(topic).into_iter().flat_map(Flow::logs);
        logs.flat_map(|(_, stored)| &stored.gone)
            .map(|gone| gone.offsets.len() - gone.lost_for(Some(reader)).len())
            .sum()
    }

    /// The first records of a count whose contents the lab still has. Each partition gets an equal share of the list.
    pub fn counted_records(&self, topic: &str, reader: Option<&Reader>, kind: CountKind) -> Vec<CountedRecord> {
        let Some(flow) = self.ledger().flow(topic) else { return Vec::new() };
        let kind_of = |failure: &FailureKind| match failure {
            FailureKind::Refused(_) => CountKind::Refused,
            _ => CountKind::Lost,
        };
        let failures = flow.sends.failures.iter().filter(|failure| kind_of(&failure.kind) == kind);
        let mut records: Vec<_> = failures.flat_map(|failure| failure.samples.clone()).collect();
        let offsets = flow.partitions.iter().map(|(partition, stored)| {
            (*partition, counted_offsets(flow, stored, reader, kind, self.log_start_offset(topic, *partition)))
        });
        let offsets = Vec::from_iter(offsets.filter(|(_, offsets)| !offsets.is_empty()));
        for gone in flow.logs().flat_map(|(_, stored)| &stored.gone).filter(|_| kind == CountKind::Lost) {
            let lost = gone.lost_for(reader);
            let is_lost = |it: &&CountedRecord| it.place.is_some_and(|(_, at)| lost.contains(at));
            records.extend(gone.samples.iter().filter(is_lost).cloned());
        }
        for (index, (partition, wanted)) in offsets.iter().enumerate() {
            let share = MAX_SAMPLES.saturating_sub(records.len()).div_ceil(offsets.len() - index);
            records.extend(self.read_records(topic, *partition, wanted, share));
        }
        records.truncate(MAX_SAMPLES);
        records
    }

    pub(crate) fn log_start_offset(&self, topic: &str, partition: i32) -> i64 {
        let marks = crate::machines::metadata::leader_marks(self.world(), self.cluster(), topic, partition);
        marks.map_or(0, |marks| marks.log.log_start_offset())
    }

    /// Reads up to `limit` records from the running broker with the latest log.
    fn read_records(&self, topic: &str, partition: i32, offsets: &Ranges, limit: usize) -> Vec<CountedRecord> {
        let (world, cluster) = (self.world(), self.cluster());
        let replicas = cluster
            .ids(NodeKind::Broker)
            .filter_map(|id| Some((cluster.broker(world, id)?.replica_marks(topic, partition)?, cluster.host(id)?)));
        let Some((marks, host)) = replicas.max_by_key(|(marks, _)| (marks.leader_epoch, marks.is_leader)) else {
            return Vec::new();
        };
        let mut records = Vec::new();
        let mut wanted = offsets.within(marks.log.log_start_offset()..marks.log_end_offset);
        while let Some(first) = wanted.first().filter(|_| records.len() < limit) {
            let bytes = marks.log.read(world.disk(host), first, CHUNK_BYTES, marks.log_end_offset, true);
            for batch in Batches::new(bytes.unwrap_or_default()).map_while(Result::ok) {
                let own = wanted.remove(0..batch.header.next_offset());
                if !own.is_empty() && records.len() < limit {
                    let all = samples_of(&batch, Some((partition, batch.header.base_offset)));
                    records.extend(all.filter(|record| record.place.is_some_and(|(_, offset)| own.contains(offset))));
                }
            }
            if wanted.first() == Some(first) {
                break;
            }
        }
        records.truncate(limit);
        records
    }
}

fn counted_offsets(
    flow: &Flow,
    stored: &Stored,
    reader: Option<&Reader>,
    kind: CountKind,
    log_start_offset: i64,
) -> Ranges {
    let Unprocessed { lost, waiting } = flow.unprocessed(stored, reader, log_start_offset);
    let progress = reader.and_then(|reader| stored.readers.get(reader));
    let reads_committed = reader.and_then(|reader| flow.readers.get(reader)).is_some_and(|it| it.reads_committed);
    match (kind, progress) {
        (CountKind::Sent, _) => stored.records.clone(),
        (CountKind::Aborted, _) => stored.aborted.clone(),
        (CountKind::Waiting, _) => waiting,
        (CountKind::Lost, _) => lost,
        (CountKind::Processed, Some(progress)) => {
            stored.unread(reads_committed).within(progress.start..i64::MAX).without(&progress.outstanding)
        }
        (CountKind::Twice, Some(progress)) => progress.repeated.clone(),
        _ => Ranges::default(),
    }
}
