//! The client's part of the streams protocol (KIP-1071), in which the coordinator creates the topics and assigns the tasks.

use super::log::{GroupLog, THREAD, exception, invalid_topology};
use super::{GroupConfig, TaskAssignment, TaskId, topics, unknown_task};
use crate::topology::{InternalTopic, Subtopology, Topology};
use ottla_client::{Consumer, JavaError, StreamsTasks, TopicPartition};
use ottla_wire::streams::{self as wire, Status};
use ottla_world::Time;

/// The topology as a joining member sends it. Topics and sub-topologies are sorted, because the coordinator compares the
/// topologies of its members.
pub(super) fn describe(topology: &Topology, config: &GroupConfig) -> wire::Topology {
    let mut subtopologies: Vec<_> =
        topics::task_subtopologies(topology).map(|part| describe_subtopology(part, config)).collect();
    subtopologies.sort_by(|a, b| a.subtopology_id.cmp(&b.subtopology_id));
    wire::Topology { epoch: 0, subtopologies }
}

fn describe_subtopology(subtopology: &Subtopology, config: &GroupConfig) -> wire::Subtopology {
    let mut described = wire::Subtopology {
        subtopology_id: subtopology.id.to_string(),
        source_topics: subtopology.source_topics.clone(),
        state_changelog_topics: describe_topics(&subtopology.changelog_topics, config),
        repartition_sink_topics: subtopology.repartition_sink_topics.clone(),
        repartition_source_topics: describe_topics(&subtopology.repartition_source_topics, config),
        ..wire::Subtopology::default()
    };
    described.source_topics.sort();
    described.repartition_sink_topics.sort();
    for group in &subtopology.copartition_groups {
        described.copartition_groups.push(wire::CopartitionGroup {
            source_topics: indexes_in(group, described.source_topics.iter()),
            source_topic_regex: Vec::new(),
            repartition_source_topics: indexes_in(group, described.repartition_source_topics.iter().map(|t| &t.name)),
        });
    }
    described
}

/// The indexes of those `topics` that belong to `group`.
fn indexes_in<'a>(group: &[String], topics: impl Iterator<Item = &'a String>) -> Vec<i16> {
    (0..).zip(topics).filter(|(_, topic)| group.contains(topic)).map(|(index, _)| index).collect()
}

fn describe_topics(internal: &[InternalTopic], config: &GroupConfig) -> Vec<wire::TopicInfo> {
    let describe = |topic: &InternalTopic| wire::TopicInfo {
        name: topic.name.clone(),
        partitions: topic.partitions.unwrap_or(0),
        replication_factor: config.replication_factor,
        topic_configs: topics::configs(topic, config)
            .into_iter()
            .map(|(key, value)| wire::KeyValue { key, value })
            .collect(),
    };
    let mut described: Vec<_> = internal.iter().map(describe).collect();
    described.sort_by(|a, b| a.name.cmp(&b.name));
    described
}

/// Converts the tasks that the coordinator assigned. A warm-up task runs as a standby task.
pub(super) fn read_assignment(topology: &Topology, tasks: &StreamsTasks) -> Result<TaskAssignment, JavaError> {
    let mut assignment = TaskAssignment::default();
    for (is_active, tasks) in [(true, &tasks.active), (false, &tasks.standby), (false, &tasks.warmup)] {
        for (id, partition) in tasks.iter().flat_map(|(id, partitions)| partitions.iter().map(move |p| (id, *p))) {
            let subtopology = topics::task_subtopologies(topology).find(|part| id.parse() == Ok(part.id));
            let subtopology = subtopology.ok_or_else(|| unknown_task(&format!("{id}_{partition}")))?;
            let task = TaskId { subtopology: subtopology.id, partition };
            if is_active {
                let inputs = subtopology.input_topics().map(|topic| TopicPartition::new(topic, partition));
                assignment.active.insert(task, inputs.collect());
            } else {
                assignment.standby.insert(task);
            }
        }
    }
    Ok(assignment)
}

/// Turns the statuses that the coordinator reports into exceptions.
#[derive(Clone, Debug, Default)]
pub(super) struct StatusWatch {
    /// The start and the end of the wait for missing source topics, which lasts two heartbeat intervals.
    topic_wait: Option<(Time, Time)>,
}

impl StatusWatch {
    pub(super) fn deadline(&self) -> Option<Time> {
        self.topic_wait.map(|(_, deadline)| deadline)
    }

    pub(super) fn check(&mut self, now: Time, consumer: &Consumer, log: &mut GroupLog) -> Result<(), JavaError> {
        if let Some(detail) = consumer.streams_status(Status::SHUTDOWN_APPLICATION) {
            return Err(exception("StreamsException", detail));
        }
        if let Some(detail) = consumer.streams_status(Status::INCORRECTLY_PARTITIONED_TOPICS) {
            log.error(THREAD, detail);
            return Err(invalid_topology(detail));
        }
        let Some(detail) = consumer.streams_status(Status::MISSING_SOURCE_TOPICS) else {
            self.topic_wait = None;
            return Ok(());
        };
        let timeout_ms = 2 * consumer.coordinator_heartbeat_interval_ms();
        let (start, deadline) = *self.topic_wait.get_or_insert((now, now.plus_millis(timeout_ms)));
        if now < deadline {
            return Ok(());
        }
        let text = format!("Missing source topics: {detail}. Timeout exceeded after {}ms.", now.millis_since(start));
        log.error(THREAD, &text);
        Err(exception("MissingSourceTopicException", text))
    }
}
