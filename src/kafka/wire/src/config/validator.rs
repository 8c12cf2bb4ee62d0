//! Validators for config values, with Kafka's error messages.
//!
//! The variants correspond to the validators in Kafka's `ConfigDef` and in its other config classes.

use super::{ConfigError, ConfigValue};
use crate::java::parse_duration_ms;

/// A constraint on a config value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Validator {
    /// Accepts any value.
    Any,
    /// A number with an inclusive minimum (`Range.atLeast`).
    AtLeast(i64),
    /// A number in an inclusive range (`Range.between`).
    Between(i64, i64),
    /// A double in an inclusive range, with the bounds given in hundredths (`Range.between`).
    BetweenHundredths(i64, i64),
    /// One of these strings (`ValidString`).
    OneOf(&'static [&'static str]),
    /// One of these strings, ignoring case (`CaseInsensitiveValidString`).
    OneOfIgnoringCase(&'static [&'static str]),
    /// A possibly empty list of these strings, without duplicates (`ValidList.in`). An empty slice allows any items.
    ListOf(&'static [&'static str]),
    /// A non-empty list without duplicates (`ValidList.anyNonDuplicateValues`).
    NonEmptyList,
    /// A non-empty string (`NonEmptyString`).
    NonEmpty,
    /// A gzip level: 1 to 9, or -1 for the default.
    GzipLevel,
    /// A share group's offset reset strategy: `earliest`, `latest` or `by_duration:…`
    /// (`ShareGroupAutoOffsetResetStrategy.Validator`).
    ShareReset,
    /// `*`, or pairs of partition and broker (`ThrottledReplicaListValidator`).
    ThrottledReplicas,
}

impl Validator {
    /// Validates a value. `name` is the config name for error messages.
    ///
    /// # Errors
    /// [`ConfigError::InvalidValue`] or [`ConfigError::InvalidList`].
    pub fn check(&self, name: &str, value: &ConfigValue) -> Result<(), ConfigError> {
        let invalid = |reason: String| {
            Err(ConfigError::InvalidValue { name: name.to_owned(), value: value.to_java_text(), reason })
        };
        match self {
            Validator::Any => Ok(()),
            Validator::AtLeast(min) if is_below(value, *min) => invalid(format!("Value must be at least {min}")),
            Validator::Between(min, _) if is_below(value, *min) => invalid(format!("Value must be at least {min}")),
            Validator::Between(_, max) if is_above(value, *max) => invalid(format!("Value must be no more than {max}")),
            Validator::AtLeast(_) | Validator::Between(..) => Ok(()),
            Validator::BetweenHundredths(min, max) => {
                let bound = |hundredths: &i64| ConfigValue::Double(*hundredths as f64 / 100.0);
                match value {
                    ConfigValue::Double(number) if *number < *min as f64 / 100.0 => {
                        invalid(format!("Value must be at least {}", bound(min).to_java_text()))
                    }
                    ConfigValue::Double(number) if *number > *max as f64 / 100.0 => {
                        invalid(format!("Value must be no more than {}", bound(max).to_java_text()))
                    }
                    _ => Ok(()),
                }
            }
            Validator::OneOf(valid_values) => check_one_of(name, &config_text(value), valid_values),
            Validator::OneOfIgnoringCase(valid_values) => {
                let text = config_text(value);
                if valid_values.iter().any(|valid| valid.eq_ignore_ascii_case(&text)) {
                    return Ok(());
                }
                invalid(format!("String must be one of (case insensitive): {}", valid_values.join(", ")))
            }
            Validator::ListOf(valid_values) => check_list(name, value.list().unwrap_or_default(), valid_values),
            Validator::NonEmptyList => match value.list() {
                Some([]) => Err(ConfigError::InvalidList {
                    name: name.to_owned(),
                    reason: "must not be empty. Valid values include: any non-empty value".to_owned(),
                }),
                items => check_list(name, items.unwrap_or_default(), &[]),
            },
            Validator::NonEmpty if config_text(value).is_empty() => invalid("String must be non-empty".to_owned()),
            Validator::NonEmpty => Ok(()),
            Validator::GzipLevel => match value.number() {
                Some(-1 | 1..=9) => Ok(()),
                _ => invalid("Value must be between 1 and 9 or equal to -1".to_owned()),
            },
            Validator::ShareReset if is_share_reset(&config_text(value)) => Ok(()),
            Validator::ShareReset => invalid(format!(
                "Invalid value `{}` for configuration {name}. The value must be either 'earliest', 'latest' or of the \
                 format 'by_duration:<PnDTnHnMn.nS>'.",
                config_text(value)
            )),
            Validator::ThrottledReplicas if are_throttled_replicas(value.list().unwrap_or_default()) => Ok(()),
            Validator::ThrottledReplicas => invalid(format!(
                "{name} must be the literal '*' or a list of replicas in the following format: \
                 [partitionId]:[brokerId],[partitionId]:[brokerId],..."
            )),
        }
    }
}

fn is_below(value: &ConfigValue, min: i64) -> bool {
    match value {
        ConfigValue::Number(number) => *number < min,
        ConfigValue::Double(number) => *number < min as f64,
        _ => false,
    }
}

fn is_above(value: &ConfigValue, max: i64) -> bool {
    match value {
        ConfigValue::Number(number) => *number > max,
        ConfigValue::Double(number) => *number > max as f64,
        _ => false,
    }
}

fn config_text(value: &ConfigValue) -> String {
    value.to_config_text()
}

fn check_one_of(name: &str, text: &str, valid_values: &[&str]) -> Result<(), ConfigError> {
    if valid_values.contains(&text) {
        return Ok(());
    }
    let reason = format!("String must be one of: {}", valid_values.join(", "));
    Err(ConfigError::InvalidValue { name: name.to_owned(), value: text.to_owned(), reason })
}

fn check_list(name: &str, items: &[String], valid_values: &[&str]) -> Result<(), ConfigError> {
    let invalid = |reason: &str| ConfigError::InvalidList { name: name.to_owned(), reason: reason.to_owned() };
    let is_duplicate = |(index, item): (usize, &String)| items[..index].contains(item);
    if items.iter().enumerate().any(is_duplicate) {
        return Err(invalid("values must not be duplicated."));
    }
    for item in items {
        if item.is_empty() {
            return Err(invalid("values must not be empty."));
        }
        if !valid_values.is_empty() {
            check_one_of(name, item, valid_values)?;
        }
    }
    Ok(())
}

fn is_share_reset(text: &str) -> bool {
    let duration_ms = text.strip_prefix("by_duration:").and_then(parse_duration_ms);
    matches!(text, "earliest" | "latest") || duration_ms.is_some_and(|ms| ms >= 0)
}

fn are_throttled_replicas(items: &[String]) -> bool {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let is_pair = |item: &String| {
        item.is_empty() || item.split_once(':').is_some_and(|(left, right)| is_number(left) && is_number(right))
    };
    items.iter().all(is_pair) || items.concat() == "*"
}
