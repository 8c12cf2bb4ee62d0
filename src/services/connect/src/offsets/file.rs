//! A standalone worker's offsets file (Kafka's `FileOffsetBackingStore`). It holds a `HashMap<byte[], byte[]>` in Java's
//! serialization format.

use super::Entries;
use crate::errors::wrapped;
use bytes::{Buf, BufMut, Bytes};
use ottla_client::JavaError;

/// The stream header and the description of `java.util.HashMap`, up to its load factor.
const MAP: &[u8] = b"\xac\xed\x00\x05sr\x00\x11java.util.HashMap\x05\x07\xda\xc1\xc3\x16\x60\xd1\x03\x00\x02\
                     F\x00\x0aloadFactorI\x00\x09thresholdxp\x3f\x40\x00\x00";
/// The start of the first `byte[]`, which describes its class.
const FIRST_ARRAY: &[u8] = b"ur\x00\x02[B\xac\xf3\x17\xf8\x06\x08\x54\xe0\x02\x00\x00xp";
/// The start of a later `byte[]`, which refers to that description.
const LATER_ARRAY: &[u8] = b"uq\x00\x7e\x00\x02";
const NULL: &[u8] = b"p";

pub(super) fn encode(entries: &Entries) -> Vec<u8> {
    let size = entries.len() as u32;
    let buckets = (size + size.div_ceil(3)).next_power_of_two().max(16);
    let mut out = MAP.to_vec();
    out.put_u32(buckets / 4 * 3);
    out.put_slice(b"w\x08");
    out.put_u32(buckets);
    out.put_u32(size);
    for (index, array) in entries.iter().flat_map(|(key, value)| [key, value]).enumerate() {
        out.put_slice(if index == 0 { FIRST_ARRAY } else { LATER_ARRAY });
        out.put_u32(array.len() as u32);
        out.put_slice(array);
    }
    out.push(b'x');
    out
}

/// Reads the file. As in Kafka, one that ends early has no offsets.
pub(super) fn decode(data: Bytes) -> Result<Entries, JavaError> {
    let mut reader = Reader(data.clone());
    match reader.entries() {
        Ok(entries) => Ok(entries),
        Err(Malformed::Truncated) => Ok(Entries::new()),
        Err(Malformed::Corrupt) => {
            let header: String = data.iter().take(4).map(|byte| format!("{byte:02X}")).collect();
            Err(wrapped(JavaError::new("java.io.StreamCorruptedException", format!("invalid stream header: {header}"))))
        }
    }
}

enum Malformed {
    Truncated,
    Corrupt,
}

struct Reader(Bytes);

impl Reader {
    fn entries(&mut self) -> Result<Entries, Malformed> {
        self.one_of(&[MAP])?;
        // The threshold, the block header and the number of buckets.
        self.take(10)?;
        let mut entries = Entries::new();
        for _ in 0..self.take(4)?.get_u32() {
            if let (Some(key), Some(value)) = (self.array()?, self.array()?) {
                entries.insert(key, value);
            }
        }
        Ok(entries)
    }

    fn array(&mut self) -> Result<Option<Bytes>, Malformed> {
        if self.one_of(&[FIRST_ARRAY, LATER_ARRAY, NULL])? == NULL {
            return Ok(None);
        }
        let len = self.take(4)?.get_u32();
        self.take(len as usize).map(Some)
    }

    fn one_of(&mut self, prefixes: &[&[u8]]) -> Result<Bytes, Malformed> {
        let prefix = prefixes.iter().find(|prefix| self.0.starts_with(prefix) || prefix.starts_with(&self.0));
        self.take(prefix.ok_or(Malformed::Corrupt)?.len())
    }

    fn take(&mut self, len: usize) -> Result<Bytes, Malformed> {
        if len > self.0.len() { Err(Malformed::Truncated) } else { Ok(self.0.split_to(len)) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_world::Rng;

    fn entries() -> Entries {
        (0..20).map(|n| (Bytes::from(format!("key {n}")), Bytes::from(format!("{{\"position\":{n}}}")))).collect()
    }

    #[test]
    fn a_file_is_read_back_and_a_truncated_one_is_empty() {
        let file = Bytes::from(encode(&entries()));
        assert_eq!(decode(file.clone()), Ok(entries()));
        for len in 0..file.len() - 1 {
            assert_eq!(decode(file.slice(..len)), Ok(Entries::new()), "{len}");
        }
    }

    #[test]
    fn another_format_is_an_error() {
        let error = decode(Bytes::from("hello\n")).unwrap_err();
        assert_eq!(error.text(), "java.io.StreamCorruptedException: invalid stream header: 68656C6C");
    }

    #[test]
    fn a_damaged_file_gives_no_more_entries_than_it_had() {
        let mut rng = Rng::new(1);
        for _ in 0..2000 {
            let mut file = encode(&entries());
            let at = rng.below(file.len() as u64) as usize;
            file[at] = rng.below(256) as u8;
            assert!(decode(file.into()).unwrap_or_default().len() <= 20);
        }
    }
}
