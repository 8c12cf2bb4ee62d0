//! JSON decoding for the tools (`server.util.json`). A missing field or a wrong type causes a `JsonMappingException`.

use super::jackson;
use crate::messages::msg;
use ottla_client::JavaError;
use ottla_wire::KafkaVersion;
use serde_json::Value;

fn mapping_exception(message: String) -> JavaError {
    JavaError::new("com.fasterxml.jackson.databind.JsonMappingException", message)
}

fn expected(what: &str, value: &Value) -> JavaError {
    mapping_exception(format!("Expected {what}, received {value}"))
}

/// Parses the first JSON value and ignores any trailing text.
pub fn parse(text: &str) -> Option<Value> {
    try_parse(KafkaVersion::default(), text).ok()
}

/// Like [`parse`], but keeps the exception (`Json.tryParseFull`). A text that holds only whitespace is read as null.
///
/// # Errors
/// The exception that the Jackson release in Kafka `version` throws.
pub fn try_parse(version: KafkaVersion, text: &str) -> Result<Value, JavaError> {
    if text.is_empty() {
        let location = match version {
            KafkaVersion::V2_8 => "[Source: UNKNOWN; line: -1, column: -1]",
            _ => "[Source: UNKNOWN; byte offset: #UNKNOWN]",
        };
        let message = format!("The input string shouldn't be empty\n at {location}");
        return Err(JavaError::new("com.fasterxml.jackson.core.JsonParseException", message));
    }
    jackson::parse(text).map(Option::unwrap_or_default).map_err(|error| error.exception(version, text))
}

/// An `[ottla]` line that says where and why the file at `path` is malformed, or `None` if it is valid JSON.
pub fn hint(path: &str, text: &str) -> Option<String> {
    let error = match jackson::parse(text) {
        Ok(Some(_)) => return None,
        Ok(None) => return Some(format!("{}\n", msg!(hint_json_empty, path))),
        Err(error) => error,
    };
    let reason = match () {
        () if text.chars().take(4).any(|c| c == '\0') => msg!(hint_json_utf16).to_owned(),
        () if text.starts_with('\u{feff}') => msg!(hint_json_bom).to_owned(),
        () => error.summary(),
    };
    let at = error.position(KafkaVersion::V4_3);
    Some(format!("{}\n", msg!(hint_json_malformed, path, line = at.line, column = at.column, reason)))
}

/// Returns an object's field, or `None` if the field is absent.
///
/// # Errors
/// The value is not an object.
pub fn optional_field<'v>(value: &'v Value, name: &str) -> Result<Option<&'v Value>, JavaError> {
    value.as_object().map(|object| object.get(name)).ok_or_else(|| expected("JSON object", value))
}

/// A required field.
///
/// # Errors
/// The field is missing, or the value is not an object.
pub fn field<'v>(value: &'v Value, name: &str) -> Result<&'v Value, JavaError> {
    optional_field(value, name)?.ok_or_else(|| mapping_exception(format!("No such field exists: `{name}`")))
}

/// The items of an array.
///
/// # Errors
/// The value is not an array.
pub fn array(value: &Value) -> Result<&[Value], JavaError> {
    value.as_array().map(Vec::as_slice).ok_or_else(|| expected("JSON array", value))
}

/// Decodes a string.
///
/// # Errors
/// The value is not a string.
pub fn text(value: &Value) -> Result<&str, JavaError> {
    value.as_str().ok_or_else(|| expected("`String` value", value))
}

/// Decodes an `Integer`.
///
/// # Errors
/// The value is not a 32-bit integer.
pub fn int(value: &Value) -> Result<i32, JavaError> {
    let number = value.as_i64().and_then(|number| i32::try_from(number).ok());
    number.ok_or_else(|| expected("`Integer` value", value))
}

/// Decodes a `Long`.
///
/// # Errors
/// The value is not a 64-bit integer.
pub fn long(value: &Value) -> Result<i64, JavaError> {
    value.as_i64().ok_or_else(|| expected("`Long` value", value))
}

/// Checks the field `version`, which may be missing.
///
/// # Errors
/// The version is not 1.
pub fn check_version(value: &Value) -> Result<(), JavaError> {
    match optional_field(value, "version")?.map(int).transpose()? {
        None | Some(1) => Ok(()),
        Some(other) => Err(JavaError::new(
            "org.apache.kafka.tools.AdminOperationException",
            format!("Not supported version field value {other}"),
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn handles_hand_edited_files() {
        for (text, is_valid) in [
            ("{\"a\": 1}", true),
            ("\r\n {\"a\":\r\n1}\r\n\r\n", true),
            ("{\"a\": 1} and more", true),
            ("\u{feff}{\"a\": 1}", false),
            ("{\"a\": 1,}", false),
            ("{'a': 1}", false),
            ("", false),
        ] {
            assert_eq!(parse(text).is_some(), is_valid, "{text:?}");
        }
    }

    #[test]
    fn the_hint_names_the_position_and_the_cause() {
        assert_eq!(hint("a.json", "{}"), None);
        for (text, expected) in [
            ("{\r\n  “a”: 1}", "line 2, column 3: Unexpected character ('“'"),
            (
                "{\"a\":\n[1",
                "line 2, column 3: Unexpected end-of-input: expected close marker for Array (start marker at line 2,",
            ),
            ("\u{feff}{}", "line 1, column 1: The file starts with a byte order mark"),
            ("\u{fffd}\u{fffd}{\0}\0", "UTF-16"),
            ("\n", "a.json is empty"),
        ] {
            assert!(hint("a.json", text).unwrap().contains(expected), "{text:?}");
        }
    }
}
