//! Storage errors, with plain messages for the learner.

use crate::messages::msg;
use thiserror::Error;

/// An error from opening, reading or writing the store.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum StoreError {
    /// The browser provides no storage (private mode, or blocked by its settings) or has revoked it.
    #[error("{}", msg!(error_storage_unavailable))]
    Unavailable,
    /// The storage quota is exceeded.
    #[error("{}", msg!(error_storage_full))]
    Quota,
    /// Another tab holds an older version of the database open.
    #[error("{}", msg!(error_storage_blocked))]
    Blocked,
    /// A later release has upgraded the database.
    #[error("{}", msg!(error_storage_newer))]
    Newer,
    /// Another tab has changed the lab, or the storage was cleared.
    #[error("{}", msg!(error_storage_taken))]
    Lost,
    /// Any other error, with the browser's message.
    #[error("{}", msg!(error_storage_failed, reason = _0))]
    Other(String),
}

impl StoreError {
    /// The error for a DOM exception of this name.
    pub fn named(name: &str, message: &str) -> Self {
        match name {
            "QuotaExceededError" => Self::Quota,
            "VersionError" => Self::Newer,
            "InvalidStateError" | "SecurityError" | "UnknownError" | "NotFoundError" => Self::Unavailable,
            _ => Self::Other(format!("{name}: {message}")),
        }
    }
}
