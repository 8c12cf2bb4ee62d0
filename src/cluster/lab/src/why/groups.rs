//! Explains why consumers are idle, lagging, removed from their group or receiving records again. Partition ownership
//! comes from the members' own requests.

use super::chain::Chain;
use crate::{
    activity::{AssignmentSpan, MemberEvent, Place},
    protocol::{Change, ClientEvent, EventKind, EventLine, MissedDeadline, OffsetHistory, OffsetsAt},
    views,
};
use ottla_world::{Pid, ProcessState, Time};

/// The window for measuring rates, in microseconds.
const SPEED_US: u64 = 10_000_000;
const SECOND_US: u64 = 1_000_000;

impl<'a> Chain<'a> {
    /// Explains a member without partitions in a group that has more members than partitions.
    pub(super) fn idle(&mut self, pid: Pid) -> Option<()> {
        let activity = &self.lab.activity;
        let member = activity.members().get(pid)?;
        let consumer = ottla_shell::clients_of(&self.lab.world, pid)?.consumer?;
        let (image, group) = (views::metadata(self.lab)?, member.group.clone());
        let topics = consumer.topics();
        let partitions: usize =
            topics.iter().filter_map(|name| image.topic(name)).map(|topic| topic.partitions.len()).sum();
        let coordinated = activity.coordinated(&self.lab.world, &self.lab.cluster);
        let members = coordinated.get(&group)?.group.members.len();
        if !member.held.is_empty() || members <= partitions {
            return None;
        }
        if let Some(line) = self.shared(&group) {
            self.add_event(line);
        }
        self.started(pid);
        self.instead = Self::has_for_all(topics.len(), members);
        for name in topics {
            let made = Change::TopicCreated(name.to_owned());
            let is_it =
                |what: &EventKind| matches!(what, EventKind::Decided { changes, .. } if changes.contains(&made));
            if let Some(line) = self.past.newest(u64::MAX, |line| is_it(&line.what)) {
                self.about = Some((name.to_owned(), 0));
                self.add_event(line);
            }
        }
        Some(())
    }

    /// The group's last rebalance.
    fn shared(&self, group: &str) -> Option<&'a EventLine> {
        self.past.newest(u64::MAX, |line| matches!(&line.what, EventKind::Rebalanced { group: of, .. } if of == group))
    }

    fn started(&mut self, pid: Pid) {
        if let Some(command) = self.lab.activity.commands().iter().rev().find(|command| command.pid == pid) {
            self.note(command.at, None, pid, ClientEvent::Started, ("", 0));
        }
    }

    /// Explains a rebalance: a member joined, left or was removed.
    pub(super) fn explain_rebalance(&mut self, group: &str) -> Option<()> {
        let members = self.lab.activity.members();
        let line = self.shared(group)?;
        if let Some(late) = line.because.and_then(|id| self.past.line(id)) {
            self.add_event(line);
            // Brokers cannot see why a real client joined, left or fell silent.
            return self.is_late(late).or(self.lab.activity.has_outside_members(group).then_some(()));
        }
        let mut rounds = members.generations().iter().rev().filter(|one| one.group == group);
        let (newest, before) = (rounds.next()?, rounds.next().map_or(Time::ZERO, |one| one.at));
        let steps = || members.steps().iter().filter(|step| step.group == group);
        let is_first = |pid: Pid, at: Time| {
            steps().all(|step| step.pid != pid || step.at >= at || !matches!(step.what, MemberEvent::Joined { .. }))
        };
        let moved =
            steps().rev().filter(|step| step.at > before && step.at <= newest.at).find_map(|step| match step.what {
                MemberEvent::Left | MemberEvent::Ended(_) => Some((step.pid, false)),
                MemberEvent::Joined { .. } if is_first(step.pid, step.at) => Some((step.pid, true)),
                _ => None,
            });
        // The member that triggered the rebalance joined in the same generation as the others.
        let came = steps().filter(|step| step.at >= newest.at).find_map(|step| match step.what {
            MemberEvent::Joined { generation, .. } if generation == newest.number && is_first(step.pid, step.at) => {
                Some((step.pid, true))
            }
            _ => None,
        });
        let (pid, has_come) = moved.or(came)?;
        self.add_event(line);
        if has_come {
            self.started(pid)
        } else {
            self.gone(pid)
        }
        Some(())
    }

    /// The member's most recent timeout event up to `until_us`.
    pub(super) fn late(&self, pid: Pid, until_us: u64) -> Option<&'a EventLine> {
        let members = self.lab.activity.members();
        let is_it = |what: &EventKind| matches!(what, EventKind::MemberLate { member, .. } if members.called(member) == Some(pid));
        self.past.newest(until_us, |line| is_it(&line.what))
    }

    pub(super) fn explain_member_removal(&mut self, pid: Pid) -> Option<()> {
        let late = self.late(pid, u64::MAX)?;
        self.is_late(late)
    }

    /// Explains a member's missed heartbeat, poll or rebalance deadline.
    pub(super) fn is_late(&mut self, late: &'a EventLine) -> Option<()> {
        let EventKind::MemberLate { group, member, missed, allowed_ms } = &late.what else { return None };
        self.add_event(late);
        let pid = self.lab.activity.members().called(member)?;
        let since_us = late.at_us.saturating_sub(allowed_ms * 1000);
        if *missed == MissedDeadline::Poll {
            let allowed = i64::try_from(*allowed_ms).unwrap_or(i64::MAX);
            self.note(Time::from_micros(since_us), None, pid, ClientEvent::Polled, (group, allowed));
            return Some(());
        }
        let ended = self.ended(pid).filter(|(at, _)| at.as_micros() <= late.at_us);
        if ended.is_some() || self.is_stopped(pid) {
            self.gone(pid);
        } else if let Some(line) = self.past.silence(late.node.unwrap_or(0), 0, since_us, late.at_us) {
            self.add_event(line);
        }
        Some(())
    }

    fn ended(&self, pid: Pid) -> Option<(Time, u8)> {
        self.lab.activity.commands().iter().rev().find(|command| command.pid == pid)?.ended
    }

    fn is_stopped(&self, pid: Pid) -> bool {
        self.lab.world.process_info(pid).is_some_and(|info| info.state == ProcessState::Stopped)
    }

    /// Explains why a consumer lost its partition by `until_us`: it timed out or exited.
    fn left(&mut self, pid: Pid, until_us: u64) -> Option<()> {
        if let Some(late) = self.late(pid, until_us) {
            return self.is_late(late);
        }
        self.gone(pid);
        Some(())
    }

    /// Adds that a program was killed, has exited or is paused.
    fn gone(&mut self, pid: Pid) {
        let kill = self
            .past
            .newest(u64::MAX, |line| matches!(&line.what, EventKind::Fault(fault) if fault.pid == Some(pid.0)));
        match (self.ended(pid), kill) {
            (_, Some(line)) => self.add_event(line),
            (Some((at, code)), None) => self.note(at, None, pid, ClientEvent::Ended, ("", code.into())),
            (None, None) if self.is_stopped(pid) => {
                let heard = self.lab.activity.members().get(pid).and_then(|member| member.heartbeat);
                self.note(heard.unwrap_or(self.lab.now()), None, pid, ClientEvent::Stopped, ("", 0));
            }
            (None, None) => {}
        }
    }

    /// Explains consumer lag: nothing is consuming the partition, or its consumer is too slow.
    pub(super) fn behind(&mut self, group: &str) -> Option<()> {
        let past = self.lab.activity.offsets_past(group);
        let lag = |past: &OffsetHistory| past.points.last().map_or(0, |(_, offsets)| offsets.end - done(offsets));
        let worst = past.iter().filter(|past| lag(past) > 0).max_by_key(|past| lag(past))?;
        let place: Place = (worst.topic.clone(), worst.partition);
        let holds = self.lab.activity.members().holds().iter().rev();
        let mut holds =
            holds.filter(|hold| hold.group == group && (&hold.topic, hold.partition) == (&place.0, place.1));
        let hold = holds.next()?;
        if hold.to.is_some() || self.is_stopped(hold.pid) {
            return self.left(hold.pid, u64::MAX);
        }
        let image = views::metadata(self.lab)?;
        let state = image.partition(&place.0, place.1)?;
        if !state.has_leader() {
            return self.leaderless(&place);
        }
        if let Some(line) = self.past.silence(state.leader, 0, self.now_us(), self.now_us()) {
            self.add_event(line);
            return Some(());
        }
        let before = holds.next().cloned();
        self.too_slow(group, hold, &past, before)
    }

    /// Explains lag when records arrive faster than they are consumed, or when the consumer is catching up after a
    /// period without an owner.
    fn too_slow(
        &mut self,
        group: &str,
        hold: &AssignmentSpan,
        past: &[OffsetHistory],
        before: Option<AssignmentSpan>,
    ) -> Option<()> {
        let now_us = self.now_us();
        let then_us = hold.from.as_micros().max(now_us.saturating_sub(SPEED_US));
        let passed_us = (now_us - then_us).max(SECOND_US);
        let mine = |past: &&OffsetHistory| past.topic == hold.topic;
        let a_second = |of: fn(&OffsetsAt) -> i64| {
            let moved =
                past.iter().filter(mine).map(|past| of(&at(past, now_us)) - of(&at(past, then_us))).sum::<i64>();
            moved.max(0).saturating_mul(i64::try_from(SECOND_US).ok()?).checked_div(i64::try_from(passed_us).ok()?)
        };
        let (comes, taken) = (a_second(|offsets| offsets.end)?, a_second(done)?);
        if comes > taken {
            let well = past.iter().filter(mine).flat_map(|past| &past.points).rev().find(|(_, o)| o.end == done(o));
            let since = well.map_or(hold.from, |(at_us, _)| Time::from_micros(*at_us));
            self.note(since.max(hold.from), None, hold.pid, ClientEvent::Written, (&hold.topic, comes));
            self.note(hold.from, None, hold.pid, ClientEvent::Takes, (group, taken));
            return Some(());
        }
        let before = before.filter(|before| before.pid != hold.pid)?;
        self.left(before.pid, hold.from.as_micros())
    }

    /// Explains redelivery: a consumer resumed from its predecessor's committed offset, which was behind that
    /// predecessor's position.
    pub(super) fn read_again(&mut self, group: &str) -> Option<()> {
        let activity = &self.lab.activity;
        let holds: Vec<&AssignmentSpan> =
            activity.members().holds().iter().filter(|hold| hold.group == group).collect();
        let reads = |hold: &AssignmentSpan| {
            let mine = activity.reads().iter().filter(|read| read.pid == hold.pid);
            mine.filter(|read| (&read.topic, read.partition) == (&hold.topic, hold.partition))
                .map(|read| read.offset)
                .max()
        };
        let again = holds.iter().enumerate().rev().find_map(|(n, next)| {
            let is_before = |hold: &&&AssignmentSpan| {
                hold.pid != next.pid && (&hold.topic, hold.partition) == (&next.topic, next.partition)
            };
            let before = holds[..n].iter().rev().find(is_before)?;
            let began = *activity.story().began().get(&(next.pid, next.topic.clone(), next.partition))?;
            (reads(before)? >= began).then_some((*before, *next, began))
        });
        let (before, next, began) = again?;
        let lane = format!("{}-{}", next.topic, next.partition);
        self.note(next.from, None, next.pid, ClientEvent::Began, (&lane, began));
        self.left(before.pid, next.from.as_micros())
    }
}

/// A group's progress: its committed offset, otherwise its position.
fn done(offsets: &OffsetsAt) -> i64 {
    offsets.committed.or(offsets.position).unwrap_or(0)
}

/// The offsets at a point in time.
fn at(past: &OffsetHistory, at_us: u64) -> OffsetsAt {
    let before = past.points.iter().rev().find(|(then, _)| *then <= at_us).or(past.points.first());
    before.map_or(OffsetsAt { end: 0, position: None, committed: None }, |(_, offsets)| *offsets)
}
