//! Derives the partition counts of internal topics and the number of tasks from a topology and the cluster's topics
//! (`InternalTopicManager`).

use super::topology::{input_topics, internal_topics};
use crate::group::{RequestError, TopicLookup};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::{
    ErrorCode,
    java::unsized_hash_map_order,
    streams::{CopartitionGroup, Status, Subtopology, TopicInfo},
};

/// The maximum number of active tasks in a group. It bounds the assignor's time and memory.
const MAX_TASKS: i64 = 100_000;

/// The tasks of one sub-topology.
#[derive(Clone, Copy, Debug)]
pub(super) struct TaskCount {
    pub(super) count: i32,
    pub(super) is_stateful: bool,
}

/// The result of checking a valid topology against the cluster's topics.
#[derive(Debug, Default)]
pub(super) struct ConfiguredTopology {
    /// The tasks by sub-topology ID. There are none while there is a `problem`.
    pub(super) tasks: OrderedMap<String, TaskCount>,
    /// The reason why the group is not ready.
    pub(super) problem: Option<Status>,
    /// The internal topics to create, with their partition counts.
    pub(super) missing_topics: Vec<TopicInfo>,
}

enum Failure {
    /// No change to the cluster's topics can make the topology valid, or it has too many tasks.
    Invalid(String),
    /// Topics have conflicting partition counts.
    Partitioning(String),
}

type Counts<'a> = OrderedMap<&'a str, i32>;

pub(super) fn configure(
    subtopologies: &[Subtopology],
    topics: &dyn TopicLookup,
) -> Result<ConfiguredTopology, RequestError> {
    let sources = subtopologies.iter().flat_map(|subtopology| &subtopology.source_topics).map(String::as_str);
    let missing: OrderedSet<&str> = sources.filter(|topic| topics.topic_id(topic).is_none()).collect();
    if !missing.is_empty() {
        let text = format!("Source topics {} are missing.", summary(&Vec::from_iter(missing)));
        return Ok(not_ready(Status::MISSING_SOURCE_TOPICS, text));
    }
    Planner { subtopologies, topics, planned: Counts::new() }.plan().or_else(|failure| match failure {
        Failure::Invalid(text) => Err(RequestError::new(ErrorCode::StreamsInvalidTopology, text)),
        Failure::Partitioning(text) => Ok(not_ready(Status::INCORRECTLY_PARTITIONED_TOPICS, text)),
    })
}

fn not_ready(status_code: i8, status_detail: String) -> ConfiguredTopology {
    ConfiguredTopology { problem: Some(Status { status_code, status_detail }), ..ConfiguredTopology::default() }
}

fn summary(topics: &[&str]) -> String {
    match topics.split_at(topics.len().min(3)) {
        (shown, []) => shown.join(", "),
        (shown, rest) => format!("{} and {} additional topics", shown.join(", "), rest.len()),
    }
}

struct Planner<'a> {
    subtopologies: &'a [Subtopology],
    topics: &'a dyn TopicLookup,
    /// The partition count that each internal topic must have.
    planned: Counts<'a>,
}

impl<'a> Planner<'a> {
    fn existing(&self, topic: &str) -> Option<i32> {
        self.topics.topic_id(topic).map(|id| self.topics.partition_count(id))
    }

    fn count(&self, topic: &str) -> Option<i32> {
        self.existing(topic).or_else(|| self.planned.get(topic).copied())
    }

    fn plan(mut self) -> Result<ConfiguredTopology, Failure> {
        self.plan_repartition_topics()?;
        for subtopology in self.subtopologies {
            subtopology.copartition_groups.iter().try_for_each(|group| self.copartition(subtopology, group))?;
        }
        let mut tasks = OrderedMap::new();
        for subtopology in self.subtopologies {
            let (id, changelogs) = (&subtopology.subtopology_id, &subtopology.state_changelog_topics);
            let count = input_topics(subtopology).filter_map(|topic| self.count(topic)).max();
            let count =
                count.ok_or_else(|| Failure::Invalid(format!("No source topics found for subtopology {id}")))?;
            self.planned.extend(changelogs.iter().map(|topic| (topic.name.as_str(), count)));
            tasks.insert(id.clone(), TaskCount { count, is_stateful: !changelogs.is_empty() });
        }
        if tasks.values().map(|tasks| i64::from(tasks.count)).sum::<i64>() > MAX_TASKS {
            return Err(Failure::Invalid(format!("The topology has more than {MAX_TASKS} tasks.")));
        }
        let missing_topics = self.missing_topics()?;
        if missing_topics.is_empty() {
            return Ok(ConfiguredTopology { tasks, ..ConfiguredTopology::default() });
        }
        let names = unsized_hash_map_order(missing_topics.iter().map(|topic| topic.name.as_str()));
        let text = format!("Internal topics are missing: {}", summary(&names));
        Ok(ConfiguredTopology { missing_topics, ..not_ready(Status::MISSING_INTERNAL_TOPICS, text) })
    }

    /// Gives each repartition topic without a fixed count the largest known count among the inputs of its upstream sub-topology.
    fn plan_repartition_topics(&mut self) -> Result<(), Failure> {
        let failure = |reason| {
            Failure::Invalid(format!("Failed to compute number of partitions for all repartition topics{reason}"))
        };
        let mut repartition_sources =
            self.subtopologies.iter().flat_map(|subtopology| &subtopology.repartition_source_topics);
        self.planned
            .extend(repartition_sources.clone().filter(|t| t.partitions != 0).map(|t| (t.name.as_str(), t.partitions)));
        let mut pending: Vec<&Subtopology> = self.subtopologies.iter().collect();
        while !pending.is_empty() {
            let before = pending.len();
            pending.retain(|subtopology| !self.plan_sinks(subtopology));
            if pending.len() == before {
                return Err(failure(". There may be loops in the topology that cannot be resolved."));
            }
        }
        if repartition_sources.any(|topic| !self.planned.contains_key(topic.name.as_str())) {
            return Err(failure(", because a repartition source topic is never used as a sink topic."));
        }
        Ok(())
    }

    /// Plans the repartition topics that a sub-topology writes. Returns whether they all have a count.
    fn plan_sinks(&mut self, subtopology: &'a Subtopology) -> bool {
        let upstream =
            subtopology.repartition_source_topics.iter().filter_map(|t| self.planned.get(t.name.as_str()).copied());
        let count = subtopology.source_topics.iter().filter_map(|topic| self.existing(topic)).chain(upstream).max();
        let mut sinks = subtopology.repartition_sink_topics.iter().map(String::as_str);
        let Some(count) = count else { return sinks.all(|sink| self.planned.contains_key(sink)) };
        for sink in sinks {
            self.planned.entry(sink).or_insert(count);
        }
        true
    }

    /// Gives a co-partition group's repartition topics one count: that of its source topics, else the fixed one, else the
    /// largest.
    fn copartition(&mut self, subtopology: &'a Subtopology, group: &CopartitionGroup) -> Result<(), Failure> {
        let counted = |name: &'a String| Some((name.as_str(), self.count(name)?));
        let sources: Counts = select(&subtopology.source_topics, &group.source_topics).filter_map(counted).collect();
        let topics = || select(&subtopology.repartition_source_topics, &group.repartition_source_topics);
        let repartition: Counts = topics().filter_map(|topic| counted(&topic.name)).collect();
        let fixed: Counts = topics().filter(|t| t.partitions != 0).filter_map(|t| counted(&t.name)).collect();
        let (binding, reported) = if sources.is_empty() { (&fixed, &repartition) } else { (&sources, &sources) };
        let Some(&count) = binding.values().next().or(repartition.values().max()) else { return Ok(()) };
        if binding.values().any(|other| *other != count) {
            let list: Vec<String> = reported.iter().map(|(topic, count)| format!("{topic}={count}")).collect();
            let text = format!("Following topics do not have the same number of partitions: [{{{}}}]", list.join(", "));
            return Err(Failure::Partitioning(text));
        }
        if let Some((topic, other)) = fixed.iter().find(|(_, other)| **other != count) {
            return Err(Failure::Partitioning(format!(
                "Number of partitions [{other}] of repartition topic [{topic}] doesn't match number of partitions \
                 [{count}] of the source topic."
            )));
        }
        self.planned.extend(topics().filter(|t| t.partitions == 0).map(|t| (t.name.as_str(), count)));
        Ok(())
    }

    /// Checks the partition counts of the internal topics that exist, and returns the others.
    fn missing_topics(&self) -> Result<Vec<TopicInfo>, Failure> {
        let mut missing = OrderedMap::new();
        for topic in self.subtopologies.iter().flat_map(internal_topics) {
            let name = topic.name.as_str();
            let partitions = self.planned.get(name).copied().unwrap_or(topic.partitions);
            match self.existing(name) {
                None => drop(missing.insert(name, TopicInfo { partitions, ..topic.clone() })),
                Some(found) if found == partitions => {}
                Some(found) => {
                    return Err(Failure::Partitioning(format!(
                        "Existing topic {name} has different number of partitions: expected {partitions}, found {found}"
                    )));
                }
            }
        }
        Ok(missing.into_values().collect())
    }
}

fn select<'a, T>(items: &'a [T], indexes: &[i16]) -> impl Iterator<Item = &'a T> {
    indexes.iter().filter_map(|index| items.get(usize::try_from(*index).ok()?))
}
