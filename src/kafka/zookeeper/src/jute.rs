//! Jute, the serialization format of ZooKeeper's messages, transaction logs and snapshots. Integers are big-endian. Strings and
//! buffers have a length prefix, where -1 means null.
//!
//! Decoding any input returns a value or [`Malformed`]. Allocation is bounded by the input size, not by declared lengths.

use bytes::Bytes;
use thiserror::Error;

/// The input is truncated or invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("malformed")]
pub struct Malformed;

/// A type with a Jute encoding.
pub trait Record: Sized {
    /// Encodes the value.
    fn write(&self, to: &mut Writer);
    /// Decodes a value.
    ///
    /// # Errors
    /// Fails if the input is truncated or invalid.
    fn read(from: &mut Reader) -> Result<Self, Malformed>;
}

/// A Jute encoder.
#[derive(Clone, Debug, Default)]
pub struct Writer(Vec<u8>);

impl Writer {
    /// Encodes a single record.
    pub fn record(record: &impl Record) -> Bytes {
        let mut writer = Writer::default();
        record.write(&mut writer);
        writer.finish()
    }

    /// Writes a 32-bit integer.
    pub fn int(&mut self, n: i32) -> &mut Writer {
        self.0.extend_from_slice(&n.to_be_bytes());
        self
    }

    /// Writes a 64-bit integer.
    pub fn long(&mut self, n: i64) -> &mut Writer {
        self.0.extend_from_slice(&n.to_be_bytes());
        self
    }

    /// Writes a boolean.
    pub fn bool(&mut self, value: bool) -> &mut Writer {
        self.0.push(u8::from(value));
        self
    }

    /// Writes a string.
    pub fn string(&mut self, text: &str) -> &mut Writer {
        self.buffer(Some(text.as_bytes()))
    }

    /// Writes a nullable buffer.
    pub fn buffer(&mut self, bytes: Option<&[u8]>) -> &mut Writer {
        let len = bytes.map_or(-1, |bytes| i32::try_from(bytes.len()).unwrap_or(i32::MAX));
        self.int(len);
        self.0.extend_from_slice(bytes.unwrap_or_default());
        self
    }

    /// Writes a count followed by the items.
    pub fn list<T>(&mut self, items: &[T], mut write: impl FnMut(&mut Writer, &T)) -> &mut Writer {
        self.int(i32::try_from(items.len()).unwrap_or(i32::MAX));
        items.iter().for_each(|item| write(self, item));
        self
    }

    /// Writes bytes without a length prefix.
    pub fn raw(&mut self, bytes: &[u8]) -> &mut Writer {
        self.0.extend_from_slice(bytes);
        self
    }

    /// Returns the encoded bytes.
    pub fn finish(self) -> Bytes {
        self.0.into()
    }
}

/// A Jute decoder.
#[derive(Clone, Debug)]
pub struct Reader(Bytes);

impl Reader {
    /// Creates a decoder over `bytes`.
    pub fn new(bytes: Bytes) -> Reader {
        Reader(bytes)
    }

    /// The number of unread bytes.
    pub fn left(&self) -> usize {
        self.0.len()
    }

    /// Reads `len` bytes without a length prefix.
    ///
    /// # Errors
    /// Fails if the input is truncated.
    pub fn raw(&mut self, len: usize) -> Result<Bytes, Malformed> {
        if self.0.len() < len { Err(Malformed) } else { Ok(self.0.split_to(len)) }
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], Malformed> {
        self.raw(N)?.as_ref().try_into().map_err(|_| Malformed)
    }

    /// Reads a 32-bit integer.
    ///
    /// # Errors
    /// Fails if the input is truncated.
    pub fn int(&mut self) -> Result<i32, Malformed> {
        self.array().map(i32::from_be_bytes)
    }

    /// Reads a 64-bit integer.
    ///
    /// # Errors
    /// Fails if the input is truncated.
    pub fn long(&mut self) -> Result<i64, Malformed> {
        self.array().map(i64::from_be_bytes)
    }

    /// Reads a boolean.
    ///
    /// # Errors
    /// Fails if the input is truncated.
    pub fn bool(&mut self) -> Result<bool, Malformed> {
        self.array().map(|[byte]: [u8; 1]| byte != 0)
    }

    /// Reads a nullable buffer.
    ///
    /// # Errors
    /// Fails if the length is invalid or exceeds the input.
    pub fn buffer(&mut self) -> Result<Option<Bytes>, Malformed> {
        match self.int()? {
            -1 => Ok(None),
            len => self.raw(usize::try_from(len).map_err(|_| Malformed)?).map(Some),
        }
    }

    /// Reads a string.
    ///
    /// # Errors
    /// Fails if the string is null, truncated or not UTF-8.
    pub fn string(&mut self) -> Result<String, Malformed> {
        let bytes = self.buffer()?.ok_or(Malformed)?;
        String::from_utf8(bytes.into()).map_err(|_| Malformed)
    }

    /// Reads a list. A null list is returned as empty.
    ///
    /// # Errors
    /// Fails if an item is missing or invalid.
    pub fn list<T>(&mut self, mut read: impl FnMut(&mut Reader) -> Result<T, Malformed>) -> Result<Vec<T>, Malformed> {
        let count = self.int()?.max(0);
        let mut items = Vec::new();
        for _ in 0..count {
            if self.left() == 0 {
                return Err(Malformed);
            }
            items.push(read(self)?);
        }
        Ok(items)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_round_trip() {
        let mut writer = Writer::default();
        writer.int(-2).long(3).bool(true).string("ä").buffer(None).list(&[1, 2], |w, n| {
            w.int(*n);
        });
        let mut reader = Reader::new(writer.finish());
        assert_eq!((reader.int(), reader.long(), reader.bool()), (Ok(-2), Ok(3), Ok(true)));
        assert_eq!((reader.string(), reader.buffer()), (Ok("ä".to_owned()), Ok(None)));
        assert_eq!((reader.list(Reader::int), reader.left()), (Ok(vec![1, 2]), 0));
    }

    #[test]
    fn invalid_lengths_are_rejected() {
        let reader = |bytes: &'static [u8]| Reader::new(Bytes::from_static(bytes));
        assert_eq!(reader(&[0, 0, 0, 9, 1]).buffer(), Err(Malformed));
        assert_eq!(reader(&[0xff, 0xff, 0xff, 0xfe]).buffer(), Err(Malformed));
        assert_eq!(reader(&[0x7f, 0xff, 0xff, 0xff, 0]).list(Reader::bool), Err(Malformed));
        assert_eq!(reader(&[0, 0]).int(), Err(Malformed));
    }
}
