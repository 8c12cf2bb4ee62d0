//! JSON values for `jq`. Objects keep their key order, and numbers are printed as in jq 1.6.

use super::shared::{Array, Object, Text};
use std::cmp::Ordering;

/// A JSON value. Cloning one takes constant time.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "named after the JSON types")]
pub(super) enum Json {
    Null,
    Bool(bool),
    Number(f64),
    Text(Text),
    Array(Array),
    Object(Object),
}

impl From<&str> for Json {
    fn from(text: &str) -> Json {
        Json::Text(text.into())
    }
}

impl From<String> for Json {
    fn from(text: String) -> Json {
        Json::Text(text.into())
    }
}

impl From<Vec<Json>> for Json {
    fn from(values: Vec<Json>) -> Json {
        Json::Array(values.into())
    }
}

impl From<usize> for Json {
    fn from(number: usize) -> Json {
        Json::Number(number as f64)
    }
}

/// The output formatting options.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Style {
    /// The indentation character and its count per level, or `None` for compact output.
    pub indent: Option<(char, usize)>,
    /// `-S`: sorts keys.
    pub sorted: bool,
    /// `-a`: escapes non-ASCII characters.
    pub ascii: bool,
}

/// Formats a number in its shortest round-trip form.
pub(super) fn number(number: f64) -> String {
    if number.is_nan() {
        return "null".to_owned();
    }
    let text = format!("{:e}", number.clamp(f64::MIN, f64::MAX));
    let (digits, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    let (sign, digits) = digits.strip_prefix('-').map_or(("", digits), |digits| ("-", digits));
    let digits = digits.replace('.', "");
    let point = exponent.parse::<i64>().unwrap_or(0) + 1;
    let length = digits.len() as i64;
    let text = match point {
        _ if digits == "0" => digits,
        _ if point <= -4 || point > length + 15 => {
            let (first, rest) = digits.split_at(1);
            let dot = if rest.is_empty() { "" } else { "." };
            format!("{first}{dot}{rest}e{}{:02}", if point > 0 { '+' } else { '-' }, (point - 1).abs())
        }
        ..=0 => format!("0.{}{digits}", "0".repeat(point.unsigned_abs() as usize)),
        _ if point >= length => format!("{digits}{}", "0".repeat((point - length) as usize)),
        _ => format!("{}.{}", &digits[..point as usize], &digits[point as usize..]),
    };
    format!("{sign}{text}")
}

impl Json {
    /// The type name, as returned by `type`.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Json::Null => "null",
            Json::Bool(_) => "boolean",
            Json::Number(_) => "number",
            Json::Text(_) => "string",
            Json::Array(_) => "array",
            Json::Object(_) => "object",
        }
    }

    /// Whether the value is truthy.
    pub(super) fn is_true(&self) -> bool {
        !matches!(self, Json::Null | Json::Bool(false))
    }

    /// The number of values in this one, including itself. Every 16 bytes of a string or key count as one more.
    pub(super) fn size(&self) -> u64 {
        1 + match self {
            Json::Text(text) => text.size(),
            Json::Array(values) => values.size(),
            Json::Object(object) => object.size(),
            _ => 0,
        }
    }

    /// The number of elements or entries, or the size of a string's text.
    pub(super) fn width(&self) -> u64 {
        match self {
            Json::Text(text) => text.size(),
            Json::Array(values) => values.len() as u64,
            Json::Object(object) => object.len() as u64,
            _ => 0,
        }
    }

    /// At least the number of nested containers.
    pub(super) fn depth(&self) -> usize {
        match self {
            Json::Array(values) => 1 + values.depth(),
            Json::Object(object) => 1 + object.depth(),
            _ => 0,
        }
    }

    fn rank(&self) -> u8 {
        match self {
            Json::Null => 0,
            Json::Bool(false) => 1,
            Json::Bool(true) => 2,
            Json::Number(_) => 3,
            Json::Text(_) => 4,
            Json::Array(_) => 5,
            Json::Object(_) => 6,
        }
    }

    /// Compares values in the order of `sort`: null, false, true, numbers, strings, arrays, objects.
    pub(super) fn compare(&self, other: &Json) -> Ordering {
        self.compare_with(other, Ordering::Less)
    }

    /// `nans` is the order of two NaNs. In jq it is `Less`, but a sort needs `Equal`, or it may panic.
    fn compare_with(&self, other: &Json, nans: Ordering) -> Ordering {
        match (self, other) {
            (Json::Number(a), Json::Number(b)) if a.is_nan() && b.is_nan() => nans,
            (Json::Number(a), Json::Number(b)) => a.partial_cmp(b).unwrap_or_else(|| b.is_nan().cmp(&a.is_nan())),
            (Json::Text(a), Json::Text(b)) => a.cmp(b),
            (Json::Array(a), Json::Array(b)) => compare_lists(a, b, nans),
            (Json::Object(a), Json::Object(b)) => {
                let sorted = |object: &Object| {
                    let mut keys: Vec<Text> = object.keys().cloned().collect();
                    keys.sort();
                    keys
                };
                let keys = sorted(a);
                keys.cmp(&sorted(b)).then_with(|| {
                    let orders = keys.iter().map(|key| a[key].compare_with(&b[key], nans));
                    orders.into_iter().find(|o| o.is_ne()).unwrap_or(Ordering::Equal)
                })
            }
            _ => self.rank().cmp(&other.rank()),
        }
    }

    /// Serializes the value as compact JSON.
    pub(super) fn line(&self) -> String {
        self.render(Style::default())
    }

    /// Serializes the value in the given style.
    pub(super) fn render(&self, style: Style) -> String {
        let mut out = String::new();
        self.push(&mut out, style, 0);
        out
    }

    /// The type and truncated value, for error messages.
    pub(super) fn describe(&self) -> String {
        let text = self.line();
        let shown = match text.len() > 14 {
            true => {
                let end = (0..=11).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0);
                format!("{}...", &text[..end])
            }
            false => text,
        };
        format!("{} ({shown})", self.kind())
    }

    fn push(&self, out: &mut String, style: Style, depth: usize) {
        match self {
            Json::Null => out.push_str("null"),
            Json::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
            Json::Number(value) => out.push_str(&number(*value)),
            Json::Text(text) => push_text(out, text, style.ascii),
            Json::Array(values) => {
                out.push('[');
                for (at, value) in values.iter().enumerate() {
                    next_part(out, at, style, depth);
                    value.push(out, style, depth + 1);
                }
                end_parts(out, ']', values.is_empty(), style, depth);
            }
            Json::Object(object) => {
                let mut entries: Vec<(&Text, &Json)> = object.iter().collect();
                if style.sorted {
                    entries.sort_by_key(|(key, _)| *key);
                }
                out.push('{');
                for (at, (key, value)) in entries.into_iter().enumerate() {
                    next_part(out, at, style, depth);
                    push_text(out, key, style.ascii);
                    out.push_str(if style.indent.is_some() { ": " } else { ":" });
                    value.push(out, style, depth + 1);
                }
                end_parts(out, '}', object.is_empty(), style, depth);
            }
        }
    }
}

/// Compares arrays or paths, element by element.
pub(super) fn compare_lists(a: &[Json], b: &[Json], nans: Ordering) -> Ordering {
    let unequal = a.iter().zip(b).map(|(a, b)| a.compare_with(b, nans)).find(|o| o.is_ne());
    unequal.unwrap_or_else(|| a.len().cmp(&b.len()))
}

fn new_line(out: &mut String, style: Style, depth: usize) {
    if let Some((c, count)) = style.indent {
        out.push('\n');
        out.extend(std::iter::repeat_n(c, count * depth));
    }
}

fn next_part(out: &mut String, at: usize, style: Style, depth: usize) {
    if at > 0 {
        out.push(',');
    }
    new_line(out, style, depth + 1);
}

fn end_parts(out: &mut String, close: char, empty: bool, style: Style, depth: usize) {
    if !empty {
        new_line(out, style, depth);
    }
    out.push(close);
}

fn push_text(out: &mut String, text: &str, ascii: bool) {
    out.push('"');
    for c in text.chars() {
        match c {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\n' => out.push_str("\\n"),
            '\t' => out.push_str("\\t"),
            '\r' => out.push_str("\\r"),
            '\u{8}' => out.push_str("\\b"),
            '\u{c}' => out.push_str("\\f"),
            c if c < ' ' || c == '\u{7f}' || (ascii && !c.is_ascii()) => {
                for unit in c.encode_utf16(&mut [0; 2]) {
                    out.push_str(&format!("\\u{unit:04x}"));
                }
            }
            c => out.push(c),
        }
    }
    out.push('"');
}
