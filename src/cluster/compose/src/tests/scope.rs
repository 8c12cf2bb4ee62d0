//! Which services are skipped, and which files are out of scope.

use super::*;
use crate::{Role, SkipReason};

#[test]
fn a_broker_that_differs_from_its_image_is_out_of_scope() {
    let attributes = [
        ("build: .", "Dockerfile"),
        ("command: sh -c './prepare && /etc/kafka/docker/run'", "own command"),
        ("entrypoint: [/start.sh]", "own entrypoint"),
        ("extends: {file: base.yaml, service: kafka}", "extends"),
        ("network_mode: host", "network_mode"),
        ("scale: 3", "several containers"),
        ("deploy: {replicas: 2}", "several containers"),
        ("volumes: ['./config:/mnt/shared/config']", "mounts its configuration"),
        ("volumes: ['./a:/opt/kafka/config/server.properties:ro']", "mounts its configuration"),
        ("configs: [{source: a, target: /mnt/shared/config/server.properties}]", "mounts its configuration"),
    ];
    for (attribute, words) in attributes {
        let text = format!("{}    {attribute}\n", broker("apache/kafka", KRAFT));
        assert_out_of_scope(&text, attribute, words);
        assert_out_of_scope(&(text + &service("other", "apache/kafka", KRAFT)), attribute, words);
    }
    assert_out_of_scope(&format!("{MINIMAL}include: [more.yaml]\n"), "include", "included files");
    assert_out_of_scope(&format!("{MINIMAL}---\nname: b\n"), "name", "second YAML document");
    assert_out_of_scope(&format!("{MINIMAL}  second:\n    extends: kafka\n"), "extends", "extends");
    assert_eq!(project(&format!("---\n{MINIMAL}---\n")).services.len(), 1);
}

#[test]
fn only_a_protocol_in_use_is_out_of_scope() {
    let text =
        broker("apache/kafka", &format!("{KRAFT} KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,SSL:SSL"));
    assert_eq!(server(&text, "kafka").refusal, None);
    assert_out_of_scope(&text.replace("CONTROLLER:PLAINTEXT", "controller:SASL_SSL"), "PROTOCOL_MAP", "uses SASL_SSL");
    assert_out_of_scope(&text.replace("=PLAINTEXT://:", "=SSL://:"), "KAFKA_LISTENERS", "uses SSL");
    assert_out_of_scope(&broker("bitnami/kafka:3.9", "KAFKA_ZOOKEEPER_PROTOCOL=SASL"), "SASL", "authentication");
}

#[test]
fn a_variable_that_is_a_command_is_out_of_scope_if_it_is_needed() {
    let text =
        broker("wurstmeister/kafka", "HOSTNAME_COMMAND=hostname KAFKA_ZOOKEEPER_CONNECT=zk KAFKA_LISTENERS=A://:1");
    assert_eq!(server(&text, "kafka").refusal, None);
    assert_out_of_scope(&text.replace("://:", "://_{HOSTNAME_COMMAND}:"), "HOSTNAME_COMMAND=", "never runs");
    assert_out_of_scope(&broker("bitnami/kafka", "KAFKA_NODE_ID_COMMAND=id"), "COMMAND", "never runs");
}

#[test]
fn other_services_are_skipped_with_a_reason() {
    let registry = "confluentinc/cp-schema-registry:7.6.1";
    let cases = [
        (service("it", "provectuslabs/kafka-ui", ""), "", SkipReason::OtherImage),
        (service("it", "app", WITH_ZOOKEEPER), "build: .", SkipReason::OwnCode),
        (service("it", "confluentinc/cp-kafka-connect:7.6.1", ""), "", SkipReason::Connect),
        (service("it", "confluentinc/cp-kafka", "KAFKA_BROKER_ID=ignored"), "command: sleep 9", SkipReason::OwnCommand),
        (service("it", "apache/kafka", KRAFT), "entrypoint: kafka-topics.sh --list", SkipReason::OwnCommand),
        (service("it", "apache/kafka", KRAFT), "profiles: [more]", SkipReason::InactiveProfile),
        (service("it", "apache/kafka", KRAFT), "scale: 0", SkipReason::ScaledToZero),
        (service("it", registry, ""), "command: ./start", SkipReason::OwnCommand),
        (service("it", registry, "SCHEMA_REGISTRY_LISTENERS=https://:8081"), "", SkipReason::Unsupported),
    ];
    for (service, attribute, reason) in cases {
        let text = format!("{MINIMAL}{service}    {attribute}\n");
        assert_eq!(named(&project(&text), "it").role, Role::Skipped(reason), "{text}");
        assert_eq!(notices(&text).contains("TLS"), reason == SkipReason::Unsupported);
    }
    assert_eq!(
        [SkipReason::OtherImage, SkipReason::OwnCode].map(|it| it.to_string()),
        ["Ottla does not run this image", "your own code"]
    );
}

#[test]
fn without_a_broker_the_likeliest_service_is_named() {
    let ui = format!("services:\n{}", service("kafka-ui", "provectuslabs/kafka-ui", ""));
    assert_out_of_scope(
        &format!("{ui}{}", service("bus", "redpandadata/redpanda:v24", "")),
        "redpanda",
        "redpandadata/redpanda",
    );
    assert_out_of_scope(&format!("{ui}  app:\n    build: ./app\n  broker:\n    build: ./b\n"), "./b", "Dockerfile");
    assert_out_of_scope(&format!("{MINIMAL}    command: ./start\n"), "command", "own command");
    assert_out_of_scope(&broker("apache/kafka", "KAFKA_PROCESS_ROLES=controller"), "image", "no Kafka broker");
    assert_out_of_scope(&format!("{MINIMAL}{}", service("b", "example/own", KRAFT)), "example", "does not know");
    assert!(matches!(parse(ui.as_bytes(), &Inputs::default()), Err(ComposeError::OutOfScope { line: None, .. })));
}

#[test]
fn the_cluster_must_be_one_that_the_lab_can_run() {
    let brokers =
        |count| (1..count).fold(MINIMAL.to_owned(), |text, id| text + &service(&format!("b{id}"), "apache/kafka", ""));
    assert_eq!(project(&brokers(9)).services.len(), 9);
    assert_out_of_scope(&brokers(10), "b9", "more than 9 brokers");
    assert_out_of_scope(&format!("{STACK}{}", service("new", "apache/kafka", "")), "new", "one mode");
    assert_out_of_scope(&STACK.replace("confluentinc/cp-zookeeper", "example/zk"), "example", "as ZooKeeper");
    assert_out_of_scope(&STACK.replace("PORT: 2181", "PORT: 2181\n    command: ./zk"), "./zk", "own command");
    assert_out_of_scope(&STACK.replace("ZOOKEEPER_CLIENT", "ZOOKEEPER_SECURE_CLIENT"), "SECURE", "TLS");
}
