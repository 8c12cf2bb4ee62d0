//! Why the browser did not keep something. Serves everyone who must tell it to the learner in a plain sentence.

use crate::messages::msg;
use thiserror::Error;

/// Why a store cannot be opened, read or written.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum StoreError {
    /// The browser offers no storage (private mode, blocked by its settings), or took it away.
    #[error("{}", msg!(error_storage_unavailable))]
    Unavailable,
    /// The browser grants no more room.
    #[error("{}", msg!(error_storage_full))]
    Quota,
    /// Another tab holds an older version of the database open.
    #[error("{}", msg!(error_storage_blocked))]
    Blocked,
    /// A later release of the page has changed the database.
    #[error("{}", msg!(error_storage_newer))]
    Newer,
    /// Another tab has become the writer.
    #[error("{}", msg!(error_storage_taken))]
    Lost,
    /// Somebody emptied the storage while the page was open.
    #[error("{}", msg!(error_storage_cleared))]
    Emptied,
    /// The rest, in the browser's own words.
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
