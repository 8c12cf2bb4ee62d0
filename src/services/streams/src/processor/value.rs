//! Deserialized keys and values.

use std::{fmt, rc::Rc};

use super::Exception;

/// The number of characters of a value that a view shows.
const PREVIEW_CHARS: usize = 40;

/// A key or value. It is displayed as by Java's `toString()`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// Java's `null`.
    #[default]
    Null,
    /// A `String`.
    Text(Rc<str>),
    /// A `Long`.
    Long(i64),
    /// A key with its window.
    Windowed(Rc<Value>, Window),
}

/// A time window or a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Window {
    /// The start, inclusive.
    pub start_ms: i64,
    /// The end, which is exclusive for a time window and inclusive for a session.
    pub end_ms: i64,
}

impl Window {
    pub(crate) fn new(start_ms: i64, end_ms: i64) -> Result<Self, Exception> {
        if start_ms < 0 {
            Err(Exception::illegal_argument("Window startMs time cannot be negative."))
        } else if end_ms < start_ms {
            Err(Exception::illegal_argument("Window endMs time cannot be smaller than window startMs time."))
        } else {
            Ok(Self { start_ms, end_ms })
        }
    }
}

impl Value {
    /// Whether this is `null`.
    pub fn is_null(&self) -> bool {
        matches!(self, Self::Null)
    }

    /// The string, if this is one.
    pub fn as_str(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    /// The number, if this is one.
    pub fn as_long(&self) -> Option<i64> {
        if let Self::Long(number) = self { Some(*number) } else { None }
    }

    /// The string, or the exception that Java throws when it uses this value as one.
    pub fn text(&self) -> Result<&str, Exception> {
        self.as_str().ok_or_else(|| self.cast_error(STRING))
    }

    /// The number, or the exception that Java throws when it uses this value as one.
    pub fn long(&self) -> Result<i64, Exception> {
        self.as_long().ok_or_else(|| self.cast_error(LONG))
    }

    /// The key and its window, or the exception that Java throws when it uses this value as a windowed key.
    pub fn windowed(&self) -> Result<(&Value, Window), Exception> {
        if let Self::Windowed(key, window) = self { Ok((key, *window)) } else { Err(self.cast_error(WINDOWED)) }
    }

    /// The start of the value's text, for a view.
    pub(crate) fn preview(&self) -> String {
        let truncate = |text: &str| text.chars().take(PREVIEW_CHARS).collect();
        self.as_str().map_or_else(|| truncate(&self.to_string()), truncate)
    }

    fn cast_error(&self, target: &str) -> Exception {
        let class = match self {
            Self::Null => return Exception::null_pointer(),
            Self::Text(_) => STRING,
            Self::Long(_) => LONG,
            Self::Windowed(..) => WINDOWED,
        };
        Exception::new("java.lang.ClassCastException", format!("class {class} cannot be cast to class {target}"))
    }
}

const STRING: &str = "java.lang.String";
const LONG: &str = "java.lang.Long";
const WINDOWED: &str = "org.apache.kafka.streams.kstream.Windowed";

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => f.write_str("null"),
            Self::Text(text) => f.write_str(text),
            Self::Long(number) => write!(f, "{number}"),
            Self::Windowed(key, window) => write!(f, "[{key}@{}/{}]", window.start_ms, window.end_ms),
        }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Self::Text(text.into())
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Self {
        Self::Long(number)
    }
}
