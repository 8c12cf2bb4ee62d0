//! What ZooKeeper answers when it does not do something (`KeeperException.Code`). Serves servers and clients; invariant: the code on the
//! wire and the name that tools print belong together here and nowhere else.

use thiserror::Error;

macro_rules! errors {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $text:literal;)*) => {
        /// An error of ZooKeeper.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
        pub enum ZkError {
            $($(#[$doc])* #[error("KeeperErrorCode = {}", $text)] $name,)*
        }

        impl ZkError {
            /// The number on the wire.
            pub const fn code(self) -> i32 {
                match self {
                    $(ZkError::$name => $code,)*
                }
            }

            /// The error of a number; one that is not known is a system error.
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
    /// A part of a multi that would have been done, had all others been fine.
    RolledBack = 0, "ok";
    /// Something is wrong with the server.
    SystemError = -1, "SystemError";
    /// A part of a multi behind the one that failed.
    RuntimeInconsistency = -2, "RuntimeInconsistency";
    /// Two servers do not have the same.
    DataInconsistency = -3, "DataInconsistency";
    /// The connection went while the request was on its way: it may have been done.
    ConnectionLoss = -4, "ConnectionLoss";
    /// The request can't be read.
    MarshallingError = -5, "MarshallingError";
    /// This server can't do that.
    Unimplemented = -6, "Unimplemented";
    /// It took too long.
    OperationTimeout = -7, "OperationTimeout";
    /// A path or a flag that can't be.
    BadArguments = -8, "BadArguments";
    /// No quorum of the new members is there.
    NewConfigNoQuorum = -13, "NewConfigNoQuorum";
    /// Members are being changed already.
    ReconfigInProgress = -14, "ReconfigInProgress";
    /// Any other error of an operation.
    ApiError = -100, "APIError";
    /// No such node.
    NoNode = -101, "NoNode";
    /// The node's list of rights does not have this client.
    NoAuth = -102, "NoAuth";
    /// The node has another version.
    BadVersion = -103, "BadVersion";
    /// Nodes that end with their session have no children.
    NoChildrenForEphemerals = -108, "NoChildrenForEphemerals";
    /// The node is there already.
    NodeExists = -110, "NodeExists";
    /// The node has children.
    NotEmpty = -111, "Directory not empty";
    /// The session is over.
    SessionExpired = -112, "Session expired";
    /// The list of rights can't be.
    InvalidAcl = -114, "InvalidACL";
    /// Who the client says it is could not be confirmed.
    AuthFailed = -115, "AuthFailed";
    /// The session goes on at another server.
    SessionMoved = -118, "Session moved";
    /// There is no such watch.
    NoWatcher = -121, "No such watcher";
    /// Members can't be changed here.
    ReconfigDisabled = -123, "Reconfig is disabled";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_go_there_and_back() {
        for code in [0, -4, -101, -110, -123] {
            assert_eq!(ZkError::from_code(code).code(), code);
        }
        assert_eq!(ZkError::from_code(77), ZkError::SystemError);
        assert_eq!(ZkError::NoNode.to_string(), "KeeperErrorCode = NoNode");
    }
}
