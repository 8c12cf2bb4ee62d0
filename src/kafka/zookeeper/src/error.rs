//! ZooKeeper's errors (`KeeperException.Code`), with their wire codes and the names that tools print.

use thiserror::Error;

macro_rules! errors {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $text:literal;)*) => {
        /// A ZooKeeper error.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
        pub enum ZkError {
            $($(#[$doc])* #[error("KeeperErrorCode = {}", $text)] $name,)*
        }

        impl ZkError {
            /// The wire code.
            pub const fn code(self) -> i32 {
                match self {
                    $(ZkError::$name => $code,)*
                }
            }

            /// Converts a wire code. Unknown codes become `SystemError`.
            pub const fn from_code(code: i32) -> ZkError {
                match code {
                    $($code => ZkError::$name,)*
                    _ => ZkError::SystemError,
                }
            }
        }
    };
}

errors! {
    /// An operation in a multi was rolled back because a later one failed.
    RolledBack = 0, "ok";
    /// An internal server error.
    SystemError = -1, "SystemError";
    /// An operation in a multi was skipped because an earlier one failed.
    RuntimeInconsistency = -2, "RuntimeInconsistency";
    /// The servers' data is inconsistent.
    DataInconsistency = -3, "DataInconsistency";
    /// The connection was lost before the response arrived. The request may have been applied.
    ConnectionLoss = -4, "ConnectionLoss";
    /// The request cannot be decoded.
    MarshallingError = -5, "MarshallingError";
    /// The server does not support the operation.
    Unimplemented = -6, "Unimplemented";
    /// The operation timed out.
    OperationTimeout = -7, "OperationTimeout";
    /// A path or flag is invalid.
    BadArguments = -8, "BadArguments";
    /// The new configuration has no connected quorum.
    NewConfigNoQuorum = -13, "NewConfigNoQuorum";
    /// Another reconfiguration is in progress.
    ReconfigInProgress = -14, "ReconfigInProgress";
    /// A generic API error.
    ApiError = -100, "APIError";
    /// The znode does not exist.
    NoNode = -101, "NoNode";
    /// The znode's ACL denies the operation.
    NoAuth = -102, "NoAuth";
    /// The znode's version does not match the expected version.
    BadVersion = -103, "BadVersion";
    /// Ephemeral znodes cannot have children.
    NoChildrenForEphemerals = -108, "NoChildrenForEphemerals";
    /// The znode already exists.
    NodeExists = -110, "NodeExists";
    /// The znode cannot be deleted because it has children.
    NotEmpty = -111, "Directory not empty";
    /// The session has expired.
    SessionExpired = -112, "Session expired";
    /// The ACL is invalid.
    InvalidAcl = -114, "InvalidACL";
    /// Authentication failed.
    AuthFailed = -115, "AuthFailed";
    /// The session has moved to another server.
    SessionMoved = -118, "Session moved";
    /// There is no such watch.
    NoWatcher = -121, "No such watcher";
    /// Dynamic reconfiguration is disabled.
    ReconfigDisabled = -123, "Reconfig is disabled";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_round_trip() {
        for code in [0, -4, -101, -110, -123] {
            assert_eq!(ZkError::from_code(code).code(), code);
        }
        assert_eq!(ZkError::from_code(77), ZkError::SystemError);
        assert_eq!(ZkError::NoNode.to_string(), "KeeperErrorCode = NoNode");
    }
}
