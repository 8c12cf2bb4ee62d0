//! The records of the metadata log, as Kafka's schemas name them (`metadata/.../common/metadata/*.json`).
//!
//! The number after each schema name is its record type ID.

use ottla_security::acl::AclBinding;
use std::sync::Arc;
use uuid::Uuid;

/// The directory ID of a replica that has no log directory yet (`DirectoryId.UNASSIGNED`).
pub const UNASSIGNED_DIRECTORY: Uuid = Uuid::nil();
/// The leader ID of a partition that has no leader (`LeaderConstants.NO_LEADER`).
pub const NO_LEADER: i32 = -1;
/// The leader ID in a [`PartitionChange`] that leaves the leader unchanged (`LeaderConstants.NO_LEADER_CHANGE`).
pub const NO_LEADER_CHANGE: i32 = -2;

/// An address a broker or controller listens on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Endpoint {
    /// Listener name, such as `PLAINTEXT`.
    pub name: String,
    /// Host name.
    pub host: String,
    /// TCP port.
    pub port: u16,
    /// The security protocol ID, such as 0 for `PLAINTEXT`.
    pub security_protocol: i16,
}

/// The range of feature levels that a node supports.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FeatureRange {
    /// The feature name, such as `metadata.version`.
    pub name: String,
    /// The lowest supported level.
    pub min_supported_version: i16,
    /// The highest supported level.
    pub max_supported_version: i16,
}

/// `RegisterBrokerRecord` (0): registers a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegisterBroker {
    /// The broker ID.
    pub broker_id: i32,
    /// A random ID generated when the process starts.
    pub incarnation_id: Uuid,
    /// The broker epoch: a metadata log offset in KRaft mode, or a zxid in ZooKeeper mode.
    pub broker_epoch: i64,
    /// The advertised listeners.
    pub endpoints: Vec<Endpoint>,
    /// The supported feature levels.
    pub features: Vec<FeatureRange>,
    /// The broker's rack (`broker.rack`).
    pub rack: Option<String>,
    /// Whether the broker is fenced. A new broker is fenced until its metadata catches up.
    pub fenced: bool,
    /// Whether the broker is in controlled shutdown.
    pub in_controlled_shutdown: bool,
    /// The IDs of the broker's log directories (KIP-858).
    pub log_dirs: Vec<Uuid>,
}

/// `UnregisterBrokerRecord` (1): removes a broker's registration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnregisterBroker {
    /// The broker ID.
    pub broker_id: i32,
    /// The broker epoch.
    pub broker_epoch: i64,
}

/// `TopicRecord` (2): creates a topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    /// The topic's name.
    pub name: String,
    /// The topic ID (KIP-516).
    pub topic_id: Uuid,
}

/// `PartitionRecord` (3): the full state of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Partition {
    /// The partition index.
    pub partition_id: i32,
    /// The topic ID.
    pub topic_id: Uuid,
    /// The assigned replicas. The first is the preferred leader.
    pub replicas: Vec<i32>,
    /// In-sync replicas.
    pub isr: Vec<i32>,
    /// Replicas that a reassignment removes.
    pub removing_replicas: Vec<i32>,
    /// Replicas that a reassignment adds.
    pub adding_replicas: Vec<i32>,
    /// The leader's broker ID, or [`NO_LEADER`].
    pub leader: i32,
    /// The leader recovery state: 1 (recovering) after an unclean election, and 0 once the leader has recovered (KIP-704).
    pub leader_recovery_state: i8,
    /// The leader epoch, incremented by every change that sets the leader.
    pub leader_epoch: i32,
    /// The partition epoch, incremented by every change.
    pub partition_epoch: i32,
    /// Log directory of each replica, in the order of `replicas`.
    pub directories: Vec<Uuid>,
    /// Eligible leader replicas (KIP-966).
    pub eligible_leader_replicas: Vec<i32>,
    /// The last known leader, recorded when the ISR becomes empty.
    pub last_known_elr: Vec<i32>,
}

/// `ConfigRecord` (4): sets or deletes a dynamic config.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// The resource type ID, such as 2 for a topic or 4 for a broker (`ConfigResource.Type`).
    pub resource_type: i8,
    /// The resource name, such as a topic name or broker ID. It is empty for the cluster-wide broker default.
    pub resource_name: String,
    /// The config name.
    pub name: String,
    /// The value, or `None` to delete the key.
    pub value: Option<String>,
}

/// `PartitionChangeRecord` (5): updates a partition. Fields that are `None` are unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionChange {
    /// The partition index.
    pub partition_id: i32,
    /// The topic ID.
    pub topic_id: Uuid,
    /// The new ISR.
    pub isr: Option<Vec<i32>>,
    /// The new leader, [`NO_LEADER`] or [`NO_LEADER_CHANGE`]. Setting it to the current leader still bumps the leader epoch.
    pub leader: i32,
    /// The new replica assignment.
    pub replicas: Option<Vec<i32>>,
    /// The new list of replicas that a reassignment is removing.
    pub removing_replicas: Option<Vec<i32>>,
    /// The new list of replicas that a reassignment is adding.
    pub adding_replicas: Option<Vec<i32>>,
    /// The new leader recovery state: 0 for recovered, 1 for recovering, or -1 for no change.
    pub leader_recovery_state: i8,
    /// The new log directory of each replica.
    pub directories: Option<Vec<Uuid>>,
    /// The new eligible leader replicas.
    pub eligible_leader_replicas: Option<Vec<i32>>,
    /// The new last known ELR, which holds the last known leader.
    pub last_known_elr: Option<Vec<i32>>,
}

impl PartitionChange {
    /// Creates an empty change.
    pub fn new(topic_id: Uuid, partition_id: i32) -> PartitionChange {
        PartitionChange {
            partition_id,
            topic_id,
            isr: None,
            leader: NO_LEADER_CHANGE,
            replicas: None,
            removing_replicas: None,
            adding_replicas: None,
            leader_recovery_state: -1,
            directories: None,
            eligible_leader_replicas: None,
            last_known_elr: None,
        }
    }

    /// Whether nothing would change (`PartitionChangeBuilder.changeRecordIsNoOp`).
    pub fn is_no_op(&self) -> bool {
        *self == PartitionChange::new(self.topic_id, self.partition_id)
    }
}

/// `UserScramCredentialRecord` (11): a user's SCRAM credential.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UserScramCredential {
    /// The user name.
    pub name: String,
    /// The SCRAM mechanism: 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512.
    pub mechanism: i8,
    /// The salt generated by the client.
    pub salt: Vec<u8>,
    /// The `StoredKey` defined in RFC 5802.
    pub stored_key: Vec<u8>,
    /// The `ServerKey` defined in RFC 5802.
    pub server_key: Vec<u8>,
    /// The number of hash iterations.
    pub iterations: i32,
}

/// `FeatureLevelRecord` (12): sets a feature's finalized level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeatureLevel {
    /// The feature name, such as `metadata.version`.
    pub name: String,
    /// The finalized level. Level 0 disables the feature.
    pub feature_level: i16,
}

/// `ClientQuotaRecord` (14): sets or removes a client quota.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientQuota {
    /// The quota entity as (type, name) pairs. A name of `None` means the default entity.
    pub entity: Vec<(String, Option<String>)>,
    /// The quota key, such as `producer_byte_rate`.
    pub key: String,
    /// The quota value as `f64::to_bits`, so that the record can implement `Eq`.
    pub value_bits: u64,
    /// Whether to remove the quota.
    pub remove: bool,
}

/// `ProducerIdsRecord` (15): allocates a block of producer IDs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProducerIds {
    /// The broker that the block was allocated to.
    pub broker_id: i32,
    /// The broker epoch.
    pub broker_epoch: i64,
    /// The first unallocated producer ID.
    pub next_producer_id: i64,
}

/// `BrokerRegistrationChangeRecord` (17): updates a broker's registration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerRegistrationChange {
    /// The broker ID.
    pub broker_id: i32,
    /// The broker epoch.
    pub broker_epoch: i64,
    /// The fencing change: 1 to fence the broker, -1 to unfence it, or 0 for no change.
    pub fenced: i8,
    /// The shutdown change: 1 if the broker enters controlled shutdown, or 0 for no change.
    pub in_controlled_shutdown: i8,
    /// The broker's online log directories, or empty for no change.
    pub log_dirs: Vec<Uuid>,
    /// The log directories that accept no new replicas (KIP-1066), or `None` for no change.
    pub cordoned_log_dirs: Option<Vec<Uuid>>,
}

/// `RegisterControllerRecord` (27): registers a controller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegisterController {
    /// The controller's node ID.
    pub controller_id: i32,
    /// A random ID generated when the process starts.
    pub incarnation_id: Uuid,
    /// Whether the controller is ready for a migration from ZooKeeper. Ottla's controllers report `false`.
    pub zk_migration_ready: bool,
    /// The advertised listeners.
    pub endpoints: Vec<Endpoint>,
    /// The supported feature levels.
    pub features: Vec<FeatureRange>,
}

/// One record of the metadata log.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the wrapped types are documented")]
pub enum MetadataRecord {
    RegisterBroker(RegisterBroker),
    UnregisterBroker(UnregisterBroker),
    Topic(Topic),
    Partition(Partition),
    Config(Config),
    PartitionChange(PartitionChange),
    /// `RemoveTopicRecord` (9): deletes a topic.
    RemoveTopic {
        topic_id: Uuid,
    },
    UserScramCredential(UserScramCredential),
    FeatureLevel(FeatureLevel),
    ClientQuota(ClientQuota),
    ProducerIds(ProducerIds),
    BrokerRegistrationChange(BrokerRegistrationChange),
    /// `AccessControlEntryRecord` (18): creates an ACL.
    AccessControlEntry {
        id: Uuid,
        acl: Arc<AclBinding>,
    },
    /// `RemoveAccessControlEntryRecord` (19): deletes an ACL.
    RemoveAccessControlEntry {
        id: Uuid,
    },
    /// `NoOpRecord` (20), written every `metadata.max.idle.interval.ms`.
    NoOp,
    /// `RemoveUserScramCredentialRecord` (22): deletes a SCRAM credential.
    RemoveUserScramCredential {
        name: String,
        mechanism: i8,
    },
    /// `BeginTransactionRecord` (23): starts a metadata transaction.
    BeginTransaction {
        name: Option<String>,
    },
    /// `EndTransactionRecord` (24): commits a metadata transaction.
    EndTransaction,
    /// `AbortTransactionRecord` (25): marks a metadata transaction as aborted.
    AbortTransaction {
        reason: Option<String>,
    },
    RegisterController(RegisterController),
    /// `ClearElrRecord` (28): clears a topic's ELRs after min ISR changes. An empty name means all topics.
    ClearElr {
        topic_name: String,
    },
}

impl MetadataRecord {
    /// The record type ID (`MetadataRecordType`).
    pub fn api_key(&self) -> u32 {
        match self {
            MetadataRecord::RegisterBroker(_) => 0,
            MetadataRecord::UnregisterBroker(_) => 1,
            MetadataRecord::Topic(_) => 2,
            MetadataRecord::Partition(_) => 3,
            MetadataRecord::Config(_) => 4,
            MetadataRecord::PartitionChange(_) => 5,
            MetadataRecord::RemoveTopic { .. } => 9,
            MetadataRecord::UserScramCredential(_) => 11,
            MetadataRecord::FeatureLevel(_) => 12,
            MetadataRecord::ClientQuota(_) => 14,
            MetadataRecord::ProducerIds(_) => 15,
            MetadataRecord::BrokerRegistrationChange(_) => 17,
            MetadataRecord::AccessControlEntry { .. } => 18,
            MetadataRecord::RemoveAccessControlEntry { .. } => 19,
            MetadataRecord::NoOp => 20,
            MetadataRecord::RemoveUserScramCredential { .. } => 22,
            MetadataRecord::BeginTransaction { .. } => 23,
            MetadataRecord::EndTransaction => 24,
            MetadataRecord::AbortTransaction { .. } => 25,
            MetadataRecord::RegisterController(_) => 27,
            MetadataRecord::ClearElr { .. } => 28,
        }
    }

    /// The schema version in which Kafka writes this record at `metadata.version` 4.3.
    pub fn version(&self) -> u32 {
        match self {
            MetadataRecord::RegisterBroker(_) => 4,
            MetadataRecord::Partition(_) | MetadataRecord::PartitionChange(_) => 2,
            MetadataRecord::BrokerRegistrationChange(change) if change.cordoned_log_dirs.is_some() => 3,
            MetadataRecord::BrokerRegistrationChange(change) if !change.log_dirs.is_empty() => 2,
            MetadataRecord::BrokerRegistrationChange(change) if change.in_controlled_shutdown != 0 => 1,
            _ => 0,
        }
    }

    /// The type's name as `kafka-dump-log` prints it.
    pub fn type_name(&self) -> &'static str {
        match self {
            MetadataRecord::RegisterBroker(_) => "REGISTER_BROKER_RECORD",
            MetadataRecord::UnregisterBroker(_) => "UNREGISTER_BROKER_RECORD",
            MetadataRecord::Topic(_) => "TOPIC_RECORD",
            MetadataRecord::Partition(_) => "PARTITION_RECORD",
            MetadataRecord::Config(_) => "CONFIG_RECORD",
            MetadataRecord::PartitionChange(_) => "PARTITION_CHANGE_RECORD",
            MetadataRecord::RemoveTopic { .. } => "REMOVE_TOPIC_RECORD",
            MetadataRecord::UserScramCredential(_) => "USER_SCRAM_CREDENTIAL_RECORD",
            MetadataRecord::FeatureLevel(_) => "FEATURE_LEVEL_RECORD",
            MetadataRecord::ClientQuota(_) => "CLIENT_QUOTA_RECORD",
            MetadataRecord::ProducerIds(_) => "PRODUCER_IDS_RECORD",
            MetadataRecord::BrokerRegistrationChange(_) => "BROKER_REGISTRATION_CHANGE_RECORD",
            MetadataRecord::AccessControlEntry { .. } => "ACCESS_CONTROL_ENTRY_RECORD",
            MetadataRecord::RemoveAccessControlEntry { .. } => "REMOVE_ACCESS_CONTROL_ENTRY_RECORD",
            MetadataRecord::NoOp => "NO_OP_RECORD",
            MetadataRecord::RemoveUserScramCredential { .. } => "REMOVE_USER_SCRAM_CREDENTIAL_RECORD",
            MetadataRecord::BeginTransaction { .. } => "BEGIN_TRANSACTION_RECORD",
            MetadataRecord::EndTransaction => "END_TRANSACTION_RECORD",
            MetadataRecord::AbortTransaction { .. } => "ABORT_TRANSACTION_RECORD",
            MetadataRecord::RegisterController(_) => "REGISTER_CONTROLLER_RECORD",
            MetadataRecord::ClearElr { .. } => "CLEAR_ELR_RECORD",
        }
    }
}
