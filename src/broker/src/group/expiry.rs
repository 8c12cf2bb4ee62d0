//! What is due: in groups, and offsets that nobody needs any more. Serves the broker's timers; invariant: after `on_timer(now)` nothing is
//! due at `now` except what it set itself.

use super::{
    Clock, Decision, GroupCoordinator, StepContext, TopicLookup, config::GroupConfig, consumer::step::Step,
    decision::Outcome, kinds::Group, record::GroupRecord, shard::Shard, share::ShareStep, timers::Due,
};
use ottla_fact::MemberFact;
use ottla_world::Time;
use std::collections::BTreeSet;

impl GroupCoordinator {
    /// The next moment something is due.
    pub(crate) fn next_deadline(&self) -> Option<Time> {
        let of_shard = |s: &Shard| {
            let of_groups = s.groups.values().filter_map(|group| group.next_deadline());
            of_groups.chain(s.timers.next()).chain(s.next_cleanup).min()
        };
        self.shards.values().filter_map(of_shard).min()
    }

    /// Does what is due; members that were late are told of in `late`.
    pub(crate) fn on_timer(
        &mut self,
        (now, wall_ms): (Time, i64),
        topics: &dyn TopicLookup,
        late: &mut Vec<MemberFact>,
    ) -> Vec<Decision> {
        let (clock, mut decisions) = (Clock { now, wall_ms }, Vec::new());
        let scene = StepContext { clock, topics, config: &self.config };
        for (&partition, shard) in &mut self.shards {
            for group in shard.groups.values_mut() {
                let mut out = Outcome::default();
                group.expire(clock, &self.config, &mut out);
                late.append(&mut out.late);
                decisions.extend(out.decision(partition));
            }
            if let Some((id, member, due)) = shard.timers.take_due(now)
                && let Some(mut out) = shard.time_is_up(scene, partition, &id, &member, due)
            {
                late.append(&mut out.late);
                decisions.extend(out.decision(partition));
            }
            if shard.next_cleanup.is_some_and(|at| at <= now) {
                shard.next_cleanup = Some(now.plus_millis(self.config.retention_check_interval_ms));
                let records = shard.outdated(wall_ms, &self.config);
                decisions.extend(Outcome { records, ..Outcome::default() }.decision(partition));
            }
        }
        decisions
    }

    /// Topics are no more: their offsets are forgotten (`onPartitionsDeleted`).
    pub(crate) fn topics_deleted(&self, topics: &BTreeSet<String>) -> Vec<Decision> {
        let of_shard = |(&partition, shard): (&i32, &Shard)| {
            let mut records = Vec::new();
            for (group, offsets) in shard.offsets.groups() {
                let gone = offsets.keys().filter(|(topic, _)| topics.contains(topic));
                records.extend(gone.map(|(topic, partition)| GroupRecord::no_offset(group, topic, *partition)));
            }
            Outcome { records, ..Outcome::default() }.decision(partition)
        };
        self.shards.iter().filter_map(of_shard).collect()
    }
}

impl Shard {
    /// A timer of a group without a leader fired; the group may be gone by now.
    fn time_is_up(
        &mut self,
        scene: StepContext<'_>,
        partition: i32,
        id: &str,
        member: &str,
        due: Due,
    ) -> Option<Outcome> {
        let group = match self.groups.get(id)? {
            Group::Consumer(group) => group,
            Group::Share(group) => {
                let mut step = ShareStep::for_group(scene, group);
                step.time_is_up(member);
                return Some(step.finish());
            }
            Group::Classic(_) => return None,
        };
        let mut step = Step::for_group(scene, group);
        step.time_is_up(partition, member, due);
        let (out, timers) = step.finish();
        timers.into_iter().for_each(|change| self.timers.apply(id, change, scene.clock.now));
        Some(out)
    }

    /// Tombstones for offsets whose retention is over, and for groups of which nothing is left (`cleanupGroupMetadata`).
    fn outdated(&self, wall_ms: i64, config: &GroupConfig) -> Vec<GroupRecord> {
        let mut records = Vec::new();
        for (id, group) in &self.groups {
            let (offsets, before) = (self.offsets.for_group(id), records.len());
            for ((topic, partition), committed) in offsets {
                let is_pending = self.pending.has(id, &(topic.clone(), *partition));
                if !is_pending && !group.is_subscribed(topic) && group.is_outdated(committed, wall_ms, config) {
                    records.push(GroupRecord::no_offset(id, topic, *partition));
                }
            }
            let is_pending = self.pending.for_group(id).next().is_some();
            if records.len() - before == offsets.len() && !is_pending && group.may_expire() {
                records.extend(group.tombstones());
            }
        }
        records
    }
}
