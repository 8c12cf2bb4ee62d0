//! Views of Kafka Streams instances, for the diagram and for lessons.

use serde::{Deserialize, Serialize};

/// A process that runs a Streams application.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StreamsInstance {
    /// Its process id, which is also that of its [`ClientCard`](crate::ClientCard).
    pub pid: u32,
    /// Its fully qualified main class.
    pub class: String,
    /// Its `application.id`.
    pub application_id: String,
    /// Its properties, including those that the program sets, by name.
    pub properties: Vec<(String, String)>,
    /// Its state.
    pub state: InstanceState,
    /// Whether the process is suspended. Other instances may have taken over its tasks since.
    pub is_paused: bool,
    /// The class name of the exception that stopped it.
    pub error: Option<String>,
    /// Its sub-topologies, by id.
    pub subtopologies: Vec<SubtopologyRow>,
    /// Its active, standby and global tasks.
    pub tasks: Vec<TaskRow>,
}

/// A simplified `KafkaStreams.State`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum InstanceState {
    /// Waiting for an assignment, or restoring.
    #[default]
    Rebalancing,
    /// All active tasks are running.
    Running,
    /// Closing after a signal.
    PendingShutdown,
    /// Stopped by an exception.
    Error,
}

/// A sub-topology. Internal topics have their full names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SubtopologyRow {
    /// The first number of its tasks' ids.
    pub id: u32,
    /// Whether it fills a global store.
    pub is_global: bool,
    /// The DSL methods that it consists of, such as `flatMapValues`.
    pub operators: Vec<String>,
    /// The topics that it consumes.
    pub sources: Vec<StreamsTopic>,
    /// The topics that it produces to, except changelogs.
    pub sinks: Vec<StreamsTopic>,
    /// The changelog topics of its stores.
    pub changelogs: Vec<StreamsTopic>,
}

/// A topic that a topology uses.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StreamsTopic {
    /// Its name.
    pub name: String,
    /// Whether Streams creates it, as a repartition or changelog topic.
    pub is_internal: bool,
}

/// A task on one instance.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TaskRow {
    /// The id of its sub-topology.
    pub subtopology: u32,
    /// The partition that it consumes of each source topic; 0 for a global task.
    pub partition: i32,
    /// Its state.
    pub state: TaskState,
    /// Each source topic with the offset of the next record to process, where that is known.
    pub positions: Vec<(String, i64)>,
    /// The number of records that it has processed on this instance.
    pub processed: u64,
    /// Its `dropped-records-total` metric.
    pub dropped: u64,
    /// The highest timestamp that it has processed.
    pub stream_time_ms: Option<i64>,
    /// Its state stores.
    pub stores: Vec<StoreRow>,
    /// Its windowed aggregation, if it has one.
    pub windows: Option<WindowsView>,
}

/// The state of a task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum TaskState {
    /// Reading its changelogs before it can process records.
    #[default]
    Restoring,
    /// Processing records.
    Running,
    /// Following the changelogs of a task that is active on another instance.
    Standby,
}

/// A state store of a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StoreRow {
    /// Its name.
    pub name: String,
    /// The topic that it is restored from.
    pub changelog: Option<String>,
    /// Its first entries, by key.
    pub entries: Vec<StoreEntry>,
    /// The total number of entries.
    pub entry_count: u64,
    /// The current or last restoration on this instance.
    pub restore: Option<RestoreProgress>,
}

/// An entry of a store, as text that is truncated to 40 characters.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StoreEntry {
    /// The record key, without its window.
    pub key: String,
    /// The start and end of its window. In a join's store, both are the record's timestamp.
    pub window_ms: Option<(i64, i64)>,
    /// The value.
    pub value: String,
    /// Whether the value is only in the cache, and not yet in the changelog or the output.
    pub is_dirty: bool,
}

/// The progress of a store through its changelog partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RestoreProgress {
    /// The offset at which the restoration started.
    pub start_offset: i64,
    /// The offset of the next record to restore.
    pub position: i64,
    /// The offset at which the store is up to date.
    pub end_offset: i64,
    /// The number of records restored.
    pub restored: u64,
}

/// A windowed aggregation and the latest records that it received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WindowsView {
    /// The kind and size of its windows.
    pub kind: WindowKind,
    /// The grace period.
    pub grace_ms: i64,
    /// Whether results are emitted only when their window closes.
    pub is_suppressed: bool,
    /// The windows of `arrivals`, including those that have expired from the store.
    pub windows: Vec<WindowRow>,
    /// The latest records, in order of arrival.
    pub arrivals: Vec<ArrivalRow>,
}

/// A window definition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum WindowKind {
    /// Tumbling or hopping windows.
    Time {
        /// The size of a window.
        size_ms: i64,
        /// The distance between window starts, which is the size for tumbling windows.
        advance_ms: i64,
    },
    /// Session windows.
    Session {
        /// The inactivity gap.
        gap_ms: i64,
    },
}

/// A window of one key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WindowRow {
    /// The key.
    pub key: String,
    /// The start, inclusive.
    pub start_ms: i64,
    /// The end, which is exclusive for a time window and inclusive for a session.
    pub end_ms: i64,
    /// The aggregate.
    pub value: String,
    /// The number of the arrival that closed it.
    pub closed_by: Option<u64>,
}

/// A record that reached a windowed aggregation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ArrivalRow {
    /// Its position in the order of arrival, from 1.
    pub number: u64,
    /// Its key. A record without one is dropped.
    pub key: Option<String>,
    /// Its timestamp.
    pub timestamp_ms: i64,
    /// The aggregation's stream time after this record.
    pub stream_time_ms: i64,
    /// The number of windows that it was added to.
    pub accepted: u32,
    /// The number of its windows that had closed.
    pub late: u32,
}
