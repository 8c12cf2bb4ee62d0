//! Writes the `server.log` lines that need more detail than a `Fact` contains. The lab generates the other lines from facts.
//!
//! The messages follow Kafka 4.3, except for startup and shutdown in ZooKeeper mode. `...` replaces fields that the engine does
//! not have.

use crate::{
    BrokerConfig,
    replica::{Partition, Role},
};
use ottla_controller::image::PartitionState;
use ottla_fact::LogLine;
use ottla_log::PartitionLog;
use ottla_wire::{ErrorCode, java::uuid_text};
use ottla_world::{Context, Signal};
use std::fmt::Display;

const PARTITION: &str = "kafka.cluster.Partition";
const NETWORK_CLIENT: &str = "org.apache.kafka.clients.NetworkClient";

fn join_ids(ids: &[i32]) -> String {
    ids.iter().map(i32::to_string).collect::<Vec<_>>().join(",")
}

/// Logs a startup or shutdown message.
pub(crate) fn server(cx: &mut Context<'_>, config: &BrokerConfig, text: &str) {
    let logger = if config.version.has_zookeeper() { "kafka.server.KafkaServer" } else { "kafka.server.BrokerServer" };
    let class = logger.trim_start_matches("kafka.server.");
    cx.log(LogLine::info(logger, format!("[{class} id={}] {text}", config.node_id)));
}

pub(crate) fn starting(cx: &mut Context<'_>, config: &BrokerConfig, was_clean: bool) {
    server(cx, config, if config.version.has_zookeeper() { "starting" } else { "Starting broker" });
    let dir = &config.log_dir;
    let is_log = |path: &&str| path.ends_with("/partition.metadata") && !path.contains("/__cluster_metadata-");
    let logs = cx.own_disk().list(&format!("{dir}/")).filter(is_log).count();
    if logs > 0 && !was_clean {
        let text = format!("Recovering {logs} logs from /{dir} since no clean shutdown file was found");
        cx.log(LogLine::info("kafka.log.LogManager", text));
    }
}

pub(crate) fn terminating(cx: &mut Context<'_>, config: &BrokerConfig, signal: Signal) {
    let name = match signal {
        Signal::Interrupt => "SIGINT",
        Signal::HangUp => "SIGHUP",
        _ => "SIGTERM",
    };
    let text = format!("Terminating process due to signal {name}");
    cx.log(LogLine::info("org.apache.kafka.common.utils.LoggingSignalHandler", text));
    server(cx, config, "shutting down");
}

pub(crate) fn controller_timed_out(cx: &mut Context<'_>, me: i32, is_heartbeat: bool) {
    let action = if is_heartbeat { "send a heartbeat" } else { "register the broker" };
    let text = format!(
        "[BrokerLifecycleManager id={me}] Unable to {action} because the RPC got timed out before it could be sent."
    );
    cx.log(LogLine::info("org.apache.kafka.server.BrokerLifecycleManager", text));
}

/// Logs a new leader epoch. `partition` still has its previous state.
pub(crate) fn new_epoch(cx: &mut Context<'_>, me: i32, partition: &Partition, state: &PartitionState) {
    let (name, high_watermark, previous) = (partition.name(), partition.log.high_watermark(), &partition.state);
    let start = format!(
        "starts at leader epoch {} from offset {} with partition epoch {}",
        state.leader_epoch,
        partition.log.log_end_offset(),
        state.partition_epoch
    );
    let role = if state.leader == me {
        format!(
            "Leader {name} with topic id Some({}) {start}, high watermark {high_watermark}, ISR [{}], adding replicas [{}] \
             and removing replicas [{}] ",
            uuid_text(partition.topic_id),
            join_ids(&state.isr),
            join_ids(&state.adding),
            join_ids(&state.removing)
        )
    } else {
        format!("Follower {name} {start} and high watermark {high_watermark}. Current leader is {}", state.leader)
    };
    let epoch = previous.leader_epoch;
    let leader = if epoch < 0 { "None".to_owned() } else { format!("Some({})", previous.leader) };
    let text = format!("[Broker id={me}] {role}. Previous leader {leader} and previous leader epoch was {epoch}.");
    cx.log(LogLine::info("state.change.logger", text));
}

pub(crate) fn shrinking_isr(cx: &mut Context<'_>, me: i32, partition: &Partition, isr: &[i32]) {
    let Role::Leader(leader_state) = &partition.role else { return };
    let mut late = Vec::new();
    for (id, follower) in &leader_state.followers {
        if partition.state.isr.contains(id) && !isr.contains(id) {
            let ms = cx.wall_ms().saturating_sub_unsigned(cx.now().millis_since(follower.last_caught_up));
            late.push(format!("(brokerId: {id}, endOffset: {}, lastCaughtUpTimeMs: {ms})", follower.log_end_offset));
        }
    }
    let text = format!(
        "[Partition {} broker={me}] Shrinking ISR from {} to {}. Leader: (highWatermark: {}, endOffset: {}). Out of sync \
         replicas: {}.",
        partition.name(),
        join_ids(&partition.state.isr),
        join_ids(isr),
        partition.log.high_watermark(),
        partition.log.log_end_offset(),
        late.join(" ")
    );
    cx.log(LogLine::info(PARTITION, text));
}

pub(crate) fn isr_updated(cx: &mut Context<'_>, config: &BrokerConfig, partition: &Partition) {
    let PartitionState { isr, partition_epoch, .. } = &partition.state;
    let warning = if isr.len() < partition.min_isr(config.version) { "(under-min-isr)" } else { "" };
    let text = format!(
        "[Partition {} broker={}] ISR updated to {} {warning} and version updated to {partition_epoch}",
        partition.name(),
        config.node_id,
        join_ids(isr)
    );
    cx.log(LogLine::info(PARTITION, text));
}

/// Logs a segment roll. `base_offset` is the new segment's base offset, or `None` if the log did not roll.
pub(crate) fn segment_rolled(cx: &mut Context<'_>, log: &PartitionLog, base_offset: Option<i64>) {
    let Some(offset) = base_offset else { return };
    let (name, dir) = (log.name(), log.dir());
    let text = format!("[LocalLog partition={name}, dir=/{dir}] Rolled new log segment at offset {offset} in 0 ms.");
    cx.log(LogLine::info("org.apache.kafka.storage.internals.log.LocalLog", text));
}

pub(crate) fn append_failed(
    cx: &mut Context<'_>,
    me: i32,
    partition: &Partition,
    code: ErrorCode,
    reason: &dyn Display,
) {
    use ErrorCode::{CorruptMessage, KafkaStorageError, MessageTooLarge, RecordListTooLarge};
    // Kafka returns these errors to the producer without logging them.
    if matches!(code, MessageTooLarge | RecordListTooLarge | CorruptMessage | KafkaStorageError) {
        return;
    }
    let (id, name) = (uuid_text(partition.topic_id), partition.name());
    let text = format!("[ReplicaManager broker={me}] Error processing append operation on partition {id}:{name}");
    let exception = format!("{}: {reason}", code.exception_class());
    cx.log(LogLine::error("kafka.server.ReplicaManager", text).with_exception(exception));
}

/// The reason why a follower's connection to its leader failed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum FetchFailure {
    NotConnected,
    Disconnected,
    TimedOut,
}

pub(crate) fn fetch_failed(cx: &mut Context<'_>, me: i32, leader: i32, address: &str, failure: FetchFailure) {
    let prefix = format!("[ReplicaFetcher replicaId={me}, leaderId={leader}, fetcherId=0]");
    let text = match failure {
        FetchFailure::NotConnected => {
            let text = format!(
                "{prefix} Connection to node {leader} ({address}) could not be established. Node may not be available."
            );
            return cx.log(LogLine::warn(NETWORK_CLIENT, text));
        }
        FetchFailure::Disconnected => format!("{prefix} Node {leader} disconnected."),
        FetchFailure::TimedOut => format!("{prefix} Disconnecting from node {leader} due to request timeout."),
    };
    let exception =
        format!("java.io.IOException: Connection to {leader} was disconnected before the response was read");
    cx.log(LogLine::info(NETWORK_CLIENT, text));
    let text = format!("{prefix} Error in response for fetch request (type=FetchRequest, replicaId={me}, ...)");
    cx.log(LogLine::warn("kafka.server.ReplicaFetcherThread", text).with_exception(exception));
}

/// Logs the group coordinator's messages about the groups in a partition of `__consumer_offsets`.
pub(crate) fn groups(cx: &mut Context<'_>, me: i32, partition: i32, messages: Vec<String>) {
    for message in messages {
        let text = format!("[GroupCoordinator id={me} topic=__consumer_offsets partition={partition}] {message}");
        cx.log(LogLine::info("org.apache.kafka.coordinator.group.GroupMetadataManager", text));
    }
}
