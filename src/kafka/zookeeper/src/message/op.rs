//! Opcodes (`ZooDefs.OpCode`) and create modes, used in requests and in the transaction log.

macro_rules! ops {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $short:literal;)*) => {
        /// An operation.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Op {
            $($(#[$doc])* $name,)*
        }

        impl Op {
            /// The opcode.
            pub const fn code(self) -> i32 {
                match self {
                    $(Op::$name => $code,)*
                }
            }

            /// Looks up an operation by opcode.
            pub const fn from_code(code: i32) -> Option<Op> {
                match code {
                    $($code => Some(Op::$name),)*
                    _ => None,
                }
            }

            /// The abbreviation that the `cons` command prints.
            pub const fn short(self) -> &'static str {
                match self {
                    $(Op::$name => $short,)*
                }
            }
        }
    };
}

ops! {
    /// Creates a znode and returns its path.
    Create = 1, "CREA";
    /// Deletes a znode.
    Delete = 2, "DELE";
    /// Returns a znode's stat if it exists.
    Exists = 3, "EXIS";
    /// Reads a znode's data.
    GetData = 4, "GETD";
    /// Sets a znode's data.
    SetData = 5, "SETD";
    /// Reads a znode's ACL.
    GetAcl = 6, "GETA";
    /// Sets a znode's ACL.
    SetAcl = 7, "SETA";
    /// Lists a znode's children.
    GetChildren = 8, "GETC";
    /// Waits until the server has caught up with the leader.
    Sync = 9, "SYNC";
    /// Keeps the session alive.
    Ping = 11, "PING";
    /// Lists a znode's children and returns its stat.
    GetChildren2 = 12, "GETC";
    /// Checks a znode's version.
    Check = 13, "CHEC";
    /// Applies several operations atomically.
    Multi = 14, "MULT";
    /// Creates a znode and returns its path and stat.
    Create2 = 15, "CREA";
    /// Changes the ensemble's membership.
    Reconfig = 16, "RECO";
    /// Checks whether a watch exists.
    CheckWatches = 17, "CHKW";
    /// Removes watches.
    RemoveWatches = 18, "REMW";
    /// Creates a container znode, which is deleted after its last child.
    CreateContainer = 19, "CREA";
    /// Deletes an empty container znode.
    DeleteContainer = 20, "DELE";
    /// Creates a znode with a time to live.
    CreateTtl = 21, "CREA";
    /// Performs several reads.
    MultiRead = 22, "MLTR";
    /// Authenticates the client.
    Auth = 100, "AUTH";
    /// Restores watches after reconnecting.
    SetWatches = 101, "SETW";
    /// Lists the session's ephemeral znodes.
    GetEphemerals = 103, "GETE";
    /// Counts a znode's descendants.
    CountDescendants = 104, "GETACN";
    /// Like `SetWatches`, but includes persistent watches.
    SetWatches2 = 105, "STW2";
    /// Adds a persistent watch.
    AddWatch = 106, "ADDW";
    /// Returns the client's authenticated identities.
    WhoAmI = 107, "HOMI";
    /// Creates a session.
    CreateSession = -10, "SESS";
    /// Closes a session.
    CloseSession = -11, "CLOS";
}

impl Op {
    /// Whether the operation goes through the leader and produces a transaction.
    pub const fn writes(self) -> bool {
        matches!(
            self,
            Op::Create
                | Op::Create2
                | Op::CreateContainer
                | Op::CreateTtl
                | Op::Delete
                | Op::DeleteContainer
                | Op::SetData
                | Op::SetAcl
                | Op::Check
                | Op::Multi
                | Op::Reconfig
                | Op::CreateSession
                | Op::CloseSession
        )
    }

    /// Whether the operation was added after ZooKeeper 3.5.
    pub const fn is_newer_than_3_5(self) -> bool {
        matches!(
            self,
            Op::MultiRead | Op::GetEphemerals | Op::CountDescendants | Op::SetWatches2 | Op::AddWatch | Op::WhoAmI
        )
    }
}

/// A znode's lifetime, and whether its name gets a sequence number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CreateMode {
    /// Exists until it is deleted.
    #[default]
    Persistent,
    /// Deleted when its session ends.
    Ephemeral,
    /// Persistent, with a sequence number appended to the name.
    PersistentSequential,
    /// Ephemeral, with a sequence number appended to the name.
    EphemeralSequential,
    /// Deleted after its last child is deleted.
    Container,
    /// Deleted if it is not modified within its TTL.
    PersistentWithTtl,
    /// Like `PersistentWithTtl`, with a sequence number appended to the name.
    PersistentSequentialWithTtl,
}

impl CreateMode {
    /// The wire value.
    pub const fn flag(self) -> i32 {
        self as i32
    }

    /// Looks up a mode by wire value.
    pub const fn from_flag(flag: i32) -> Option<CreateMode> {
        Some(match flag {
            0 => CreateMode::Persistent,
            1 => CreateMode::Ephemeral,
            2 => CreateMode::PersistentSequential,
            3 => CreateMode::EphemeralSequential,
            4 => CreateMode::Container,
            5 => CreateMode::PersistentWithTtl,
            6 => CreateMode::PersistentSequentialWithTtl,
            _ => return None,
        })
    }

    /// Whether a sequence number is appended to the name.
    pub const fn is_sequential(self) -> bool {
        matches!(
            self,
            CreateMode::PersistentSequential
                | CreateMode::EphemeralSequential
                | CreateMode::PersistentSequentialWithTtl
        )
    }

    /// Whether the znode is deleted when its session ends.
    pub const fn is_ephemeral(self) -> bool {
        matches!(self, CreateMode::Ephemeral | CreateMode::EphemeralSequential)
    }
}
