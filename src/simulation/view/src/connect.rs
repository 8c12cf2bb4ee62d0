//! Views of Kafka Connect workers, for the diagram, the console and lessons.

use serde::Serialize;

/// The maximum number of delivered records, and separately of other records, that a task reports.
pub const MAX_TRACED_RECORDS: usize = 5;

/// The maximum number of characters in a [`TracedValue`].
pub const MAX_TRACED_CHARS: usize = 200;

/// A process that runs a Connect worker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConnectWorker {
    /// Its process id.
    pub pid: u32,
    /// Its `worker_id`: the host and port of its REST API, such as `localhost:8083`.
    pub id: String,
    /// Its membership of a Connect cluster; `None` in standalone mode.
    pub group: Option<WorkerGroup>,
    /// The properties in its configuration file, by key.
    pub properties: Vec<(String, String)>,
    /// Whether it has started, so that its REST API serves requests.
    pub is_ready: bool,
    /// Whether the process is suspended. The lab sets this.
    pub is_paused: bool,
    /// Every connector that it knows of, by name, including those that other workers run.
    pub connectors: Vec<ConnectorRow>,
    /// The tasks on this worker, including failed ones, by connector and number.
    pub tasks: Vec<ConnectTask>,
}

/// A distributed worker's membership of its group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WorkerGroup {
    /// Its `group.id`.
    pub id: String,
    /// The generation of its assignment; -1 before the first one.
    pub generation: i32,
    /// The `worker_id` of the leader, according to its assignment.
    pub leader: Option<String>,
    /// Whether it is joining the group or waiting for its assignment.
    pub is_rebalancing: bool,
    /// What remains of `scheduled.rebalance.max.delay.ms`, while the leader waits for a lost worker to return.
    pub rebalance_delay_ms: Option<u64>,
    /// Its config, offset and status topics, in that order.
    pub internal_topics: Vec<String>,
}

/// Whether a connector copies data into Kafka or out of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ConnectorType {
    /// Into Kafka.
    #[default]
    Source,
    /// Out of Kafka.
    Sink,
}

/// The state of a connector or task, as in the REST API.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
#[allow(missing_docs, reason = "these are Kafka's names")]
pub enum ConnectState {
    #[default]
    Unassigned,
    Running,
    Paused,
    Stopped,
    Failed,
    Restarting,
}

/// The status of a connector or task, as the REST API reports it. It can name a worker that has died.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConnectStatus {
    /// Its state.
    pub state: ConnectState,
    /// The `worker_id` of the worker that reported the state; empty if none has.
    pub worker: String,
    /// Its stack trace, if it has failed.
    pub trace: Option<String>,
}

/// A connector.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConnectorRow {
    /// Its name.
    pub name: String,
    /// Its fully qualified class.
    pub class: String,
    /// Its type.
    pub kind: ConnectorType,
    /// Its configuration, by key.
    pub config: Vec<(String, String)>,
    /// Its status.
    pub status: ConnectStatus,
    /// The status of each of its tasks, by number.
    pub tasks: Vec<ConnectStatus>,
}

/// A task on the worker that runs it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConnectTask {
    /// The name of its connector.
    pub connector: String,
    /// Its number, from 0.
    pub number: u32,
    /// Its connector's type.
    pub kind: ConnectorType,
    /// Its state.
    pub state: ConnectState,
    /// The exception that stopped it.
    pub error: Option<ConnectError>,
    /// The topics that it produces to or consumes, without the dead-letter topic.
    pub topics: Vec<String>,
    /// Its `errors.deadletterqueue.topic.name`.
    pub dead_letter_topic: Option<String>,
    /// The system at its other end.
    pub external: ExternalSystem,
    /// Its progress in each source partition or assigned topic partition.
    pub offsets: Vec<TaskOffset>,
    /// What it has done since it started on this worker.
    pub counters: TaskCounters,
    /// The stages that a value passes: a source's transforms and then its converter, or a sink's converter and then
    /// its transforms.
    pub stages: Vec<TaskStage>,
    /// Its latest records, oldest first. See [`MAX_TRACED_RECORDS`].
    pub records: Vec<TracedRecord>,
}

/// An exception, reduced to what a diagram has room for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ConnectError {
    /// Its fully qualified class. This is the exception of the stage, not the error handler's wrapper.
    pub class: String,
    /// Its message.
    pub message: String,
    /// The message of its root cause, if it has a cause.
    pub cause: Option<String>,
}

/// The system that a task reads from or writes to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExternalSystem {
    /// Its kind.
    pub kind: ExternalKind,
    /// The file's path or the index's name. Empty for the standard streams and the tweet feed.
    pub name: String,
}

/// The kind of an [`ExternalSystem`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ExternalKind {
    /// A file, or the worker's standard input or output.
    #[default]
    File,
    /// An index of the search service.
    SearchIndex,
    /// The tweet feed.
    TweetFeed,
}

/// A task's progress in one partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TaskOffset {
    /// A sink's topic partition, as `posts-0`, or a source partition as JSON, as `{"filename":"a.txt"}`.
    pub partition: String,
    /// A sink's next offset, or the source offset of the last acknowledged record as JSON.
    pub position: Option<String>,
    /// The committed offset, in the same form. The task resumes from it after a crash.
    pub committed: Option<String>,
}

/// The numbers of records that a task has handled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TaskCounters {
    /// Read from the external system or from Kafka.
    pub read: u64,
    /// Acknowledged by Kafka, or written to the external system.
    pub written: u64,
    /// Dropped by a transform.
    pub filtered: u64,
    /// Skipped because of `errors.tolerance=all`, including those in `dead_lettered`.
    pub skipped: u64,
    /// Produced to the dead-letter topic.
    pub dead_lettered: u64,
}

/// A value converter or a transform.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TaskStage {
    /// Its fully qualified class.
    pub class: String,
    /// A transform's alias in `transforms`; `None` for the converter.
    pub alias: Option<String>,
}

/// A record on its way through a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TracedRecord {
    /// Its position among the records that the task has read since it started, from 1.
    pub number: u64,
    /// The topic that a source produces it to, or that a sink consumed it from.
    pub topic: String,
    /// Its partition and offset, once they are known. They link a source's record to a sink's.
    pub position: Option<(i32, i64)>,
    /// Its value as it entered the task, and then as it left each stage that it passed.
    pub values: Vec<TracedValue>,
    /// What a sink wrote to the external system, such as a line or a document.
    pub written: Option<String>,
    /// What became of it.
    pub outcome: RecordOutcome,
    /// Why it failed, at the stage after its last value. After the last stage, that is the producer or the sink.
    pub error: Option<ConnectError>,
    /// Kafka's name for where it failed, such as `VALUE_CONVERTER` or `KEY_CONVERTER`.
    pub error_stage: Option<String>,
    /// The error headers of its dead letter, without the stack trace.
    pub error_headers: Vec<(String, String)>,
}

/// A record's value between two stages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum TracedValue {
    /// A null value.
    Null,
    /// Serialized bytes.
    Bytes {
        /// The first bytes.
        start: Vec<u8>,
        /// The total number of bytes.
        length: u64,
    },
    /// Connect data.
    Data {
        /// Its type, such as `String`, `Map` or `Struct`.
        kind: String,
        /// The start of what Java's `toString` returns, such as `{msg=hello}`.
        text: String,
    },
}

impl TracedValue {
    /// The start of a serialized value.
    pub fn from_bytes(bytes: Option<&[u8]>) -> TracedValue {
        bytes.map_or(TracedValue::Null, |bytes| TracedValue::Bytes {
            start: bytes[..bytes.len().min(MAX_TRACED_CHARS)].to_vec(),
            length: bytes.len() as u64,
        })
    }

    /// The start of a value of Connect's data model.
    pub fn from_data(kind: &str, text: &str) -> TracedValue {
        TracedValue::Data { kind: kind.to_owned(), text: text.chars().take(MAX_TRACED_CHARS).collect() }
    }
}

/// What became of a record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum RecordOutcome {
    /// The task is still working on it.
    #[default]
    Pending,
    /// Kafka acknowledged it, or the sink wrote it.
    Delivered,
    /// The transform after its last value dropped it.
    Filtered,
    /// It failed, and the task skipped it.
    Skipped,
    /// It failed, and the task produced it to the dead-letter topic.
    DeadLettered,
    /// It failed, and stopped the task.
    Failed,
}
