//! Computes the target assignment for a group epoch from the members' subscriptions (`TargetAssignmentBuilder`).

use super::{
    super::assignor::{self, BUILT_IN, GroupSpec, MemberSubscription},
    ConsumerRecord,
    group_update::GroupUpdate,
};

impl GroupUpdate<'_> {
    /// Computes a new target assignment if the group epoch has advanced and `group.consumer.assignment.interval.ms` has
    /// elapsed.
    pub(super) fn maybe_assign(&mut self) {
        let interval_ms = self.env.setting_ms(
            &self.id,
            "consumer.assignment.interval.ms",
            self.env.config.consumer.assignment_interval_ms,
        );
        let wall_ms = self.env.clock.wall_ms;
        if !self.target.is_due(self.epoch, interval_ms, wall_ms) {
            return;
        }
        let default = self.env.config.consumer.assignors.first().map_or(BUILT_IN[0], String::as_str);
        let mut target = assignor::assign(self.preferred_assignor().unwrap_or(default), &self.spec());
        let ids: Vec<String> = self.members.keys().cloned().collect();
        for id in ids {
            let new = target.remove(&id).unwrap_or_default();
            if self.target.members.get(&id) != Some(&new) {
                self.write(ConsumerRecord::Target(id, Some(new)));
            }
        }
        self.write(ConsumerRecord::TargetEpoch(Some((self.epoch, wall_ms))));
    }

    fn spec(&self) -> GroupSpec {
        let lookup = self.env.topics;
        let mut spec = GroupSpec::default();
        for (id, member) in &self.members {
            let topics = self.topics_of(&member.subscription, lookup);
            spec.counts.extend(topics.iter().map(|topic| (*topic, lookup.partition_count(*topic))));
            let (instance_id, previous_assignment) =
                (member.subscription.instance_id.clone(), self.target.members.get(id).cloned());
            spec.members.insert(
                id.clone(),
                MemberSubscription {
                    instance_id,
                    topics,
                    previous_assignment: previous_assignment.unwrap_or_default(),
                },
            );
        }
        spec
    }
}
