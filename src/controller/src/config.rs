//! Startup configuration of controllers and metadata log observers. Settings use Kafka's names.

use ottla_wire::config::{ConfigKind, number_of, value_of};
use std::collections::BTreeMap;

/// The configuration of a KRaft controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControllerConfig {
    /// `node.id`.
    pub node_id: i32,
    /// The cluster's id, 22 characters.
    pub cluster_id: String,
    /// `controller.quorum.voters`: (node id, port), this node among them. All listen on `localhost`.
    pub voters: Vec<(i32, u16)>,
    /// `metadata.log.dir`, such as `node-11`, without a slash at the end.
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
    /// The cluster's id, 22 characters.
    pub cluster_id: String,
    /// Id of the broker's log directory, as in its `meta.properties`.
    pub directory_id: uuid::Uuid,
    /// `controller.quorum.voters`: (node id, port). All listen on `localhost`.
    pub voters: Vec<(i32, u16)>,
    /// `metadata.log.dir`, such as `node-1`, without a slash at the end.
    pub log_dir: String,
    /// Settings of `server.properties` that differ from Kafka's defaults.
    pub settings: BTreeMap<String, String>,
}
