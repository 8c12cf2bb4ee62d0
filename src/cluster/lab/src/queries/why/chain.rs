//! Builds a chain of causes. Each event appears once, newest first, and a controller decision is reduced to the part
//! that concerns the partition in question.

use super::{
    event_log::EventLog,
    verdict::{Verdict, arrange},
};
use crate::{
    lab::Lab,
    machines::NodeKind,
    messages::msg,
    observers::{activity::PartitionKey, programs::terminal_of, security::Report},
    queries::security,
};
use ottla_causes::Client;
use ottla_collections::StableSort;
use ottla_shell::Library;
use ottla_view::{
    Cause, Change, ClientEvent, Diagnosis, EventKind, EventLine, Explanation, Fault, FaultKind, PartitionChange,
    ServiceEvent,
};
use ottla_world::{Pid, Time};

/// The maximum length of a chain. A longer one retains the newest causes and the root cause.
const MAX_CAUSES: usize = 10;
/// How many faults are listed if none is known to be the cause.
const MAX_LISTED_FAULTS: usize = 3;

/// A chain of causes under construction.
pub(super) struct Chain<'a> {
    pub(super) lab: &'a Lab,
    pub(super) log: EventLog<'a>,
    /// The partition that the problem is about.
    pub(super) partition: Option<PartitionKey>,
    /// A setting that would have prevented the problem.
    pub(super) suggestion: Option<&'static str>,
    events: Vec<EventLine>,
    /// Each cause, with the number of records that it explains.
    findings: Vec<(Verdict, u64)>,
    /// What the history of each topic's backlog shows, which is the same for all its partitions.
    pub(super) paces: Vec<(String, Verdict)>,
    /// How many of `events` belong to the findings so far.
    concluded: usize,
}

impl<'a> Chain<'a> {
    pub(super) fn new(lab: &'a Lab) -> Chain<'a> {
        Chain {
            lab,
            log: EventLog(lab.activity.recent_events().collect()),
            partition: None,
            suggestion: None,
            events: Vec::new(),
            findings: Vec::new(),
            paces: Vec::new(),
            concluded: 0,
        }
    }

    pub(super) fn now_us(&self) -> u64 {
        self.lab.now().as_micros()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.events.is_empty() && self.findings.is_empty()
    }

    /// A cause whose advice is for a program's client library.
    pub(super) fn verdict_for(&self, pid: Pid, diagnosis: Diagnosis) -> Verdict {
        Verdict::new(diagnosis).for_client(self.client_of(pid))
    }

    pub(super) fn client_of(&self, pid: Pid) -> Client {
        match self.lab.activity.behavior(pid).map(|behavior| behavior.library).unwrap_or_default() {
            Library::Java => Client::Java,
            Library::Spring => Client::Spring,
            Library::Librdkafka => Client::Librdkafka,
            Library::KafkaPython => Client::KafkaPython,
        }
    }

    /// Names the cause that the events since the last finding show. A cause that is named again keeps its first events.
    pub(super) fn conclude(&mut self, records: u64, verdict: Verdict) {
        match self.findings.iter_mut().find(|(known, _)| known.is_same_cause(&verdict)) {
            Some((_, total)) => {
                *total += records;
                self.events.truncate(self.concluded);
            }
            None => self.findings.push((verdict, records)),
        }
        self.concluded = self.events.len();
    }

    /// Explains a number of records with `explain`. If that finds no cause, says so, and lists the latest faults up to `at`.
    pub(super) fn explain_records(
        &mut self,
        records: u64,
        at: Time,
        explain: impl FnOnce(&mut Self) -> Option<Verdict>,
    ) {
        let verdict = explain(self).unwrap_or_else(|| {
            let is_fault = |line: &&EventLine| line.at_us <= at.as_micros() && matches!(line.what, EventKind::Fault(_));
            for line in Vec::from_iter(self.log.0.iter().rev().copied().filter(is_fault).take(MAX_LISTED_FAULTS)) {
                self.add_event(line);
            }
            Verdict::new(Diagnosis::Unknown)
        });
        self.conclude(records, verdict);
    }

    /// Answers a question about the present, even if no cause is found.
    pub(super) fn answer(&mut self, explain: impl FnOnce(&mut Self) -> Option<Verdict>) {
        self.explain_records(0, self.lab.now(), explain);
    }

    /// Answers a question that is offered only if the run shows a cause or the events behind it.
    pub(super) fn answer_if_known(&mut self, explain: impl FnOnce(&mut Self) -> Option<Verdict>) {
        if let Some(verdict) = explain(self) {
            self.conclude(0, verdict);
        }
    }

    /// Adds the newest event up to `until_us` that matches, if there is one.
    pub(super) fn add_newest(&mut self, until_us: u64, is_match: impl Fn(&EventKind) -> bool) {
        if let Some(line) = self.log.newest(until_us, |line| is_match(&line.what)) {
            self.add_event(line);
        }
    }

    /// Adds an event and its transitive causes.
    pub(super) fn add_event(&mut self, line: &EventLine) {
        let mut next = Some(line);
        while let Some(line) = next {
            next = line.because.and_then(|id| self.log.line(id));
            if !repeats_cause(line, next)
                && self.events.iter().all(|event| event.text.is_empty() || event.id != line.id)
            {
                let mut line = line.clone();
                if let (EventKind::MetadataChanged { changes, .. }, Some(subject)) = (&mut line.what, &self.partition) {
                    narrow_to_partition(changes, subject);
                }
                self.events.push(line);
            }
        }
    }

    /// Adds a client event that is not in the event log: an action, a response or a missing response. `node` is the
    /// broker involved.
    pub(super) fn add_client_event(
        &mut self,
        at: Time,
        node: Option<i32>,
        pid: Pid,
        action: ClientEvent,
        (subject, number): (&str, i64),
    ) {
        let kind = EventKind::Program(pid.0, action, subject.to_owned(), number);
        let (at_us, interesting) = (at.as_micros(), true);
        // Use an id that no event log line has.
        let id = u64::MAX - self.events.len() as u64;
        let text = describe_client_event(pid, action, subject, number);
        self.events.push(EventLine { id, at_us, node, text, what: kind, because: None, interesting });
    }

    /// Adds a cause that is a state and not an event. Its kind tells the page which advice to give.
    pub(super) fn add_state(&mut self, at_us: u64, kind: ServiceEvent, text: String) {
        let (id, event_kind) = (u64::MAX - self.events.len() as u64, EventKind::Service(kind));
        self.events.push(EventLine { id, at_us, node: None, text, what: event_kind, because: None, interesting: true });
    }

    /// Explains a program's error at this time by the security checks that failed.
    pub(super) fn explain_denial(&mut self, pid: Pid, at: Time) -> Option<Verdict> {
        self.lab.security.as_ref()?;
        for Report { at, node, event, text } in security::why::causes(self.lab, pid, at)? {
            let (id, kind) = (u64::MAX - self.events.len() as u64, EventKind::Security(event));
            self.events.push(EventLine {
                id,
                at_us: at.as_micros(),
                node,
                text,
                what: kind,
                because: None,
                interesting: true,
            });
        }
        Some(Verdict::new(Diagnosis::Denied))
    }

    pub(super) fn finish(mut self) -> Explanation {
        // The sort is stable, so among simultaneous events the effect stays before its cause.
        self.events.stable_sort_by_key(|event| std::cmp::Reverse(event.at_us));
        if self.events.len() > MAX_CAUSES {
            let last = self.events.pop();
            self.events.truncate(MAX_CAUSES - 1);
            self.events.extend(last);
        }
        let events = std::mem::take(&mut self.events);
        let chain: Vec<Cause> =
            events.into_iter().map(|event| Cause { place: self.diagram_element(&event), event }).collect();
        let suggestion = self.suggestion.map(str::to_owned);
        let findings =
            arrange(self.findings.into_iter().map(|(verdict, records)| verdict.into_finding(records)).collect());
        Explanation { findings, chain, instead: suggestion, ..Explanation::default() }
    }

    /// The diagram element that an event refers to.
    fn diagram_element(&self, event: &EventLine) -> Option<String> {
        match &event.what {
            EventKind::Fault(Fault { pid: Some(pid), .. }) | EventKind::WriteRefused { pid, .. } => {
                self.program_element(*pid)
            }
            EventKind::Fault(Fault { node: 0, what: FaultKind::LinkCut { to }, .. }) => self.node_element(*to),
            EventKind::Fault(fault) => self.node_element(fault.node),
            EventKind::Program(_, ClientEvent::NoResponse, _, number) => {
                self.node_element(i32::try_from(*number).ok()?)
            }
            EventKind::Program(_, ClientEvent::Acknowledged, ..) => self.node_element(event.node?),
            EventKind::Program(_, ClientEvent::ProduceRate, subject, _) => Some(format!("topic:{subject}")),
            EventKind::Program(pid, ..) => self.program_element(*pid),
            EventKind::SessionExpired { broker: id, .. } | EventKind::FollowerLagged { follower: id, .. } => {
                self.node_element(*id)
            }
            EventKind::MetadataChanged { changes, .. } => changes.iter().find_map(|change| match change {
                Change::Partition(change) => match affected_broker(change) {
                    Some(id) => self.node_element(id),
                    None => Some(format!("lane:{}-{}", change.topic, change.partition)),
                },
                Change::TopicCreated(name) => Some(format!("topic:{name}")),
                Change::BrokerFenced(id) | Change::BrokerStopping(id) => self.node_element(*id),
                _ => None,
            }),
            EventKind::MemberTimedOut { group, .. } | EventKind::Rebalanced { group, .. } => {
                Some(format!("group:{group}"))
            }
            EventKind::UnderMinIsr { topic, partition, .. } => Some(format!("lane:{topic}-{partition}")),
            _ => self.node_element(event.node?),
        }
    }

    fn node_element(&self, id: i32) -> Option<String> {
        let node = self.lab.cluster().nodes.get(&id)?;
        Some(format!("{}:{id}", if node.kind == NodeKind::Broker { "broker" } else { "controller" }))
    }

    fn program_element(&self, pid: u32) -> Option<String> {
        let world = self.lab.world();
        let terminal = terminal_of(world, &self.lab.shells, world.process_info(Pid(pid))?)?;
        let is_consumer = ottla_shell::clients_of(world, Pid(pid)).is_some_and(|clients| clients.reads());
        Some(format!("{}:{}", if is_consumer { "reader" } else { "writer" }, terminal + 1))
    }
}

/// The new leader if it changed, otherwise a replica that left the ISR.
fn affected_broker(change: &PartitionChange) -> Option<i32> {
    match change.leader {
        leader if leader != change.leader_before => leader,
        _ => change.isr_before.iter().copied().find(|id| !change.isr.contains(id)),
    }
}

/// Reduces a decision to the changes that concern a partition: the topic's creation, otherwise the partition's own
/// change, otherwise the changes that are not about partitions.
fn narrow_to_partition(changes: &mut Vec<Change>, (topic, partition): &PartitionKey) {
    let is_own = |change: &Change| matches!(change, Change::Partition(own) if &own.topic == topic && own.partition == *partition);
    let is_topic = |change: &Change| matches!(change, Change::TopicCreated(name) if name == topic);
    if changes.iter().any(is_topic) {
        changes.retain(is_topic);
    } else if changes.iter().any(is_own) {
        changes.retain(is_own);
    } else {
        changes.retain(|change| !matches!(change, Change::Partition(_)));
    }
}

/// Whether an event is redundant because its cause already says the same.
fn repeats_cause(line: &EventLine, cause: Option<&EventLine>) -> bool {
    match (&line.what, cause.map(|cause| &cause.what)) {
        (EventKind::BecameLeader { .. } | EventKind::IsrChanged { .. }, Some(EventKind::MetadataChanged { .. })) => {
            true
        }
        // A disk fault does not say that the broker exited.
        (EventKind::Exited { .. }, Some(EventKind::Fault(fault))) => {
            !matches!(fault.what, FaultKind::DiskFull | FaultKind::DiskFails)
        }
        (EventKind::Failed, _) => true,
        _ => false,
    }
}

/// Describes a client event in the style of the event log.
fn describe_client_event(pid: Pid, action: ClientEvent, subject: &str, number: i64) -> String {
    let pid = pid.0;
    match action {
        ClientEvent::Started => msg!(event_process_started, pid),
        ClientEvent::Exited => msg!(event_process_exited, pid, code = number),
        ClientEvent::Suspended => msg!(event_process_paused, pid),
        ClientEvent::Acknowledged if number == -1 => msg!(event_acknowledged, pid, topic = subject, acks = "all"),
        ClientEvent::Acknowledged => msg!(event_acknowledged, pid, topic = subject, acks = number),
        ClientEvent::Retried => msg!(event_retried, pid, topic = subject),
        ClientEvent::NoResponse => msg!(event_no_response, pid, node = number),
        ClientEvent::Polled => msg!(event_poll_gap, pid, ms = number),
        ClientEvent::StartedConsuming => msg!(event_consuming, pid, topic = subject, offset = number),
        ClientEvent::Committed => msg!(event_committed_offset, pid, topic = subject, offset = number),
        ClientEvent::ProduceRate => msg!(event_produce_rate, topic = subject, count = number),
        ClientEvent::ConsumeRate => msg!(event_consume_rate, group = subject, count = number),
        ClientEvent::TookOver => msg!(event_transactional_id, pid, id = subject),
        ClientEvent::UnknownTopic => msg!(event_unknown_topic, pid, topic = subject),
    }
}
