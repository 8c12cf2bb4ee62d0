//! Explains why a program is waiting, is rejected or prints an error. Only the program's own requests and missing
//! responses are used.

use super::{chain::Chain, services};
use crate::{
    activity::Place,
    protocol::{Change, ClientEvent, EventKind, EventLine, FaultKind},
    views,
};
use ottla_world::{Pid, Time};

/// The maximum time between a cause and the program's error message, allowing for a few retries, in microseconds.
const AT_ONCE_US: u64 = 1_000_000;
/// The maximum length of a stored error line, in characters.
const LETTERS: usize = 400;
/// The start of the logger name at the end of a line that a producer, consumer or admin client logged.
const CLIENT_LOGGERS: &str = "(org.apache.kafka.clients.";

impl Chain<'_> {
    /// Explains why a producer's oldest records are not acknowledged.
    pub(super) fn waits(&mut self, pid: Pid) -> Option<()> {
        if self.failed_checks(pid, self.lab.now()).is_some() {
            return Some(());
        }
        let clients = ottla_shell::all_clients_of(&self.lab.world, pid);
        let views: Vec<_> = clients.iter().filter_map(|clients| Some(clients.producer?.view())).collect();
        let sent = views
            .iter()
            .flat_map(|view| &view.in_flight)
            .flat_map(|request| &request.batches)
            .map(|(partition, _)| partition);
        let held =
            views.iter().flat_map(|view| &view.queues).filter(|queue| queue.waiting > 0).map(|queue| &queue.partition);
        let waits = sent.chain(held).next()?;
        let place: Place = (waits.topic.clone(), waits.partition);
        let image = views::metadata(self.lab)?;
        let state = image.partition(&place.0, place.1)?;
        if !state.has_leader() {
            return self.leaderless(&place);
        }
        let (leader, now_us) = (state.leader, self.now_us());
        if let Some(line) = self.past.silence(leader, 0, now_us, now_us) {
            self.unheard(self.lab.now(), pid, &self.lab.activity.unheard(self.lab.now(), pid), leader);
            self.add_event(line);
            return Some(());
        }
        if self.refused(pid).is_some() {
            return Some(());
        }
        // The write waits for the whole ISR, and one of those replicas is not fetching.
        let silent = |id: &i32| (*id != leader).then(|| self.past.silence(*id, leader, now_us, now_us))?;
        let lines: Vec<&EventLine> = state.isr.iter().filter_map(silent).collect();
        lines.into_iter().for_each(|line| self.add_event(line));
        Some(())
    }

    /// Adds that a node has not responded to the program, if that is the case.
    fn unheard(&mut self, until: Time, pid: Pid, nodes: &[(i32, Time)], node: i32) {
        let since = nodes.iter().filter(|(id, since)| *id == node && *since <= until).map(|(_, since)| *since).min();
        if let Some(since) = since {
            self.note(since, None, pid, ClientEvent::Unheard, ("", node.into()));
        }
    }

    /// Explains why brokers reject a program's writes.
    pub(super) fn refused(&mut self, pid: Pid) -> Option<()> {
        let refused = self.lab.activity.refused_to(self.lab.now(), pid)?;
        let topic = refused.topics.first().cloned().unwrap_or_default();
        self.refusal(refused.at, pid, refused.error.name(), &topic)
    }

    fn refusal(&mut self, at: Time, pid: Pid, error: &str, topic: &str) -> Option<()> {
        let until_us = at.as_micros() + AT_ONCE_US;
        if let Some(line) = self.lab.activity.injected_error(at, pid, error).and_then(|hit| self.past.line(hit.line)) {
            self.add_event(line);
            return Some(());
        }
        match error {
            "NOT_ENOUGH_REPLICAS" | "NOT_ENOUGH_REPLICAS_AFTER_APPEND" => {
                let line = self.past.newest(
                    until_us,
                    |line| matches!(&line.what, EventKind::TooFewInSync { topic: of, .. } if of == topic),
                )?;
                let EventKind::TooFewInSync { partition, .. } = &line.what else { return None };
                let place = (topic.to_owned(), *partition);
                self.about = Some(place.clone());
                self.add_event(line);
                self.missing(&place);
            }
            "INVALID_PRODUCER_EPOCH" | "PRODUCER_FENCED" => {
                let named = self.lab.activity.client_history().named();
                let mine = named.iter().rev().find(|one| one.pid == pid && one.at <= at)?;
                let other = named.iter().rev().find(|one| one.pid != pid && one.id == mine.id && one.at > mine.at)?;
                let is_it = |what: &EventKind| matches!(what, EventKind::WriteRefused { pid: of, .. } if *of == pid.0);
                if let Some(line) = self.past.newest(until_us, |line| is_it(&line.what)) {
                    self.add_event(line);
                }
                self.note(other.at, None, other.pid, ClientEvent::TookOver, (&other.id, 0));
            }
            "ILLEGAL_GENERATION" | "UNKNOWN_MEMBER_ID" | "FENCED_INSTANCE_ID" | "FENCED_MEMBER_EPOCH" => {
                return self.explain_member_removal(pid);
            }
            _ if error.ends_with("_AUTHORIZATION_FAILED") => return self.failed_checks(pid, at),
            "KAFKA_STORAGE_ERROR" => {
                let fails = |what: &EventKind| matches!(what, EventKind::Fault(fault) if matches!(fault.what, FaultKind::DiskFails | FaultKind::DiskFull));
                let line = self.past.newest(until_us, |line| fails(&line.what))?;
                self.add_event(line);
            }
            _ => return None,
        }
        Some(())
    }

    /// Explains a warning or error that a program printed.
    pub(super) fn complaint(&mut self, line: &str) -> Option<()> {
        let line: String = line.chars().take(LETTERS).collect();
        let said = self.lab.activity.diagnostics().iter().rev().find(|said| said.line == line)?;
        let (at, pid, at_us) = (said.at, said.pid, said.at.as_micros());
        if self.failed_checks(pid, at).or_else(|| self.service_complaint(said)).is_some() {
            return Some(());
        }
        if services::is_schema_error(said) && said.unheard.is_empty() {
            return None;
        }
        let is_framework = self.lab.activity.is_streams_instance(pid) || self.lab.activity.is_service(pid);
        if is_framework && !line.contains(CLIENT_LOGGERS) {
            // Most of a framework's own warnings are about records, and have nothing to do with a fault at the same time.
            let has = |name: &str| said.cause.exceptions.iter().any(|exception| exception == name);
            if has("MissingSourceTopicException") {
                return self.no_topic(at, pid);
            }
            if !has("TaskMigratedException") && !has("TimeoutException") {
                return None;
            }
        }
        let is_now = |then: Time| then <= at && at_us - then.as_micros() <= AT_ONCE_US;
        if let Some(late) = self.late(pid, at_us).filter(|late| at_us - late.at_us <= AT_ONCE_US) {
            return self.is_late(late);
        }
        let refused = self.lab.activity.refused_to(at, pid).filter(|refused| is_now(refused.at));
        if let Some(refused) = refused {
            let topic = refused.topics.first().cloned().unwrap_or_default();
            return self.refusal(refused.at, pid, refused.error.name(), &topic);
        }
        let refusals = self.lab.activity.client_history().refusals().iter().rev();
        if let Some(refusal) = refusals.clone().find(|refusal| refusal.pid == pid && is_now(refusal.at)) {
            return self.refusal(refusal.at, pid, &refusal.error, &refusal.topic);
        }
        let mut silent = said.unheard.clone();
        silent.extend(self.asked_first(pid).map(|node| (node, at)));
        let found = silent.iter().filter_map(|(node, _)| Some((*node, self.past.silence(*node, 0, at_us, at_us)?)));
        if let Some((node, line)) = found.max_by_key(|(_, line)| line.id) {
            self.unheard(at, pid, &said.unheard, node);
            self.add_event(line);
            return Some(());
        }
        self.no_topic(at, pid)
    }

    /// The bootstrap node in a program's command line, if no node has responded to it yet.
    fn asked_first(&self, pid: Pid) -> Option<i32> {
        if self.lab.activity.client_history().answered(pid).next().is_some() {
            return None;
        }
        let command = self.lab.activity.commands().iter().rev().find(|command| command.pid == pid)?;
        let is_named = |port: u16| {
            let address = format!(":{port}");
            command.line.split([' ', ',', '=']).any(|word| word.ends_with(&address))
        };
        self.lab.cluster.nodes.iter().find(|(_, node)| is_named(node.port)).map(|(id, _)| *id)
    }

    /// Explains an unknown topic, including its deletion if it once existed.
    fn no_topic(&mut self, at: Time, pid: Pid) -> Option<()> {
        let topic = self.lab.activity.client_history().unknown().get(&pid)?.first()?.clone();
        self.note(at, None, pid, ClientEvent::NoTopic, (&topic, 0));
        let deleted = Change::TopicDeleted(topic);
        let is_it = |what: &EventKind| matches!(what, EventKind::Decided { changes, .. } if changes.contains(&deleted));
        if let Some(line) = self.past.newest(at.as_micros(), |line| is_it(&line.what)) {
            self.add_event(line);
        }
        Some(())
    }
}
