//! Config values, parsed and formatted as in Java.
//!
//! Java trims only spaces and control characters (up to U+0020), and its error messages show the untrimmed text.

use super::{ConfigError, ConfigType};

/// A parsed config value.
#[derive(Debug, Clone, PartialEq)]
pub enum ConfigValue {
    /// A BOOLEAN value.
    Boolean(bool),
    /// A STRING or CLASS value.
    String(String),
    /// An INT, SHORT or LONG value.
    Number(i64),
    /// A DOUBLE value.
    Double(f64),
    /// A LIST value.
    List(Vec<String>),
    /// A PASSWORD value.
    Password(String),
}

impl ConfigValue {
    /// Parses `text` as type `ty`. `name` is the config name for error messages.
    ///
    /// # Errors
    /// [`ConfigError::InvalidValue`] if the text is not of this type.
    pub fn parse(name: &str, ty: ConfigType, text: &str) -> Result<ConfigValue, ConfigError> {
        let trimmed = text.trim_matches(|character| character <= ' ');
        let invalid = |reason: String| ConfigError::InvalidValue {
            name: name.to_owned(),
            value: if ty == ConfigType::Password { "[hidden]".to_owned() } else { text.to_owned() },
            reason,
        };
        let number = |value: Option<i64>| {
            let value = value.ok_or_else(|| invalid(format!("Not a number of type {}", ty.name())));
            value.map(ConfigValue::Number)
        };
        match ty {
            ConfigType::Boolean if trimmed.eq_ignore_ascii_case("true") => Ok(ConfigValue::Boolean(true)),
            ConfigType::Boolean if trimmed.eq_ignore_ascii_case("false") => Ok(ConfigValue::Boolean(false)),
            ConfigType::Boolean => Err(invalid("Expected value to be either true or false".to_owned())),
            ConfigType::String | ConfigType::Class => Ok(ConfigValue::String(trimmed.to_owned())),
            ConfigType::Password => Ok(ConfigValue::Password(trimmed.to_owned())),
            ConfigType::Int => number(trimmed.parse::<i32>().ok().map(i64::from)),
            ConfigType::Short => number(trimmed.parse::<i16>().ok().map(i64::from)),
            ConfigType::Long => number(trimmed.parse::<i64>().ok()),
            ConfigType::Double => match parse_java_double(trimmed) {
                Some(value) => Ok(ConfigValue::Double(value)),
                None => Err(invalid("Not a number of type DOUBLE".to_owned())),
            },
            ConfigType::List if trimmed.is_empty() => Ok(ConfigValue::List(Vec::new())),
            ConfigType::List => Ok(ConfigValue::List(split_list(trimmed))),
        }
    }

    /// The value as Java's `toString` shows it.
    pub fn to_java_text(&self) -> String {
        match self {
            ConfigValue::Boolean(value) => value.to_string(),
            ConfigValue::String(value) => value.clone(),
            ConfigValue::Number(value) => value.to_string(),
            ConfigValue::Double(value) => crate::java::double_text(*value),
            ConfigValue::List(values) => format!("[{}]", values.join(", ")),
            ConfigValue::Password(_) => "[hidden]".to_owned(),
        }
    }

    /// Formats the value as in a properties file. Lists have no brackets or spaces (Kafka: `ConfigDef.convertToString`).
    pub fn to_config_text(&self) -> String {
        match self {
            ConfigValue::List(values) => values.join(","),
            ConfigValue::Password(value) => value.clone(),
            other => other.to_java_text(),
        }
    }

    /// The value of an INT, SHORT or LONG.
    pub fn number(&self) -> Option<i64> {
        if let ConfigValue::Number(value) = self { Some(*value) } else { None }
    }

    /// The value of a BOOLEAN.
    pub fn boolean(&self) -> Option<bool> {
        if let ConfigValue::Boolean(value) = self { Some(*value) } else { None }
    }

    /// The items of a LIST.
    pub fn list(&self) -> Option<&[String]> {
        if let ConfigValue::List(values) = self { Some(values) } else { None }
    }
}

/// Splits at commas and trims each item. Items may be empty.
fn split_list(text: &str) -> Vec<String> {
    let is_space = |character: char| matches!(character, ' ' | '\t' | '\n' | '\x0b' | '\x0c' | '\r');
    text.split(',').map(|item| item.trim_matches(is_space).to_owned()).collect()
}

/// `Double.parseDouble` for decimal input. Unlike Rust, it accepts an `f` or `d` suffix and requires the exact spellings `NaN`
/// and `Infinity`.
fn parse_java_double(text: &str) -> Option<f64> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    match unsigned {
        "NaN" => return Some(f64::NAN),
        "Infinity" if text.starts_with('-') => return Some(f64::NEG_INFINITY),
        "Infinity" => return Some(f64::INFINITY),
        _ => {}
    }
    let digits = text.strip_suffix(['f', 'F', 'd', 'D']).unwrap_or(text);
    let is_decimal = unsigned.starts_with(|first: char| first.is_ascii_digit() || first == '.');
    if is_decimal { digits.parse().ok() } else { None }
}
