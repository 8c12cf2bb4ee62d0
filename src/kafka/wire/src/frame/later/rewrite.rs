//! Moves newer fields between their wire position and their struct's tagged fields.

use super::Added;
use bytes::{BufMut, Bytes, BytesMut};
use ottla_records::varint::put_unsigned_varint;

/// The wire layout of a field. All structs use flexible versions, so they end with tagged fields.
#[derive(Debug, Clone, Copy)]
pub(super) enum FieldLayout {
    /// Fixed-size fields with this total size in bytes.
    Fixed(usize),
    /// A nullable compact string or compact bytes.
    Str,
    /// A string in the request header, which is never compact.
    HeaderString,
    /// A struct.
    Struct(&'static [FieldLayout]),
    /// A compact array of structs; may be null.
    StructArray(&'static [FieldLayout]),
    /// A nullable compact array of items with this size in bytes.
    Array(usize),
    /// A field that only the newer version has.
    Added(&'static Added),
    /// A field that replaces a string in the newer version.
    ReplacesString(&'static Added),
}

/// The length prefix of an empty compact string.
const EMPTY_STRING: u32 = 1;

/// The direction of a rewrite.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    ToWire,
    FromWire,
    /// Encodes for the codec's latest version, which drops the added fields.
    ToCodecVersion,
}

/// Rewrites a frame's structs in order and copies any trailing bytes. Returns `None` if the frame is truncated or malformed.
pub(super) fn rewrite(structs: &[&[FieldLayout]], frame: Bytes, direction: Direction) -> Option<Bytes> {
    let mut rewriter = Rewriter { out: BytesMut::with_capacity(frame.len() + 16), input: frame, direction };
    structs.iter().try_for_each(|fields| rewriter.rewrite_struct(fields))?;
    let rest = std::mem::take(&mut rewriter.input);
    rewriter.out.put(rest);
    Some(rewriter.out.freeze())
}

struct Rewriter {
    input: Bytes,
    out: BytesMut,
    direction: Direction,
}

impl Rewriter {
    fn rewrite_struct(&mut self, fields: &[FieldLayout]) -> Option<()> {
        // The output positions of added fields when encoding, and their values when decoding.
        let mut positions: Vec<(&Added, usize)> = Vec::new();
        let mut values: Vec<(&Added, Bytes)> = Vec::new();
        for field in fields {
            match *field {
                FieldLayout::Added(added) if self.direction == Direction::ToCodecVersion => positions.push((added, 0)),
                FieldLayout::ReplacesString(added) if self.direction == Direction::ToCodecVersion => {
                    self.copy_array(1)?;
                    positions.push((added, 0));
                }
                FieldLayout::Fixed(size) => self.copy(size)?,
                FieldLayout::Str => self.copy_array(1)?,
                FieldLayout::HeaderString => {
                    let size = i16::from_be_bytes(*self.input.first_chunk()?);
                    self.copy(2 + usize::try_from(size).unwrap_or(0))?;
                }
                FieldLayout::Struct(fields) => self.rewrite_struct(fields)?,
                FieldLayout::StructArray(fields) => {
                    for _ in 1..self.copy_varint()?.max(1) {
                        self.rewrite_struct(fields)?;
                    }
                }
                FieldLayout::Array(size) => self.copy_array(size)?,
                FieldLayout::Added(added) | FieldLayout::ReplacesString(added)
                    if self.direction == Direction::ToWire =>
                {
                    if matches!(field, FieldLayout::ReplacesString(_)) {
                        let length = ottla_varint::get_u32(&mut self.input).ok()?.saturating_sub(1);
                        self.take(length as usize)?;
                    }
                    positions.push((added, self.out.len()));
                    self.out.put_slice(added.default);
                }
                FieldLayout::Added(added) | FieldLayout::ReplacesString(added) => {
                    let value = self.take(added.default.len())?;
                    if matches!(field, FieldLayout::ReplacesString(_)) {
                        put_unsigned_varint(&mut self.out, EMPTY_STRING);
                    }
                    if value != added.default {
                        values.push((added, value));
                    }
                }
            }
        }
        self.rewrite_tagged_fields(&positions, &values)
    }

    /// Rewrites a struct's tagged fields. Encoding moves added fields to their wire positions, and decoding appends them as
    /// tagged fields.
    fn rewrite_tagged_fields(&mut self, positions: &[(&Added, usize)], values: &[(&Added, Bytes)]) -> Option<()> {
        let mut tagged_fields: Vec<(u32, Bytes)> = Vec::new();
        for _ in 0..ottla_varint::get_u32(&mut self.input).ok()? {
            let (tag, size) =
                (ottla_varint::get_u32(&mut self.input).ok()?, ottla_varint::get_u32(&mut self.input).ok()?);
            let value = self.take(size as usize)?;
            match positions.iter().find(|(added, _)| added.tag == tag && added.default.len() == value.len()) {
                Some(_) if self.direction == Direction::ToCodecVersion => {}
                Some((_, position)) => self.out[*position..*position + value.len()].copy_from_slice(&value),
                None => tagged_fields.push((tag, value)),
            }
        }
        tagged_fields.extend(values.iter().map(|(added, value)| (added.tag, value.clone())));
        put_unsigned_varint(&mut self.out, tagged_fields.len() as u32);
        for (tag, value) in tagged_fields {
            put_unsigned_varint(&mut self.out, tag);
            put_unsigned_varint(&mut self.out, value.len() as u32);
            self.out.put(value);
        }
        Some(())
    }

    fn take(&mut self, size: usize) -> Option<Bytes> {
        (size <= self.input.len()).then(|| self.input.split_to(size))
    }

    fn copy(&mut self, size: usize) -> Option<()> {
        let bytes = self.take(size)?;
        self.out.put(bytes);
        Some(())
    }

    /// Copies and returns a compact length: the length plus one, or 0 for null.
    fn copy_varint(&mut self) -> Option<u32> {
        let value = ottla_varint::get_u32(&mut self.input).ok()?;
        put_unsigned_varint(&mut self.out, value);
        Some(value)
    }

    /// Copies a compact array whose items have `size` bytes each.
    fn copy_array(&mut self, size: usize) -> Option<()> {
        let count = self.copy_varint()?.saturating_sub(1) as usize;
        self.copy(count.checked_mul(size)?)
    }
}
