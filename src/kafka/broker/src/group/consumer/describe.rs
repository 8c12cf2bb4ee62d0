//! Describes a consumer group for admin clients and the lab (`ConsumerGroup.asDescribedGroup`). Partitions of deleted topics
//! are omitted.

use super::{
    super::{TopicLookup, partitions::Partitions},
    ConsumerGroup, ConsumerMember,
    record::Owned,
};
use crate::{GroupKind, GroupView, MemberView};
use ottla_wire::{
    GroupId, Uuid,
    java::{order_as_timeline, string_hash},
    messages::consumer_group_describe_response::{Assignment, DescribedGroup, Member, TopicPartitions},
    str_bytes, topic_name,
};
use std::collections::BTreeMap;

impl ConsumerMember {
    /// The member's assigned partitions plus those pending revocation.
    fn owned(&self) -> Partitions {
        let mut by_topic = Partitions::new();
        let topic_partitions = |owned: &Owned| -> Vec<(Uuid, i32)> {
            owned.iter().flat_map(|(topic, partitions)| partitions.keys().map(move |p| (*topic, *p))).collect()
        };
        for (topic, partition) in
            topic_partitions(&self.current.assigned).into_iter().chain(topic_partitions(&self.current.revoking))
        {
            by_topic.entry(topic).or_default().insert(partition);
        }
        by_topic
    }
}

fn assignment(by_topic: &Partitions, topics: &dyn TopicLookup) -> Assignment {
    let row = |(id, partitions): (&Uuid, &std::collections::BTreeSet<i32>)| {
        let row = TopicPartitions::default().with_topic_id(*id).with_partitions(partitions.iter().copied().collect());
        topics.topic_name(*id).map(|name| row.with_topic_name(topic_name(&name)))
    };
    Assignment::default().with_topic_partitions(by_topic.iter().filter_map(row).collect())
}

fn with_topic_names(by_topic: &Partitions, topics: &dyn TopicLookup) -> BTreeMap<String, Vec<i32>> {
    let row = |(id, partitions): (&Uuid, &std::collections::BTreeSet<i32>)| {
        topics.topic_name(*id).map(|name| (name, partitions.iter().copied().collect()))
    };
    by_topic.iter().filter_map(row).collect()
}

impl ConsumerGroup {
    /// The group's entry in a ConsumerGroupDescribe response.
    pub(in crate::group) fn to_described_group(
        &self,
        default_assignor: &str,
        topics: &dyn TopicLookup,
    ) -> DescribedGroup {
        let member = |(id, m): (&String, &ConsumerMember)| {
            let s = &m.subscription;
            let target = self.target.members.get(id).map(|target| assignment(target, topics));
            Member::default()
                .with_member_id(str_bytes(id))
                .with_instance_id(s.instance_id.as_deref().map(str_bytes))
                .with_rack_id(s.rack_id.as_deref().map(str_bytes))
                .with_member_epoch(m.current.epoch)
                .with_client_id(str_bytes(&s.client_id))
                .with_client_host(str_bytes(&s.client_host))
                .with_subscribed_topic_names(s.topics.iter().map(|name| topic_name(name)).collect())
                .with_subscribed_topic_regex(Some(str_bytes(&s.regex)))
                .with_assignment(assignment(&m.owned(), topics))
                .with_target_assignment(target.unwrap_or_default())
                .with_member_type(i8::from(s.classic.is_none()))
        };
        let mut members: Vec<_> = self.members.iter().collect();
        order_as_timeline(&mut members, |(id, _)| string_hash(id));
        DescribedGroup::default()
            .with_group_id(GroupId(str_bytes(&self.id)))
            .with_group_state(str_bytes(self.state().name()))
            .with_group_epoch(self.epoch)
            .with_assignment_epoch(self.target.epoch)
            .with_assignor_name(str_bytes(self.preferred_assignor().unwrap_or(default_assignor)))
            .with_members(members.into_iter().map(member).collect())
            .with_authorized_operations(i32::MIN)
    }

    /// A snapshot of the group, without offsets.
    pub(in crate::group) fn view(&self, topics: &dyn TopicLookup) -> GroupView {
        let member = |(id, m): (&String, &ConsumerMember)| MemberView {
            member_id: id.clone(),
            client_id: m.subscription.client_id.clone(),
            instance_id: m.subscription.instance_id.clone(),
            epoch: Some(m.current.epoch),
            assignment: with_topic_names(&m.owned(), topics),
            target: self.target.members.get(id).map(|target| with_topic_names(target, topics)).unwrap_or_default(),
        };
        GroupView {
            group_id: self.id.clone(),
            kind: GroupKind::Consumer,
            state: self.state().name().to_owned(),
            generation: self.epoch,
            assignment_epoch: Some(self.target.epoch),
            members: self.members.iter().map(member).collect(),
            offsets: BTreeMap::new(),
        }
    }
}
