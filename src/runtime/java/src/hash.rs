//! The iteration order of Java's `HashSet`: by bucket, then by insertion order.

use ottla_client::TopicPartition;
use ottla_wire::java::{order_by_hash, string_hash};

/// `TopicPartition.hashCode`.
pub fn partition_hash(partition: &TopicPartition) -> i32 {
    (31i32.wrapping_add(partition.partition)).wrapping_mul(31).wrapping_add(string_hash(&partition.topic))
}

/// Sorts items into the iteration order of a `HashSet` with the default initial capacity.
pub fn hash_set_order<T>(mut items: Vec<T>, hash: impl Fn(&T) -> i32) -> Vec<T> {
    order_by_hash(&mut items, hash, 16);
    items
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_matches_recorded_java_output() {
        let set = vec![TopicPartition::new("orders", 0), TopicPartition::new("payments", 0)];
        let order: Vec<String> = hash_set_order(set, partition_hash).iter().map(ToString::to_string).collect();
        assert_eq!(order, ["payments-0", "orders-0"]);
    }
}
