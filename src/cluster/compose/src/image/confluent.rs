//! Confluent's brokers: `cp-kafka`, `cp-server`, `cp-enterprise-kafka` and `confluent-local`.

use super::{Script, kafka, script::property};
use crate::{Image, RefusalCause, messages::msg};

const LAST_ZOOKEEPER_TAG: &str = "7.9.6";
/// The default of `confluent-local`, which is valid for the other images too.
pub(super) const CLUSTER_ID: &str = "4L6g3nShT-eMCtK--X86sw";
const LOCAL_DEFAULTS: &str = "node.id=1 process.roles=broker,controller controller.quorum.voters=1@localhost:29093 \
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT \
    listeners=PLAINTEXT://localhost:29092,CONTROLLER://localhost:29093,PLAINTEXT_HOST://0.0.0.0:9092 \
    advertised.listeners=PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092 \
    inter.broker.listener.name=PLAINTEXT controller.listener.names=CONTROLLER group.initial.rebalance.delay.ms=0 \
    log.dirs=/tmp/kraft-combined-logs";
const DEPRECATED: [(&str, &str); 4] = [
    ("KAFKA_ADVERTISED_PORT", "advertised.port"),
    ("KAFKA_ADVERTISED_HOST", "advertised.host"),
    ("KAFKA_HOST", "host"),
    ("KAFKA_PORT", "port"),
];

pub(super) fn configure(script: &mut Script<'_>) {
    "/etc/kafka/kafka.properties".clone_into(&mut script.server.config_path);
    script.output.push_str("===> Configuring ...\n");
    script.set_all();
    script.server.cluster_id = script.get("CLUSTER_ID").map(|variable| property(&variable.value, Some(variable)));
    if script.image.family == Image::ConfluentLocal {
        configure_local(script);
    } else {
        check_mode(script);
        kafka::derive_listeners(script);
        script.set_default("log.dirs", "/var/lib/kafka/data");
    }
    for (name, key) in DEPRECATED {
        if let Some(variable) = script.get(name) {
            let output = format!("{key} is deprecated. Please use KAFKA_ADVERTISED_LISTENERS instead.");
            let explanation = msg!(refusal_deprecated, name, replacement = "KAFKA_ADVERTISED_LISTENERS");
            script.refuse_forbidden(&output, variable, explanation);
        }
    }
    let uses_ub = uses_ub(script);
    kafka::check_listener_names(script, |name| ensure_output(uses_ub, name));
    script.output.push_str("===> Running preflight checks ... \n");
}

fn configure_local(script: &mut Script<'_>) {
    script.set_defaults(LOCAL_DEFAULTS);
    script.set_defaults(kafka::SINGLE_REPLICA);
    script.server.cluster_id.get_or_insert_with(|| property(CLUSTER_ID, None));
    if !script.server.is_broker() {
        // The default for the advertised listeners applies to a controller too.
        let output = "KAFKA_ADVERTISED_LISTENERS is not supported on a KRaft controller.";
        script.refuse(output, script.line_of("process.roles"), msg!(refusal_local_controller), RefusalCause::Other);
    }
}

fn check_mode(script: &mut Script<'_>) {
    let (is_kraft, has_zookeeper) = (script.server.is_kraft(), script.get("KAFKA_ZOOKEEPER_CONNECT").is_some());
    let (is_zookeeper_only, is_kraft_only) = (script.image.is_before(7, 4), script.has_kafka_4());
    if !is_zookeeper_only && !is_kraft_only {
        script.output.push_str(if is_kraft { "Running in KRaft mode...\n" } else { "Running in Zookeeper mode...\n" });
    }
    if is_kraft && is_zookeeper_only {
        let output = match has_zookeeper {
            true => {
                "org.apache.kafka.common.KafkaException: No `meta.properties` found in /var/lib/kafka/data (have you \
                run `kafka-storage.sh` to format the directory?)"
                    .to_owned()
            }
            false => ensure_output(false, "KAFKA_ZOOKEEPER_CONNECT"),
        };
        script.refuse(
            &output,
            script.image_line(),
            msg!(refusal_too_old_for_kraft),
            RefusalCause::NeedsTag { tag: LAST_ZOOKEEPER_TAG.to_owned() },
        );
    } else if is_kraft {
        check_cluster_id(script);
        kafka::check_controller_only(script);
    } else if is_kraft_only && has_zookeeper {
        script.refuse_zookeeper_mode(&ensure_output(uses_ub(script), "KAFKA_PROCESS_ROLES"), LAST_ZOOKEEPER_TAG);
    } else if is_kraft_only {
        ensure(script, "KAFKA_PROCESS_ROLES", None);
    } else {
        ensure(script, "KAFKA_ZOOKEEPER_CONNECT", script.context.zookeeper.clone());
    }
    if script.server.is_broker() {
        let mut ports = script.definition.service.ports.iter();
        let port = ports.find(|port| port.host_port == Some(port.container_port)).map(|port| port.container_port);
        let value = port.filter(|_| script.get("KAFKA_LISTENERS").is_none());
        ensure(script, "KAFKA_ADVERTISED_LISTENERS", value.map(|port| format!("PLAINTEXT://localhost:{port}")));
    }
}

fn check_cluster_id(script: &mut Script<'_>) {
    // The image defines `CLUSTER_ID` as empty, which passes the script's check, `ub ensure`.
    if uses_ub(script) && script.server.cluster_id.is_none() {
        script.server.cluster_id = Some(property(CLUSTER_ID, None));
        script
            .notices
            .add_machine_dependent(vec![script.definition.line_of("environment")], msg!(notice_empty_cluster_id));
    } else {
        ensure(script, "CLUSTER_ID", Some(CLUSTER_ID.to_owned()));
    }
}

/// Refuses unless a variable is set. `value` is one that usually works.
pub(super) fn ensure(script: &mut Script<'_>, name: &str, value: Option<String>) {
    if script.get(name).is_none() {
        script.refuse_missing(&ensure_output(uses_ub(script), name), name, value);
    }
}

/// Whether the start script checks its variables with Confluent's tool `ub`. It replaced `dub` in Confluent Platform 8.1, and
/// `confluent-local` has always used it.
fn uses_ub(script: &Script<'_>) -> bool {
    let is_current = match script.image.is_latest() {
        true => script.has_kafka_4() || script.image.name == "cp-schema-registry",
        false => !script.image.is_before(8, 1) && !script.image.version().is_empty(),
    };
    is_current || script.image.family == Image::ConfluentLocal
}

fn ensure_output(uses_ub: bool, name: &str) -> String {
    if !uses_ub {
        return format!("{name} is required.\nCommand [/usr/local/bin/dub ensure {name}] FAILED !");
    }
    let error = format!("environment variable \"{name}\" is not set");
    format!(
        "Error: {error}\nUsage:\n  ub ensure <environment-variable> [flags]\n\nFlags:\n  -h, --help   help for ensure\n\n\
        error in executing the command: {error}"
    )
}

/// What `dub` prints if neither of two variables is set.
pub(super) fn ensure_either_output(first: &str, second: &str) -> String {
    format!(
        "one of ({first},{second}) is required.\nCommand [/usr/local/bin/dub ensure-atleast-one {first} {second}] FAILED !"
    )
}
