//! `apache/kafka` and `apache/kafka-native`.

use super::{Script, kafka, script::property, variable_for};
use crate::{Image, RefusalCause, Server, file::is_among, messages::msg, notices::shown};

const DEFAULT_CLUSTER_ID: &str = "5L6g3nShT-eMCtK--X86sw";
const SINGLE_NODE: &str = "process.roles=broker,controller node.id=1 controller.quorum.voters=1@localhost:9093 \
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://localhost:9092 \
    inter.broker.listener.name=PLAINTEXT controller.listener.names=CONTROLLER log.dirs=/tmp/kraft-combined-logs \
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,\
    SASL_SSL:SASL_SSL";
/// Settings that users often forget. They are in the base file (the image's own `server.properties`), which the image discards as
/// soon as a variable sets any property.
const EXPECTED: [&str; 3] = ["node.id", "controller.listener.names", "controller.quorum.voters"];

pub(super) fn configure(script: &mut Script<'_>) {
    "/opt/kafka/config/server.properties".clone_into(&mut script.server.config_path);
    let variable = script.get("CLUSTER_ID");
    let cluster_id = variable.map_or(DEFAULT_CLUSTER_ID, |variable| &variable.value);
    script.server.cluster_id = Some(property(cluster_id, variable));
    script.set_all();
    let first = script.server.properties.values().min_by_key(|property| property.line);
    let Some((name, line)) = first.and_then(|first| Some((shown(first.variable.as_ref()?), first.line?))) else {
        script.set_defaults(SINGLE_NODE);
        return kafka::set_shipped_file(script);
    };
    script.output.push_str("===> Configuring ...\n");
    if script.server.is_kraft() {
        script.output.push_str("Running in KRaft mode...\n");
    }
    kafka::check_controller_only(script);
    kafka::derive_listeners(script);
    kafka::check_listener_names(script, |name| format!("{name} environment variable not set"));
    script.output.push_str(&format!("===> Launching ... \n===> Using provided cluster id {cluster_id} ...\n"));
    if !script.server.is_kraft() {
        return refuse_without_roles(script, &name, line);
    }
    let needs_one_replica = script.context.kafka_nodes < 3 && script.server.is_broker();
    let mut expected = EXPECTED.into_iter().chain(needs_one_replica.then_some("offsets.topic.replication.factor"));
    let is_missing = |key: &&str| match *key {
        "node.id" => script.server.property("broker.id").or(script.server.property(key)).is_none(),
        key => script.server.property(key).is_none(),
    };
    if let Some(key) = expected.find(is_missing) {
        script.notices.add(line, msg!(notice_base_file, key));
    }
}

/// The script always formats the storage, which fails outside KRaft mode. So no tag of this image has ZooKeeper mode.
fn refuse_without_roles(script: &mut Script<'_>, first_variable: &str, line: u32) {
    let has_zookeeper = script.server.property("zookeeper.connect").is_some();
    let missing = |key: &str| {
        format!(
            "Exception in thread \"main\" org.apache.kafka.common.config.ConfigException: Missing required configuration \
            {key} which has no default value."
        )
    };
    let output = match (script.has_kafka_before(4, 0), has_zookeeper) {
        (false, _) => missing("\"process.roles\""),
        (true, false) => missing("`zookeeper.connect`"),
        (true, true) => {
            "The kafka configuration file appears to be for a legacy cluster. Formatting is only supported \
            for clusters in KRaft mode."
                .to_owned()
        }
    };
    if has_zookeeper {
        script.refuse(&output, script.image_line(), msg!(refusal_apache_zookeeper), RefusalCause::Other);
    } else {
        script.refuse(&output, line, msg!(refusal_base_file, name = first_variable), RefusalCause::Other);
    }
}

/// The variables that reproduce the base file, for a server that still uses it. An edit must add them along with the first
/// variable that sets a property.
pub(crate) fn variables_for_base_file(server: &Server) -> Vec<(String, String)> {
    if server.image != Image::Apache || server.properties.values().any(|property| property.variable.is_some()) {
        return Vec::new();
    }
    let needed =
        server.properties.iter().filter(|(key, it)| !is_among(&format!("{key}={}", it.value), kafka::SHIPPED_DEFAULTS));
    needed.map(|(key, property)| (variable_for(server, key), property.value.clone())).collect()
}
