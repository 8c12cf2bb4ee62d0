//! Explains spare members, rebalances and removals from a group, from the members' own requests.

use super::{CLIENTS, chain::Chain, event_log::has_change, verdict::Verdict};
use crate::{messages::msg, observers::activity::MemberEvent};
use ottla_view::{Change, ClientEvent, Diagnosis, EventKind, EventLine, MissedDeadline};
use ottla_world::{Pid, ProcessState, Time};

impl<'a> Chain<'a> {
    /// Explains a member without partitions in a group that has more members than partitions.
    pub(super) fn explain_spare_member(&mut self, pid: Pid) -> Option<Verdict> {
        let activity = &self.lab.activity;
        let member = activity.members().get(pid)?;
        let consumer = ottla_shell::clients_of(self.lab.world(), pid)?.consumer?;
        let (image, group) = (self.lab.metadata()?, member.group.clone());
        let topics = consumer.topics();
        let partitions: usize =
            topics.iter().filter_map(|name| image.topic(name)).map(|topic| topic.partitions.len()).sum();
        let coordinated = activity.coordinated_groups(self.lab.world(), self.lab.cluster());
        let members = coordinated.get(&group)?.group.members.len();
        if !member.held.is_empty() {
            return None;
        }
        if members <= partitions {
            let widest =
                topics.iter().filter_map(|name| image.topic(name)).map(|topic| topic.partitions.len()).max()?;
            let assignor = &activity.members().generations().iter().rfind(|it| it.group == group)?.assignor;
            let verdict = self.verdict_for(pid, Diagnosis::RangeAssignor).detail(msg!(cause_widest_topic, widest));
            return (assignor == "range" && widest < members).then_some(verdict);
        }
        self.add_last_rebalance(&group, u64::MAX);
        self.add_start(pid);
        self.suggestion = Self::suggest_more_partitions(topics.len(), members);
        for name in topics {
            let created = Change::TopicCreated(name.to_owned());
            self.partition = Some((name.to_owned(), 0));
            self.add_newest(u64::MAX, |kind| has_change(kind, &created));
        }
        Some(Verdict::new(Diagnosis::SpareMember))
    }

    /// The group's last rebalance up to a time.
    fn last_rebalance(&self, group: &str, until_us: u64) -> Option<&'a EventLine> {
        self.log.newest(until_us, |line| matches!(&line.what, EventKind::Rebalanced { group: id, .. } if id == group))
    }

    pub(super) fn add_last_rebalance(&mut self, group: &str, until_us: u64) {
        if let Some(line) = self.last_rebalance(group, until_us) {
            self.add_event(line);
        }
    }

    pub(super) fn add_start(&mut self, pid: Pid) {
        if let Some(command) = self.lab.activity.commands().iter().rev().find(|command| command.pid == pid) {
            self.add_client_event(command.at, None, pid, ClientEvent::Started, ("", 0));
        }
    }

    /// Explains a rebalance: a member joined, left or was removed.
    pub(super) fn explain_rebalance(&mut self, group: &str) {
        let Some(line) = self.last_rebalance(group, u64::MAX) else { return };
        if let Some(timeout) = line.because.and_then(|id| self.log.line(id)) {
            self.add_event(line);
            self.answer_if_known(|chain| chain.explain_timeout(timeout));
        } else if let Some((pid, has_joined)) = self.rebalance_trigger(group) {
            self.add_event(line);
            if has_joined { self.add_start(pid) } else { self.add_exit_or_pause(pid) }
        }
    }

    /// The member that caused the latest rebalance, and whether it did so by joining.
    fn rebalance_trigger(&self, group: &str) -> Option<(Pid, bool)> {
        let members = self.lab.activity.members();
        let mut generations = members.generations().iter().rev().filter(|entry| entry.group == group);
        let (newest, previous) = (generations.next()?, generations.next().map_or(Time::ZERO, |entry| entry.at));
        let steps = || members.steps().iter().filter(|step| step.group == group);
        let is_first_join = |pid: Pid, at: Time| {
            steps().all(|step| step.pid != pid || step.at >= at || !matches!(step.what, MemberEvent::Joined { .. }))
        };
        let trigger =
            steps().rev().filter(|step| step.at > previous && step.at <= newest.at).find_map(|step| match step.what {
                MemberEvent::Left | MemberEvent::Ended(_) => Some((step.pid, false)),
                MemberEvent::Joined { .. } if is_first_join(step.pid, step.at) => Some((step.pid, true)),
                _ => None,
            });
        // The member that triggered the rebalance joined in the same generation as the others.
        let joined = steps().filter(|step| step.at >= newest.at).find_map(|step| match step.what {
            MemberEvent::Joined { generation, .. }
                if generation == newest.number && is_first_join(step.pid, step.at) =>
            {
                Some((step.pid, true))
            }
            _ => None,
        });
        trigger.or(joined)
    }

    /// The member's most recent timeout event up to `until_us`.
    pub(super) fn last_timeout(&self, pid: Pid, until_us: u64) -> Option<&'a EventLine> {
        let members = self.lab.activity.members();
        let is_match = |kind: &EventKind| matches!(kind, EventKind::MemberTimedOut { member, .. } if members.pid_of_member(member) == Some(pid));
        self.log.newest(until_us, |line| is_match(&line.what))
    }

    pub(super) fn explain_removal(&mut self, pid: Pid, until_us: u64) -> Option<Verdict> {
        let timeout = self.last_timeout(pid, until_us)?;
        self.explain_timeout(timeout)
    }

    /// Explains a member's missed heartbeat, poll or rebalance deadline.
    pub(super) fn explain_timeout(&mut self, timeout: &'a EventLine) -> Option<Verdict> {
        let EventKind::MemberTimedOut { group, member, missed, allowed_ms } = &timeout.what else { return None };
        self.add_event(timeout);
        let pid = self.lab.activity.members().pid_of_member(member)?;
        let since_us = timeout.at_us.saturating_sub(allowed_ms * 1000);
        if *missed == MissedDeadline::Poll {
            let allowed = i64::try_from(*allowed_ms).unwrap_or(i64::MAX);
            self.add_client_event(Time::from_micros(since_us), None, pid, ClientEvent::Polled, (group, allowed));
            return Some(
                self.verdict_for(pid, Diagnosis::PollTimeout).detail(msg!(cause_timeout, timeout_ms = allowed_ms)),
            );
        }
        let ended = self.lab.exit_of(pid).filter(|(at, _)| at.as_micros() <= timeout.at_us);
        let was_suspended = self.suspension_of(pid).is_some_and(|it| it.contains(&Time::from_micros(timeout.at_us)));
        if ended.is_some() || was_suspended {
            self.add_exit_or_pause(pid);
        } else if let Some(line) =
            self.log.unreachable_cause(timeout.node.unwrap_or(0), CLIENTS, since_us, timeout.at_us)
        {
            self.add_event(line);
        }
        let state = if ended.is_some() {
            "dead"
        } else if *missed == MissedDeadline::Rebalance {
            "late"
        } else {
            "silent"
        };
        Some(Verdict::new(Diagnosis::SessionTimeout).detail(msg!(
            cause_missed_deadline,
            state,
            timeout_ms = allowed_ms
        )))
    }

    fn is_stopped(&self, pid: Pid) -> bool {
        self.lab.world().process_info(pid).is_some_and(|info| info.state == ProcessState::Stopped)
    }

    /// When a program was last suspended.
    pub(super) fn suspension_of(&self, pid: Pid) -> Option<&'a std::ops::Range<Time>> {
        self.lab.activity.behavior(pid)?.suspension.as_ref()
    }

    pub(super) fn explain_suspension(&mut self, pid: Pid) -> Option<Verdict> {
        if !self.is_stopped(pid) {
            return None;
        }
        self.add_exit_or_pause(pid);
        Some(Verdict::new(Diagnosis::Suspended))
    }

    /// Adds that a program was killed, has exited or was suspended.
    pub(super) fn add_exit_or_pause(&mut self, pid: Pid) {
        let kill =
            self.log.newest(u64::MAX, |line| matches!(&line.what, EventKind::Fault(fault) if fault.pid == Some(pid.0)));
        if let Some(line) = kill {
            self.add_event(line);
        } else if let Some((at, code)) = self.lab.exit_of(pid) {
            self.add_client_event(at, None, pid, ClientEvent::Exited, ("", code.into()));
        } else if let Some(suspension) = self.suspension_of(pid) {
            self.add_client_event(suspension.start, None, pid, ClientEvent::Suspended, ("", 0));
        }
    }
}
