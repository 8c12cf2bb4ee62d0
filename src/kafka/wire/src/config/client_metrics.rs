//! Configs of client metrics subscriptions (Kafka: `ClientMetricsConfigs`, KIP-714).
//!
//! Used to alter and describe subscriptions. `match` patterns are validated with Rust's regex syntax rather than Java's.

use super::{ConfigError, ConfigKey, ConfigType, Validator, parse_valid};
use crate::java::Pattern;

/// The settings in the order in which brokers describe them.
const KEYS: &[ConfigKey] = &[
    ConfigKey::new("interval.ms", ConfigType::Int, Some("300000"), Validator::Any, "The metrics push interval."),
    ConfigKey::new("match", ConfigType::List, Some(""), Validator::ListOf(&[]), "Client selectors, as name=regex."),
    ConfigKey::new(
        "metrics",
        ConfigType::List,
        Some(""),
        Validator::ListOf(&[]),
        "The name prefixes of the metrics to collect.",
    ),
];

/// The client attributes that a `match` pattern can select on.
const SELECTORS: [&str; 6] = [
    "client_id",
    "client_instance_id",
    "client_software_name",
    "client_software_version",
    "client_source_address",
    "client_source_port",
];

/// The valid range of `interval.ms`.
const INTERVAL_MS: std::ops::RangeInclusive<i64> = 100..=3_600_000;

/// Returns the config definitions of a client metrics subscription.
pub fn client_metrics_configs() -> &'static [ConfigKey] {
    KEYS
}

/// An error from validating a client metrics config.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ClientMetricsError {
    /// Kafka's `InvalidRequestException`.
    #[error("{0}")]
    Request(String),
    /// Kafka's `ConfigException` or `InvalidConfigurationException`.
    #[error("{0}")]
    Config(String),
}

impl From<ConfigError> for ClientMetricsError {
    fn from(error: ConfigError) -> ClientMetricsError {
        ClientMetricsError::Config(error.to_string())
    }
}

/// Validates the name and value of a client metrics config.
///
/// # Errors
/// [`ClientMetricsError`], with Kafka's message.
pub fn validate_client_metrics(name: &str, value: &str) -> Result<(), ClientMetricsError> {
    let Some(key) = KEYS.iter().find(|key| key.name == name) else {
        return Err(ClientMetricsError::Request(format!("Unknown client metrics configuration: {name}")));
    };
    let value = parse_valid(key, value)?;
    if let Some(interval) = value.number().filter(|interval| !INTERVAL_MS.contains(interval)) {
        let text = format!("Invalid value {interval} for {name}, interval must be between 100 and 3600000 (1 hour)");
        return Err(ClientMetricsError::Request(text));
    }
    let patterns = if name == "match" { value.list().unwrap_or_default() } else { &[] };
    match patterns.iter().find(|pattern| !is_valid_pattern(pattern)) {
        Some(pattern) => Err(ClientMetricsError::Config(format!("Illegal client matching pattern: {pattern}"))),
        None => Ok(()),
    }
}

/// Whether `pattern` is a valid `selector=regex` pair.
fn is_valid_pattern(pattern: &str) -> bool {
    match pattern.split_once('=') {
        Some((name, value)) => {
            SELECTORS.contains(&name.trim())
                && !value.is_empty()
                && !value.contains('=')
                && Pattern::new(value.trim()).is_ok()
        }
        None => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn validation_errors() {
        let cases = [
            ("interval.ms", "30000", ""),
            (
                "interval.ms",
                "50",
                "Invalid value 50 for interval.ms, interval must be between 100 and 3600000 (1 hour)",
            ),
            ("interval.ms", "x", "Invalid value x for configuration interval.ms: Not a number of type INT"),
            ("metrics", "org.apache.kafka.producer.,*", ""),
            ("match", "client_software_name=apache-kafka-java,client_id=a.*", ""),
            ("match", "client=a", "Illegal client matching pattern: client=a"),
            ("match", "client_id=[", "Illegal client matching pattern: client_id=["),
            ("speed", "1", "Unknown client metrics configuration: speed"),
        ];
        for (name, value, expected) in cases {
            let message = validate_client_metrics(name, value).err().map(|error| error.to_string());
            assert_eq!(message.unwrap_or_default(), expected, "{name}={value}");
        }
        for key in KEYS {
            assert_eq!(validate_client_metrics(key.name, key.default.unwrap()), Ok(()));
        }
    }
}
