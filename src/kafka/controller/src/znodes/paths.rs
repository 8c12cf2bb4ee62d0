//! The paths of Kafka's znodes (`ZkData`).

/// The ephemeral znode that identifies the controller.
pub const CONTROLLER: &str = "/controller";
/// The controller epoch, incremented by each controller election.
pub const CONTROLLER_EPOCH: &str = "/controller_epoch";
/// The parent of each live broker's ephemeral znode.
pub const BROKER_IDS: &str = "/brokers/ids";
/// The parent of the topic znodes.
pub const TOPICS: &str = "/brokers/topics";
/// The parent of the znodes that mark topics for deletion.
pub const DELETED_TOPICS: &str = "/admin/delete_topics";
/// A pending partition reassignment.
pub const REASSIGNMENT: &str = "/admin/reassign_partitions";
/// A pending preferred leader election.
pub const PREFERRED_ELECTION: &str = "/admin/preferred_replica_election";
/// The parent of the sequential config change notifications.
pub const CONFIG_CHANGES: &str = "/config/changes";
/// The znode that stores the cluster ID.
pub const CLUSTER_ID: &str = "/cluster/id";
/// The znode that stores the finalized features.
pub const FEATURE: &str = "/feature";
/// The most recently allocated block of producer IDs.
pub const PRODUCER_IDS: &str = "/latest_producer_id_block";

/// The config root of each entity type.
pub const CONFIGURED: [&str; 5] =
    ["/config/topics", "/config/clients", "/config/users", "/config/brokers", "/config/ips"];

/// The persistent znodes that every cluster has, parents first.
pub const PERSISTENT: [&str; 18] = [
    "/consumers",
    "/brokers",
    BROKER_IDS,
    TOPICS,
    "/config",
    CONFIG_CHANGES,
    "/admin",
    DELETED_TOPICS,
    "/brokers/seqid",
    "/isr_change_notification",
    PRODUCER_IDS,
    "/log_dir_event_notification",
    CONFIGURED[0],
    CONFIGURED[1],
    CONFIGURED[2],
    CONFIGURED[3],
    CONFIGURED[4],
    "/cluster",
];

/// The path of a topic's replica assignment.
pub fn topic_path(topic: &str) -> String {
    format!("{TOPICS}/{topic}")
}

/// The path of a partition's leader and ISR.
pub fn state_path(topic: &str, partition: i32) -> String {
    format!("{TOPICS}/{topic}/partitions/{partition}/state")
}
