//! The structs that several streams group messages contain.

use crate::frame::fields::{NullableStruct, define_messages};

define_messages! {
    /// The topics that an application reads and writes, by sub-topology.
    Topology {
        /// The topology epoch.
        epoch: i32,
        /// The sub-topologies.
        subtopologies: Vec<Subtopology>,
    }

    /// The topics of one sub-topology.
    Subtopology {
        /// The ID, which is the first part of a task's name.
        subtopology_id: String,
        /// The input topics, without repartition topics.
        source_topics: Vec<String>,
        /// Regular expressions for further input topics.
        source_topic_regex: Vec<String>,
        /// The changelog topics of the stores.
        state_changelog_topics: Vec<TopicInfo>,
        /// The repartition topics that the sub-topology writes.
        repartition_sink_topics: Vec<String>,
        /// The repartition topics that the sub-topology reads.
        repartition_source_topics: Vec<TopicInfo>,
        /// The sets of topics that must be co-partitioned.
        copartition_groups: Vec<CopartitionGroup>,
    }

    /// Topics that must have the same number of partitions.
    CopartitionGroup {
        /// Indexes into the sub-topology's `source_topics`.
        source_topics: Vec<i16>,
        /// Indexes into the sub-topology's `source_topic_regex`.
        source_topic_regex: Vec<i16>,
        /// Indexes into the sub-topology's `repartition_source_topics`.
        repartition_source_topics: Vec<i16>,
    }

    /// An internal topic.
    TopicInfo {
        /// The topic name.
        name: String,
        /// The number of partitions, or 0 to let the coordinator derive it.
        partitions: i32,
        /// The replication factor, or 0 for the cluster's default.
        replication_factor: i16,
        /// The topic's configuration.
        topic_configs: Vec<KeyValue>,
    }

    /// A config or a client tag.
    KeyValue {
        /// The name.
        key: String,
        /// The value.
        value: String,
    }

    /// Tasks of one sub-topology.
    TaskIds {
        /// The sub-topology's ID.
        subtopology_id: String,
        /// The partition of each task.
        partitions: Vec<i32>,
    }

    /// A member's tasks, by role.
    Assignment {
        /// The active tasks.
        active_tasks: Vec<TaskIds>,
        /// The standby tasks.
        standby_tasks: Vec<TaskIds>,
        /// The warm-up tasks.
        warmup_tasks: Vec<TaskIds>,
    }

    /// The sum of a task's changelog offsets.
    TaskOffset {
        /// The sub-topology's ID.
        subtopology_id: String,
        /// The task's partition.
        partition: i32,
        /// The sum.
        offset: i64,
    }

    /// An instance's address for interactive queries (`application.server`).
    Endpoint {
        /// The host name.
        host: String,
        /// The port.
        port: u16,
    }
}

impl NullableStruct for Topology {}
impl NullableStruct for Endpoint {}
