//! Operations that the broker sends to share coordinators on behalf of a share group.
//!
//! They are sent after the group coordinator has written its records for the change.

use crate::{
    connections::RequestId,
    share::{ShareKey, StateOp},
};
use ottla_wire::{
    GroupId,
    messages::{AlterShareGroupOffsetsResponse, DeleteShareGroupOffsetsResponse},
};

/// Share coordinator operations and the action that follows them.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StateWork {
    pub(crate) ops: Vec<(ShareKey, StateOp)>,
    pub(crate) then: Continuation,
}

/// The action to take once the share coordinators have responded.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Continuation {
    /// Mark the partitions as initialized, so that they can be assigned.
    Initialized { group: String },
    /// Respond to AlterShareGroupOffsets.
    Altered { id: RequestId, group: String, response: AlterShareGroupOffsetsResponse },
    /// Respond to DeleteShareGroupOffsets.
    OffsetsDeleted { id: RequestId, group: String, response: DeleteShareGroupOffsetsResponse },
    /// Delete the groups themselves.
    GroupsDeleted { id: RequestId, groups: Vec<GroupId> },
}
