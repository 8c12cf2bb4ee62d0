//! Java's `String.hashCode` and `HashMap` iteration order.
//!
//! String hashes match Java's, including for characters outside the Basic Multilingual Plane.

use ottla_collections::StableSort;

/// Computes Java's `String.hashCode` over the string's UTF-16 code units.
pub fn string_hash(text: &str) -> i32 {
    text.encode_utf16().fold(0i32, |hash, unit| hash.wrapping_mul(31).wrapping_add(i32::from(unit)))
}

/// Returns the absolute value, or 0 for `i32::MIN` (Kafka: `Utils.abs`).
pub fn abs(number: i32) -> i32 {
    number.checked_abs().unwrap_or(0)
}

/// Maps a group ID to its `__consumer_offsets` partition, or a transactional ID to its `__transaction_state` partition. Panics
/// unless `partitions` is positive.
pub fn partition_for(id: &str, partitions: i32) -> i32 {
    assert!(partitions > 0, "the partition count must be positive");
    abs(string_hash(id)) % partitions
}

/// Computes Kafka's `TopicPartition.hashCode`.
pub fn topic_partition_hash(topic: &str, partition: i32) -> i32 {
    partition.wrapping_add(31).wrapping_mul(31).wrapping_add(string_hash(topic))
}

/// The iteration order of a `HashMap` with these keys, inserted in this order.
///
/// The capacity is the smallest power of two that holds the keys at a load factor of 0.75, as observed with `kafka-topics.sh
/// --describe`. The bucket index mixes the upper half of the hash into the lower. Keys in the same bucket keep their insertion
/// order.
pub fn hash_map_order<'a>(keys: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let mut keys: Vec<&str> = keys.into_iter().collect();
    order_by_hash(&mut keys, |key| string_hash(key), 1);
    keys
}

/// The iteration order of a `HashMap` created with the default initial capacity of 16.
pub fn unsized_hash_map_order<'a>(keys: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let mut keys: Vec<&str> = keys.into_iter().collect();
    order_by_hash(&mut keys, |key| string_hash(key), 16);
    keys
}

/// Sorts keys into the iteration order of a `HashMap` with at least `min` buckets.
pub fn order_by_hash<T>(keys: &mut [T], hash: impl Fn(&T) -> i32, min: u64) {
    let count = keys.len() as u64;
    let capacity = count.next_power_of_two().max(min);
    let capacity = if 4 * count > 3 * capacity { 2 * capacity } else { capacity };
    keys.stable_sort_by_key(|key| {
        let hash = hash(key) as u32;
        u64::from(hash ^ (hash >> 16)) & (capacity - 1)
    });
}

/// Sorts keys into the iteration order of Kafka's `TimelineHashMap`. The upper bits of a multiplicative hash select the slot.
/// Within a slot, later keys come first.
pub fn order_as_timeline<T>(keys: &mut [T], hash: impl Fn(&T) -> i32) {
    const MULTIPLIER: i64 = -7_046_029_254_386_353_131;
    let mut bits = 1;
    while 3 * keys.len() > 4 << bits {
        bits += 1;
    }
    keys.reverse();
    keys.stable_sort_by_key(|key| i64::from(hash(key)).wrapping_mul(MULTIPLIER).cast_unsigned() >> (64 - bits));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn string_hashes_match_java() {
        let rows = [("", 0), ("a", 97), ("hello", 99_162_322), ("polygenelubricants", i32::MIN), ("😀", 1_772_899)];
        for (text, hash) in rows {
            assert_eq!(string_hash(text), hash, "{text}");
        }
        assert_eq!((abs(i32::MIN), abs(-7), abs(7)), (0, 7, 7));
    }

    #[test]
    fn timeline_order_matches_recorded_responses() {
        for (mut keys, order) in [(vec!["m-a", "m-b"], ["m-b", "m-a"]), (vec!["h", "k"], ["k", "h"])] {
            order_as_timeline(&mut keys, |key| string_hash(key));
            assert_eq!(keys, order);
        }
    }

    #[test]
    fn group_ids_map_to_expected_partitions() {
        let rows = [
            ("consumerApplication", 20),
            ("group1", 40),
            ("group2", 39),
            ("group33", 37),
            ("group-first", 42),
            ("group-second", 26),
            ("console-consumer-12345", 6),
            ("my-group", 12),
            ("test", 48),
            ("my-first-application", 18),
            ("foo", 24),
            ("", 0),
            ("polygenelubricants", 0),
        ];
        for (group, partition) in rows {
            assert_eq!(partition_for(group, 50), partition, "{group}");
        }
    }

    #[test]
    fn topic_order_matches_recorded_describe_output() {
        assert_eq!(
            hash_map_order(["clicks", "invoices", "orders", "payments"]),
            ["clicks", "orders", "invoices", "payments"]
        );
        assert_eq!(hash_map_order(["logs-a", "logs-b"]), ["logs-b", "logs-a"]);
        assert_eq!(hash_map_order(["payments", "orders"]), ["orders", "payments"]);
        assert_eq!(hash_map_order([]), [""; 0]);
    }
}
