//! The operation that each API needs on each type of resource (`KafkaApis`, `ControllerApis`). Brokers and controllers enforce
//! this table, and close the connection for an API that it lacks.

use crate::acl::{
    AclOperation::{self, *},
    ResourceType::{self, Cluster, Group, Topic, TransactionalId, User},
};
use ottla_wire::{ApiKey as Api, KafkaVersion, streams::StreamsApi};

/// A kind of server. They check a few APIs differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Server {
    /// A broker of this Kafka version.
    Broker(KafkaVersion),
    /// A KRaft controller.
    Controller,
}

impl Server {
    /// Whether this is a broker in ZooKeeper mode.
    pub fn has_zookeeper(self) -> bool {
        matches!(self, Server::Broker(version) if version.has_zookeeper())
    }
}

/// What the client of one API must be allowed to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// The operation on each resource of a type that a request uses.
    pub operations: &'static [(AclOperation, ResourceType)],
    /// An operation on the cluster that is enough by itself.
    pub cluster_alternative: Option<AclOperation>,
    /// Whether a KRaft broker forwards the request, so that the controller checks it.
    pub is_forwarded: bool,
    api_key: i16,
    /// The only server that this row is for.
    server: Option<Server>,
}

impl Requirement {
    /// Looks up an API in the table.
    pub fn of(server: Server, api_key: i16) -> Option<&'static Requirement> {
        TABLE.iter().find(|row| row.api_key == api_key && row.server.is_none_or(|only| only == server))
    }

    /// The operation that the API needs on a resource of this type.
    pub fn operation_on(&self, resource_type: ResourceType) -> Option<AclOperation> {
        self.operations.iter().find(|(_, on)| *on == resource_type).map(|(operation, _)| *operation)
    }

    /// The operation on the cluster, if every request needs it and nothing else.
    pub fn cluster_operation(&self) -> Option<AclOperation> {
        self.operation_on(Cluster).filter(|_| self.operations.len() == 1)
    }

    const fn or_on_cluster(self, operation: AclOperation) -> Requirement {
        Requirement { cluster_alternative: Some(operation), ..self }
    }

    const fn forwarded(self) -> Requirement {
        Requirement { is_forwarded: true, ..self }
    }

    const fn only_on(self, server: Server) -> Requirement {
        Requirement { server: Some(server), ..self }
    }
}

const fn by_key(api_key: i16, operations: &'static [(AclOperation, ResourceType)]) -> Requirement {
    Requirement { operations, cluster_alternative: None, is_forwarded: false, api_key, server: None }
}

const fn row(api: Api, operations: &'static [(AclOperation, ResourceType)]) -> Requirement {
    by_key(api as i16, operations)
}

const V2_8: Server = Server::Broker(KafkaVersion::V2_8);
const V3_9: Server = Server::Broker(KafkaVersion::V3_9);
const CONTROLLER: Server = Server::Controller;

const BETWEEN_SERVERS: &[(AclOperation, ResourceType)] = &[(ClusterAction, Cluster)];
/// The configurations of brokers, loggers and client metrics belong to the cluster.
const ALTER_CONFIGS: &[(AclOperation, ResourceType)] =
    &[(AlterConfigs, Topic), (AlterConfigs, Group), (AlterConfigs, Cluster)];

/// The first row that matches applies, so a row for one server comes before the general one.
const TABLE: &[Requirement] = &[
    // Topics and records. Produce checks the transactional ID only for transactional records, and Fetch checks the cluster only
    // for followers.
    row(Api::Produce, &[(Write, TransactionalId), (Write, Topic)]),
    row(Api::Fetch, BETWEEN_SERVERS).only_on(CONTROLLER),
    row(Api::Fetch, &[(Read, Topic), (ClusterAction, Cluster)]),
    row(Api::ListOffsets, &[(Describe, Topic)]),
    // Metadata checks the cluster only to report its authorized operations. Automatic topic creation is checked like
    // CreateTopics.
    row(Api::Metadata, &[(Describe, Topic), (Describe, Cluster)]),
    row(Api::DescribeTopicPartitions, &[(Describe, Topic)]),
    row(Api::OffsetForLeaderEpoch, &[(Describe, Topic)]).or_on_cluster(ClusterAction),
    row(Api::DescribeProducers, &[(Read, Topic)]),
    row(Api::DeleteRecords, &[(Delete, Topic)]),
    row(Api::CreateTopics, &[(Create, Topic)]).or_on_cluster(Create).forwarded(),
    row(Api::DeleteTopics, &[(Delete, Topic)]).only_on(V2_8),
    row(Api::DeleteTopics, &[(Delete, Topic)]).only_on(V3_9),
    row(Api::DeleteTopics, &[(Delete, Topic)]).or_on_cluster(Delete).forwarded(),
    row(Api::CreatePartitions, &[(Alter, Topic)]).forwarded(),
    // Groups. FindCoordinator checks the cluster only when it looks for a share coordinator.
    row(Api::FindCoordinator, &[(Describe, Group), (Describe, TransactionalId), (ClusterAction, Cluster)]),
    row(Api::JoinGroup, &[(Read, Group)]),
    row(Api::SyncGroup, &[(Read, Group)]),
    row(Api::Heartbeat, &[(Read, Group)]),
    row(Api::LeaveGroup, &[(Read, Group)]),
    row(Api::OffsetCommit, &[(Read, Group), (Read, Topic)]),
    row(Api::OffsetFetch, &[(Describe, Group), (Describe, Topic)]),
    row(Api::OffsetDelete, &[(Delete, Group), (Read, Topic)]),
    row(Api::ListGroups, &[(Describe, Group)]).or_on_cluster(Describe),
    row(Api::DescribeGroups, &[(Describe, Group)]),
    row(Api::DeleteGroups, &[(Delete, Group)]),
    row(Api::ConsumerGroupHeartbeat, &[(Read, Group), (Describe, Topic)]),
    row(Api::ConsumerGroupDescribe, &[(Describe, Group), (Describe, Topic)]),
    by_key(StreamsApi::Heartbeat as i16, &[(Read, Group), (Describe, Topic)]),
    by_key(StreamsApi::Describe as i16, &[(Describe, Group), (Describe, Topic)]),
    row(Api::ShareGroupHeartbeat, &[(Read, Group), (Describe, Topic)]),
    row(Api::ShareGroupDescribe, &[(Describe, Group), (Describe, Topic)]),
    row(Api::ShareFetch, &[(Read, Group), (Read, Topic)]),
    row(Api::ShareAcknowledge, &[(Read, Group), (Read, Topic)]),
    row(Api::DescribeShareGroupOffsets, &[(Describe, Group), (Describe, Topic)]),
    row(Api::AlterShareGroupOffsets, &[(Read, Group), (Read, Topic)]),
    row(Api::DeleteShareGroupOffsets, &[(Delete, Group), (Read, Topic)]),
    // Transactions. Without a transactional ID, InitProducerId needs IdempotentWrite on the cluster or Write on any topic.
    row(Api::InitProducerId, &[(Write, TransactionalId), (IdempotentWrite, Cluster), (Write, Topic)]),
    // From version 4, brokers send this request, and it needs only ClusterAction.
    row(Api::AddPartitionsToTxn, &[(Write, TransactionalId), (Write, Topic), (ClusterAction, Cluster)]),
    row(Api::AddOffsetsToTxn, &[(Write, TransactionalId), (Read, Group)]),
    row(Api::TxnOffsetCommit, &[(Write, TransactionalId), (Read, Group), (Read, Topic)]),
    row(Api::EndTxn, &[(Write, TransactionalId)]),
    row(Api::WriteTxnMarkers, BETWEEN_SERVERS).only_on(V2_8),
    row(Api::WriteTxnMarkers, BETWEEN_SERVERS).or_on_cluster(Alter),
    row(Api::DescribeTransactions, &[(Describe, TransactionalId), (Describe, Topic)]),
    row(Api::ListTransactions, &[(Describe, TransactionalId)]),
    // Configurations and quotas. Changing a controller's log levels needs ClusterAction, like an Envelope request.
    row(Api::DescribeConfigs, &[(DescribeConfigs, Topic), (DescribeConfigs, Group), (DescribeConfigs, Cluster)]),
    row(Api::AlterConfigs, ALTER_CONFIGS).forwarded(),
    row(Api::IncrementalAlterConfigs, ALTER_CONFIGS).forwarded(),
    row(Api::ListConfigResources, &[(DescribeConfigs, Cluster)]),
    row(Api::DescribeClientQuotas, &[(DescribeConfigs, Cluster)]),
    row(Api::AlterClientQuotas, &[(AlterConfigs, Cluster)]).forwarded(),
    // Security. CreateDelegationToken checks the User resource only if the token is for another owner.
    row(Api::ApiVersions, &[]),
    row(Api::SaslHandshake, &[]),
    row(Api::SaslAuthenticate, &[]),
    row(Api::DescribeAcls, &[(Describe, Cluster)]),
    row(Api::CreateAcls, &[(Alter, Cluster)]).forwarded(),
    row(Api::DeleteAcls, &[(Alter, Cluster)]).forwarded(),
    row(Api::DescribeUserScramCredentials, &[]).only_on(CONTROLLER),
    row(Api::DescribeUserScramCredentials, &[(Describe, Cluster)]),
    row(Api::AlterUserScramCredentials, &[(Alter, Cluster)]).forwarded(),
    row(Api::CreateDelegationToken, &[(CreateTokens, User)]),
    row(Api::RenewDelegationToken, &[]),
    row(Api::ExpireDelegationToken, &[]),
    row(Api::DescribeDelegationToken, &[]),
    // The cluster.
    row(Api::DescribeCluster, &[(Alter, Cluster)]).only_on(CONTROLLER),
    row(Api::DescribeCluster, &[]),
    row(Api::DescribeLogDirs, &[(Describe, Cluster)]),
    row(Api::AlterReplicaLogDirs, &[(Alter, Cluster)]),
    row(Api::ElectLeaders, &[(Alter, Cluster)]).forwarded(),
    row(Api::ListPartitionReassignments, &[(Describe, Cluster)]).forwarded(),
    row(Api::AlterPartitionReassignments, &[(Alter, Cluster)]).forwarded(),
    row(Api::UpdateFeatures, &[(Alter, Cluster)]).forwarded(),
    row(Api::UnregisterBroker, &[(Alter, Cluster)]).forwarded(),
    row(Api::DescribeQuorum, &[(Describe, Cluster)]).forwarded(),
    row(Api::AddRaftVoter, &[(Alter, Cluster)]),
    row(Api::RemoveRaftVoter, &[(Alter, Cluster)]),
    // Requests that only servers send.
    row(Api::Envelope, BETWEEN_SERVERS),
    row(Api::Vote, BETWEEN_SERVERS),
    row(Api::BeginQuorumEpoch, BETWEEN_SERVERS),
    row(Api::EndQuorumEpoch, BETWEEN_SERVERS),
    row(Api::FetchSnapshot, BETWEEN_SERVERS),
    row(Api::UpdateRaftVoter, BETWEEN_SERVERS),
    row(Api::ControllerRegistration, BETWEEN_SERVERS),
    row(Api::BrokerRegistration, BETWEEN_SERVERS),
    row(Api::BrokerHeartbeat, BETWEEN_SERVERS),
    row(Api::AlterPartition, BETWEEN_SERVERS),
    row(Api::AllocateProducerIds, BETWEEN_SERVERS),
    row(Api::AssignReplicasToDirs, BETWEEN_SERVERS),
    row(Api::InitializeShareGroupState, BETWEEN_SERVERS),
    row(Api::ReadShareGroupState, BETWEEN_SERVERS),
    row(Api::WriteShareGroupState, BETWEEN_SERVERS),
    row(Api::DeleteShareGroupState, BETWEEN_SERVERS),
    row(Api::ReadShareGroupStateSummary, BETWEEN_SERVERS),
    by_key(4, BETWEEN_SERVERS), // LeaderAndIsr
    by_key(5, BETWEEN_SERVERS), // StopReplica
    by_key(6, BETWEEN_SERVERS), // UpdateMetadata
    by_key(7, BETWEEN_SERVERS), // ControlledShutdown
];

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_wire::api::{Role, advertised, advertised_in_zk_mode, api_name};

    #[test]
    fn every_advertised_api_has_a_row_and_every_row_is_used() {
        let servers: [(Server, Vec<_>); 4] = [
            (Server::Broker(KafkaVersion::V4_3), advertised(Role::Broker).collect()),
            (CONTROLLER, advertised(Role::Controller).collect()),
            (V3_9, advertised_in_zk_mode(KafkaVersion::V3_9).collect()),
            (V2_8, advertised_in_zk_mode(KafkaVersion::V2_8).collect()),
        ];
        let mut unused = TABLE.to_vec();
        for (server, apis) in servers {
            for (api_key, ..) in apis {
                let row = Requirement::of(server, api_key);
                assert!(row.is_some(), "{} has no row for {server:?}", api_name(api_key));
                unused.retain(|other| Some(other) != row);
            }
        }
        assert_eq!(unused, []);
    }

    #[test]
    fn rows_use_operations_that_their_resource_types_have() {
        for (operation, resource_type) in TABLE.iter().flat_map(|row| row.operations) {
            assert!(resource_type.operations().contains(operation), "{operation} on {resource_type}");
        }
    }
}
