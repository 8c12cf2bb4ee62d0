//! Warns of harm that no count shows: a key in two partitions, and received records whose processing may have failed.

use super::{chain::Chain, records::partition_name, repeats::CLEAN_EXITS, verdict::Verdict};
use crate::{
    lab::Lab,
    messages::msg,
    observers::{
        activity::{Behavior, SentRecord},
        ledger::flow::Commit,
    },
};
use ottla_collections::OrderedMap;
use ottla_shell::{Partitioner, python::OffsetMarked};
use ottla_view::{ClientEvent, CountKind, Diagnosis, Reader};
use ottla_world::{Pid, Time};

/// A record that is in the partition to which its producer hashes its key.
#[derive(Clone, Copy)]
struct Hashed<'a> {
    pid: Pid,
    /// `None` for Java's.
    partitioner: Option<Partitioner>,
    record: &'a SentRecord,
}

impl Lab {
    /// The counts of a row for which Why? has one of these warnings.
    pub(crate) fn warned_counts(&self, topic: &str, reader: Option<&Reader>) -> Vec<CountKind> {
        let has_doubt = reader.is_some_and(|reader| {
            !self.offset_gaps(topic, reader).is_empty() || !self.commits_before_failures(topic, reader).is_empty()
        });
        let warnings = [(CountKind::Sent, self.split_key(topic).is_some()), (CountKind::Processed, has_doubt)];
        warnings.into_iter().filter_map(|(kind, is_warned)| is_warned.then_some(kind)).collect()
    }

    /// Two of the producers' first records that have the same key, and that their partitioners have separated.
    fn split_key(&self, topic: &str) -> Option<[Hashed<'_>; 2]> {
        let produces = |behavior: &Behavior| behavior.producer.as_ref().is_some_and(|it| it.topics.contains(topic));
        let producers = Vec::from_iter(self.activity.behaviors().filter(|(_, behavior)| produces(behavior)));
        if producers.array_windows().all(|[(_, a), (_, b)]| a.partitioner == b.partitioner) {
            return None;
        }
        let partitions = u32::try_from(self.metadata()?.topic(topic)?.partitions.len()).ok()?;
        let mut first_by_key: OrderedMap<&str, Hashed<'_>> = OrderedMap::new();
        for (pid, behavior) in producers {
            let hash = behavior.partitioner.unwrap_or(Partitioner::Murmur2Random);
            for record in behavior.sent.iter().filter(|record| record.topic == topic) {
                let Some(key) = record.key.as_deref() else { continue };
                if hash.partition(Some(key.as_bytes()), partitions) != Some(record.partition.cast_unsigned()) {
                    continue;
                }
                let hashed = Hashed { pid, partitioner: behavior.partitioner, record };
                let first = *first_by_key.entry(key).or_insert(hashed);
                if first.record.partition != record.partition {
                    return Some([first, hashed]);
                }
            }
        }
        None
    }

    /// The first gap of each program that marks most records one by one. One that marks whole batches leaves out more.
    fn offset_gaps(&self, topic: &str, reader: &Reader) -> Vec<(Pid, &(Time, OffsetMarked))> {
        let Reader::Group(group) = reader else { return Vec::new() };
        let marking =
            self.activity.behaviors().filter(|(_, behavior)| behavior.marks.passed_over < behavior.marks.count);
        let gaps = marking.filter_map(|(pid, behavior)| Some((pid, behavior.marks.first_gap.as_ref()?)));
        gaps.filter(|(pid, (_, mark))| {
            mark.position.topic == topic && self.consumer_setting(*pid, "group.id") == Some(group)
        })
        .collect()
    }

    /// The automatic commits that covered the last record of a consumer that then failed, with their partitions.
    fn commits_before_failures(&self, topic: &str, reader: &Reader) -> Vec<(i32, Commit)> {
        let is_unseen = |flow: &&crate::observers::ledger::flow::Flow| {
            flow.readers.get(reader).is_some_and(|it| !it.sees_processing)
        };
        let partitions = self.ledger().flow(topic).filter(is_unseen).into_iter().flat_map(|flow| &flow.partitions);
        let commits = partitions
            .filter_map(|(partition, stored)| Some((*partition, stored.readers.get(reader)?.last_before_exit?)));
        let has_failed = |pid: Pid| self.exit_of(pid).is_some_and(|(_, code)| !CLEAN_EXITS.contains(&code));
        let is_automatic = |pid: Pid| self.consumer_setting(pid, "enable.auto.commit") != Some("false");
        commits.filter(|(_, commit)| has_failed(commit.pid) && is_automatic(commit.pid)).collect()
    }
}

impl Chain<'_> {
    pub(super) fn warn_of_split_key(&mut self, topic: &str) {
        let Some(pair) = self.lab.split_key(topic) else { return };
        let [first_hash, second_hash] =
            pair.map(|it| msg!(cause_hash, partitioner = it.partitioner.map_or("java", Partitioner::name)));
        let [first, second] = pair.map(|it| it.record.partition);
        let key = pair[0].record.key.as_deref().unwrap_or_default();
        for Hashed { pid, .. } in pair {
            self.add_start(pid);
        }
        let verdict = Verdict::new(Diagnosis::SplitKey).for_client(ottla_causes::Client::Librdkafka);
        self.conclude(0, verdict.detail(msg!(cause_split_key, key, first, first_hash, second, second_hash)));
    }

    /// The lab sees only that these records were received.
    pub(super) fn warn_of_unfinished_work(&mut self, topic: &str, reader: &Reader) {
        for (partition, commit) in self.lab.commits_before_failures(topic, reader) {
            let partition = partition_name(&(topic.to_owned(), partition));
            self.add_client_event(commit.at, None, commit.pid, ClientEvent::Committed, (&partition, commit.offset));
            self.add_exit_or_pause(commit.pid);
            let record = msg!(cause_last_received, partition, offset = commit.offset - 1);
            self.conclude(0, self.verdict_for(commit.pid, Diagnosis::FailedAfterCommit).example(record));
        }
        for (_, (_, OffsetMarked { position, first_offset, .. })) in self.lab.offset_gaps(topic, reader) {
            let partition = partition_name(&(topic.to_owned(), position.partition));
            let gap = msg!(cause_passed_over, partition, offset = first_offset, next = position.offset);
            self.conclude(0, Verdict::new(Diagnosis::PassedOver).example(gap));
        }
    }
}
