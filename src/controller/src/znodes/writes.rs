//! Decisions as changes of nodes. Serves brokers that administer and the controller; invariant: each change of a partition writes its state
//! once, so that the node's version is the partition epoch.

use super::configs::config_json;
use super::nodes::{PartitionNode, TopicNode};
use super::paths::{DELETED_TOPICS, state_path, topic_path};
use crate::image::{ConfigResource, MetadataImage, PartitionState, TopicImage};
use crate::record::MetadataRecord;
use std::collections::{BTreeMap, BTreeSet};

/// A change of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are named for what they are")]
pub enum Write {
    /// A node that is not there yet.
    Create { path: String, data: Option<String> },
    /// A node whose name gets the next number.
    CreateNumbered { path: String, data: String },
    /// A node that has this version; -1 for any.
    Set { path: String, data: String, version: i32 },
    /// A node, whether it is there or not.
    Put { path: String, data: String },
    /// A node is to go.
    Delete { path: String },
}

impl Write {
    /// The node.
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

/// What a broker writes of topics that are to be made, to grow or to go (`AdminZkClient`): the controller sees to the rest. `image` is as before.
pub fn administered(image: &MetadataImage, records: &[MetadataRecord]) -> Vec<Write> {
    let mut after = image.clone();
    records.iter().for_each(|record| after.replay(image.offset(), record));
    let mut writes = Vec::new();
    let mut grown = BTreeSet::new();
    for record in records {
        match record {
            MetadataRecord::Topic(topic) => {
                let settings = after.configs(&ConfigResource::Topic(topic.name.clone())).cloned().unwrap_or_default();
                let path = format!("/config/topics/{}", topic.name);
                writes.push(Write::Put { path, data: config_json(&settings) });
                writes.extend(after.topic_by_id(topic.topic_id).map(|made| Write::Create {
                    path: topic_path(&topic.name),
                    data: Some(TopicNode::from_partitions(made.id, &made.partitions).to_json()),
                }));
            }
            MetadataRecord::Partition(partition) if image.topic_by_id(partition.topic_id).is_some() => {
                grown.insert(partition.topic_id);
            }
            MetadataRecord::RemoveTopic { topic_id } => {
                let gone = image.topic_by_id(*topic_id);
                let path = |topic: &TopicImage| format!("{DELETED_TOPICS}/{}", topic.name);
                writes.extend(gone.map(|topic| Write::Create { path: path(topic), data: None }));
            }
            _ => {}
        }
    }
    writes.extend(grown.into_iter().filter_map(|id| after.topic_by_id(id)).map(set_topic));
    writes
}

fn set_topic(topic: &TopicImage) -> Write {
    let data = TopicNode::from_partitions(topic.id, &topic.partitions).to_json();
    Write::Set { path: topic_path(&topic.name), data, version: -1 }
}

/// What a controller writes of its decisions. `image` is as before them.
pub fn decided(image: &MetadataImage, controller_epoch: i32, records: &[MetadataRecord]) -> Vec<Write> {
    let mut known = image.clone();
    let is_topic = |record: &&MetadataRecord| matches!(record, MetadataRecord::Topic(_));
    records.iter().filter(is_topic).for_each(|record| known.replay(image.offset(), record));
    let image = &known;
    let state = |state: &PartitionState| PartitionNode::from_state(state, controller_epoch).to_json();
    // Nodes come before what stands below them.
    let (mut parents, mut nodes, mut states, mut others) = (BTreeMap::new(), Vec::new(), Vec::new(), Vec::new());
    let mut moved: BTreeMap<_, TopicImage> = BTreeMap::new();
    // Of a partition that changes more than once.
    let mut latest: BTreeMap<_, PartitionState> = BTreeMap::new();
    for record in records {
        match record {
            MetadataRecord::Partition(partition) => {
                let Some(topic) = image.topic_by_id(partition.topic_id) else { continue };
                let all = format!("{}/partitions", topic_path(&topic.name));
                nodes.push(Write::Create { path: format!("{all}/{}", partition.partition_id), data: None });
                let path = state_path(&topic.name, partition.partition_id);
                states.push(Write::Create { path, data: Some(state(&PartitionState::new(partition))) });
                if topic.partitions.is_empty() {
                    parents.insert(topic.id, Write::Create { path: all, data: None });
                }
            }
            MetadataRecord::PartitionChange(change) => {
                let Some(topic) = image.topic_by_id(change.topic_id) else { continue };
                let place = (change.topic_id, change.partition_id);
                let before = latest.get(&place).or_else(|| topic.partitions.get(&change.partition_id)).cloned();
                let Some(before) = before else { continue };
                let after = before.changed(change);
                latest.insert(place, after.clone());
                let (path, version) = (state_path(&topic.name, change.partition_id), before.partition_epoch);
                states.push(Write::Set { path, data: state(&after), version });
                if (&before.replicas, &before.adding, &before.removing)
                    != (&after.replicas, &after.adding, &after.removing)
                {
                    let topic = moved.entry(topic.id).or_insert_with(|| topic.clone());
                    topic.partitions.insert(change.partition_id, after);
                }
            }
            MetadataRecord::RemoveTopic { topic_id } => {
                others.extend(image.topic_by_id(*topic_id).into_iter().flat_map(removal));
            }
            _ => {}
        }
    }
    let topics = moved.values().map(set_topic);
    parents.into_values().chain(nodes).chain(topics).chain(states).chain(others).collect()
}

/// All nodes of a topic, those below first.
fn removal(topic: &TopicImage) -> Vec<Write> {
    let path = topic_path(&topic.name);
    let mut gone = Vec::new();
    for index in topic.partitions.keys() {
        gone.extend([state_path(&topic.name, *index), format!("{path}/partitions/{index}")]);
    }
    if !topic.partitions.is_empty() {
        gone.push(format!("{path}/partitions"));
    }
    gone.extend([path, format!("/config/topics/{}", topic.name), format!("{DELETED_TOPICS}/{}", topic.name)]);
    gone.into_iter().map(|path| Write::Delete { path }).collect()
}
