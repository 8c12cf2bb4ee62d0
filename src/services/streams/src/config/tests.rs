//! Tests of the parsing and validation of Streams settings.

use super::*;
use ottla_wire::Uuid;

fn config(settings: &str) -> Result<StreamsConfig, JavaError> {
    let text = format!("application.id=app bootstrap.servers=a:1,b:2 {settings}");
    StreamsConfig::new(ottla_java::parse_properties(&text.replace(' ', "\n")))
}

#[test]
fn the_most_specific_prefix_wins() {
    let config = config("retry.backoff.ms=1 consumer.retry.backoff.ms=2 restore.consumer.retry.backoff.ms=3").unwrap();
    let id = Uuid::nil();
    let clients = [config.producer(id, 1), config.group(id, 1).consumer, config.restore_consumer(id, 1)];
    assert_eq!(clients.each_ref().map(|client| client["retry.backoff.ms"].as_str()), ["1", "2", "3"]);
    assert!(clients.iter().all(|client| client["bootstrap.servers"] == "a:1,b:2"));
}

#[test]
fn exactly_once_overrides_client_settings_and_warns() {
    let config = config("processing.guarantee=exactly_once_v2 isolation.level=read_uncommitted client.id=c").unwrap();
    let id = Uuid::nil();
    assert_eq!(config.commit_interval_ms, 100);
    assert_eq!(config.group(id, 2).consumer["isolation.level"], "read_committed");
    assert_eq!(config.producer(id, 2)["transactional.id"], format!("app-{id}-2"));
    assert_eq!(config.producer(id, 2)["client.id"], "c-StreamThread-2-producer");
    assert!(config.warnings().iter().any(|line| line.text.contains("(read_uncommitted) will be ignored")));
}

#[test]
fn unsupported_settings_are_refused_by_name() {
    for setting in [
        "topology.optimization=all",
        "num.stream.threads=0",
        "num.stream.threads=1000000",
        "task.assignor.class=Mine",
        "default.timestamp.extractor=org.apache.kafka.streams.processor.WallclockTimestampExtractor",
    ] {
        let error = config(setting).err().expect(setting);
        let (name, _) = setting.split_once('=').unwrap();
        assert!(error.text().starts_with(&format!("[ottla] {name}")), "{error}");
    }
    assert!(config("topology.optimization=none").is_ok());
}
