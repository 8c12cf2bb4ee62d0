//! Values of `awk`: texts and numbers, and input that may be either. Serves its machine; invariant: what looks like a number and came
//! from the input compares as one, as POSIX has it. A text has a character for each byte, as in `mawk`.

use crate::utilities::float;
use std::cmp::Ordering;

/// Whole numbers up to this one are shown with all their digits.
const MAX_WHOLE: f64 = 2_147_483_647.0;

/// A value.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Value {
    /// Never assigned: an empty text and zero.
    #[default]
    Unset,
    /// A number.
    Number(f64),
    /// A text.
    Text(String),
    /// A text from the input.
    Input(String),
}

/// Bytes as a text.
pub fn text_of(bytes: &[u8]) -> String {
    bytes.iter().copied().map(char::from).collect()
}

/// A text as bytes.
pub fn bytes_of(text: &str) -> Vec<u8> {
    text.chars().map(|c| c as u8).collect()
}

impl Value {
    /// 1 or 0.
    pub fn truth(value: bool) -> Value {
        Value::Number(f64::from(u8::from(value)))
    }

    /// As a number: what the text begins with, or zero.
    pub fn number(&self) -> f64 {
        match self {
            Value::Unset => 0.0,
            Value::Number(number) => *number,
            Value::Text(text) | Value::Input(text) => float::leading(text).unwrap_or_default().0,
        }
    }

    /// As a whole number.
    pub fn whole(&self) -> i64 {
        self.number() as i64
    }

    /// As a text: whole numbers with all their digits, others as a format such as `%.6g` has them.
    pub fn shown(&self, format: &str) -> String {
        match self {
            Value::Unset => String::new(),
            Value::Number(number) if number.trunc() == *number && number.abs() <= MAX_WHOLE => {
                (*number as i64).to_string()
            }
            Value::Number(number) => super::functions::number(format, *number),
            Value::Text(text) | Value::Input(text) => text.clone(),
        }
    }

    /// The number, where the value counts as one.
    fn numeric(&self) -> Option<f64> {
        match self {
            Value::Unset => Some(0.0),
            Value::Number(number) => Some(*number),
            Value::Input(text) => float::parse(text),
            Value::Text(_) => None,
        }
    }

    /// Whether a condition holds for it.
    pub fn is_true(&self) -> bool {
        match (self.numeric(), self) {
            (Some(number), _) => number != 0.0,
            (None, Value::Text(text) | Value::Input(text)) => !text.is_empty(),
            _ => false,
        }
    }

    /// As numbers if both are, else as texts; `None` if one is no number at all.
    pub fn compare(&self, other: &Value, format: &str) -> Option<Ordering> {
        match (self.numeric(), other.numeric()) {
            (Some(a), Some(b)) => a.partial_cmp(&b),
            _ => Some(self.shown(format).cmp(&other.shown(format))),
        }
    }
}
