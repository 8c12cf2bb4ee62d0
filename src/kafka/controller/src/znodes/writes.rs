//! Converts metadata records to ZooKeeper writes, for admin requests and for the controller.
//!
//! Each partition change writes the state znode exactly once, so the znode's version equals the partition epoch.

use super::configs::config_json;
use super::nodes::{PartitionNode, TopicNode};
use super::paths::{DELETED_TOPICS, state_path, topic_path};
use crate::image::{ConfigResource, MetadataImage, PartitionState, TopicImage};
use crate::record::MetadataRecord;
use ottla_collections::{OrderedMap, OrderedSet};
use std::borrow::Cow;

/// A ZooKeeper write operation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub enum Write {
    /// Creates a znode that must not exist yet.
    Create { path: String, data: Option<String> },
    /// Creates a sequential znode.
    CreateNumbered { path: String, data: String },
    /// Updates a znode if it has this version. -1 matches any version.
    Set { path: String, data: String, version: i32 },
    /// Creates or overwrites a znode.
    Put { path: String, data: String },
    /// Deletes a znode.
    Delete { path: String },
}

impl Write {
    /// The znode's path.
    pub fn path(&self) -> &str {
        match self {
            Write::Create { path, .. }
            | Write::CreateNumbered { path, .. }
            | Write::Set { path, .. }
            | Write::Put { path, .. }
            | Write::Delete { path } => path,
        }
    }
}

/// The writes with which a broker creates topics, adds partitions or requests deletions (`AdminZkClient`). The controller
/// completes these operations. `image` is the state before `records`.
pub fn admin_writes(image: &MetadataImage, records: &[MetadataRecord]) -> Vec<Write> {
    let mut after = image.clone();
    records.iter().for_each(|record| after.replay(image.offset(), record));
    // The image can have configs of a new topic's name, which an interrupted creation or deletion has left behind.
    let mut new_configs = MetadataImage::default();
    let is_config = |record: &&MetadataRecord| matches!(record, MetadataRecord::Config(_));
    records.iter().filter(is_config).for_each(|record| new_configs.replay(0, record));
    let mut writes = Vec::new();
    let mut expanded_topics = OrderedSet::new();
    for record in records {
        match record {
            MetadataRecord::Topic(topic) => {
                let settings =
                    new_configs.configs(&ConfigResource::Topic(topic.name.clone())).cloned().unwrap_or_default();
                let path = format!("/config/topics/{}", topic.name);
                writes.push(Write::Put { path, data: config_json(&settings) });
                writes.extend(after.topic_by_id(topic.topic_id).map(|created| Write::Create {
                    path: topic_path(&topic.name),
                    data: Some(TopicNode::from_partitions(created.id, &created.partitions).to_json()),
                }));
            }
            MetadataRecord::Partition(partition) if image.topic_by_id(partition.topic_id).is_some() => {
                expanded_topics.insert(partition.topic_id);
            }
            MetadataRecord::RemoveTopic { topic_id } => {
                let deleted = image.topic_by_id(*topic_id);
                let path = |topic: &TopicImage| format!("{DELETED_TOPICS}/{}", topic.name);
                writes.extend(deleted.map(|topic| Write::Create { path: path(topic), data: None }));
            }
            _ => {}
        }
    }
    writes.extend(expanded_topics.into_iter().filter_map(|id| after.topic_by_id(id)).map(set_topic));
    writes
}

fn set_topic(topic: &TopicImage) -> Write {
    let data = TopicNode::from_partitions(topic.id, &topic.partitions).to_json();
    Write::Set { path: topic_path(&topic.name), data, version: -1 }
}

/// The writes that persist the controller's changes. `image` is the state before `records`.
pub fn controller_writes(image: &MetadataImage, controller_epoch: i32, records: &[MetadataRecord]) -> Vec<Write> {
    let mut with_new_topics = Cow::Borrowed(image);
    let is_topic = |record: &&MetadataRecord| matches!(record, MetadataRecord::Topic(_));
    records.iter().filter(is_topic).for_each(|record| with_new_topics.to_mut().replay(image.offset(), record));
    let image = &*with_new_topics;
    let state = |state: &PartitionState| PartitionNode::from_state(state, controller_epoch).to_json();
    // Parent znodes must be created before their children.
    let (mut parents, mut nodes, mut states, mut deletions) = (OrderedMap::new(), Vec::new(), Vec::new(), Vec::new());
    let mut reassigned: OrderedMap<_, TopicImage> = OrderedMap::new();
    // Tracks the latest state, because a partition can change more than once.
    let mut latest: OrderedMap<_, PartitionState> = OrderedMap::new();
    for record in records {
        match record {
            MetadataRecord::Partition(partition) => {
                let Some(topic) = image.topic_by_id(partition.topic_id) else { continue };
                let parent = format!("{}/partitions", topic_path(&topic.name));
                nodes.push(Write::Create { path: format!("{parent}/{}", partition.partition_id), data: None });
                let path = state_path(&topic.name, partition.partition_id);
                states.push(Write::Create { path, data: Some(state(&PartitionState::new(partition))) });
                if topic.partitions.is_empty() {
                    parents.insert(topic.id, Write::Create { path: parent, data: None });
                }
            }
            MetadataRecord::PartitionChange(change) => {
                let Some(topic) = image.topic_by_id(change.topic_id) else { continue };
                let key = (change.topic_id, change.partition_id);
                let before = latest.get(&key).or_else(|| topic.partitions.get(&change.partition_id)).cloned();
                let Some(before) = before else { continue };
                let after = before.changed(change);
                latest.insert(key, after.clone());
                let (path, version) = (state_path(&topic.name, change.partition_id), before.partition_epoch);
                states.push(Write::Set { path, data: state(&after), version });
                if (&before.replicas, &before.adding, &before.removing)
                    != (&after.replicas, &after.adding, &after.removing)
                {
                    let topic = reassigned.entry(topic.id).or_insert_with(|| topic.clone());
                    topic.partitions.insert(change.partition_id, after);
                }
            }
            MetadataRecord::RemoveTopic { topic_id } => {
                deletions.extend(image.topic_by_id(*topic_id).into_iter().flat_map(topic_deletion_writes));
            }
            _ => {}
        }
    }
    let topics = reassigned.values().map(set_topic);
    parents.into_values().chain(nodes).chain(topics).chain(states).chain(deletions).collect()
}

/// The writes that delete all of a topic's znodes, children first.
fn topic_deletion_writes(topic: &TopicImage) -> Vec<Write> {
    let path = topic_path(&topic.name);
    let mut deleted = Vec::new();
    for index in topic.partitions.keys() {
        deleted.extend([state_path(&topic.name, *index), format!("{path}/partitions/{index}")]);
    }
    if !topic.partitions.is_empty() {
        deleted.push(format!("{path}/partitions"));
    }
    deleted.extend([path, format!("/config/topics/{}", topic.name), format!("{DELETED_TOPICS}/{}", topic.name)]);
    deleted.into_iter().map(|path| Write::Delete { path }).collect()
}
