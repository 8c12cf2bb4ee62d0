//! A buffer that prevents large allocations caused by invalid array lengths.
//!
//! The `kafka_protocol` decoder trusts an array's length and allocates before it reads any element. Every element takes at
//! least one byte, so two rules make this safe:
//!
//! - A *varint* length (flexible versions) that exceeds the remaining bytes plus some slack is rejected immediately. The only
//!   other varints that can be larger are tag numbers, which the slack covers.
//! - An *INT32* length looks like any other INT32. The first pass therefore clamps every INT32 to one more than the maximum
//!   element count. If a clamped value was a length, that pass runs out of bytes and the frame is rejected. Otherwise a second
//!   pass reads the real values.
//!
//! Each open array therefore reserves at most (frame size + slack) elements, and arrays nest at most four deep. A host that
//! accepts untrusted frames bounds this with its frame size limit.

use std::ops::Range;

use bytes::{Buf, Bytes, TryGetError};
use kafka_protocol::protocol::buf::ByteBuf;
use ottla_varint::{MAX_INT_BYTES, VarintError};

/// The number of elements that may be reserved beyond the number of remaining bytes. Tag numbers and small integer fields are
/// below this value, so they are neither rejected nor clamped.
const SLACK: u64 = 1024;

/// A decoded value, or the decoder's error message.
pub(super) type DecodeResult<T> = Result<T, String>;

/// A buffer that limits the array lengths read from it, as described in the module documentation.
pub(super) struct BoundedBuf {
    bytes: Bytes,
    clamping: bool,
    has_clamped: bool,
}

impl BoundedBuf {
    fn new(bytes: Bytes, clamping: bool) -> BoundedBuf {
        BoundedBuf { bytes, clamping, has_clamped: false }
    }

    fn max_elements(&self, bytes_ahead: usize) -> u64 {
        (self.bytes.len() as u64).saturating_sub(bytes_ahead as u64) + SLACK
    }

    /// Returns the next varint and its size in bytes without consuming it, or `None` if it is truncated.
    fn peek_varint(&self) -> Option<(u64, usize)> {
        let mut rest = &self.bytes[..];
        match ottla_varint::get_unsigned(&mut rest, MAX_INT_BYTES) {
            // The decoder stops after five bytes and accepts the value so far.
            Ok(value) | Err(VarintError::TooLong(value)) => Some((value, self.bytes.len() - rest.len())),
            Err(_) => None,
        }
    }
}

/// Decodes with `read`, in one or two passes. Returns the message and the number of unread bytes.
///
/// # Errors
/// The error message from `read`.
pub(super) fn decode_bounded<T>(
    bytes: &Bytes,
    read: impl Fn(&mut BoundedBuf) -> DecodeResult<T>,
) -> DecodeResult<(T, u64)> {
    let mut first = BoundedBuf::new(bytes.clone(), true);
    let message = read(&mut first)?;
    if !first.has_clamped {
        return Ok((message, first.bytes.len() as u64));
    }
    drop(message);
    let mut second = BoundedBuf::new(bytes.clone(), false);
    let message = read(&mut second)?;
    Ok((message, second.bytes.len() as u64))
}

impl Buf for BoundedBuf {
    fn remaining(&self) -> usize {
        self.bytes.len()
    }

    fn chunk(&self) -> &[u8] {
        &self.bytes
    }

    fn advance(&mut self, count: usize) {
        self.bytes.advance(count);
    }

    /// Reads a byte, and fails if it starts an oversized varint. The codec also reads booleans with this method, but 0 and 1
    /// always pass the check.
    fn try_get_u8(&mut self) -> Result<u8, TryGetError> {
        if let Some((value, size)) = self.peek_varint()
            && value > self.max_elements(size) + 1
        {
            return Err(TryGetError { requested: value as usize, available: self.bytes.len() });
        }
        self.bytes.try_get_u8()
    }

    fn try_get_i32(&mut self) -> Result<i32, TryGetError> {
        let value = self.bytes.try_get_i32()?;
        let max = self.max_elements(0);
        if self.clamping && i64::from(value) > max as i64 {
            self.has_clamped = true;
            return Ok((max + 1) as i32);
        }
        Ok(value)
    }
}

impl ByteBuf for BoundedBuf {
    fn peek_bytes(&mut self, range: Range<usize>) -> Bytes {
        self.bytes.slice(range)
    }

    fn get_bytes(&mut self, size: usize) -> Bytes {
        self.bytes.split_to(size)
    }
}
