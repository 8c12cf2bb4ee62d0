//! Moves fields of a message between their place on the wire and the tagged fields of their struct. Serves the newer versions;
//! invariant: every other byte stays as it is.

use super::Added;
use bytes::{Buf, BufMut, Bytes, BytesMut};

/// A field, as far as its bytes matter. All structs are of flexible versions: they end with tagged fields.
#[derive(Debug, Clone, Copy)]
pub(super) enum Part {
    /// Fields of so many bytes together.
    Fixed(usize),
    /// A compact text, or compact bytes; may be null.
    Text,
    /// A text of the request's header, which is never compact.
    ShortText,
    /// A struct.
    Structure(&'static [Part]),
    /// A compact array of structs; may be null.
    Structs(&'static [Part]),
    /// A compact array of items of so many bytes; may be null.
    Items(usize),
    /// A field that only the newer version has.
    Added(&'static Added),
    /// A field that the newer version has in the place of a text.
    InsteadOfText(&'static Added),
}

/// A compact text without characters.
const EMPTY_TEXT: u32 = 1;

/// Which way.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    ToWire,
    FromWire,
    /// To the codec's own last version, which has no place for added fields: they stay here.
    Older,
}

/// The structs of a frame one after the other, rewritten; bytes behind them stay. `None` if they end too early.
pub(super) fn rewrite(structs: &[&[Part]], frame: Bytes, way: Direction) -> Option<Bytes> {
    let mut rewriting = Rewriting { out: BytesMut::with_capacity(frame.len() + 16), from: frame, way };
    structs.iter().try_for_each(|parts| rewriting.structure(parts))?;
    let rest = std::mem::take(&mut rewriting.from);
    rewriting.out.put(rest);
    Some(rewriting.out.freeze())
}

struct Rewriting {
    from: Bytes,
    out: BytesMut,
    way: Direction,
}

impl Rewriting {
    fn structure(&mut self, parts: &[Part]) -> Option<()> {
        // Where an added field stands in what is written, or what it was.
        let mut places: Vec<(&Added, usize)> = Vec::new();
        let mut values: Vec<(&Added, Bytes)> = Vec::new();
        for part in parts {
            match *part {
                Part::Added(added) if self.way == Direction::Older => places.push((added, 0)),
                Part::InsteadOfText(added) if self.way == Direction::Older => {
                    self.counted(1)?;
                    places.push((added, 0));
                }
                Part::Fixed(size) => self.copy(size)?,
                Part::Text => self.counted(1)?,
                Part::ShortText => {
                    let size = i16::from_be_bytes(*self.from.first_chunk()?);
                    self.copy(2 + usize::try_from(size).unwrap_or(0))?;
                }
                Part::Structure(parts) => self.structure(parts)?,
                Part::Structs(parts) => {
                    for _ in 1..self.varint()?.max(1) {
                        self.structure(parts)?;
                    }
                }
                Part::Items(size) => self.counted(size)?,
                Part::Added(added) | Part::InsteadOfText(added) if self.way == Direction::ToWire => {
                    if matches!(part, Part::InsteadOfText(_)) {
                        let length = read_varint(&mut self.from)?.saturating_sub(1);
                        self.take(length as usize)?;
                    }
                    places.push((added, self.out.len()));
                    self.out.put_slice(added.default);
                }
                Part::Added(added) | Part::InsteadOfText(added) => {
                    let value = self.take(added.default.len())?;
                    if matches!(part, Part::InsteadOfText(_)) {
                        put_varint(&mut self.out, EMPTY_TEXT);
                    }
                    if value != added.default {
                        values.push((added, value));
                    }
                }
            }
        }
        self.tagged(&places, &values)
    }

    /// The tagged fields at a struct's end: those that belong elsewhere go there, those that have no place else come here.
    fn tagged(&mut self, places: &[(&Added, usize)], values: &[(&Added, Bytes)]) -> Option<()> {
        let mut kept: Vec<(u32, Bytes)> = Vec::new();
        for _ in 0..read_varint(&mut self.from)? {
            let (tag, size) = (read_varint(&mut self.from)?, read_varint(&mut self.from)?);
            let value = self.take(size as usize)?;
            match places.iter().find(|(added, _)| added.tag == tag && added.default.len() == value.len()) {
                Some(_) if self.way == Direction::Older => {}
                Some((_, at)) => self.out[*at..*at + value.len()].copy_from_slice(&value),
                None => kept.push((tag, value)),
            }
        }
        kept.extend(values.iter().map(|(added, value)| (added.tag, value.clone())));
        put_varint(&mut self.out, kept.len() as u32);
        for (tag, value) in kept {
            put_varint(&mut self.out, tag);
            put_varint(&mut self.out, value.len() as u32);
            self.out.put(value);
        }
        Some(())
    }

    fn take(&mut self, size: usize) -> Option<Bytes> {
        (size <= self.from.len()).then(|| self.from.split_to(size))
    }

    fn copy(&mut self, size: usize) -> Option<()> {
        let bytes = self.take(size)?;
        self.out.put(bytes);
        Some(())
    }

    /// A number, copied: a length plus one, or 0 for null.
    fn varint(&mut self) -> Option<u32> {
        let value = read_varint(&mut self.from)?;
        put_varint(&mut self.out, value);
        Some(value)
    }

    /// So many items of a size.
    fn counted(&mut self, size: usize) -> Option<()> {
        let count = self.varint()?.saturating_sub(1) as usize;
        self.copy(count.checked_mul(size)?)
    }
}

fn read_varint(from: &mut Bytes) -> Option<u32> {
    let mut value = 0u64;
    for shift in [0, 7, 14, 21, 28] {
        let byte = from.try_get_u8().ok()?;
        value |= u64::from(byte & 0x7f) << shift;
        if byte & 0x80 == 0 {
            return u32::try_from(value).ok();
        }
    }
    None
}

fn put_varint(out: &mut BytesMut, mut value: u32) {
    while value >= 0x80 {
        out.put_u8((value & 0x7f) as u8 | 0x80);
        value >>= 7;
    }
    out.put_u8(value as u8);
}
