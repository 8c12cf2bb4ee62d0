//! Field encoding and decoding for the messages that the codec crate lacks: those of ZooKeeper mode and of streams groups.
//! Decoding never panics, and allocations are bounded by the input size.

use crate::schema::{Cursor, SchemaError};
use bytes::{BufMut, BytesMut};
use uuid::Uuid;

pub(super) type DecodeResult<T> = Result<T, SchemaError>;

/// A type that can be encoded in a message. All supported versions are flexible: lengths are compact, and structs end with
/// tagged fields.
pub(super) trait WireFormat: Sized {
    /// Decodes a value for the given message version.
    fn read(cursor: &mut Cursor<'_>, version: i16) -> DecodeResult<Self>;
    /// Encodes the value for the given message version.
    fn write(&self, out: &mut BytesMut, version: i16);
}

macro_rules! define_numbers {
    ($($number:ty)*) => {$(
        impl WireFormat for $number {
            fn read(cursor: &mut Cursor<'_>, _: i16) -> DecodeResult<Self> {
                cursor.array().map(<$number>::from_be_bytes)
            }

            fn write(&self, out: &mut BytesMut, _: i16) {
                out.put_slice(&self.to_be_bytes());
            }
        }
    )*};
}

define_numbers!(i8 i16 u16 i32 i64);

impl WireFormat for bool {
    fn read(cursor: &mut Cursor<'_>, version: i16) -> DecodeResult<Self> {
        Ok(i8::read(cursor, version)? != 0)
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        out.put_u8(u8::from(*self));
    }
}

impl WireFormat for Uuid {
    fn read(cursor: &mut Cursor<'_>, _: i16) -> DecodeResult<Self> {
        cursor.array().map(Uuid::from_bytes)
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        out.put_slice(self.as_bytes());
    }
}

impl WireFormat for Option<String> {
    fn read(cursor: &mut Cursor<'_>, _: i16) -> DecodeResult<Self> {
        let Some(length) = cursor.varint()?.checked_sub(1) else { return Ok(None) };
        // Kafka limits a compact string to the length of a classic one.
        let length = i16::try_from(length).map_err(|_| SchemaError::BadLength)?;
        let text = std::str::from_utf8(cursor.take(length as usize)?).map_err(|_| SchemaError::NotText)?;
        Ok(Some(text.to_owned()))
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        match self {
            None => ottla_varint::put_unsigned(out, 0),
            Some(text) => {
                ottla_varint::put_unsigned(out, text.len() as u64 + 1);
                out.put_slice(text.as_bytes());
            }
        }
    }
}

impl WireFormat for String {
    fn read(cursor: &mut Cursor<'_>, version: i16) -> DecodeResult<Self> {
        Option::<String>::read(cursor, version)?.ok_or(SchemaError::Null("text"))
    }

    fn write(&self, out: &mut BytesMut, _: i16) {
        ottla_varint::put_unsigned(out, self.len() as u64 + 1);
        out.put_slice(self.as_bytes());
    }
}

impl<T: WireFormat> WireFormat for Vec<T> {
    fn read(cursor: &mut Cursor<'_>, version: i16) -> DecodeResult<Self> {
        let length = cursor.varint()?.checked_sub(1).ok_or(SchemaError::Null("list"))?;
        // Each item takes at least one byte.
        if length as usize > cursor.rest.len() {
            return Err(SchemaError::Truncated);
        }
        (0..length).map(|_| T::read(cursor, version)).collect()
    }

    fn write(&self, out: &mut BytesMut, version: i16) {
        ottla_varint::put_unsigned(out, self.len() as u64 + 1);
        self.iter().for_each(|item| item.write(out, version));
    }
}

impl<T: WireFormat> WireFormat for Option<Vec<T>> {
    fn read(cursor: &mut Cursor<'_>, version: i16) -> DecodeResult<Self> {
        match cursor.rest.first() {
            Some(0) => cursor.take(1).map(|_| None),
            _ => Vec::read(cursor, version).map(Some),
        }
    }

    fn write(&self, out: &mut BytesMut, version: i16) {
        match self {
            None => ottla_varint::put_unsigned(out, 0),
            Some(items) => items.write(out, version),
        }
    }
}

/// A struct that is the type of a nullable field. Such a field starts with a byte that is negative for null.
pub(super) trait NullableStruct: WireFormat {}

impl<T: NullableStruct> WireFormat for Option<T> {
    fn read(cursor: &mut Cursor<'_>, version: i16) -> DecodeResult<Self> {
        (i8::read(cursor, version)? >= 0).then(|| T::read(cursor, version)).transpose()
    }

    fn write(&self, out: &mut BytesMut, version: i16) {
        out.put_i8(if self.is_some() { 1 } else { -1 });
        self.iter().for_each(|value| value.write(out, version));
    }
}

/// Defines message structs and their encoding. `= N` after a field is the first version that has it.
macro_rules! define_messages {
    ($($(#[$struct_attr:meta])* $name:ident { $($(#[$field_attr:meta])* $field:ident: $ty:ty $(= $since:literal)?,)* })*) => {$(
        $(#[$struct_attr])*
        #[derive(Clone, Debug, Default, PartialEq, Eq)]
        pub struct $name {
            $($(#[$field_attr])* pub $field: $ty,)*
        }

        impl $crate::frame::fields::WireFormat for $name {
            fn read(cursor: &mut $crate::schema::Cursor<'_>, version: i16) -> $crate::frame::fields::DecodeResult<Self> {
                use $crate::frame::fields::{WireFormat, skip_tagged_fields};
                $(let $field = if version >= 0 $(+ $since)? { WireFormat::read(cursor, version)? } else { Default::default() };)*
                skip_tagged_fields(cursor)?;
                Ok($name { $($field,)* })
            }

            fn write(&self, out: &mut bytes::BytesMut, version: i16) {
                $(if version >= 0 $(+ $since)? {
                    self.$field.write(out, version);
                })*
                bytes::BufMut::put_u8(out, 0);
            }
        }
    )*};
}

pub(super) use define_messages;

/// Skips the tagged fields at the end of a struct.
pub(super) fn skip_tagged_fields(cursor: &mut Cursor<'_>) -> DecodeResult<()> {
    for _ in 0..cursor.varint()? {
        cursor.varint()?;
        let length = cursor.varint()?;
        cursor.take(length as usize)?;
    }
    Ok(())
}
