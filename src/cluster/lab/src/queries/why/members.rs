//! Explains a consumer that gets no records, and a partition that no member of a group reads.

use super::{CLIENTS, chain::Chain, losses::is_by_duration, verdict::Verdict};
use crate::{
    machines::metadata::leader_marks,
    messages::msg,
    observers::activity::{AssignmentSpan, CoordinatedGroup, MemberEvent, PartitionKey},
};
use ottla_view::{Diagnosis, EventKind, MissedDeadline, Reader};
use ottla_world::{Pid, Time};

/// The exit code after an uncaught exception.
const FAILED: u8 = 1;
/// A service that has not responded for this long is not merely starting or busy.
const SERVICE_OVERDUE_MS: u64 = 2_000;

/// The cause behind an error with which a coordinator refuses a member because of a setting.
pub(super) fn join_refusal(error: &str) -> Option<Diagnosis> {
    match error {
        "FENCED_INSTANCE_ID" | "UNRELEASED_INSTANCE_ID" => Some(Diagnosis::InstanceIdTaken),
        "INVALID_SESSION_TIMEOUT" => Some(Diagnosis::InvalidSessionTimeout),
        "GROUP_MAX_SIZE_REACHED" => Some(Diagnosis::GroupFull),
        _ => None,
    }
}

impl<'a> Chain<'a> {
    pub(super) fn group(&self, group: &str) -> Option<CoordinatedGroup> {
        self.lab.activity.coordinated_groups(self.lab.world(), self.lab.cluster()).remove(group)
    }

    /// The latest assignment of a partition up to a time. It may have ended.
    pub(super) fn assignment_at(&self, group: &str, key: &PartitionKey, at: Time) -> Option<&'a AssignmentSpan> {
        let mut spans = self.lab.activity.members().assignment_spans().iter();
        spans.rfind(|span| span.from <= at && span.group == group && (&span.topic, span.partition) == (&key.0, key.1))
    }

    /// The member that a partition is assigned to.
    pub(super) fn owner_of(&self, group: &str, key: &PartitionKey) -> Option<Pid> {
        self.assignment_at(group, key, self.lab.now()).filter(|span| span.to.is_none()).map(|span| span.pid)
    }

    /// The running programs whose consumer has subscribed in a group.
    fn consumers_of(&self, group: &str) -> Vec<Pid> {
        let is_member = |pid: &Pid| {
            let consumers =
                ottla_shell::all_clients_of(self.lab.world(), *pid).into_iter().filter_map(|it| it.consumer);
            self.lab.activity.group_of(*pid) == Some(group) || consumers.into_iter().any(|it| it.group() == Some(group))
        };
        self.lab.world().processes().map(|info| info.pid).filter(is_member).collect()
    }

    pub(super) fn calls_a_service(&self, pid: Pid) -> bool {
        self.lab.activity.behavior(pid).is_some_and(|behavior| !behavior.http.is_empty())
    }

    /// Explains a consumer whose application makes no progress.
    pub(super) fn explain_stopped_consumer(&mut self, pid: Pid) -> Option<Verdict> {
        self.explain_suspension(pid).or_else(|| {
            let since = ottla_shell::clients_of(self.lab.world(), pid)?.awaits_service_since?;
            (self.lab.now().millis_since(since) >= SERVICE_OVERDUE_MS).then(|| Verdict::new(Diagnosis::ServiceDown))
        })
    }

    /// Explains a partition without a consumer. `last` read it last.
    pub(super) fn explain_unowned(
        &mut self,
        reader: &Reader,
        key: &PartitionKey,
        last: Option<Pid>,
    ) -> Option<Verdict> {
        let group = if let Reader::Group(group) = reader { group.as_str() } else { "" };
        let consumers = self.consumers_of(group);
        if consumers.is_empty() {
            return Some(last.map_or(Verdict::new(Diagnosis::NoConsumer), |pid| self.explain_last_exit(key, pid)));
        }
        let subscribes = |pid: &Pid| {
            let mut consumers =
                ottla_shell::all_clients_of(self.lab.world(), *pid).into_iter().filter_map(|it| it.consumer);
            // A consumer that has no topics yet may have a pattern.
            consumers.any(|it| it.topics().is_empty() || it.topics().contains(&key.0.as_str()))
        };
        if !consumers.iter().any(subscribes) {
            return Some(Verdict::new(Diagnosis::NotSubscribed).detail(msg!(cause_topic, topic = key.0)));
        }
        if let Some(verdict) = self.explain_blocked_group(group) {
            return Some(verdict);
        }
        let reads_topic = |pid: &&Pid| {
            self.lab.activity.members().get(**pid).is_some_and(|it| it.held.iter().any(|held| held.0 == key.0))
        };
        if self.assignment_at(group, key, self.lab.now()).is_none()
            && let Some(pid) = consumers.iter().find(reads_topic)
        {
            return Some(self.verdict_for(*pid, Diagnosis::Unassigned));
        }
        // A consumer that the group has removed finishes the records that it has, and only then joins again.
        let not_joined = consumers.iter().find_map(|pid| self.explain_not_joined(*pid));
        not_joined.or_else(|| self.explain_removal(last.filter(|pid| consumers.contains(pid))?, u64::MAX))
    }

    /// Explains a group without consumers by the end of the one that read a partition last.
    fn explain_last_exit(&mut self, key: &PartitionKey, pid: Pid) -> Verdict {
        self.add_exit_or_pause(pid);
        let has_failed = self.lab.exit_of(pid).is_some_and(|(_, code)| code == FAILED);
        match self.lab.activity.diagnostics().iter().rfind(|it| has_failed && it.pid == pid).map(|it| &it.line) {
            Some(line) if line.contains(&format!("{}-{}@", key.0, key.1)) => {
                Verdict::new(Diagnosis::PoisonPill).detail(msg!(cause_printed, line))
            }
            Some(line) => Verdict::new(Diagnosis::NoConsumer).detail(msg!(cause_consumer_failed, line)),
            None => Verdict::new(Diagnosis::NoConsumer),
        }
    }

    /// Explains a group that cannot assign its partitions.
    fn explain_blocked_group(&mut self, group: &str) -> Option<Verdict> {
        if let Some(verdict) = self.explain_missing_coordinator(group).or_else(|| self.explain_repeated_timeouts(group))
        {
            return Some(verdict);
        }
        let (view, members) = (self.group(group)?.group, self.lab.activity.members());
        let pids = Vec::from_iter(view.members.iter().filter_map(|member| members.pid_of_member(&member.member_id)));
        if let Some(dead) = pids.iter().copied().find(|pid| !self.lab.world().is_alive(*pid)) {
            self.add_exit_or_pause(dead);
            let member = members.get(dead)?;
            let diagnosis =
                if member.instance.is_some() { Diagnosis::AwaitsStaticMember } else { Diagnosis::AwaitsSession };
            return Some(Verdict::new(diagnosis).detail(msg!(cause_session, timeout_ms = member.session_timeout_ms)));
        }
        if view.state == "Stable" || view.state == "Empty" {
            return None;
        }
        let stopped = pids.iter().find_map(|pid| self.explain_stopped_consumer(*pid));
        Some(stopped.unwrap_or_else(|| Verdict::new(Diagnosis::Rebalancing)))
    }

    pub(super) fn explain_missing_coordinator(&mut self, group: &str) -> Option<Verdict> {
        let image = self.lab.metadata()?;
        let Some(topic) = image.topic("__consumer_offsets") else {
            let needed: usize =
                self.lab.config().node_settings().get("offsets.topic.replication.factor")?.parse().ok()?;
            let brokers = image.brokers().len();
            let verdict = Verdict::new(Diagnosis::NoOffsetsTopic).detail(msg!(cause_no_offsets_topic, needed, brokers));
            return (brokers < needed).then_some(verdict);
        };
        let partition = ottla_wire::java::partition_for(group, topic.partitions.len().try_into().ok()?);
        let state = topic.partitions.get(&partition)?;
        let broker = if state.has_leader() { state.leader } else { *state.replicas.first()? };
        let fault = self.log.unreachable_cause(broker, CLIENTS, self.now_us(), self.now_us());
        if let Some(line) = fault {
            self.add_event(line);
        }
        if !state.has_leader() {
            return Some(Verdict::new(Diagnosis::NoCoordinator).detail(msg!(cause_offsets_partition, partition)));
        }
        fault.map(|_| Verdict::new(Diagnosis::BrokerUnreachable).detail(msg!(cause_coordinator_unreachable, broker)))
    }

    /// Explains a group in which a running member has exceeded its poll interval, and has not committed since.
    pub(super) fn explain_repeated_timeouts(&mut self, group: &str) -> Option<Verdict> {
        let is_poll_timeout = |kind: &EventKind| matches!(kind, EventKind::MemberTimedOut { group: id, missed: MissedDeadline::Poll, .. } if id == group);
        let line = self.log.newest(u64::MAX, |line| is_poll_timeout(&line.what))?;
        let EventKind::MemberTimedOut { member, .. } = &line.what else { return None };
        let members = self.lab.activity.members();
        let pid = members.pid_of_member(member).filter(|pid| self.lab.world().is_alive(*pid))?;
        let mut later = members.steps().iter().rev().take_while(|step| step.at.as_micros() > line.at_us);
        let has_recovered = later.any(|step| step.pid == pid && matches!(step.what, MemberEvent::Committed(..)));
        if has_recovered { None } else { self.explain_timeout(line) }
    }

    /// Explains a consumer that is not a member of its group.
    pub(super) fn explain_not_joined(&mut self, pid: Pid) -> Option<Verdict> {
        let members = self.lab.activity.members();
        let mut steps = members.steps().iter().filter(|step| step.pid == pid);
        if let Some(step) = steps.rfind(|step| !matches!(step.what, MemberEvent::Ended(_) | MemberEvent::Left))
            && let MemberEvent::Refused(error) = &step.what
        {
            if let Some(diagnosis) = join_refusal(error) {
                return Some(self.verdict_for(pid, diagnosis));
            }
            if error == "INCONSISTENT_GROUP_PROTOCOL" {
                let assignor =
                    &members.generations().iter().rfind(|it| it.group == step.group && it.at <= step.at)?.assignor;
                let own = self.lab.consumer_setting(pid, "partition.assignment.strategy").unwrap_or_default();
                self.add_last_rebalance(&step.group, step.at.as_micros());
                return Some(self.verdict_for(pid, Diagnosis::InconsistentProtocol).detail(msg!(
                    cause_assignors,
                    assignor,
                    own
                )));
            }
        }
        self.explain_missing_metadata(pid, self.lab.now())
    }

    /// Whether no record has ever been written to a topic.
    fn is_unused(&self, topic: &str) -> bool {
        let is_empty = |partition: &i32| {
            leader_marks(self.lab.world(), self.lab.cluster(), topic, *partition)
                .is_some_and(|it| it.log_end_offset == 0)
        };
        self.lab.metadata().is_some_and(|image| image.topic(topic).is_some_and(|it| it.partitions.keys().all(is_empty)))
    }

    pub(super) fn explain_idle_consumer(&mut self, pid: Pid) -> Option<Verdict> {
        let consumer = ottla_shell::clients_of(self.lab.world(), pid)?.consumer?;
        let (assignment, group) = (consumer.assignment(), consumer.group().unwrap_or_default());
        if let Some(verdict) = self.explain_stopped_consumer(pid) {
            return Some(verdict);
        }
        if assignment.is_empty() {
            let blocked = self.explain_not_joined(pid).or_else(|| self.explain_blocked_group(group));
            return blocked.or_else(|| self.explain_spare_member(pid));
        }
        let readers = [Reader::Program(pid.0), Reader::Group(self.lab.consumer_setting(pid, "group.id")?.to_owned())];
        let (mut has_skipped, mut has_resumed) = (false, false);
        for key in assignment.into_iter().map(|it| (it.topic, it.partition)) {
            let Some((flow, stored)) =
                self.lab.ledger().flow(&key.0).and_then(|it| Some((it, it.partitions.get(&key.1)?)))
            else {
                continue;
            };
            if let Some(verdict) = self.explain_unstable_offsets(group, &key, pid) {
                return Some(verdict);
            }
            let Some((reader, progress)) = readers.iter().find_map(|it| Some((it, stored.readers.get(it)?))) else {
                continue;
            };
            if let Some(next) = flow.unprocessed(stored, Some(reader), 0).waiting.first() {
                return self.explain_backlog(flow, reader, &key, next);
            }
            has_skipped |= progress.start > 0
                || progress.jumps.last().is_some_and(|jump| jump.from.is_none() && jump.commit.is_none());
            has_resumed |= progress.commit.is_some_and(|commit| commit.offset > 0);
        }
        let has_read = self.lab.ledger().fetched_by(pid) > 0;
        let others = self
            .consumers_of(group)
            .into_iter()
            .filter(|other| *other != pid && self.lab.ledger().fetched_by(*other) > 0);
        let policy = self.lab.consumer_setting(pid, "auto.offset.reset").unwrap_or_default();
        Some(if !has_read && has_skipped && (policy == "latest" || is_by_duration(policy)) {
            self.verdict_for(pid, Diagnosis::StartedAtEnd).detail(msg!(cause_reset_policy, policy))
        } else if !has_read && has_resumed {
            Verdict::new(Diagnosis::ResumedAtCommit)
        } else if others.count() > 0 {
            Verdict::new(Diagnosis::OtherMember)
        } else if let Some(topic) = consumer.topics().first().filter(|topic| !has_read && self.is_unused(topic)) {
            Verdict::new(Diagnosis::EmptyTopic).detail(msg!(cause_topic, topic))
        } else {
            Verdict::new(Diagnosis::Normal).detail(msg!(cause_caught_up))
        })
    }
}
