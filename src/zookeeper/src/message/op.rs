//! The operations by their numbers (`ZooDefs.OpCode`), and how nodes are created. Serves requests and the transaction log.

macro_rules! ops {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $short:literal;)*) => {
        /// An operation.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Op {
            $($(#[$doc])* $name,)*
        }

        impl Op {
            /// Its number.
            pub const fn code(self) -> i32 {
                match self {
                    $(Op::$name => $code,)*
                }
            }

            /// The operation of a number.
            pub const fn from_code(code: i32) -> Option<Op> {
                match code {
                    $($code => Some(Op::$name),)*
                    _ => None,
                }
            }

            /// What the command `cons` calls it.
            pub const fn short(self) -> &'static str {
                match self {
                    $(Op::$name => $short,)*
                }
            }
        }
    };
}

ops! {
    /// A node; the answer is its name.
    Create = 1, "CREA";
    /// A node is to go.
    Delete = 2, "DELE";
    /// About a node, if it is there.
    Exists = 3, "EXIS";
    /// A node's data.
    GetData = 4, "GETD";
    /// Other data.
    SetData = 5, "SETD";
    /// A node's rights.
    GetAcl = 6, "GETA";
    /// Other rights.
    SetAcl = 7, "SETA";
    /// The names of a node's children.
    GetChildren = 8, "GETC";
    /// Wait until this server has what the leader has.
    Sync = 9, "SYNC";
    /// The client is there.
    Ping = 11, "PING";
    /// The names of a node's children, and about the node.
    GetChildren2 = 12, "GETC";
    /// A node has a version.
    Check = 13, "CHEC";
    /// All or nothing.
    Multi = 14, "MULT";
    /// A node; the answer is its name and stat.
    Create2 = 15, "CREA";
    /// Other members of the quorum.
    Reconfig = 16, "RECO";
    /// Whether there is a watch.
    CheckWatches = 17, "CHKW";
    /// A watch is to go.
    RemoveWatches = 18, "REMW";
    /// A node that goes when its last child has gone.
    CreateContainer = 19, "CREA";
    /// Such a node goes.
    DeleteContainer = 20, "DELE";
    /// A node that goes when nothing happened to it for some time.
    CreateTtl = 21, "CREA";
    /// Several questions at once.
    MultiRead = 22, "MLTR";
    /// Who the client is.
    Auth = 100, "AUTH";
    /// What the client watches.
    SetWatches = 101, "SETW";
    /// The nodes that end with this session.
    GetEphemerals = 103, "GETE";
    /// How many nodes are below a node.
    CountDescendants = 104, "GETACN";
    /// What the client watches, lasting watches too.
    SetWatches2 = 105, "STW2";
    /// A watch that lasts.
    AddWatch = 106, "ADDW";
    /// Who the server thinks the client is.
    WhoAmI = 107, "HOMI";
    /// A session begins.
    CreateSession = -10, "SESS";
    /// A session ends.
    CloseSession = -11, "CLOS";
}

impl Op {
    /// Whether it is decided by the leader and leaves a transaction.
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

    /// Whether only servers of ZooKeeper 3.6 and later know it.
    pub const fn is_later(self) -> bool {
        matches!(
            self,
            Op::MultiRead | Op::GetEphemerals | Op::CountDescendants | Op::SetWatches2 | Op::AddWatch | Op::WhoAmI
        )
    }
}

/// How long a node lives, and whether its name gets a number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CreateMode {
    /// Until it is deleted.
    #[default]
    Persistent,
    /// Until its session ends.
    Ephemeral,
    /// Until it is deleted; its name gets the next number.
    PersistentSequential,
    /// Until its session ends; its name gets the next number.
    EphemeralSequential,
    /// Until its last child has gone.
    Container,
    /// Until nothing happened to it for some time.
    PersistentWithTtl,
    /// The same; its name gets the next number.
    PersistentSequentialWithTtl,
}

impl CreateMode {
    /// Its number on the wire.
    pub const fn flag(self) -> i32 {
        self as i32
    }

    /// The mode of a number.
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

    /// Whether the name gets a number.
    pub const fn is_sequential(self) -> bool {
        matches!(
            self,
            CreateMode::PersistentSequential
                | CreateMode::EphemeralSequential
                | CreateMode::PersistentSequentialWithTtl
        )
    }

    /// Whether the node ends with its session.
    pub const fn is_ephemeral(self) -> bool {
        matches!(self, CreateMode::Ephemeral | CreateMode::EphemeralSequential)
    }
}
