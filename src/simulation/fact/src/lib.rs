//! Typed events (*facts*) that servers and clients report. The event log, the ledger, lessons and the servers' own logs
//! read them.
//!
//! Code reads a fact's fields. Its `Display` text is only for people and is never parsed.

mod broker;
mod compat;
mod connect;
mod controller;
mod log;
mod log_line;
mod partition;
mod schemas;
mod streams;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use broker::{BrokerFact, MemberFact, MissedDeadline};
pub use connect::{ConnectFact, ConnectFactKind};
pub use controller::{BrokerChange, Change, ControllerFact, Decision, PartitionChange, QuorumFact, Reason, RoleName};
pub use log::{CoordinatorState, DeletedSegment, DeletionCause, LogFact};
pub use log_line::LogLine;
pub use partition::TopicPartition;
pub use schemas::SchemaFact;
pub use streams::{StreamsFact, StreamsFactKind};

/// The name of a partition in facts.
pub type PartitionName = TopicPartition;

use std::fmt::{Display, Formatter, Result};

#[allow(deprecated)]
pub use crate::compat::{Because, Missed, Stored};

/// An event in a broker, a controller or a group member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// An event about a replica on the reporting broker.
    Log(PartitionName, LogFact),
    /// An event about the reporting broker.
    Broker(BrokerFact),
    /// A group member missed a deadline.
    Member(MemberFact),
    /// The controller with this node ID became active or inactive.
    Controller(i32, ControllerFact),
    /// A Raft event on the node with this ID.
    Quorum(i32, QuorumFact),
    /// A broker's session expired, because the active controller received no heartbeat in time.
    SessionOver {
        /// The broker.
        broker: i32,
        /// The session timeout, in milliseconds (`broker.session.timeout.ms`).
        allowed_ms: u64,
    },
    /// A decision of the active controller.
    Decided(Decision),
    /// A fatal error that stops the server.
    Fatal(String),
}

impl Display for Fact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            // Kafka's own message has the partition in the middle.
            Fact::Log(partition, LogFact::TooFewInSync { isr, needed }) => {
                log::fmt_not_enough_replicas(f, partition, isr, *needed)
            }
            Fact::Log(partition, fact) => write!(f, "{partition}: {fact}"),
            Fact::Broker(fact) => fact.fmt(f),
            Fact::Member(fact) => fact.fmt(f),
            Fact::SessionOver { broker, .. } => {
                write!(f, "Fencing broker {broker} because its session has timed out.")
            }
            Fact::Controller(id, fact) => write!(f, "controller {id}: {fact}"),
            Fact::Quorum(id, fact) => write!(f, "raft {id}: {fact}"),
            Fact::Decided(decision) => write!(f, "controller: {decision}"),
            Fact::Fatal(message) => write!(f, "ERROR {message}"),
        }
    }
}

/// Joins node IDs with commas.
fn join_ids(ids: &[i32]) -> String {
    ids.iter().map(i32::to_string).collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests;
