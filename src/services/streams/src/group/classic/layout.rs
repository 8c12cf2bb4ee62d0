//! Derives the tasks, and the partition counts of the internal topics, from the partition counts of the source topics.

use crate::group::log::{exception, invalid_topology};
use crate::group::{TaskId, topics::task_subtopologies};
use crate::topology::{InternalTopic, Subtopology, Topology};
use ottla_client::{JavaError, TopicPartition};
use ottla_wire::java::unsized_hash_map_order;
use std::collections::{BTreeMap, BTreeSet};

/// Partition counts by topic.
pub(super) type PartitionCounts = BTreeMap<String, i32>;

/// All tasks of an application.
pub(super) type Tasks = BTreeMap<TaskId, TaskLayout>;

/// The partitions of a task.
#[derive(Clone, Debug, Default)]
pub(super) struct TaskLayout {
    pub(super) inputs: Vec<TopicPartition>,
    /// The changelog partitions. A task without any is stateless.
    pub(super) changelogs: Vec<TopicPartition>,
    /// The sum of the end offsets of the changelogs, if they could be read.
    pub(super) end_offset_sum: Option<i64>,
}

/// The repartition topics, followed by the changelog topics.
pub(super) fn internal_topics(topology: &Topology) -> impl Iterator<Item = &InternalTopic> {
    repartition_topics(topology).chain(task_subtopologies(topology).flat_map(|part| &part.changelog_topics))
}

fn repartition_topics(topology: &Topology) -> impl Iterator<Item = &InternalTopic> {
    task_subtopologies(topology).flat_map(|part| &part.repartition_source_topics)
}

pub(super) fn source_topics(topology: &Topology) -> BTreeSet<&str> {
    task_subtopologies(topology).flat_map(|part| &part.source_topics).map(String::as_str).collect()
}

/// The partition count of every source topic, and the count that every internal topic must have. `log_prefix` becomes part of
/// the message of a `TopologyException`.
pub(super) fn partition_counts(
    topology: &Topology,
    existing: &PartitionCounts,
    log_prefix: &str,
) -> Result<PartitionCounts, JavaError> {
    let sources = source_topics(topology);
    let missing = unsized_hash_map_order(sources.iter().copied().filter(|topic| !existing.contains_key(*topic)));
    if !missing.is_empty() {
        return Err(exception(
            "MissingSourceTopicException",
            format!("Missing source topics. [{}]", missing.join(", ")),
        ));
    }
    let mut counts = existing.clone();
    counts.retain(|topic, _| sources.contains(topic.as_str()));
    counts.extend(repartition_topics(topology).filter_map(|topic| Some((topic.name.clone(), topic.partitions?))));
    while let Some(inherited) =
        repartition_topics(topology).find_map(|topic| inherit_count(topology, &topic.name, &counts))
    {
        counts.extend([inherited]);
    }
    // Kafka 4.3 checks co-partitioning only in a topology that has a repartition topic.
    if repartition_topics(topology).next().is_some() {
        for group in task_subtopologies(topology).flat_map(|part| &part.copartition_groups) {
            copartition(topology, group, &mut counts, log_prefix)?;
        }
    }
    for subtopology in task_subtopologies(topology) {
        let count = task_count(subtopology, &counts);
        counts.extend(subtopology.changelog_topics.iter().map(|topic| (topic.name.clone(), count)));
    }
    Ok(counts)
}

/// Gives a repartition topic without a count as many partitions as its producer has tasks, once that number is known.
fn inherit_count(topology: &Topology, topic: &String, counts: &PartitionCounts) -> Option<(String, i32)> {
    let producers = task_subtopologies(topology).filter(|part| part.repartition_sink_topics.contains(topic));
    let count = producers.map(|producer| task_count(producer, counts)).max()?;
    (count > 0 && !counts.contains_key(topic)).then(|| (topic.clone(), count))
}

fn task_count(subtopology: &Subtopology, counts: &PartitionCounts) -> i32 {
    subtopology.input_topics().filter_map(|topic| counts.get(topic).copied()).max().unwrap_or(0)
}

/// Gives all topics of a join the same count. Source topics decide it, then repartition topics with a fixed count, and otherwise
/// the largest topic.
fn copartition(
    topology: &Topology,
    group: &[String],
    counts: &mut PartitionCounts,
    log_prefix: &str,
) -> Result<(), JavaError> {
    let [mut sources, mut fixed, mut flexible] = [const { PartitionCounts::new() }; 3];
    for (name, count) in counts.iter().filter(|(name, _)| group.contains(name)) {
        let kind = match repartition_topics(topology).find(|topic| topic.name == *name) {
            None => &mut sources,
            Some(topic) if topic.partitions.is_some() => &mut fixed,
            Some(_) => &mut flexible,
        };
        kind.insert(name.clone(), *count);
    }
    let Some(&required) = [&sources, &fixed, &flexible].into_iter().find_map(|kind| kind.values().max()) else {
        return Ok(());
    };
    let problem = match fixed.iter().find(|(_, count)| **count != required) {
        _ if sources.values().any(|count| *count != required) => {
            format!("Topics not co-partitioned: [{}]", map_text(&sources))
        }
        Some(_) if sources.is_empty() => {
            format!("Following topics do not have the same number of partitions: [{}]", map_text(&fixed))
        }
        Some((name, count)) => format!(
            "Number of partitions [{count}] of repartition topic [{name}] doesn't match number of partitions [{required}] of \
             the source topic."
        ),
        None => {
            counts.extend(flexible.into_keys().map(|name| (name, required)));
            return Ok(());
        }
    };
    Err(invalid_topology(&format!("{log_prefix}{problem}")))
}

fn map_text(counts: &PartitionCounts) -> String {
    let entries: Vec<String> = counts.iter().map(|(topic, count)| format!("{topic}={count}")).collect();
    format!("{{{}}}", entries.join(", "))
}

/// One task for each partition of a sub-topology's largest input topic.
pub(super) fn tasks(topology: &Topology, counts: &PartitionCounts) -> Tasks {
    let mut tasks = Tasks::new();
    for subtopology in task_subtopologies(topology) {
        for partition in 0..task_count(subtopology, counts) {
            let inputs = subtopology.input_topics().filter(|topic| counts.get(*topic) > Some(&partition));
            let changelogs = subtopology.changelog_topics.iter().map(|topic| topic.name.as_str());
            let layout = TaskLayout {
                inputs: inputs.map(|topic| TopicPartition::new(topic, partition)).collect(),
                changelogs: changelogs.map(|topic| TopicPartition::new(topic, partition)).collect(),
                end_offset_sum: None,
            };
            tasks.insert(TaskId { subtopology: subtopology.id, partition }, layout);
        }
    }
    tasks
}
