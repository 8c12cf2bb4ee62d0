//! Ports, names, dependencies and volumes.

use super::*;
use crate::Persistence;

#[test]
fn ports_have_a_short_and_a_long_syntax() {
    let items = [
        "9092:29092",
        "9093",
        "127.0.0.1:9094-9095:8094-8095/tcp",
        "'[::1]::9096'",
        "0.0.0.0:9097:9097",
        "53:53/udp",
        "7000-7005:9098",
        "{target: 9099, published: '19099', host_ip: 127.0.0.1}",
        "9092:9092",
    ];
    let text = format!("{MINIMAL}    ports:\n{}", items.map(|item| format!("      - {item}\n")).concat());
    let kafka = named(&project(&text), "kafka");
    let ports: Vec<_> =
        kafka.ports.iter().map(|it| (it.host_address.as_deref(), it.host_port, it.container_port, it.line)).collect();
    let local = Some("127.0.0.1");
    let expected = [
        (None, Some(9092), 29092, 5),
        (None, None, 9093, 6),
        (local, Some(9094), 8094, 7),
        (local, Some(9095), 8095, 7),
        (Some("::1"), None, 9096, 8),
        (None, Some(9097), 9097, 9),
        (None, None, 9098, 11),
        (local, Some(19099), 9099, 12),
        (None, Some(9092), 9092, 13),
    ];
    assert_eq!(ports, expected);
    for item in ["99092:9092", "localhost:9092:9092", "1-2:1-3", "9092:", "9092:0", "9092/http", "5-1"] {
        assert_invalid(&format!("{MINIMAL}    ports:\n      - '{item}'\n"), item, "HOST:CONTAINER");
    }
}

#[test]
fn names_and_dependencies_are_collected() {
    let text = format!(
        "{MINIMAL}    container_name: main\n    hostname: host\n    restart: on-failure:3
    healthcheck: {{test: [CMD, 'true']}}\n    networks:\n      back: {{aliases: [events]}}\n      default:
    extra_hosts: ['host.docker.internal:host-gateway', 'six=[::1]']
  ui:\n    image: ui\n    restart: 'no'\n    healthcheck: {{test: [NONE]}}\n    links: ['kafka:linked']
    extra_hosts: {{lan: 10.0.0.5}}
    depends_on:\n      kafka: {{condition: service_healthy}}\n      gone: {{condition: service_started, required: false}}
networks:\n  back: {{external: true}}\n"
    );
    let (kafka, ui) = (named(&project(&text), "kafka"), named(&project(&text), "ui"));
    assert_eq!((kafka.container_name.as_str(), kafka.hostname.as_deref()), ("main", Some("host")));
    assert_eq!(
        [kafka.aliases, kafka.networks, ui.networks],
        [&["events", "linked"][..], &["back", "default"], &["default"]]
    );
    let hosts: Vec<String> =
        kafka.extra_hosts.iter().chain(&ui.extra_hosts).map(|(name, to)| format!("{name} {to}")).collect();
    assert_eq!(hosts, ["host.docker.internal host-gateway", "six ::1", "lan 10.0.0.5"]);
    assert_eq!([kafka.restarts, kafka.has_healthcheck, ui.restarts, ui.has_healthcheck], [true, true, false, false]);
    assert_eq!(ui.depends_on, [("kafka".to_owned(), true)]);
    assert!(notices(&text).contains("back is external"));
}

#[test]
fn broken_references_are_invalid() {
    let cases = [
        ("    depends_on: [zk]\n", "zk", "no service zk"),
        ("    networks: [back]\n", "back", "network back"),
        ("    volumes: ['data:/data']\n", "data", "volume data"),
        ("    depends_on: [kafka]\n", "depends_on", "cycle"),
        ("    depends_on: [a]\n  a:\n    image: a\n    profiles: [p]\n", "depends_on", "profiles"),
        (
            "    container_name: k\n  a:\n    image: a\n    container_name: 'k'\n",
            "'k'",
            "already used by the service kafka",
        ),
        ("    depends_on:\n      a:\n  a:\n    image: a\n", "      a:", "condition"),
    ];
    for (rest, part, words) in cases {
        assert_invalid(&format!("{MINIMAL}{rest}"), part, words);
    }
    let cycle =
        format!("{MINIMAL}    depends_on: [a]\n  a: {{image: a, links: [b]}}\n  b: {{image: b, depends_on: [a]}}\n");
    assert_invalid(&cycle, "  a:", "a depends on b");
}

#[test]
fn persistence_follows_the_innermost_mount() {
    use Persistence::{BindMount, Container, NamedVolume};
    let cases = [
        ("confluentinc/cp-kafka:7.6.1", "data:/var/lib/kafka/data/", NamedVolume, ""),
        ("confluentinc/cp-kafka:7.6.1", "'C:\\data:/var/lib/kafka/data:rw'", BindMount, ""),
        ("confluentinc/cp-kafka:7.6.1", "{type: bind, source: ., target: /var/lib/kafka/data}", BindMount, ""),
        ("confluentinc/cp-kafka:7.6.1", "/var/lib/kafka/data", Container, ""),
        ("confluentinc/cp-kafka:7.6.1", "data:/var/lib/kafka", Container, "its own volume below it"),
        ("apache/kafka:4.1.0", "data:/var/lib/kafka/data", Container, "No mount covers /tmp/kraft-combined-logs"),
        ("apache/kafka:4.1.0", "./data:/tmp, data:/mnt/shared/config", BindMount, ""),
        ("bitnamilegacy/kafka:3.9", "./data:/bitnami", BindMount, ""),
        ("wurstmeister/kafka", "data:/kafka", Container, "Set KAFKA_LOG_DIRS"),
        ("confluentinc/cp-zookeeper", "data:/var/lib/zookeeper", Container, "Mount /var/lib/zookeeper/data itself"),
        (
            "confluentinc/cp-zookeeper",
            "data:/var/lib/zookeeper/data",
            Container,
            "No mount covers /var/lib/zookeeper/log",
        ),
        ("zookeeper:3.9", "data:/data, ./log:/datalog", NamedVolume, ""),
    ];
    for (image, volumes, expected, notice) in cases {
        let other = if image.contains("zookeeper") { MINIMAL } else { "services:\n" };
        let text = format!("{other}{}    volumes: [{volumes}]\nvolumes:\n  data:\n", service("it", image, ""));
        assert_eq!(server(&text, "it").persistence, expected, "{text}");
        assert!(
            notices(&text).contains(notice) && notices(&text).is_empty() == notice.is_empty(),
            "{text}{}",
            notices(&text)
        );
    }
}
