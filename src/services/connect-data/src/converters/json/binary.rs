//! Bytes in a JSON string (`TextNode.binaryValue`).

use crate::error::Result;
use base64::Engine;
use base64::engine::general_purpose::{GeneralPurpose, PAD};
use ottla_client::JavaError;

const LENIENT: GeneralPurpose =
    GeneralPurpose::new(&base64::alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));
const TRUNCATED: &str = "Unexpected end of base64-encoded String: base64 variant 'MIME-NO-LINEFEEDS' expects padding (one or \
    more '=' characters) at the end. This Base64Variant might have been incorrectly configured";

/// Decodes units of four characters, which whitespace may separate.
pub(super) fn decode(text: &str) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut rest = crate::java::trim(text);
    while !rest.is_empty() {
        let Some((unit, after)) = rest.split_at_checked(4) else { return Err(error(rest)) };
        LENIENT.decode_vec(unit, &mut bytes).map_err(|_| error(unit))?;
        rest = crate::java::trim(after);
    }
    Ok(bytes)
}

fn error(unit: &str) -> JavaError {
    let problem = |(index, c): (usize, char)| {
        let (code, place) = (u32::from(c), format!("as character #{} of 4-char base64 unit", index + 1));
        let expects_padding = index == 3 && unit.as_bytes()[2] == b'=';
        Some(match c {
            '=' if index < 2 => {
                format!("Unexpected padding character ('=') {place}: padding only legal as 3rd or 4th character")
            }
            '=' => return None,
            '\0'..=' ' => {
                format!("Illegal white space character (code {code:#x}) {place}: can only used between units")
            }
            _ if expects_padding => {
                format!("Illegal character '{c}' (code {code:#x}) in base64 content: expected padding character '='")
            }
            'A'..='Z' | 'a'..='z' | '0'..='9' | '+' | '/' => return None,
            _ => format!("Illegal character '{c}' (code {code:#x}) in base64 content"),
        })
    };
    let reason = unit.chars().take(4).enumerate().find_map(problem).unwrap_or_else(|| TRUNCATED.to_owned());
    let message = format!("Cannot access contents of TextNode as binary due to broken Base64 encoding: {reason}");
    JavaError::new("com.fasterxml.jackson.databind.exc.InvalidFormatException", message)
}
