//! The replicas on this broker (`ReplicaManager`).
//!
//! The metadata determines each replica's role. Records enter a log only through a leader append or a fetch from the leader.

mod apply;
mod checkpoints;
mod coordinator_log;
pub(crate) mod fetcher;
mod follower;
mod invariants;
mod log_defaults;
mod partition;
mod scope;
mod throttle;

pub(crate) use coordinator_log::coordinator_error;
pub(crate) use follower::{FollowerFetch, FollowerState};
pub use log_defaults::LogDefaults;
pub(crate) use partition::{Eligible, Partition, Proposal, Role};
pub(crate) use scope::Scope;

use crate::{BrokerConfig, BrokerMeters, server_log};
use checkpoints::Checkpoints;
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_controller::MetadataImage;
use ottla_fact::{Fact, LogFact};
use ottla_log::{LogConfig, LogError};
pub(crate) use ottla_wire::TopicIdPartition;
use ottla_wire::{
    Uuid,
    config::{ConfigKind, number_of},
};
use ottla_world::{Context, Disk, Time};
use throttle::Throttles;

/// The partitions that have a replica on this broker, with their checkpoints, quotas and meters.
#[derive(Clone, Debug)]
pub(crate) struct ReplicaManager {
    pub(crate) me: i32,
    log_dir: String,
    pub(crate) partitions: OrderedMap<TopicIdPartition, Partition>,
    checkpoints: Checkpoints,
    /// Files of deleted logs that are awaiting removal.
    pub(crate) files_to_delete: Vec<String>,
    /// Whether the previous shutdown was clean.
    clean: bool,
    /// Partitions that changed since delayed requests were last checked.
    pub(crate) moved: OrderedSet<TopicIdPartition>,
    log_defaults: LogDefaults,
    /// The brokers that are eligible for the ISR.
    pub(crate) eligible: Eligible,
    /// The replication quotas.
    pub(crate) throttles: Throttles,
    /// Whether the metadata has configuration changes that are not yet applied.
    pub(crate) reconfigured: bool,
    /// The topics whose metadata has changes that are not yet applied.
    pub(crate) pending: Scope,
    /// The topics that have compacted logs here.
    pub(crate) compacted: OrderedSet<Uuid>,
    /// Whether the metadata is known to name the right log directory for every replica.
    pub(crate) are_directories_right: bool,
    /// Whether the first metadata image has been applied.
    started: bool,
    pub(crate) meters: BrokerMeters,
}

impl ReplicaManager {
    pub(crate) fn new(config: &BrokerConfig, disk: &mut Disk, clean: bool, now: Time) -> Self {
        let BrokerConfig { version, node_id: me, log_dir, settings, .. } = config;
        let lag_ms = u64::try_from(number_of(ConfigKind::Broker, settings, "replica.lag.time.max.ms")).unwrap_or(0);
        ReplicaManager {
            me: *me,
            log_dir: log_dir.to_owned(),
            partitions: OrderedMap::new(),
            checkpoints: Checkpoints::load(disk, log_dir),
            files_to_delete: Vec::new(),
            clean,
            moved: OrderedSet::new(),
            log_defaults: LogDefaults::new(*version, *me, settings),
            eligible: Eligible { epochs: OrderedMap::new(), lag_ms, version: *version },
            throttles: Throttles::new(settings),
            reconfigured: true,
            pending: Scope::All,
            compacted: OrderedSet::new(),
            are_directories_right: false,
            started: false,
            meters: BrokerMeters::new(now),
        }
    }

    /// Whether the logs have been loaded, which happens with the first metadata image.
    pub(crate) fn is_loaded(&self) -> bool {
        self.started
    }

    /// The replicas in `scope`.
    pub(crate) fn within(&self, scope: &Scope) -> impl Iterator<Item = (&TopicIdPartition, &Partition)> {
        scope.ranges().into_iter().flat_map(|range| self.partitions.range(range))
    }

    pub(crate) fn by_name(&self, image: &MetadataImage, topic: &str, index: i32) -> Option<&Partition> {
        self.partitions.get(&(image.topic(topic)?.id, index))
    }

    /// The id of a topic that has replicas here.
    pub(crate) fn topic_id(&self, name: &str) -> Option<Uuid> {
        self.partitions.values().find(|partition| partition.topic == name).map(|partition| partition.topic_id)
    }

    /// The name of a topic that has replicas here.
    pub(crate) fn topic_of(&self, id: Uuid) -> Option<&str> {
        self.partitions
            .range((id, 0)..)
            .next()
            .filter(|(topic_partition, _)| topic_partition.0 == id)
            .map(|(_, p)| p.topic.as_str())
    }

    /// The settings of a topic's logs.
    pub(crate) fn log_config(&self, image: &MetadataImage, topic: &str) -> LogConfig {
        self.log_defaults.for_topic(image, topic)
    }

    /// Records that the partition was idle in a follower's fetch session until `last_fetch`.
    pub(crate) fn record_idle_fetches(
        &mut self,
        topic_partition: TopicIdPartition,
        follower: Option<i32>,
        last_fetch: Time,
    ) {
        if let (Some(follower), Some(partition)) = (follower, self.partitions.get_mut(&topic_partition)) {
            partition.record_idle_fetches(follower, last_fetch);
        }
    }

    /// Advances a partition's high watermark if possible.
    pub(crate) fn advance(&mut self, topic_partition: TopicIdPartition, now: Time) {
        let Some(partition) = self.partitions.get_mut(&topic_partition) else { return };
        if partition.advance_high_watermark(now, &self.eligible) {
            self.moved.insert(topic_partition);
        }
        partition.assert_high_watermark_does_not_fall();
    }

    /// Reports a log error.
    pub(crate) fn note_error(&mut self, cx: &mut Context<'_>, name: &str, error: &LogError) {
        explain_error(cx, error);
        cx.note(format!("{name}: {error}"));
    }

    /// Logs out-of-sync followers, and returns a smaller ISR to propose for each affected partition.
    pub(crate) fn shrink(&self, cx: &mut Context<'_>, allowed_ms: u64) -> Vec<(TopicIdPartition, Vec<i32>)> {
        let mut proposals = Vec::new();
        for (topic_partition, partition) in &self.partitions {
            let lagging = partition.out_of_sync_followers(self.me, allowed_ms, cx.now());
            if lagging.is_empty() {
                continue;
            }
            for (follower, behind_ms) in &lagging {
                let (follower, behind_ms) = (*follower, *behind_ms);
                cx.explain(|| ottla_fact::Rule::FollowerLagged { follower, behind_ms, allowed_ms });
                let fact = LogFact::FollowerLagged { follower, behind_ms, allowed_ms };
                cx.note(Fact::Log(partition.name(), fact));
            }
            let is_lagging = |id: &i32| lagging.iter().any(|(follower, _)| follower == id);
            let isr: Vec<i32> = partition.state.isr.iter().filter(|id| !is_lagging(id)).copied().collect();
            server_log::shrinking_isr(cx, self.me, partition, &isr);
            proposals.push((*topic_partition, isr));
        }
        proposals
    }
}

/// Reports the comparison for which a log refused a batch.
pub(crate) fn explain_error(cx: &mut Context<'_>, error: &LogError) {
    use ottla_fact::Rule;
    match *error {
        LogError::InvalidProducerEpoch { epoch, last_epoch, .. } => {
            cx.explain(|| Rule::StaleEpoch { epoch, last_epoch })
        }
        LogError::MessageTooLarge { size_bytes, max_message_bytes: limit_bytes, .. } => {
            cx.explain(|| Rule::TooLarge { size_bytes, setting: "max.message.bytes", limit_bytes });
        }
        _ => {}
    }
}
