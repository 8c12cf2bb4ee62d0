//! What happens to a broker, and to members of the groups it coordinates. Serves brokers and clients, who say it; invariant: what
//! did not happen in time is a fact as well, with how long it was waited for.

use crate::messages::msg;
use std::fmt::{Display, Formatter, Result};

/// Something that happened to a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BrokerFact {
    /// The controller knows it.
    Registered {
        /// The broker epoch it was given.
        epoch: i64,
    },
    /// The controller does not take it, with this error's Kafka name.
    RegistrationRefused(&'static str),
    /// The controller does not take its heartbeats, with this error's Kafka name.
    HeartbeatRefused(&'static str),
    /// It is kept from clients.
    Fenced,
    /// It serves clients.
    Unfenced,
    /// Its disk refused something.
    DirFailed {
        /// The log directory.
        dir: String,
        /// What the disk said.
        error: String,
    },
    /// No log directory is left that works.
    NoDirLeft {
        /// The one it had.
        dir: String,
    },
    /// The controller rejected a topic that the broker tried to create automatically.
    AutoCreationFailed {
        /// The topic.
        topic: String,
        /// The name of the Kafka error.
        error: &'static str,
        /// The controller's explanation.
        message: String,
    },
}

impl Display for BrokerFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            BrokerFact::Registered { epoch } => f.write_str(&msg!(event_registered, epoch)),
            BrokerFact::RegistrationRefused(error) => f.write_str(&msg!(event_registration_rejected, error)),
            BrokerFact::HeartbeatRefused(error) => f.write_str(&msg!(event_heartbeat_rejected, error)),
            BrokerFact::Fenced => f.write_str(msg!(event_fenced)),
            BrokerFact::Unfenced => f.write_str(msg!(event_unfenced)),
            BrokerFact::DirFailed { dir, error } => write!(f, "Stopping serving logs in dir {dir}: {error}"),
            BrokerFact::NoDirLeft { dir } => write!(f, "Shutdown broker because all log dirs in {dir} have failed"),
            BrokerFact::AutoCreationFailed { topic, error, message } => {
                write!(f, "Auto topic creation failed for {topic} with error '{error}': {message}")
            }
        }
    }
}

/// A member did not do in time what it had to: it is in its group no more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberFact {
    /// The group.
    pub group: String,
    /// The member's id.
    pub member: String,
    /// What it had to do.
    pub missed: MissedDeadline,
    /// How long that was waited for, in milliseconds.
    pub allowed_ms: u64,
}

/// What a member of a group has to do in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissedDeadline {
    /// To send a heartbeat (`session.timeout.ms`).
    Heartbeat,
    /// To ask for the next records (`max.poll.interval.ms`).
    Poll,
    /// To take part in a rebalance: to join again, to fetch its assignment or to give partitions back.
    Rebalance,
}

impl Display for MemberFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let MemberFact { group, member, missed, allowed_ms } = self;
        f.write_str(&match missed {
            MissedDeadline::Heartbeat => msg!(event_member_expired, group, member, allowed_ms),
            MissedDeadline::Poll => msg!(event_member_poll_timeout, group, member, allowed_ms),
            MissedDeadline::Rebalance => msg!(event_member_rebalance_timeout, group, member, allowed_ms),
        })
    }
}
