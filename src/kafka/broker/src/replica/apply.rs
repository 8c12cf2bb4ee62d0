//! Applies metadata changes to local replicas (`applyDelta`). Updates with a stale partition epoch are ignored.

use super::{Partition, ReplicaManager, Role, Scope, TopicIdPartition};
use crate::server_log;
use ottla_collections::OrderedSet;
use ottla_controller::{MetadataImage, image::PartitionState};
use ottla_fact::{Fact, LogFact};
use ottla_log::{
    CLEAN_SHUTDOWN_FILE, DELETE_DIR_SUFFIX, LogError, PartitionLog, PartitionMetadata, STRAY_DIR_SUFFIX, Shutdown,
    parse_log_dir_name, rename_log,
};
use ottla_wire::java::uuid_text;
use ottla_world::Context;
use ottla_world::mutation::{self, Mutation};
use std::collections::BTreeSet;

/// The metadata log shares the log directory but is not managed here.
const METADATA_TOPIC: &str = "__cluster_metadata";

/// A random suffix of 32 hex digits for a renamed log directory.
fn unique_name(cx: &mut Context<'_>) -> String {
    cx.rng().uuid_bytes().map(|byte| format!("{byte:02x}")).concat()
}

impl ReplicaManager {
    /// Applies an image to the replicas in `scope`, and returns those that gained or lost leadership or were removed. Set
    /// `keeps_strays` if the first image may be incomplete.
    pub(crate) fn apply(
        &mut self,
        cx: &mut Context<'_>,
        image: &MetadataImage,
        scope: &Scope,
        keeps_strays: bool,
    ) -> Vec<TopicIdPartition> {
        let active = image.brokers().values().filter(|b| image.is_active(b.id));
        self.eligible.epochs = active.map(|b| (b.id, b.epoch)).collect();
        if !std::mem::replace(&mut self.started, true) {
            // The logs are about to change, so remove the clean shutdown marker (`LogManager.loadLogs`).
            cx.disk().remove(&format!("{}/{CLEAN_SHUTDOWN_FILE}", self.log_dir));
            self.clean_up_logs(cx, (!keeps_strays).then_some(image));
        }
        let mut changed = Vec::new();
        let mut assigned: OrderedSet<TopicIdPartition> = OrderedSet::new();
        for topic in scope.topics(image) {
            let me = self.me;
            for (index, state) in scope.partitions(topic).filter(|(_, s)| s.replicas.contains(&me)) {
                let topic_partition = (topic.id, *index);
                assigned.insert(topic_partition);
                if !self.partitions.contains_key(&topic_partition)
                    && !self.open(cx, image, topic_partition, &topic.name, state)
                {
                    // Try again with the next change.
                    self.pending = Scope::All;
                    continue;
                }
                if self.apply_state(cx, topic_partition, state) {
                    changed.push(topic_partition);
                }
            }
        }
        let removed: Vec<TopicIdPartition> =
            self.within(scope).map(|(key, _)| *key).filter(|key| !assigned.contains(key)).collect();
        for topic_partition in removed {
            if let Some(partition) = self.partitions.remove(&topic_partition) {
                let unique = unique_name(cx);
                match partition.log.delete_later(cx.disk(), &unique) {
                    Ok(files) => self.files_to_delete.extend(files),
                    Err(error) => self.note_error(cx, &partition.topic, &error),
                }
                self.compacted.remove(&topic_partition.0);
                self.moved.insert(topic_partition);
                changed.push(topic_partition);
            }
        }
        self.configure(image, scope);
        self.remove_stale_meters(scope);
        changed
    }

    /// Finishes the deletions that a crash interrupted. With a complete image, it also renames stray logs, whose topics were deleted
    /// or replicas reassigned while this broker was down (`LogManager.isStrayReplica`). They remain until an operator deletes them.
    fn clean_up_logs(&mut self, cx: &mut Context<'_>, image: Option<&MetadataImage>) {
        let prefix = format!("{}/", self.log_dir);
        let in_directory = |path: &str| path.strip_prefix(&prefix)?.split_once('/').map(|(dir, _)| dir.to_owned());
        let dirs: BTreeSet<String> = cx.disk().list(&prefix).filter_map(in_directory).collect();
        for dir in dirs {
            if dir.ends_with(DELETE_DIR_SUFFIX) {
                self.files_to_delete.extend(cx.disk().list(&format!("{prefix}{dir}/")).map(str::to_owned));
            }
            let partition = parse_log_dir_name(&dir).filter(|(topic, _)| *topic != METADATA_TOPIC);
            let Some((image, (topic, index))) = image.zip(partition) else { continue };
            let path = format!("{prefix}{dir}");
            let Some(metadata) = PartitionMetadata::load(cx.disk(), &path).ok().flatten() else { continue };
            let known = image.topic(topic).filter(|t| uuid_text(t.id) == metadata.topic_id);
            let is_assigned =
                known.and_then(|t| t.partitions.get(&index)).is_some_and(|p| p.replicas.contains(&self.me));
            if !is_assigned {
                let stray = format!("{path}.{}{STRAY_DIR_SUFFIX}", unique_name(cx));
                cx.note(format!("{dir}: a stray log (topic id {}), renamed to {stray}", metadata.topic_id));
                if let Err(error) = rename_log(cx.disk(), &path, &stray) {
                    self.note_error(cx, &dir, &error);
                }
            }
        }
    }

    fn configure(&mut self, image: &MetadataImage, scope: &Scope) {
        let is_reconfigured = std::mem::replace(&mut self.reconfigured, false);
        if is_reconfigured {
            self.throttles.configure(self.me, image);
        }
        for topic in scope.topics(image) {
            if is_reconfigured {
                let config = self.log_config(image, &topic.name);
                for index in topic.partitions.keys() {
                    let Some(partition) = self.partitions.get_mut(&(topic.id, *index)) else { continue };
                    if config != *partition.log.config() {
                        partition.log.update_config(config.clone());
                    }
                }
            }
            // All replicas of a topic have the same config.
            let replica = self.partitions.range((topic.id, i32::MIN)..=(topic.id, i32::MAX)).next();
            match replica.is_some_and(|(_, partition)| partition.log.config().cleanup_policy.compact) {
                true => self.compacted.insert(topic.id),
                false => self.compacted.remove(&topic.id),
            };
        }
    }

    fn open(
        &mut self,
        cx: &mut Context<'_>,
        image: &MetadataImage,
        topic_partition: TopicIdPartition,
        name: &str,
        state: &PartitionState,
    ) -> bool {
        let dir = format!("{}/{name}-{}", self.log_dir, topic_partition.1);
        let id = uuid_text(topic_partition.0);
        let found = PartitionMetadata::load(cx.disk(), &dir).ok().flatten();
        let is_same_topic = found.as_ref().is_some_and(|found| found.topic_id == id);
        if found.is_some() && !is_same_topic {
            // The directory belongs to a deleted topic with the same name.
            cx.disk().remove_all(&format!("{dir}/"));
        }
        let key = (name.to_owned(), topic_partition.1);
        let config = self.log_config(image, name);
        let recovery_point = self.checkpoints.recovery_points.get(&key).copied().filter(|_| is_same_topic).unwrap_or(0);
        let shutdown = if self.clean { Shutdown::Clean } else { Shutdown::UncleanAfter(recovery_point) };
        let wall_ms = cx.wall_ms();
        let opened = PartitionLog::open(cx.disk(), &dir, config, shutdown, wall_ms);
        let (mut log, recovery) = match opened {
            Ok(opened) => opened,
            Err(error) => {
                self.note_error(cx, &dir, &error);
                return false;
            }
        };
        if recovery.truncated_bytes > 0 {
            let fact = LogFact::TornTail { bytes: recovery.truncated_bytes };
            cx.note(Fact::Log(ottla_fact::PartitionName::new(name, topic_partition.1), fact));
        }
        let restored = if is_same_topic {
            self.restore(cx, &mut log, &key)
        } else {
            self.checkpoints
                .remove(cx.disk(), &self.log_dir, &key)
                .and_then(|()| PartitionMetadata { topic_id: id }.store(cx.disk(), &dir))
        };
        if let Err(error) = restored {
            self.note_error(cx, &dir, &error);
            return false;
        }
        // Start at epoch -1, so that `apply_state` assigns the role.
        let mut state = state.clone();
        (state.leader_epoch, state.partition_epoch) = (-1, -1);
        let (topic, topic_id, index) = (name.to_owned(), topic_partition.0, topic_partition.1);
        self.partitions.insert(topic_partition, Partition { topic, topic_id, index, log, role: Role::Follower, state });
        true
    }

    /// Restores an existing log's offsets from the checkpoint files.
    fn restore(&self, cx: &mut Context<'_>, log: &mut PartitionLog, key: &(String, i32)) -> Result<(), LogError> {
        if let Some(start) = self.checkpoints.log_starts.get(key) {
            log.restore_log_start(cx.disk(), *start)?;
        }
        log.restore_cleaned_to(self.checkpoints.cleaned.get(key).copied());
        log.set_high_watermark(self.checkpoints.high_watermarks.get(key).copied().unwrap_or(0));
        Ok(())
    }

    /// Applies a partition's new state. Returns true if this broker gained or lost leadership.
    fn apply_state(&mut self, cx: &mut Context<'_>, topic_partition: TopicIdPartition, state: &PartitionState) -> bool {
        let (me, now) = (self.me, cx.now());
        let Some(partition) = self.partitions.get_mut(&topic_partition) else { return false };
        // A leader also learns its ISR from AlterPartition responses, which can be ahead of the metadata.
        if state.partition_epoch <= partition.state.partition_epoch {
            return false;
        }
        let new_epoch = state.leader_epoch > partition.state.leader_epoch;
        let was_leader = partition.is_leader();
        if new_epoch {
            server_log::new_epoch(cx, me, partition, state);
        }
        self.meters.record_isr(now, partition, &state.isr);
        partition.state = state.clone();
        self.moved.insert(topic_partition);
        if state.leader != me {
            // The log is not truncated here. A follower's high watermark lags, so truncating to it could remove
            // committed records. The next fetch finds the point at which the logs really diverge (KIP-101).
            partition.role = Role::Follower;
            if new_epoch && mutation::is(Mutation::TruncatesToHighWatermark) {
                let to = partition.log.high_watermark();
                drop(partition.log.truncate_to(cx.disk(), to));
            }
            return was_leader;
        }
        if new_epoch || !was_leader {
            partition.make_leader(me, now);
            let end = partition.log.log_end_offset();
            if let Err(error) = partition.log.assign_epoch_start(cx.disk(), state.leader_epoch, end) {
                let name = format!("{}-{}", partition.topic, partition.index);
                partition.role = Role::Offline;
                self.note_error(cx, &name, &error);
                return was_leader;
            }
            if !was_leader {
                cx.note(Fact::Log(partition.name(), LogFact::BecameLeader { epoch: state.leader_epoch }));
            }
        } else {
            partition.update_followers(me);
        }
        self.advance(topic_partition, now);
        !was_leader
    }
}
