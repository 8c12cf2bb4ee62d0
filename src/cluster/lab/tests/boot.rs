//! Tests of cluster startup: the controller election, the first replicated records, and reopening a saved lab.

mod common;

use common::ready_lab;
use ottla_lab::{Lab, LabConfig};
use ottla_wire::KafkaVersion;

#[test]
fn a_cluster_comes_up_with_one_controller_and_with_three() {
    for controllers in [1, 3] {
        let lab = ready_lab(LabConfig { controllers, ..LabConfig::default() });
        let leaders = lab.view().controllers.iter().filter(|c| c.role == "Leader").count();
        assert_eq!(leaders, 1);
    }
}

#[test]
fn followers_have_the_records_and_the_high_watermark() {
    let mut lab = ready_lab(LabConfig::default());
    let server = "--bootstrap-server localhost:9092";
    let create = format!("kafka-topics.sh {server} --create --topic t --replica-assignment 2:3:1");
    for script in [create, format!("seq 3 | kafka-console-producer.sh {server} --topic t")] {
        lab.spawn_script(&script, None);
        lab.run_for_ms(5000);
    }
    let view = lab.view();
    let replicas = view.brokers.iter().flat_map(|b| &b.replicas).filter(|r| r.topic == "t");
    let ends: Vec<(i64, i64)> = replicas.map(|r| (r.high_watermark, r.log_end_offset)).collect();
    assert_eq!(ends, [(3, 3); 3]);
    assert_eq!(view.ledger.acknowledged, 3);
}

/// After an unclean shutdown, a broker cannot register again until its old ZooKeeper session has expired.
#[test]
fn a_saved_zookeeper_cluster_restarts() {
    let mut lab = Lab::new(LabConfig { brokers: 2, ..LabConfig::for_version(KafkaVersion::V2_8) }).unwrap();
    lab.run_for_ms(5000);
    let saved = (lab.config().clone(), lab.disk_contents(), lab.now());
    let mut lab = Lab::reopen(saved.0, saved.1, saved.2).unwrap();
    lab.run_for_ms(30_000);
    assert!(lab.node_is_alive(1) && lab.node_is_alive(2));
    let create =
        "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --partitions 1 --replication-factor 2";
    let created = lab.spawn_script(create, None);
    lab.run_for_ms(5000);
    assert_eq!(lab.exit_code(&created), Some(0));
}
