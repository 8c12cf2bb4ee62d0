//! Explains why a program is rejected or prints an error. The search starts from the program's own requests
//! and missing responses, and continues in the event log.

use super::{CLIENTS, chain::Chain, event_log::has_change, members::join_refusal, services, verdict::Verdict};
use crate::{
    messages::msg,
    observers::activity::{LoggedDiagnostic, MemberEvent, MemberStep},
};
use ottla_view::{Change, ClientEvent, Diagnosis, EventKind, FaultKind};
use ottla_world::{Pid, Time};

/// The maximum time between a cause and the program's error message, allowing for a few retries, in microseconds.
const MAX_REPORT_DELAY_US: u64 = 1_000_000;
/// The maximum length of a stored error line, in characters.
const MAX_LINE_CHARS: usize = 400;
/// The start of the logger name at the end of a line that a producer, consumer or admin client logged.
const CLIENT_LOGGERS: &str = "(org.apache.kafka.clients.";

impl Chain<'_> {
    /// Adds that a node has not responded to the program, if that is the case.
    pub(super) fn add_no_response(&mut self, until: Time, pid: Pid, nodes: &[(i32, Time)], node: i32) {
        let since = nodes.iter().filter(|(id, since)| *id == node && *since <= until).map(|(_, since)| *since).min();
        if let Some(since) = since {
            self.add_client_event(since, None, pid, ClientEvent::NoResponse, ("", node.into()));
        }
    }

    /// Explains why brokers reject a program's writes.
    pub(super) fn explain_rejected_producer(&mut self, pid: Pid) -> Option<Verdict> {
        let rejection = self.lab.activity.latest_rejection(self.lab.now(), pid)?;
        let topic = rejection.topics.first().cloned().unwrap_or_default();
        self.explain_error(rejection.at, pid, rejection.error.name(), &topic)
    }

    pub(super) fn explain_error(&mut self, at: Time, pid: Pid, error: &str, topic: &str) -> Option<Verdict> {
        let until_us = at.as_micros() + MAX_REPORT_DELAY_US;
        if let Some(line) = self.lab.activity.injected_error(at, pid, error).and_then(|hit| self.log.line(hit.event_id))
        {
            self.add_event(line);
            return Some(Verdict::new(Diagnosis::Injected).detail(msg!(cause_injected, error)));
        }
        match error {
            "NOT_ENOUGH_REPLICAS" | "NOT_ENOUGH_REPLICAS_AFTER_APPEND" => {
                let line = self.log.newest(
                    until_us,
                    |line| matches!(&line.what, EventKind::UnderMinIsr { topic: subject, .. } if subject == topic),
                )?;
                let EventKind::UnderMinIsr { partition, isr, needed, .. } = &line.what else { return None };
                let topic_partition = (topic.to_owned(), *partition);
                self.partition = Some(topic_partition.clone());
                self.add_event(line);
                self.add_missing_replicas(&topic_partition);
                Some(Verdict::new(Diagnosis::MinIsr).example(msg!(cause_min_isr, isr = isr.len(), needed)))
            }
            "MESSAGE_TOO_LARGE" => {
                Some(Verdict::new(Diagnosis::RecordTooLarge).detail(msg!(cause_limit, limit = self.size_limit(topic)?)))
            }
            "INVALID_PRODUCER_EPOCH" | "PRODUCER_FENCED" | "INVALID_TXN_STATE" => {
                self.add_newest(
                    until_us,
                    |kind| matches!(kind, EventKind::WriteRefused { pid: own, .. } if *own == pid.0),
                );
                self.explain_fencing(pid, at)
            }
            "ILLEGAL_GENERATION" | "UNKNOWN_MEMBER_ID" | "FENCED_MEMBER_EPOCH" => self.explain_removal(pid, u64::MAX),
            "KAFKA_STORAGE_ERROR" => {
                let is_disk_fault = |kind: &EventKind| matches!(kind, EventKind::Fault(fault) if matches!(fault.what, FaultKind::DiskFails | FaultKind::DiskFull));
                self.add_event(self.log.newest(until_us, |line| is_disk_fault(&line.what))?);
                Some(Verdict::new(Diagnosis::DiskFailed))
            }
            _ if error.ends_with("_AUTHORIZATION_FAILED") => self.explain_denial(pid, at),
            _ => join_refusal(error).map(|diagnosis| self.verdict_for(pid, diagnosis)),
        }
    }

    /// Explains a warning or error that a program printed. One about a task, a late record or a schema gets only events.
    pub(super) fn explain_diagnostic(&mut self, line: &str) -> Option<Verdict> {
        let line: String = line.chars().take(MAX_LINE_CHARS).collect();
        let diagnostic = self.lab.activity.diagnostics().iter().rev().find(|diagnostic| diagnostic.line == line)?;
        let (at, pid) = (diagnostic.at, diagnostic.pid);
        if let Some(verdict) = self.explain_denial(pid, at) {
            return Some(verdict);
        }
        self.add_service_diagnostic_causes(diagnostic);
        if !self.is_empty() {
            return None;
        }
        if services::is_schema_error(diagnostic) && diagnostic.unresponsive_nodes.is_empty() {
            return None;
        }
        let is_framework = self.lab.activity.is_streams_instance(pid) || self.lab.activity.is_service(pid);
        if is_framework && !line.contains(CLIENT_LOGGERS) {
            // Most of a framework's own warnings are about records, and have nothing to do with a fault at the same time.
            let has = |name: &str| diagnostic.cause.exceptions.iter().any(|exception| exception == name);
            if has("MissingSourceTopicException") {
                return self.explain_unknown_topic(at, pid);
            }
            if !has("TaskMigratedException") && !has("TimeoutException") {
                return None;
            }
        }
        self.explain_client_diagnostic(diagnostic)
    }

    /// Explains a client's line by the responses that it got or missed just before.
    fn explain_client_diagnostic(&mut self, diagnostic: &LoggedDiagnostic) -> Option<Verdict> {
        let (at, pid, at_us) = (diagnostic.at, diagnostic.pid, diagnostic.at.as_micros());
        let is_recent = |then: Time| then <= at && at_us - then.as_micros() <= MAX_REPORT_DELAY_US;
        if let Some(timeout) =
            self.last_timeout(pid, at_us).filter(|timeout| at_us - timeout.at_us <= MAX_REPORT_DELAY_US)
        {
            return self.explain_timeout(timeout);
        }
        let rejection = self.lab.activity.latest_rejection(at, pid).filter(|rejection| is_recent(rejection.at));
        if let Some(rejection) = rejection {
            let topic = rejection.topics.first().cloned().unwrap_or_default();
            return self.explain_error(rejection.at, pid, rejection.error.name(), &topic);
        }
        let refusals = self.lab.activity.client_history().refusals().iter().rev();
        if let Some(refusal) = refusals.clone().find(|refusal| refusal.pid == pid && is_recent(refusal.at)) {
            return self.explain_error(refusal.at, pid, &refusal.error, &refusal.topic);
        }
        let is_refused =
            |step: &&MemberStep| step.pid == pid && is_recent(step.at) && matches!(step.what, MemberEvent::Refused(_));
        if self.lab.activity.members().steps().iter().rfind(is_refused).is_some()
            && let Some(verdict) = self.explain_not_joined(pid)
        {
            return Some(verdict);
        }
        let mut unreachable = diagnostic.unresponsive_nodes.clone();
        unreachable.extend(self.bootstrap_node(pid).map(|node| (node, at)));
        let found = unreachable
            .iter()
            .filter_map(|(node, _)| Some((*node, self.log.unreachable_cause(*node, CLIENTS, at_us, at_us)?)));
        if let Some((node, line)) = found.max_by_key(|(_, line)| line.id) {
            self.add_no_response(at, pid, &diagnostic.unresponsive_nodes, node);
            self.add_event(line);
            return Some(Verdict::new(Diagnosis::BrokerUnreachable).detail(msg!(cause_unreachable, broker = node)));
        }
        self.explain_unknown_topic(at, pid).or_else(|| self.explain_failed_send(pid, at))
    }

    /// The node that a program first tried to connect to, if no node has responded to it yet.
    pub(super) fn bootstrap_node(&self, pid: Pid) -> Option<i32> {
        if self.lab.activity.client_history().answered(pid).next().is_some() {
            return None;
        }
        self.lab.activity.behavior(pid)?.first_node
    }

    /// Explains an unknown topic, including its deletion if it once existed.
    pub(super) fn explain_unknown_topic(&mut self, at: Time, pid: Pid) -> Option<Verdict> {
        let topic = self.lab.activity.client_history().unknown().get(&pid)?.first()?.clone();
        let [created, deleted] = [Change::TopicCreated, Change::TopicDeleted].map(|change| change(topic.clone()));
        // A topic that is created automatically is unknown for a moment.
        let creation = self.log.newest(u64::MAX, |line| has_change(&line.what, &created));
        let is_new = creation.is_some_and(|line| line.at_us + MAX_REPORT_DELAY_US >= at.as_micros());
        if self.lab.metadata()?.topic(&topic).is_some() && !is_new {
            return None;
        }
        self.add_client_event(at, None, pid, ClientEvent::UnknownTopic, (&topic, 0));
        self.add_newest(at.as_micros(), |kind| has_change(kind, &deleted));
        Some(Verdict::new(Diagnosis::UnknownTopic).detail(msg!(cause_topic, topic)))
    }
}
