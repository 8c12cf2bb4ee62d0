//! Groups with members that change their protocol (`convertToConsumerGroup`, `convertToClassicGroup`). Serves joining and leaving;
//! invariant: whatever members had before they have after.

use super::{
    super::{
        Refusal, StepContext,
        classic::{ClassicGroup, Member},
        config::GroupConfig,
        consumer_protocol,
        partitions::Partitions,
        record::GroupRecord,
    },
    ConsumerRecord,
    record::{ClassicMetadata, CurrentAssignment, MemberState, Owned, StoredEpoch, Subscription},
    step::Step,
};
use bytes::Bytes;
use ottla_wire::{ErrorCode, Uuid};
use std::collections::{BTreeMap, BTreeSet};

fn refused(group: &str, why: &str) -> Refusal {
    let text = format!("Cannot upgrade classic group {group} to consumer group because {why}.");
    Refusal::new(ErrorCode::GroupIdNotFound, text)
}

/// Whether a group with members may become a consumer group (`validateOnlineUpgrade`).
pub(in crate::group) fn check_upgrade(group: &ClassicGroup, config: &GroupConfig) -> Result<(), Refusal> {
    if !config.consumer.migration.upgrades {
        Err(refused(&group.id, "online upgrade is disabled"))
    } else if !group.is_of_consumers() {
        Err(refused(&group.id, "the group does not use the consumer embedded protocol"))
    } else if group.members.len() as u64 > config.consumer.max_size {
        Err(refused(&group.id, "the group size exceeds the consumer group maximum size"))
    } else {
        Ok(())
    }
}

/// What a classic member is in a consumer group, and what it has.
fn converted(
    group: &ClassicGroup,
    member: &Member,
    scene: StepContext<'_>,
) -> Result<(Subscription, Partitions), Refusal> {
    let malformed = |_| refused(&group.id, "the embedded consumer protocol is malformed");
    let said = consumer_protocol::Subscribed::read(&member.metadata(group.protocol.as_deref())).map_err(malformed)?;
    let (assignment, user_data) = match member.assignment.is_empty() {
        true => Default::default(),
        false => consumer_protocol::read_assignment(&member.assignment).map_err(malformed)?,
    };
    if !user_data.is_empty() {
        let why = "an unsupported custom assignor is in use. Please refer to the documentation or switch to a default assignor \
                   before re-attempting the upgrade";
        return Err(refused(&group.id, why));
    }
    let known = assignment.into_iter().filter_map(|(name, all)| Some((scene.topics.topic_id(&name)?, all)));
    let had: Partitions = known.map(|(topic, all)| (topic, all.into_iter().collect::<BTreeSet<i32>>())).collect();
    let subscription = Subscription {
        instance_id: member.instance_id.clone(),
        rack_id: said.rack_id,
        client_id: member.client_id.clone(),
        client_host: member.client_host.clone(),
        topics: said.topics.into_iter().collect(),
        regex: String::new(),
        rebalance_timeout_ms: member.rebalance_timeout_ms,
        assignor: None,
        classic: Some(ClassicMetadata {
            session_timeout_ms: member.session_timeout_ms,
            protocols: member.protocols.clone(),
        }),
    };
    Ok((subscription, had.into_iter().filter(|(_, all)| !all.is_empty()).collect()))
}

/// Partitions that were all given in one epoch.
fn since(had: &Partitions, epoch: i32) -> Owned {
    let row =
        |(topic, all): (&Uuid, &BTreeSet<i32>)| (*topic, all.iter().map(|partition| (*partition, epoch)).collect());
    had.iter().map(row).collect()
}

impl<'a> Step<'a> {
    /// The first step of a group that was a classic one with members. They go on as they are, and are told to join anew.
    pub(super) fn upgraded(scene: StepContext<'a>, group: &ClassicGroup) -> Result<Step<'a>, Refusal> {
        let epoch = group.generation;
        let mut members = BTreeMap::new();
        for (id, member) in &group.members {
            members.insert(id.clone(), converted(group, member, scene)?);
        }
        let before = vec![GroupRecord::Classic { group: group.id.clone(), value: None }];
        let mut step = Step::first(scene, &group.id, before);
        for (id, (subscription, _)) in &members {
            step.write(ConsumerRecord::Member(id.clone(), Some(subscription.clone())));
        }
        step.write(ConsumerRecord::Group(Some(StoredEpoch { epoch, metadata_hash: step.current_hash() })));
        for (id, (_, had)) in &members {
            step.write(ConsumerRecord::Target(id.clone(), Some(had.clone())));
        }
        step.write(ConsumerRecord::TargetEpoch(Some((epoch, 0))));
        for (id, (_, had)) in &members {
            let (state, assigned) = (MemberState::Stable, since(had, epoch));
            let current = CurrentAssignment { epoch, previous_epoch: epoch, state, assigned, revoking: Owned::new() };
            step.write(ConsumerRecord::Current(id.clone(), Some(current)));
            step.renew_session(id);
        }
        Ok(step)
    }
}

impl Step<'_> {
    /// Whether all who are left speak the classic protocol, and the group may follow them (`validateOnlineDowngrade…`).
    pub(super) fn may_downgrade(&self) -> bool {
        let config = self.scene.config;
        let all_classic = !self.members.is_empty() && self.members.values().all(|m| m.is_classic());
        all_classic && config.consumer.migration.downgrades && self.members.len() as u64 <= config.max_size
    }

    /// Makes it a classic group, whose members have their targets.
    pub(super) fn downgrade(&mut self, partition: i32, rebalances: bool) {
        let mut classic = ClassicGroup::new(&self.id, self.scene.clock.wall_ms);
        let mut assignments: BTreeMap<String, Bytes> = BTreeMap::new();
        for (id, member) in &self.members {
            let said = member.subscription.clone();
            let Some(metadata) = said.classic else { continue };
            let version = consumer_protocol::version(metadata.protocols.first().map(|(_, bytes)| bytes));
            let target = self.target.get(id).cloned().unwrap_or_default();
            assignments.insert(id.clone(), consumer_protocol::write_assignment(version, &self.names(&target)));
            let member = Member {
                instance_id: said.instance_id,
                client_id: said.client_id,
                client_host: said.client_host,
                session_timeout_ms: metadata.session_timeout_ms,
                rebalance_timeout_ms: said.rebalance_timeout_ms,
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
        self.hand_over(partition, rebalances);
    }

    /// Partitions by the names of their topics.
    pub(super) fn names(&self, all: &Partitions) -> Vec<(String, Vec<i32>)> {
        let row = |(topic, partitions): (&Uuid, &BTreeSet<i32>)| {
            Some((self.scene.topics.topic_name(*topic)?, partitions.iter().copied().collect()))
        };
        all.iter().filter_map(row).collect()
    }
}
