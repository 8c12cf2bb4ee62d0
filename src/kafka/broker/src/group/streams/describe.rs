//! Describes streams groups for admin clients and the lab.

use super::{
    Member, StreamsGroup,
    tasks::{self, Role, Task},
    topology::sorted_by_id,
};
use crate::{
    GroupKind, GroupView, MemberView,
    group::{GroupCoordinator, TopicLookup, kinds::Group},
};
use ottla_collections::{OrderedSet, StableSort};
use ottla_wire::{
    ErrorCode, GroupId, acl_ops, group_id,
    java::{order_as_timeline, string_hash},
    streams::{
        DescribedGroup, DescribedMember, DescribedSubtopology, DescribedTopology, StreamsGroupDescribeRequest,
        Subtopology, TopicInfo,
    },
};
use std::collections::BTreeMap;

impl GroupCoordinator {
    pub(crate) fn describe_streams_groups(
        &self,
        r: &StreamsGroupDescribeRequest,
        topics: &dyn TopicLookup,
    ) -> Vec<DescribedGroup> {
        let operations = acl_ops::operations_if_requested(r.include_authorized_operations, acl_ops::ON_GROUP);
        let entry = |id: &str| {
            let not_found = |text| DescribedGroup::error(id, ErrorCode::GroupIdNotFound, Some(text));
            match self.group(id) {
                _ if id.is_empty() => DescribedGroup::error(id, ErrorCode::InvalidGroupId, None),
                Ok((_, Group::Streams(group))) => group.to_described_group(operations, topics),
                Ok(_) => not_found(format!("Group {id} is not a streams group.")),
                Err(ErrorCode::GroupIdNotFound) => not_found(format!("Group {id} not found.")),
                Err(error) => DescribedGroup::error(id, error, None),
            }
        };
        let ids: Vec<GroupId> = r.group_ids.iter().map(|id| group_id(id)).collect();
        self.describe_order(&ids).into_iter().map(|id| entry(id)).collect()
    }
}

impl StreamsGroup {
    fn to_described_group(&self, authorized_operations: i32, topics: &dyn TopicLookup) -> DescribedGroup {
        let mut members: Vec<_> = self.members.iter().collect();
        order_as_timeline(&mut members, |(id, _)| string_hash(id));
        let subtopologies =
            sorted_by_id(self.subtopologies()).into_iter().map(|s| self.described_subtopology(s, topics));
        DescribedGroup {
            group_id: self.id.clone(),
            group_state: self.state_name().to_owned(),
            group_epoch: self.metadata.epoch,
            assignment_epoch: self.target.epoch,
            topology: Some(DescribedTopology {
                epoch: self.topology_epoch(),
                subtopologies: Some(subtopologies.collect()),
            }),
            members: members.into_iter().map(|(id, member)| self.described_member(id, member)).collect(),
            authorized_operations,
            ..DescribedGroup::default()
        }
    }

    /// A sub-topology with sorted topics. Internal topics have their real partition counts once the topology is validated.
    fn described_subtopology(&self, subtopology: &Subtopology, topics: &dyn TopicLookup) -> DescribedSubtopology {
        let names = |names: &[String]| names.iter().cloned().collect::<OrderedSet<_>>().into_iter().collect();
        let internal = |infos: &[TopicInfo]| {
            let mut infos = infos.to_vec();
            infos.stable_sort_by(|a, b| a.name.cmp(&b.name));
            for info in infos.iter_mut().filter(|_| self.metadata.validated_topology_epoch.is_some()) {
                info.partitions = topics.topic_id(&info.name).map_or(info.partitions, |id| topics.partition_count(id));
            }
            infos
        };
        DescribedSubtopology {
            subtopology_id: subtopology.subtopology_id.clone(),
            source_topics: names(&subtopology.source_topics),
            repartition_sink_topics: names(&subtopology.repartition_sink_topics),
            state_changelog_topics: internal(&subtopology.state_changelog_topics),
            repartition_source_topics: internal(&subtopology.repartition_source_topics),
        }
    }

    fn described_member(&self, id: &str, member: &Member) -> DescribedMember {
        let metadata = member.metadata.clone();
        DescribedMember {
            member_id: id.to_owned(),
            member_epoch: member.current.epoch,
            rack_id: metadata.rack_id,
            client_id: metadata.client_id,
            client_host: metadata.client_host,
            topology_epoch: metadata.topology_epoch,
            process_id: metadata.process_id,
            user_endpoint: metadata.user_endpoint,
            client_tags: metadata.client_tags,
            assignment: tasks::to_lists(member.current.assigned.keys()),
            target_assignment: self.target.members.get(id).map(tasks::to_lists).unwrap_or_default(),
            ..DescribedMember::default()
        }
    }

    /// The sorted input partitions of the tasks that have this role, by topic.
    pub(super) fn input_partitions<'a>(
        &self,
        tasks: impl Iterator<Item = &'a Task>,
        role: Role,
        topics: &dyn TopicLookup,
    ) -> BTreeMap<String, Vec<i32>> {
        let mut by_topic: BTreeMap<String, Vec<i32>> = BTreeMap::new();
        for task in tasks.filter(|task| task.role == role) {
            for topic in self.topics_of(task, topics) {
                by_topic.entry(topic.to_owned()).or_default().push(task.partition);
            }
        }
        by_topic.values_mut().for_each(|partitions| partitions.stable_sort());
        by_topic
    }

    /// A snapshot of the group, without offsets. A member's partitions are the inputs of its active tasks.
    pub(in crate::group) fn view(&self, topics: &dyn TopicLookup) -> GroupView {
        let member = |(id, Member { metadata, current }): (&String, &Member)| MemberView {
            member_id: id.clone(),
            client_id: metadata.client_id.clone(),
            instance_id: None,
            epoch: Some(current.epoch),
            assignment: self.input_partitions(
                current.assigned.keys().chain(current.revoking.keys()),
                Role::Active,
                topics,
            ),
            target: self.input_partitions(self.target.members.get(id).into_iter().flatten(), Role::Active, topics),
        };
        GroupView {
            group_id: self.id.clone(),
            kind: GroupKind::Streams,
            state: self.state_name().to_owned(),
            generation: self.metadata.epoch,
            assignment_epoch: Some(self.target.epoch),
            members: self.members.iter().map(member).collect(),
            offsets: BTreeMap::new(),
        }
    }
}
