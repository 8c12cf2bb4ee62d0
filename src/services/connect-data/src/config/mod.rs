//! Kafka's `ConfigDef`: the settings of a plugin, their parsing, and what the REST API reports about them.

mod def;
mod key;
mod validator;

pub use def::{Config, ConfigDef, Validated};
pub use key::{ConfigKey, Width};
pub use ottla_wire::config::{ConfigType, ConfigValue, Importance};
pub use validator::Validator;

use ottla_client::JavaError;
use std::{collections::BTreeMap, fmt::Display};

/// Settings as they were given.
pub type Props = BTreeMap<String, String>;

/// The settings that start with `prefix`, without it (`originalsWithPrefix`).
pub fn with_prefix(props: &Props, prefix: &str) -> Props {
    let stripped = props.iter().filter_map(|(name, value)| Some((name.strip_prefix(prefix)?, value)));
    stripped.filter(|(name, _)| !name.is_empty()).map(|(name, value)| (name.to_owned(), value.clone())).collect()
}

/// `new ConfigException(name, value, reason)`.
pub fn invalid_value(name: &str, value: impl Display, reason: impl Display) -> JavaError {
    JavaError::config(format!("Invalid value {value} for configuration {name}: {reason}"))
}
