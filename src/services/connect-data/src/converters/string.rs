//! `StringConverter`, and the character sets that every JVM has.

use crate::config::{ConfigKey, ConfigType, Importance, Props, Width};
use crate::data::{Schema, SchemaAndValue, Type, Value};
use crate::error::Result;
use bytes::Bytes;
use ottla_client::JavaError;

const ENCODING: &str = "converter.encoding";

pub(super) fn config_keys() -> Vec<ConfigKey> {
    let mut key =
        ConfigKey::optional(ENCODING, ConfigType::String, Some("UTF-8"), Importance::High, "The character set.");
    (key.width, key.display_name) = (Width::Medium, "Encoding".to_owned());
    vec![key]
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Charset {
    Utf8,
    /// Big-endian unless a byte order mark says otherwise. It writes a mark.
    Utf16,
    Utf16Be,
    Utf16Le,
    /// A single-byte character set, with its highest code point.
    Narrow(u8),
}

impl Charset {
    pub(super) fn new(props: &Props) -> Result<Charset> {
        let name = props.get(ENCODING).map_or("UTF-8", |name| name.trim());
        Ok(match name.to_ascii_uppercase().replace(['-', '_'], "").as_str() {
            "UTF8" => Charset::Utf8,
            "UTF16" => Charset::Utf16,
            "UTF16BE" => Charset::Utf16Be,
            "UTF16LE" => Charset::Utf16Le,
            "ISO88591" | "LATIN1" => Charset::Narrow(0xff),
            "USASCII" | "ASCII" => Charset::Narrow(0x7f),
            _ => {
                let cause = JavaError::new("java.nio.charset.UnsupportedCharsetException", name);
                return Err(
                    JavaError::kafka("SerializationException", format!("Unsupported encoding {name}")).caused_by(cause)
                );
            }
        })
    }

    pub(super) fn write(self, data: &SchemaAndValue) -> Option<Bytes> {
        let text = (!data.value.is_null()).then(|| data.value.to_string())?;
        Some(match self {
            Charset::Utf8 => text.into(),
            Charset::Utf16 if !text.is_empty() => {
                [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(u16::to_be_bytes).collect()
            }
            Charset::Utf16 | Charset::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            Charset::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Charset::Narrow(max) => {
                text.chars().map(|c| u8::try_from(c).ok().filter(|byte| *byte <= max).unwrap_or(b'?')).collect()
            }
        })
    }

    pub(super) fn read(self, bytes: Option<&Bytes>) -> SchemaAndValue {
        SchemaAndValue::new(
            Schema::nullable(Type::String),
            bytes.map_or(Value::Null, |bytes| Value::String(self.decode(bytes))),
        )
    }

    fn decode(self, bytes: &[u8]) -> String {
        let utf16 = |bytes: &[u8], unit: fn([u8; 2]) -> u16| {
            let (pairs, rest) = bytes.as_chunks();
            let units: Vec<u16> = pairs.iter().copied().map(unit).chain(rest.iter().map(|_| 0xfffd)).collect();
            String::from_utf16_lossy(&units)
        };
        match (self, bytes) {
            (Charset::Utf8, _) => String::from_utf8_lossy(bytes).into_owned(),
            (Charset::Utf16, [0xff, 0xfe, rest @ ..]) | (Charset::Utf16Le, rest) => utf16(rest, u16::from_le_bytes),
            (Charset::Utf16, [0xfe, 0xff, rest @ ..]) | (Charset::Utf16 | Charset::Utf16Be, rest) => {
                utf16(rest, u16::from_be_bytes)
            }
            (Charset::Narrow(max), _) => bytes
                .iter()
                .map(|byte| if *byte <= max { char::from(*byte) } else { char::REPLACEMENT_CHARACTER })
                .collect(),
        }
    }
}
