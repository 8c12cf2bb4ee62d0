//! `SimpleHeaderConverter`: a header is text, and its type is guessed from that text.

mod merge;
mod parse;

pub(crate) use parse::parse_string;

use crate::data::{SchemaAndValue, Value};
use base64::{Engine, prelude::BASE64_STANDARD};
use bytes::Bytes;

pub(super) fn read(bytes: Option<&Bytes>) -> SchemaAndValue {
    bytes.map(|bytes| parse_string(&String::from_utf8_lossy(bytes))).unwrap_or_default()
}

pub(super) fn write(data: &SchemaAndValue) -> Option<Bytes> {
    (!data.value.is_null()).then(|| to_text(&data.value, false).into())
}

/// `Values.convertToString`. Strings are quoted only inside a list, map or struct.
fn to_text(value: &Value, is_embedded: bool) -> String {
    let quoted = |text: &str| match is_embedded {
        true => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")),
        false => text.to_owned(),
    };
    let entry = |key: &Value, value: &Value| format!("{}:{}", to_text(key, true), to_text(value, true));
    match value {
        Value::String(text) => quoted(text),
        Value::Bytes(bytes) => quoted(&BASE64_STANDARD.encode(bytes)),
        Value::Date(unix_ms) => crate::java::iso_text(*unix_ms),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(|item| to_text(item, true)).collect::<Vec<_>>().join(","))
        }
        Value::Map(map) => {
            format!("{{{}}}", map.iter().map(|(key, value)| entry(key, value)).collect::<Vec<_>>().join(","))
        }
        Value::Struct(fields) => {
            let entries = fields.values(true).map(|(field, value)| entry(&field.name.as_str().into(), value));
            format!("{{{}}}", entries.collect::<Vec<_>>().join(","))
        }
        _ => value.to_string(),
    }
}
