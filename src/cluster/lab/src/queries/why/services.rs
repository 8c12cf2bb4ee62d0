//! Explains a failed Connect task, a late record and a schema error. The causes are read from the programs' current state, so
//! a task that has been restarted has none.

use super::chain::Chain;
use crate::{messages::msg, observers::activity::LoggedDiagnostic};
use ottla_fact::{ConnectFact, ConnectFactKind, SchemaFact};
use ottla_shell::{connect::worker_of, registry::registry_of};
use ottla_shell::{registry::is_magic_byte_error, streams::StreamsMessage};
use ottla_view::{
    EventKind, EventLine, ServiceEvent, StreamsEvent,
    connect::{ConnectTask, RecordOutcome},
    schemas::SubjectRow,
};
use ottla_world::Pid;

/// The longest time between an event and the error that a program prints about it, in microseconds.
const REPORT_DELAY_US: u64 = 1_000_000;
/// The exceptions of the registry's Java and Python clients.
const SCHEMA_ERRORS: [&str; 4] =
    ["SerializationException", "RestClientException", "SerializationError", "SchemaRegistryError"];
const DAY_MS: i64 = 86_400_000;

pub(super) fn is_schema_error(diagnostic: &LoggedDiagnostic) -> bool {
    SCHEMA_ERRORS
        .iter()
        .any(|error| diagnostic.line.contains(error) || diagnostic.cause.exceptions.iter().any(|class| class == error))
}

/// A cause that is an event of the log, or a state at a time.
enum Step<'a> {
    Event(&'a EventLine),
    State(u64, ServiceEvent, String),
}

impl<'a> Chain<'a> {
    /// Adds the causes of the newest event with this text.
    pub(super) fn add_service_event_causes(&mut self, text: &str) {
        let Some(event) = self.log.newest(self.now_us(), |line| line.text == text) else { return };
        let steps = match event.what {
            EventKind::Service(ServiceEvent::TaskFailed) => self.failed_task(event),
            EventKind::Service(ServiceEvent::SchemaRejected) => self.rejected_schema(event),
            EventKind::Streams { pid, event: StreamsEvent::LateRecordDropped(_), .. } => {
                self.late_record(Pid(pid), event.at_us, None)
            }
            _ => None,
        };
        self.add_steps(steps.unwrap_or_default());
    }

    fn add_steps(&mut self, steps: Vec<Step<'a>>) {
        for step in steps {
            match step {
                Step::Event(line) => self.add_event(line),
                Step::State(at_us, kind, text) => self.add_state(at_us, kind, text),
            }
        }
    }

    /// Adds the causes of a line that a program printed, if it is about one of these problems.
    pub(super) fn add_service_diagnostic_causes(&mut self, diagnostic: &LoggedDiagnostic) {
        let at_us = diagnostic.at.as_micros();
        let recent = |kind| {
            let line = self.log.newest(at_us, |line| line.what == EventKind::Service(kind));
            line.filter(|line| at_us - line.at_us <= REPORT_DELAY_US)
        };
        let steps = if StreamsMessage::LateRecord.is_in(&diagnostic.line) {
            self.late_record(diagnostic.pid, at_us, Some(&diagnostic.line))
        } else if self.lab.activity.is_service(diagnostic.pid) {
            recent(ServiceEvent::TaskFailed).filter(|line| line.at_us == at_us).and_then(|line| self.failed_task(line))
        } else if is_schema_error(diagnostic) {
            match recent(ServiceEvent::SchemaRejected) {
                Some(event) => self.rejected_schema(event),
                None => self.unknown_magic_byte(diagnostic.pid, at_us),
            }
        } else {
            None
        };
        self.add_steps(steps.unwrap_or_default());
    }

    fn pids(&self) -> impl Iterator<Item = Pid> + use<'a> {
        self.lab.world().processes().map(|info| info.pid)
    }

    fn failed_task(&self, event: &'a EventLine) -> Option<Vec<Step<'a>>> {
        let is_reported = |task: &ConnectTask| {
            let Some(class) = task.error.as_ref().and_then(|error| error.class.rsplit('.').next()) else {
                return false;
            };
            let kind = ConnectFactKind::TaskFailed { exception: class.to_owned() };
            let task = format!("{}-{}", task.connector, task.number);
            ConnectFact { worker: String::new(), task, kind }.to_string() == event.text
        };
        let workers = Vec::from_iter(self.pids().filter_map(|pid| worker_of(self.lab.world(), pid)));
        let task = workers.iter().flat_map(|worker| &worker.tasks).find(|task| is_reported(task))?;
        let (error, kind) = (task.error.as_ref()?, ServiceEvent::TaskFailed);
        let message = error.cause.as_ref().unwrap_or(&error.message).lines().next().unwrap_or_default();
        let mut steps = vec![Step::Event(event)];
        let Some(record) = task.records.last().filter(|record| record.outcome == RecordOutcome::Failed) else {
            steps.push(Step::State(event.at_us, kind, msg!(why_task_error, message)));
            return Some(steps);
        };
        let stage = record.error_stage.as_deref().unwrap_or_default();
        if matches!(stage, "KEY_CONVERTER" | "VALUE_CONVERTER" | "HEADER_CONVERTER" | "TRANSFORMATION") {
            let mut connectors = workers.iter().flat_map(|worker| &worker.connectors);
            let config =
                connectors.find(|connector| connector.name == task.connector).map(|connector| &connector.config);
            let tolerates =
                |(key, value): &(String, String)| key == "errors.tolerance" && value.eq_ignore_ascii_case("all");
            if config.is_some_and(|config| !config.iter().any(tolerates)) {
                steps.push(Step::State(event.at_us, kind, msg!(why_no_tolerance).to_owned()));
            }
        }
        steps.push(Step::State(event.at_us, kind, msg!(why_stage_failed, stage, message)));
        if let Some((partition, offset)) = record.position {
            steps.extend(self.production(kind, &record.topic, partition, offset));
        }
        Some(steps)
    }

    /// The moment at which a record was acknowledged, if that is known.
    fn production(&self, kind: ServiceEvent, topic: &str, partition: i32, offset: i64) -> Option<Step<'a>> {
        let mut written = self.lab.activity.record_history().written().iter();
        let entry = written.rfind(|it| (it.topic.as_str(), it.partition, it.offset) == (topic, partition, offset))?;
        Some(Step::State(entry.at.as_micros(), kind, msg!(why_produced, topic, partition, offset, value = entry.value)))
    }

    /// The causes of the record that `warning` is about, or else the newest late one.
    fn late_record(&self, pid: Pid, at_us: u64, warning: Option<&str>) -> Option<Vec<Step<'a>>> {
        let instance = self.lab.streams_instance(pid)?;
        let (view, arrival, window) = instance.tasks.iter().flat_map(|task| &task.windows).find_map(|view| {
            let mut late = view.arrivals.iter().rev().filter(|arrival| arrival.late > 0);
            late.find_map(|arrival| {
                let (timestamp_ms, stream_time_ms) = (arrival.timestamp_ms, arrival.stream_time_ms);
                let window = view.windows.iter().find(|window| {
                    let is_own = arrival.key.as_ref() == Some(&window.key)
                        && (window.start_ms..=window.end_ms).contains(&timestamp_ms);
                    let fragments = [
                        format!("timestamp=[{timestamp_ms}] window=[{},", window.start_ms),
                        format!("streamTime=[{stream_time_ms}]"),
                    ];
                    let is_named = warning.is_none_or(|line| fragments.iter().all(|part| line.contains(part)));
                    is_own && is_named && window.closed_by.is_some_and(|closing| closing <= arrival.number)
                });
                Some((view, arrival, window?))
            })
        })?;
        let seconds = |timestamp_ms: i64| timestamp_ms.rem_euclid(DAY_MS) / 1000;
        let (start, end, grace) = (seconds(window.start_ms), seconds(window.end_ms), view.grace_ms / 1000);
        let kind = ServiceEvent::RecordSkipped;
        Some(vec![
            Step::State(at_us, kind, msg!(why_late_dropped, key = window.key, time = seconds(arrival.timestamp_ms))),
            Step::State(at_us, kind, msg!(why_window_closed, start, end, grace)),
            Step::State(at_us, kind, msg!(why_stream_time, time = seconds(arrival.stream_time_ms))),
        ])
    }

    fn rejected_schema(&self, event: &'a EventLine) -> Option<Vec<Step<'a>>> {
        let is_reported =
            |row: &SubjectRow| SchemaFact::Rejected { subject: row.name.clone() }.to_string() == event.text;
        let registries = self.pids().filter_map(|pid| registry_of(self.lab.world(), pid));
        let subject = registries.flat_map(|registry| registry.subjects).find(is_reported)?;
        // The subject's last rejected schema belongs to this event only if no later rejection was logged.
        self.log.newest(self.now_us(), |line| line.text == event.text).filter(|latest| latest.id == event.id)?;
        let (rejected, kind) = (subject.rejected.last()?, ServiceEvent::SchemaRejected);
        let mut steps = vec![Step::Event(event)];
        steps.push(Step::State(
            event.at_us,
            kind,
            msg!(why_compatibility, subject = subject.name, level = rejected.level),
        ));
        for reason in &rejected.reasons {
            let direction = if reason.is_backward { "backward" } else { "forward" };
            let (version, error) = (reason.version, &reason.error_type);
            let text = match &reason.field {
                Some(field) if error == "READER_FIELD_MISSING_DEFAULT_VALUE" => {
                    msg!(why_no_default, direction, version, field)
                }
                _ => msg!(why_incompatible, direction, version, error),
            };
            steps.push(Step::State(event.at_us, kind, text));
        }
        Some(steps)
    }

    fn unknown_magic_byte(&self, pid: Pid, at_us: u64) -> Option<Vec<Step<'a>>> {
        let used = self.lab.activity.schema_uses().iter().rfind(|entry| entry.pid == pid.0 && !entry.is_writer)?;
        // Any other error already says all that is known.
        used.error.as_ref().filter(|error| is_magic_byte_error(error))?;
        let mut fetched = self
            .lab
            .activity
            .record_history()
            .delivered()
            .iter()
            .filter(|entry| entry.pid == pid && entry.topic == used.topic);
        let record = fetched.find(|entry| !entry.is_tombstone && !entry.value.starts_with('\0'))?;
        let (topic, partition, offset, kind) =
            (&used.topic, record.partition, record.offset, ServiceEvent::SchemaRegistered);
        let mut steps = vec![Step::State(at_us, kind, msg!(why_unframed, topic, partition, offset))];
        steps.extend(self.production(kind, topic, partition, offset));
        Some(steps)
    }
}
