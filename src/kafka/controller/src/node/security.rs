//! Runs the TLS and SASL handshakes on a controller's connections.

use super::{ControllerNode, api_versions};
use crate::{
    MetadataImage,
    security::{Destinations, SecureConnections, SecuredServer, ServerSecurity},
};
use ottla_security::KafkaPrincipal;
use ottla_wire::{
    KafkaVersion,
    api::Role,
    messages::{ApiVersionsRequest, ApiVersionsResponse},
};
use ottla_world::{ConnectionId, Context, Input};

/// Handles an input for a controller that uses TLS or SASL.
pub(super) fn handle(node: &mut ControllerNode, cx: &mut Context<'_>, input: Input) {
    if input == Input::Start {
        let load = || ServerSecurity::load_or_exit(cx, KafkaVersion::V4_3, &node.config.given());
        let Some(security) = node.security.clone().or_else(load) else { return };
        let destinations = Destinations { controllers: node.config.voters.clone(), ..Destinations::default() };
        let connections = SecureConnections::new(security.clone(), node.config.node_id, true, destinations);
        (node.security, node.secure_connections) = (Some(security), Some(Box::new(connections)));
    }
    let Some(mut connections) = node.secure_connections.take() else { return };
    connections.handle(cx, input, &mut Secured(node));
    node.secure_connections = Some(connections);
}

struct Secured<'a>(&'a mut ControllerNode);

impl SecuredServer for Secured<'_> {
    fn deliver(&mut self, cx: &mut Context<'_>, input: Input) {
        self.0.handle_input(cx, input);
    }

    fn image(&self) -> Option<&MetadataImage> {
        self.0.committed().map(|image| &**image)
    }

    fn api_versions(&self, version: i16, request: &ApiVersionsRequest) -> ApiVersionsResponse {
        self.image().map(|image| api_versions(Role::Controller, image, Some((version, request)))).unwrap_or_default()
    }

    fn authenticated(&mut self, connection: ConnectionId, principal: KafkaPrincipal) {
        if let Some(running) = &mut self.0.running {
            running.principals.insert(connection, principal);
        }
    }
}
