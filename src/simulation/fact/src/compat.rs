//! Deprecated aliases for public items that were renamed.

/// The former name of [`CoordinatorState`](crate::CoordinatorState).
#[deprecated(note = "renamed to `CoordinatorState`")]
pub type Stored = crate::CoordinatorState;

/// The former name of [`DeletionCause`](crate::DeletionCause).
#[deprecated(note = "renamed to `DeletionCause`")]
pub type Because = crate::DeletionCause;

/// The former name of [`MissedDeadline`](crate::MissedDeadline).
#[deprecated(note = "renamed to `MissedDeadline`")]
pub type Missed = crate::MissedDeadline;
