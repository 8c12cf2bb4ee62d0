//! `awk` values. As in POSIX, input that looks numeric compares as a number. As in `mawk`, strings have one character per byte.

use super::growing::GrowingText;
use crate::utilities::float;
use std::cmp::Ordering;

/// The largest integer that is printed in full.
const MAX_INTEGER: f64 = 2_147_483_647.0;

/// A value.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Value {
    /// Uninitialized: acts as the empty string or zero.
    #[default]
    Unset,
    /// A number.
    Number(f64),
    /// A string.
    Text(String),
    /// A string from the input, which may be numeric.
    Input(String),
    /// A long string from a concatenation, which is likely to grow further.
    Growing(GrowingText),
}

/// Maps each byte to one character.
pub(super) fn text_of(bytes: &[u8]) -> String {
    bytes.iter().copied().map(char::from).collect()
}

/// Maps each character back to one byte.
pub(super) fn bytes_of(text: &str) -> Vec<u8> {
    text.chars().map(|c| c as u8).collect()
}

impl Value {
    /// Converts `true` to 1 and `false` to 0.
    pub(super) fn from_bool(value: bool) -> Value {
        Value::Number(f64::from(u8::from(value)))
    }

    /// Converts to a number, using a string's numeric prefix or zero.
    pub(super) fn number(&self) -> f64 {
        match self {
            Value::Unset => 0.0,
            Value::Number(number) => *number,
            Value::Text(text) | Value::Input(text) => float::leading(text).unwrap_or_default().0,
            Value::Growing(text) => float::leading(&text.text()).unwrap_or_default().0,
        }
    }

    /// Converts to an integer.
    pub(super) fn to_integer(&self) -> i64 {
        self.number() as i64
    }

    /// Converts to a string. Small integers are exact; other numbers use `format`.
    pub(super) fn to_text(&self, format: &str) -> String {
        match self {
            Value::Unset => String::new(),
            Value::Number(number) if number.trunc() == *number && number.abs() <= MAX_INTEGER => {
                (*number as i64).to_string()
            }
            Value::Number(number) => super::functions::number(format, *number),
            Value::Text(text) | Value::Input(text) => text.clone(),
            Value::Growing(text) => text.text().to_owned(),
        }
    }

    /// Like [`Value::to_text`], but lends the string instead of copying it.
    fn with_text<T>(&self, format: &str, read: impl FnOnce(&str) -> T) -> T {
        match self {
            Value::Text(text) | Value::Input(text) => read(text),
            Value::Growing(text) => read(&text.text()),
            other => read(&other.to_text(format)),
        }
    }

    /// The number, if the value is numeric.
    fn numeric(&self) -> Option<f64> {
        match self {
            Value::Unset => Some(0.0),
            Value::Number(number) => Some(*number),
            Value::Input(text) => float::parse(text),
            Value::Text(_) | Value::Growing(_) => None,
        }
    }

    /// Whether the value is truthy.
    pub(super) fn is_true(&self) -> bool {
        self.numeric().map_or_else(|| !self.with_text("", str::is_empty), |number| number != 0.0)
    }

    /// Compares as numbers if both are numeric, otherwise as strings. `None` for NaN.
    pub(super) fn compare(&self, other: &Value, format: &str) -> Option<Ordering> {
        match (self.numeric(), other.numeric()) {
            (Some(a), Some(b)) => a.partial_cmp(&b),
            _ => Some(self.with_text(format, |a| other.with_text(format, |b| a.cmp(b)))),
        }
    }
}
