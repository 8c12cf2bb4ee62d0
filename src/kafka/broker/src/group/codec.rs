//! Reads and writes record fields in Kafka's classic and flexible encodings. Reading truncated or invalid input returns an
//! error. Writing cannot fail; `put_string` truncates a string that is too long.

use bytes::{Buf, BufMut, Bytes, BytesMut};
use ottla_varint::VarintError;
use ottla_wire::{Uuid, schema::SchemaError};
use thiserror::Error;

/// An error in decoding a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub(crate) enum RecordError {
    /// The bytes end before the field does.
    #[error("a field ends too early")]
    Truncated,
    /// A string is not UTF-8, or a non-nullable string is null.
    #[error("a field holds no text")]
    BadText,
    /// An invalid length, varint or state ID.
    #[error("a field has a wrong length")]
    BadLength,
    /// A key of a type that this coordinator does not know.
    #[error("unknown key type {0}")]
    UnknownKey(i16),
    /// A value of a version that this coordinator does not know.
    #[error("unknown value version {0}")]
    UnknownVersion(i16),
    /// A value that `ottla_wire` could not decode.
    #[error(transparent)]
    Schema(#[from] SchemaError),
}

type Read<T> = Result<T, RecordError>;

pub(crate) fn put_string(out: &mut BytesMut, text: &str) {
    let mut end = text.len().min(i16::MAX as usize);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    out.put_i16(end as i16);
    out.put_slice(&text.as_bytes()[..end]);
}

pub(crate) fn put_nullable(out: &mut BytesMut, text: Option<&str>) {
    match text {
        Some(text) => put_string(out, text),
        None => out.put_i16(-1),
    }
}

pub(crate) fn put_bytes(out: &mut BytesMut, bytes: &Bytes) {
    out.put_i32(bytes.len() as i32);
    out.put_slice(bytes);
}

pub(crate) fn put_varint(out: &mut BytesMut, value: u32) {
    ottla_varint::put_unsigned(out, value.into());
}

/// Writes a compact string: its length plus one, then its bytes.
pub(crate) fn put_compact_string(out: &mut BytesMut, text: &str) {
    put_varint(out, text.len() as u32 + 1);
    out.put_slice(text.as_bytes());
}

pub(crate) fn get_i16(from: &mut Bytes) -> Read<i16> {
    from.try_get_i16().map_err(|_| RecordError::Truncated)
}

pub(crate) fn get_i32(from: &mut Bytes) -> Read<i32> {
    from.try_get_i32().map_err(|_| RecordError::Truncated)
}

pub(crate) fn get_i64(from: &mut Bytes) -> Read<i64> {
    from.try_get_i64().map_err(|_| RecordError::Truncated)
}

pub(crate) fn get_varint(from: &mut Bytes) -> Read<u32> {
    ottla_varint::get_u32(from).map_err(|error| match error {
        VarintError::Truncated => RecordError::Truncated,
        _ => RecordError::BadLength,
    })
}

pub(crate) fn take(from: &mut Bytes, len: usize) -> Read<Bytes> {
    if from.remaining() < len { Err(RecordError::Truncated) } else { Ok(from.split_to(len)) }
}

fn text(bytes: &Bytes) -> Read<String> {
    std::str::from_utf8(bytes).map(str::to_owned).map_err(|_| RecordError::BadText)
}

pub(crate) fn get_nullable(from: &mut Bytes) -> Read<Option<String>> {
    match get_i16(from)? {
        -1 => Ok(None),
        len => {
            let len = usize::try_from(len).map_err(|_| RecordError::BadLength)?;
            text(&take(from, len)?).map(Some)
        }
    }
}

pub(crate) fn get_string(from: &mut Bytes) -> Read<String> {
    get_nullable(from)?.ok_or(RecordError::BadText)
}

pub(crate) fn get_bytes(from: &mut Bytes) -> Read<Bytes> {
    let len = usize::try_from(get_i32(from)?).map_err(|_| RecordError::BadLength)?;
    take(from, len)
}

pub(crate) fn get_compact_string(from: &mut Bytes) -> Read<String> {
    let len = get_varint(from)?.checked_sub(1).ok_or(RecordError::BadText)?;
    text(&take(from, len as usize)?)
}

pub(crate) fn get_compact_nullable(from: &mut Bytes) -> Read<Option<String>> {
    match get_varint(from)? {
        0 => Ok(None),
        len => text(&take(from, len as usize - 1)?).map(Some),
    }
}

pub(crate) fn get_compact_bytes(from: &mut Bytes) -> Read<Bytes> {
    let len = get_varint(from)?.checked_sub(1).ok_or(RecordError::BadLength)?;
    take(from, len as usize)
}

/// Reads the tagged fields and returns the one with tag 0, if present.
pub(crate) fn get_tag_0(from: &mut Bytes) -> Read<Option<Bytes>> {
    get_tags(from).map(|[field]| field)
}

/// Reads the tagged fields and returns those with the first `N` tags.
pub(crate) fn get_tags<const N: usize>(from: &mut Bytes) -> Read<[Option<Bytes>; N]> {
    let mut found = [const { None }; N];
    for _ in 0..get_varint(from)? {
        let tag = get_varint(from)?;
        let len = get_varint(from)?;
        let field = take(from, len as usize)?;
        if let Some(slot) = found.get_mut(tag as usize) {
            *slot = Some(field);
        }
    }
    Ok(found)
}

pub(crate) fn uuid_of(field: &Bytes) -> Read<Uuid> {
    Uuid::from_slice(field).map_err(|_| RecordError::BadLength)
}

/// Writes a nullable compact string.
pub(crate) fn put_compact_nullable(out: &mut BytesMut, text: Option<&str>) {
    match text {
        Some(text) => put_compact_string(out, text),
        None => put_varint(out, 0),
    }
}

/// Writes compact bytes.
pub(crate) fn put_compact_bytes(out: &mut BytesMut, bytes: &[u8]) {
    put_varint(out, bytes.len() as u32 + 1);
    out.put_slice(bytes);
}

/// Writes a compact array: its length plus one, then its elements.
pub(crate) fn put_list<T>(out: &mut BytesMut, items: impl ExactSizeIterator<Item = T>, put: impl Fn(&mut BytesMut, T)) {
    put_varint(out, items.len() as u32 + 1);
    items.for_each(|item| put(out, item));
}

/// Reads a compact array. Null is read as empty.
pub(crate) fn get_list<T>(from: &mut Bytes, mut get: impl FnMut(&mut Bytes) -> Read<T>) -> Read<Vec<T>> {
    let count = get_varint(from)?.saturating_sub(1);
    // The count is untrusted, so do not preallocate.
    let mut items = Vec::new();
    for _ in 0..count {
        if from.is_empty() {
            return Err(RecordError::Truncated);
        }
        items.push(get(from)?);
    }
    Ok(items)
}

/// Writes the tagged fields that end a structure: either tag 0 or none.
pub(crate) fn put_tag_0(out: &mut BytesMut, field: Option<&[u8]>) {
    put_tags(out, &[field]);
}

/// Writes the tagged fields that are present. A field's index is its tag.
pub(crate) fn put_tags(out: &mut BytesMut, fields: &[Option<&[u8]>]) {
    put_varint(out, fields.iter().flatten().count() as u32);
    for (tag, field) in (0..).zip(fields) {
        let Some(field) = field else { continue };
        put_varint(out, tag);
        put_varint(out, field.len() as u32);
        out.put_slice(field);
    }
}

pub(crate) fn get_i8(from: &mut Bytes) -> Read<i8> {
    from.try_get_i8().map_err(|_| RecordError::Truncated)
}

pub(crate) fn get_uuid(from: &mut Bytes) -> Read<Uuid> {
    uuid_of(&take(from, 16)?)
}
