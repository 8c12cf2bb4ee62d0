//! Variable-length integers of the record format and of the protocol's flexible versions (`ByteUtils`).
//!
//! Records use zigzag varints and varlongs, and tagged fields use unsigned varints. A read consumes at most 5 bytes, or 10 for
//! a varlong.

use bytes::BufMut;
use ottla_varint::{MAX_INT_BYTES, VarintError};

use crate::RecordError;

/// Appends a zigzag-encoded 32-bit integer (1 to 5 bytes).
pub fn put_varint(out: &mut impl BufMut, value: i32) {
    ottla_varint::put_signed(out, value.into());
}

/// Appends a zigzag-encoded 64-bit integer (1 to 10 bytes).
pub fn put_varlong(out: &mut impl BufMut, value: i64) {
    ottla_varint::put_signed(out, value);
}

/// Appends an unsigned 32-bit integer (1 to 5 bytes).
pub fn put_unsigned_varint(out: &mut impl BufMut, value: u32) {
    ottla_varint::put_unsigned(out, value.into());
}

/// Reads a zigzag varint and advances `input`.
///
/// # Errors
/// [`RecordError::Truncated`] at the end of input, or [`RecordError::VarintTooLong`] if it exceeds five bytes.
pub fn get_varint(input: &mut &[u8]) -> Result<i32, RecordError> {
    read(input, ottla_varint::get_i32)
}

/// Reads a zigzag varlong and advances `input`.
///
/// # Errors
/// [`RecordError::Truncated`] at the end of input, or [`RecordError::VarintTooLong`] if it exceeds ten bytes.
pub fn get_varlong(input: &mut &[u8]) -> Result<i64, RecordError> {
    read(input, ottla_varint::get_i64)
}

/// Reads an unsigned varint and advances `input`.
///
/// # Errors
/// [`RecordError::Truncated`] at the end of input, or [`RecordError::VarintTooLong`] if it exceeds five bytes.
pub fn get_unsigned_varint(input: &mut &[u8]) -> Result<u32, RecordError> {
    // As in Kafka, any bits that do not fit in 32 bits are dropped.
    read(input, |rest| ottla_varint::get_unsigned(rest, MAX_INT_BYTES)).map(|raw| raw as u32)
}

/// Returns the number of bytes that [`put_varint`] writes for `value`.
#[must_use]
pub fn size_of_varint(value: i32) -> usize {
    ottla_varint::size_of_signed(value.into())
}

/// Returns the number of bytes that [`put_varlong`] writes for `value`.
#[must_use]
pub fn size_of_varlong(value: i64) -> usize {
    ottla_varint::size_of_signed(value)
}

/// Returns the number of bytes that [`put_unsigned_varint`] writes for `value`.
#[must_use]
pub fn size_of_unsigned_varint(value: u32) -> usize {
    ottla_varint::size_of_unsigned(value.into())
}

/// Reads with `get`, and advances `input` only on success.
fn read<'a, T>(
    input: &mut &'a [u8],
    get: impl FnOnce(&mut &'a [u8]) -> Result<T, VarintError>,
) -> Result<T, RecordError> {
    let (mut rest, available) = (*input, input.len() as u64);
    let value = get(&mut rest).map_err(|error| match error {
        VarintError::Truncated => RecordError::Truncated { needed: available + 1, available },
        _ => RecordError::VarintTooLong,
    })?;
    *input = rest;
    Ok(value)
}
