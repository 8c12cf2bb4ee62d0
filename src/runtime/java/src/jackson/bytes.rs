//! Documents that are given as bytes. Jackson detects their encoding, and decodes UTF-8 only where it needs a character.

use super::{Parser, Problem, SyntaxError, Tree};
use ottla_client::JavaError;
use ottla_wire::KafkaVersion;

/// Jackson decodes this many UTF-32 characters before it parses the first.
const READ_AHEAD: usize = 4000;

/// Parses the first value in `bytes`, as Kafka 4.3's Jackson does. Returns `None` if there is only whitespace.
///
/// # Errors
/// Jackson's exception for the first syntax or encoding error.
pub fn parse_bytes<T: Tree>(bytes: &[u8], allows_leading_zeros: bool) -> Result<Option<T>, JavaError> {
    let utf16 = |bytes: &[u8], unit: fn([u8; 2]) -> u16| bytes.as_chunks().0.iter().copied().map(unit).collect();
    let parser = match bytes {
        [0, 0, 0, _, ..] => Parser::new(utf32(bytes, u32::from_be_bytes)?),
        [_, 0, 0, 0, ..] => Parser::new(utf32(bytes, u32::from_le_bytes)?),
        [0xfe, 0xff, rest @ ..] => Parser::new(utf16(rest, u16::from_be_bytes)),
        [0xff, 0xfe, rest @ ..] => Parser::new(utf16(rest, u16::from_le_bytes)),
        [0, _, ..] => Parser::new(utf16(bytes, u16::from_be_bytes)),
        [_, 0, ..] => Parser::new(utf16(bytes, u16::from_le_bytes)),
        _ => {
            let next = if bytes.starts_with(b"\xef\xbb\xbf") { 3 } else { 0 };
            Parser { is_utf8: true, next, ..Parser::new(bytes.iter().copied().map(u16::from).collect()) }
        }
    };
    Parser { allows_leading_zeros, ..parser }.document().map_err(|error| error.exception(KafkaVersion::V4_3, ""))
}

/// Decodes UTF-32. A record in Confluent's wire format starts with three zero bytes, so it fails here.
fn utf32(bytes: &[u8], code: fn([u8; 4]) -> u32) -> Result<Vec<u16>, JavaError> {
    let mut units = Vec::new();
    for (index, code) in bytes.as_chunks().0.iter().copied().map(code).enumerate() {
        if code > 0x10_ffff && index < READ_AHEAD {
            let (code, byte) = (code - 0x1_0000, 4 * index + 3);
            let message =
                format!("Invalid UTF-32 character {code:#x} (above 0x0010ffff) at char #{index}, byte #{byte})");
            return Err(JavaError::new("java.io.CharConversionException", message));
        }
        units.extend_from_slice(char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER).encode_utf16(&mut [0; 2]));
    }
    Ok(units)
}

impl Parser {
    /// Reads the rest of the character whose first code unit was just read.
    pub(super) fn decode(&mut self, first: char) -> Result<char, SyntaxError> {
        let mut code = u32::from(first);
        let continuations = match code {
            _ if !self.is_utf8 || first.is_ascii() => return Ok(first),
            0xc0..0xe0 => 1,
            0xe0..0xf0 => 2,
            0xf0..0xf8 => 3,
            _ => return Err(self.error(Problem::Other(format!("Invalid UTF-8 start byte {code:#x}")))),
        };
        code &= 0x3f >> continuations;
        for _ in 0..continuations {
            let byte = u32::from(self.take().ok_or_else(|| self.end_of_input(" in null"))?);
            if byte & 0xc0 != 0x80 {
                return Err(self.error(Problem::Other(format!("Invalid UTF-8 middle byte {byte:#x}"))));
            }
            code = code << 6 | byte & 0x3f;
        }
        Ok(char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER))
    }
}
