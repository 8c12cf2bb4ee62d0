//! A server's role in the ensemble. At most one server per epoch processes writes.

use super::primary::Primary;
use super::view::ServerRole;
use crate::quorum::{Election, Follower, Leader, PeerState, Stage};
use ottla_world::Time;

/// The current role and its state.
#[derive(Clone, Debug)]
pub(super) enum Role {
    /// Standalone mode, in which the server processes writes itself.
    Standalone(Box<Primary>),
    Looking(Election),
    Following(Follower),
    Leading(Box<Leader>),
}

impl Role {
    /// The role without its state.
    pub(super) fn name(&self) -> ServerRole {
        match self {
            Role::Standalone(_) => ServerRole::Alone,
            Role::Looking(_) => ServerRole::Looking,
            Role::Following(_) => ServerRole::Following,
            Role::Leading(_) => ServerRole::Leading,
        }
    }

    /// The state to report in election notifications.
    pub(super) fn peer_state(&self) -> PeerState {
        match self {
            Role::Looking(_) => PeerState::Looking,
            Role::Following(_) => PeerState::Following,
            Role::Standalone(_) | Role::Leading(_) => PeerState::Leading,
        }
    }

    /// Whether the server accepts client sessions.
    pub(super) fn is_serving(&self) -> bool {
        match self {
            Role::Standalone(_) => true,
            Role::Looking(_) => false,
            Role::Following(follower) => follower.is_serving,
            Role::Leading(leader) => leader.is_serving,
        }
    }

    /// The write processor, if this server is standalone or an established leader.
    pub(super) fn primary(&self) -> Option<&Primary> {
        match self {
            Role::Standalone(primary) => Some(primary),
            Role::Leading(leader) => leader.primary.as_ref().filter(|_| leader.is_serving),
            Role::Looking(_) | Role::Following(_) => None,
        }
    }

    /// Mutable access to the write processor.
    pub(super) fn primary_mut(&mut self) -> Option<&mut Primary> {
        match self {
            Role::Standalone(primary) => Some(primary),
            Role::Leading(leader) if leader.is_serving => leader.primary.as_mut(),
            Role::Looking(_) | Role::Following(_) | Role::Leading(_) => None,
        }
    }

    /// Each session's expiry time. Empty unless this server tracks session expiry.
    pub(super) fn expiry_times(&self) -> Vec<(i64, Time)> {
        self.primary().map(|primary| primary.sessions.expiry_times().collect()).unwrap_or_default()
    }

    /// The `mntr` metrics that only a leader reports.
    pub(super) fn metrics(&self) -> Vec<(&'static str, String)> {
        let Role::Leading(leader) = self else { return Vec::new() };
        let synced = leader.learners.values().filter(|learner| learner.stage == Stage::Synced).count();
        vec![("followers", leader.learners.len().to_string()), ("synced_followers", synced.to_string())]
    }
}
