//! Checks the metadata hash against values from the library that Kafka uses (hash4j's `xxh3_64`).

use super::super::{lookup::TopicLookup, metadata_hash::metadata_hash};
use ottla_wire::Uuid;
use std::collections::BTreeSet;

/// One topic with two partitions, the first on rack `west`.
struct SingleTopic;

impl TopicLookup for SingleTopic {
    fn topic_id(&self, topic: &str) -> Option<Uuid> {
        (topic == "orders").then_some(Uuid::from_u64_pair(1, 9))
    }

    fn topic_name(&self, _: Uuid) -> Option<String> {
        None
    }

    fn has_partition(&self, _: &str, _: i32) -> bool {
        true
    }

    fn partition_count(&self, _: Uuid) -> i32 {
        2
    }

    fn subscribable_topics(&self, _: &str) -> Vec<String> {
        Vec::new()
    }

    fn racks(&self, _: Uuid, partition: i32) -> Vec<String> {
        (partition == 0).then(|| "west".to_owned()).into_iter().collect()
    }

    fn version(&self) -> i64 {
        0
    }

    fn group_setting(&self, _: &str, _: &str) -> Option<String> {
        None
    }
}

#[test]
fn hash_matches_kafka() {
    let topics = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<BTreeSet<_>>();
    assert_eq!(metadata_hash(&topics(&["orders", "nope"]), &SingleTopic), 1_241_902_009_251_055_735);
    assert_eq!(metadata_hash(&topics(&["nope"]), &SingleTopic), 0);
}
