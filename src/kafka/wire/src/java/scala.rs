//! The iteration order of Scala's maps, which determines the order of topics and partitions in broker responses.
//!
//! The order matches Scala 2.13 unless two keys have the same hash.

use ottla_collections::StableSort;
use std::collections::BTreeMap;

/// Sorts keys into the iteration order of a `mutable.HashMap`. Its table doubles at a load factor of 0.75, and each bucket is
/// sorted by signed hash.
pub fn order_as_mutable_map<T>(keys: &mut [T], hash: impl Fn(&T) -> i32) {
    let mut buckets = 16;
    while 4 * keys.len() >= 3 * buckets {
        buckets *= 2;
    }
    keys.stable_sort_by_key(|key| {
        let hash = hash(key) as u32;
        let hash = hash ^ (hash >> 16);
        (hash as usize & (buckets - 1), hash as i32)
    });
}

/// Sorts keys into the iteration order of an `immutable.HashMap`, a trie with 32 slots per node. A node's own entries come
/// before its child nodes.
pub fn order_as_map<T>(keys: Vec<T>, hash: impl Fn(&T) -> i32) -> Vec<T> {
    let keyed = keys.into_iter().map(|key| (improve_hash(hash(&key)), key)).collect();
    trie_order(keyed, 0).into_iter().map(|(_, key)| key).collect()
}

fn trie_order<T>(keys: Vec<(u32, T)>, shift: u32) -> Vec<(u32, T)> {
    if keys.len() < 2 || shift >= u32::BITS {
        return keys;
    }
    let mut buckets: BTreeMap<u32, Vec<(u32, T)>> = BTreeMap::new();
    keys.into_iter().for_each(|key| buckets.entry((key.0 >> shift) & 31).or_default().push(key));
    let (leaves, nodes): (Vec<_>, Vec<_>) = buckets.into_values().partition(|keys| keys.len() == 1);
    leaves.into_iter().flatten().chain(nodes.into_iter().flat_map(|node| trie_order(node, shift + 5))).collect()
}

/// Mixes the bits of a hash code, like Scala's `Hashing.improve`.
fn improve_hash(hash: i32) -> u32 {
    let mut hash = hash as u32;
    hash = hash.wrapping_add(!(hash << 9));
    hash ^= hash >> 14;
    hash = hash.wrapping_add(hash << 4);
    hash ^ (hash >> 10)
}

#[cfg(test)]
mod tests {
    use super::{super::*, *};

    #[test]
    fn order_matches_recorded_responses() {
        let topics = order_as_map(vec!["p1", "nosuch", "pc", "none"], |name| string_hash(name));
        assert_eq!(topics, ["nosuch", "pc", "none", "p1"]);
        let mut partitions = [0, 1, 9];
        order_as_mutable_map(&mut partitions, |index| topic_partition_hash("p1", *index));
        assert_eq!(partitions, [1, 0, 9]);
    }

    #[test]
    fn ordering_preserves_all_keys() {
        for count in [0, 1, 40, 1000] {
            let mut ordered = order_as_map((0..count).collect(), |number| *number % 500);
            order_as_mutable_map(&mut ordered, |number| *number);
            ordered.sort_unstable();
            assert!(ordered.into_iter().eq(0..count));
        }
    }
}
