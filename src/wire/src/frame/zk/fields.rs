//! Field encoding and decoding for ZooKeeper-mode messages. Decoding never panics, and allocations are bounded by the input
//! size.

use crate::schema::{Cursor, SchemaError};
use bytes::{BufMut, BytesMut};
use uuid::Uuid;

pub(super) type Read<T> = Result<T, SchemaError>;

/// A type that can be encoded in a message. All supported versions are flexible: lengths are compact, and structs end with
/// tagged fields.
pub(super) trait Wire: Sized {
    /// Reads it from a message of this version.
    fn read(from: &mut Cursor<'_>, version: i16) -> Read<Self>;
    /// Writes it into a message of this version.
    fn write(&self, out: &mut BytesMut, version: i16);
}

macro_rules! define_numbers {
    ($($number:ty)*) => {$(
        impl Wire for $number {
            fn read(from: &mut Cursor<'_>, _: i16) -> Read<Self> {
                from.array().map(<$number>::from_be_bytes)
            }

            fn write(&self, out: &mut BytesMut, _: i16) {
                out.put_slice(&self.to_be_bytes());
            }
        }
    )*};
}

define_numbers!(i8 i16 i32 i64);

impl Wire for bool {
    fn read(from: &mut Cursor<'_>, version: i16) -> Read<Self> {
        Ok(i8::read(from, version)? != 0)
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        out.put_u8(u8::from(*self));
    }
}

impl Wire for Uuid {
    fn read(from: &mut Cursor<'_>, _: i16) -> Read<Self> {
        from.array().map(Uuid::from_bytes)
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        out.put_slice(self.as_bytes());
    }
}

impl Wire for Option<String> {
    fn read(from: &mut Cursor<'_>, _: i16) -> Read<Self> {
        let Some(length) = from.varint()?.checked_sub(1) else { return Ok(None) };
        let text = std::str::from_utf8(from.take(length as usize)?).map_err(|_| SchemaError::NotText)?;
        Ok(Some(text.to_owned()))
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        match self {
            None => put_varint(out, 0),
            Some(text) => {
                put_varint(out, text.len() + 1);
                out.put_slice(text.as_bytes());
            }
        }
    }
}

impl Wire for String {
    fn read(from: &mut Cursor<'_>, version: i16) -> Read<Self> {
        Option::<String>::read(from, version)?.ok_or(SchemaError::Null("text"))
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        put_varint(out, self.len() + 1);
        out.put_slice(self.as_bytes());
    }
}

impl<T: Wire> Wire for Vec<T> {
    fn read(from: &mut Cursor<'_>, version: i16) -> Read<Self> {
        let length = from.varint()?.checked_sub(1).ok_or(SchemaError::Null("list"))?;
        // Each item takes at least one byte.
        if length as usize > from.rest.len() {
            return Err(SchemaError::Truncated);
        }
        (0..length).map(|_| T::read(from, version)).collect()
    }

    fn write(&self, out: &mut BytesMut, version: i16) {
        put_varint(out, self.len() + 1);
        self.iter().for_each(|item| item.write(out, version));
    }
}

/// Skips the tagged fields at the end of a struct.
pub(super) fn skip_tagged(from: &mut Cursor<'_>) -> Read<()> {
    for _ in 0..from.varint()? {
        from.varint()?;
        let length = from.varint()?;
        from.take(length as usize)?;
    }
    Ok(())
}

pub(super) fn put_varint(out: &mut BytesMut, mut value: usize) {
    while value >= 0x80 {
        out.put_u8((value & 0x7f) as u8 | 0x80);
        value >>= 7;
    }
    out.put_u8(value as u8);
}
