//! Names of nodes, clients and requests.

use crate::messages::msg;
use ottla_view::{ClientKind, EventLine, InFlightFrame, LAPTOP, NodeState};

/// A node's name. Controller ids start at 11 and ZooKeeper server ids at 21.
pub fn node_name(id: i32) -> String {
    match id {
        LAPTOP => msg!(name_laptop).to_owned(),
        11..=20 => msg!(name_controller, id),
        21..=30 => msg!(name_zookeeper, id),
        _ => msg!(name_broker, id),
    }
}

/// The name of one end of a network link. Host 0 is the laptop.
pub fn host_name(id: i32) -> String {
    node_name(if id == 0 { LAPTOP } else { id })
}

/// An event's log message, prefixed with the node that logged it.
pub fn event(event: &EventLine) -> String {
    logged_by(event.node, &event.text)
}

pub(super) fn logged_by(node: Option<i32>, text: &str) -> String {
    match node {
        Some(node) => msg!(name_logged_by, node = node_name(node), text),
        None => text.to_owned(),
    }
}

pub fn node_state(state: NodeState) -> &'static str {
    match state {
        NodeState::Running => msg!(name_state_running),
        NodeState::Paused => msg!(name_state_paused),
        NodeState::Stopping => msg!(name_state_stopping),
        NodeState::Down => msg!(name_state_down),
        NodeState::NoPower => msg!(name_state_no_power),
    }
}

pub fn client_kind(kind: ClientKind) -> &'static str {
    match kind {
        ClientKind::Producer => msg!(name_producer),
        ClientKind::Consumer => msg!(name_consumer),
        ClientKind::Processor => msg!(name_processor),
        ClientKind::Admin => msg!(name_admin),
    }
}

/// A request or response by its API, such as `Produce request`.
pub fn frame_name(flight: &InFlightFrame) -> String {
    let api = &flight.api;
    if flight.is_response { msg!(name_response, api) } else { msg!(name_request, api) }
}
