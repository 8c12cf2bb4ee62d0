//! What the servers of a quorum say to each other, who leads, and who has which transactions (`server.quorum`). Serves `server`.
//!
//! Invariant: an epoch has one leader, and each transaction belongs to an epoch; who has a transaction has all before it as its leader had them.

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

/// The number before an epoch's first transaction: all earlier ones are smaller.
pub(crate) const fn first_zxid(epoch: i64) -> i64 {
    epoch << 32
}
