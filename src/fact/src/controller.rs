//! What controllers decide, and what happens among them. Serves controllers, who say it; invariant: a decision is told whole, its
//! sentence names a few partitions and counts the others.

use super::{PartitionName, listed};
use crate::messages::msg;
use std::fmt::{Display, Formatter, Result};

/// So many partitions are named in a decision's sentence; the rest is counted.
const NAMED: usize = 4;

/// Something that happened to a controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ControllerFact {
    /// It decides from now on.
    Active {
        /// The controller epoch.
        epoch: i32,
    },
    /// It does not decide any more.
    NoLongerActive,
}

/// The state of a member of the metadata quorum (`QuorumState`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleName {
    /// Knows no leader.
    Unattached,
    /// Asks whether it could win an election (KIP-996).
    Prospective,
    /// Asks for votes.
    Candidate,
    /// Leads.
    Leader,
    /// Fetches from the leader.
    Follower,
    /// Led, and gave up.
    Resigned,
    /// Fetches and has no vote (a broker).
    Observer,
}

/// Something that happened among the controllers, as one of them has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuorumFact {
    /// It took a role.
    Role {
        /// The role.
        role: RoleName,
        /// The epoch.
        epoch: i32,
        /// Who leads, as far as it knows.
        leader: Option<i32>,
    },
    /// It led, and no majority fetched from it in time: it resigns.
    MajorityLate,
    /// The end of its metadata log was not the leader's and was cut off.
    Truncated {
        /// The log ends here now.
        to: i64,
    },
    /// It fetches a snapshot.
    FetchesSnapshot {
        /// The offset it stands for.
        offset: i64,
        /// The epoch it stands for.
        epoch: i32,
    },
    /// The snapshot it fetched can't be read.
    DamagedSnapshot,
    /// A voter rejected its fetch, because the two have different cluster IDs.
    ClusterIdRejected {
        /// The voter's node ID.
        voter: i32,
        /// The voter's port.
        port: u16,
    },
}

/// What the active controller decided at once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// Why.
    pub reason: Reason,
    /// What.
    pub changes: Vec<Change>,
}

/// Why a controller decides something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// Its own work: a new controller's first records.
    Own,
    /// A client asked for it.
    Client,
    /// A broker registered, said that it is ready, or that it wants to stop.
    Broker,
    /// A partition's leader proposed other in-sync replicas.
    Leader,
    /// A broker's session is over.
    SessionOver,
    /// Leaders are to be the preferred ones (`auto.leader.rebalance.enable`).
    Balance,
    /// Partitions are without a leader, and unclean elections are allowed.
    Unclean,
}

/// A change of the metadata.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// Of a broker, by its id.
    Broker(i32, BrokerChange),
    /// A new topic.
    TopicCreated(String),
    /// A topic is no more.
    TopicDeleted(String),
    /// Of a partition.
    Partition(PartitionChange),
}

/// A change of a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerChange {
    /// It is known from now on, with this epoch.
    Registered(i64),
    /// It is not known any more.
    Unregistered,
    /// It is kept from clients.
    Fenced,
    /// It serves clients.
    Unfenced,
    /// It wants to stop.
    Stopping,
    /// Something else about it.
    Other,
}

/// A change of a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionChange {
    /// The partition.
    pub name: PartitionName,
    /// Who led before.
    pub leader_before: Option<i32>,
    /// Who leads.
    pub leader: Option<i32>,
    /// Whether there was an election, also one that the same broker won.
    pub elected: bool,
    /// The leader epoch.
    pub epoch: i32,
    /// Who was in sync before.
    pub isr_before: Vec<i32>,
    /// Who is in sync.
    pub isr: Vec<i32>,
    /// Who may lead beside those (KIP-966).
    pub elr: Vec<i32>,
}

impl Display for ControllerFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            ControllerFact::Active { epoch } => f.write_str(&msg!(event_controller_active, epoch)),
            ControllerFact::NoLongerActive => f.write_str(msg!(event_controller_inactive)),
        }
    }
}

impl Display for QuorumFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            QuorumFact::Role { role, epoch, leader: Some(leader) } => {
                write!(f, "{role:?} epoch={epoch} leader={leader}")
            }
            QuorumFact::Role { role, epoch, leader: None } => write!(f, "{role:?} epoch={epoch} leader=none"),
            QuorumFact::MajorityLate => f.write_str(msg!(event_quorum_resigning)),
            QuorumFact::Truncated { to } => f.write_str(&msg!(event_metadata_truncated, to)),
            QuorumFact::FetchesSnapshot { offset, epoch } => f.write_str(&msg!(event_fetching_snapshot, offset, epoch)),
            QuorumFact::DamagedSnapshot => f.write_str(msg!(event_damaged_snapshot)),
            QuorumFact::ClusterIdRejected { voter, .. } => f.write_str(&msg!(event_cluster_id_rejected, voter)),
        }
    }
}

impl Display for Decision {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let mut partitions = 0;
        let named = self.changes.iter().filter(|change| {
            partitions += usize::from(matches!(change, Change::Partition(_)));
            !matches!(change, Change::Partition(_)) || partitions <= NAMED
        });
        let mut parts: Vec<String> = named.map(Change::to_string).collect();
        if partitions > NAMED {
            parts.push(format!("and {} more partitions", partitions - NAMED));
        }
        f.write_str(&parts.join("; "))
    }
}

impl Display for Change {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Change::Broker(id, change) => write!(f, "broker {id} {change}"),
            Change::TopicCreated(name) => write!(f, "topic {name} created"),
            Change::TopicDeleted(name) => write!(f, "topic {name} deleted"),
            Change::Partition(change) => change.fmt(f),
        }
    }
}

impl Display for BrokerChange {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            BrokerChange::Registered(epoch) => write!(f, "registered epoch={epoch}"),
            BrokerChange::Unregistered => f.write_str("unregistered"),
            BrokerChange::Fenced => f.write_str("fenced"),
            BrokerChange::Unfenced => f.write_str("unfenced"),
            BrokerChange::Stopping => f.write_str("in controlled shutdown"),
            BrokerChange::Other => f.write_str("changed"),
        }
    }
}

impl Display for PartitionChange {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let id = |leader: Option<i32>| leader.unwrap_or(-1);
        write!(f, "{} leader=", self.name)?;
        match self.leader {
            leader if !self.elected => write!(f, "{}", id(leader))?,
            None => write!(f, "{}->none epoch={}", id(self.leader_before), self.epoch)?,
            Some(leader) => write!(f, "{}->{leader} epoch={}", id(self.leader_before), self.epoch)?,
        }
        write!(f, " isr={}", listed(&self.isr))?;
        if !self.elr.is_empty() {
            write!(f, " elr={}", listed(&self.elr))?;
        }
        Ok(())
    }
}
