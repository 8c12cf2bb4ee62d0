//! Converts legacy requests to the codec's oldest version, and converts responses back. Bytes after the listed fields are
//! copied unchanged. Lengths in the input are not trusted.

use crate::schema::{Cursor, SchemaError};
use bytes::{BufMut, Bytes, BytesMut};

/// The wire layout of a field.
#[derive(Clone, Copy, Debug)]
pub(super) enum FieldLayout {
    /// Fixed-size fields with this total size in bytes.
    Fixed(usize),
    /// A nullable string.
    Str,
    /// A nullable array of items with this size in bytes.
    Array(usize),
    /// A nullable array of structs.
    StructArray(&'static [FieldLayout]),
    /// A field that the legacy version lacks. These bytes are inserted in a request, and the same number is removed from a
    /// response.
    Added(&'static [u8]),
    /// A string that the legacy response lacks.
    AddedString,
    /// An array that the legacy response lacks, with its item size in bytes.
    AddedArray(usize),
    /// Config synonyms, which the legacy response lacks. Each has two strings and a byte.
    ConfigSynonyms,
    /// A field of this size that only the legacy request has.
    Removed(usize),
    /// A timestamp and offset, which become an array of offsets in the legacy response.
    OldStyleOffsets,
    /// The config source, which becomes `is_default` in the legacy response. Brokers always send false.
    IsDefault,
}

type DecodeResult<T> = Result<T, SchemaError>;

/// The direction of a rewrite, and whether the codec's version is flexible. Legacy versions never are.
#[derive(Clone, Copy, Debug)]
pub(super) enum Direction {
    /// Converts a request to the codec's version.
    Upconvert { flexible: bool },
    /// Converts a response from the codec's version.
    Downconvert { flexible: bool },
}

/// Rewrites a frame, copying the first `header` bytes unchanged.
///
/// # Errors
/// The frame is truncated or has an invalid length.
pub(super) fn rewrite(
    header: usize,
    fields: &[FieldLayout],
    frame: &[u8],
    direction: Direction,
) -> DecodeResult<Bytes> {
    let mut rewriter =
        Rewriter { input: Cursor { rest: frame }, out: BytesMut::with_capacity(frame.len() + 16), direction };
    rewriter.copy(header)?;
    rewriter.rewrite_tagged_fields()?;
    if !fields.is_empty() {
        rewriter.rewrite_struct(fields)?;
    }
    rewriter.out.put_slice(rewriter.input.rest);
    Ok(rewriter.out.freeze())
}

struct Rewriter<'a> {
    input: Cursor<'a>,
    out: BytesMut,
    direction: Direction,
}

impl Rewriter<'_> {
    fn rewrite_struct(&mut self, fields: &[FieldLayout]) -> DecodeResult<()> {
        fields.iter().try_for_each(|field| self.rewrite_field(*field))?;
        self.rewrite_tagged_fields()
    }

    /// Adds or removes the empty tagged field section at the end of a flexible header or struct.
    fn rewrite_tagged_fields(&mut self) -> DecodeResult<()> {
        match self.direction {
            Direction::Upconvert { flexible: true } => self.out.put_u8(0),
            Direction::Downconvert { flexible: true } => drop(self.input.take(1)?),
            _ => {}
        }
        Ok(())
    }

    fn rewrite_field(&mut self, field: FieldLayout) -> DecodeResult<()> {
        match field {
            FieldLayout::Fixed(size) => self.copy(size),
            FieldLayout::Str => {
                let length = self.rewrite_length(true)?;
                self.copy(length)
            }
            FieldLayout::Array(size) => {
                let count = self.rewrite_length(false)?;
                self.copy(count.checked_mul(size).ok_or(SchemaError::BadLength)?)
            }
            FieldLayout::StructArray(fields) => {
                let count = self.rewrite_length(false)?;
                (0..count).try_for_each(|_| self.rewrite_struct(fields))
            }
            FieldLayout::Added(bytes) => match self.direction {
                Direction::Upconvert { .. } => {
                    self.out.put_slice(bytes);
                    Ok(())
                }
                Direction::Downconvert { .. } => self.input.take(bytes.len()).map(drop),
            },
            FieldLayout::AddedString => self.skip_string(),
            FieldLayout::AddedArray(size) => {
                let count = self.input.length(false, false)?.unwrap_or(0);
                self.input.take(count.checked_mul(size).ok_or(SchemaError::BadLength)?).map(drop)
            }
            FieldLayout::ConfigSynonyms => (0..self.input.length(false, false)?.unwrap_or(0)).try_for_each(|_| {
                self.skip_string()?;
                self.skip_string()?;
                self.input.take(1).map(drop)
            }),
            FieldLayout::Removed(size) => self.input.take(size).map(drop),
            FieldLayout::OldStyleOffsets => {
                self.input.take(8)?;
                let offset = self.input.take(8)?;
                let is_known = offset[0] < 0x80;
                self.out.put_i32(i32::from(is_known));
                self.out.put_slice(if is_known { offset } else { &[] });
                Ok(())
            }
            FieldLayout::IsDefault => {
                self.out.put_u8(0);
                self.input.take(1).map(drop)
            }
        }
    }

    fn copy(&mut self, size: usize) -> DecodeResult<()> {
        let bytes = self.input.take(size)?;
        self.out.put_slice(bytes);
        Ok(())
    }

    /// Converts a length prefix and returns the length, or 0 for null. Null arrays become empty in legacy responses.
    fn rewrite_length(&mut self, is_string: bool) -> DecodeResult<usize> {
        let (reads_flexible, writes_flexible, keeps_null) = match self.direction {
            Direction::Upconvert { flexible } => (false, flexible, true),
            Direction::Downconvert { flexible } => (flexible, false, is_string),
        };
        let length = self.input.length(reads_flexible, is_string)?;
        match (length, writes_flexible) {
            (None, true) => self.out.put_u8(0),
            (Some(length), true) => ottla_varint::put_unsigned(&mut self.out, length as u64 + 1),
            (None, false) if is_string => self.out.put_i16(-1),
            (None, false) => self.out.put_i32(if keeps_null { -1 } else { 0 }),
            (Some(length), false) if is_string => self.out.put_i16(length as i16),
            (Some(length), false) => self.out.put_i32(length as i32),
        }
        Ok(length.unwrap_or(0))
    }

    fn skip_string(&mut self) -> DecodeResult<()> {
        let length = self.input.length(false, true)?;
        self.input.take(length.unwrap_or(0)).map(drop)
    }
}
