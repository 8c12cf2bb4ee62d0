//! Converts legacy requests to the codec's oldest version, and converts responses back. Bytes after the listed fields are
//! copied unchanged. Lengths in the input are not trusted.

use crate::schema::{Cursor, SchemaError};
use bytes::{BufMut, Bytes, BytesMut};

/// The wire layout of a field.
#[derive(Clone, Copy, Debug)]
pub(super) enum Part {
    /// Fixed-size fields with this total size in bytes.
    Fixed(usize),
    /// A nullable string.
    Text,
    /// A nullable array of items with this size in bytes.
    Items(usize),
    /// A nullable array of structs.
    Structs(&'static [Part]),
    /// A field that the legacy version lacks. These bytes are inserted in a request, and the same number is removed from a
    /// response.
    Later(&'static [u8]),
    /// A string that the legacy response lacks.
    LaterText,
    /// An array that the legacy response lacks, with its item size in bytes.
    LaterItems(usize),
    /// Config synonyms, which the legacy response lacks. Each has two strings and a byte.
    LaterTexts,
    /// A field of this size that only the legacy request has.
    Early(usize),
    /// A timestamp and offset, which become an array of offsets in the legacy response.
    OldOffset,
    /// The config source, which becomes `is_default` in the legacy response. Brokers always send false.
    IsDefault,
}

type Read<T> = Result<T, SchemaError>;

/// The direction of a rewrite, and whether the codec's version is flexible. Legacy versions never are.
#[derive(Clone, Copy, Debug)]
pub(super) enum Direction {
    /// Converts a request to the codec's version.
    Up { flexible: bool },
    /// Converts a response from the codec's version.
    Down { flexible: bool },
}

/// Rewrites a frame, copying the first `header` bytes unchanged.
///
/// # Errors
/// The frame is truncated or has an invalid length.
pub(super) fn rewrite(header: usize, parts: &[Part], frame: &[u8], direction: Direction) -> Read<Bytes> {
    let mut rewriter =
        Rewriter { from: Cursor { rest: frame }, out: BytesMut::with_capacity(frame.len() + 16), direction };
    rewriter.copy(header)?;
    rewriter.tags()?;
    if !parts.is_empty() {
        rewriter.structure(parts)?;
    }
    rewriter.out.put_slice(rewriter.from.rest);
    Ok(rewriter.out.freeze())
}

struct Rewriter<'a> {
    from: Cursor<'a>,
    out: BytesMut,
    direction: Direction,
}

impl Rewriter<'_> {
    fn structure(&mut self, parts: &[Part]) -> Read<()> {
        parts.iter().try_for_each(|part| self.part(*part))?;
        self.tags()
    }

    /// Adds or removes the empty tagged field section at the end of a flexible header or struct.
    fn tags(&mut self) -> Read<()> {
        match self.direction {
            Direction::Up { flexible: true } => self.out.put_u8(0),
            Direction::Down { flexible: true } => drop(self.from.take(1)?),
            _ => {}
        }
        Ok(())
    }

    fn part(&mut self, part: Part) -> Read<()> {
        match part {
            Part::Fixed(size) => self.copy(size),
            Part::Text => {
                let length = self.length(true)?;
                self.copy(length)
            }
            Part::Items(size) => {
                let count = self.length(false)?;
                self.copy(count.checked_mul(size).ok_or(SchemaError::BadLength)?)
            }
            Part::Structs(parts) => {
                let count = self.length(false)?;
                (0..count).try_for_each(|_| self.structure(parts))
            }
            Part::Later(bytes) => match self.direction {
                Direction::Up { .. } => {
                    self.out.put_slice(bytes);
                    Ok(())
                }
                Direction::Down { .. } => self.from.take(bytes.len()).map(drop),
            },
            Part::LaterText => self.skip_string(),
            Part::LaterItems(size) => {
                let count = self.from.length(false, false)?.unwrap_or(0);
                self.from.take(count.checked_mul(size).ok_or(SchemaError::BadLength)?).map(drop)
            }
            Part::LaterTexts => (0..self.from.length(false, false)?.unwrap_or(0)).try_for_each(|_| {
                self.skip_string()?;
                self.skip_string()?;
                self.from.take(1).map(drop)
            }),
            Part::Early(size) => self.from.take(size).map(drop),
            Part::OldOffset => {
                self.from.take(8)?;
                let offset = self.from.take(8)?;
                let is_known = offset[0] < 0x80;
                self.out.put_i32(i32::from(is_known));
                self.out.put_slice(if is_known { offset } else { &[] });
                Ok(())
            }
            Part::IsDefault => {
                self.out.put_u8(0);
                self.from.take(1).map(drop)
            }
        }
    }

    fn copy(&mut self, size: usize) -> Read<()> {
        let bytes = self.from.take(size)?;
        self.out.put_slice(bytes);
        Ok(())
    }

    /// Converts a length prefix and returns the length, or 0 for null. Null arrays become empty in legacy responses.
    fn length(&mut self, is_text: bool) -> Read<usize> {
        let (reads_flexible, writes_flexible, keeps_null) = match self.direction {
            Direction::Up { flexible } => (false, flexible, true),
            Direction::Down { flexible } => (flexible, false, is_text),
        };
        let length = self.from.length(reads_flexible, is_text)?;
        match (length, writes_flexible) {
            (None, true) => self.out.put_u8(0),
            (Some(length), true) => put_varint(&mut self.out, length + 1),
            (None, false) if is_text => self.out.put_i16(-1),
            (None, false) => self.out.put_i32(if keeps_null { -1 } else { 0 }),
            (Some(length), false) if is_text => self.out.put_i16(length as i16),
            (Some(length), false) => self.out.put_i32(length as i32),
        }
        Ok(length.unwrap_or(0))
    }

    fn skip_string(&mut self) -> Read<()> {
        let length = self.from.length(false, true)?;
        self.from.take(length.unwrap_or(0)).map(drop)
    }
}

fn put_varint(out: &mut BytesMut, mut value: usize) {
    while value >= 0x80 {
        out.put_u8((value & 0x7f) as u8 | 0x80);
        value >>= 7;
    }
    out.put_u8(value as u8);
}
