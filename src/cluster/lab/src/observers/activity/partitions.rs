//! The history of the partitions of non-internal topics: changes of leader, ISR or replicas. The metadata is polled for
//! a few seconds after each controller decision.

use crate::machines::{
    Cluster,
    metadata::{metadata_of, zk_controller},
};
use ottla_collections::OrderedMap;
use ottla_controller::{
    MetadataImage,
    image::{PartitionState, TopicImage},
};
use ottla_world::{Time, World};
use std::sync::Arc;

/// A partition's state in the metadata at one point in time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionAt {
    /// Its leader; `None` if it had none.
    pub leader: Option<i32>,
    /// The leader epoch.
    pub leader_epoch: i32,
    /// Its replicas, preferred leader first.
    pub replicas: Vec<i32>,
    /// The in-sync replicas.
    pub isr: Vec<i32>,
    /// Eligible leader replicas (KIP-966).
    pub elr: Vec<i32>,
    /// The last known leader, once the ISR is empty.
    pub last_known: Vec<i32>,
    /// Replicas that a reassignment was adding.
    pub adding: Vec<i32>,
    /// Replicas that a reassignment was removing.
    pub removing: Vec<i32>,
}

/// A change of a partition's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionStep {
    /// When the change was observed: at the next event after the commit, which in an idle cluster is half a second
    /// later.
    pub at: Time,
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The previous state, or `None` for a new partition.
    pub before: Option<PartitionAt>,
    /// The new state.
    pub after: PartitionAt,
    /// The brokers that were fenced.
    pub fenced: Vec<i32>,
}

/// How long to poll the metadata after a controller decision, so that the quorum can commit it, in milliseconds.
const POLL_DURATION_MS: u64 = 3000;
/// The polling interval, in milliseconds.
const POLL_INTERVAL_MS: u64 = 5;
/// The maximum number of changes to store.
const MAX_CHANGES: usize = 20_000;

/// The history of all partitions. Checkpoints share it, copy-on-write.
#[derive(Clone, Debug, Default)]
pub(super) struct Partitions {
    steps: Arc<Vec<PartitionStep>>,
    /// Each topic as it was last seen, by its ID.
    last: Arc<OrderedMap<TopicId, Arc<TopicImage>>>,
    offset: i64,
    next_poll_at: Option<Time>,
    poll_until: Time,
}

type TopicId = [u8; 16];

impl Partitions {
    pub(super) fn steps(&self) -> &[PartitionStep] {
        &self.steps
    }

    /// Starts polling after a controller decision.
    pub(super) fn start_polling(&mut self, at: Time) {
        self.next_poll_at = Some(at.plus_millis(POLL_INTERVAL_MS));
        self.poll_until = at.plus_millis(POLL_DURATION_MS);
    }

    /// Reads the metadata if a poll is due.
    pub(super) fn poll(&mut self, world: &World, cluster: &Cluster) {
        let now = world.now();
        if self.next_poll_at.is_none_or(|at| now < at) {
            return;
        }
        self.next_poll_at = (now < self.poll_until).then(|| now.plus_millis(POLL_INTERVAL_MS));
        // With ZooKeeper, the offset of a broker's metadata does not change with each update.
        let image = match cluster.version().has_zookeeper() {
            true => zk_controller(world, cluster).map(|(_, image)| image.clone()),
            false => metadata_of(world, cluster),
        };
        if let Some(image) = image.filter(|image| image.offset() != self.offset) {
            self.offset = image.offset();
            self.record_changes(now, &image);
        }
    }

    fn record_changes(&mut self, now: Time, image: &MetadataImage) {
        let fenced: Vec<i32> = image.brokers().values().filter(|b| b.fenced).map(|b| b.id).collect();
        for topic in self.changed_topics(image) {
            let last = Arc::make_mut(&mut self.last).insert(*topic.id.as_bytes(), topic.clone());
            if ottla_broker::is_internal_topic(&topic.name) {
                continue;
            }
            for (partition, state) in &topic.partitions {
                let before = last.as_ref().and_then(|last| last.partitions.get(partition));
                if before.is_some_and(|before| before.partition_epoch == state.partition_epoch) {
                    continue;
                }
                if self.steps.len() < MAX_CHANGES {
                    let (before, after) = (before.map(PartitionAt::from_state), PartitionAt::from_state(state));
                    let (topic, fenced) = (topic.name.clone(), fenced.clone());
                    Arc::make_mut(&mut self.steps).push(PartitionStep {
                        at: now,
                        topic,
                        partition: *partition,
                        before,
                        after,
                        fenced,
                    });
                }
            }
        }
    }

    /// The topics that are not as last seen. Both lists are sorted by ID, so an unchanged topic is skipped without being read.
    fn changed_topics<'i>(&self, image: &'i MetadataImage) -> Vec<&'i Arc<TopicImage>> {
        let mut seen = self.last.iter().peekable();
        let is_changed = |topic: &&Arc<TopicImage>| {
            while let Some((_, last)) =
                seen.next_if(|(id, last)| Arc::ptr_eq(last, topic) || *id <= topic.id.as_bytes())
            {
                if Arc::ptr_eq(last, topic) {
                    return false;
                }
            }
            true
        };
        image.shared_topics().filter(is_changed).collect()
    }
}

impl PartitionAt {
    fn from_state(state: &PartitionState) -> PartitionAt {
        PartitionAt {
            leader: state.has_leader().then_some(state.leader),
            leader_epoch: state.leader_epoch,
            replicas: state.replicas.clone(),
            isr: state.isr.clone(),
            elr: state.elr.clone(),
            last_known: state.last_known_elr.clone(),
            adding: state.adding.clone(),
            removing: state.removing.clone(),
        }
    }
}
