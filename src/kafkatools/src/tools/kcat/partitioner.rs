//! How librdkafka places keys (`rdkafka_msg.c`). Serves kcat's producer; invariant: the default is CRC32, not Java's murmur2, so the same
//! key may lie in another partition.

use ottla_records::crc32;
use ottla_records::murmur2;

/// A partitioner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Partitioner {
    /// Any partition.
    Random,
    /// CRC32 of the key; without a key that of nothing.
    Consistent,
    /// CRC32 of the key; any partition without one.
    #[default]
    ConsistentRandom,
    /// As Java's producer; without a key that of nothing.
    Murmur2,
    /// As Java's producer; any partition without a key.
    Murmur2Random,
    /// FNV-1a of the key; without a key that of nothing.
    Fnv1a,
    /// FNV-1a of the key; any partition without one.
    Fnv1aRandom,
}

fn fnv1a(bytes: &[u8]) -> u32 {
    let hash = bytes.iter().fold(0x811c_9dc5u32, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193));
    // librdkafka takes the absolute value of the signed number.
    hash.cast_signed().unsigned_abs()
}

impl Partitioner {
    /// By its name in librdkafka.
    pub fn named(name: &str) -> Option<Partitioner> {
        Some(match name {
            "random" => Partitioner::Random,
            "consistent" => Partitioner::Consistent,
            "consistent_random" => Partitioner::ConsistentRandom,
            "murmur2" => Partitioner::Murmur2,
            "murmur2_random" => Partitioner::Murmur2Random,
            "fnv1a" => Partitioner::Fnv1a,
            "fnv1a_random" => Partitioner::Fnv1aRandom,
            _ => return None,
        })
    }

    /// The partition of a key; `None`: any.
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
    fn keys_lie_where_librdkafka_puts_them() {
        // As kcat 1.7.1 placed them in a topic with three partitions.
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
