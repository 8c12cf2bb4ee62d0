//! What a server does for the others. Serves `running`; invariant: at most one server of an epoch decides.

use super::primary::Primary;
use super::view::ServerRole;
use crate::quorum::{Election, Follower, Leader, PeerState, Stage};
use ottla_world::Time;

/// What a server does for the others.
#[derive(Clone, Debug)]
pub(super) enum Role {
    /// It has no others and decides itself.
    Alone(Box<Primary>),
    Looking(Election),
    Following(Follower),
    Leading(Box<Leader>),
}

impl Role {
    /// What it is called.
    pub(super) fn name(&self) -> ServerRole {
        match self {
            Role::Alone(_) => ServerRole::Alone,
            Role::Looking(_) => ServerRole::Looking,
            Role::Following(_) => ServerRole::Following,
            Role::Leading(_) => ServerRole::Leading,
        }
    }

    /// What it says of itself when another asks for votes.
    pub(super) fn standing(&self) -> PeerState {
        match self {
            Role::Looking(_) => PeerState::Looking,
            Role::Following(_) => PeerState::Following,
            Role::Alone(_) | Role::Leading(_) => PeerState::Leading,
        }
    }

    /// Whether it serves clients.
    pub(super) fn serves(&self) -> bool {
        match self {
            Role::Alone(_) => true,
            Role::Looking(_) => false,
            Role::Following(follower) => follower.serves,
            Role::Leading(leader) => leader.serves,
        }
    }

    /// What decides, if that is this server.
    pub(super) fn primary(&self) -> Option<&Primary> {
        match self {
            Role::Alone(primary) => Some(primary),
            Role::Leading(leader) => leader.primary.as_ref().filter(|_| leader.serves),
            Role::Looking(_) | Role::Following(_) => None,
        }
    }

    /// The same, to decide.
    pub(super) fn deciding(&mut self) -> Option<&mut Primary> {
        match self {
            Role::Alone(primary) => Some(primary),
            Role::Leading(leader) if leader.serves => leader.primary.as_mut(),
            Role::Looking(_) | Role::Following(_) | Role::Leading(_) => None,
        }
    }

    /// Each session with the moment it would be over, if this server decides about them.
    pub(super) fn ends(&self) -> Vec<(i64, Time)> {
        self.primary().map(|primary| primary.sessions.ends().collect()).unwrap_or_default()
    }

    /// What the command `mntr` tells of a leader alone.
    pub(super) fn figures(&self) -> Vec<(&'static str, String)> {
        let Role::Leading(leader) = self else { return Vec::new() };
        let synced = leader.learners.values().filter(|learner| learner.stage == Stage::Synced).count();
        vec![("followers", leader.learners.len().to_string()), ("synced_followers", synced.to_string())]
    }
}
