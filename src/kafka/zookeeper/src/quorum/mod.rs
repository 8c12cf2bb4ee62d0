//! Leader election and replication between the servers of an ensemble (`server.quorum`).
//!
//! Each epoch has at most one leader, and each transaction belongs to one epoch. A server that has a transaction also has all
//! transactions that preceded it on that leader.

mod election;
mod follower;
mod history;
mod leader;
mod packet;
mod voters;

pub(crate) use election::{Election, Notification, PeerState, Recipients, Vote};
pub(crate) use follower::Follower;
pub(crate) use history::History;
pub(crate) use leader::{Leader, Learner, Stage};
pub(crate) use packet::Packet;
pub(crate) use voters::Voters;

/// The zxid that precedes an epoch's first transaction. It is greater than all zxids of earlier epochs.
pub(crate) const fn first_zxid(epoch: i64) -> i64 {
    epoch << 32
}
