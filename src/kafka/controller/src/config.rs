//! Startup configuration of controllers and metadata log observers. Settings use Kafka's names.

use ottla_wire::config::{ConfigKind, number_of, value_of};
use std::collections::BTreeMap;

/// The configuration of a KRaft controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControllerConfig {
    /// The controller's `node.id`.
    pub node_id: i32,
    /// The 22-character cluster ID.
    pub cluster_id: String,
    /// The node ID and port of each voter, including this node (`controller.quorum.voters`). For hosts, see
    /// [`crate::voter_host`].
    pub voters: Vec<(i32, u16)>,
    /// The metadata log directory (`metadata.log.dir`), such as `node-11`, without a trailing slash.
    pub log_dir: String,
    /// Settings of `server.properties` that differ from Kafka's defaults.
    pub settings: BTreeMap<String, String>,
}

impl ControllerConfig {
    /// The full contents of `server.properties`: the node's ID, role, listeners, voters and log directory, plus `settings`.
    pub fn given(&self) -> BTreeMap<String, String> {
        let voters: Vec<String> = self.voters.iter().map(|(id, port)| format!("{id}@localhost:{port}")).collect();
        let port = self.port_of(self.node_id).unwrap_or_default();
        let node_properties = [
            ("controller.listener.names", "CONTROLLER".to_owned()),
            ("controller.quorum.voters", voters.join(",")),
            ("listeners", format!("CONTROLLER://localhost:{port}")),
            ("log.dirs", format!("/{}", self.log_dir.trim_start_matches('/'))),
            ("node.id", self.node_id.to_string()),
            ("process.roles", "controller".to_owned()),
        ];
        let mut properties: BTreeMap<String, String> =
            node_properties.map(|(name, value)| (name.to_owned(), value)).into();
        properties.extend(self.settings.clone());
        properties
    }

    /// The port of a voter.
    pub fn port_of(&self, node_id: i32) -> Option<u16> {
        self.voters.iter().find(|(id, _)| *id == node_id).map(|(_, port)| *port)
    }

    /// The value of an integer setting, or its default. Negative values become 0.
    pub fn number(&self, key: &str) -> u64 {
        u64::try_from(number_of(ConfigKind::Broker, &self.settings, key)).unwrap_or(0)
    }

    /// The value of a boolean setting, or its default.
    pub fn flag(&self, key: &str) -> bool {
        value_of(ConfigKind::Broker, &self.settings, key).is_some_and(|value| value.eq_ignore_ascii_case("true"))
    }
}

/// The configuration of a broker's replica of the metadata log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObserverConfig {
    /// The broker's `node.id`.
    pub node_id: i32,
    /// The 22-character cluster ID.
    pub cluster_id: String,
    /// The ID of the broker's log directory, from its `meta.properties`.
    pub directory_id: uuid::Uuid,
    /// The node ID and port of each voter (`controller.quorum.voters`). For hosts, see [`crate::voter_host`].
    pub voters: Vec<(i32, u16)>,
    /// The metadata log directory (`metadata.log.dir`), such as `node-1`, without a trailing slash.
    pub log_dir: String,
    /// Settings of `server.properties` that differ from Kafka's defaults.
    pub settings: BTreeMap<String, String>,
}
