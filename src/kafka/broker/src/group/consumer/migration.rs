//! Online migration between classic and consumer groups (`convertToConsumerGroup`, `convertToClassicGroup`).

use super::{
    super::{
        RequestError, UpdateContext,
        classic::{ClassicGroup, Member},
        config::GroupConfig,
        consumer_protocol,
        partitions::Partitions,
        record::GroupRecord,
    },
    ConsumerRecord,
    group_update::GroupUpdate,
    record::{ClassicMetadata, CurrentAssignment, MemberState, Owned, StoredEpoch, Subscription},
};
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_wire::{ErrorCode, Uuid};
use std::collections::BTreeSet;

fn upgrade_error(group: &str, reason: &str) -> RequestError {
    let text = format!("Cannot upgrade classic group {group} to consumer group because {reason}.");
    RequestError::new(ErrorCode::GroupIdNotFound, text)
}

/// Checks that a non-empty classic group may be upgraded to a consumer group (`validateOnlineUpgrade`).
pub(in crate::group) fn check_upgrade(group: &ClassicGroup, config: &GroupConfig) -> Result<(), RequestError> {
    if !config.consumer.migration.upgrades {
        Err(upgrade_error(&group.id, "online upgrade is disabled"))
    } else if !group.is_consumer_type() {
        Err(upgrade_error(&group.id, "the group does not use the consumer embedded protocol"))
    } else if group.members.len() as u64 > config.consumer.max_size {
        Err(upgrade_error(&group.id, "the group size exceeds the consumer group maximum size"))
    } else {
        Ok(())
    }
}

/// Converts a classic member's subscription and assignment for a consumer group.
fn convert_member(
    group: &ClassicGroup,
    member: &Member,
    env: UpdateContext<'_>,
) -> Result<(Subscription, Partitions), RequestError> {
    let malformed = |_| upgrade_error(&group.id, "the embedded consumer protocol is malformed");
    let details = consumer_protocol::ProtocolSubscription::read(&member.metadata(group.protocol.as_deref()))
        .map_err(malformed)?;
    let (assignment, user_data) = match member.assignment.is_empty() {
        true => Default::default(),
        false => consumer_protocol::read_assignment(&member.assignment).map_err(malformed)?,
    };
    if !user_data.is_empty() {
        let reason = "an unsupported custom assignor is in use. Please refer to the documentation or switch to a default assignor \
                   before re-attempting the upgrade";
        return Err(upgrade_error(&group.id, reason));
    }
    let known = assignment.into_iter().filter_map(|(name, partitions)| Some((env.topics.topic_id(&name)?, partitions)));
    let previous_assignment: Partitions =
        known.map(|(topic, partitions)| (topic, partitions.into_iter().collect::<BTreeSet<i32>>())).collect();
    let subscription = Subscription {
        instance_id: member.instance_id.clone(),
        rack_id: details.rack_id,
        client_id: member.client_id.clone(),
        client_host: member.client_host.clone(),
        topics: details.topics.into_iter().collect(),
        regex: String::new(),
        rebalance_timeout_ms: member.rebalance_timeout_ms,
        assignor: None,
        classic: Some(ClassicMetadata {
            session_timeout_ms: member.session_timeout_ms,
            protocols: member.protocols.clone(),
        }),
    };
    Ok((subscription, previous_assignment.into_iter().filter(|(_, partitions)| !partitions.is_empty()).collect()))
}

/// Gives every partition the same assignment epoch.
fn with_epoch(previous_assignment: &Partitions, epoch: i32) -> Owned {
    let row = |(topic, partitions): (&Uuid, &BTreeSet<i32>)| {
        (*topic, partitions.iter().map(|partition| (*partition, epoch)).collect())
    };
    previous_assignment.iter().map(row).collect()
}

impl<'a> GroupUpdate<'a> {
    /// Converts a non-empty classic group into a consumer group. Its members keep their assignments.
    pub(super) fn from_classic_group(
        env: UpdateContext<'a>,
        group: &ClassicGroup,
    ) -> Result<GroupUpdate<'a>, RequestError> {
        let epoch = group.generation;
        let mut members = OrderedMap::new();
        for (id, member) in &group.members {
            members.insert(id.clone(), convert_member(group, member, env)?);
        }
        let before = vec![GroupRecord::Classic { group: group.id.clone(), value: None }];
        let mut update = GroupUpdate::first(env, &group.id, before);
        for (id, (subscription, _)) in &members {
            update.write(ConsumerRecord::Member(id.clone(), Some(subscription.clone())));
        }
        update.write(ConsumerRecord::Group(Some(StoredEpoch { epoch, metadata_hash: update.current_hash() })));
        for (id, (_, previous_assignment)) in &members {
            update.write(ConsumerRecord::Target(id.clone(), Some(previous_assignment.clone())));
        }
        update.write(ConsumerRecord::TargetEpoch(Some((epoch, 0))));
        for (id, (_, previous_assignment)) in &members {
            let (state, assigned) = (MemberState::Stable, with_epoch(previous_assignment, epoch));
            let current = CurrentAssignment { epoch, previous_epoch: epoch, state, assigned, revoking: Owned::new() };
            update.write(ConsumerRecord::Current(id.clone(), Some(current)));
            update.renew_session(id);
        }
        Ok(update)
    }
}

impl GroupUpdate<'_> {
    /// Whether only classic members remain and the configuration allows a downgrade (`validateOnlineDowngrade…`).
    pub(super) fn may_downgrade(&self) -> bool {
        let config = self.env.config;
        let all_classic = !self.members.is_empty() && self.members.values().all(|m| m.is_classic());
        all_classic && config.consumer.migration.downgrades && self.members.len() as u64 <= config.max_size
    }

    /// Converts the group into a classic group, in which each member has its target assignment.
    pub(super) fn downgrade(&mut self, partition: i32, rebalances: bool) {
        let mut classic = ClassicGroup::new(&self.id, self.env.clock.wall_ms);
        let mut assignments: OrderedMap<String, Bytes> = OrderedMap::new();
        for (id, member) in &self.members {
            let details = member.subscription.clone();
            let Some(metadata) = details.classic else { continue };
            let version = consumer_protocol::version(metadata.protocols.first().map(|(_, bytes)| bytes));
            let target = self.target.members.get(id).cloned().unwrap_or_default();
            assignments.insert(id.clone(), consumer_protocol::write_assignment(version, &self.names(&target)));
            let member = Member {
                instance_id: details.instance_id,
                client_id: details.client_id,
                client_host: details.client_host,
                session_timeout_ms: metadata.session_timeout_ms,
                rebalance_timeout_ms: details.rebalance_timeout_ms,
                protocols: metadata.protocols,
                ..Member::new(id)
            };
            classic.add(member, consumer_protocol::PROTOCOL_TYPE);
        }
        classic.generation = self.epoch;
        classic.protocol = classic.elect_protocol();
        let tombstones = self.tombstones();
        self.out.records.extend(tombstones);
        self.out.records.push(classic.record(&assignments));
        self.schedule_downgrade(partition, rebalances);
    }

    /// Resolves topic IDs to names, skipping deleted topics.
    pub(super) fn names(&self, by_topic: &Partitions) -> Vec<(String, Vec<i32>)> {
        let row = |(topic, partitions): (&Uuid, &BTreeSet<i32>)| {
            Some((self.env.topics.topic_name(*topic)?, partitions.iter().copied().collect()))
        };
        by_topic.iter().filter_map(row).collect()
    }
}
