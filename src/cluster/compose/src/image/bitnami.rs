//! `bitnami/kafka` and `bitnamilegacy/kafka`. Bitnami rebuilt its tags with newer scripts, so a tag stands for its last build.

use super::{Script, bitnami_checks, kafka, keys::key_of, script::property};
use crate::{
    ComposeError, Variable,
    file::is_among,
    messages::msg,
    notices::{shown, shown_list},
};

/// The settings that can be given as `KAFKA_NAME` as well as `KAFKA_CFG_NAME`. If both are set, `KAFKA_NAME` wins.
const ALIASES: &str = "ADVERTISED_LISTENERS AUTO_CREATE_TOPICS_ENABLE BROKER_ID CONTROLLER_QUORUM_VOTERS \
    DEFAULT_REPLICATION_FACTOR DELETE_TOPIC_ENABLE INTER_BROKER_LISTENER_NAME LISTENERS LISTENER_SECURITY_PROTOCOL_MAP \
    LOG_DIRS LOG_FLUSH_INTERVAL_MESSAGES LOG_FLUSH_INTERVAL_MS LOG_MESSAGE_FORMAT_VERSION LOG_RETENTION_BYTES \
    LOG_RETENTION_CHECK_INTERVALS_MS LOG_RETENTION_HOURS LOG_SEGMENT_BYTES MESSAGE_MAX_BYTES NODE_ID NUM_IO_THREADS \
    NUM_NETWORK_THREADS NUM_PARTITIONS NUM_RECOVERY_THREADS_PER_DATA_DIR OFFSETS_TOPIC_REPLICATION_FACTOR PROCESS_ROLES \
    SOCKET_RECEIVE_BUFFER_BYTES SOCKET_REQUEST_MAX_BYTES SOCKET_SEND_BUFFER_BYTES SSL_ENDPOINT_IDENTIFICATION_ALGORITHM \
    TRANSACTION_STATE_LOG_MIN_ISR TRANSACTION_STATE_LOG_REPLICATION_FACTOR ZOOKEEPER_CONNECT \
    ZOOKEEPER_CONNECTION_TIMEOUT_MS";
/// Prefixes of common broker settings, after `KAFKA_`. The image's own variables have other prefixes.
const SETTINGS: &str = "ADVERTISED_ AUTHORIZER_ AUTO_ BROKER_RACK COMPRESSION_ CONTROLLER_LISTENER CONTROLLER_QUORUM \
    GROUP_ LOG_CLEAN LOG_RETENTION LOG_ROLL MIN_INSYNC OFFSETS_ REPLICA_ SHARE_ TRANSACTION_ UNCLEAN_";
const COMMANDS: &str = "BROKER_ID_COMMAND KAFKA_BROKER_ID_COMMAND KAFKA_NODE_ID_COMMAND KAFKA_INITIAL_CONTROLLERS_COMMAND \
    KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS_COMMAND";
const OLD_LISTENERS: &str = "listeners=PLAINTEXT://:9092 advertised.listeners=PLAINTEXT://:9092";
const OLD_KRAFT: &str = "process.roles=broker,controller controller.listener.names=CONTROLLER \
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://:9092";

/// The name after `KAFKA_CFG_` that a name after `KAFKA_` stands for.
pub(super) fn alias(name: &str) -> Option<&str> {
    match name {
        "LOGS_DIRS" => Some("LOG_DIRS"),
        "SEGMENT_BYTES" => Some("LOG_SEGMENT_BYTES"),
        "MAX_MESSAGE_BYTES" => Some("MESSAGE_MAX_BYTES"),
        "ZOOKEEPER_CONNECT_TIMEOUT_MS" => Some("ZOOKEEPER_CONNECTION_TIMEOUT_MS"),
        name => is_among(name, ALIASES).then_some(name),
    }
}

pub(super) fn configure(script: &mut Script<'_>) -> Result<(), ComposeError> {
    "/opt/bitnami/kafka/config/server.properties".clone_into(&mut script.server.config_path);
    if let Some(variable) = COMMANDS.split(' ').find_map(|name| script.get(name)) {
        return Err(Script::unsupported_command(variable));
    }
    set_variables(script);
    let newer_name = script.get("KAFKA_CLUSTER_ID").filter(|_| !script.has_kafka_before(4, 0));
    let cluster_id = newer_name.or_else(|| script.get("KAFKA_KRAFT_CLUSTER_ID"));
    script.server.cluster_id = cluster_id.map(|variable| property(&variable.value, Some(variable)));
    // The script was rewritten in August 2023. These tags were not built again after that.
    let version = script.image.version();
    let defaults_to_kraft = matches!(version[..], [3, 4 | 5, 0]);
    if defaults_to_kraft || script.image.is_before(3, 2) || matches!(version[..], [3, 2, 0..=2] | [3, 3, 0 | 1]) {
        set_old_defaults(script, defaults_to_kraft);
        bitnami_checks::check_old(script);
    } else {
        bitnami_checks::check(script);
    }
    script.set_default("log.dirs", "/bitnami/kafka/data");
    kafka::set_shipped_file(script);
    note_ignored(script);
    Ok(())
}

fn set_variables(script: &mut Script<'_>) {
    let (own, aliases): (Vec<&Variable>, _) =
        script.variables().iter().partition(|it| it.name.starts_with("KAFKA_CFG_"));
    for variable in own.into_iter().chain(aliases) {
        let Some(key) = key_of(&script.server, &variable.name) else { continue };
        let overridden = script.server.property(&key).filter(|known| known.value.trim() != variable.value.trim());
        if let Some(other) = overridden.and_then(|known| known.variable.as_deref()).map(shown) {
            script.notices.add(variable.line, msg!(notice_bitnami_alias, name = shown(&variable.name), other));
        }
        script.set(&key, variable);
    }
}

fn set_old_defaults(script: &mut Script<'_>, defaults_to_kraft: bool) {
    let is_undecided = script.get("KAFKA_ENABLE_KRAFT").is_none();
    let has_zookeeper = script.server.property("zookeeper.connect").is_some();
    if defaults_to_kraft && is_undecided && !script.server.is_kraft() {
        script.notices.add_machine_dependent(vec![script.image_line()], msg!(notice_bitnami_default_mode));
    }
    if defaults_to_kraft && (script.is_yes("KAFKA_ENABLE_KRAFT") || (is_undecided && !has_zookeeper)) {
        script.set_defaults(OLD_KRAFT);
        let id =
            ["node.id", "broker.id"].into_iter().find_map(|key| script.server.value(key)).unwrap_or("1").to_owned();
        script.set_default("controller.quorum.voters", &format!("{id}@localhost:9093"));
        script.set_default("node.id", &id);
    }
    script.set_defaults(OLD_LISTENERS);
    if !script.server.is_kraft() {
        script.set_default("zookeeper.connect", "localhost:2181");
        script.set_defaults(kafka::SHIPPED_FOR_ZOOKEEPER);
    }
}

/// Adds notices for variables that other images read but this one ignores, unless the setting has that value anyway.
fn note_ignored(script: &mut Script<'_>) {
    let is_ignored = |variable: &&Variable| {
        let Some(rest) = variable.name.strip_prefix("KAFKA_") else { return false };
        let key = rest.to_ascii_lowercase().replace('_', ".");
        let is_setting = alias(rest).is_none() && SETTINGS.split(' ').any(|start| rest.starts_with(start));
        is_setting && script.server.value(&key) != Some(variable.value.trim())
    };
    let ignored = script.variables().iter().filter(is_ignored);
    let (names, lines): (Vec<&str>, Vec<u32>) = ignored.map(|variable| (variable.name.as_str(), variable.line)).unzip();
    if let Some(line) = lines.first() {
        script.notices.add(*line, msg!(notice_bitnami_ignores, names = shown_list(&names)));
    }
    let foreign = script.get("CLUSTER_ID").or_else(|| script.get("KAFKA_CLUSTER_ID"));
    if let Some(variable) = foreign.filter(|_| script.server.is_kraft() && script.server.cluster_id.is_none()) {
        script.notices.add(variable.line, msg!(notice_bitnami_cluster_id, name = variable.name));
    }
}
