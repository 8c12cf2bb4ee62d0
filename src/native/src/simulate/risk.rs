//! What Kafka does not promise. Serves faults and checks; invariant: one rule says when acknowledged records may be lost, for
//! those that cause faults and for those that judge.
//!
//! Brokers acknowledge what is in their page caches. A replica that lost power has lost what it had not flushed, and until the
//! controller knows (its broker registers again, and then is in no ISR and no ELR, KIP-966) the others have to hold. So nothing
//! is promised if a broker loses power while others are not well, or if anything happens to the others before it is back. Nor if
//! it is elected as the last known leader, with ISR and ELR empty: it was fenced last and leads with what it has.
//!
//! Clusters with ZooKeeper have no ELR, and their controller learns of a broker that was cut off only when its session is over. Until then
//! the broker can't come back, and all it led stands still: that is slow, and nothing acknowledged is lost by it. Two brokers may take
//! themselves for the controller meanwhile; ZooKeeper takes the word of the newer one only. So the same rule holds there, but for two gaps.
//! A leader that has told ZooKeeper of a smaller ISR may be gone before the controller hears of it (`may_shrink`). And if the
//! controller itself loses power, nobody sees its broker go. One that registers again before the next controller has read what there is stays in
//! its ISRs, whatever its log has lost (`KafkaController.initializeControllerContext` takes brokers as they are by then).
//! If it led, it goes on in the same leader epoch, and followers whose logs differ from there may never get in sync again, or
//! do so with other records in the place of those that it has written since.

use super::{class, inspect};
use ottla_broker::BrokerNode;
use ottla_client::JavaError;
use ottla_controller::MetadataImage;
use ottla_lab::{
    Lab, NodeKind,
    load::LoadConsumer,
    protocol::{LabInput, LinkAction, NodeAction, NodeState},
};
use std::collections::{BTreeMap, BTreeSet};

/// Brokers that lost power, and the broker epochs they had.
#[derive(Clone, Debug, Default)]
pub(super) struct Dirty {
    /// Those that the controller has not heard of since.
    now: BTreeMap<i32, i64>,
    /// All of them.
    ever: BTreeSet<i32>,
}

impl Dirty {
    /// Whether every broker's log has what its place in an ISR says.
    pub(super) fn is_empty(&self) -> bool {
        self.now.is_empty()
    }

    /// Whether a broker's log may lack what its place in an ISR says.
    pub(super) fn has(&self, broker: i32) -> bool {
        self.now.contains_key(&broker)
    }

    /// Whether a broker ever lost power.
    pub(super) fn had(&self, broker: i32) -> bool {
        self.ever.contains(&broker)
    }

    /// Takes note of an input before it takes effect; true if from now on acknowledged records may be lost.
    pub(super) fn note(&mut self, lab: &Lab, input: &LabInput) -> bool {
        let risky = self.is_risky(lab, input);
        if let LabInput::Node { node, action: NodeAction::PowerCut } = input
            && is_broker(lab, *node)
        {
            let epoch = inspect::metadata(lab).and_then(|image| image.broker(*node)).map_or(-1, |broker| broker.epoch);
            self.now.entry(*node).or_insert(epoch);
            self.ever.insert(*node);
        }
        risky
    }

    /// Whether an input asks more than Kafka promises to bear.
    pub(super) fn is_risky(&self, lab: &Lab, input: &LabInput) -> bool {
        match input {
            LabInput::Node { node, action: NodeAction::PowerCut } if is_broker(lab, *node) => {
                !self.now.is_empty() || !all_well(lab)
            }
            LabInput::Node { node, action } if is_broker(lab, *node) => {
                let harmless = matches!(
                    action,
                    NodeAction::Start | NodeAction::Resume | NodeAction::HealDisk | NodeAction::SkewClock(_)
                );
                !harmless && !self.now.is_empty()
            }
            LabInput::Link { action, .. } => *action != LinkAction::Heal && !self.now.is_empty(),
            _ => false,
        }
    }

    /// Whether a broker that lost power has registered again, and who decides now has not heard that it was away.
    pub(super) fn came_back_unseen(&self, image: &MetadataImage, broker: i32) -> bool {
        let epoch = self.now.get(&broker);
        epoch.is_some_and(|epoch| image.broker(broker).is_some_and(|broker| broker.epoch != *epoch))
    }

    /// The controller has learned more.
    pub(super) fn learn(&mut self, image: &MetadataImage) {
        self.now.retain(|id, epoch| image.broker(*id).is_none_or(|broker| broker.epoch == *epoch));
    }
}

/// Whether a member of a group is at its end because the group is not known any more. Where the records of `__consumer_offsets`
/// may be lost, this is what a coordinator answers a member of the consumer protocol, and its client gives up, as Kafka's does
/// (`ConsumerHeartbeatRequestManager`: any error that is not known to pass is fatal).
pub(super) fn has_lost_its_group(consumer: &LoadConsumer) -> bool {
    consumer.is_grouped() && consumer.failed().is_some_and(|error| error.is("GroupIdNotFoundException"))
}

/// Whether a producer can't begin a transaction because it waits for an epoch that nobody asks for. Where the protocol does not raise the epoch
/// with each transaction, that is how Kafka's producer ends up when a record is given up while its transaction is aborted
/// (`TransactionManager.maybeResolveSequences` raises `epochBumpRequired` after `beginAbort` has looked).
pub(super) fn is_between_epochs(error: &JavaError) -> bool {
    let says = |text: &str| text.ends_with("from state INITIALIZING to state IN_TRANSACTION");
    class::version().has_zookeeper() && error.message.as_deref().is_some_and(says)
}

/// Whether a reader need not come to the ends of the logs: where what ends transactions may be lost, who reads committed records may wait
/// for ever.
pub(super) fn may_stay_behind(doubtful: bool, reads_committed: bool) -> bool {
    doubtful && reads_committed
}

fn is_broker(lab: &Lab, node: i32) -> bool {
    lab.cluster().ids(NodeKind::Broker).any(|id| id == node)
}

/// All brokers run, no link is ill, everything is in sync.
fn all_well(lab: &Lab) -> bool {
    let mut brokers = lab.cluster().ids(NodeKind::Broker);
    let running = brokers.all(|id| lab.cluster().state(lab.world(), id) == NodeState::Running);
    let links = || lab.world().links().all(|(.., link)| !link.cut && link.loss_percent == 0);
    let in_sync = || {
        inspect::metadata(lab).is_some_and(|image| {
            // A controller that has just started may not know anything yet.
            if !lab.cluster().ids(NodeKind::Broker).all(|id| image.is_alive(id)) {
                return false;
            }
            let mut all = image.topics().flat_map(|topic| topic.partitions.values());
            all.all(|state| state.has_leader() && state.isr.len() >= state.replicas.len())
        })
    };
    running && links() && in_sync() && !may_shrink(lab)
}

/// Whether a leader has told ZooKeeper that fewer copies are in sync, or is about to. The controller hears of it later, and then from nobody if that leader
/// is gone: it alone may lead, with what it has left.
fn may_shrink(lab: &Lab) -> bool {
    let brokers = lab.cluster().ids(NodeKind::Broker).filter_map(|id| lab.cluster().broker(lab.world(), id));
    lab.cluster().version().has_zookeeper()
        && brokers.flat_map(BrokerNode::marks).any(|replica| replica.is_leader && !replica.is_whole)
}
