//! The admin client's requests, which correspond to the methods of Kafka's `Admin`.

use crate::{OffsetAndMetadata, TopicPartition};
use ottla_security::acl::AclBindingFilter;
use ottla_wire::scram::ScramMechanism;
use std::collections::BTreeMap;
use uuid::Uuid;

/// Identifies a call. IDs count up from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId(pub u64);

/// An admin operation and its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminRequest {
    /// `listTopics`.
    ListTopics {
        /// Whether to include internal topics.
        list_internal: bool,
    },
    /// `describeTopics` by name.
    DescribeTopics {
        /// The topic names.
        topics: Vec<String>,
    },
    /// `describeTopics` by id.
    DescribeTopicIds {
        /// The topic IDs.
        ids: Vec<Uuid>,
    },
    /// `createTopics`.
    CreateTopics {
        /// The topics to create.
        topics: Vec<NewTopic>,
        /// Validates the request without applying it.
        validate_only: bool,
    },
    /// `deleteTopics` by name.
    DeleteTopics {
        /// The topic names.
        topics: Vec<String>,
    },
    /// `createPartitions`.
    CreatePartitions {
        /// The new partitions of each topic.
        topics: BTreeMap<String, NewPartitions>,
        /// Validates the request without applying it.
        validate_only: bool,
    },
    /// `describeConfigs`.
    DescribeConfigs {
        /// The resources to describe.
        resources: Vec<ConfigResource>,
        /// Whether to include each setting's synonyms.
        include_synonyms: bool,
        /// Whether to include each setting's documentation.
        include_documentation: bool,
    },
    /// `incrementalAlterConfigs`.
    IncrementalAlterConfigs {
        /// The changes for each resource.
        changes: Vec<(ConfigResource, Vec<AlterConfigOp>)>,
        /// Validates the request without applying it.
        validate_only: bool,
    },
    /// `listOffsets`.
    ListOffsets {
        /// The offset to look up for each partition.
        partitions: BTreeMap<TopicPartition, OffsetSpec>,
        /// Whether to return the last stable offset as the latest offset.
        read_committed: bool,
    },
    /// `electLeaders`.
    ElectLeaders {
        /// The election type.
        election_type: ElectionType,
        /// The partitions, or `None` for all.
        partitions: Option<Vec<TopicPartition>>,
    },
    /// `listPartitionReassignments`.
    ListPartitionReassignments {
        /// The partitions, or `None` for all.
        partitions: Option<Vec<TopicPartition>>,
    },
    /// `alterPartitionReassignments`.
    AlterPartitionReassignments {
        /// The target replicas. `None` cancels the reassignment.
        reassignments: BTreeMap<TopicPartition, Option<Vec<i32>>>,
    },
    /// `describeCluster`.
    DescribeCluster {
        /// Whether to include fenced brokers.
        include_fenced_brokers: bool,
    },
    /// `listGroups` (and `listConsumerGroups`).
    ListGroups {
        /// Filters by group state, unless empty.
        states: Vec<String>,
        /// Filters by group type, unless empty.
        types: Vec<String>,
        /// Filters by protocol type (`consumer`, `share` or `""`), unless empty.
        protocol_types: Vec<String>,
    },
    /// `describeConsumerGroups`.
    DescribeConsumerGroups {
        /// The group IDs.
        groups: Vec<String>,
    },
    /// `listConsumerGroupOffsets`.
    ListConsumerGroupOffsets {
        /// The group ID.
        group: String,
        /// The partitions, or `None` for all that have a committed offset.
        partitions: Option<Vec<TopicPartition>>,
        /// Whether to require stable offsets, which have no pending transactional commit.
        require_stable: bool,
    },
    /// `alterConsumerGroupOffsets`.
    AlterConsumerGroupOffsets {
        /// The group ID.
        group: String,
        /// The offsets to commit.
        offsets: BTreeMap<TopicPartition, OffsetAndMetadata>,
    },
    /// `deleteConsumerGroupOffsets`.
    DeleteConsumerGroupOffsets {
        /// The group ID.
        group: String,
        /// The partitions whose offsets are deleted.
        partitions: Vec<TopicPartition>,
    },
    /// `deleteConsumerGroups`.
    DeleteConsumerGroups {
        /// The group IDs.
        groups: Vec<String>,
    },
    /// `removeMembersFromConsumerGroup`.
    RemoveMembersFromConsumerGroup {
        /// The group ID.
        group: String,
        /// Each member's ID, and its `group.instance.id` if it is a static member.
        members: Vec<(String, Option<String>)>,
    },
    /// `describeStreamsGroups` for one group.
    DescribeStreamsGroup {
        /// The group ID.
        group: String,
    },
    /// `describeShareGroups`.
    DescribeShareGroups {
        /// The group IDs.
        groups: Vec<String>,
    },
    /// `listShareGroupOffsets` for all partitions.
    ListShareGroupOffsets {
        /// The group ID.
        group: String,
    },
    /// `alterShareGroupOffsets`.
    AlterShareGroupOffsets {
        /// The group ID.
        group: String,
        /// The new start offsets.
        offsets: BTreeMap<TopicPartition, i64>,
    },
    /// `deleteShareGroupOffsets`.
    DeleteShareGroupOffsets {
        /// The group ID.
        group: String,
        /// The topics whose offsets are deleted.
        topics: Vec<String>,
    },
    /// `deleteShareGroups`.
    DeleteShareGroups {
        /// The group IDs.
        groups: Vec<String>,
    },
    /// `deleteRecords`.
    DeleteRecords {
        /// Records below these offsets are deleted. -1 means the high watermark.
        before: BTreeMap<TopicPartition, i64>,
    },
    /// `alterReplicaLogDirs` for one broker.
    AlterReplicaLogDirs {
        /// The broker ID.
        broker: i32,
        /// The target log directory of each replica.
        dirs: BTreeMap<TopicPartition, String>,
    },
    /// `describeLogDirs`.
    DescribeLogDirs {
        /// The broker IDs.
        brokers: Vec<i32>,
    },
    /// `describeMetadataQuorum`.
    DescribeMetadataQuorum,
    /// `describeFeatures`.
    DescribeFeatures {
        /// The node to query, or `None` for any.
        node: Option<i32>,
    },
    /// `updateFeatures`.
    UpdateFeatures {
        /// The feature, level and upgrade type: 1 upgrade, 2 safe downgrade, 3 unsafe downgrade.
        updates: Vec<(String, i16, i8)>,
        /// Validates the request without applying it.
        validate_only: bool,
    },
    /// `unregisterBroker`.
    UnregisterBroker {
        /// The broker ID.
        broker: i32,
    },
    /// `removeRaftVoter`.
    RemoveRaftVoter {
        /// The controller's node ID.
        controller: i32,
        /// The ID of the controller's log directory.
        directory: Uuid,
    },
    /// `describeClientQuotas`.
    DescribeClientQuotas {
        /// A filter for each entity type (`user`, `client-id`, `ip`).
        components: Vec<(String, QuotaMatch)>,
        /// Whether to exclude entities that have other types as well.
        strict: bool,
    },
    /// `alterClientQuotas` for one entity.
    AlterClientQuotas {
        /// Entity types and names. `None` selects the default entity.
        entity: Vec<(String, Option<String>)>,
        /// Quota keys and values, as `f64` bits. `None` removes the quota.
        ops: Vec<(String, Option<u64>)>,
    },
    /// `describeUserScramCredentials`.
    DescribeUserScramCredentials {
        /// The users to describe, or all users if empty.
        users: Vec<String>,
    },
    /// `alterUserScramCredentials` for one user.
    AlterUserScramCredentials {
        /// The user name.
        user: String,
        /// The mechanisms whose credentials are deleted.
        deletions: Vec<ScramMechanism>,
        /// The credentials to add or replace.
        upsertions: Vec<NewCredential>,
    },
    /// `listConfigResources`.
    ListConfigResources {
        /// The resource types to list.
        types: Vec<ConfigResourceType>,
    },
    /// `describeAcls` without a filter.
    DescribeAcls,
    /// `describeAcls`.
    DescribeMatchingAcls {
        /// Selects the ACLs.
        filter: AclBindingFilter,
    },
    /// `createAcls`.
    CreateAcls {
        /// The ACLs to create.
        bindings: Vec<AclBinding>,
    },
    /// `deleteAcls`.
    DeleteMatchingAcls {
        /// Each filter selects ACLs to delete.
        filters: Vec<AclBindingFilter>,
    },
    /// `deleteAcls` with filters that select one ACL each.
    DeleteAcls {
        /// The ACLs to delete.
        bindings: Vec<AclBinding>,
    },
    /// `listTransactions`, sent to every broker.
    ListTransactions {
        /// Lists only transactions that have been running longer than this.
        running_longer_than_ms: Option<i64>,
        /// Filters by producer ID, unless empty.
        producer_ids: Vec<i64>,
        /// Lists only transactional IDs that match this regular expression.
        pattern: Option<String>,
    },
    /// `describeTransactions`.
    DescribeTransactions {
        /// The transactional IDs.
        ids: Vec<String>,
    },
    /// `describeProducers`.
    DescribeProducers {
        /// The partitions to describe.
        partitions: Vec<TopicPartition>,
        /// The broker to query, or `None` for each partition's leader.
        broker: Option<i32>,
    },
    /// `abortTransaction`: writes an abort marker directly, bypassing the coordinator.
    AbortTransaction {
        /// The partition with the open transaction.
        partition: TopicPartition,
        /// The producer ID.
        producer_id: i64,
        /// The producer's epoch.
        producer_epoch: i16,
        /// The coordinator epoch to write in the marker.
        coordinator_epoch: i32,
    },
    /// `fenceProducers`, which also aborts their open transactions.
    FenceProducers {
        /// The transactional IDs.
        ids: Vec<String>,
        /// The transaction timeout sent in InitProducerId.
        timeout_ms: i32,
    },
    /// Lists the API versions that a broker supports (`NodeApiVersions`).
    ApiVersions {
        /// The broker ID.
        broker: i32,
    },
}

/// A SCRAM credential with a salted password.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewCredential {
    /// The SCRAM mechanism.
    pub mechanism: ScramMechanism,
    /// The iteration count.
    pub iterations: i32,
    /// The random salt.
    pub salt: Vec<u8>,
    /// `SaltedPassword` of RFC 5802.
    pub salted_password: Vec<u8>,
}

/// A filter on the name of a quota entity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuotaMatch {
    /// Matches this name.
    Exact(String),
    /// Matches the default entity.
    Default,
    /// Matches any entity.
    Any,
}

/// An ACL binding, using Kafka's numeric codes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AclBinding {
    /// `ResourceType`: 2 topic, 3 group, 4 cluster, 5 transactional id, 6 delegation token.
    pub resource_type: i8,
    /// The resource name.
    pub resource_name: String,
    /// `PatternType`: 3 literal, 4 prefixed.
    pub pattern_type: i8,
    /// The principal, such as `User:alice`.
    pub principal: String,
    /// The host that the ACL applies to, or `*` for every host.
    pub host: String,
    /// The `AclOperation` code.
    pub operation: i8,
    /// `AclPermissionType`: 2 deny, 3 allow.
    pub permission_type: i8,
}

/// A topic to be created.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NewTopic {
    /// The topic name.
    pub name: String,
    /// The partition count, or `None` for the broker's default.
    pub partitions: Option<i32>,
    /// The replication factor, or `None` for the broker's default.
    pub replication_factor: Option<i16>,
    /// An explicit replica assignment, used instead of the two fields above.
    pub assignments: BTreeMap<i32, Vec<i32>>,
    /// The topic configuration.
    pub configs: BTreeMap<String, String>,
}

/// The partitions to add to a topic.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NewPartitions {
    /// The new total number of partitions.
    pub total_count: i32,
    /// An optional replica assignment for the new partitions.
    pub assignments: Option<Vec<Vec<i32>>>,
}

/// The type of a configurable resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConfigResourceType {
    /// A topic.
    Topic,
    /// A broker. An empty name selects the cluster-wide default.
    Broker,
    /// The log levels of a broker.
    BrokerLogger,
    /// A client metrics subscription.
    ClientMetrics,
    /// A group.
    Group,
}

impl ConfigResourceType {
    /// The resource type's code in the Kafka protocol.
    pub const fn code(self) -> i8 {
        match self {
            ConfigResourceType::Topic => 2,
            ConfigResourceType::Broker => 4,
            ConfigResourceType::BrokerLogger => 8,
            ConfigResourceType::ClientMetrics => 16,
            ConfigResourceType::Group => 32,
        }
    }
}

/// A configurable resource.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ConfigResource {
    /// The resource type.
    pub resource_type: ConfigResourceType,
    /// The resource name.
    pub name: String,
}

impl ConfigResource {
    /// Creates a topic resource.
    pub fn topic(name: impl Into<String>) -> ConfigResource {
        ConfigResource { resource_type: ConfigResourceType::Topic, name: name.into() }
    }

    /// Creates a broker resource. An empty name selects the cluster-wide default.
    pub fn broker(name: impl Into<String>) -> ConfigResource {
        ConfigResource { resource_type: ConfigResourceType::Broker, name: name.into() }
    }
}

/// A change to one configuration key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AlterConfigOp {
    /// Sets the value.
    Set(String, String),
    /// Resets the value to its default.
    Delete(String),
    /// Appends to a list value.
    Append(String, String),
    /// Removes from a list value.
    Subtract(String, String),
}

/// The offset to look up (Kafka's `OffsetSpec`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OffsetSpec {
    /// The end offset.
    Latest,
    /// The log start offset.
    Earliest,
    /// The offset of the record with the largest timestamp.
    MaxTimestamp,
    /// The first offset on the broker's local disk.
    EarliestLocal,
    /// The last offset in tiered storage.
    LatestTiered,
    /// The first offset not yet uploaded to tiered storage.
    EarliestPendingUpload,
    /// The first offset at or after this Unix timestamp, in milliseconds.
    Timestamp(i64),
}

impl OffsetSpec {
    /// The value of the timestamp field in a ListOffsets request.
    pub const fn timestamp(self) -> i64 {
        match self {
            OffsetSpec::Latest => -1,
            OffsetSpec::Earliest => -2,
            OffsetSpec::MaxTimestamp => -3,
            OffsetSpec::EarliestLocal => -4,
            OffsetSpec::LatestTiered => -5,
            OffsetSpec::EarliestPendingUpload => -6,
            OffsetSpec::Timestamp(ms) => ms,
        }
    }
}

/// The type of a leader election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElectionType {
    /// Elects the preferred (first) replica.
    Preferred,
    /// Elects any live replica, even if records may be lost.
    Unclean,
}
