//! The log lines and exceptions of group management, under the names of the Java classes that produce them.

use ottla_client::{JavaError, Level, LogLine};

pub(super) const ASSIGNOR: &str = "org.apache.kafka.streams.processor.internals.StreamsPartitionAssignor";
pub(super) const STANDBY_ASSIGNOR: &str =
    "org.apache.kafka.streams.processor.internals.assignment.DefaultStandbyTaskAssignor";
pub(super) const THREAD: &str = "org.apache.kafka.streams.processor.internals.StreamThread";
pub(super) const TOPIC_MANAGER: &str = "org.apache.kafka.streams.processor.internals.InternalTopicManager";

/// The lines that one thread has logged.
#[derive(Clone, Debug)]
pub(super) struct GroupLog {
    thread: String,
    pub(super) lines: Vec<LogLine>,
}

impl GroupLog {
    pub(super) fn new(thread: &str) -> GroupLog {
        GroupLog { thread: thread.to_owned(), lines: Vec::new() }
    }

    /// The text that a logger puts before its messages.
    pub(super) fn prefix(&self, logger: &str) -> String {
        match logger {
            STANDBY_ASSIGNOR => String::new(),
            ASSIGNOR => format!("stream-thread [{}-consumer] ", self.thread),
            // The topic manager takes the name of the thread that constructs `KafkaStreams`.
            TOPIC_MANAGER => "stream-thread [main] ".to_owned(),
            _ => format!("stream-thread [{}] ", self.thread),
        }
    }

    pub(super) fn warn(&mut self, logger: &'static str, text: &str) {
        self.lines.push(LogLine { level: Level::Warn, text: self.prefix(logger) + text, logger });
    }

    pub(super) fn error(&mut self, logger: &'static str, text: &str) {
        self.lines.push(LogLine { level: Level::Error, text: self.prefix(logger) + text, logger });
    }
}

/// An exception in the package `org.apache.kafka.streams.errors`.
pub(super) fn exception(name: &str, message: impl Into<String>) -> JavaError {
    JavaError::new(format!("org.apache.kafka.streams.errors.{name}"), message)
}

pub(super) fn invalid_topology(message: &str) -> JavaError {
    exception("TopologyException", format!("Invalid topology: {message}"))
}
