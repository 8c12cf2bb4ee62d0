//! The topics and partitions that a topology refers to.

use super::{StreamsGroup, tasks::Task};
use crate::group::{TopicLookup, metadata_hash::metadata_hash};
use ottla_collections::StableSort;
use ottla_wire::streams::{Subtopology, TopicInfo};

/// A sub-topology's source topics and the repartition topics that it reads.
pub(super) fn input_topics(subtopology: &Subtopology) -> impl Iterator<Item = &str> {
    let repartition = subtopology.repartition_source_topics.iter().map(|topic| &topic.name);
    subtopology.source_topics.iter().chain(repartition).map(String::as_str)
}

/// The topics that the coordinator creates for a sub-topology.
pub(super) fn internal_topics(subtopology: &Subtopology) -> impl Iterator<Item = &TopicInfo> {
    subtopology.repartition_source_topics.iter().chain(&subtopology.state_changelog_topics)
}

pub(super) fn sorted_by_id(subtopologies: &[Subtopology]) -> Vec<&Subtopology> {
    let mut sorted: Vec<_> = subtopologies.iter().collect();
    sorted.stable_sort_by_key(|subtopology| &subtopology.subtopology_id);
    sorted
}

impl StreamsGroup {
    /// The hash of the metadata of the source topics and internal topics.
    pub(super) fn current_hash(&self, topics: &dyn TopicLookup) -> i64 {
        let sources = self.subtopologies().iter().flat_map(|subtopology| &subtopology.source_topics);
        let internal = self.subtopologies().iter().flat_map(internal_topics).map(|topic| &topic.name);
        metadata_hash(&sources.chain(internal).cloned().collect(), topics)
    }

    /// The input topics that have a partition for this task.
    pub(super) fn topics_of(&self, task: &Task, topics: &dyn TopicLookup) -> impl Iterator<Item = &str> {
        let subtopology = self.subtopologies().iter().find(|found| found.subtopology_id == task.subtopology);
        subtopology.into_iter().flat_map(input_topics).filter(|topic| topics.has_partition(topic, task.partition))
    }
}
