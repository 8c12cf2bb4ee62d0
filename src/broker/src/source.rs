//! The one door for metadata: a copy of the quorum's log, or what a controller beside ZooKeeper says. Serves the node, which replays records and
//! knows no difference.

use crate::zookeeper::ZkBroker;
use ottla_controller::{ControllerAddress, MetadataImage, MetadataObserver, MetadataUpdate, raft::Raft};
use ottla_world::{Context, Input, Time};

/// Where records come from.
#[derive(Clone, Debug)]
pub(crate) enum MetadataSource {
    Quorum(Box<MetadataObserver>),
    ZooKeeper(Box<ZkBroker>),
}

impl MetadataSource {
    /// Takes an input; true if it was for the copy of the metadata log.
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
            MetadataSource::ZooKeeper(beside) => beside.next_wakeup(),
        }
    }

    /// The records that are new, for the owner to replay.
    pub(crate) fn take_committed(&mut self, cx: &mut Context<'_>) -> MetadataUpdate {
        match self {
            MetadataSource::Quorum(observer) => observer.take_committed(cx),
            MetadataSource::ZooKeeper(beside) => beside.take_metadata_update(),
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
            MetadataSource::ZooKeeper(beside) => beside.controller(),
        }
    }

    /// Offset of the last record handed out, -1 for none.
    pub(crate) fn metadata_offset(&self) -> i64 {
        match self {
            MetadataSource::Quorum(observer) => observer.metadata_offset(),
            MetadataSource::ZooKeeper(beside) => beside.metadata_offset(),
        }
    }

    /// The copy of the metadata log, where there is one.
    pub(crate) fn raft(&self) -> Option<&Raft> {
        match self {
            MetadataSource::Quorum(observer) => observer.raft(),
            MetadataSource::ZooKeeper(_) => None,
        }
    }

    pub(crate) fn zookeeper(&self) -> Option<&ZkBroker> {
        match self {
            MetadataSource::Quorum(_) => None,
            MetadataSource::ZooKeeper(beside) => Some(beside),
        }
    }

    pub(crate) fn zookeeper_mut(&mut self) -> Option<&mut ZkBroker> {
        match self {
            MetadataSource::Quorum(_) => None,
            MetadataSource::ZooKeeper(beside) => Some(beside),
        }
    }
}
