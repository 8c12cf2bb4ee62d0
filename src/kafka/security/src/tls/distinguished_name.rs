//! Distinguished names as text, in the form of Java's `X500Principal.getName`.

use std::fmt::Write;
use x509_cert::{
    attr::AttributeTypeAndValue,
    der::{Encode, Tag, Tagged},
    name::Name,
};

const COMMON_NAME: &[u8] = &[0x55, 4, 3];

/// Writes a name as RFC 2253 does, with its components in the reverse of their order in the certificate.
pub(super) fn rfc_2253(name: &Name) -> String {
    let parts = name.iter_rdn().map(|part| part.iter().map(attribute_text).collect::<Vec<_>>().join("+"));
    let mut parts: Vec<String> = parts.collect();
    parts.reverse();
    parts.join(",")
}

pub(super) fn common_name(name: &Name) -> Option<String> {
    name.iter().filter(|attribute| attribute.oid.as_bytes() == COMMON_NAME).last().and_then(string_value)
}

/// An attribute without a keyword, such as an email address, is written as its object identifier and its DER in hexadecimal.
fn attribute_text(attribute: &AttributeTypeAndValue) -> String {
    let keyword = match attribute.oid.as_bytes() {
        COMMON_NAME => Some("CN"),
        [0x55, 4, 6] => Some("C"),
        [0x55, 4, 7] => Some("L"),
        [0x55, 4, 8] => Some("ST"),
        [0x55, 4, 9] => Some("STREET"),
        [0x55, 4, 10] => Some("O"),
        [0x55, 4, 11] => Some("OU"),
        [0x09, 0x92, 0x26, 0x89, 0x93, 0xf2, 0x2c, 100, 1, 1] => Some("UID"),
        [0x09, 0x92, 0x26, 0x89, 0x93, 0xf2, 0x2c, 100, 1, 25] => Some("DC"),
        _ => None,
    };
    if let Some((keyword, value)) = keyword.zip(string_value(attribute)) {
        return format!("{keyword}={}", escape(&value));
    }
    let mut text = keyword.map_or_else(|| attribute.oid.to_string(), str::to_owned) + "=#";
    for byte in attribute.value.to_der().unwrap_or_default() {
        _ = write!(text, "{byte:02x}");
    }
    text
}

fn string_value(attribute: &AttributeTypeAndValue) -> Option<String> {
    let bytes = attribute.value.value();
    match attribute.value.tag() {
        Tag::Utf8String | Tag::PrintableString | Tag::Ia5String => str::from_utf8(bytes).ok().map(str::to_owned),
        Tag::TeletexString => Some(bytes.iter().copied().map(char::from).collect()),
        Tag::BmpString => {
            char::decode_utf16(bytes.as_chunks().0.iter().copied().map(u16::from_be_bytes)).map(Result::ok).collect()
        }
        _ => None,
    }
}

fn escape(value: &str) -> String {
    let inner = value.len() - value.trim_start_matches(' ').len()..value.trim_end_matches(' ').len();
    let mut text = String::new();
    for (index, letter) in value.char_indices() {
        if letter == '\0' {
            text += "\\00";
            continue;
        }
        if ",=+<>#;\"\\".contains(letter) || !inner.contains(&index) {
            text.push('\\');
        }
        text.push(letter);
    }
    text
}
