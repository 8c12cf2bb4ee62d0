//! Measures of the failures that puzzles ask for. Each counts the failure itself, whatever caused it.

use super::readings::Reading;
use ottla_collections::OrderedSet;
use ottla_lab::Acknowledged;
use ottla_lab::{AssignmentSpan, Behavior, MemberEvent};

fn group_of(behavior: &Behavior) -> Option<&str> {
    let (_, group) = behavior.consumer.as_ref()?.settings.iter().find(|(name, _)| *name == "group.id")?;
    Some(group.as_str()).filter(|group| !group.is_empty())
}

impl Reading<'_> {
    /// The records that were acknowledged with `acks=all` by a leader that is still the only broker to have them.
    pub(super) fn acknowledged_alone(self) -> u64 {
        let topic = self.args.topic;
        let is_alone = |batch: &&Acknowledged| {
            // A follower that loses power loses records that it had, so the ISR at the time counts too.
            let mut changes = self.facts.activity.partition_steps().iter().filter(|change| change.topic == topic);
            let known_at = batch.at.plus_millis(crate::predicate::OBSERVATION_DELAY_MS);
            let change = changes.rfind(|change| change.partition == batch.partition && change.at <= known_at);
            let logs = self.facts.view.brokers.iter().flat_map(|broker| &broker.replicas);
            let logs = logs.filter(|log| log.topic == topic && log.partition == batch.partition);
            // A former leader can have another record at the same offset.
            let holders = logs.filter(|log| log.diverges_at.unwrap_or(log.log_end_offset) > batch.base_offset);
            holders.count() == 1 && change.is_some_and(|change| change.after.isr.len() == 1)
        };
        let batches = self.facts.ledger.acknowledged(topic).filter(|batch| batch.acks == -1);
        batches.filter(is_alone).map(|batch| batch.records).sum()
    }

    /// The partitions that a member revoked and was assigned again in the next generation, without leaving its group.
    pub(super) fn returned_partitions(self) -> usize {
        let spans = self.facts.assignment_spans(self.args.group);
        let mut returned = OrderedSet::new();
        for (index, span) in spans.iter().enumerate() {
            let is_same = |other: &&&AssignmentSpan| (&other.topic, other.partition) == (&span.topic, span.partition);
            let previous = spans[..index].iter().rfind(is_same).filter(|previous| previous.pid == span.pid);
            let Some(revoked_at) = previous.and_then(|previous| previous.to) else { continue };
            let (mut joins, mut was_removed) = (0, false);
            let events = self.facts.member_events(self.args.group).filter(|event| event.pid == span.pid);
            for event in events.filter(|event| {
                (revoked_at.as_millis().saturating_sub(1)..=span.from.as_millis()).contains(&event.at.as_millis())
            }) {
                match &event.what {
                    MemberEvent::Joined { .. } => joins += 1,
                    MemberEvent::Left => was_removed = true,
                    MemberEvent::Refused(error) => was_removed |= error == "UNKNOWN_MEMBER_ID",
                    _ => {}
                }
            }
            if joins == 1 && !was_removed {
                returned.insert((&span.topic, span.partition));
            }
        }
        returned.len()
    }

    /// The first record that a group has not processed, and that one of its consumers started beyond after another had exited.
    pub(super) fn missed_record(self) -> Option<String> {
        let (activity, topic) = (self.facts.activity, self.args.topic);
        let all = activity.commands().iter().filter_map(|command| Some((command, activity.behavior(command.pid)?)));
        let consumers = Vec::from_iter(all.filter(|(_, behavior)| group_of(behavior) == Some(self.args.group)));
        let (first_command, first) = consumers.first()?;
        // For `order-processor`, receiving a record is not yet processing it.
        let mut processed = self.facts.offsets_in_ledger(topic, Some(self.args.group));
        for (command, _) in consumers.iter().filter(|(command, _)| !command.line.contains("order-processor")) {
            let reads = activity.reads().iter().filter(|read| read.pid == command.pid && read.topic == topic);
            processed
                .extend(reads.take(crate::task::record_limit(&command.line)).map(|read| (read.partition, read.offset)));
        }
        let mut missed = OrderedSet::new();
        for (key, start) in
            consumers.iter().flat_map(|(_, behavior)| &behavior.starts).filter(|(key, _)| key.0 == topic)
        {
            if !consumers.iter().any(|(command, _)| command.ended.is_some_and(|(at, _)| at <= start.at)) {
                continue;
            }
            // Records from before the group's first position were never its work. Without one, its first start counts.
            let mut batches = self.facts.ledger.acknowledged_in(topic, key.1);
            let first_new = batches.find(|batch| batch.at >= first_command.at).map(|batch| batch.base_offset);
            let from = first.starts.get(key).map(|start| start.offset).or(first_new).unwrap_or(start.offset);
            missed.extend((from..start.offset).map(|offset| (key.1, offset)).filter(|it| !processed.contains(it)));
        }
        missed.iter().next().map(|(partition, offset)| format!("{topic}-{partition}@{offset}"))
    }
}
