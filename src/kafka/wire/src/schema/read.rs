//! Decodes a message to JSON for the dump tools.
//! It omits the same fields as the JSON converters of Kafka's generated classes.

use super::{Field, Schema, SchemaError, Type, json};
use crate::{config::ConfigValue, java::uuid_text};
use ottla_varint::VarintError;
use uuid::Uuid;

type DecodeResult<T> = Result<T, SchemaError>;

/// The maximum struct nesting depth. No schema exceeds it.
const MAX_DEPTH: u8 = 8;

/// A read cursor over a byte slice.
#[derive(Clone, Copy, Debug)]
pub struct Cursor<'a> {
    /// The unread bytes.
    pub rest: &'a [u8],
}

impl<'a> Cursor<'a> {
    /// Consumes and returns the next `length` bytes.
    ///
    /// # Errors
    /// [`SchemaError::Truncated`] if fewer than `length` bytes remain.
    pub fn take(&mut self, length: usize) -> DecodeResult<&'a [u8]> {
        let (head, rest) = self.rest.split_at_checked(length).ok_or(SchemaError::Truncated)?;
        self.rest = rest;
        Ok(head)
    }

    pub(crate) fn array<const N: usize>(&mut self) -> DecodeResult<[u8; N]> {
        let mut out = [0; N];
        out.copy_from_slice(self.take(N)?);
        Ok(out)
    }

    /// Reads a signed 16-bit integer.
    ///
    /// # Errors
    /// [`SchemaError::Truncated`].
    pub fn int16(&mut self) -> DecodeResult<i16> {
        self.array().map(i16::from_be_bytes)
    }

    /// Reads an unsigned varint.
    ///
    /// # Errors
    /// [`SchemaError::Truncated`], or [`SchemaError::BadLength`] if the varint exceeds 32 bits.
    pub fn varint(&mut self) -> DecodeResult<u32> {
        ottla_varint::get_u32(&mut self.rest).map_err(|error| match error {
            VarintError::Truncated => SchemaError::Truncated,
            _ => SchemaError::BadLength,
        })
    }

    /// Reads a length, or `None` for null. In non-flexible versions, string lengths are 16 bits and all others are 32.
    pub(crate) fn length(&mut self, flexible: bool, is_string: bool) -> DecodeResult<Option<usize>> {
        let length = match (flexible, is_string) {
            (true, _) => i64::from(self.varint()?) - 1,
            (false, true) => i64::from(self.int16()?),
            (false, false) => i64::from(i32::from_be_bytes(self.array()?)),
        };
        match length {
            -1 => Ok(None),
            0.. => Ok(Some(usize::try_from(length).map_err(|_| SchemaError::BadLength)?)),
            _ => Err(SchemaError::BadLength),
        }
    }
}

/// Decodes one message to JSON. Trailing bytes remain in the cursor.
///
/// # Errors
/// [`SchemaError`] if the message is malformed or the version is unknown.
pub fn to_json(schema: &Schema, version: i16, cursor: &mut Cursor<'_>) -> DecodeResult<String> {
    if !(0..=schema.newest).contains(&version) {
        return Err(SchemaError::UnknownVersion(version));
    }
    let reader = Reader { version, flexible: version >= schema.flexible };
    reader.fields(schema.fields, cursor, 0)
}

#[derive(Clone, Copy, Debug)]
struct Reader {
    version: i16,
    flexible: bool,
}

impl Reader {
    fn fields(self, fields: &[Field], cursor: &mut Cursor<'_>, depth: u8) -> DecodeResult<String> {
        let in_version = |field: &&Field| (field.since..=field.until).contains(&self.version);
        let mut values: Vec<Option<String>> = vec![None; fields.len()];
        for (value, field) in
            values.iter_mut().zip(fields).filter(|(_, field)| in_version(field) && field.tag.is_none())
        {
            *value = Some(self.value(field, field.ty, cursor, depth)?);
        }
        for _ in 0..if self.flexible { cursor.varint()? } else { 0 } {
            let (tag, length) = (cursor.varint()?, cursor.varint()?);
            let mut bytes = Cursor { rest: cursor.take(length as usize)? };
            if let Some(index) = fields.iter().position(|field| field.tag == Some(tag) && in_version(&field)) {
                values[index] = Some(self.value(&fields[index], fields[index].ty, &mut bytes, depth)?);
            }
        }
        let members = fields.iter().zip(values);
        let members: Vec<String> =
            members.filter_map(|(field, value)| Some(format!("\"{}\":{}", field.name, value?))).collect();
        Ok(format!("{{{}}}", members.join(",")))
    }

    fn value(self, field: &Field, ty: Type, cursor: &mut Cursor<'_>, depth: u8) -> DecodeResult<String> {
        let length = |cursor: &mut Cursor<'_>, is_string| match cursor.length(self.flexible, is_string)? {
            None if !field.nullable => Err(SchemaError::Null(field.name)),
            length => Ok(length),
        };
        let null = || Ok("null".to_owned());
        Ok(match ty {
            Type::Bool => (i8::from_be_bytes(cursor.array()?) != 0).to_string(),
            Type::Int8 => i8::from_be_bytes(cursor.array()?).to_string(),
            Type::Int16 => cursor.int16()?.to_string(),
            Type::Uint16 => u16::from_be_bytes(cursor.array()?).to_string(),
            Type::Int32 => i32::from_be_bytes(cursor.array()?).to_string(),
            Type::Int64 => i64::from_be_bytes(cursor.array()?).to_string(),
            Type::Float64 => ConfigValue::Double(f64::from_be_bytes(cursor.array()?)).to_java_text(),
            Type::Uuid => format!("\"{}\"", uuid_text(Uuid::from_bytes(cursor.array()?))),
            Type::String => {
                let Some(length) = length(cursor, true)? else { return null() };
                let text = std::str::from_utf8(cursor.take(length)?).map_err(|_| SchemaError::NotText)?;
                json::quoted(text)
            }
            Type::Bytes => {
                let Some(length) = length(cursor, false)? else { return null() };
                json::base64(cursor.take(length)?)
            }
            Type::Embedded(schema) => {
                let Some(length) = length(cursor, false)? else { return null() };
                let bytes = cursor.take(length)?;
                embedded_to_json(schema, bytes).unwrap_or_else(|_| json::base64(bytes))
            }
            Type::Struct(_) if depth >= MAX_DEPTH => return Err(SchemaError::BadLength),
            // A nullable struct field starts with a presence marker. Array items have none.
            Type::Struct(_)
                if field.nullable && matches!(field.ty, Type::Struct(_)) && is_null_struct(field, cursor)? =>
            {
                return null();
            }
            Type::Struct(fields) => self.fields(fields, cursor, depth + 1)?,
            Type::List(item) => {
                let Some(length) = length(cursor, false)? else { return null() };
                // Each item takes at least one byte.
                if length > cursor.rest.len() {
                    return Err(SchemaError::Truncated);
                }
                let items =
                    (0..length).map(|_| self.value(field, *item, cursor, depth)).collect::<DecodeResult<Vec<_>>>()?;
                format!("[{}]", items.join(","))
            }
        })
    }
}

/// Reads a struct's presence marker. Null is 0 in a tagged field, and negative in any other.
fn is_null_struct(field: &Field, cursor: &mut Cursor<'_>) -> DecodeResult<bool> {
    Ok(if field.tag.is_some() { cursor.varint()? == 0 } else { i8::from_be_bytes(cursor.array()?) < 0 })
}

fn embedded_to_json(schema: &Schema, bytes: &[u8]) -> DecodeResult<String> {
    let mut cursor = Cursor { rest: bytes };
    let version = cursor.int16()?;
    to_json(schema, version, &mut cursor)
}
