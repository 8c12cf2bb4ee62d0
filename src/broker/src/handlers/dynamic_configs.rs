//! Validates dynamic broker configuration (`DynamicBrokerConfig.validate`). Any accepted value is also valid at startup.

use crate::{BrokerConfig, node::Broker};
use ottla_controller::image::ConfigResource;
use ottla_wire::{
    KafkaVersion,
    config::{ConfigKind, ConfigType, UpdateMode, config_key_in, validate},
    java::hash_map_order,
};
use std::collections::BTreeMap;

type Settings = BTreeMap<String, String>;

/// Thread counts that one dynamic update may at most double or halve.
const THREADS: [&str; 5] = [
    "background.threads",
    "num.io.threads",
    "num.network.threads",
    "num.recovery.threads.per.data.dir",
    "num.replica.fetchers",
];
const CLEANER_THREADS: &str = "log.cleaner.threads";
const CLEANER_BUFFER: &str = "log.cleaner.dedupe.buffer.size";

impl Broker {
    /// Validates the full set of dynamic settings for this broker or for the cluster default.
    pub(super) fn check_dynamic(&self, all: &Settings, target: &ConfigResource) -> Result<(), String> {
        check_each(self.config.version, all, *target != ConfigResource::DefaultBroker)?;
        let new_value =
            |name: &str| self.new_value(all, target, name).and_then(|value| value.trim().parse::<i64>().ok());
        let (threads, buffer) =
            (new_value(CLEANER_THREADS).unwrap_or(1), new_value(CLEANER_BUFFER).unwrap_or(i64::MAX));
        if buffer.checked_div(threads).ok_or("/ by zero")? <= 1 << 20 {
            return Err(format!("requirement failed: {CLEANER_BUFFER} must be at least 1MB per cleaner thread."));
        }
        let fault = self.thread_count_error(all, &new_value);
        fault.map_or(Ok(()), |fault| {
            Err(format!(
                "Invalid value org.apache.kafka.common.config.ConfigException: {fault} for configuration Invalid dynamic \
                 configuration"
            ))
        })
    }

    /// A setting's value after the change. The order of precedence is per-broker, cluster default, then static.
    fn new_value<'a>(&'a self, all: &'a Settings, target: &ConfigResource, name: &str) -> Option<&'a str> {
        let own = ConfigResource::Broker(self.config.node_id);
        let layer = |resource: &ConfigResource| match resource == target {
            true => all.get(name).map(String::as_str),
            false => self.image.config(resource, name),
        };
        layer(&own).or_else(|| layer(&ConfigResource::DefaultBroker)).or_else(|| self.config.setting(name))
    }

    /// Returns an error message if a thread count change is invalid.
    fn thread_count_error(&self, all: &Settings, new_value: &dyn Fn(&str) -> Option<i64>) -> Option<String> {
        let now = |name: &str| self.broker_setting(name).and_then(|now| now.trim().parse::<i64>().ok());
        let pools = THREADS.iter().filter(|name| all.contains_key(**name));
        let fault = pools.filter_map(|name| {
            let (now, new) = (now(name)?, new_value(name)?);
            let wrong = match new {
                _ if new == now => return None,
                ..=0 => "value should be at least 1".to_owned(),
                _ if new < now / 2 => format!("value should be at least half the current value {now}"),
                _ if new > now * 2 => format!("value should not be greater than double the current value {now}"),
                _ => return None,
            };
            Some(format!("Dynamic thread count update validation failed for {name}={new}, {wrong}"))
        });
        let cleaners = || match (new_value(CLEANER_THREADS)?, now(CLEANER_THREADS)?) {
            (..1, _) => Some("Log cleaner threads should be at least 1".to_owned()),
            (new, now) if new < now / 2 => {
                Some(format!("Log cleaner threads cannot be reduced to less than half the current value {now}"))
            }
            (new, now) if new > now * 2 => {
                Some(format!("Log cleaner threads cannot be increased to more than double the current value {now}"))
            }
            _ => None,
        };
        fault.into_iter().next().or_else(cleaners)
    }

    /// The effective value of a broker setting: dynamic, static or default.
    pub(crate) fn broker_setting(&self, name: &str) -> Option<&str> {
        let own = ConfigResource::Broker(self.config.node_id);
        let changed = self.image.config(&own, name).or_else(|| self.image.config(&ConfigResource::DefaultBroker, name));
        let given = || self.config.settings.get(name).map(String::as_str);
        changed.or_else(given).or_else(|| BrokerConfig::default_of(name))
    }
}

fn check_each(version: KafkaVersion, all: &Settings, per_broker: bool) -> Result<(), String> {
    let mode = |name: &str| config_key_in(version, ConfigKind::Broker, name).map(|key| key.update);
    let refuse = |why: &str, wrong: &dyn Fn(&str) -> bool| {
        let names = hash_map_order(all.keys().map(String::as_str).filter(|name| wrong(name)));
        // ZooKeeper-era brokers print Scala sets.
        let (open, close) = if version.has_zookeeper() { ("Set(", ")") } else { ("[", "]") };
        if names.is_empty() { Ok(()) } else { Err(format!("{why}: {open}{}{close}", names.join(", "))) }
    };
    refuse("Cannot update these configs dynamically", &|name| mode(name) == Some(UpdateMode::ReadOnly))?;
    refuse("These security configs can be dynamically updated only per-listener using the listener prefix", &|name| {
        is_store(name) && mode(name).is_some()
    })?;
    for (name, value) in all {
        if let Some(key) = config_key_in(version, ConfigKind::Broker, name).filter(|key| key.ty != ConfigType::Password)
        {
            validate(key, value).map_err(|error| error.to_string())?;
        }
    }
    if per_broker {
        return Ok(());
    }
    refuse("Cannot update these configs at default cluster level, broker id must be specified", &|name| {
        mode(name) == Some(UpdateMode::PerBroker)
    })
}

/// Key and trust stores: each listener has its own (`DynamicSecurityConfigs`).
fn is_store(name: &str) -> bool {
    ["ssl.keystore.", "ssl.truststore.", "ssl.key.password"].iter().any(|prefix| name.starts_with(prefix))
}
