//! A client's configuration, with librdkafka's names, defaults and errors.

use super::{
    GLOBAL, LINGER_CONFLICT, NEWER, Property, Release, SESSION_TIMEOUT_CONFLICT, Settings, Side, TOPIC, find, support,
};
use std::collections::BTreeMap;

/// The kind of client. To librdkafka, an admin client is a producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// A producer.
    Producer,
    /// A consumer.
    Consumer,
    /// An admin client.
    Admin,
}

impl Role {
    /// The name in log lines and errors.
    pub fn name(self) -> &'static str {
        if self == Role::Consumer { "consumer" } else { "producer" }
    }

    /// Whether this kind of client reads a property.
    pub fn uses(self, property: &Property) -> bool {
        property.side != if self == Role::Consumer { Side::Producer } else { Side::Consumer }
    }
}

/// Why a configuration cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConfigError {
    /// librdkafka rejects it, with this message.
    #[error("{0}")]
    Invalid(String),
    /// The lab cannot honor it.
    #[error("{0}")]
    Unsupported(String),
}

/// A client's properties, which are looked up by any of their names.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) role: Role,
    pub(super) settings: Settings,
    /// The properties of [`NEWER`] that were set.
    newer: BTreeMap<&'static str, String>,
    /// The properties that the program named, including empty ones and those of the other kind of client.
    pub(super) named: Vec<&'static Property>,
}

/// Finds a property by any of its names.
pub fn property(name: &str) -> Option<&'static Property> {
    find(NEWER, name).or_else(|| find(GLOBAL, name)).or_else(|| find(TOPIC, name.trim_start_matches("topic.")))
}

impl Config {
    /// A configuration that has only defaults.
    pub fn new(role: Role) -> Config {
        Config { role, settings: Settings::default(), newer: BTreeMap::new(), named: Vec::new() }
    }

    /// Checks the properties together.
    ///
    /// # Errors
    /// They conflict, or the lab cannot honor one.
    pub fn check(&self) -> Result<(), ConfigError> {
        if let Some(conflict) = self.conflict() {
            return Err(ConfigError::Invalid(format!("Failed to create {}: {conflict}", self.role.name())));
        }
        let check =
            |property: &&Property| self.explicit_value(property).map_or(Ok(()), |it| support::check(property, it));
        self.named.iter().try_for_each(check)
    }

    /// Sets a property.
    ///
    /// # Errors
    /// Its name is unknown, or its value is invalid.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), ConfigError> {
        let property = property(name).ok_or_else(|| ConfigError::Invalid(support::unknown(name)))?;
        let normalized = property.take(value).map_err(ConfigError::Invalid)?;
        self.named.push(property);
        if !self.role.uses(property) {
            return Ok(());
        }
        let result = if find(NEWER, name).is_some() {
            self.newer.insert(property.name, normalized);
            Ok(())
        } else if find(GLOBAL, name).is_some() {
            self.settings.set(name, value)
        } else {
            self.settings.read(&format!("{name}={value}"))
        };
        result.map_err(|text| ConfigError::Invalid(text.trim_start_matches("% ERROR: ").to_owned()))
    }

    /// Why librdkafka rejects this combination of properties.
    fn conflict(&self) -> Option<String> {
        // The package's own build has no Kerberos.
        if self.settings.protocol().starts_with("sasl_") && self.text("sasl.mechanisms") == Some("GSSAPI") {
            let text = "No provider for SASL mechanism GSSAPI: recompile librdkafka with libsasl2 or openssl support. Current \
                        build options: PLAIN SASL_SCRAM OAUTHBEARER";
            return Some(text.to_owned());
        }
        if self.role == Role::Consumer {
            // Under KIP-848, the broker sets the session timeout.
            let is_classic = self.text("group.protocol") != Some("consumer");
            return self
                .settings
                .refusal(true, Release::Python)
                .filter(|text| is_classic || text != SESSION_TIMEOUT_CONFLICT);
        }
        // librdkafka shortens the default `linger.ms` to fit `message.timeout.ms`.
        let topic_conflict =
            self.settings.topic_refusal().filter(|text| self.is_set("linger.ms") || *text != LINGER_CONFLICT);
        self.settings.refusal(false, Release::Python).or(topic_conflict.map(str::to_owned))
    }

    /// The kind of client.
    pub fn role(&self) -> Role {
        self.role
    }

    pub(super) fn explicit_value(&self, property: &Property) -> Option<&str> {
        let newer = self.newer.get(property.name).map(String::as_str).filter(|value| !value.is_empty());
        newer.or_else(|| self.settings.value(property.name))
    }

    /// Whether the program set a property.
    pub fn is_set(&self, name: &str) -> bool {
        property(name).and_then(|property| self.explicit_value(property)).is_some()
    }

    /// A property's value or default, as librdkafka normalizes it; `None` if that is empty.
    pub fn text(&self, name: &str) -> Option<&str> {
        let property = property(name)?;
        self.explicit_value(property).or(property.default).filter(|value| !value.is_empty())
    }

    /// A numeric property, without its fraction.
    pub fn number(&self, name: &str) -> i64 {
        self.text(name).and_then(|text| text.split('.').next()?.parse().ok()).unwrap_or(0)
    }

    /// A numeric property that cannot be negative, such as a duration or a size.
    pub fn unsigned(&self, name: &str) -> u64 {
        u64::try_from(self.number(name)).unwrap_or(0)
    }

    /// A boolean property.
    pub fn flag(&self, name: &str) -> bool {
        self.text(name) == Some("true")
    }

    /// The properties that kcat has too.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// `allow.auto.create.topics`, whose default is true only for producers.
    pub fn creates_topics(&self) -> bool {
        if self.is_set("allow.auto.create.topics") {
            self.flag("allow.auto.create.topics")
        } else {
            self.role != Role::Consumer
        }
    }

    /// The configuration of Ottla's client, with Java's names: the properties of connections, and those that kcat translates.
    pub fn client_settings(&self, servers: &str) -> BTreeMap<String, String> {
        let mut settings = self.settings.client(servers, &[]);
        for name in support::SAME_IN_JAVA {
            settings.extend(self.text(name).map(|value| ((*name).to_owned(), value.to_owned())));
        }
        let idle_ms = Some(self.number("connections.max.idle.ms")).filter(|ms| *ms > 0).unwrap_or(-1);
        settings.insert("connections.max.idle.ms".to_owned(), idle_ms.to_string());
        settings
    }
}
