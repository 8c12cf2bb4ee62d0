//! librdkafka's partitioners (`rdkafka_msg.c`). The default uses CRC32 instead of Java's murmur2, so the same key may go to a
//! different partition.

use ottla_records::crc32;
use ottla_records::murmur2;

/// A partitioner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Partitioner {
    /// A random partition.
    Random,
    /// CRC32 of the key. A null key is hashed as empty.
    Consistent,
    /// CRC32 of the key; random for a null or empty key.
    #[default]
    ConsistentRandom,
    /// Java-compatible murmur2. A null key is hashed as empty.
    Murmur2,
    /// Java-compatible murmur2; random for a null key.
    Murmur2Random,
    /// FNV-1a of the key. A null key is hashed as empty.
    Fnv1a,
    /// FNV-1a of the key; random for a null key.
    Fnv1aRandom,
}

fn fnv1a(bytes: &[u8]) -> u32 {
    let hash = bytes.iter().fold(0x811c_9dc5u32, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193));
    // librdkafka takes the absolute value of the signed number.
    hash.cast_signed().unsigned_abs()
}

impl Partitioner {
    const NAMES: [(Partitioner, &str); 7] = [
        (Partitioner::Random, "random"),
        (Partitioner::Consistent, "consistent"),
        (Partitioner::ConsistentRandom, "consistent_random"),
        (Partitioner::Murmur2, "murmur2"),
        (Partitioner::Murmur2Random, "murmur2_random"),
        (Partitioner::Fnv1a, "fnv1a"),
        (Partitioner::Fnv1aRandom, "fnv1a_random"),
    ];

    /// Looks up a partitioner by its librdkafka name.
    pub fn named(name: &str) -> Option<Partitioner> {
        Self::NAMES.into_iter().find(|(_, known)| *known == name).map(|(partitioner, _)| partitioner)
    }

    /// Its librdkafka name.
    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize].1
    }

    /// The key's partition, or `None` if the caller should choose one at random or there are no partitions.
    pub fn partition(self, key: Option<&[u8]>, partitions: u32) -> Option<u32> {
        let bytes = key.unwrap_or_default();
        let hash = match self {
            Partitioner::Random => return None,
            Partitioner::ConsistentRandom if bytes.is_empty() => return None,
            Partitioner::Murmur2Random | Partitioner::Fnv1aRandom if key.is_none() => return None,
            Partitioner::Consistent | Partitioner::ConsistentRandom => crc32(bytes),
            Partitioner::Murmur2 | Partitioner::Murmur2Random => (murmur2(bytes) & i32::MAX) as u32,
            Partitioner::Fnv1a | Partitioner::Fnv1aRandom => fnv1a(bytes),
        };
        hash.checked_rem(partitions)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partitions_match_librdkafka() {
        // Recorded from kcat 1.7.1 with three partitions.
        let rows = [("7", 0), ("2", 1), ("0", 2), ("alice", 2), ("key", 1), ("Zürich", 0), ("😀", 1)];
        for (key, partition) in rows {
            let found = Partitioner::default().partition(Some(key.as_bytes()), 3);
            assert_eq!(found, Some(partition), "{key}");
        }
        assert_eq!(Partitioner::Murmur2Random.partition(Some(b"alice"), 3), Some(0));
        assert_eq!(Partitioner::default().partition(None, 3), None);
        assert_eq!(crc32(b"123456789"), 0xcbf4_3926);
    }
}
