//! Injected faults in classic and consumer groups. Each has the effect of a request that a member or an admin client could send.

use super::{
    Clock, Decision, GroupCoordinator, Outcome, TopicLookup, UpdateContext, consumer::group_update::GroupUpdate,
    kinds::Group,
};
use ottla_world::Time;

/// What happens to a group.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Disruption<'a> {
    /// All members must rejoin. The consumer protocol has no such phase, so its members are removed.
    Rebalance,
    /// A classic group rebalances, if it has this member.
    RebalanceWith(&'a str),
    /// This member is removed.
    Remove(&'a str),
}

impl GroupCoordinator {
    /// Applies a fault to the group `id`. Returns `None` if this broker has no such group or member, if the group is empty, or if
    /// the fault does not apply to the group's type.
    pub(crate) fn disrupt(
        &mut self,
        (now, wall_ms): (Time, i64),
        topics: &dyn TopicLookup,
        id: &str,
        disruption: Disruption<'_>,
    ) -> Option<Decision> {
        let partition = self.loaded_partition_of(id)?;
        let env = UpdateContext { clock: Clock { now, wall_ms }, topics, config: &self.config };
        let shard = self.shards.get_mut(&partition)?;
        let group = shard.groups.get_mut(id)?;
        let mut members = Vec::from_iter(group.view(topics).members.into_iter().map(|member| member.member_id));
        if let Disruption::RebalanceWith(member) | Disruption::Remove(member) = disruption {
            members.retain(|other| other == member);
        }
        let mut out = Outcome::default();
        match (group, disruption) {
            _ if members.is_empty() => return None,
            (Group::Classic(group), _) => {
                if let Disruption::Remove(member) = disruption {
                    group.remove_and_notify(member, &mut out);
                }
                // The initial delay applies only to a group that had no members.
                group.rebalance(env.clock, 0, "injected fault", &mut out);
            }
            (Group::Consumer(group), Disruption::Rebalance | Disruption::Remove(_)) => {
                let mut update = GroupUpdate::for_group(env, group);
                update.fence(partition, &members);
                let timers;
                (out, timers) = update.finish();
                timers.into_iter().for_each(|change| shard.timers.apply(id, change, now));
            }
            _ => return None,
        }
        let Outcome { records, replies, after_write, log, .. } = out;
        Some(Decision { partition, records, replies, after_write, log })
    }
}
