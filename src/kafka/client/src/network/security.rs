//! Runs the TLS and SASL handshakes on a new connection, and reports how they fail.
//!
//! A Java client logs a failure and passes it to the application. A client that emulates another library only collects it,
//! because librdkafka and kafka-python retry and have their own messages.

use super::{LOGGER, NetworkClient, State, inputs::remote_address};
use crate::{Node, security::to_java_error};
use bytes::Bytes;
use ottla_security::{AuthenticationFailure, ClientChannel, ClientProgress, ClientStage};
use ottla_world::Context;

/// The maximum number of failures that are stored until the caller takes them.
const MAX_FAILURES: usize = 32;

/// A connection that ended before the broker answered any request other than ApiVersions and the handshakes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConnectionFailure {
    /// The broker. A bootstrap server has a negative ID.
    pub node: Node,
    /// The time since the client sent its last frame.
    pub elapsed_ms: u64,
    /// The step of the TLS or SASL handshake, or `None` if the connection had completed them or needed none.
    pub stage: Option<ClientStage>,
    /// How the connection ended.
    pub cause: DisconnectCause,
}

/// The reason for a [`ConnectionFailure`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DisconnectCause {
    /// The TLS handshake or the SASL login failed.
    Login(AuthenticationFailure),
    /// The broker closed the connection during a handshake, as a listener without TLS does with a TLS client.
    ClosedDuringLogin,
    /// The broker did not answer ApiVersions, as a TLS listener does with a plaintext client.
    ClosedAtApiVersions,
    /// The broker answered only ApiVersions, as a SASL listener does with a client that has not logged in.
    ClosedBeforeFirstResponse,
}

/// Starts the handshakes on a connection that has just been established. Its setup timeout keeps running until they end.
pub(super) fn start(network: &mut NetworkClient, cx: &mut Context<'_>, node: i32) {
    let (Some(security), Some(state)) = (&network.config.security, network.nodes.get_mut(&node)) else { return };
    let Some(connection) = state.connection else { return };
    state.last_used = cx.now();
    match ClientChannel::start(cx, security, connection, &state.node.host, &network.config.client_id) {
        Ok(channel) => state.channel = Some(Box::new(channel)),
        Err(failure) => fail(network, cx, node, failure),
    }
}

/// Handles a frame of the handshakes.
pub(super) fn receive(network: &mut NetworkClient, cx: &mut Context<'_>, node: i32, frame: &Bytes) {
    let Some(state) = network.nodes.get_mut(&node) else { return };
    let Some(channel) = &mut state.channel else { return };
    match channel.receive(cx, frame) {
        ClientProgress::Pending => state.last_used = cx.now(),
        ClientProgress::Ready => {
            state.channel = None;
            network.check_versions(cx, node);
        }
        ClientProgress::Failed(failure) => fail(network, cx, node, failure),
    }
}

/// Handles the broker's closing of a connection during the handshakes.
pub(super) fn closed(network: &mut NetworkClient, cx: &mut Context<'_>, node: i32) {
    let Some(state) = network.nodes.get_mut(&node) else { return };
    state.channel.iter().for_each(|channel| channel.closed(cx));
    state.last_attempt = Some(cx.now());
    let text = format!(
        "Connection to node {node} ({}) terminated during authentication. This may happen due to any of the following \
         reasons: (1) Firewall blocking Kafka TLS traffic (eg it may only allow HTTPS traffic), (2) Transient network issue.",
        remote_address(cx, &state.node)
    );
    network.log.warn(LOGGER, text);
    record(network, cx, node, DisconnectCause::ClosedDuringLogin);
}

/// Handles the answer of a TLS listener to a plaintext client.
pub(super) fn unexpected_tls(network: &mut NetworkClient, cx: &mut Context<'_>, node: i32) {
    fail(network, cx, node, AuthenticationFailure::UnexpectedTls);
}

fn fail(network: &mut NetworkClient, cx: &mut Context<'_>, node: i32, failure: AuthenticationFailure) {
    let Some(state) = network.nodes.get_mut(&node) else { return };
    // Brokers delay their response to a failed login, so measure the reconnect backoff from now.
    state.last_attempt = Some(cx.now());
    if network.failures.is_none() {
        report_to_java(network, cx, node, &failure);
    } else if state.state == State::CheckingVersions {
        record(network, cx, node, DisconnectCause::ClosedAtApiVersions);
    } else {
        record(network, cx, node, DisconnectCause::Login(failure));
    }
    if network.has_crashed {
        return network.close(cx);
    }
    network.drop_connection(cx, node, false);
}

fn report_to_java(network: &mut NetworkClient, cx: &Context<'_>, node: i32, failure: &AuthenticationFailure) {
    let Some(state) = network.nodes.get_mut(&node) else { return };
    let error = to_java_error(&failure.exceptions());
    match (failure, network.config.thread) {
        (AuthenticationFailure::NoSaslClient(_), _) => {
            network.log.warn(LOGGER, format!("Error connecting to node {}\n{}", state.node, error.with_causes()));
        }
        (AuthenticationFailure::UnexpectedTls, Some(thread)) => {
            let text = format!("Uncaught exception in thread '{thread} | {}':\n{error}", network.config.client_id);
            network.log.error_without_prefix("org.apache.kafka.common.utils.KafkaThread", text);
            network.has_crashed = true;
        }
        (AuthenticationFailure::UnexpectedTls, None) => network.metadata.fatal = Some(error),
        _ => {
            let (address, reason) = (remote_address(cx, &state.node), error.text());
            let text = format!("Connection to node {node} ({address}) failed authentication due to: {reason}");
            network.log.error(LOGGER, text);
            state.authentication_error = Some(error.clone());
            network.metadata.fatal = Some(error);
        }
    }
}

/// Stores a failure, if the caller collects them.
pub(super) fn record(network: &mut NetworkClient, cx: &Context<'_>, node: i32, cause: DisconnectCause) {
    let (Some(failures), Some(state)) = (&mut network.failures, network.nodes.get(&node)) else { return };
    if failures.len() == MAX_FAILURES {
        failures.remove(0);
    }
    let sent = state.in_flight.front().map_or(state.last_used, |request| request.sent);
    let stage = state.channel.as_ref().map(|channel| channel.stage());
    failures.push(ConnectionFailure {
        node: state.node.clone(),
        elapsed_ms: cx.now().millis_since(sent),
        stage,
        cause,
    });
}
