//! The checks of Bitnami's broker script. The script prints every error, but this stops at the first.

use super::Script;
use crate::{RefusalCause, listeners::listeners, messages::msg};
use ottla_collections::OrderedSet;

const LAST_ZOOKEEPER_TAG: &str = "3.9.0";
const ALLOW: &str = "Set the environment variable ALLOW_PLAINTEXT_LISTENER=yes to allow the container to be started with \
    a plaintext listener. This is only recommended for development.";

/// A line of Bitnami's log, without its time.
pub(super) fn error(module: &str, text: &str) -> String {
    format!("{module} ERROR ==> {text}")
}

/// The checks of the script in images that were built before August 2023.
pub(super) fn check_old(script: &mut Script<'_>) {
    let map = "listener.security.protocol.map";
    if script.image.is_before(3, 2) && script.server.value(map).is_some_and(|map| map.contains("SSL")) {
        let text = "In order to configure the TLS encryption for Kafka with JKS certs you must mount your \
            kafka.keystore.jks and kafka.truststore.jks certs to the /bitnami/kafka/config/certs directory.";
        script.refuse(&error("kafka", text), script.line_of(map), msg!(refusal_ssl_in_map), RefusalCause::Other);
    }
    if !script.is_yes("ALLOW_PLAINTEXT_LISTENER") {
        let text =
            format!("The KAFKA_CFG_LISTENERS environment variable does not configure a secure listener. {ALLOW}");
        script.refuse_missing(&error("kafka", &text), "ALLOW_PLAINTEXT_LISTENER", Some("yes".to_owned()));
    }
}

pub(super) fn check(script: &mut Script<'_>) {
    let zookeeper = script.server.property("zookeeper.connect").and_then(|property| property.variable.clone());
    let zookeeper = zookeeper.and_then(|name| script.get(&name));
    match (script.server.is_kraft(), zookeeper) {
        (false, _) if script.has_kafka_4() => {
            let text = "Kafka requires at least one process role to be set. Set the environment variable \
                KAFKA_CFG_PROCESS_ROLES to configure the process roles for Kafka.";
            match zookeeper {
                Some(_) => script.refuse_zookeeper_mode(&error("kafka", text), LAST_ZOOKEEPER_TAG),
                None => script.refuse_missing(&error("kafka", text), "KAFKA_CFG_PROCESS_ROLES", None),
            }
        }
        (false, None) => {
            let text = "Kafka haven't been configured to work in either Raft or Zookeper mode. Please make sure at least \
                one of the modes is configured.";
            let name = "KAFKA_CFG_ZOOKEEPER_CONNECT".to_owned();
            let cause = match script.context.zookeeper.clone() {
                None => RefusalCause::Other,
                value => RefusalCause::MissingVariable { name, value },
            };
            script.refuse(
                &error("kafka", text),
                script.definition.line_of("environment"),
                msg!(refusal_no_mode),
                cause,
            );
        }
        (false, Some(_)) => {}
        (true, Some(variable))
            if script.has_kafka_before(4, 0) && !script.is_yes("KAFKA_CFG_ZOOKEEPER_METADATA_MIGRATION_ENABLE") =>
        {
            let text = "Both KRaft mode and Zookeeper modes are configured, but \
                KAFKA_CFG_ZOOKEEPER_METADATA_MIGRATION_ENABLE is not enabled";
            script.refuse_forbidden(&error("kafka", text), variable, msg!(refusal_both_modes));
        }
        (true, _) => check_kraft(script),
    }
    let mut ports = OrderedSet::new();
    if !listeners(&script.server, "listeners").all(|listener| ports.insert(listener.port.to_owned())) {
        let output = error("kafka", "There are listeners bound to the same port");
        script.refuse(&output, script.line_of("listeners"), msg!(refusal_same_port), RefusalCause::Other);
    }
}

fn check_kraft(script: &mut Script<'_>) {
    let require = |script: &mut Script<'_>, key: &str, text: &str, value: Option<String>| {
        if script.server.property(key).is_none() {
            script.refuse_missing(&error("kafka", text), &script.server.variable_for(key), value);
        }
    };
    // The ID of the only voter is the likely ID of this node.
    let voters = script.server.value("controller.quorum.voters").filter(|voters| !voters.contains(','));
    let voter =
        voters.and_then(|voter| voter.split_once('@')).map(|(id, _)| id).filter(|_| script.server.is_controller());
    let id = script.server.value("broker.id").or(voter).map(str::to_owned);
    let text = "KRaft mode requires an unique node.id, please set the environment variable KAFKA_CFG_NODE_ID";
    require(script, "node.id", text, id);
    if script.has_kafka_before(4, 0) {
        let text = "KRaft mode requires KAFKA_CFG_CONTROLLER_QUORUM_VOTERS to be set";
        require(script, "controller.quorum.voters", text, None);
    }
    if !script.server.is_controller() {
        return;
    }
    let text =
        "Role 'controller' enabled but environment variable KAFKA_CFG_CONTROLLER_LISTENER_NAMES was not provided.";
    let usual = listeners(&script.server, "listeners").find(|listener| listener.name == "CONTROLLER");
    let usual = usual.map(|listener| listener.name.to_owned());
    require(script, "controller.listener.names", text, usual);
    let names = script.server.value("controller.listener.names").unwrap_or_default();
    if !script.server.value("listeners").is_some_and(|listeners| listeners.contains(names)) {
        let text = format!("Role 'controller' enabled but listener {names} not found in KAFKA_CFG_LISTENERS.");
        let line = script.line_of("listeners");
        script.refuse(&error("kafka", &text), line, msg!(refusal_no_controller_listener), RefusalCause::Other);
    }
}
