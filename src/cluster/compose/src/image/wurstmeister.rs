//! `wurstmeister/kafka`.

use super::{Script, kafka};
use crate::{
    ComposeError, InitialTopic, RefusalCause, Variable,
    limits::{MAX_TOPICS, exceeded},
    listeners::{listeners, on_all_interfaces},
    messages::msg,
};

pub(super) fn configure(script: &mut Script<'_>) -> Result<(), ComposeError> {
    "/opt/kafka/config/server.properties".clone_into(&mut script.server.config_path);
    if let Some(variable) = needed_command(script) {
        return Err(Script::unsupported_command(variable));
    }
    script.set_all();
    if matches!(script.server.value("broker.id"), Some("" | "-1")) {
        script.server.properties.remove("broker.id");
    }
    let service = &script.definition.service;
    let host = service.hostname.as_ref().unwrap_or(&service.name);
    script.set_default("log.dirs", &format!("/kafka/kafka-logs-{host}"));
    script.set_default("port", "9092");
    kafka::set_shipped_file(script);
    script.set_defaults(kafka::SHIPPED_FOR_ZOOKEEPER);
    advertise_published_port(script)?;
    check(script);
    script.get("KAFKA_CREATE_TOPICS").map_or(Ok(()), |variable| create_topics(script, variable))
}

/// The first variable that holds a shell command that the configuration depends on, such as `BROKER_ID_COMMAND`.
fn needed_command<'a>(script: &Script<'a>) -> Option<&'a Variable> {
    let is_unset = |name| script.get(name).is_none();
    let is_used = |mark| script.variables().iter().any(|it| it.name.starts_with("KAFKA_") && it.value.contains(mark));
    let has_no_address = ["KAFKA_ADVERTISED_HOST_NAME", "KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS"].map(is_unset);
    let commands = [
        ("BROKER_ID_COMMAND", is_unset("KAFKA_BROKER_ID")),
        ("HOSTNAME_COMMAND", is_used("_{HOSTNAME_COMMAND}") || !has_no_address.contains(&false)),
        ("PORT_COMMAND", is_used("_{PORT_COMMAND}")),
        ("RACK_COMMAND", is_unset("KAFKA_BROKER_RACK")),
        ("CUSTOM_INIT_SCRIPT", true),
    ];
    commands.into_iter().filter(|(_, is_needed)| *is_needed).find_map(|(name, _)| script.get(name))
}

/// With Docker's socket and no listeners, the script asks Docker which host port it has.
fn advertise_published_port(script: &mut Script<'_>) -> Result<(), ComposeError> {
    let has_socket = script.definition.mounts.iter().any(|mount| mount.target == "/var/run/docker.sock");
    let keys = ["advertised.port", "listeners", "advertised.listeners"];
    if !has_socket || keys.iter().any(|key| script.server.property(key).is_some()) {
        return Ok(());
    }
    let port = script.server.value("port").and_then(|port| port.parse().ok());
    let mut ports = script.definition.service.ports.iter();
    let Some(published) = ports.find(|published| Some(published.container_port) == port) else { return Ok(()) };
    let random = || ComposeError::out_of_scope(published.line, msg!(scope_random_port, service = script.service()));
    let host_port = published.host_port.ok_or_else(random)?;
    script.set_default("advertised.port", &host_port.to_string());
    Ok(())
}

fn check(script: &mut Script<'_>) {
    if script.get("KAFKA_ZOOKEEPER_CONNECT").is_none() {
        let output = "ERROR: missing mandatory config: KAFKA_ZOOKEEPER_CONNECT";
        script.refuse_missing(output, "KAFKA_ZOOKEEPER_CONNECT", script.context.zookeeper.clone());
    }
    if script.get("KAFKA_ADVERTISED_HOST_NAME").or_else(|| script.get("KAFKA_LISTENERS")).is_some() {
        return;
    }
    if let Some(advertised) = script.server.property("advertised.listeners") {
        let output = "ERROR: Missing environment variable KAFKA_LISTENERS. Must be specified when using \
            KAFKA_ADVERTISED_LISTENERS";
        script.refuse_missing(output, "KAFKA_LISTENERS", Some(on_all_interfaces(advertised.value.trim())));
    } else {
        let output = "ERROR: No listener or advertised hostname configuration provided in environment.\n       \
            Please define KAFKA_LISTENERS / (deprecated) KAFKA_ADVERTISED_HOST_NAME";
        let (name, value) = ("KAFKA_ADVERTISED_HOST_NAME".to_owned(), Some("localhost".to_owned()));
        let line = script.definition.line_of("environment");
        script.refuse(output, line, msg!(refusal_no_address), RefusalCause::MissingVariable { name, value });
    }
}

fn create_topics(script: &mut Script<'_>, variable: &Variable) -> Result<(), ComposeError> {
    let port = script.server.value("port").unwrap_or_default();
    let has_listeners = script.server.property("listeners").is_some();
    if has_listeners && !listeners(&script.server, "listeners").any(|listener| listener.port == port) {
        script.notices.add(variable.line, msg!(notice_topics_port));
        return Ok(());
    }
    let separators = match script.get("KAFKA_CREATE_TOPICS_SEPARATOR").map(|variable| variable.value.as_str()) {
        Some("$'\\n'" | "$'\n'") => "\n",
        separators => separators.unwrap_or(","),
    };
    let entries = variable.value.split(|c| separators.contains(c)).map(str::trim).filter(|entry| !entry.is_empty());
    for (index, entry) in entries.enumerate() {
        if index >= MAX_TOPICS {
            return Err(exceeded(msg!(limit_topics, limit = MAX_TOPICS)));
        }
        match topic(entry) {
            Some(topic) => script.server.topics.push(topic),
            None => script.notices.add(variable.line, msg!(notice_topic_malformed)),
        }
    }
    Ok(())
}

/// Parses `name:partitions:replicas[:cleanup policy]`.
fn topic(entry: &str) -> Option<InitialTopic> {
    let mut parts = entry.split(':').map(str::trim);
    Some(InitialTopic {
        name: parts.next().filter(|name| !name.is_empty())?.to_owned(),
        partitions: parts.next()?.parse().ok().filter(|count| *count > 0)?,
        replication_factor: parts.next()?.parse().ok().filter(|count| *count > 0)?,
        cleanup_policy: parts.next().filter(|policy| !policy.is_empty()).map(str::to_owned),
    })
}
