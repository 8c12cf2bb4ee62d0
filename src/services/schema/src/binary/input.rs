//! Reads the primitives of the binary encoding.

use ottla_varint::VarintError;

use crate::{Error, ErrorKind};

pub(super) struct Input<'a> {
    bytes: &'a [u8],
    pub(super) position: usize,
}

impl<'a> Input<'a> {
    pub(super) fn new(bytes: &'a [u8]) -> Self {
        Self { bytes, position: 0 }
    }

    pub(super) fn take(&mut self, length: usize) -> Result<&'a [u8], Error> {
        let taken = self.bytes[self.position..].get(..length).ok_or_else(truncated)?;
        self.position += length;
        Ok(taken)
    }

    pub(super) fn array<const N: usize>(&mut self) -> Result<[u8; N], Error> {
        self.take(N)?.try_into().map_err(|_| truncated())
    }

    pub(super) fn int(&mut self) -> Result<i32, Error> {
        self.varint(ottla_varint::get_i32, "Invalid int encoding")
    }

    pub(super) fn long(&mut self) -> Result<i64, Error> {
        self.varint(ottla_varint::get_i64, "Invalid long encoding")
    }

    fn varint<T>(&mut self, get: fn(&mut &'a [u8]) -> Result<T, VarintError>, problem: &str) -> Result<T, Error> {
        let mut rest = &self.bytes[self.position..];
        let result = get(&mut rest);
        self.position = self.bytes.len() - rest.len();
        result.map_err(|error| match error {
            VarintError::Truncated => truncated(),
            _ => malformed(problem.to_owned()),
        })
    }

    /// Reads a length, and that many bytes.
    pub(super) fn bytes(&mut self) -> Result<&'a [u8], Error> {
        match self.long()? {
            length @ ..0 => Err(malformed(format!("Malformed data. Length is negative: {length}"))),
            length => self.take(length.try_into().map_err(|_| truncated())?),
        }
    }

    /// Reads the index of one of `count` branches or symbols.
    pub(super) fn index(&mut self, what: &str, count: usize) -> Result<usize, Error> {
        let index = self.int()?;
        let valid = usize::try_from(index).ok().filter(|&index| index < count);
        valid.ok_or_else(|| {
            Error::mismatch(format!("{what} out of range: must be in [0, {count}), but received {index}"))
        })
    }

    /// Reads the number of items in the next block of an array or a map. The last block has none.
    pub(super) fn block(&mut self) -> Result<u64, Error> {
        let count = self.long()?;
        // A negative count is followed by the block's size.
        if count < 0
            && let size @ ..0 = self.long()?
        {
            return Err(malformed(format!("Malformed data. Block byte-size is negative: {size}")));
        }
        Ok(count.unsigned_abs())
    }
}

fn truncated() -> Error {
    Error::new(ErrorKind::Truncated, "The data ends before the value is complete")
}

fn malformed(message: String) -> Error {
    Error::new(ErrorKind::Malformed, message)
}
