//! Admin client results. Where Kafka's `Admin` reports errors per topic, partition or group, each has its own `Result`.

use crate::{CallId, ConfigResource, JavaError, Node, OffsetAndMetadata, StreamsGroupDescription, TopicPartition};
use ottla_security::acl::AclBinding;
use ottla_wire::scram::ScramMechanism;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// The completion of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdminEvent {
    /// The call's ID.
    pub call: CallId,
    /// The response, or the error that failed the whole call.
    pub result: Result<AdminResponse, JavaError>,
}

/// A separate result for each key.
pub type ResultMap<K, V> = BTreeMap<K, Result<V, JavaError>>;

/// The response to an admin request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminResponse {
    /// Topic listings by name.
    Topics(BTreeMap<String, TopicListing>),
    /// Topic descriptions by name.
    TopicDescriptions(ResultMap<String, TopicDescription>),
    /// Topic descriptions by ID.
    TopicDescriptionsById(ResultMap<Uuid, TopicDescription>),
    /// The result for each topic.
    TopicsCreated(ResultMap<String, CreatedTopic>),
    /// The result for each topic.
    TopicsDeleted(ResultMap<String, ()>),
    /// The result for each topic.
    PartitionsCreated(ResultMap<String, ()>),
    /// The configuration of each resource.
    Configs(ResultMap<ConfigResource, Vec<ConfigEntry>>),
    /// The result for each resource.
    ConfigsAltered(ResultMap<ConfigResource, ()>),
    /// The offset of each partition.
    Offsets(ResultMap<TopicPartition, ListedOffset>),
    /// The result for each partition. A partition that needed no election has an `ElectionNotNeededException`, or is omitted if
    /// the request was for all partitions.
    LeadersElected(ResultMap<TopicPartition, ()>),
    /// The reassignments in progress.
    Reassignments(BTreeMap<TopicPartition, PartitionReassignment>),
    /// The result for each partition.
    ReassignmentsAltered(ResultMap<TopicPartition, ()>),
    /// The cluster's description.
    Cluster(ClusterDescription),
    /// The groups, and the errors from brokers that failed to list theirs.
    Groups {
        /// The groups that were listed.
        groups: Vec<GroupListing>,
        /// The errors from brokers that failed to list their groups.
        errors: Vec<JavaError>,
    },
    /// The description of each group.
    GroupDescriptions(ResultMap<String, GroupDescription>),
    /// A streams group's description.
    StreamsGroup(Box<StreamsGroupDescription>),
    /// Committed offsets by partition. An explicitly requested partition without one maps to `None`.
    GroupOffsets(BTreeMap<TopicPartition, Option<OffsetAndMetadata>>),
    /// The result for each partition.
    GroupOffsetsAltered(ResultMap<TopicPartition, ()>),
    /// The result for each partition.
    GroupOffsetsDeleted(ResultMap<TopicPartition, ()>),
    /// The result for each group.
    GroupsDeleted(ResultMap<String, ()>),
    /// A share group's offsets by partition, or `None` if the partition has no start offset yet.
    SharePositions(BTreeMap<TopicPartition, Option<SharePosition>>),
    /// The result for each topic.
    ShareGroupOffsetsDeleted(ResultMap<String, ()>),
    /// The new log start offset of each partition.
    RecordsDeleted(ResultMap<TopicPartition, i64>),
    /// The result for each partition.
    ReplicaLogDirsAltered(ResultMap<TopicPartition, ()>),
    /// Each broker's log directories, keyed by path.
    LogDirs(ResultMap<i32, BTreeMap<String, LogDir>>),
    /// The state of the metadata quorum.
    Quorum(QuorumInfo),
    /// The cluster's features.
    Features(FeatureMetadata),
    /// The result for each feature.
    FeaturesUpdated(ResultMap<String, ()>),
    /// Entities with their quotas.
    ClientQuotas(Vec<QuotaEntry>),
    /// Each user's SCRAM mechanisms and iteration counts, in response order. Users without credentials are omitted.
    Credentials(Vec<(String, Vec<(ScramMechanism, i32)>)>),
    /// The ACLs that a filter selected.
    Acls(Vec<AclBinding>),
    /// The configurable resources.
    ConfigResources(Vec<ConfigResource>),
    /// The transactions on each broker.
    Transactions(ResultMap<i32, Vec<TransactionListing>>),
    /// The description of each transactional ID.
    TransactionDescriptions(ResultMap<String, TransactionDescription>),
    /// The active producers of each partition.
    Producers(ResultMap<TopicPartition, Vec<ProducerState>>),
    /// The result for each partition.
    TransactionAborted(ResultMap<TopicPartition, ()>),
    /// The result for each transactional ID.
    ProducersFenced(ResultMap<String, ()>),
    /// API keys with their lowest and highest versions.
    ApiVersions(Vec<(i16, i16, i16)>),
    /// The operation succeeded and returns no data.
    Done,
}

/// An entity with its quotas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuotaEntry {
    /// Entity types and names. `None` means the default entity.
    pub entity: Vec<(String, Option<String>)>,
    /// Quota values by key, as `f64` bits.
    pub values: BTreeMap<String, u64>,
}

/// An entry returned by `listTopics`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicListing {
    /// The topic ID.
    pub id: Uuid,
    /// Whether this is an internal topic.
    pub is_internal: bool,
}

/// A topic's description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicDescription {
    /// The topic name.
    pub name: String,
    /// The topic ID.
    pub id: Uuid,
    /// Whether this is an internal topic.
    pub is_internal: bool,
    /// The partitions, sorted by index.
    pub partitions: Vec<PartitionDescription>,
}

/// A partition's leader and replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionDescription {
    /// The partition index.
    pub partition: i32,
    /// The leader's broker ID, if the partition has a leader.
    pub leader: Option<i32>,
    /// The replicas, in order of preference.
    pub replicas: Vec<i32>,
    /// The in-sync replicas, in the controller's order.
    pub isr: Vec<i32>,
    /// The eligible leader replicas, if the broker reports them.
    pub elr: Option<Vec<i32>>,
    /// The last known eligible leader replicas, if the broker reports them.
    pub last_known_elr: Option<Vec<i32>>,
    /// The offline replicas.
    pub offline: Vec<i32>,
}

/// A newly created topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CreatedTopic {
    /// The topic ID.
    pub id: Uuid,
    /// The partition count.
    pub partitions: i32,
    /// The replication factor.
    pub replication_factor: i16,
}

/// A setting and its current value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigEntry {
    /// The configuration key.
    pub name: String,
    /// The value, or `None` if it is unset or sensitive.
    pub value: Option<String>,
    /// The source of the value.
    pub source: ConfigSource,
    /// Whether the value cannot be changed while the broker is running.
    pub is_read_only: bool,
    /// Whether the value is sensitive and therefore hidden.
    pub is_sensitive: bool,
    /// The synonyms (name, value, source) in order of precedence, if requested.
    pub synonyms: Vec<(String, Option<String>, ConfigSource)>,
    /// The type's code (1 boolean, 2 string, 3 int, 4 short, 5 long, 6 double, 7 list, 8 class, 9 password).
    pub config_type: i8,
    /// The key's documentation, if requested.
    pub documentation: Option<String>,
}

/// The source of a configuration value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigSource {
    /// A topic-level override.
    DynamicTopic,
    /// A dynamic value for this broker.
    DynamicBroker,
    /// A dynamic cluster-wide default for all brokers.
    DynamicDefaultBroker,
    /// Set in the broker's properties file.
    StaticBroker,
    /// The built-in default.
    Default,
    /// A broker's log level.
    DynamicBrokerLogger,
    /// Set for this client metrics subscription.
    ClientMetrics,
    /// Set for this group.
    Group,
    /// A source that this client does not recognize.
    Unknown,
}

impl ConfigSource {
    /// Converts the `config_source` value of a DescribeConfigs response.
    pub const fn from_code(code: i8) -> ConfigSource {
        match code {
            1 => ConfigSource::DynamicTopic,
            2 => ConfigSource::DynamicBroker,
            3 => ConfigSource::DynamicDefaultBroker,
            4 => ConfigSource::StaticBroker,
            5 => ConfigSource::Default,
            6 => ConfigSource::DynamicBrokerLogger,
            7 => ConfigSource::ClientMetrics,
            8 => ConfigSource::Group,
            _ => ConfigSource::Unknown,
        }
    }

    /// The name of Kafka's enum constant, as kafka-configs prints it.
    pub const fn as_str(self) -> &'static str {
        match self {
            ConfigSource::DynamicTopic => "DYNAMIC_TOPIC_CONFIG",
            ConfigSource::DynamicBroker => "DYNAMIC_BROKER_CONFIG",
            ConfigSource::DynamicDefaultBroker => "DYNAMIC_DEFAULT_BROKER_CONFIG",
            ConfigSource::StaticBroker => "STATIC_BROKER_CONFIG",
            ConfigSource::Default => "DEFAULT_CONFIG",
            ConfigSource::DynamicBrokerLogger => "DYNAMIC_BROKER_LOGGER_CONFIG",
            ConfigSource::ClientMetrics => "DYNAMIC_CLIENT_METRICS_CONFIG",
            ConfigSource::Group => "DYNAMIC_GROUP_CONFIG",
            ConfigSource::Unknown => "UNKNOWN",
        }
    }
}

/// An offset returned by `listOffsets`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListedOffset {
    /// The offset; -1 if there is none.
    pub offset: i64,
    /// The record's timestamp, or -1 if there is none.
    pub timestamp_ms: i64,
    /// The leader epoch of the offset, if known.
    pub leader_epoch: Option<i32>,
}

/// A reassignment in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionReassignment {
    /// The current replicas.
    pub replicas: Vec<i32>,
    /// The replicas being added.
    pub adding: Vec<i32>,
    /// The replicas being removed.
    pub removing: Vec<i32>,
}

/// A cluster's description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterDescription {
    /// The cluster ID.
    pub cluster_id: String,
    /// The node reported as the controller, if known.
    pub controller: Option<Node>,
    /// The brokers, or the controllers if the client uses `bootstrap.controllers`.
    pub nodes: Vec<Node>,
}

/// A share group's progress in a partition (`SharePartitionOffsetInfo`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SharePosition {
    /// The offset of the first record whose delivery is not complete.
    pub start_offset: i64,
    /// The leader epoch of the partition.
    pub leader_epoch: Option<i32>,
    /// The number of records whose delivery is not complete, if the broker reports it.
    pub lag: Option<i64>,
}

/// An entry returned by `listTransactions`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionListing {
    /// The transactional ID.
    pub transactional_id: String,
    /// The producer ID.
    pub producer_id: i64,
    /// The transaction state, such as `Ongoing`.
    pub state: String,
}

/// The description of a transactional ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TransactionDescription {
    /// The broker ID of the transaction coordinator.
    pub coordinator_id: i32,
    /// The transaction state, such as `Ongoing`.
    pub state: String,
    /// The producer ID.
    pub producer_id: i64,
    /// The producer's epoch.
    pub producer_epoch: i16,
    /// `transaction.timeout.ms`.
    pub timeout_ms: i32,
    /// The transaction's start time, in Unix milliseconds.
    pub start_ms: Option<i64>,
    /// The partitions in the transaction.
    pub partitions: BTreeSet<TopicPartition>,
}

/// A producer's state in one partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProducerState {
    /// The producer ID.
    pub producer_id: i64,
    /// The producer's latest epoch.
    pub producer_epoch: i32,
    /// The sequence number of the producer's last record, or -1 if it has written none in this epoch.
    pub last_sequence: i32,
    /// The time of the producer's last write, in Unix milliseconds.
    pub last_timestamp_ms: i64,
    /// The coordinator epoch of the producer's last transaction marker.
    pub coordinator_epoch: Option<i32>,
    /// The first offset of the producer's open transaction, if any.
    pub transaction_start_offset: Option<i64>,
}

/// An entry returned by `listGroups`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupListing {
    /// The group ID.
    pub group_id: String,
    /// The protocol type, such as `consumer` or `share`. It may be empty.
    pub protocol_type: String,
    /// The group state, such as `Stable`.
    pub state: String,
    /// The group type, such as `Classic`.
    pub group_type: String,
}

/// A group's description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupDescription {
    /// The group ID.
    pub group_id: String,
    /// The group state, such as `Stable`.
    pub state: String,
    /// The group type: `Classic`, `Consumer` or `Share`.
    pub group_type: String,
    /// The assignor's name, empty if there is none.
    pub assignor: String,
    /// The coordinator.
    pub coordinator: Node,
    /// The members, in response order.
    pub members: Vec<MemberDescription>,
    /// The group epoch, or `None` for a classic group.
    pub group_epoch: Option<i32>,
    /// The target assignment's epoch, or `None` for a classic group.
    pub target_assignment_epoch: Option<i32>,
}

/// A member of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberDescription {
    /// The member ID.
    pub member_id: String,
    /// The `group.instance.id` of a static member.
    pub group_instance_id: Option<String>,
    /// The member's `client.id`.
    pub client_id: String,
    /// The member's host, such as `/127.0.0.1`.
    pub host: String,
    /// The current assignment.
    pub assignment: BTreeSet<TopicPartition>,
    /// The target assignment, or `None` in a classic or share group.
    pub target_assignment: Option<BTreeSet<TopicPartition>>,
    /// The member epoch, or `None` in a classic group.
    pub member_epoch: Option<i32>,
    /// Whether the member uses the consumer protocol (KIP-848), if the broker reports it.
    pub upgraded: Option<bool>,
}

/// A broker's log directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogDir {
    /// The error, if the directory is unusable.
    pub error: Option<JavaError>,
    /// The replicas in the directory.
    pub replicas: BTreeMap<TopicPartition, ReplicaInfo>,
    /// The size of the volume in bytes, or -1 if unknown.
    pub total_bytes: i64,
    /// The free space in bytes, or -1 if unknown.
    pub usable_bytes: i64,
}

/// A replica in a directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaInfo {
    /// The log size in bytes.
    pub size_bytes: i64,
    /// The replica's lag in offsets.
    pub offset_lag: i64,
    /// Whether this is a future replica, being moved here from another directory.
    pub is_future: bool,
}

/// The state of the metadata quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumInfo {
    /// The leader's node ID.
    pub leader_id: i32,
    /// The leader's epoch.
    pub leader_epoch: i64,
    /// The high watermark of the metadata log.
    pub high_watermark: i64,
    /// The voters.
    pub voters: Vec<QuorumReplica>,
    /// The observers, which replicate the log but do not vote.
    pub observers: Vec<QuorumReplica>,
    /// Each voter's endpoints (listener, host, port), keyed by node ID.
    pub nodes: BTreeMap<i32, Vec<(String, String, u16)>>,
}

/// A voter or observer of the metadata quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuorumReplica {
    /// The replica's node ID.
    pub replica_id: i32,
    /// The ID of the replica's log directory.
    pub directory_id: Uuid,
    /// The replica's log end offset.
    pub log_end_offset: i64,
    /// The time of the replica's last fetch, in Unix milliseconds.
    pub last_fetch_ms: Option<i64>,
    /// The last time that the replica was caught up with the leader, in Unix milliseconds.
    pub last_caught_up_ms: Option<i64>,
}

/// The cluster's features.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeatureMetadata {
    /// The minimum and maximum finalized level of each feature.
    pub finalized: BTreeMap<String, (i16, i16)>,
    /// The epoch of the finalized features.
    pub finalized_epoch: Option<i64>,
    /// The minimum and maximum supported level of each feature.
    pub supported: BTreeMap<String, (i16, i16)>,
}
