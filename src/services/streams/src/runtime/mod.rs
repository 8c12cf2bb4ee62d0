//! Runs a topology against a cluster.
//!
//! An instance has stream threads, and each thread has tasks. A thread is a state machine that advances after every input of
//! its process. Where Java's thread would block, it only keeps its clients alive.

mod changelog_reader;
mod errors;
mod global;
mod handlers;
mod instance;
mod interval;
mod producer;
mod record_queue;
mod state_directory;
mod store;
mod task;
mod thread;

pub(crate) use instance::{KafkaStreams, State};

use crate::{config::StreamsConfig, processor::RawRecord, topology::Topology};
use ottla_client::{Admin, AdminEvent, AdminResponse, CallId, ConsumerRecord, JavaError, Level, LogLine};
use ottla_fact::{StreamsFact, StreamsFactKind};
use ottla_java::Tool;
use ottla_world::Time;
use state_directory::StateDirectory;

/// The parts of an instance that its threads share while the process handles one input.
struct Env<'e, 'a, 'w> {
    tool: &'e mut Tool<'a, 'w>,
    config: &'e StreamsConfig,
    topology: &'e Topology,
    directory: &'e mut StateDirectory,
    admin: &'e mut Admin,
    /// The admin calls that this input completed.
    admin_events: &'e [AdminEvent],
    /// The tasks that hold the global stores.
    globals: &'e [crate::processor::Task],
}

impl<'e> Env<'e, '_, '_> {
    fn now(&self) -> Time {
        self.tool.cx.now()
    }

    fn admin_result(&self, call: CallId) -> Option<&'e Result<AdminResponse, JavaError>> {
        self.admin_events.iter().find(|event| event.call == call).map(|event| &event.result)
    }

    fn note(&mut self, kind: StreamsFactKind) {
        self.tool.cx.note(StreamsFact { application_id: self.config.application_id.clone(), kind });
    }

    fn warn(&mut self, text: String, logger: &'static str) {
        self.tool.log(&LogLine { level: Level::Warn, text, logger });
    }

    fn log_all(&mut self, lines: Vec<LogLine>) {
        lines.iter().for_each(|line| self.tool.log(line));
    }
}

fn raw_record(record: &ConsumerRecord) -> RawRecord {
    let ConsumerRecord { key, value, timestamp_ms, headers, .. } = record;
    RawRecord { key: key.clone(), value: value.clone(), timestamp_ms: *timestamp_ms, headers: headers.clone() }
}
