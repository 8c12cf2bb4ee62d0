//! Reads the cluster's metadata, and the state of partition leaders, from the servers that are alive.

use super::{Cluster, NodeKind};
use ottla_broker::{BrokerNode, ReplicaMarks};
use ottla_controller::{
    MetadataImage,
    znodes::{CONTROLLER, broker_of_controller},
};
use ottla_fact::RoleName;
use ottla_world::World;
use ottla_zookeeper::Tree;
use std::sync::Arc;

/// The freshest metadata on a live controller, or on a live broker if no controller has any.
pub(crate) fn metadata_of(world: &World, cluster: &Cluster) -> Option<Arc<MetadataImage>> {
    let controllers = cluster.ids(NodeKind::Controller).filter_map(|id| cluster.controller(world, id));
    let images = controllers.filter_map(|c| Some(c.view(world.now(), 0)?.committed));
    let best = images.max_by_key(|image| image.offset());
    best.or_else(|| {
        let brokers = cluster.ids(NodeKind::Broker).filter_map(|id| cluster.broker(world, id));
        brokers.map(|b| b.metadata().cloned().unwrap_or_default()).max_by_key(|image| image.offset())
    })
}

/// The broker that is the latest controller in ZooKeeper mode, and its metadata.
pub(crate) fn zk_controller<'w>(
    world: &'w World,
    cluster: &Cluster,
) -> Option<(&'w BrokerNode, &'w Arc<MetadataImage>)> {
    let brokers = cluster.ids(NodeKind::Broker).filter_map(|id| cluster.broker(world, id));
    let controllers = brokers.filter_map(|broker| Some((broker, broker.zk_controller_metadata()?)));
    controllers.max_by_key(|(_, (epoch, _))| *epoch).map(|(broker, (_, image))| (broker, image))
}

/// Whether the running brokers have been told to delete a topic that stays in ZooKeeper until the others are back.
pub(crate) fn is_being_deleted(world: &World, cluster: &Cluster, topic: &str) -> bool {
    let Some((broker, image)) = zk_controller(world, cluster) else { return false };
    image.topic(topic).is_some_and(|topic| broker.is_pending_deletion(&topic.id))
}

/// The offsets and log of a partition's leader.
pub(crate) fn leader_marks<'w>(
    world: &'w World,
    cluster: &Cluster,
    topic: &str,
    partition: i32,
) -> Option<ReplicaMarks<'w>> {
    let brokers = cluster.ids(NodeKind::Broker).filter_map(|id| cluster.broker(world, id));
    let marks = brokers.filter_map(|broker| broker.replica_marks(topic, partition));
    marks.filter(|marks| marks.is_leader).max_by_key(|marks| marks.leader_epoch)
}

/// The high watermark of a partition's leader.
pub(crate) fn leader_high_watermark(world: &World, cluster: &Cluster, topic: &str, partition: i32) -> Option<i64> {
    leader_marks(world, cluster, topic, partition).map(|marks| marks.high_watermark)
}

/// The partitions that a node leads, according to the cluster metadata.
pub(crate) fn led_by(world: &World, cluster: &Cluster, node: i32) -> Vec<(String, i32)> {
    let Some(image) = metadata_of(world, cluster) else { return Vec::new() };
    let led = image.topics_by_name().flat_map(|topic| {
        let led_partitions = topic.partitions.iter().filter(move |(_, state)| state.leader == node);
        led_partitions.map(|(partition, _)| (topic.name.clone(), *partition))
    });
    led.collect()
}

/// The znodes of the live ZooKeeper server with the highest zxid.
pub(crate) fn znode_tree<'w>(world: &'w World, cluster: &Cluster) -> Option<&'w Tree> {
    let servers = cluster.ids(NodeKind::ZooKeeper).filter_map(|id| cluster.zookeeper(world, id));
    servers.filter_map(|server| server.tree()).max_by_key(|tree| tree.zxid())
}

/// The first controller that leads the quorum in its own view, or with ZooKeeper the broker in `/controller`.
pub(crate) fn active_controller(world: &World, cluster: &Cluster) -> Option<i32> {
    if cluster.version().has_zookeeper() {
        return broker_of_controller(znode_tree(world, cluster)?.node(CONTROLLER)?.data.as_deref()?);
    }
    cluster.ids(NodeKind::Controller).find(|id| {
        let view = cluster.controller(world, *id).and_then(|controller| controller.view(world.now(), 0));
        view.is_some_and(|view| view.role == RoleName::Leader)
    })
}
