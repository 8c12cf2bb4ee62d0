//! Brings a request of a first version into the codec's, and an answer of the codec's back. Serves the first versions; invariant: bytes behind the
//! fields that are told stay as they are, and no count from outside is trusted.

use crate::schema::{Cursor, SchemaError};
use bytes::{BufMut, Bytes, BytesMut};

/// A field, as far as its bytes matter.
#[derive(Clone, Copy, Debug)]
pub(super) enum Part {
    /// Fields of so many bytes together.
    Fixed(usize),
    /// A text; may be null.
    Text,
    /// Items of so many bytes; may be null.
    Items(usize),
    /// Structs; may be null.
    Structs(&'static [Part]),
    /// Only the codec has it: a request gets these bytes, an answer loses as many.
    Later(&'static [u8]),
    /// A text that only the codec's answer has.
    LaterText,
    /// Items of so many bytes that only the codec's answer has.
    LaterItems(usize),
    /// The synonyms of a setting, which only the codec's answer has: two texts and a byte each.
    LaterTexts,
    /// Only the first version's request has it.
    Early(usize),
    /// A time and an offset in the codec's answer; a list of offsets in the first version's.
    OldOffset,
    /// Where a setting is from, in the codec's answer; in the first version's whether it is a default, which no broker says.
    IsDefault,
}

type Read<T> = Result<T, SchemaError>;

/// Which way, and whether the codec's version is a flexible one: the first ones never are.
#[derive(Clone, Copy, Debug)]
pub(super) enum Direction {
    /// A request to the codec's version.
    Up { flexible: bool },
    /// An answer from the codec's version.
    Down { flexible: bool },
}

/// The frame, rewritten behind its header of so many bytes.
///
/// # Errors
/// It ends too early.
pub(super) fn rewrite(header: usize, parts: &[Part], frame: &[u8], way: Direction) -> Read<Bytes> {
    let mut rewriting = Rewriting { from: Cursor { rest: frame }, out: BytesMut::with_capacity(frame.len() + 16), way };
    rewriting.copy(header)?;
    rewriting.tags()?;
    if !parts.is_empty() {
        rewriting.structure(parts)?;
    }
    rewriting.out.put_slice(rewriting.from.rest);
    Ok(rewriting.out.freeze())
}

struct Rewriting<'a> {
    from: Cursor<'a>,
    out: BytesMut,
    way: Direction,
}

impl Rewriting<'_> {
    fn structure(&mut self, parts: &[Part]) -> Read<()> {
        parts.iter().try_for_each(|part| self.part(*part))?;
        self.tags()
    }

    /// The tagged fields at the end of a flexible header or struct: there are none.
    fn tags(&mut self) -> Read<()> {
        match self.way {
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
            Part::Later(bytes) => match self.way {
                Direction::Up { .. } => {
                    self.out.put_slice(bytes);
                    Ok(())
                }
                Direction::Down { .. } => self.from.take(bytes.len()).map(drop),
            },
            Part::LaterText => self.pass_text(),
            Part::LaterItems(size) => {
                let count = self.from.length(false, false)?.unwrap_or(0);
                self.from.take(count.checked_mul(size).ok_or(SchemaError::BadLength)?).map(drop)
            }
            Part::LaterTexts => (0..self.from.length(false, false)?.unwrap_or(0)).try_for_each(|_| {
                self.pass_text()?;
                self.pass_text()?;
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

    /// A length, copied; 0 for null. Answers of the first versions know no null lists.
    fn length(&mut self, is_text: bool) -> Read<usize> {
        let (reads_flexible, writes_flexible, keeps_null) = match self.way {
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

    fn pass_text(&mut self) -> Read<()> {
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
