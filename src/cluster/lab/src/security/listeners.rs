//! A server's listeners and authorizer, from the settings with which it is running.

use crate::{Cluster, Lab, protocol::security::Listener};
use ottla_broker::BrokerConfig;
use ottla_collections::OrderedSet;
use ottla_controller::{controller_listener, listener_protocol, record::Endpoint};
use ottla_security::{SecurityProtocol, acl::Authorizer};
use ottla_wire::KafkaVersion;
use ottla_world::World;
use std::collections::BTreeMap;

const MECHANISMS: &str = "sasl.enabled.mechanisms";
const DEFAULT_MECHANISM: &str = "GSSAPI";

/// The server's side of a connection.
#[derive(Clone, Debug)]
pub(super) struct Destination {
    pub(super) node: i32,
    pub(super) listener: String,
    pub(super) protocol: SecurityProtocol,
    pub(super) address: String,
    pub(super) authorizer: Option<Authorizer>,
    /// Whether it is a broker's listener, as opposed to a controller's.
    pub(super) is_broker: bool,
}

impl Destination {
    /// The listener on a node's port.
    pub(super) fn at(world: &World, cluster: &Cluster, node: i32, port: u16) -> Destination {
        let config = cluster.broker(world, node).map(|broker| broker.config());
        let endpoint = config.and_then(|config| config.listeners().into_iter().find(|endpoint| endpoint.port == port));
        let (listener, address, settings) = match config.zip(endpoint.as_ref()) {
            Some((config, endpoint)) => (endpoint.name.clone(), address(config, endpoint), config.settings.clone()),
            None => {
                let settings = cluster.settings(node);
                (controller_listener(&settings), format!("localhost:{port}"), settings)
            }
        };
        let (protocol, authorizer) =
            (listener_protocol(&settings, &listener), authorizer(cluster.version(), &settings));
        Destination { node, listener, protocol, address, authorizer, is_broker: endpoint.is_some() }
    }
}

pub(super) fn authorizer(version: KafkaVersion, settings: &BTreeMap<String, String>) -> Option<Authorizer> {
    Authorizer::from_settings(version, &|key| settings.get(key).map(String::as_str)).ok().flatten()
}

pub(super) fn of_broker(lab: &Lab, node: i32) -> Vec<Listener> {
    let Some(config) = lab.cluster.broker(&lab.world, node).map(|broker| broker.config()) else { return Vec::new() };
    let listener = |endpoint: &Endpoint| {
        let protocol = listener_protocol(&config.settings, &endpoint.name);
        let connections =
            lab.activity.open_connections().filter(|open| (open.node, open.port) == (node, endpoint.port));
        // A connection that has not passed the handshakes does not use the listener.
        let is_accepted = |id| lab.security.as_ref().is_none_or(|history| history.is_authenticated(id));
        let clients = connections.filter(|open| open.is_from_laptop && is_accepted(open.id)).map(|open| open.client.0);
        Listener {
            name: endpoint.name.clone(),
            protocol: protocol.name().to_owned(),
            address: address(config, endpoint),
            mechanisms: if protocol.has_sasl() { mechanisms(config, &endpoint.name) } else { Vec::new() },
            is_inter_broker: config.inter_broker_listener().eq_ignore_ascii_case(&endpoint.name),
            clients: clients.collect::<OrderedSet<_>>().into_iter().collect(),
        }
    };
    config.listeners().iter().map(listener).collect()
}

/// The address that a broker advertises for a listener, or else the one that it binds.
fn address(config: &BrokerConfig, bound: &Endpoint) -> String {
    let advertised = config.advertised_listeners("localhost");
    let Endpoint { host, port, .. } = advertised.iter().find(|endpoint| endpoint.name == bound.name).unwrap_or(bound);
    format!("{}:{port}", if host.is_empty() { "localhost" } else { host })
}

fn mechanisms(config: &BrokerConfig, listener: &str) -> Vec<String> {
    let own = config.settings.get(&format!("listener.name.{}.{MECHANISMS}", listener.to_lowercase()));
    let list = own.or(config.settings.get(MECHANISMS)).map_or(DEFAULT_MECHANISM, String::as_str);
    list.split(',').map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect()
}
