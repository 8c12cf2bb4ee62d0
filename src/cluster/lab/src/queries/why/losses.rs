//! Explains the records that a reader will never get: those that no log has, and those that it has skipped.

use super::{CLIENTS, chain::Chain, event_log::has_change, records::partition_name, verdict::Verdict};
use crate::{
    messages::msg,
    observers::{
        activity::{PartitionKey, SegmentDeletionReason},
        ledger::flow::{Failure, FailureKind, Jump, JumpKind, Progress, Stored},
        ranges::Ranges,
    },
};
use ottla_causes::Client;
use ottla_client::flow::{Handling, Origin};
use ottla_collections::StableSort;
use ottla_view::{Change, ClientEvent, Diagnosis, EventKind, Reader};
use ottla_world::{Pid, Time};
use std::ops::Range;

/// A timestamp that is this much older than its record is taken for a mistake.
const OLD_TIMESTAMP_MS: i64 = 365 * 86_400_000;
/// A fault that begins this soon after a send can still stop it.
const TRANSIT_US: u64 = 1_000_000;

pub(super) fn is_by_duration(policy: &str) -> bool {
    policy.starts_with("by_duration:")
}

impl<'a> Chain<'a> {
    pub(super) fn explain_losses(&mut self, topic: &str, reader: Option<&Reader>) {
        let Some(flow) = self.lab.ledger().flow(topic) else { return };
        for failure in flow.sends.failures.iter().filter(|it| !matches!(it.kind, FailureKind::Refused(_))) {
            let is_buffered = matches!(failure.kind, FailureKind::Buffered);
            let processed = if is_buffered { flow.processed_in_producer(reader, failure.pid) } else { 0 };
            if let records @ 1.. = failure.records.saturating_sub(processed) {
                self.explain_records(records, failure.at, |chain| chain.explain_vanished(topic, failure));
            }
        }
        for (partition, stored) in flow.logs() {
            let key = (topic.to_owned(), partition);
            for gone in stored.gone.iter().filter(|gone| !gone.lost_for(reader).is_empty()) {
                self.explain_records(gone.lost_for(reader).len(), self.lab.now(), |chain| {
                    chain.explain_loss(&key, gone.details)
                });
            }
            let mut lost = flow.unprocessed(stored, reader, self.lab.log_start_offset(topic, partition)).lost;
            let progress = reader.and_then(|reader| stored.readers.get(reader));
            if let Some(progress) = progress {
                lost = self.explain_skips(&key, stored, progress, lost);
            }
            let passed = 0..progress.and_then(|progress| progress.cursor).unwrap_or(0);
            for gone in &stored.gone {
                let reused = [&gone.offsets, &gone.withdrawn].map(|it| lost.take(&it.within(passed.clone())).len());
                let reused = reused.iter().sum();
                if reused > 0 {
                    self.explain_records(reused, self.lab.now(), |chain| {
                        Some(chain.explain_loss(&key, gone.details)?.detail(msg!(cause_offsets_reused)))
                    });
                }
            }
            self.explain_deletions(&key, stored, lost, self.lab.now());
        }
    }

    /// Explains the lost records that a reader has jumped over, and returns the others.
    fn explain_skips(&mut self, key: &PartitionKey, stored: &Stored, progress: &Progress, mut lost: Ranges) -> Ranges {
        let passed = progress.passed.iter().map(|(jump, offsets)| (jump, offsets.clone()));
        let jumps = progress.jumps.iter().rev();
        let forward = jumps.clone().map(|jump| (jump, Ranges::from(jump.from.unwrap_or(0)..jump.to)));
        // After a truncation, new records get offsets below a position. Its reset skips them although it goes back.
        let resets = jumps.filter(|jump| jump.kind == JumpKind::Position(Origin::OutOfRange));
        for (jump, offsets) in passed.chain(forward).chain(resets.map(|jump| (jump, Ranges::from(0..jump.to)))) {
            let skipped = lost.take(&offsets);
            if skipped.is_empty() {
                continue;
            }
            if self.resets_to_log_start(jump, self.lab.log_start_offset(&key.0, key.1)) {
                self.add_jump(key, jump);
                self.explain_deletions(key, stored, skipped, jump.at);
            } else {
                self.explain_records(skipped.len(), jump.at, |chain| {
                    let verdict = chain.explain_skip(key, jump, progress.is_in_new_partition);
                    verdict.or_else(|| Some(chain.explain_deleted_topic(&key.0, stored.deleted_at?)))
                });
            }
        }
        lost
    }

    fn explain_deleted_topic(&mut self, topic: &str, at: Time) -> Verdict {
        // With ZooKeeper, the controller reports a deletion only when it has ended.
        let [created, deleted] = [Change::TopicCreated, Change::TopicDeleted].map(|change| change(topic.to_owned()));
        let latest = self.log.newest(at.as_micros(), |it| {
            has_change(&it.what, &deleted) || has_change(&it.what, &created) && it.at_us < at.as_micros()
        });
        if let Some(line) = latest.filter(|line| has_change(&line.what, &deleted)) {
            self.add_event(line);
        }
        Verdict::new(Diagnosis::TopicDeleted)
    }

    pub(super) fn is_recreated(&self, topic: &str) -> bool {
        self.lab.ledger().flow(topic).is_some_and(|flow| flow.logs().any(|(_, stored)| stored.deleted_at.is_some()))
    }

    pub(super) fn add_recreation(&mut self, topic: &str, until: Time) {
        for change in [Change::TopicDeleted, Change::TopicCreated].map(|change| change(topic.to_owned())) {
            self.add_newest(until.as_micros(), |kind| has_change(kind, &change));
        }
    }

    /// Explains a position that comes from a deleted topic with the same name.
    fn explain_recreation(&mut self, key: &PartitionKey, jump: &Jump) -> Verdict {
        self.add_recreation(&key.0, jump.at);
        self.add_jump(key, jump);
        let is_reset = matches!(jump.kind, JumpKind::Position(Origin::OutOfRange | Origin::NoCommit));
        let detail = match self.reset_policy(jump).filter(|_| is_reset) {
            Some(policy) => msg!(cause_reset_policy, policy),
            None => msg!(cause_kept_position).to_owned(),
        };
        Verdict::new(Diagnosis::TopicRecreated).detail(detail)
    }

    /// The `auto.offset.reset` of the consumer that continued after a jump.
    pub(super) fn reset_policy(&self, jump: &Jump) -> Option<&'a str> {
        self.lab.consumer_setting(jump.pid?, "auto.offset.reset")
    }

    /// Whether `auto.offset.reset` skipped only records that have been deleted.
    fn resets_to_log_start(&self, jump: &Jump, log_start_offset: i64) -> bool {
        let skips_nothing =
            |policy: &str| policy == "earliest" || is_by_duration(policy) && jump.to <= log_start_offset;
        matches!(jump.kind, JumpKind::Position(Origin::OutOfRange | Origin::NoCommit))
            && self.reset_policy(jump).is_some_and(skips_nothing)
    }

    fn explain_vanished(&mut self, topic: &str, failure: &Failure) -> Option<Verdict> {
        let FailureKind::Unconfirmed(bytes) = failure.kind else {
            self.add_exit_or_pause(failure.pid);
            return Some(Verdict::new(Diagnosis::ProducerExited));
        };
        if let Some(limit) = self.size_limit(topic).filter(|limit| bytes > *limit) {
            let verdict = self.verdict_for(failure.pid, Diagnosis::SilentRejection);
            return Some(verdict.example(msg!(cause_batch_size, bytes, limit)));
        }
        let leader = self.state_at(&(topic.to_owned(), failure.partition?), failure.at).and_then(|state| state.leader);
        let at_us = failure.at.as_micros();
        if let Some(line) =
            leader.and_then(|leader| self.log.unreachable_cause(leader, CLIENTS, at_us, at_us + TRANSIT_US))
        {
            self.add_event(line);
        }
        Some(self.verdict_for(failure.pid, Diagnosis::AcksZero))
    }

    /// Adds where a consumer continued, and the commit that it went by.
    pub(super) fn add_jump(&mut self, key: &PartitionKey, jump: &Jump) {
        let name = partition_name(key);
        if let Some(pid) = jump.pid {
            self.add_client_event(jump.at, None, pid, ClientEvent::StartedConsuming, (&name, jump.to));
        }
        if let Some(commit) = jump.commit.filter(|commit| commit.offset == jump.to) {
            self.add_client_event(commit.at, None, commit.pid, ClientEvent::Committed, (&name, commit.offset));
        }
    }

    /// `is_new` says whether the partition was added after the reader had started.
    fn explain_skip(&mut self, key: &PartitionKey, jump: &Jump, is_new: bool) -> Option<Verdict> {
        let origin = match jump.kind {
            _ if jump.is_after_recreation => return Some(self.explain_recreation(key, jump)),
            JumpKind::Dropped(Handling::GivenUp(attempts)) => {
                return Some(Verdict::new(Diagnosis::AttemptsExhausted).detail(msg!(cause_attempts, attempts)));
            }
            JumpKind::Dropped(_) => return Some(Verdict::new(Diagnosis::SkippedAsMalformed)),
            JumpKind::Gap => return self.is_compacted(&key.0).then(|| Verdict::new(Diagnosis::Compacted)),
            JumpKind::Position(origin) => origin,
        };
        self.add_jump(key, jump);
        match origin {
            Origin::OutOfRange | Origin::NoCommit => self.explain_reset(key, jump, is_new),
            Origin::Committed => {
                // A commit for another offset is not the one that the consumer went by.
                let commit = jump.commit.filter(|commit| commit.offset == jump.to)?;
                if commit.is_reset {
                    return Some(Verdict::new(Diagnosis::OffsetsReset).detail(msg!(cause_moved_forward)));
                }
                self.add_exit_or_pause(commit.pid);
                let is_on_timer = self.client_of(commit.pid) == Client::Librdkafka
                    && self.lab.consumer_setting(commit.pid, "enable.auto.commit") == Some("true");
                let diagnosis = if is_on_timer { Diagnosis::StoredEarly } else { Diagnosis::CommittedEarly };
                Some(self.verdict_for(commit.pid, diagnosis))
            }
            Origin::Seek => Some(Verdict::new(Diagnosis::Seek).detail(msg!(cause_moved_forward))),
            Origin::Truncation => None,
        }
    }

    /// Explains why `auto.offset.reset` applied, and skipped records.
    fn explain_reset(&mut self, key: &PartitionKey, jump: &Jump, is_new: bool) -> Option<Verdict> {
        let (pid, policy) = (jump.pid?, self.reset_policy(jump).filter(|it| *it == "latest" || is_by_duration(it))?);
        let verdict = if jump.kind == JumpKind::Position(Origin::OutOfRange) {
            self.add_deletion(key, None);
            self.verdict_for(pid, Diagnosis::OutOfRange)
        } else if jump.commit.is_some() {
            self.explain_missing_offset(jump)
        } else if jump.from.is_some() {
            if let Some(previous) = jump.previous {
                self.add_exit_or_pause(previous);
            }
            self.verdict_for(pid, Diagnosis::NeverCommitted)
        } else if is_new {
            self.verdict_for(pid, Diagnosis::NewPartition)
        } else if let Some(group) = self.earlier_group(key, pid) {
            Verdict::new(Diagnosis::NewGroupId).detail(msg!(cause_earlier_group, group))
        } else {
            self.verdict_for(pid, Diagnosis::StartedAtEnd)
        };
        Some(verdict.detail(msg!(cause_reset_policy, policy)))
    }

    /// The other group in which an earlier run of this consumer's program read a partition, if the program chooses its group itself.
    fn earlier_group(&self, key: &PartitionKey, pid: Pid) -> Option<String> {
        let line = |pid: Pid| Some(&self.lab.activity.commands().iter().rfind(|command| command.pid == pid)?.line);
        let (own, own_group) = (line(pid)?, self.lab.consumer_setting(pid, "group.id")?);
        self.lab.ledger().flow(&key.0)?.partitions.get(&key.1)?.readers.iter().find_map(|(reader, progress)| {
            let (Reader::Group(group), Some(earlier)) = (reader, progress.holder) else { return None };
            let is_same_program = line(earlier)?.split(' ').take(2).eq(own.split(' ').take(2));
            let is_restart = is_same_program && earlier < pid && progress.has_holder_exited;
            (is_restart && group != own_group && !own.contains(own_group)).then(|| group.clone())
        })
    }

    /// Adds the latest deletion of segments, or the one that moved the log start offset to `end`.
    fn add_deletion(&mut self, key: &PartitionKey, end: Option<i64>) {
        self.add_newest(u64::MAX, |kind| {
            let EventKind::SegmentsDeleted { topic, partition, log_start_offset, .. } = kind else { return false };
            (topic, partition) == (&key.0, &key.1) && end.is_none_or(|end| end == *log_start_offset)
        });
    }

    /// Explains each offset by the first deletion that moved the log start offset past it.
    fn explain_deletions(&mut self, key: &PartitionKey, stored: &Stored, mut offsets: Ranges, at: Time) {
        if offsets.is_empty() {
            return;
        }
        if let Some(deleted_at) = stored.deleted_at {
            return self
                .explain_records(offsets.len(), at, |chain| Some(chain.explain_deleted_topic(&key.0, deleted_at)));
        }
        // A deleted topic of the same name had the same offsets.
        let created = Change::TopicCreated(key.0.clone());
        let since_us = self.log.newest(u64::MAX, |line| has_change(&line.what, &created)).map_or(0, |line| line.at_us);
        let is_own = |topic: &String, partition: i32, at: Time| {
            (topic, partition) == (&key.0, key.1) && at.as_micros() >= since_us
        };
        let history = self.lab.activity.record_history();
        let expired = history.deleted_segments().iter().filter(|it| it.by != SegmentDeletionReason::LogStart);
        let expired = expired.filter(|it| is_own(&it.topic, it.partition, it.at));
        let requested = history.deletions().iter().filter(|it| is_own(&it.topic, it.partition, it.at));
        let mut deletions = Vec::from_iter(expired.map(|it| (it.at, it.log_start_offset, it.by)));
        deletions.extend(requested.map(|it| (it.at, it.low_watermark, SegmentDeletionReason::LogStart)));
        deletions.stable_sort_by_key(|(at, ..)| *at);
        let mut start = 0;
        for (_, end, reason) in deletions {
            let records = offsets.remove(0..end).len();
            if records > 0 {
                self.explain_records(records, at, |chain| Some(chain.explain_deletion(key, start..end, reason)));
            }
            start = start.max(end);
        }
        if !offsets.is_empty() {
            self.explain_records(offsets.len(), at, |_| None);
        }
    }

    fn explain_deletion(&mut self, key: &PartitionKey, offsets: Range<i64>, by: SegmentDeletionReason) -> Verdict {
        self.add_deletion(key, Some(offsets.end));
        let now_ms = self.lab.world().wall_ms(self.lab.cluster().laptop());
        let old = self.lab.activity.record_history().written().iter().find(|it| {
            (&it.topic, it.partition) == (&key.0, key.1)
                && offsets.contains(&it.offset)
                && now_ms - it.timestamp_ms > OLD_TIMESTAMP_MS
        });
        match (by, old) {
            (SegmentDeletionReason::Time, Some(old)) => {
                Verdict::new(Diagnosis::OldTimestamps).example(msg!(cause_timestamp, timestamp = old.timestamp_ms))
            }
            (SegmentDeletionReason::Time, None) => Verdict::new(Diagnosis::RetentionTime),
            (SegmentDeletionReason::Size, _) => Verdict::new(Diagnosis::RetentionSize),
            (SegmentDeletionReason::LogStart, _) => Verdict::new(Diagnosis::DeletedOnRequest),
        }
    }
}
