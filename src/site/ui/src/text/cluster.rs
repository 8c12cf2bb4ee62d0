//! The text for the detailed cluster view: nodes, clients, groups and requests in flight.

pub use super::replica::*;

use super::{
    host_name, link_faults, node_name,
    units::{list, number},
};
use crate::{
    messages::msg,
    model::time::{ago, with_separators},
};
use ottla_view::{
    ClientCard, ClientKind, ControllerCard, GroupMemberRow, GroupRow, InFlightFrame, LinkRow, MemberRow, QuorumRow,
};

pub const VIEW: &str = msg!(cluster_view);
pub const TABLE: &str = msg!(cluster_table);
pub const INTERNAL: &str = msg!(cluster_internal);
pub const DETAILED_VIEW: &str = msg!(cluster_everything);
pub const STARTING: &str = msg!(cluster_starting);
/// The label of the engine's progress bar.
pub(crate) const DOWNLOADING: &str = msg!(cluster_downloading);
pub const NO_SERVERS: &str = msg!(cluster_nothing_runs);
pub const CONTROLLERS: &str = msg!(cluster_controllers);
pub const BROKERS: &str = msg!(cluster_brokers);
pub const CLIENTS: &str = msg!(cluster_clients);
pub const IDLE_MEMBER: &str = msg!(cluster_idle_member);
pub const POSITION_HEADERS: &[&str] = &[
    msg!(cluster_position_partition),
    msg!(cluster_position_position),
    msg!(cluster_position_committed),
    msg!(cluster_position_end),
    msg!(cluster_position_lag),
];
pub const LAG: &str = msg!(cluster_lag);
pub const LAG_UNIT: &str = msg!(cluster_lag_unit);
pub const GROUPS: &str = msg!(cluster_groups);
pub const IN_FLIGHT: &str = msg!(cluster_flights);
pub const FENCED: &str = msg!(cluster_fenced);
pub const NO_REPLICAS: &str = msg!(cluster_no_replicas);
pub const REPLICAS_OFFLINE: &str = msg!(cluster_replicas_offline);
pub const NO_ROLE: &str = msg!(cluster_no_role);
pub const NO_CLIENTS: &str = msg!(cluster_no_clients);
pub const NO_MEMBERS: &str = msg!(cluster_no_members);
pub const KILL_CLIENT: &str = msg!(cluster_kill_client);
pub const TOO_FAST: &str = msg!(cluster_too_fast);
pub const NONE_IN_FLIGHT: &str = msg!(cluster_no_flights);
pub const METADATA_REPLICAS: &str = msg!(cluster_metadata_replicas);

/// A replica of the metadata log.
pub fn metadata_replica(replica: &QuorumRow, lag: i64) -> String {
    let (node, end, lag) =
        (node_name(replica.id), with_separators(replica.log_end_offset), with_separators(lag.max(0)));
    match (replica.votes, replica.log_end_offset) {
        (true, -1) => msg!(cluster_voter_unknown, node),
        (false, -1) => msg!(cluster_observer_unknown, node),
        (true, _) => msg!(cluster_voter, node, end, lag),
        (false, _) => msg!(cluster_observer, node, end, lag),
    }
}

/// The node id and lag of a replica of the metadata log.
pub fn metadata_replica_short(replica: &QuorumRow, lag: i64) -> String {
    match (replica.log_end_offset, lag) {
        (-1, _) => format!("{}: ?", replica.id),
        (_, ..=0) => format!("{}: \u{2713}", replica.id),
        _ => format!("{}: \u{2212}{}", replica.id, with_separators(lag)),
    }
}

pub fn process(port: u16, pid: u32) -> String {
    msg!(cluster_address, port, pid)
}

pub fn quorum(card: &ControllerCard) -> String {
    msg!(cluster_quorum, epoch = card.epoch, offset = with_separators(card.log_end_offset))
}

/// A faulty link, shown on the sending node.
pub fn link_note(link: &LinkRow) -> String {
    msg!(cluster_link, host = host_name(link.to), faults = link_faults(link))
}

pub fn client(kind: &str, pid: u32) -> String {
    msg!(cluster_client, kind, pid)
}

pub fn client_terminal_and_pid(card: &ClientCard) -> String {
    let pid = card.pid;
    match card.terminal {
        Some(index) => msg!(cluster_client_terminal, terminal = index + 1, pid),
        None => msg!(cluster_client_pid, pid),
    }
}

pub fn connected_to(brokers: &[i32]) -> String {
    msg!(cluster_connected_to, count = brokers.len(), ids = list(brokers))
}

pub fn kill_client(pid: u32) -> String {
    msg!(cluster_kill_process, pid)
}

/// How many records a client has handled.
pub fn records(kind: ClientKind, count: u64) -> String {
    let records = number(count);
    match kind {
        ClientKind::Producer => msg!(cluster_produced, count, records),
        ClientKind::Consumer => msg!(cluster_consumed, count, records),
        ClientKind::Processor => msg!(cluster_processed, count, records),
        ClientKind::Admin => msg!(cluster_admin_requests).to_owned(),
    }
}

pub fn in_group(group: &str) -> String {
    msg!(cluster_in_group, group)
}

pub fn process_id(pid: u32) -> String {
    msg!(cluster_process, pid)
}

/// Labels for a consumer's group membership. The flag is set if a heartbeat or poll was more than half of its timeout ago.
pub fn member(member: &MemberRow, now_us: u64) -> Vec<(String, bool)> {
    let mut labels = Vec::new();
    if member.generation >= 0 {
        labels.push((msg!(cluster_generation, generation = member.generation), false));
    }
    if let Some(instance) = &member.instance {
        labels.push((msg!(cluster_static_member, instance), false));
    }
    let late = |at_us: u64, limit_ms: u64| limit_ms > 0 && now_us.saturating_sub(at_us) / 1000 > limit_ms / 2;
    if let Some(at) = member.heartbeat_us {
        labels.push((msg!(cluster_last_heartbeat, when = ago(now_us, at)), late(at, member.session_timeout_ms)));
    }
    if let Some(at) = member.polled_us {
        labels.push((msg!(cluster_last_poll, when = ago(now_us, at)), late(at, member.max_poll_interval_ms)));
    }
    labels
}

pub fn group(id: &str) -> String {
    msg!(cluster_group, id)
}

/// A group's protocol, its generation or epochs, and its coordinator.
pub fn group_summary(group: &GroupRow, coordinator: &str) -> String {
    let (protocol, generation) = (&group.kind, group.generation);
    match group.assignment_epoch {
        Some(epoch) => msg!(cluster_group_epochs, protocol, generation, epoch, coordinator),
        None => msg!(cluster_group_generation, protocol, generation, coordinator),
    }
}

/// A member's current assignment, and the partitions that it is still waiting for.
pub fn assigned(member: &GroupMemberRow) -> String {
    let (assigned, pending) = (list(&member.assigned), list(&member.awaited));
    let assignment = match (assigned.is_empty(), pending.is_empty()) {
        (true, true) => msg!(cluster_unassigned).to_owned(),
        (true, false) => msg!(cluster_unassigned_pending, pending),
        (false, true) => assigned,
        (false, false) => msg!(cluster_assigned_pending, assigned, pending),
    };
    match member.epoch {
        Some(epoch) => msg!(cluster_member_epoch, epoch, assignment),
        None => assignment,
    }
}

pub fn committed(topic: &str, partition: i32, offset: i64, lag: Option<i64>) -> String {
    let offset = with_separators(offset);
    match lag.map(with_separators) {
        Some(lag) => msg!(cluster_committed_lag, topic, partition, offset, lag),
        None => msg!(cluster_committed, topic, partition, offset),
    }
}

/// The sender and receiver of a request or response.
pub fn endpoints(frame: &InFlightFrame) -> String {
    format!(" {} \u{2192} {}", node_name(frame.from), node_name(frame.to))
}

pub fn more_in_flight(count: usize) -> String {
    msg!(cluster_more_flights, count)
}
