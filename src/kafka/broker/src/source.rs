//! The broker's source of metadata records: the KRaft log or a ZooKeeper-mode controller. The broker replays both in the same
//! way.

use crate::zookeeper::ZkBroker;
use ottla_controller::{ControllerAddress, MetadataImage, MetadataObserver, MetadataUpdate, raft::Raft};
use ottla_world::{Context, Input, Time};

/// The source of a broker's metadata records.
#[derive(Clone, Debug)]
pub(crate) enum MetadataSource {
    Quorum(Box<MetadataObserver>),
    ZooKeeper(Box<ZkBroker>),
}

impl MetadataSource {
    /// Handles an input. Returns true if it was for the metadata observer.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        match self {
            MetadataSource::Quorum(observer) => observer.handle(cx, input),
            MetadataSource::ZooKeeper(_) => false,
        }
    }

    pub(crate) fn poll(&mut self, cx: &mut Context<'_>) {
        if let MetadataSource::Quorum(observer) = self {
            observer.poll(cx);
        }
    }

    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        match self {
            MetadataSource::Quorum(observer) => observer.next_wakeup(),
            MetadataSource::ZooKeeper(zk_broker) => zk_broker.next_wakeup(),
        }
    }

    /// Takes the newly committed records for the broker to replay.
    pub(crate) fn take_committed(&mut self, cx: &mut Context<'_>) -> MetadataUpdate {
        match self {
            MetadataSource::Quorum(observer) => observer.take_committed(cx),
            MetadataSource::ZooKeeper(zk_broker) => zk_broker.take_metadata_update(),
        }
    }

    pub(crate) fn snapshot_if_due(&mut self, cx: &mut Context<'_>, image: &MetadataImage) {
        if let MetadataSource::Quorum(observer) = self {
            observer.snapshot_if_due(cx, image);
        }
    }

    /// The active controller, if it is known.
    pub(crate) fn controller(&self) -> Option<ControllerAddress> {
        match self {
            MetadataSource::Quorum(observer) => observer.controller(),
            MetadataSource::ZooKeeper(zk_broker) => zk_broker.controller(),
        }
    }

    /// The offset up to which the broker has metadata, or -1 if it has none.
    pub(crate) fn metadata_offset(&self) -> i64 {
        match self {
            MetadataSource::Quorum(observer) => observer.metadata_offset(),
            MetadataSource::ZooKeeper(zk_broker) => zk_broker.metadata_offset(),
        }
    }

    /// The local replica of the metadata log, in KRaft mode.
    pub(crate) fn raft(&self) -> Option<&Raft> {
        match self {
            MetadataSource::Quorum(observer) => observer.raft(),
            MetadataSource::ZooKeeper(_) => None,
        }
    }

    pub(crate) fn zookeeper(&self) -> Option<&ZkBroker> {
        match self {
            MetadataSource::Quorum(_) => None,
            MetadataSource::ZooKeeper(zk_broker) => Some(zk_broker),
        }
    }

    pub(crate) fn zookeeper_mut(&mut self) -> Option<&mut ZkBroker> {
        match self {
            MetadataSource::Quorum(_) => None,
            MetadataSource::ZooKeeper(zk_broker) => Some(zk_broker),
        }
    }
}
