//! Reproduces Kafka's order of topics and partitions in responses such as ListOffsets and DeleteRecords.

use ottla_wire::java::{order_as_map, order_as_mutable_map, string_hash, topic_partition_hash};

/// Sorts topics and their partitions into the order that Scala's `Map.groupBy` produces.
pub(super) fn by_topic<T, P>(
    mut topics: Vec<T>,
    name: impl Fn(&T) -> &str,
    rows: impl Fn(&mut T) -> &mut Vec<P>,
    index: impl Fn(&P) -> i32,
) -> Vec<T> {
    for topic in &mut topics {
        let name = name(topic).to_owned();
        order_as_mutable_map(rows(topic), |row| topic_partition_hash(&name, index(row)));
    }
    order_as_map(topics, |topic| string_hash(name(topic)))
}
