//! The enumerations in an ACL, with their codes in the protocol and their two spellings.

use ottla_wire::KafkaVersion;
use std::fmt::{Display, Formatter, Result};

/// Declares an enumeration whose codes count from 0, which is `UNKNOWN`.
macro_rules! coded_enum {
    ($(#[$doc:meta])* $type:ident { $($(#[$variant_doc:meta])* $variant:ident = $name:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum $type {
            /// A code or name that this version does not know.
            Unknown,
            $($(#[$variant_doc])* $variant,)*
        }

        impl $type {
            /// All values, in order of code.
            pub const VALUES: &'static [$type] = &[Self::Unknown, $(Self::$variant,)*];

            /// The code in requests and metadata records.
            pub const fn code(self) -> i8 {
                self as i8
            }

            /// The value with this code, or `Unknown`.
            pub fn from_code(code: i8) -> Self {
                Self::VALUES.get(code as usize).copied().unwrap_or(Self::Unknown)
            }

            /// The name of the Java constant, such as `DESCRIBE_CONFIGS`. `Display` prints this.
            pub const fn name(self) -> &'static str {
                match self {
                    Self::Unknown => "UNKNOWN",
                    $(Self::$variant => $name,)*
                }
            }

            /// The value with this [`name`](Self::name) in any letter case, or `Unknown`.
            pub fn from_name(name: &str) -> Self {
                Self::VALUES.iter().copied().find(|value| value.name().eq_ignore_ascii_case(name)).unwrap_or(Self::Unknown)
            }

            /// The name on the command line and in ZooKeeper, such as `DescribeConfigs`.
            pub fn pascal_name(self) -> String {
                pascal_case(self.name())
            }

            /// The value with this [`pascal_name`](Self::pascal_name) in any letter case, or `Unknown`.
            pub fn from_pascal_name(name: &str) -> Self {
                let is_named = |value: &Self| value.pascal_name().eq_ignore_ascii_case(name);
                Self::VALUES.iter().copied().find(is_named).unwrap_or(Self::Unknown)
            }
        }

        impl Display for $type {
            fn fmt(&self, f: &mut Formatter<'_>) -> Result {
                f.write_str(self.name())
            }
        }
    };
}

fn pascal_case(name: &str) -> String {
    name.split('_').map(|word| word[..1].to_owned() + &word[1..].to_ascii_lowercase()).collect()
}

coded_enum! {
    /// The type of resource that an ACL protects.
    ResourceType {
        /// In a filter: every type.
        Any = "ANY",
        /// A topic.
        Topic = "TOPIC",
        /// A group of any type.
        Group = "GROUP",
        /// The cluster, whose name is always [`CLUSTER_NAME`](super::CLUSTER_NAME).
        Cluster = "CLUSTER",
        /// A transactional ID.
        TransactionalId = "TRANSACTIONAL_ID",
        /// A delegation token.
        DelegationToken = "DELEGATION_TOKEN",
        /// A user, as the owner of delegation tokens.
        User = "USER",
    }
}

coded_enum! {
    /// How the name in a pattern is compared with the name of a resource.
    PatternType {
        /// In a filter: patterns of either type with exactly this name.
        Any = "ANY",
        /// In a filter: all patterns that apply to the resource with this name.
        Match = "MATCH",
        /// The whole name, or `*` for all resources.
        Literal = "LITERAL",
        /// The start of the name.
        Prefixed = "PREFIXED",
    }
}

coded_enum! {
    /// What a client does with a resource.
    AclOperation {
        /// In a filter: every operation.
        Any = "ANY",
        /// In an ACL: every operation.
        All = "ALL",
        /// Fetch from a topic, or be a member of a group.
        Read = "READ",
        /// Produce to a topic, or use a transactional ID.
        Write = "WRITE",
        /// Create a topic.
        Create = "CREATE",
        /// Delete a topic, its records or a group.
        Delete = "DELETE",
        /// Add partitions to a topic, or change the cluster, including its ACLs.
        Alter = "ALTER",
        /// See a resource and its metadata.
        Describe = "DESCRIBE",
        /// Send the requests that servers send to each other.
        ClusterAction = "CLUSTER_ACTION",
        /// Read the configuration.
        DescribeConfigs = "DESCRIBE_CONFIGS",
        /// Change the configuration.
        AlterConfigs = "ALTER_CONFIGS",
        /// Get a producer ID without Write on any topic.
        IdempotentWrite = "IDEMPOTENT_WRITE",
        /// Create delegation tokens for another user.
        CreateTokens = "CREATE_TOKENS",
        /// See the delegation tokens of another user.
        DescribeTokens = "DESCRIBE_TOKENS",
        /// Take part in a two-phase commit.
        TwoPhaseCommit = "TWO_PHASE_COMMIT",
    }
}

coded_enum! {
    /// Whether an ACL allows or denies.
    AclPermissionType {
        /// In a filter: both.
        Any = "ANY",
        /// Refuses the operation, whatever other ACLs allow.
        Deny = "DENY",
        /// Permits the operation, unless another ACL denies it.
        Allow = "ALLOW",
    }
}

impl ResourceType {
    /// The operations that apply to this type in Kafka 4.3 (`AclEntry.supportedOperations`), in order of code.
    pub const fn operations(self) -> &'static [AclOperation] {
        use AclOperation::*;
        match self {
            Self::Topic => &[Read, Write, Create, Delete, Alter, Describe, DescribeConfigs, AlterConfigs],
            Self::Group => &[Read, Delete, Describe, DescribeConfigs, AlterConfigs],
            Self::Cluster => &[Create, Alter, Describe, ClusterAction, DescribeConfigs, AlterConfigs, IdempotentWrite],
            Self::TransactionalId => &[Write, Describe, TwoPhaseCommit],
            Self::DelegationToken => &[Describe],
            Self::User => &[CreateTokens, DescribeTokens],
            Self::Unknown | Self::Any => &[],
        }
    }

    /// The operations that apply to this type in a version of Kafka.
    pub const fn operations_in(self, version: KafkaVersion) -> &'static [AclOperation] {
        use AclOperation::*;
        match self {
            Self::Group if version.has_zookeeper() => &[Read, Describe, Delete],
            Self::TransactionalId if version.has_zookeeper() => &[Describe, Write],
            _ => self.operations(),
        }
    }
}

impl AclOperation {
    /// Whether an Allow ACL for this operation also allows `requested`. A Deny ACL implies nothing.
    pub fn implies(self, requested: AclOperation) -> bool {
        use AclOperation::*;
        matches!((self, requested), (Read | Write | Delete | Alter, Describe) | (AlterConfigs, DescribeConfigs))
    }
}
