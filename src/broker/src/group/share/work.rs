//! What a share group needs from share coordinators. Serves the broker, which asks them and comes back with what they said.
//!
//! Invariant: they are asked after the group's records that announce it are committed.

use crate::{
    connections::RequestId,
    share::{ShareKey, StateOp},
};
use ottla_wire::{
    GroupId,
    messages::{AlterShareGroupOffsetsResponse, DeleteShareGroupOffsetsResponse},
};

/// Questions to share coordinators, and what follows from the answers.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StateWork {
    pub(crate) ops: Vec<(ShareKey, StateOp)>,
    pub(crate) then: Continuation,
}

/// What follows.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Continuation {
    /// Partitions can be assigned.
    Begun { group: String },
    /// AlterShareGroupOffsets is answered.
    Altered { id: RequestId, group: String, response: AlterShareGroupOffsetsResponse },
    /// DeleteShareGroupOffsets is answered.
    OffsetsDeleted { id: RequestId, group: String, response: DeleteShareGroupOffsetsResponse },
    /// The groups themselves can be deleted.
    GroupsDeleted { id: RequestId, groups: Vec<GroupId> },
}
