//! Decodes a frame for display, following its layout. Every length is checked against the remaining bytes before it is used.

use super::{Explained, Part, layout::Field, records};
use crate::{ErrorCode, catalog::msg, java::uuid_text, schema::quoted};
use bytes::Bytes;
use uuid::Uuid;

/// The maximum number of fields to decode. Beyond that, the output is reported as truncated.
const MAX_PARTS: usize = 4_000;
/// The maximum number of characters or array items shown for one value.
const MAX_SHOWN: usize = 400;

pub(super) type Read<T> = Result<T, String>;

/// A cursor over a frame.
pub(super) struct Reader<'f> {
    frame: &'f Bytes,
    at: usize,
    version: i16,
    flexible: bool,
    parts: usize,
}

impl<'f> Reader<'f> {
    pub(super) fn new(frame: &'f Bytes, version: i16, flexible_since: i16) -> Reader<'f> {
        Reader { frame, at: 0, version, flexible: version >= flexible_since, parts: 0 }
    }

    /// The whole frame: a header, then the body.
    pub(super) fn explain(mut self, header: &[Field], body: &[Field]) -> Explained {
        let mut parts = Vec::new();
        let read = self.fields(header, &mut parts).and_then(|()| self.structure(body, &mut parts));
        let left = self.frame.len() - self.at;
        let problem = match read {
            Err(problem) => Some(problem),
            Ok(()) if left > 0 => Some(msg!(xray_trailing_bytes, count = left)),
            Ok(()) => None,
        };
        Explained { parts, problem }
    }

    fn take(&mut self, length: usize) -> Read<&'f [u8]> {
        let end = self.at.checked_add(length).filter(|end| *end <= self.frame.len());
        let end = end.ok_or(msg!(xray_truncated))?;
        let bytes = &self.frame[self.at..end];
        self.at = end;
        Ok(bytes)
    }

    /// Reads a signed integer of `size` bytes.
    fn number(&mut self, size: usize) -> Read<i64> {
        let bytes = self.take(size)?;
        let start = if bytes.first().is_some_and(|byte| *byte >= 0x80) { -1 } else { 0 };
        Ok(bytes.iter().fold(start, |number, byte| (number << 8) | i64::from(*byte)))
    }

    fn varint(&mut self) -> Read<u32> {
        let mut rest = &self.frame[self.at..];
        let before = rest.len();
        let value = ottla_records::varint::get_unsigned_varint(&mut rest).map_err(|error| error.to_string())?;
        self.at += before - rest.len();
        Ok(value)
    }

    /// Reads a length, or `None` for null. It is a varint in flexible versions, and otherwise an integer of `size` bytes.
    fn length(&mut self, size: usize, flexible: bool) -> Read<Option<usize>> {
        let length = if flexible { i64::from(self.varint()?) - 1 } else { self.number(size)? };
        match usize::try_from(length) {
            // Each element takes at least one byte.
            Ok(length) if length <= self.frame.len() - self.at => Ok(Some(length)),
            Err(_) if length == -1 => Ok(None),
            _ => Err(msg!(xray_bad_length, length)),
        }
    }

    /// Reads a struct's regular fields, then its tagged fields.
    fn structure(&mut self, fields: &[Field], into: &mut Vec<Part>) -> Read<()> {
        self.fields(fields, into)?;
        if self.flexible { self.tagged(fields, into) } else { Ok(()) }
    }

    fn fields(&mut self, fields: &[Field], into: &mut Vec<Part>) -> Read<()> {
        let version = self.version;
        let here = fields.iter().filter(|field| field.tag.is_none() && field.is_in(version));
        here.into_iter().try_for_each(|field| self.field(field, into))
    }

    fn tagged(&mut self, fields: &[Field], into: &mut Vec<Part>) -> Read<()> {
        for _ in 0..self.varint()? {
            let tag = self.varint()?;
            let size = self.varint()? as usize;
            let end = self.at.saturating_add(size);
            match fields.iter().find(|field| field.tag == Some(tag) && field.is_in(self.version)) {
                Some(field) => self.field(field, into)?,
                None => {
                    let start = self.at;
                    let value = format_bytes(self.take(size)?);
                    self.push(Part { name: format!("tag {tag}"), value, ..Part::default() }, start, into)?;
                }
            }
            if self.at != end {
                return Err(msg!(xray_bad_tag_size, tag));
            }
        }
        Ok(())
    }

    /// Reads a field. On error, the partly decoded field is kept.
    fn field(&mut self, field: &Field, into: &mut Vec<Part>) -> Read<()> {
        let start = self.at;
        let mut part = Part { name: field.name.to_owned(), ..Part::default() };
        let read = if field.is_list { self.list(field, &mut part) } else { self.value(field, &mut part) };
        if field.ty == "tags" && part.parts.is_empty() {
            return read;
        }
        self.push(part, start, into).and(read)
    }

    fn push(&mut self, mut part: Part, start: usize, into: &mut Vec<Part>) -> Read<()> {
        (part.start, part.end) = (start as u32, self.at as u32);
        into.push(part);
        self.parts += 1;
        if self.parts > MAX_PARTS { Err(msg!(xray_too_many_fields, limit = MAX_PARTS)) } else { Ok(()) }
    }

    fn list(&mut self, field: &Field, part: &mut Part) -> Read<()> {
        let Some(length) = self.length(4, self.flexible)? else {
            part.value = "null".to_owned();
            return Ok(());
        };
        if field.ty.is_empty() {
            part.value = if length == 0 { "[]".to_owned() } else { String::new() };
            for index in 0..length {
                let start = self.at;
                let mut item = Part { name: index.to_string(), ..Part::default() };
                let read = self.structure(&field.fields, &mut item.parts);
                self.push(item, start, &mut part.parts).and(read)?;
            }
            return Ok(());
        }
        let mut values = Vec::new();
        for index in 0..length {
            let mut item = Part::default();
            self.value(field, &mut item)?;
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

    fn value(&mut self, field: &Field, part: &mut Part) -> Read<()> {
        part.value = match field.ty {
            "" => {
                if field.null_since <= self.version && self.number(1)? < 0 {
                    part.value = "null".to_owned();
                    return Ok(());
                }
                return self.structure(&field.fields, &mut part.parts);
            }
            "tags" => return self.tagged(&[], &mut part.parts),
            "bool" => (self.number(1)? != 0).to_string(),
            "int8" => self.number(1)?.to_string(),
            "int16" if field.name.ends_with("ErrorCode") => {
                let code = self.number(2)? as i16;
                ErrorCode::from_code(code).name().to_owned()
            }
            "int16" => self.number(2)?.to_string(),
            "uint16" => (self.number(2)? & 0xffff).to_string(),
            "int32" => self.number(4)?.to_string(),
            "uint32" => (self.number(4)? & 0xffff_ffff).to_string(),
            "int64" => self.number(8)?.to_string(),
            "float64" => f64::from_bits(self.number(8)? as u64).to_string(),
            "uuid" => {
                let mut bytes = [0; 16];
                bytes.copy_from_slice(self.take(16)?);
                uuid_text(Uuid::from_bytes(bytes))
            }
            "string" | "classic" => {
                let flexible = self.flexible && field.ty == "string";
                let length = self.length(2, flexible)?;
                length.map_or(Ok("null".to_owned()), |length| self.take(length).map(format_text))?
            }
            "bytes" => {
                let length = self.length(4, self.flexible)?;
                length.map_or(Ok("null".to_owned()), |length| self.take(length).map(format_bytes))?
            }
            "records" => match self.length(4, self.flexible)? {
                None => "null".to_owned(),
                Some(length) => {
                    let start = self.at;
                    self.take(length)?;
                    part.parts = records::explain(self.frame.slice(start..self.at), start, MAX_PARTS - self.parts);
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
        Ok(text) if !text.chars().any(|letter| letter.is_control() && !letter.is_whitespace()) => format_text(bytes),
        _ => msg!(xray_bytes, count = bytes.len()),
    }
}
