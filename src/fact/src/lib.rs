//! What brokers and controllers say happened. Serves whoever watches a run: event log, ledger, lessons, a server's own log.
//!
//! Invariant: a fact is data first. Who needs to know something reads its fields; its sentence (`Display`) is for people, and
//! nothing is ever read out of that.

mod broker;
mod controller;
mod log;
mod partition;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use broker::{BrokerFact, MemberFact, Missed};
pub use controller::{BrokerChange, Change, ControllerFact, Decision, PartitionChange, QuorumFact, Reason, RoleName};
pub use log::{Because, DeletedSegment, LogFact, Stored};
pub use partition::TopicPartition;

/// What a partition is called in facts.
pub type PartitionName = TopicPartition;

use std::fmt::{Display, Formatter, Result};

/// Something that happened in a broker or a controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// To a partition's replica, in the broker that says so.
    Log(PartitionName, LogFact),
    /// To the broker itself.
    Broker(BrokerFact),
    /// To a member of a group that the broker coordinates.
    Member(MemberFact),
    /// To a controller, by its id.
    Controller(i32, ControllerFact),
    /// Between a controller, by its id, and the others of the quorum.
    Quorum(i32, QuorumFact),
    /// A broker's heartbeat was due at the active controller and did not come.
    SessionOver {
        /// The broker.
        broker: i32,
        /// How long that was waited for, in milliseconds (`broker.session.timeout.ms`).
        allowed_ms: u64,
    },
    /// The active controller decided something.
    Decided(Decision),
    /// The server can't go on.
    Fatal(String),
}

impl Display for Fact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            // Kafka's own sentence, which names the partition in its middle.
            Fact::Log(place, LogFact::TooFewInSync { isr, needed }) => log::too_few(f, place, isr, *needed),
            Fact::Log(place, what) => write!(f, "{place}: {what}"),
            Fact::Broker(what) => what.fmt(f),
            Fact::Member(what) => what.fmt(f),
            Fact::SessionOver { broker, .. } => {
                write!(f, "Fencing broker {broker} because its session has timed out.")
            }
            Fact::Controller(id, what) => write!(f, "controller {id}: {what}"),
            Fact::Quorum(id, what) => write!(f, "raft {id}: {what}"),
            Fact::Decided(decision) => write!(f, "controller: {decision}"),
            Fact::Fatal(why) => write!(f, "ERROR {why}"),
        }
    }
}

/// Numbers with commas between them.
fn listed(ids: &[i32]) -> String {
    ids.iter().map(i32::to_string).collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests;
