//! One reader's progress through one partition.
//!
//! It stores the offsets that the reader has not processed, so records that are processed once and in order take no memory.

use crate::observers::ranges::Ranges;
use ottla_client::flow::{Handling, Origin};
use ottla_world::{Pid, Time};
use std::ops::Range;

/// Older changes of position are forgotten, and with them the causes of what they skipped.
const MAX_JUMPS: usize = 64;
/// Further repeats are counted, but not explained.
const MAX_REPEATS: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Commit {
    pub(crate) at: Time,
    pub(crate) pid: Pid,
    pub(crate) offset: i64,
    /// Whether it came from a tool instead of a consumer.
    pub(crate) is_reset: bool,
    /// Whether a consumer has started at it. Later repeats are due to that consumer's missing commit.
    pub(crate) is_used: bool,
    /// Whether each commit of this consumer has named a record that it had read, instead of the next one.
    pub(crate) is_one_short: bool,
    /// Whether its offset is a position in a deleted topic with the same name.
    pub(crate) is_for_deleted_topic: bool,
}

/// Why a reader did not continue at the next offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum JumpKind {
    Position(Origin),
    /// The consumer's next record had a higher offset.
    Gap,
    /// The application dropped a record, in this way.
    Dropped(Handling),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Jump {
    pub(crate) at: Time,
    pub(crate) kind: JumpKind,
    /// `None` if the reader had not read the partition before.
    pub(crate) from: Option<i64>,
    pub(crate) to: i64,
    /// The consumer that continued at `to`, if one has.
    pub(crate) pid: Option<Pid>,
    /// The consumer that had got to `from`.
    pub(crate) previous: Option<Pid>,
    /// The latest commit before the jump.
    pub(crate) commit: Option<Commit>,
    /// Whether the reader took its position from a deleted topic with the same name, or lost it with that topic.
    pub(crate) is_after_recreation: bool,
}

/// How records came to be processed again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Repeat {
    /// They are in the log again, from this offset.
    Copy(i64),
    /// A log lost them before their acknowledgement, and their producer sent them again.
    Resent,
    /// The reader went back.
    Rewind(Jump),
    /// This consumer continued to work after another had taken over.
    Overlap(Pid),
    /// This consumer did its work again without reading the record again.
    Again(Pid),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Progress {
    /// The stored records that the reader has not processed.
    pub(crate) outstanding: Ranges,
    pub(super) processed: u64,
    pub(super) reads_committed: bool,
    /// Whether the reader read a deleted topic with the same name, and has yet to read this one.
    pub(super) predates_topic: bool,
    /// In a deleted topic, the offset up to which the holder has fetched records that it may still process.
    pub(super) held_until: i64,
    /// Whether the partition was added after the reader had started.
    pub(crate) is_in_new_partition: bool,
    /// The offset below which records do not count for the reader.
    pub(crate) start: i64,
    /// The offset at which the reader continues.
    pub(crate) cursor: Option<i64>,
    /// The consumer that last started to read the partition.
    pub(crate) holder: Option<Pid>,
    /// The offset at which it started.
    holder_start: i64,
    pub(crate) has_holder_exited: bool,
    pub(crate) commit: Option<Commit>,
    /// The latest commit request that has not been acknowledged. It may have taken effect anyway.
    pub(super) unconfirmed: Option<Commit>,
    /// The latest commit that covered the last record of a consumer that then exited.
    pub(crate) last_before_exit: Option<Commit>,
    /// The latest changes of its position.
    pub(crate) jumps: Vec<Jump>,
    /// The records that it has passed while it was reading, by the latest jump of each kind.
    pub(crate) passed: Vec<(Jump, Ranges)>,
    pub(crate) repeats: Vec<(Repeat, Ranges)>,
    pub(crate) repeated: Ranges,
    /// The records that it has also got at other offsets, which the log has lost.
    pub(super) resent: Ranges,
    /// The number of repeated records that are no longer in the log.
    pub(super) truncated_repeats: u64,
    /// The latest consumer that worked on the partition without holding it.
    intruder: Option<Pid>,
    /// The greatest age at which a record was first processed.
    pub(crate) longest_delay_ms: u64,
}

impl Progress {
    pub(super) fn new(outstanding: Ranges) -> Progress {
        Progress { outstanding, ..Progress::default() }
    }

    /// The consumer that reads the partition now.
    pub(crate) fn live_holder(&self) -> Option<Pid> {
        self.holder.filter(|_| !self.has_holder_exited)
    }

    /// The progress of the same reader in a topic that replaces this one. Its consumer continues there.
    pub(super) fn successor(&self) -> Progress {
        let Progress { reads_committed, holder, has_holder_exited, .. } = *self;
        Progress { reads_committed, holder, has_holder_exited, predates_topic: true, ..Progress::default() }
    }

    /// The offsets that the reader can still get to, in a log with the offsets `log`.
    pub(super) fn reachable(&self, log: Range<i64>, is_deleted: bool) -> Range<i64> {
        // A position from a deleted topic is reset if this one is still too short for it.
        let cursor = self.cursor.filter(|cursor| !self.predates_topic || *cursor <= log.end).unwrap_or(0);
        match self.live_holder() {
            _ if is_deleted => cursor..self.held_until.max(cursor),
            // A running consumer may still hold records that retention has deleted.
            Some(_) => cursor..i64::MAX,
            None => cursor.max(log.start)..i64::MAX,
        }
    }

    fn jump(&mut self, at: Time, kind: JumpKind, to: i64, pid: Option<Pid>) {
        let (from, commit) = (self.cursor.replace(to), self.commit);
        let is_after_recreation = match (kind, commit.filter(|commit| commit.offset == to)) {
            (JumpKind::Position(Origin::Committed), Some(commit)) => commit.is_for_deleted_topic,
            (JumpKind::Position(Origin::Seek) | JumpKind::Dropped(_), _) => false,
            (JumpKind::Gap, _) => self.predates_topic && from.is_none(),
            (JumpKind::Position(_), _) => self.predates_topic,
        };
        let jump = Jump { at, kind, from, to, pid, previous: self.holder, commit, is_after_recreation };
        let skipped = self.outstanding.within(from.unwrap_or(0)..to);
        if !matches!(kind, JumpKind::Position(_)) && !is_after_recreation {
            match self.passed.iter_mut().find(|(known, _)| known.kind == kind) {
                _ if skipped.is_empty() => {}
                Some((latest, offsets)) => {
                    *latest = jump;
                    offsets.add(&skipped);
                }
                None => self.passed.push((jump, skipped)),
            }
        } else if is_after_recreation || !skipped.is_empty() || from.is_some_and(|from| to < from) {
            if self.jumps.len() == MAX_JUMPS {
                self.jumps.remove(0);
            }
            self.jumps.push(jump);
        }
    }

    pub(super) fn position(&mut self, at: Time, pid: Pid, offset: i64, origin: Origin) {
        // The group's position moved when its consumer exited, and this one continues there.
        if let Some(last) = self.jumps.last_mut().filter(|last| last.pid.is_none() && last.to == offset) {
            (last.pid, last.at) = (Some(pid), at);
        }
        if origin == Origin::Committed && self.commit.is_none_or(|commit| commit.offset != offset) {
            self.commit = self.unconfirmed.take_if(|commit| commit.offset == offset).or(self.commit);
        }
        self.jump(at, JumpKind::Position(origin), offset, Some(pid));
        if let Some(commit) = self.commit.as_mut().filter(|_| origin == Origin::Committed) {
            commit.is_used = true;
        }
        (self.holder, self.holder_start, self.has_holder_exited) = (Some(pid), offset, false);
    }

    pub(super) fn committed(&mut self, mut commit: Commit) {
        // A later commit can also be one behind because it was asynchronous, but then the first is past the start.
        let earlier = self.commit.filter(|earlier| earlier.pid == commit.pid);
        commit.is_one_short = self.cursor.is_some_and(|cursor| commit.offset < cursor)
            && earlier
                .map_or(self.holder == Some(commit.pid) && commit.offset == self.holder_start, |it| it.is_one_short);
        let is_repeated = self.commit.is_some_and(|it| it.is_for_deleted_topic && it.offset == commit.offset);
        commit.is_for_deleted_topic = self.predates_topic && !commit.is_reset && (self.cursor.is_none() || is_repeated);
        self.commit = Some(commit);
        self.unconfirmed.take_if(|sent| sent.offset == commit.offset);
        if self.live_holder().is_none() {
            self.jump(commit.at, JumpKind::Position(Origin::Committed), commit.offset, None);
        }
    }

    /// Without a consumer, the group continues at its committed offset.
    pub(super) fn holder_exited(&mut self, at: Time) {
        (self.has_holder_exited, self.held_until) = (true, 0);
        let is_last = |commit: &Commit| Some(commit.pid) == self.holder && Some(commit.offset) == self.cursor;
        self.last_before_exit =
            self.commit.filter(is_last).filter(|it| it.offset > self.holder_start).or(self.last_before_exit);
        // An offset that was out of range still is.
        let is_stale = |commit: &Commit| {
            self.jumps
                .last()
                .is_some_and(|last| last.kind == JumpKind::Position(Origin::OutOfRange) && last.commit == Some(*commit))
        };
        if let Some(commit) = self.commit.filter(|commit| !is_stale(commit)) {
            self.jump(at, JumpKind::Position(Origin::Committed), commit.offset, None);
        }
    }

    /// Moves the cursor past records that a consumer has got.
    pub(super) fn advance(&mut self, at: Time, pid: Pid, offsets: &Range<i64>, handling: Handling) {
        if self.holder.is_some_and(|holder| holder != pid) {
            self.intruder = Some(pid);
            return;
        }
        // The application can still have a record when its consumer's position is reset.
        if offsets.end <= self.holder_start && handling.is_done() && !self.predates_topic {
            return;
        }
        if self.cursor.or(self.predates_topic.then_some(0)).is_some_and(|cursor| cursor < offsets.start) {
            self.jump(at, JumpKind::Gap, offsets.start, Some(pid));
        }
        self.predates_topic = false;
        if !handling.is_done() {
            self.jump(at, JumpKind::Dropped(handling), offsets.end, Some(pid));
        }
        (self.cursor, self.holder) = (Some(offsets.end), Some(pid));
    }

    /// Counts stored records as processed. `copy` is the offset at which they were read, if that is not their own.
    pub(super) fn process(&mut self, pid: Pid, offsets: Range<i64>, handling: Handling, copy: Option<i64>) {
        let new = self.outstanding.remove(offsets.clone());
        self.processed += new.len();
        if handling == Handling::DoneOnce || new.len() == offsets.end.abs_diff(offsets.start) {
            return;
        }
        let again = Ranges::from(offsets).without(&new).without(&self.repeated);
        let Some(first) = again.first() else { return };
        self.repeated.add(&again);
        let rewind = || self.jumps.iter().rfind(|jump| (jump.to..jump.from.unwrap_or(0)).contains(&first));
        let repeat = (copy.map(Repeat::Copy).or(self.resent.contains(first).then_some(Repeat::Resent)))
            .or_else(|| rewind().copied().map(Repeat::Rewind))
            .or(self.intruder.map(Repeat::Overlap))
            .unwrap_or(Repeat::Again(pid));
        let has_room = self.repeats.len() < MAX_REPEATS;
        match self.repeats.iter_mut().rfind(|(known, _)| *known == repeat) {
            Some((_, offsets)) => offsets.add(&again),
            None if has_room => self.repeats.push((repeat, again)),
            None => {}
        }
    }

    /// Forgets the offsets from `end` on, which other records will get.
    pub(super) fn truncate(&mut self, end: i64) {
        self.outstanding.remove(end..i64::MAX);
        self.resent.remove(end..i64::MAX);
        self.passed.iter_mut().for_each(|(_, offsets)| drop(offsets.remove(end..i64::MAX)));
        self.truncated_repeats += self.repeated.remove(end..i64::MAX).len();
    }
}
