//! Builds a chain of causes. Each event appears once, newest first, and a controller decision is reduced to the part
//! that concerns the partition in question.

use super::event_log::EventLog;
use crate::{
    Lab, NodeKind,
    activity::Place,
    messages::msg,
    programs::terminal_of,
    protocol::{
        Cause, Change, ClientEvent, EventKind, EventLine, Explanation, Fault, FaultKind, PartitionChange, ServiceEvent,
    },
    security::{self, Report},
};
use ottla_collections::StableSort;
use ottla_world::{Pid, Time};

/// The maximum length of a chain. A longer one retains the newest causes and the root cause.
const MAX_CAUSES: usize = 10;

/// A chain of causes under construction.
pub(super) struct Chain<'a> {
    pub(super) lab: &'a Lab,
    pub(super) past: EventLog<'a>,
    /// The partition in question.
    pub(super) about: Option<Place>,
    /// A setting that would have prevented the problem.
    pub(super) instead: Option<&'static str>,
    events: Vec<EventLine>,
}

impl<'a> Chain<'a> {
    pub(super) fn new(lab: &'a Lab) -> Chain<'a> {
        Chain { lab, past: EventLog(lab.activity.past().collect()), about: None, instead: None, events: Vec::new() }
    }

    pub(super) fn now_us(&self) -> u64 {
        self.lab.now().as_micros()
    }

    /// Adds an event and its transitive causes.
    pub(super) fn add_event(&mut self, line: &EventLine) {
        let mut next = Some(line);
        while let Some(line) = next {
            next = line.because.and_then(|id| self.past.line(id));
            if !repeats_cause(line, next)
                && self.events.iter().all(|event| event.text.is_empty() || event.id != line.id)
            {
                let mut line = line.clone();
                if let (EventKind::Decided { changes, .. }, Some(about)) = (&mut line.what, &self.about) {
                    narrow(changes, about);
                }
                self.events.push(line);
            }
        }
    }

    /// Adds a client event that is not in the event log: an action, a response or a missing response. `node` is the
    /// broker involved.
    pub(super) fn note(
        &mut self,
        at: Time,
        node: Option<i32>,
        pid: Pid,
        action: ClientEvent,
        (about, number): (&str, i64),
    ) {
        let what = EventKind::Program(pid.0, action, about.to_owned(), number);
        let (at_us, interesting) = (at.as_micros(), true);
        // Use an id that no event log line has.
        let id = u64::MAX - self.events.len() as u64;
        let text = said(pid, action, about, number);
        self.events.push(EventLine { id, at_us, node, text, what, because: None, interesting });
    }

    /// Adds a cause that is a state and not an event. Its kind tells the page which advice to give.
    pub(super) fn state(&mut self, at_us: u64, kind: ServiceEvent, text: String) {
        let (id, what) = (u64::MAX - self.events.len() as u64, EventKind::Service(kind));
        self.events.push(EventLine { id, at_us, node: None, text, what, because: None, interesting: true });
    }

    /// Adds the failed security checks that explain a program's error at this time, if there are any.
    pub(super) fn failed_checks(&mut self, pid: Pid, at: Time) -> Option<()> {
        self.lab.security.as_ref()?;
        for Report { at, node, event, text } in security::why::causes(self.lab, pid, at)? {
            let (id, what) = (u64::MAX - self.events.len() as u64, EventKind::Security(event));
            self.events.push(EventLine {
                id,
                at_us: at.as_micros(),
                node,
                text,
                what,
                because: None,
                interesting: true,
            });
        }
        Some(())
    }

    /// Returns the explanation, or `None` if no cause was found.
    pub(super) fn finish(mut self) -> Option<Explanation> {
        // The sort is stable, so among simultaneous events the effect stays before its cause.
        self.events.stable_sort_by_key(|event| std::cmp::Reverse(event.at_us));
        if self.events.len() > MAX_CAUSES {
            let last = self.events.pop();
            self.events.truncate(MAX_CAUSES - 1);
            self.events.extend(last);
        }
        let events = std::mem::take(&mut self.events);
        let chain: Vec<Cause> = events.into_iter().map(|event| Cause { place: self.place(&event), event }).collect();
        let instead = self.instead.map(str::to_owned);
        (!chain.is_empty()).then_some(Explanation { chain, instead })
    }

    /// The diagram element that an event refers to.
    fn place(&self, event: &EventLine) -> Option<String> {
        match &event.what {
            EventKind::Fault(Fault { pid: Some(pid), .. }) | EventKind::WriteRefused { pid, .. } => self.program(*pid),
            EventKind::Fault(Fault { node: 0, what: FaultKind::LinkCut { to }, .. }) => self.node(*to),
            EventKind::Fault(fault) => self.node(fault.node),
            EventKind::Program(_, ClientEvent::Unheard, _, number) => self.node(i32::try_from(*number).ok()?),
            EventKind::Program(_, ClientEvent::Told, ..) => self.node(event.node?),
            EventKind::Program(_, ClientEvent::Written, about, _) => Some(format!("topic:{about}")),
            EventKind::Program(pid, ..) => self.program(*pid),
            EventKind::SessionOver { broker: id, .. } | EventKind::FollowerLate { follower: id, .. } => self.node(*id),
            EventKind::Decided { changes, .. } => changes.iter().find_map(|change| match change {
                Change::Partition(change) => match moved(change) {
                    Some(id) => self.node(id),
                    None => Some(format!("lane:{}-{}", change.topic, change.partition)),
                },
                Change::TopicCreated(name) => Some(format!("topic:{name}")),
                Change::BrokerFenced(id) | Change::BrokerStopping(id) => self.node(*id),
                _ => None,
            }),
            EventKind::MemberLate { group, .. } | EventKind::Rebalanced { group, .. } => Some(format!("group:{group}")),
            EventKind::TooFewInSync { topic, partition, .. } => Some(format!("lane:{topic}-{partition}")),
            _ => self.node(event.node?),
        }
    }

    fn node(&self, id: i32) -> Option<String> {
        let node = self.lab.cluster.nodes.get(&id)?;
        Some(format!("{}:{id}", if node.kind == NodeKind::Broker { "broker" } else { "controller" }))
    }

    fn program(&self, pid: u32) -> Option<String> {
        let world = &self.lab.world;
        let terminal = terminal_of(world, &self.lab.shells, world.process_info(Pid(pid))?)?;
        let reads = ottla_shell::clients_of(world, Pid(pid)).is_some_and(|clients| clients.reads());
        Some(format!("{}:{}", if reads { "reader" } else { "writer" }, terminal + 1))
    }
}

/// The new leader if it changed, otherwise a replica that left the ISR.
fn moved(change: &PartitionChange) -> Option<i32> {
    match change.leader {
        leader if leader != change.leader_before => leader,
        _ => change.isr_before.iter().copied().find(|id| !change.isr.contains(id)),
    }
}

/// Reduces a decision to the changes that concern a partition: the topic's creation, otherwise the partition's own
/// change, otherwise the changes that are not about partitions.
fn narrow(changes: &mut Vec<Change>, (topic, partition): &Place) {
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
        (EventKind::Leads { .. } | EventKind::InSync { .. }, Some(EventKind::Decided { .. })) => true,
        // A disk fault does not say that the broker exited.
        (EventKind::Ended { .. }, Some(EventKind::Fault(fault))) => {
            !matches!(fault.what, FaultKind::DiskFull | FaultKind::DiskFails)
        }
        (EventKind::Failed, _) => true,
        _ => false,
    }
}

/// Describes a client event in the style of the event log.
fn said(pid: Pid, action: ClientEvent, about: &str, number: i64) -> String {
    let pid = pid.0;
    match action {
        ClientEvent::Started => msg!(event_process_started, pid),
        ClientEvent::Ended => msg!(event_process_exited, pid, code = number),
        ClientEvent::Stopped => msg!(event_process_paused, pid),
        ClientEvent::Told if number == -1 => msg!(event_acknowledged, pid, topic = about, acks = "all"),
        ClientEvent::Told => msg!(event_acknowledged, pid, topic = about, acks = number),
        ClientEvent::SentAgain => msg!(event_retried, pid, topic = about),
        ClientEvent::Unheard => msg!(event_no_response, pid, node = number),
        ClientEvent::Polled => msg!(event_poll_gap, pid, ms = number),
        ClientEvent::Began => msg!(event_consuming, pid, topic = about, offset = number),
        ClientEvent::Written => msg!(event_produce_rate, topic = about, count = number),
        ClientEvent::Takes => msg!(event_consume_rate, group = about, count = number),
        ClientEvent::TookOver => msg!(event_transactional_id, pid, id = about),
        ClientEvent::NoTopic => msg!(event_unknown_topic, pid, topic = about),
    }
}
