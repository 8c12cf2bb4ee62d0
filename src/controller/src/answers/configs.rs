//! Settings with their sources (`ConfigHelper.describeConfigs`). Serves admin clients; invariant: a value is the strongest of
//! topic, broker, cluster default, static file and built-in default, and its synonyms are all that were passed over.

use super::Loggers;
use crate::image::{ConfigResource, MetadataImage};
use ottla_wire::{
    ErrorCode, KafkaVersion, StrBytes,
    config::{
        ConfigKey, ConfigKind, ConfigType, GroupConfigKey, UpdateMode, broker_synonyms, client_metrics_configs,
        config_key_in, config_keys_in, group_configs, parse,
    },
    java::{order_by_hash, string_hash},
    messages::{
        DescribeConfigsRequest, DescribeConfigsResponse,
        describe_configs_request::DescribeConfigsResource,
        describe_configs_response::{DescribeConfigsResourceResult, DescribeConfigsResult, DescribeConfigsSynonym},
    },
    str_bytes, topic_name_fault,
};
use std::collections::{BTreeMap, BTreeSet};

const DYNAMIC_TOPIC: i8 = 1;
const DYNAMIC_BROKER: i8 = 2;
const DYNAMIC_DEFAULT_BROKER: i8 = 3;
const STATIC_BROKER: i8 = 4;
const DEFAULT: i8 = 5;
const BROKER_LOGGER: i8 = 6;
const CLIENT_METRICS: i8 = 7;
const GROUP: i8 = 8;

/// Topics, brokers, loggers, client metrics, groups.
const KNOWN_TYPES: [i8; 5] = [2, 4, 8, 16, 32];

/// Settings of topics that share a place in Java's hash table with others, in the order in which Kafka defines them (`LogConfig`).
const DEFINED_FIRST: [&str; 7] = [
    "segment.bytes",
    "flush.messages",
    "retention.bytes",
    "retention.ms",
    "index.interval.bytes",
    "max.compaction.lag.ms",
    "min.cleanable.dirty.ratio",
];

/// A setting under one of its names, and where the value comes from.
type Layer = (String, String, i8);

/// A server that tells its settings, and those of topics and groups as it sees them.
#[derive(Clone, Debug)]
pub struct NodeConfigs<'a> {
    /// Its `node.id`.
    pub node_id: i32,
    /// All that its `server.properties` says.
    pub given: BTreeMap<String, String>,
    /// What was changed since.
    pub image: &'a MetadataImage,
    /// Its loggers.
    pub loggers: &'a Loggers,
}

impl NodeConfigs<'_> {
    /// The answer to `DescribeConfigs`.
    pub fn describe(&self, request: &DescribeConfigsRequest) -> DescribeConfigsResponse {
        self.describe_in(KafkaVersion::default(), request)
    }

    /// The same with the settings of a version.
    pub fn describe_in(&self, version: KafkaVersion, request: &DescribeConfigsRequest) -> DescribeConfigsResponse {
        DescribeContext { node: self, version }.answer(request)
    }
}

struct DescribeContext<'a> {
    node: &'a NodeConfigs<'a>,
    version: KafkaVersion,
}

impl DescribeContext<'_> {
    fn answer(&self, request: &DescribeConfigsRequest) -> DescribeConfigsResponse {
        // One resource of a kind that nobody knows spoils them all.
        if request.resources.iter().any(|r| !KNOWN_TYPES.contains(&r.resource_type)) {
            return refused(request, ErrorCode::InvalidRequest);
        }
        let result = |r: &DescribeConfigsResource| {
            let row = DescribeConfigsResult::default()
                .with_resource_type(r.resource_type)
                .with_resource_name(r.resource_name.clone());
            match self.described(r) {
                Ok(mut configs) => {
                    if let Some(asked) = r.configuration_keys.as_ref().filter(|asked| !asked.is_empty()) {
                        configs.retain(|config| asked.contains(&config.name));
                    }
                    for config in &mut configs {
                        if !request.include_synonyms {
                            config.synonyms.clear();
                        }
                        if !request.include_documentation && config.config_source != BROKER_LOGGER {
                            config.documentation = None;
                        }
                    }
                    row.with_configs(configs)
                }
                Err((error, text)) => row.with_error_code(error.code()).with_error_message(Some(str_bytes(&text))),
            }
        };
        DescribeConfigsResponse::default().with_results(request.resources.iter().map(result).collect())
    }

    fn described(
        &self,
        r: &DescribeConfigsResource,
    ) -> Result<Vec<DescribeConfigsResourceResult>, (ErrorCode, String)> {
        let refused = |text: &str| Err((ErrorCode::InvalidRequest, text.to_owned()));
        match ConfigResource::from_parts(r.resource_type, &r.resource_name) {
            ConfigResource::Topic(name) if topic_name_fault(&name).is_some() => {
                Err((ErrorCode::InvalidTopicException, topic_name_fault(&name).unwrap_or_default()))
            }
            // Kafka's broker says no more than the code.
            ConfigResource::Topic(name) if self.node.image.topic(&name).is_none() => {
                Err((ErrorCode::UnknownTopicOrPartition, String::new()))
            }
            ConfigResource::Topic(name) => {
                let mut keys: Vec<&ConfigKey> = config_keys_in(self.version, ConfigKind::Topic).collect();
                keys.sort_by_key(|key| DEFINED_FIRST.iter().position(|name| *name == key.name).unwrap_or(usize::MAX));
                let configs = keys.into_iter().map(|key| self.topic_config(&name, key));
                // The one without a default is internal.
                Ok(hashed(
                    Some((self.version, ConfigKind::Topic)),
                    configs.filter(|config| config.value.is_some()).collect(),
                ))
            }
            ConfigResource::Broker(id) if id != self.node.node_id => {
                let me = self.node.node_id;
                refused(&format!("Unexpected broker id, expected {me} or empty string, but received {id}"))
            }
            ConfigResource::Broker(_) => Ok(hashed(Some((self.version, ConfigKind::Broker)), self.broker_configs())),
            ConfigResource::DefaultBroker => Ok(hashed(None, self.default_configs())),
            ConfigResource::Other(32, name) if name.is_empty() => refused("Group name must not be empty"),
            ConfigResource::Other(32, name) => {
                Ok(hashed(None, group_configs().iter().map(|config| self.group_config(&name, config)).collect()))
            }
            ConfigResource::Other(16, name) if name.is_empty() => {
                refused("Client metrics subscription name must not be empty")
            }
            resource @ ConfigResource::Other(16, _) => {
                Ok(client_metrics_configs().iter().map(|key| self.client_metrics_config(&resource, key)).collect())
            }
            ConfigResource::Other(4, name) => refused(&format!("Broker id must be an integer, but it is: {name}")),
            ConfigResource::Other(8, name) => match name.parse::<i32>() {
                Ok(id) if id == self.node.node_id => Ok(self.node.loggers.levels().map(logger).collect()),
                Ok(_) => {
                    let me = self.node.node_id;
                    refused(&format!("Unexpected broker id, expected {me} but received {name}"))
                }
                Err(_) if name.is_empty() => refused("Broker id must not be empty"),
                Err(_) => refused(&format!("Broker id must be an integer, but it is: {name}")),
            },
            ConfigResource::Other(other, _) => refused(&format!("Unsupported resource type: {other}")),
        }
    }

    /// The value of a setting of this broker under exactly this name.
    fn effective(&self, name: &str) -> Option<String> {
        let strongest = self.layers_of(&[name]).into_iter().next();
        strongest.map(|(_, value, _)| value)
    }

    /// All layers of some names: changed at this broker, changed for all, given at the start, built in.
    fn layers_of(&self, names: &[&str]) -> Vec<Layer> {
        let own = ConfigResource::Broker(self.node.node_id);
        let changed = |resource: &ConfigResource, name: &str| self.node.image.config(resource, name).map(str::to_owned);
        let default = |name: &str| config_key_in(self.version, ConfigKind::Broker, name)?.default.map(str::to_owned);
        let value = |name: &str, source: i8| match source {
            DYNAMIC_BROKER => changed(&own, name),
            DYNAMIC_DEFAULT_BROKER => changed(&ConfigResource::DefaultBroker, name),
            STATIC_BROKER => self.node.given.get(name).cloned(),
            _ => default(name),
        };
        let sources = [DYNAMIC_BROKER, DYNAMIC_DEFAULT_BROKER, STATIC_BROKER, DEFAULT];
        let layer = |source: i8| {
            let found = move |name: &&str| Some(((*name).to_owned(), value(name, source)?, source));
            names.iter().filter_map(found)
        };
        sources.into_iter().flat_map(layer).collect()
    }

    /// The layers that a description lists: those before the first of this very name are left out.
    fn synonyms(&self, name: &str) -> Vec<Layer> {
        let names = broker_synonyms(name);
        let all = self.layers_of(if names.is_empty() { std::slice::from_ref(&name) } else { names });
        all.into_iter().skip_while(|(other, ..)| other != name).collect()
    }

    fn topic_config(&self, topic: &str, key: &ConfigKey) -> DescribeConfigsResourceResult {
        let mut layers = key.synonym().map(|name| self.synonyms(name)).unwrap_or_default();
        let own = self.node.image.config(&ConfigResource::Topic(topic.to_owned()), key.name).map(|own| read(key, own));
        let of_broker = || {
            let set = key.synonyms.iter().find_map(|s| self.effective(s.name).map(|value| s.convert(&value)));
            set.map(|value| read(key, &value)).or_else(|| key.default.map(str::to_owned))
        };
        let value = own.clone().or_else(of_broker);
        if let Some(own) = own {
            layers.insert(0, (key.name.to_owned(), own, DYNAMIC_TOPIC));
        }
        described(key, value, layers)
    }

    fn group_config(&self, group: &str, config: &GroupConfigKey) -> DescribeConfigsResourceResult {
        let GroupConfigKey { key, broker, .. } = config;
        let own =
            self.node.image.config(&ConfigResource::Other(32, group.to_owned()), key.name).map(|own| read(key, own));
        let built_in = || key.default.map(|value| (key.name.to_owned(), value.to_owned(), DEFAULT));
        let mut layers = match broker {
            Some(name) => self.synonyms(name),
            None => built_in().into_iter().collect(),
        };
        if let Some(own) = own {
            layers.insert(0, (key.name.to_owned(), own, GROUP));
        }
        let value = layers.first().map(|(_, value, _)| read(key, value));
        described(key, value, layers)
    }

    /// A setting of a subscription to clients' metrics.
    fn client_metrics_config(&self, resource: &ConfigResource, key: &ConfigKey) -> DescribeConfigsResourceResult {
        let layer = |source| move |value: &str| (key.name.to_owned(), value.to_owned(), source);
        let layers: Vec<Layer> =
            self.node.image.config(resource, key.name).map(layer(CLIENT_METRICS)).into_iter().collect();
        let value = layers.first().map(|(_, value, _)| value.clone());
        described(key, value.or_else(|| key.default.map(str::to_owned)), layers)
    }

    /// What was changed for all brokers.
    fn default_configs(&self) -> Vec<DescribeConfigsResourceResult> {
        let changed = self.node.image.configs(&ConfigResource::DefaultBroker).into_iter().flatten();
        let config = |(name, value): (&String, &String)| {
            broker_config(
                self.version,
                name,
                Some(value.clone()),
                vec![(name.clone(), value.clone(), DYNAMIC_DEFAULT_BROKER)],
            )
        };
        changed.map(config).collect()
    }

    /// All settings of this broker: those that are known, and what else was given.
    fn broker_configs(&self) -> Vec<DescribeConfigsResourceResult> {
        let shown = config_keys_in(self.version, ConfigKind::Broker).filter(|key| !key.is_internal).map(|key| key.name);
        let mut names: BTreeSet<&str> = shown.collect();
        names.extend(self.node.given.keys().map(String::as_str));
        for resource in [ConfigResource::Broker(self.node.node_id), ConfigResource::DefaultBroker] {
            names.extend(self.node.image.configs(&resource).into_iter().flatten().map(|(name, _)| name.as_str()));
        }
        let value = |name: &str| {
            let value = self.effective(name)?;
            Some(
                config_key_in(self.version, ConfigKind::Broker, name)
                    .map_or_else(|| value.clone(), |key| read(key, &value)),
            )
        };
        let config = |name| broker_config(self.version, name, value(name), self.synonyms(name));
        names.into_iter().map(config).collect()
    }
}

/// What was given and is internal, or not known at all, and then all else: each in the order of Java's hash table of settings.
fn hashed(
    kind: Option<(KafkaVersion, ConfigKind)>,
    configs: Vec<DescribeConfigsResourceResult>,
) -> Vec<DescribeConfigsResourceResult> {
    let is_known = |config: &DescribeConfigsResourceResult| {
        kind.is_none_or(|(version, kind)| {
            config_key_in(version, kind, &config.name).is_some_and(|key| !key.is_internal)
        })
    };
    let (mut known, mut others): (Vec<_>, Vec<_>) = configs.into_iter().partition(is_known);
    for configs in [&mut known, &mut others] {
        order_by_hash(configs, |config| string_hash(&config.name), 16);
    }
    others.extend(known);
    others
}

/// A logger with its level.
fn logger((name, level): (&str, &str)) -> DescribeConfigsResourceResult {
    row(name, Some(level.to_owned()), BROKER_LOGGER).with_documentation(Some(StrBytes::default()))
}

/// An answer that is nothing but an error (`DescribeConfigsRequest.getErrorResponse`).
fn refused(request: &DescribeConfigsRequest, error: ErrorCode) -> DescribeConfigsResponse {
    let row = |r: &DescribeConfigsResource| {
        DescribeConfigsResult::default()
            .with_error_code(error.code())
            .with_error_message(Some(str_bytes(error.message())))
            .with_resource_type(r.resource_type)
            .with_resource_name(r.resource_name.clone())
    };
    DescribeConfigsResponse::default().with_results(request.resources.iter().map(row).collect())
}

/// A value as a broker that has read it writes it again: without needless blanks, numbers as Java shows them (`ConfigDef.convertToString`).
fn read(key: &ConfigKey, value: &str) -> String {
    parse(key, value).map_or_else(|_| value.to_owned(), |value| value.to_config_text())
}

/// Settings of brokers that can only be changed while they run, and are listed only then (`QuotaConfig.brokerQuotaConfigs`).
const THROTTLES: [&str; 3] = [
    "follower.replication.throttled.rate",
    "leader.replication.throttled.rate",
    "replica.alter.log.dirs.io.max.bytes.per.second",
];

/// One of a broker's settings. What is not known might be a secret (`KafkaConfig.maybeSensitive`).
fn broker_config(
    version: KafkaVersion,
    name: &str,
    value: Option<String>,
    layers: Vec<Layer>,
) -> DescribeConfigsResourceResult {
    match config_key_in(version, ConfigKind::Broker, name) {
        Some(key) => described(key, value, layers).with_read_only(key.update == UpdateMode::ReadOnly),
        None if THROTTLES.contains(&name) => {
            with_layers(row(name, value, DEFAULT), layers).with_config_type(type_id(ConfigType::Long))
        }
        None => hidden(with_layers(row(name, value, DEFAULT), layers)).with_read_only(true),
    }
}

fn described(key: &ConfigKey, value: Option<String>, layers: Vec<Layer>) -> DescribeConfigsResourceResult {
    let row = row(key.name, value, DEFAULT)
        .with_config_type(type_id(key.ty))
        .with_documentation(Some(StrBytes::from_static_str(key.doc)));
    let row = with_layers(row, layers);
    if key.ty == ConfigType::Password { hidden(row) } else { row }
}

fn row(name: &str, value: Option<String>, source: i8) -> DescribeConfigsResourceResult {
    DescribeConfigsResourceResult::default()
        .with_name(str_bytes(name))
        .with_value(value.map(StrBytes::from_string))
        .with_config_source(source)
        .with_documentation(None)
}

fn with_layers(row: DescribeConfigsResourceResult, layers: Vec<Layer>) -> DescribeConfigsResourceResult {
    let source = layers.first().map_or(DEFAULT, |(_, _, source)| *source);
    let synonym = |(name, value, source): Layer| {
        DescribeConfigsSynonym::default()
            .with_name(StrBytes::from_string(name))
            .with_value(Some(StrBytes::from_string(value)))
            .with_source(source)
    };
    row.with_config_source(source).with_synonyms(layers.into_iter().map(synonym).collect())
}

fn hidden(row: DescribeConfigsResourceResult) -> DescribeConfigsResourceResult {
    let synonyms = row.synonyms.iter().map(|synonym| synonym.clone().with_value(None)).collect();
    row.with_is_sensitive(true).with_value(None).with_synonyms(synonyms)
}

/// `DescribeConfigsResponse.ConfigType`.
fn type_id(ty: ConfigType) -> i8 {
    match ty {
        ConfigType::Boolean => 1,
        ConfigType::String => 2,
        ConfigType::Int => 3,
        ConfigType::Short => 4,
        ConfigType::Long => 5,
        ConfigType::Double => 6,
        ConfigType::List => 7,
        ConfigType::Class => 8,
        ConfigType::Password => 9,
    }
}
