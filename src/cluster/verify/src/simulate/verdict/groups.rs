//! Checks that committed offsets are not lost and do not decrease across a rebalance, by reading `__consumer_offsets` from
//! the leaders' disks.
//!
//! In a new generation, no commit may be lower than the last one before it. With the consumer protocol, the same holds once a
//! partition has a new owner. Until then a delayed request may overwrite a later commit of the same member, as in Kafka.

use crate::simulate::{
    inspect::{self, OFFSETS},
    replicas::{self, Entry},
    violation::Violation,
    watch::Clients,
};
use ottla_lab::Lab;
use ottla_wire::schema::{CoordinatorLog, coordinator_key, coordinator_value};
use serde::Deserialize;
use std::{collections::BTreeMap, error::Error};

/// The fields that the checks use. Each key or value has only some of them.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Fields {
    #[serde(alias = "groupId")]
    group: String,
    topic: String,
    partition: i32,
    offset: i64,
    generation: Option<i32>,
    member_id: String,
    /// The current assignment of a consumer protocol member. All groups consume one topic.
    assigned_partitions: Option<Vec<TopicPartitions>>,
}

#[derive(Debug, Deserialize)]
struct TopicPartitions {
    partitions: Vec<i32>,
}

/// The committed offsets of a group.
#[derive(Debug, Default)]
struct Group {
    generation: i32,
    /// For each partition, the latest committed offset and the lower bound for new commits.
    offsets: BTreeMap<(String, i32), (i64, i64)>,
    /// The member that owns each partition, with the consumer protocol.
    owners: BTreeMap<i32, String>,
}

impl Group {
    /// Makes the current offsets of the selected partitions the lower bound for later commits.
    fn set_lower_bound(&mut self, is_selected: impl Fn(i32) -> bool) {
        let offsets = self.offsets.iter_mut().filter(|((_, partition), _)| is_selected(*partition));
        offsets.for_each(|(_, (last, lower_bound))| *lower_bound = *last);
    }

    fn assign(&mut self, member: &str, partitions: impl Iterator<Item = i32>) {
        for partition in partitions {
            if self.owners.insert(partition, member.to_owned()).is_none_or(|before| before != member) {
                self.set_lower_bound(|other| other == partition);
            }
        }
    }
}

/// A decoded record of `__consumer_offsets`.
struct Record {
    /// The offset at which the record takes effect: that of its transaction marker, or its own.
    decided_at: i64,
    key: Fields,
    value: Option<Fields>,
}

/// Checks that each coordinator's offsets match its log, and that no committed offset decreased across a rebalance. The
/// second check is skipped if any group member reset its position.
pub(super) fn check_offsets(lab: &Lab, clients: &Clients) -> Result<(), Violation> {
    let Some(topic) = inspect::metadata(lab).and_then(|image| image.topic(OFFSETS)) else { return Ok(()) };
    let was_reset = clients.consumers.values().any(|consumer| consumer.grouped && consumer.was_reset);
    for (partition, state) in &topic.partitions {
        let unreadable = |error| Violation::Unreadable(format!("{OFFSETS}-{partition} of {}: {error}", state.leader));
        let entries = replicas::records(lab, state.leader, (OFFSETS, *partition)).map_err(unreadable)?;
        let visible = entries.iter().filter(|entry| entry.txn_outcome.is_visible());
        let records: Result<Vec<_>, _> = visible.filter_map(|entry| decode(entry).transpose()).collect();
        let mut records = records.map_err(|error| unreadable(error.to_string()))?;
        check_coordinator(lab, state.leader, &records)?;
        if !was_reset {
            records.sort_by_key(|record| record.decided_at);
            check_commits(records)?;
        }
    }
    Ok(())
}

/// Decodes a record's key and value. Returns `None` for a record type that has no schema.
fn decode(entry: &Entry) -> Result<Option<Record>, Box<dyn Error>> {
    let key = coordinator_key(CoordinatorLog::Groups, entry.key.as_deref().unwrap_or_default())?;
    let (kind, Some(key)) = key else { return Ok(None) };
    let value = entry.value.as_ref().map(|value| coordinator_value(CoordinatorLog::Groups, kind, value)).transpose()?;
    let value = value.map(|(_, json)| serde_json::from_str(&json)).transpose()?;
    Ok(Some(Record { decided_at: entry.decided_at, key: serde_json::from_str(&key)?, value }))
}

/// Checks that the coordinator has the last logged offset of each group and partition, even after a failover.
fn check_coordinator(lab: &Lab, id: i32, records: &[Record]) -> Result<(), Violation> {
    let coordinator = lab.cluster().broker(lab.world(), id);
    let cached: BTreeMap<_, _> = (coordinator.into_iter().flat_map(|broker| broker.committed_offsets()))
        .map(|(group, (topic, partition), offset)| ((group, topic.as_str(), *partition), offset))
        .collect();
    let logged: BTreeMap<_, _> = (records.iter().filter(|record| !record.key.topic.is_empty()))
        .map(|Record { key, value, .. }| {
            ((key.group.as_str(), key.topic.as_str(), key.partition), value.as_ref().map(|value| value.offset))
        })
        .collect();
    for (key @ (group, topic, partition), logged) in logged {
        let cached = cached.get(&key).copied();
        if cached != logged {
            return Err(Violation::Offsets(format!(
                "group {group} has {logged:?} for {topic}-{partition} in the log of broker {id}, but {cached:?} in its coordinator"
            )));
        }
    }
    Ok(())
}

fn check_commits(records: Vec<Record>) -> Result<(), Violation> {
    let mut groups: BTreeMap<String, Group> = BTreeMap::new();
    for Record { key, value, .. } in records {
        let group = groups.entry(key.group.clone()).or_default();
        let topic_partition = (key.topic.clone(), key.partition);
        let Some(value) = value else {
            group.offsets.remove(&topic_partition);
            continue;
        };
        if let Some(generation) = value.generation {
            if generation != group.generation {
                group.generation = generation;
                group.set_lower_bound(|_| true);
            }
            continue;
        }
        if let Some(assigned) = value.assigned_partitions {
            group.assign(&key.member_id, assigned.into_iter().flat_map(|topic| topic.partitions));
            continue;
        }
        if key.topic.is_empty() {
            continue;
        }
        let (last, lower_bound) = group.offsets.entry(topic_partition.clone()).or_insert((value.offset, -1));
        *last = value.offset;
        if value.offset < *lower_bound {
            let (topic, partition) = topic_partition;
            return Err(Violation::Offsets(format!(
                "group {} was at {lower_bound} of {topic}-{partition} before generation {} or its new owner, and committed {} after",
                key.group, group.generation, value.offset
            )));
        }
    }
    Ok(())
}
