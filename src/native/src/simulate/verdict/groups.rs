//! Whether committed offsets stay. Serves the verdict; invariant: read from the log of `__consumer_offsets` as it lies on a disk.
//!
//! In a new generation no offset may be below what was committed before it began; in a group of the consumer protocol, whose members
//! go over one by one, once a partition has another owner. Before that, a request that was on its way for long may come after a
//! later one of the same member, as in Kafka.

use crate::simulate::{
    inspect,
    replicas::{self, Entry},
    violation::Violation,
    watch::Clients,
};
use ottla_lab::Lab;
use ottla_wire::schema::{CoordinatorLog, coordinator_key, coordinator_value};
use serde::Deserialize;
use std::collections::BTreeMap;

const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// What is read of a key or a value; each has some of it.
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
    /// What a member of the consumer protocol has now. All groups read one topic.
    assigned_partitions: Option<Vec<Owned>>,
}

#[derive(Debug, Deserialize)]
struct Owned {
    partitions: Vec<i32>,
}

/// The committed offsets of a group.
#[derive(Debug, Default)]
struct Group {
    generation: i32,
    /// Of each partition: the last committed one, and the last before this generation.
    offsets: BTreeMap<(String, i32), (i64, i64)>,
    /// Who has a partition, in a group of the consumer protocol.
    owners: BTreeMap<i32, String>,
}

impl Group {
    /// What is committed of these partitions must not go back any more.
    fn settle(&mut self, is_it: impl Fn(i32) -> bool) {
        let offsets = self.offsets.iter_mut().filter(|((_, partition), _)| is_it(*partition));
        offsets.for_each(|(_, (last, before))| *before = *last);
    }

    fn own(&mut self, member: &str, partitions: impl Iterator<Item = i32>) {
        for partition in partitions {
            if self.owners.insert(partition, member.to_owned()).is_none_or(|before| before != member) {
                self.settle(|other| other == partition);
            }
        }
    }
}

/// No group's committed offset went back, unless a consumer had to reset its position.
pub(super) fn keep_offsets(lab: &Lab, clients: &Clients) -> Result<(), Violation> {
    let Some(topic) = inspect::metadata(lab).and_then(|image| image.topic(OFFSETS_TOPIC)) else { return Ok(()) };
    if clients.consumers.values().any(|consumer| consumer.grouped && consumer.was_reset) {
        return Ok(());
    }
    for (partition, state) in &topic.partitions {
        let broken = |error| Violation::Unreadable(format!("{OFFSETS_TOPIC}-{partition} of {}: {error}", state.leader));
        let mut records = replicas::records(lab, state.leader, (OFFSETS_TOPIC, *partition)).map_err(broken)?;
        // What was committed in a transaction counts from its marker on.
        records.retain(|entry| entry.fate.is_visible());
        records.sort_by_key(|entry| (entry.decided_at, entry.offset));
        went_back(&records).map_or(Ok(()), |text| Err(Violation::Offsets(text)))?;
    }
    Ok(())
}

fn went_back(records: &[Entry]) -> Option<String> {
    let mut groups: BTreeMap<String, Group> = BTreeMap::new();
    for entry in records {
        let Ok((kind, Some(key))) = coordinator_key(CoordinatorLog::Groups, entry.key.as_deref()?) else { continue };
        let key: Fields = serde_json::from_str(&key).ok()?;
        let group = groups.entry(key.group.clone()).or_default();
        let place = (key.topic.clone(), key.partition);
        let Some(value) = &entry.value else {
            group.offsets.remove(&place);
            continue;
        };
        let Ok((_, value)) = coordinator_value(CoordinatorLog::Groups, kind, value) else { continue };
        let value: Fields = serde_json::from_str(&value).ok()?;
        if let Some(generation) = value.generation {
            if generation != group.generation {
                group.generation = generation;
                group.settle(|_| true);
            }
            continue;
        }
        if let Some(assigned) = value.assigned_partitions {
            group.own(&key.member_id, assigned.into_iter().flat_map(|topic| topic.partitions));
            continue;
        }
        if key.topic.is_empty() {
            continue;
        }
        let (last, before) = group.offsets.entry(place.clone()).or_insert((value.offset, -1));
        *last = value.offset;
        if value.offset < *before {
            let (topic, partition) = place;
            return Some(format!(
                "group {} was at {before} of {topic}-{partition} before generation {} or its new owner, and committed {} after",
                key.group, group.generation, value.offset
            ));
        }
    }
    None
}
