//! Tests of share groups (KIP-932) on a full cluster: the state of records survives broker failures. They use only
//! commands that a user could type.

mod common;

use common::{ALL_SERVERS, Shell, Wait, ready_lab};
use ottla_lab::{Lab, LabConfig};

const SHELL: Shell = Shell::new(Wait::UntilExit, 180_000);

fn consume(lab: &mut Lab, options: &str) -> String {
    let tool = "kafka-console-share-consumer.sh --topic jobs --group printers --formatter-property print.delivery=true";
    SHELL.capture(lab, &format!("{tool} {ALL_SERVERS} {options}")).1.replace('\t', " ").replace('\n', ", ")
}

#[test]
fn delivery_state_survives_broker_restarts() {
    let mut lab = ready_lab(LabConfig { controllers: 1, ..LabConfig::default() });
    SHELL.run(
        &mut lab,
        &format!("kafka-topics.sh {ALL_SERVERS} --create --topic jobs --partitions 1 --replication-factor 3"),
    );
    let setting = "--entity-type groups --entity-name printers --add-config share.auto.offset.reset=earliest";
    SHELL.run(&mut lab, &format!("kafka-configs.sh {ALL_SERVERS} --alter {setting}"));
    SHELL.run(&mut lab, &format!("seq 2 | kafka-console-producer.sh {ALL_SERVERS} --topic jobs"));
    // The second record was also acquired, and then released.
    assert_eq!(consume(&mut lab, "--max-messages 1"), "Delivery:1 1, ");
    assert_eq!(consume(&mut lab, "--max-messages 1 --release"), "Delivery:2 2, ");
    // Restart each broker in turn, so that the partition leader and the share coordinator both reload their state from
    // a log.
    for broker in 1..=3 {
        SHELL.run(&mut lab, &format!("fault kill {broker}; sleep 15; fault start {broker}; sleep 15"));
    }
    assert_eq!(consume(&mut lab, "--max-messages 1"), "Delivery:3 2, ");
    assert_eq!(consume(&mut lab, "--timeout-ms 15000"), "");
}
