//! Puts a broker behind the TLS and SASL of its listeners.

use crate::{BrokerConfig, BrokerNode, node::Broker};
use ottla_controller::{
    MetadataImage,
    security::{Destinations, SecureConnections, SecuredServer, ServerSecurity, SocketLog},
};
use ottla_security::KafkaPrincipal;
use ottla_wire::messages::{ApiVersionsRequest, ApiVersionsResponse};
use ottla_world::{ConnectionId, Context, Input};
use ottla_zookeeper::ConnectString;

/// Handles an input of a broker that has security.
pub(crate) fn handle(node: &mut BrokerNode, cx: &mut Context<'_>, input: Input) {
    if input == Input::Start {
        let config = node.config();
        let load = || ServerSecurity::load_or_exit(cx, config.version, &config.given());
        let Some(security) = node.security.clone().or_else(load) else { return };
        let connections = SecureConnections::new(security.clone(), config.node_id, false, destinations(config));
        (node.security, node.secure_connections) = (Some(security), Some(Box::new(connections)));
    }
    let Some(mut connections) = node.secure_connections.take() else { return };
    connections.handle(cx, input, &mut Secured(node));
    node.secure_connections = Some(connections);
}

/// Logs that a client started a TLS handshake on a `PLAINTEXT` listener.
pub(crate) fn log_tls_handshake(broker: &Broker, cx: &mut Context<'_>, connection: ConnectionId, size: i32) {
    let BrokerConfig { version, node_id, port, .. } = broker.config;
    let port = broker.connections.port_of(connection, port).unwrap_or(port);
    let max_bytes = broker.config.number("socket.request.max.bytes");
    SocketLog { version, node_id, is_controller: false }.invalid_receive(cx, port, size, max_bytes);
}

fn destinations(config: &BrokerConfig) -> Destinations {
    let connect = config.setting("zookeeper.connect").filter(|_| config.version.has_zookeeper());
    let servers = connect.and_then(|text| ConnectString::parse(text).ok()).map(|connect| connect.servers);
    let zookeeper_ports = servers.into_iter().flatten().map(|(_, port)| port).collect();
    Destinations { controllers: config.voters.clone(), zookeeper_ports }
}

struct Secured<'a>(&'a mut BrokerNode);

impl SecuredServer for Secured<'_> {
    fn deliver(&mut self, cx: &mut Context<'_>, input: Input) {
        let config = self.0.config();
        // With ZooKeeper there is no `kafka-storage format`, so a broker creates the first users when it first starts.
        let creates_users = input == Input::Start
            && config.version.has_zookeeper()
            && !cx.own_disk().exists(&format!("{}/meta.properties", config.log_dir));
        self.0.handle_input(cx, input);
        if let (true, Some(security), Some(broker)) = (creates_users, &self.0.security, &mut self.0.running) {
            let records = security.initial_credentials(cx.rng());
            broker.zk_broker().into_iter().for_each(|zk_broker| zk_broker.create_configs(&records));
        }
    }

    fn image(&self) -> Option<&MetadataImage> {
        self.0.metadata().map(|image| &**image)
    }

    fn api_versions(&self, version: i16, request: &ApiVersionsRequest) -> ApiVersionsResponse {
        self.0.running.as_ref().map(|broker| broker.api_versions(Some((version, request)))).unwrap_or_default()
    }

    fn authenticated(&mut self, connection: ConnectionId, principal: KafkaPrincipal) {
        if let Some(broker) = &mut self.0.running {
            broker.connections.authenticated(connection, principal);
        }
    }
}
