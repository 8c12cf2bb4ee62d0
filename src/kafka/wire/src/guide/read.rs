//! Decodes a frame for display, following its layout. Every length is checked against the remaining bytes before it is used.

use super::{Explained, Part, layout::Field, records};
use crate::{ErrorCode, catalog::msg, java::uuid_text, schema::quoted};
use bytes::Bytes;
use uuid::Uuid;

/// The maximum number of fields to decode. Beyond that, the output is reported as truncated.
const MAX_PARTS: usize = 4_000;
/// The maximum number of characters or array items shown for one value.
const MAX_SHOWN: usize = 400;

pub(super) type DecodeResult<T> = Result<T, String>;

/// A cursor over a frame.
pub(super) struct Reader<'f> {
    frame: &'f Bytes,
    position: usize,
    version: i16,
    flexible: bool,
    parts: usize,
}

impl<'f> Reader<'f> {
    pub(super) fn new(frame: &'f Bytes, version: i16, flexible_since: i16) -> Reader<'f> {
        Reader { frame, position: 0, version, flexible: version >= flexible_since, parts: 0 }
    }

    /// Decodes the frame's header and body, and reports any error or trailing bytes.
    pub(super) fn explain(mut self, header: &[Field], body: &[Field]) -> Explained {
        let mut parts = Vec::new();
        let result = self.read_fields(header, &mut parts).and_then(|()| self.read_struct(body, &mut parts));
        let remaining = self.frame.len() - self.position;
        let problem = match result {
            Err(problem) => Some(problem),
            Ok(()) if remaining > 0 => Some(msg!(xray_trailing_bytes, count = remaining)),
            Ok(()) => None,
        };
        Explained { parts, problem }
    }

    fn take(&mut self, length: usize) -> DecodeResult<&'f [u8]> {
        let end = self.position.checked_add(length).filter(|end| *end <= self.frame.len());
        let end = end.ok_or(msg!(xray_truncated))?;
        let bytes = &self.frame[self.position..end];
        self.position = end;
        Ok(bytes)
    }

    /// Reads a signed integer of `size` bytes.
    fn read_int(&mut self, size: usize) -> DecodeResult<i64> {
        let bytes = self.take(size)?;
        let start = if bytes.first().is_some_and(|byte| *byte >= 0x80) { -1 } else { 0 };
        Ok(bytes.iter().fold(start, |number, byte| (number << 8) | i64::from(*byte)))
    }

    fn read_varint(&mut self) -> DecodeResult<u32> {
        let mut rest = &self.frame[self.position..];
        let before = rest.len();
        let value = ottla_records::varint::get_unsigned_varint(&mut rest).map_err(|error| error.to_string())?;
        self.position += before - rest.len();
        Ok(value)
    }

    /// Reads a length, or `None` for null. It is a varint in flexible versions, and otherwise an integer of `size` bytes.
    fn read_length(&mut self, size: usize, flexible: bool) -> DecodeResult<Option<usize>> {
        let length = if flexible { i64::from(self.read_varint()?) - 1 } else { self.read_int(size)? };
        match usize::try_from(length) {
            // Each element takes at least one byte.
            Ok(length) if length <= self.frame.len() - self.position => Ok(Some(length)),
            Err(_) if length == -1 => Ok(None),
            _ => Err(msg!(xray_bad_length, length)),
        }
    }

    /// Reads a struct's regular fields, then its tagged fields.
    fn read_struct(&mut self, fields: &[Field], out: &mut Vec<Part>) -> DecodeResult<()> {
        self.read_fields(fields, out)?;
        if self.flexible { self.read_tagged_fields(fields, out) } else { Ok(()) }
    }

    fn read_fields(&mut self, fields: &[Field], out: &mut Vec<Part>) -> DecodeResult<()> {
        let version = self.version;
        let present = fields.iter().filter(|field| field.tag.is_none() && field.is_in_version(version));
        present.into_iter().try_for_each(|field| self.read_field(field, out))
    }

    fn read_tagged_fields(&mut self, fields: &[Field], out: &mut Vec<Part>) -> DecodeResult<()> {
        for _ in 0..self.read_varint()? {
            let tag = self.read_varint()?;
            let size = self.read_varint()? as usize;
            let end = self.position.saturating_add(size);
            match fields.iter().find(|field| field.tag == Some(tag) && field.is_in_version(self.version)) {
                Some(field) => self.read_field(field, out)?,
                None => {
                    let start = self.position;
                    let value = format_bytes(self.take(size)?);
                    self.push(Part { name: format!("tag {tag}"), value, ..Part::default() }, start, out)?;
                }
            }
            if self.position != end {
                return Err(msg!(xray_bad_tag_size, tag));
            }
        }
        Ok(())
    }

    /// Reads a field. On error, the partly decoded field is kept.
    fn read_field(&mut self, field: &Field, out: &mut Vec<Part>) -> DecodeResult<()> {
        let start = self.position;
        let mut part = Part { name: field.name.to_owned(), ..Part::default() };
        let result = if field.is_list { self.read_array(field, &mut part) } else { self.read_value(field, &mut part) };
        if field.ty == "tags" && part.parts.is_empty() {
            return result;
        }
        self.push(part, start, out).and(result)
    }

    fn push(&mut self, mut part: Part, start: usize, out: &mut Vec<Part>) -> DecodeResult<()> {
        (part.start, part.end) = (start as u32, self.position as u32);
        out.push(part);
        self.parts += 1;
        if self.parts > MAX_PARTS { Err(msg!(xray_too_many_fields, limit = MAX_PARTS)) } else { Ok(()) }
    }

    fn read_array(&mut self, field: &Field, part: &mut Part) -> DecodeResult<()> {
        let Some(length) = self.read_length(4, self.flexible)? else {
            part.value = "null".to_owned();
            return Ok(());
        };
        if field.ty.is_empty() {
            part.value = if length == 0 { "[]".to_owned() } else { String::new() };
            for index in 0..length {
                let start = self.position;
                let mut item = Part { name: index.to_string(), ..Part::default() };
                let result = self.read_struct(&field.fields, &mut item.parts);
                self.push(item, start, &mut part.parts).and(result)?;
            }
            return Ok(());
        }
        let mut values = Vec::new();
        for index in 0..length {
            let mut item = Part::default();
            self.read_value(field, &mut item)?;
            if index < MAX_SHOWN {
                values.push(item.value);
            }
        }
        let values = values.join(", ");
        let values =
            if length > MAX_SHOWN { msg!(xray_more_values, values, count = length - MAX_SHOWN) } else { values };
        part.value = format!("[{values}]");
        Ok(())
    }

    fn read_value(&mut self, field: &Field, part: &mut Part) -> DecodeResult<()> {
        part.value = match field.ty {
            "" => {
                if field.nullable_since <= self.version && self.read_int(1)? < 0 {
                    part.value = "null".to_owned();
                    return Ok(());
                }
                return self.read_struct(&field.fields, &mut part.parts);
            }
            "tags" => return self.read_tagged_fields(&[], &mut part.parts),
            "bool" => (self.read_int(1)? != 0).to_string(),
            "int8" => self.read_int(1)?.to_string(),
            "int16" if field.name.ends_with("ErrorCode") => {
                let code = self.read_int(2)? as i16;
                ErrorCode::from_code(code).name().to_owned()
            }
            "int16" => self.read_int(2)?.to_string(),
            "uint16" => (self.read_int(2)? & 0xffff).to_string(),
            "int32" => self.read_int(4)?.to_string(),
            "uint32" => (self.read_int(4)? & 0xffff_ffff).to_string(),
            "int64" => self.read_int(8)?.to_string(),
            "float64" => f64::from_bits(self.read_int(8)? as u64).to_string(),
            "uuid" => {
                let mut bytes = [0; 16];
                bytes.copy_from_slice(self.take(16)?);
                uuid_text(Uuid::from_bytes(bytes))
            }
            "string" | "classic" => {
                let flexible = self.flexible && field.ty == "string";
                let length = self.read_length(2, flexible)?;
                length.map_or(Ok("null".to_owned()), |length| self.take(length).map(format_text))?
            }
            "bytes" => {
                let length = self.read_length(4, self.flexible)?;
                length.map_or(Ok("null".to_owned()), |length| self.take(length).map(format_bytes))?
            }
            "records" => match self.read_length(4, self.flexible)? {
                None => "null".to_owned(),
                Some(length) => {
                    let start = self.position;
                    self.take(length)?;
                    part.parts =
                        records::explain(self.frame.slice(start..self.position), start, MAX_PARTS - self.parts);
                    self.parts += part.parts.iter().map(|batch| batch.parts.len()).sum::<usize>();
                    if length == 0 { msg!(xray_no_records).to_owned() } else { String::new() }
                }
            },
            other => return Err(msg!(xray_unknown_type, name = other)),
        };
        Ok(())
    }
}

/// Formats a quoted string, truncated if it is long.
pub(super) fn format_text(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(bytes);
    match text.char_indices().nth(MAX_SHOWN) {
        Some((end, _)) => msg!(xray_long_text, text = quoted(&text[..end]), count = bytes.len()),
        None => quoted(&text),
    }
}

/// Formats bytes as text if they are printable, and otherwise as a byte count.
pub(super) fn format_bytes(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.chars().any(|character| character.is_control() && !character.is_whitespace()) => {
            format_text(bytes)
        }
        _ => msg!(xray_bytes, count = bytes.len()),
    }
}
