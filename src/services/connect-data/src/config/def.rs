//! A list of settings, and the values that were parsed with it.

use super::{ConfigKey, ConfigValue, Props};
use crate::error::Result;
use std::collections::BTreeMap;

/// The settings of a plugin or worker, in the order of their definition.
#[derive(Clone, Debug, Default)]
pub struct ConfigDef {
    keys: Vec<ConfigKey>,
}

/// The result of validating one setting: the `value` that the REST API reports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Validated {
    /// The setting's name.
    pub name: String,
    /// The parsed value or the default, as text. `None` if it is null or could not be parsed.
    pub value: Option<String>,
    /// The error messages.
    pub errors: Vec<String>,
}

impl ConfigDef {
    /// A definition of these settings.
    pub fn new(keys: Vec<ConfigKey>) -> ConfigDef {
        ConfigDef { keys }
    }

    /// Adds a setting.
    pub fn define(&mut self, key: ConfigKey) {
        self.keys.push(key);
    }

    /// The settings, in the order of their definition.
    pub fn keys(&self) -> &[ConfigKey] {
        &self.keys
    }

    /// The setting with this name.
    pub fn key(&self, name: &str) -> Option<&ConfigKey> {
        self.keys.iter().find(|key| key.name == name)
    }

    /// The groups, in the order of their first setting.
    pub fn groups(&self) -> Vec<&str> {
        let mut groups = Vec::new();
        for group in self.keys.iter().filter_map(|key| key.group.as_deref()) {
            if !groups.contains(&group) {
                groups.push(group);
            }
        }
        groups
    }

    /// Adds the settings of `child` with `prefix` before their names, in `group` and numbered from `first_order`.
    pub fn embed(&mut self, prefix: &str, group: &str, first_order: i32, child: &ConfigDef) {
        let groups = child.groups();
        let mut keys: Vec<&ConfigKey> = child.keys.iter().collect();
        keys.sort_by_key(|key| {
            let group = groups.iter().position(|group| key.group.as_deref() == Some(group));
            (group, key.order, !key.is_required, key.importance as u8, &key.name)
        });
        for (order, key) in (first_order..).zip(keys) {
            let mut key = key.clone();
            key.name.insert_str(0, prefix);
            key.prefix_len += prefix.len();
            key.group = Some(key.group.map_or_else(|| group.to_owned(), |inner| format!("{group}: {inner}")));
            key.order = order;
            self.keys.push(key);
        }
    }

    /// Parses and checks every defined setting. Other names in `props` are ignored.
    ///
    /// # Errors
    /// The `ConfigException` for the first invalid setting.
    pub fn parse(&self, props: &Props) -> Result<Config> {
        let mut values = BTreeMap::new();
        for key in &self.keys {
            let value = key.read(props)?.map(|value| key.without_duplicates(value));
            key.check(value.as_ref())?;
            values.extend(value.map(|value| (key.name.clone(), value)));
        }
        Ok(Config { values })
    }

    /// Checks every defined setting (`validateAll`). The result is parallel to [`ConfigDef::keys`].
    pub fn validate(&self, props: &Props) -> Vec<Validated> {
        let validate = |key: &ConfigKey| {
            let (value, error) = key.read(props).map_or_else(|error| (None, Some(error)), |value| (value, None));
            let errors = error.into_iter().chain(key.check(value.as_ref()).err());
            let errors = errors.map(|error| error.text().to_owned()).collect();
            let value = value.map(|value| match value {
                ConfigValue::Password(_) => value.to_java_text(),
                _ => value.to_config_text(),
            });
            Validated { name: key.name.clone(), value, errors }
        };
        self.keys.iter().map(validate).collect()
    }
}

/// Parsed settings, with their defaults (`AbstractConfig`).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Config {
    values: BTreeMap<String, ConfigValue>,
}

impl Config {
    /// The value of a setting, or `None` if it is null.
    pub fn get(&self, name: &str) -> Option<&ConfigValue> {
        self.values.get(name)
    }

    /// The value of a string, class or password setting, or `None` if it is null.
    pub fn string(&self, name: &str) -> Option<&str> {
        match self.get(name)? {
            ConfigValue::String(text) | ConfigValue::Password(text) => Some(text),
            _ => None,
        }
    }

    /// The value of a string setting; empty if it is null.
    pub fn text(&self, name: &str) -> &str {
        self.string(name).unwrap_or_default()
    }

    /// The value of an integer setting; 0 if it is null.
    pub fn number(&self, name: &str) -> i64 {
        self.get(name).and_then(ConfigValue::number).unwrap_or_default()
    }

    /// The value of a boolean setting; false if it is null.
    pub fn boolean(&self, name: &str) -> bool {
        self.get(name).and_then(ConfigValue::boolean).unwrap_or_default()
    }

    /// The items of a list setting; empty if it is null.
    pub fn list(&self, name: &str) -> &[String] {
        self.get(name).and_then(ConfigValue::list).unwrap_or_default()
    }
}
