//! Validates OffsetCommit and OffsetFetch (`ConsumerGroup.validateOffsetCommit`, `validateOffsetFetch`).
//!
//! A member with a stale epoch can commit only for partitions that it has owned since that epoch (KIP-1251).

use super::{ConsumerGroup, record::Owned};
use ottla_wire::{ErrorCode, Uuid};
use std::cmp::Ordering;

/// The minimum OffsetCommit version for members that use the consumer or streams protocol.
pub(crate) const MEMBER_EPOCH_VERSION: i16 = 9;

/// The partitions for which a member may commit.
#[derive(Clone, Debug)]
pub(crate) enum CommitCheck {
    All,
    /// The request has a stale epoch, so only partitions owned since that epoch are allowed.
    Since {
        epoch: i32,
        owned_partitions: Vec<Owned>,
        error: ErrorCode,
    },
}

impl CommitCheck {
    /// The check for a commit at `epoch` by a member that is at epoch `current`.
    pub(crate) fn for_epoch(
        epoch: i32,
        current: i32,
        error: ErrorCode,
        owned: impl FnOnce() -> Vec<Owned>,
    ) -> Result<CommitCheck, ErrorCode> {
        match epoch.cmp(&current) {
            Ordering::Equal => Ok(CommitCheck::All),
            Ordering::Greater => Err(error),
            Ordering::Less => Ok(CommitCheck::Since { epoch, owned_partitions: owned(), error }),
        }
    }

    pub(crate) fn allows(&self, topic: Uuid, partition: i32) -> Result<(), ErrorCode> {
        let CommitCheck::Since { epoch, owned_partitions, error } = self else { return Ok(()) };
        let since = owned_partitions.iter().find_map(|owned| owned.get(&topic)?.get(&partition));
        if since.is_some_and(|since| since <= epoch) { Ok(()) } else { Err(*error) }
    }
}

impl ConsumerGroup {
    /// Validates an offset commit. Admin clients and manually assigned consumers send a negative epoch.
    pub(in crate::group) fn validate_commit(
        &self,
        id: &str,
        epoch: i32,
        version: i16,
    ) -> Result<CommitCheck, ErrorCode> {
        if epoch < 0 && self.members.is_empty() {
            return Ok(CommitCheck::All);
        }
        let member = self.members.get(id).ok_or(ErrorCode::UnknownMemberId)?;
        if !member.is_classic() && version < MEMBER_EPOCH_VERSION {
            return Err(ErrorCode::UnsupportedVersion);
        }
        let error = if member.is_classic() { ErrorCode::IllegalGeneration } else { ErrorCode::StaleMemberEpoch };
        let owned = || vec![member.current.assigned.clone(), member.current.revoking.clone()];
        CommitCheck::for_epoch(epoch, member.current.epoch, error, owned)
    }

    /// Validates the member ID and epoch of an OffsetFetch.
    pub(in crate::group) fn validate_fetch(&self, id: &str, epoch: i32) -> Result<(), ErrorCode> {
        let member = self.members.get(id).ok_or(ErrorCode::UnknownMemberId)?;
        match member.current.epoch == epoch {
            true => Ok(()),
            false if member.is_classic() => Err(ErrorCode::IllegalGeneration),
            false => Err(ErrorCode::StaleMemberEpoch),
        }
    }
}
