//! Tests of share groups (KIP-932) on a full cluster: the state of records survives broker failures. They use only
//! commands that a user could type.

use ottla_lab::{Lab, LabConfig, protocol::LabInput};

/// Runs a script to completion and returns its output.
fn run(lab: &mut Lab, script: &str) -> String {
    let spawned = lab.apply(&LabInput::Run { script: script.to_owned(), stdin: None }).unwrap();
    let limit = lab.now().plus_millis(180_000);
    while lab.exit_code(&spawned).is_none() && lab.step(limit) {}
    assert!(lab.exit_code(&spawned).is_some(), "{script}");
    lab.take_output(&spawned).0
}

const SERVER: &str = "--bootstrap-server localhost:9092,localhost:9093,localhost:9094";

fn consume(lab: &mut Lab, how: &str) -> String {
    let tool = "kafka-console-share-consumer.sh --topic jobs --group printers --formatter-property print.delivery=true";
    run(lab, &format!("{tool} {SERVER} {how}")).replace('\t', " ").replace('\n', ", ")
}

#[test]
fn what_became_of_records_outlives_the_brokers_that_knew_it() {
    let mut lab = Lab::new(LabConfig { controllers: 1, ..LabConfig::default() }).unwrap();
    assert!(lab.settle());
    run(&mut lab, &format!("kafka-topics.sh {SERVER} --create --topic jobs --partitions 1 --replication-factor 3"));
    let setting = "--entity-type groups --entity-name printers --add-config share.auto.offset.reset=earliest";
    run(&mut lab, &format!("kafka-configs.sh {SERVER} --alter {setting}"));
    run(&mut lab, &format!("seq 2 | kafka-console-producer.sh {SERVER} --topic jobs"));
    // The second record was also acquired, and then released.
    assert_eq!(consume(&mut lab, "--max-messages 1"), "Delivery:1 1, ");
    assert_eq!(consume(&mut lab, "--max-messages 1 --release"), "Delivery:2 2, ");
    // Restart each broker in turn, so that the partition leader and the share coordinator both reload their state from
    // a log.
    for broker in 1..=3 {
        run(&mut lab, &format!("fault kill {broker}; sleep 15; fault start {broker}; sleep 15"));
    }
    assert_eq!(consume(&mut lab, "--max-messages 1"), "Delivery:3 2, ");
    assert_eq!(consume(&mut lab, "--timeout-ms 15000"), "");
}
