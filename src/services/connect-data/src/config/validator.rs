//! Kafka's validators, with their messages.

use super::{ConfigValue, invalid_value};
use crate::{error::Result, java::Pattern, plugins};
use ottla_client::JavaError;
use ottla_wire::java::unsized_hash_map_order;
use std::collections::BTreeSet;

/// A check of a parsed value. It also runs on a null, as in Kafka.
#[derive(Clone, Debug)]
pub enum Validator {
    /// `Range.atLeast`.
    AtLeast(i64),
    /// `Range.between`.
    Between(i64, i64),
    /// `ValidString.in`.
    OneOf(&'static [&'static str]),
    /// `CaseInsensitiveValidString.in`. Give the strings in uppercase.
    OneOfIgnoreCase(&'static [&'static str]),
    /// `NonNullValidator`.
    NonNull,
    /// `NonEmptyString`.
    NonEmptyString,
    /// `NonEmptyStringWithoutControlChars`.
    NonEmptyWithoutControlChars,
    /// `ValidList.anyNonDuplicateValues`.
    List {
        /// Whether the list may be empty.
        allow_empty: bool,
        /// Whether the value may be null.
        allow_null: bool,
    },
    /// The check of `transforms` and `predicates`: no alias is repeated.
    UniqueAliases,
    /// A regular expression.
    Regex,
    /// A class of this kind that can be created (`ConcreteSubClassValidator`).
    Plugin(plugins::PluginKind),
    /// Always this error. For a problem that is found while the definition is built.
    Fails(Box<JavaError>),
    /// Any other check. It gets the setting's name and value.
    Custom(fn(&str, Option<&ConfigValue>) -> Result<()>),
}

impl Validator {
    pub(super) fn check(&self, name: &str, value: Option<&ConfigValue>) -> Result<()> {
        let text = value.map_or_else(|| "null".to_owned(), ConfigValue::to_java_text);
        let (number, items) = (value.and_then(ConfigValue::number), value.and_then(ConfigValue::list));
        let reason = match *self {
            Validator::AtLeast(_) | Validator::Between(..) if value.is_none() => "Value must be non-null".to_owned(),
            Validator::AtLeast(min) | Validator::Between(min, _) if number < Some(min) => {
                format!("Value must be at least {min}")
            }
            Validator::Between(_, max) if number > Some(max) => format!("Value must be no more than {max}"),
            Validator::OneOf(valid) if value.is_none() || !valid.contains(&text.as_str()) => {
                format!("String must be one of: {}", valid.join(", "))
            }
            Validator::OneOfIgnoreCase(valid) if value.is_none() || !valid.contains(&text.to_uppercase().as_str()) => {
                let valid = unsized_hash_map_order(valid.iter().copied());
                format!("String must be one of (case insensitive): {}", valid.join(", "))
            }
            Validator::NonNull | Validator::UniqueAliases if value.is_none() => "entry must be non null".to_owned(),
            Validator::UniqueAliases if has_duplicates(items.unwrap_or_default()) => {
                "Duplicate alias provided.".to_owned()
            }
            Validator::NonEmptyString if text.is_empty() => "String must be non-empty".to_owned(),
            Validator::NonEmptyWithoutControlChars if text.is_empty() => "String may not be empty".to_owned(),
            Validator::NonEmptyWithoutControlChars if text.contains(char::is_control) => {
                let codes: Vec<_> = text.chars().filter(|c| c.is_control()).map(|c| u32::from(c).to_string()).collect();
                format!(
                    "String may not contain control sequences but had the following ASCII chars: {}",
                    codes.join(", ")
                )
            }
            Validator::List { allow_empty, allow_null } => return check_list(name, items, allow_empty, allow_null),
            Validator::Regex if value.is_none() => {
                "Invalid regex: Cannot invoke \"String.isEmpty()\" because \"this.pattern\" is null".to_owned()
            }
            Validator::Regex => match Pattern::new(&text) {
                Ok(_) => return Ok(()),
                Err(error) => format!("Invalid regex: {}", error.message),
            },
            Validator::Plugin(kind) if value.is_some() => return plugins::concrete(kind, &text).map(drop),
            Validator::Fails(ref error) => return Err((**error).clone()),
            Validator::Custom(check) => return check(name, value),
            _ => return Ok(()),
        };
        Err(invalid_value(name, text, reason))
    }
}

fn has_duplicates(items: &[String]) -> bool {
    items.iter().collect::<BTreeSet<_>>().len() < items.len()
}

fn check_list(name: &str, items: Option<&[String]>, allow_empty: bool, allow_null: bool) -> Result<()> {
    let reason = match items {
        None if !allow_null => "values must not be null.",
        Some([]) if !allow_empty => "must not be empty. Valid values include: any non-empty value",
        Some(items) if has_duplicates(items) => "values must not be duplicated.",
        Some(items) if items.iter().any(String::is_empty) => "values must not be empty.",
        _ => return Ok(()),
    };
    Err(JavaError::config(format!("Configuration '{name}' {reason}")))
}
