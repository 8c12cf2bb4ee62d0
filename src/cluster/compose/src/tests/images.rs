//! The properties that each family of images writes.

use super::*;
use crate::{Image, InitialTopic, Role};

/// Asserts `key=value` pairs that are separated by spaces. A key alone must be missing.
#[track_caller]
fn assert_properties(server: &Server, expected: &str) {
    assert_eq!(server.refusal, None);
    for pair in expected.split_whitespace() {
        let (key, value) = pair.split_once('=').map_or((pair, None), |(key, value)| (key, Some(value)));
        assert_eq!(server.value(key), value, "{key}");
    }
}

#[test]
fn image_tags_map_to_kafka_releases() {
    let cases = [
        ("apache/kafka-native:3.8.1", Image::Apache, Some((3, Some(8))), false),
        ("docker.io/apache/kafka", Image::Apache, Some((4, None)), true),
        ("apache/kafka@sha256:0a1b", Image::Apache, None, false),
        (
            "mirror.example:5000/hub/confluentinc/cp-kafka:7.10.1@sha256:0a1b",
            Image::Confluent,
            Some((3, Some(10))),
            false,
        ),
        ("confluentinc/cp-server:6.2.0-1-ubi8", Image::Confluent, Some((2, Some(8))), false),
        ("confluentinc/cp-kafka:5.4.1.arm64", Image::Confluent, Some((2, Some(4))), false),
        ("confluentinc/cp-enterprise-kafka", Image::Confluent, Some((3, None)), true),
        ("confluentinc/confluent-local:8.1.0", Image::ConfluentLocal, Some((4, Some(1))), false),
        ("bitnamilegacy/kafka:3-debian-12", Image::Bitnami, Some((3, None)), false),
        ("wurstmeister/kafka:2.12-2.5.0", Image::Wurstmeister, Some((2, Some(5))), false),
        ("wurstmeister/kafka:latest", Image::Wurstmeister, Some((2, Some(8))), true),
    ];
    for (name, image, release, is_latest) in cases {
        let server = server(&broker(name, ""), "kafka");
        let found = (server.image, server.release.map(|it| (it.major, it.minor)), server.is_latest);
        assert_eq!(found, (image, release, is_latest), "{name}");
    }
}

#[test]
fn apache_uses_its_base_file_only_without_property_variables() {
    let base = server(&broker("apache/kafka:4.1.0", "KAFKA_HEAP_OPTS=-Xmx1g"), "kafka");
    assert_properties(
        &base,
        "node.id=1 offsets.topic.replication.factor=1 log.dirs=/tmp/kraft-combined-logs heap.opts",
    );
    assert_eq!(base.cluster_id.unwrap().value, "5L6g3nShT-eMCtK--X86sw");
    let text = broker("apache/kafka:4.1.0", &KRAFT.replace("OFFSETS_TOPIC_REPLICATION_FACTOR", "A_B__C___D"));
    assert_properties(&server(&text, "kafka"), "a.b_c-d=1 offsets.topic.replication.factor log.dirs num.partitions");
    assert!(notices(&text).contains("including offsets.topic.replication.factor"));
    assert_eq!(notices(&broker("apache/kafka:4.1.0", KRAFT)), "");
    assert_eq!(server(&text, "kafka").variable_for("x.y_z-w"), "KAFKA_X_Y__Z___W");
}

#[test]
fn confluent_derives_listeners_and_has_no_base_file() {
    let kafka = server(STACK, "kafka");
    assert_properties(
        &kafka,
        "listeners=INSIDE://0.0.0.0:29092,OUTSIDE://0.0.0.0:9092 log.dirs=/var/lib/kafka/data offsets.topic.replication.factor",
    );
    let listeners = &kafka.properties["listeners"];
    assert_eq!((listeners.variable.as_deref(), listeners.line), (Some("KAFKA_ADVERTISED_LISTENERS"), Some(19)));
    assert_eq!((kafka.variable_for("listeners").as_str(), kafka.cluster_id), ("KAFKA_LISTENERS", None));
    assert_eq!(notices(STACK), "");
    let local = server(&broker("confluentinc/confluent-local:7.6.1", "KAFKA_NODE_ID=7 KAFKA_REST_A=b"), "kafka");
    assert_properties(
        &local,
        "node.id=7 controller.quorum.voters=1@localhost:29093 transaction.state.log.min.isr=1 rest.a",
    );
    let without_id = broker("confluentinc/cp-kafka:8.1.0", &format!("{KRAFT} CLUSTER_ID="));
    assert!(server(&without_id, "kafka").cluster_id.is_some() && notices(&without_id).contains("Set CLUSTER_ID"));
}

#[test]
fn unsupported_configuration_is_dropped_with_a_notice() {
    let extra = "KAFKA_METRIC_REPORTERS=io.confluent.metrics.Reporter KAFKA_LOG_DIRS=/a,/b KAFKA_CONFLUENT_X=1";
    let text = broker("confluentinc/cp-server:7.6.1", &format!("{KRAFT} {extra}"));
    assert_properties(&server(&text, "kafka"), "metric.reporters log.dirs=/a confluent.x=1");
    assert_eq!(project(&text).notices.len(), 2);
    assert!(notices(&text.replace("cp-server", "cp-kafka")).contains("does not have them"));
}

#[test]
fn ignored_or_misread_variables_get_a_notice() {
    let cases = [
        ("apache/kafka", "KAFKA_CFG_NUM_PARTITIONS=3", "Remove CFG_ from KAFKA_CFG_NUM_PARTITIONS"),
        ("apache/kafka", "KAFKA_CREATE_TOPICS=a:1:1", "creates no topics"),
        ("apache/kafka", "KAFKA_NUM_PARTITIONS=\"3\"", "quotes in KAFKA_NUM_PARTITIONS"),
        ("bitnami/kafka:3.9", "KAFKA_MIN_INSYNC_REPLICAS=2", "KAFKA_MIN_INSYNC_REPLICAS. Use the prefix"),
        ("bitnami/kafka:3.9", "KAFKA_CFG_NODE_ID=2", "KAFKA_NODE_ID override KAFKA_CFG_NODE_ID"),
        ("bitnami/kafka:3.9", "", "ignores CLUSTER_ID"),
    ];
    for (image, extra, words) in cases {
        assert!(notices(&broker(image, &format!("{KRAFT} {extra}"))).contains(words), "{extra}");
    }
    let lines =
        STACK.replace("INSIDE://kafka:29092,OUTSIDE://localhost:9092 # two", "|\n        A://a:1,\n        B://b:2");
    assert_eq!(server(&lines, "kafka").value("advertised.listeners"), Some("A://a:1,"));
    assert!(notices(&lines).contains("Only the first line"));
}

#[test]
fn bitnami_adds_to_the_shipped_file_and_its_aliases_win() {
    let text = broker(
        "bitnami/kafka:3.7",
        &format!("KAFKA_NUM_PARTITIONS=4 KAFKA_CFG_NUM_PARTITIONS=2 {}", for_bitnami(KRAFT)),
    );
    let kafka = server(&text, "kafka");
    assert_properties(
        &kafka,
        "num.partitions=4 log.dirs=/bitnami/kafka/data transaction.state.log.min.isr=1 zookeeper.connect",
    );
    assert_eq!(
        ["num.partitions", "broker.rack"].map(|key| kafka.variable_for(key)),
        ["KAFKA_NUM_PARTITIONS", "KAFKA_CFG_BROKER_RACK"]
    );
    assert_eq!(kafka.cluster_id.unwrap().variable.unwrap(), "KAFKA_KRAFT_CLUSTER_ID");
    let old = server(&broker("bitnami/kafka:2.8.1", "ALLOW_PLAINTEXT_LISTENER=yes"), "kafka");
    assert_properties(&old, "advertised.listeners=PLAINTEXT://:9092 zookeeper.connect=localhost:2181 broker.id");
    let between = server(&broker("bitnami/kafka:3.4.0", "ALLOW_PLAINTEXT_LISTENER=yes KAFKA_BROKER_ID=5"), "kafka");
    assert_properties(&between, "node.id=5 controller.quorum.voters=5@localhost:9093");
    assert_eq!(between.cluster_id, None);
}

#[test]
fn wurstmeister_generates_its_id_and_creates_topics() {
    let variables =
        "KAFKA_ZOOKEEPER_CONNECT=zk KAFKA_ADVERTISED_HOST_NAME=localhost KAFKA_CREATE_TOPICS=a:2:1,b:1:1:compact,c";
    let text = broker("wurstmeister/kafka", variables);
    let kafka = server(&text, "kafka");
    assert_properties(
        &kafka,
        "port=9092 log.dirs=/kafka/kafka-logs-kafka offsets.topic.replication.factor=1 broker.id create.topics",
    );
    let topic = |name: &str, partitions, policy: Option<&str>| InitialTopic {
        name: name.to_owned(),
        partitions,
        replication_factor: 1,
        cleanup_policy: policy.map(str::to_owned),
    };
    assert_eq!(kafka.topics, [topic("a", 2, None), topic("b", 1, Some("compact"))]);
    assert!(notices(&text).contains("is not name:partitions:replicas"));
    assert_eq!(server(&format!("{text}      - KAFKA_LISTENERS=PLAINTEXT://:9093\n"), "kafka").topics, []);
    let asks_docker = format!(
        "{text}    hostname: h\n    volumes: [/var/run/docker.sock:/var/run/docker.sock]\n    ports: [1234:9092]\n"
    );
    assert_properties(&server(&asks_docker, "kafka"), "advertised.port=1234 log.dirs=/kafka/kafka-logs-h");
    assert_out_of_scope(&asks_docker.replace("1234:", ""), "ports", "at random");
}

#[test]
fn zookeeper_images_write_their_ensemble() {
    let members = "server.1=a:2888:3888 server.2=b:2888:3888";
    let cases = [
        (
            "confluentinc/cp-zookeeper:7.6.1",
            "ZOOKEEPER_CLIENT_PORT=2182 ZOOKEEPER_SERVER_ID=2 ZOOKEEPER_SERVERS=a:2888:3888;b:2888:3888",
        ),
        (
            "bitnami/zookeeper",
            "ALLOW_ANONYMOUS_LOGIN=yes ZOO_PORT_NUMBER=2182 ZOO_SERVER_ID=2 ZOO_SERVERS=b:2888:3888::2,a:2888:3888::1",
        ),
        ("zookeeper:3.9", "ZOO_MY_ID=2 ZOO_SERVERS=server.1=a:2888:3888;2181~server.2=b:2888:3888;0.0.0.0:2182"),
        ("zookeeper:3.4.9", "ZOO_MY_ID=2 ZOO_PORT=2182 ZOO_SERVERS=server.1=a:2888:3888~server.2=b:2888:3888"),
    ];
    for (image, variables) in cases {
        let zookeeper = server(&format!("{MINIMAL}{}", service("b", image, variables).replace('~', " ")), "b");
        assert_properties(&zookeeper, &format!("clientPort=2182 {members}"));
        assert!(zookeeper.zookeeper_id == Some(2) && zookeeper.value("dataDir").is_some(), "{image}");
    }
    let alone = "ZOOKEEPER_CLIENT_PORT=2181 ZOOKEEPER_SERVER_ID=1 ZOOKEEPER_SERVERS=b:2888:3888 \
        KAFKA_OPTS=-Dzookeeper.4lw.commands.whitelist=*";
    for image in ["confluentinc/cp-zookeeper", "wurstmeister/zookeeper", "docker.io/library/zookeeper:3.4"] {
        let zookeeper = server(&format!("{MINIMAL}{}", service("b", image, alone)), "b");
        assert_properties(&zookeeper, "clientPort=2181 server.1 4lw.commands.whitelist=*");
        assert_eq!(zookeeper.zookeeper_id, None);
    }
    let no_port = service("b", "zookeeper", "ZOO_SERVERS=server.1=b:2888:3888");
    assert!(notices(&format!("{MINIMAL}{no_port}")).contains("no client port"));
}

#[test]
fn an_old_registry_finds_the_brokers_through_zookeeper() {
    let variables = "SCHEMA_REGISTRY_HOST_NAME=r SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL=zookeeper:2181";
    let text = format!("{STACK}{}", service("r", "confluentinc/cp-schema-registry:5.5.0", variables));
    assert!(matches!(named(&project(&text), "r").role, Role::SchemaRegistry(_)));
    assert_properties(
        &server(&text, "r"),
        "host.name=r listeners=http://0.0.0.0:8081 \
        kafkastore.bootstrap.servers=PLAINTEXT://kafka:29092,PLAINTEXT://localhost:9092",
    );
    assert_properties(&server(&text.replace("URL=zookeeper", "URL=localhost"), "r"), "kafkastore.bootstrap.servers");
}

#[test]
fn a_dynamic_quorum_becomes_static_where_the_image_formats_it() {
    let node = for_bitnami(KRAFT).replace("VOTERS=1@localhost:9093", "BOOTSTRAP_SERVERS=kafka:9093");
    let alone = broker("bitnami/kafka:4.0", &node);
    assert_properties(
        &server(&alone, "kafka"),
        "controller.quorum.voters=1@kafka:9093 controller.quorum.bootstrap.servers",
    );
    assert!(notices(&alone).contains("static"));
    let observer = service("b", "bitnami/kafka:4.0", &format!("{node} KAFKA_CFG_PROCESS_ROLES=broker"));
    assert_properties(&server(&format!("{alone}{observer}"), "b"), "controller.quorum.voters=1@kafka:9093");
    assert_out_of_scope(
        &format!("{alone}{}", observer.replace("=kafka:9093", "=localhost:9093")),
        "BOOTSTRAP",
        "dynamic",
    );
    let pair = |extra: &str| {
        let node = format!("{node} {extra}");
        broker("bitnami/kafka:4.0", &node) + &service("b", "bitnami/kafka:4.0", &format!("{node} KAFKA_CFG_NODE_ID=2"))
    };
    let initial = pair("KAFKA_INITIAL_CONTROLLERS=1@kafka:9093:dir1,2@b:9093:dir2");
    assert_properties(&server(&initial, "b"), "controller.quorum.voters=1@kafka:9093,2@b:9093");
    assert_out_of_scope(&pair(""), "BOOTSTRAP", "dynamic");
    assert_out_of_scope(&alone.replace("bitnami", "apache").replace("CFG_", ""), "BOOTSTRAP", "dynamic");
}
