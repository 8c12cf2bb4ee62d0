//! Dynamic configs in the metadata image. Only overrides are stored, not defaults.

use ottla_collections::OrderedMap;
use std::collections::BTreeMap;

/// The resource that a config applies to (`ConfigResource`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConfigResource {
    /// A topic.
    Topic(String),
    /// The broker with this ID.
    Broker(i32),
    /// The cluster-wide default of all brokers.
    DefaultBroker,
    /// Any other resource as (type ID, name), such as a group (32) or a client metrics subscription (16).
    Other(i8, String),
}

impl ConfigResource {
    /// Creates a resource from its type ID (2 topic, 4 broker) and name. An empty broker name means the cluster-wide default,
    /// and any other non-numeric one becomes [`ConfigResource::Other`].
    pub fn from_parts(resource_type: i8, name: &str) -> ConfigResource {
        match (resource_type, name.parse()) {
            (2, _) => ConfigResource::Topic(name.to_owned()),
            (4, _) if name.is_empty() => ConfigResource::DefaultBroker,
            (4, Ok(id)) => ConfigResource::Broker(id),
            _ => ConfigResource::Other(resource_type, name.to_owned()),
        }
    }

    /// The resource type ID used in requests and records.
    pub fn resource_type(&self) -> i8 {
        match self {
            ConfigResource::Topic(_) => 2,
            ConfigResource::Broker(_) | ConfigResource::DefaultBroker => 4,
            ConfigResource::Other(resource_type, _) => *resource_type,
        }
    }

    /// The resource name used in requests and records.
    pub fn name(&self) -> String {
        match self {
            ConfigResource::Topic(name) | ConfigResource::Other(_, name) => name.clone(),
            ConfigResource::Broker(id) => id.to_string(),
            ConfigResource::DefaultBroker => String::new(),
        }
    }
}

/// The source of a dynamic config, highest precedence first (`DescribeConfigsResponse.ConfigSource`). Each broker resolves
/// static configs and defaults itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConfigSource {
    /// A topic override (`DYNAMIC_TOPIC_CONFIG`, 1).
    DynamicTopic,
    /// A per-broker override (`DYNAMIC_BROKER_CONFIG`, 2).
    DynamicBroker,
    /// A cluster-wide default (`DYNAMIC_DEFAULT_BROKER_CONFIG`, 3).
    DynamicDefaultBroker,
}

impl ConfigSource {
    /// The source ID in a DescribeConfigs response.
    pub fn id(self) -> i8 {
        match self {
            ConfigSource::DynamicTopic => 1,
            ConfigSource::DynamicBroker => 2,
            ConfigSource::DynamicDefaultBroker => 3,
        }
    }
}

pub(super) type Configs = OrderedMap<ConfigResource, BTreeMap<String, String>>;
