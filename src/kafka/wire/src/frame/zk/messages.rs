//! Messages between the controller and brokers in ZooKeeper mode. Fields are in the order of Kafka's message definitions.

use crate::frame::fields::define_messages;
use uuid::Uuid;

define_messages! {
    /// Sent by the controller to make a broker the leader or a follower of partitions.
    LeaderAndIsrRequest {
        /// The controller's broker id.
        controller_id: i32,
        /// Whether the sender is a KRaft controller. Always false in Ottla.
        is_kraft_controller: bool = 7,
        /// The controller epoch.
        controller_epoch: i32,
        /// The epoch of the receiving broker.
        broker_epoch: i64,
        /// The request type, always 0.
        kind: i8,
        /// The partitions, by topic.
        topics: Vec<LeaderAndIsrTopic>,
        /// The endpoints of the partition leaders.
        live_leaders: Vec<LiveLeader>,
    }

    /// A topic of a [`LeaderAndIsrRequest`].
    LeaderAndIsrTopic {
        /// The topic name.
        name: String,
        /// The topic ID.
        id: Uuid,
        /// The state of each partition.
        partitions: Vec<LeaderAndIsrPartition>,
    }

    /// A partition of a [`LeaderAndIsrRequest`].
    LeaderAndIsrPartition {
        /// The partition index.
        index: i32,
        /// The epoch of the controller that last changed this state.
        controller_epoch: i32,
        /// The leader's broker ID, or -1 if there is no leader.
        leader: i32,
        /// The leader epoch.
        leader_epoch: i32,
        /// In-sync replicas.
        isr: Vec<i32>,
        /// Version of the partition's state in ZooKeeper.
        partition_epoch: i32,
        /// Replicas, preferred leader first.
        replicas: Vec<i32>,
        /// Replicas that a reassignment adds.
        adding: Vec<i32>,
        /// Replicas that a reassignment removes.
        removing: Vec<i32>,
        /// Whether this request creates the replica.
        is_new: bool,
        /// The leader recovery state: 1 while recovering from an unclean election, and otherwise 0.
        leader_recovery_state: i8 = 6,
    }

    /// The endpoint of a partition leader.
    LiveLeader {
        /// The leader's broker ID.
        broker_id: i32,
        /// The leader's hostname.
        host: String,
        /// The leader's port.
        port: i32,
    }

    /// The response to a [`LeaderAndIsrRequest`].
    LeaderAndIsrResponse {
        /// The top-level error code.
        error_code: i16,
        /// The results for each topic.
        topics: Vec<LeaderAndIsrTopicError>,
    }

    /// A topic of a [`LeaderAndIsrResponse`].
    LeaderAndIsrTopicError {
        /// The topic ID.
        id: Uuid,
        /// The result for each partition.
        partitions: Vec<IndexError>,
    }

    /// A partition index and its error code.
    IndexError {
        /// The partition index.
        index: i32,
        /// The error code, or 0 on success.
        error_code: i16,
    }

    /// Sent by the controller to stop, and optionally delete, a broker's replicas.
    StopReplicaRequest {
        /// The controller's broker id.
        controller_id: i32,
        /// Whether the sender is a KRaft controller. Always false in Ottla.
        is_kraft_controller: bool = 4,
        /// The controller epoch.
        controller_epoch: i32,
        /// The epoch of the receiving broker.
        broker_epoch: i64,
        /// The replicas to stop, by topic.
        topics: Vec<StopReplicaTopic>,
    }

    /// A topic of a [`StopReplicaRequest`].
    StopReplicaTopic {
        /// The topic name.
        name: String,
        /// The partitions to stop.
        partitions: Vec<StopReplicaPartition>,
    }

    /// A partition of a [`StopReplicaRequest`].
    StopReplicaPartition {
        /// The partition index.
        index: i32,
        /// The leader epoch, or -2 if the topic is being deleted.
        leader_epoch: i32,
        /// Whether to delete the log.
        delete: bool,
    }

    /// The response to a [`StopReplicaRequest`].
    StopReplicaResponse {
        /// The top-level error code.
        error_code: i16,
        /// The result for each partition.
        partitions: Vec<StopReplicaError>,
    }

    /// A partition of a [`StopReplicaResponse`].
    StopReplicaError {
        /// The topic's name.
        topic: String,
        /// The partition index.
        index: i32,
        /// The error code, or 0 on success.
        error_code: i16,
    }

    /// Sent by the controller to update a broker's metadata cache with the live brokers and partition states.
    UpdateMetadataRequest {
        /// The controller's broker id.
        controller_id: i32,
        /// Whether the sender is a KRaft controller. Always false in Ottla.
        is_kraft_controller: bool = 8,
        /// The controller epoch.
        controller_epoch: i32,
        /// The epoch of the receiving broker.
        broker_epoch: i64,
        /// The partitions that changed, by topic.
        topics: Vec<UpdateMetadataTopic>,
        /// All live brokers.
        live_brokers: Vec<UpdateMetadataBroker>,
    }

    /// A topic of an [`UpdateMetadataRequest`].
    UpdateMetadataTopic {
        /// The topic name.
        name: String,
        /// The topic ID.
        id: Uuid,
        /// The state of each partition.
        partitions: Vec<UpdateMetadataPartition>,
    }

    /// A partition of an [`UpdateMetadataRequest`].
    UpdateMetadataPartition {
        /// The partition index.
        index: i32,
        /// The epoch of the controller that last changed this state.
        controller_epoch: i32,
        /// The leader's ID, -1 if there is none, or -2 if the topic is being deleted.
        leader: i32,
        /// The leader epoch.
        leader_epoch: i32,
        /// In-sync replicas.
        isr: Vec<i32>,
        /// Version of the partition's state in ZooKeeper.
        partition_epoch: i32,
        /// Replicas, preferred leader first.
        replicas: Vec<i32>,
        /// Replicas on offline brokers.
        offline: Vec<i32>,
    }

    /// A broker of an [`UpdateMetadataRequest`].
    UpdateMetadataBroker {
        /// The broker ID.
        id: i32,
        /// The broker's endpoints.
        endpoints: Vec<UpdateMetadataEndpoint>,
        /// The broker's rack, if it has one.
        rack: Option<String>,
    }

    /// A broker's listener endpoint.
    UpdateMetadataEndpoint {
        /// The listener's port.
        port: i32,
        /// The listener's hostname.
        host: String,
        /// The listener's name.
        listener: String,
        /// The security protocol ID, where 0 is PLAINTEXT.
        security_protocol: i16,
    }

    /// The response to an [`UpdateMetadataRequest`].
    UpdateMetadataResponse {
        /// The error code, or 0 on success.
        error_code: i16,
    }

    /// Sent by a broker before shutdown, so that the controller moves partition leadership away from it.
    ControlledShutdownRequest {
        /// The ID of the broker that is shutting down.
        broker_id: i32,
        /// The broker epoch.
        broker_epoch: i64,
    }

    /// The response to a [`ControlledShutdownRequest`].
    ControlledShutdownResponse {
        /// The error code, or 0 on success.
        error_code: i16,
        /// The partitions for which the broker is still the leader.
        remaining: Vec<RemainingPartition>,
    }

    /// A partition whose leadership could not be moved.
    RemainingPartition {
        /// The topic's name.
        topic: String,
        /// The partition index.
        index: i32,
    }

    /// Sent by a leader to the controller to change the ISR (`AlterIsr`, renamed to AlterPartition in 3.2).
    AlterIsrRequest {
        /// The leader's broker ID.
        broker_id: i32,
        /// The leader's broker epoch.
        broker_epoch: i64,
        /// The ISR changes, by topic.
        topics: Vec<AlterIsrTopic>,
    }

    /// A topic of an [`AlterIsrRequest`].
    AlterIsrTopic {
        /// The topic name.
        name: String,
        /// The ISR change for each partition.
        partitions: Vec<AlterIsrPartition>,
    }

    /// A partition of an [`AlterIsrRequest`].
    AlterIsrPartition {
        /// The partition index.
        index: i32,
        /// The leader epoch.
        leader_epoch: i32,
        /// The proposed ISR.
        isr: Vec<i32>,
        /// The expected version of the partition's state in ZooKeeper.
        partition_epoch: i32,
    }

    /// The response to an [`AlterIsrRequest`].
    AlterIsrResponse {
        /// The throttle time in milliseconds.
        throttle_time_ms: i32,
        /// The top-level error code.
        error_code: i16,
        /// The results for each topic.
        topics: Vec<AlteredIsrTopic>,
    }

    /// A topic of an [`AlterIsrResponse`].
    AlteredIsrTopic {
        /// The topic name.
        name: String,
        /// The result for each partition.
        partitions: Vec<AlteredIsrPartition>,
    }

    /// A partition of an [`AlterIsrResponse`].
    AlteredIsrPartition {
        /// The partition index.
        index: i32,
        /// The error code, or 0 on success.
        error_code: i16,
        /// The leader's broker ID.
        leader: i32,
        /// The leader epoch.
        leader_epoch: i32,
        /// In-sync replicas.
        isr: Vec<i32>,
        /// The state's version in ZooKeeper.
        partition_epoch: i32,
    }
}
