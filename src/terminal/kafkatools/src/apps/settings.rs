//! Kafka client configuration for the sample applications. User settings override the application's defaults. Unknown keys
//! are rejected, except by `sample-service`, which logs a warning.

use super::app::{choice, describe_error, text};
use crate::{
    librdkafka::{self, Role},
    messages::msg,
};
use ottla_java::{
    Library, Tool,
    options::{Kind, OptionSpec, Parsed, required_arg},
    parse_properties,
};
use ottla_wire::{
    KafkaVersion,
    config::{ConfigKind, config_key},
};
use std::collections::BTreeMap;

/// `--client`.
pub(super) const CLIENT: OptionSpec = required_arg("client", Kind::String, "java|spring|librdkafka", msg!(app_client));

/// Reads `--client`. Without it, an application uses the Java client with defaults of its own.
pub(super) fn read_library(parsed: &Parsed) -> Result<Option<Library>, String> {
    let choices = [("java", Library::Java), ("spring", Library::Spring), ("librdkafka", Library::Librdkafka)];
    parsed.has("client").then(|| choice(parsed, "client", &choices)).transpose()
}

/// The properties supplied by the user.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ClientSettings(BTreeMap<String, String>);

impl ClientSettings {
    /// Reads `--config`, `--command-config`, `--property` and `--bootstrap-server`.
    ///
    /// # Errors
    /// A file is missing, a property has no `=`, or a key is unknown.
    pub(super) fn read(tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<ClientSettings, String> {
        let mut properties = BTreeMap::new();
        for path in ["config", "command-config"].into_iter().flat_map(|option| parsed.values(option)) {
            let file = tool.read_file(path).ok_or_else(|| msg!(app_no_file, path))?;
            properties.extend(parse_properties(&file));
        }
        for pair in parsed.values("property") {
            let split = pair.split_once('=');
            let (name, value) = split.ok_or_else(|| msg!(app_bad_property, pair))?;
            properties.insert(name.trim().to_owned(), value.trim().to_owned());
        }
        if parsed.has("bootstrap-server") || !properties.contains_key("bootstrap.servers") {
            properties.insert("bootstrap.servers".to_owned(), text(parsed, "bootstrap-server")?);
        }
        let is_librdkafka = read_library(parsed)? == Some(Library::Librdkafka);
        match properties.keys().find(|name| !is_librdkafka && !is_known(name)) {
            Some(name) => Err(msg!(app_unknown_property, name)),
            None => Ok(ClientSettings(properties)),
        }
    }

    /// The settings in a file, and its keys that no client has.
    pub(super) fn from_properties(mut properties: BTreeMap<String, String>) -> (ClientSettings, Vec<String>) {
        properties.entry("bootstrap.servers".to_owned()).or_insert_with(|| "localhost:9092".to_owned());
        let unknown = properties.keys().filter(|name| !is_known(name)).cloned().collect();
        (ClientSettings(properties), unknown)
    }

    /// One client's configuration: user settings over the defaults in `defaults`. With `group.protocol=consumer`, the default
    /// `session.timeout.ms` is omitted, because the broker controls it and the client rejects it.
    pub(super) fn for_client(&self, kind: ConfigKind, defaults: &[(&str, &str)]) -> BTreeMap<String, String> {
        let prefix = if kind == ConfigKind::Producer { "producer." } else { "consumer." };
        let shared = self.0.iter().filter(|(name, _)| config_key(KafkaVersion::V4_3, kind, name).is_some());
        let mut config: BTreeMap<String, String> = shared.map(|(name, value)| (name.clone(), value.clone())).collect();
        let prefixed = self.0.iter().filter_map(|(name, value)| Some((name.strip_prefix(prefix)?, value)));
        config.extend(prefixed.map(|(name, value)| (name.to_owned(), value.clone())));
        let uses_consumer_protocol =
            config.get("group.protocol").is_some_and(|protocol| protocol.eq_ignore_ascii_case("consumer"));
        for (name, value) in
            defaults.iter().filter(|(name, _)| !uses_consumer_protocol || *name != "session.timeout.ms")
        {
            config.entry((*name).to_owned()).or_insert_with(|| (*value).to_owned());
        }
        config
    }

    /// A setting of the consumer, as the user gave it.
    pub(super) fn of_consumer(&self, name: &str) -> Option<&str> {
        self.0.get(&format!("consumer.{name}")).or_else(|| self.0.get(name)).map(String::as_str)
    }

    /// One client's configuration with librdkafka's names. `fixed` overrides the user's settings.
    ///
    /// # Errors
    /// librdkafka's message about a property.
    pub(super) fn for_librdkafka(&self, role: Role, fixed: &[(&str, &str)]) -> Result<librdkafka::Config, String> {
        let mut config = librdkafka::Config::new(role);
        let pairs = self.0.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let shared = pairs.clone().filter(|(name, _)| !name.starts_with("producer.") && !name.starts_with("consumer."));
        let own = pairs.filter_map(|(name, value)| Some((name.strip_prefix(role.name())?.strip_prefix('.')?, value)));
        let set = shared.chain(own).chain(fixed.iter().copied()).try_for_each(|(name, value)| config.set(name, value));
        set.and_then(|()| config.check()).map_err(|error| error.to_string().trim_end().to_owned())?;
        if config.settings().is_secured() {
            return Err(msg!(app_librdkafka_security).to_owned());
        }
        Ok(config)
    }

    /// The admin client's configuration: the producer's bootstrap and security settings.
    pub(super) fn for_admin(&self) -> BTreeMap<String, String> {
        let mut config = self.for_client(ConfigKind::Producer, &[]);
        config.retain(|name, _| {
            ["bootstrap.", "security.", "sasl.", "ssl."].iter().any(|prefix| name.starts_with(prefix))
        });
        config
    }
}

fn is_known(name: &str) -> bool {
    let has = |kind, name: &str| config_key(KafkaVersion::V4_3, kind, name).is_some();
    match (name.strip_prefix("consumer."), name.strip_prefix("producer.")) {
        (Some(name), _) => has(ConfigKind::Consumer, name),
        (_, Some(name)) => has(ConfigKind::Producer, name),
        _ => has(ConfigKind::Consumer, name) || has(ConfigKind::Producer, name),
    }
}

/// Formats a client configuration error.
pub(super) fn describe_config_error(error: ottla_client::JavaError) -> String {
    describe_error(&error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn properties_are_filtered_by_client_type() {
        let pairs = [
            ("bootstrap.servers", "a:1"),
            ("session.timeout.ms", "7000"),
            ("producer.client.id", "p"),
            ("client.id", "both"),
        ];
        let settings = ClientSettings(pairs.iter().map(|(k, v)| ((*k).into(), (*v).into())).collect());
        let consumer = settings.for_client(ConfigKind::Consumer, &[("session.timeout.ms", "6000"), ("group.id", "g")]);
        let text =
            |map: &BTreeMap<String, String>| map.iter().map(|(k, v)| format!("{k}={v}")).collect::<Vec<_>>().join(" ");
        assert_eq!(text(&consumer), "bootstrap.servers=a:1 client.id=both group.id=g session.timeout.ms=7000");
        assert_eq!(text(&settings.for_client(ConfigKind::Producer, &[])), "bootstrap.servers=a:1 client.id=p");
        assert!(is_known("consumer.group.id") && !is_known("producer.group.id") && !is_known("sesion.timeout.ms"));
    }
}
