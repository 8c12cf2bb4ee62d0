//! The settings with which an image's start script refuses to start its server.

use super::*;
use crate::RefusalCause;

const CP_7: &str = "confluentinc/cp-kafka:7.6.1";

/// Asserts that a service named `it` refuses to start, prints `output`, and blames the first line that contains `part`. `cause`
/// is the suggested fix: `NAME=value`, `NAME=?`, `no NAME`, `tag TAG` or `other`.
#[track_caller]
fn assert_refused(image: &str, variables: &str, part: &str, cause: &str, output: &str) {
    let own = format!("services:\n{}", service("it", image, variables));
    let is_kafka = !image.contains("zookeeper") && !image.contains("registry");
    let text = own + &if is_kafka { service("zk", "zookeeper", "") } else { service("kafka", "apache/kafka", "") };
    let refusal = server(&text, "it").refusal.unwrap_or_else(|| panic!("not refused:\n{text}"));
    let found = match &refusal.cause {
        RefusalCause::WrongValue { name, value } => format!("{name}={value}"),
        RefusalCause::NeedsKraft { tag } | RefusalCause::NeedsTag { tag } => format!("tag {tag}"),
        RefusalCause::MissingVariable { name, value } => format!("{name}={}", value.as_deref().unwrap_or("?")),
        RefusalCause::ForbiddenVariable { name } => format!("no {name}"),
        RefusalCause::Other => "other".to_owned(),
    };
    assert_eq!((found.as_str(), refusal.line), (cause, line_of(&text, part)), "{refusal:?}\n{text}");
    assert!(refusal.output.contains(output) && refusal.output.ends_with('\n'), "{refusal:?}");
}

fn without(variables: &str, name: &str) -> String {
    variables.split(' ').filter(|variable| !variable.contains(name)).collect::<Vec<_>>().join(" ")
}

#[test]
fn kafka_4_has_no_zookeeper_mode() {
    let unset = "Error: environment variable \"KAFKA_PROCESS_ROLES\" is not set";
    assert_refused("confluentinc/cp-kafka", WITH_ZOOKEEPER, "image", "tag 7.9.6", unset);
    assert_refused(
        "confluentinc/cp-server:8.0.0",
        WITH_ZOOKEEPER,
        "image",
        "tag 7.9.6",
        "KAFKA_PROCESS_ROLES is required.",
    );
    assert_refused("bitnami/kafka:4.0", WITH_ZOOKEEPER, "image", "tag 3.9.0", "at least one process role");
    for image in ["confluentinc/cp-kafka:7.9.6", "bitnami/kafka:3.9.0", "confluentinc/cp-enterprise-kafka"] {
        assert_eq!(server(&broker(image, WITH_ZOOKEEPER), "kafka").refusal, None, "{image}");
    }
}

#[test]
fn the_apache_image_rejects_invalid_settings() {
    assert_refused("apache/kafka", WITH_ZOOKEEPER, "image", "other", "configuration \"process.roles\"");
    assert_refused("apache/kafka:3.9.1", WITH_ZOOKEEPER, "image", "other", "legacy cluster");
    assert_refused("apache/kafka:3.8.0", "KAFKA_NUM_PARTITIONS=3", "PARTITIONS", "other", "`zookeeper.connect`");
    let controller = format!("{KRAFT} KAFKA_PROCESS_ROLES=controller");
    for image in ["apache/kafka", CP_7] {
        let text = broker(image, &controller) + &service("b", image, KRAFT);
        let cause = RefusalCause::ForbiddenVariable { name: "KAFKA_ADVERTISED_LISTENERS".to_owned() };
        assert_eq!(server(&text, "kafka").refusal.unwrap().cause, cause);
    }
    let named_ssl = format!(
        "{KRAFT} KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=NO_SSL:PLAINTEXT KAFKA_ADVERTISED_LISTENERS=NO_SSL://a:1"
    );
    assert_refused(
        "apache/kafka",
        &named_ssl,
        "NO_SSL://",
        "other",
        "KAFKA_SSL_KEYSTORE_FILENAME environment variable not set",
    );
    assert_refused(CP_7, &named_ssl.replace("NO_SSL", "SASL_OFF"), "SASL_OFF://", "other", "KAFKA_OPTS is required.");
}

#[test]
fn the_confluent_image_rejects_invalid_settings() {
    let missing =
        |variables, name, cause| assert_refused(CP_7, &without(variables, name), "environment", cause, "FAILED !");
    missing(WITH_ZOOKEEPER, "CONNECT", "KAFKA_ZOOKEEPER_CONNECT=zk:2181");
    missing(WITH_ZOOKEEPER, "ADVERTISED", "KAFKA_ADVERTISED_LISTENERS=?");
    missing(KRAFT, "CLUSTER_ID", "CLUSTER_ID=4L6g3nShT-eMCtK--X86sw");
    assert_refused("confluentinc/cp-kafka:8.0.0", "", "it:", "KAFKA_PROCESS_ROLES=?", "is required.");
    assert_refused("confluentinc/cp-kafka:7.3.2", KRAFT, "image", "tag 7.9.6", "KAFKA_ZOOKEEPER_CONNECT is required.");
    assert_refused(
        "confluentinc/cp-kafka:7.3.2",
        &format!("{KRAFT} {WITH_ZOOKEEPER}"),
        "image",
        "tag 7.9.6",
        "meta.properties",
    );
    for name in ["KAFKA_PORT", "KAFKA_HOST", "KAFKA_ADVERTISED_PORT", "KAFKA_ADVERTISED_HOST"] {
        assert_refused(CP_7, &format!("{WITH_ZOOKEEPER} {name}=1"), name, &format!("no {name}"), "is deprecated.");
    }
    let local = format!("{MINIMAL}{}", service("c", "confluentinc/confluent-local", "KAFKA_PROCESS_ROLES=controller"));
    assert_eq!(server(&local, "c").refusal.unwrap().line, line_of(&local, "ROLES"));
}

#[test]
fn older_releases_refuse_what_kafka_4_accepts() {
    let wildcard = KRAFT.replace("CONTROLLER://:", "CONTROLLER://0.0.0.0:");
    let advertised = wildcard.replace("localhost:9092", "localhost:9092,CONTROLLER://localhost:9093");
    let bad_id = format!("{KRAFT} CLUSTER_ID=my-cluster");
    for image in ["apache/kafka:3.9.0", "confluentinc/cp-kafka:7.9.0"] {
        assert_refused(
            image,
            &wildcard,
            "KAFKA_LISTENERS",
            "KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093",
            "nonroutable meta-address 0.0.0.0",
        );
    }
    assert_refused(CP_7, &advertised, "ADVERTISED", "other", "must not contain KRaft controller listeners");
    assert_refused(CP_7, &bad_id, "my-cluster", "CLUSTER_ID=4L6g3nShT-eMCtK--X86sw", "decoded as 7 bytes");
    let accepted = [
        ("confluentinc/cp-kafka:7.8.1", wildcard.as_str()),
        ("apache/kafka:3.9.1", &wildcard),
        ("apache/kafka:3.9.0", &advertised),
        ("apache/kafka:3.9.0", KRAFT),
        ("apache/kafka:3.7.0", &bad_id),
    ];
    for (image, variables) in accepted {
        assert_eq!(server(&broker(image, variables), "kafka").refusal, None, "{image}");
    }
}

#[test]
fn the_bitnami_image_rejects_invalid_settings() {
    let (image, kraft) = ("bitnami/kafka:3.7", for_bitnami(KRAFT));
    assert_refused("bitnami/kafka:2", WITH_ZOOKEEPER, "environment", "ALLOW_PLAINTEXT_LISTENER=yes", "secure listener");
    assert_refused("bitnami/kafka:2", "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=SSL:SSL", "SSL", "other", "JKS certs");
    assert_refused(image, "", "it:", "KAFKA_CFG_ZOOKEEPER_CONNECT=zk:2181", "either Raft or Zookeper mode");
    assert_refused("bitnami/kafka", "", "it:", "KAFKA_CFG_PROCESS_ROLES=?", "process role");
    assert_refused(image, &format!("{kraft} {WITH_ZOOKEEPER}"), "CONNECT", "no KAFKA_ZOOKEEPER_CONNECT", "Both KRaft");
    assert_refused(image, &without(&kraft, "NODE_ID"), "environment", "KAFKA_CFG_NODE_ID=1", "unique node.id");
    assert_refused(
        image,
        &without(&kraft, "VOTERS"),
        "environment",
        "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=?",
        "to be set",
    );
    let names = "KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER";
    assert_refused(image, &without(&kraft, "NAMES"), "environment", names, "was not provided");
    assert_refused(image, &kraft.replace(",CONTROLLER://:9093", ""), "CFG_LISTENERS", "other", "CONTROLLER not found");
    assert_refused(image, &kraft.replace("://:9093", "://:9092"), "CFG_LISTENERS", "other", "same port");
}

#[test]
fn the_wurstmeister_image_rejects_invalid_settings() {
    let image = "wurstmeister/kafka";
    assert_refused(image, "", "it:", "KAFKA_ZOOKEEPER_CONNECT=zk:2181", "missing mandatory config");
    assert_refused(
        image,
        WITH_ZOOKEEPER,
        "environment",
        "KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:9092",
        "Must be specified",
    );
    assert_refused(
        image,
        "KAFKA_ZOOKEEPER_CONNECT=zk",
        "environment",
        "KAFKA_ADVERTISED_HOST_NAME=localhost",
        "No listener",
    );
}

#[test]
fn the_zookeeper_and_registry_images_reject_invalid_settings() {
    let image = "confluentinc/cp-zookeeper";
    assert_refused(image, "", "it:", "ZOOKEEPER_CLIENT_PORT=2181", "ensure-atleast-one");
    let servers = "ZOOKEEPER_CLIENT_PORT=2181 ZOOKEEPER_SERVERS=a:1:2;it:1:2";
    assert_refused(image, servers, "environment", "ZOOKEEPER_SERVER_ID=2", "ZOOKEEPER_SERVER_ID is required.");
    assert_refused("bitnami/zookeeper", "", "it:", "ALLOW_ANONYMOUS_LOGIN=yes", "does not configure authentication");
    assert_refused(
        "bitnami/zookeeper",
        "ALLOW_ANONYMOUS_LOGIN=yes ZOO_SERVERS=a:1:2;2181",
        "SERVERS",
        "other",
        "syntax",
    );
    let (image, bootstrap) = ("confluentinc/cp-schema-registry:7.6.1", "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS");
    assert_refused(image, "", "it:", &format!("{bootstrap}=?"), "one of (");
    assert_refused("confluentinc/cp-schema-registry", "", "it:", &format!("{bootstrap}=?"), "is not set");
    assert_refused(image, &format!("{bootstrap}=k:1"), "environment", "SCHEMA_REGISTRY_HOST_NAME=it", "is required.");
    let port = format!("{bootstrap}=k:1 SCHEMA_REGISTRY_HOST_NAME=it SCHEMA_REGISTRY_PORT=1");
    assert_refused(image, &port, "PORT", "no SCHEMA_REGISTRY_PORT", "PORT is deprecated.");
    let url = "SCHEMA_REGISTRY_HOST_NAME=it SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL=zk";
    assert_refused(image, url, "URL", &format!("{bootstrap}=?"), "No supported Kafka endpoints");
}
