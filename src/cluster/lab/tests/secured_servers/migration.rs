//! Secures a running cluster in the order that Kafka's manual gives, while producers send.

use super::*;

/// A rolling restart that first edits each broker's properties with `sed` and adds `appended`. `PORT` in `sed` stands for
/// the broker's SASL_SSL port.
fn roll(lab: &mut Lab, sed: &str, appended: &str) {
    write(lab, "appended", appended);
    for (id, file) in [(1, "server"), (2, "server-2"), (3, "server-3")] {
        let (file, sed) = (format!("config/{file}.properties"), sed.replace("PORT", &(19_091 + id).to_string()));
        SHELL.ok(lab, &format!("sed -i '{sed}' {file}; cat appended >> {file}"));
        restart(lab, id);
    }
}

fn restart(lab: &mut Lab, id: i32) {
    SHELL.ok(lab, &format!("fault stop {id}; sleep 3; fault start {id}; sleep 6"));
    assert_eq!((lab.start_errors().next(), lab.check_health()), (None, Ok(())));
}

/// Starts a producer of one record a second, which writes its output to `NAME.log`.
fn produce(lab: &mut Lab, name: &str, records: u32, options: &str) {
    let producer = "kafka-verifiable-producer.sh --topic orders --acks -1 --throughput 1";
    let script = format!("{producer} --max-messages {records} {options} > {name}.log 2> /dev/null");
    lab.apply(&LabInput::Run { script, stdin: None });
}

#[test]
fn a_running_cluster_is_secured_without_a_failed_send() {
    let mut lab = start(LabConfig { controllers: 3, ..config(KafkaVersion::V4_3, 3, "min.insync.replicas=2") });
    SHELL.ok(
        &mut lab,
        "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --partitions 3 --replication-factor 3",
    );
    write_client(&mut lab, "SASL_SSL", "PLAIN", "admin");
    write(&mut lab, "retry", "retries=100\n");
    SHELL.ok(&mut lab, "cat retry >> client.properties");

    produce(&mut lab, "before", 40, "--bootstrap-server localhost:9092,localhost:9093 --command-config retry");
    let map = "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT\n";
    let listener = format!("{map}{}{TRUST_STORE}{KEY_STORE}", sasl_listener("SASL_SSL", "PLAIN"));
    roll(&mut lab, "/listeners=/s|$|,SASL_SSL://localhost:PORT|", &listener);

    let secured = "--bootstrap-server localhost:19092,localhost:19093 --command-config client.properties";
    produce(&mut lab, "after", 125, secured);
    roll(&mut lab, "", "inter.broker.listener.name=SASL_SSL\nsasl.mechanism.inter.broker.protocol=PLAIN\n");
    // The controllers' listener is still PLAINTEXT, so the servers are anonymous there.
    let authorizer = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n\
        super.users=User:admin;User:ANONYMOUS\n";
    write(&mut lab, "appended", authorizer);
    for id in 11..=13 {
        SHELL.ok(&mut lab, &format!("cat appended >> config/controller-{id}.properties"));
        restart(&mut lab, id);
    }
    roll(&mut lab, "", authorizer);
    roll(&mut lab, "/listeners=/s|PLAINTEXT://[^,]*,||", "");
    assert_eq!(lab.listener_at(9092), None);
    assert!(!SHELL.ok(&mut lab, "cat after.log").contains("tool_data"), "the producer ended before the migration");

    let summaries = SHELL.ok(&mut lab, "sleep 20; grep tool_data before.log after.log");
    assert_contains(&summaries, "\"sent\":40,\"acked\":40");
    assert_contains(&summaries, "\"sent\":125,\"acked\":125");
}
