//! The Schema Registry on a cluster: startup, restarts, outages, junk in `_schemas`, and two registries at once.

mod common;

use common::{Shell, Wait, single_broker_lab};
use std::collections::BTreeSet;

const SHELL: Shell = Shell::new(Wait::PollMs(500), 120_000).with_prelude(REGISTER);
const START: &str = "schema-registry-start -daemon config/schema-registry.properties; sleep 5";
/// `register PORT SUBJECT SIZE` registers a schema that differs for each size.
const REGISTER: &str = r#"register() { curl -s -H 'Content-Type: application/json' localhost:$1/subjects/$2/versions \
    -d '{"schema":"{\"type\":\"fixed\",\"name\":\"F\",\"size\":'$3'}"}'; }
"#;

#[test]
fn schemas_survive_invalid_records_an_outage_and_a_restart() {
    let lab = &mut single_broker_lab();
    SHELL.expect(lab, &format!("{START}; register 8081 a 1"), r#"{"id":1,"version":1,"#);
    let key = r#"{"keytype":"SCHEMA","subject":"a","version":1,"magic":1}"#;
    SHELL.run(
        lab,
        &format!("printf '%s\\n' 'x|y' '{key}|junk' | kcat -P -b localhost:9092 -t _schemas -K '|'; sleep 1"),
    );
    let last = "kcat -C -b localhost:9092 -t _schemas -e -q -K '|' | tail -1";
    SHELL.expect(lab, last, &format!(r#"{key}|{{"subject":"a","version":1,"id":1,"#));

    SHELL.run(lab, "kafka-server-stop.sh; sleep 10");
    SHELL.expect(lab, "register 8081 b 2", r#"{"error_code":50002,"#);
    SHELL.expect(lab, "register 8081 a 1", r#"{"id":1,"#);
    SHELL.run(lab, "kafka-server-start.sh -daemon config/server.properties; sleep 20");
    SHELL.expect(lab, "register 8081 b 2", r#"{"id":2,"#);

    SHELL.expect(lab, &format!("schema-registry-stop; {START}; curl -s localhost:8081/subjects"), r#"["a","b"]"#);
    SHELL.expect(lab, "register 8081 c 3", r#"{"id":3,"#);
}

#[test]
fn a_write_waits_for_the_broker_while_reads_are_answered() {
    let lab = &mut single_broker_lab();
    SHELL.run(lab, &format!("echo kafkastore.timeout.ms=30000 >> config/schema-registry.properties; {START}"));
    let outage = "kafka-server-stop.sh; sleep 10; register 8081 a 1 & sleep 3; curl -s localhost:8081/subjects";
    let recovery = "kafka-server-start.sh -daemon config/server.properties; wait";
    SHELL.expect(lab, &format!("{outage}; {recovery}"), r#"[]{"id":1,"version":1,"#);
}

#[test]
fn two_registries_never_assign_the_same_id_twice() {
    let lab = &mut single_broker_lab();
    let second =
        "sed s/8081/8082/ config/schema-registry.properties | schema-registry-start /dev/stdin > second.log 2>&1 &";
    SHELL.run(lab, &format!("{START}; {second} sleep 5"));
    let race = "for n in 1 2 3 4 5; do (register 8081 a$n 1$n > a$n.out &); (register 8082 b$n 2$n > b$n.out &); done";
    let output = SHELL.run(lab, &format!("{race}; sleep 3; cat a?.out b?.out | jq .id"));
    assert_eq!(output.lines().filter_map(|id| id.parse().ok()).collect::<BTreeSet<u32>>().len(), 10, "{output}");
    SHELL.expect(lab, "cat second.log logs/schema-registry.out", "already belongs to another schema");
    assert_eq!(SHELL.run(lab, "curl -s localhost:8081/schemas"), SHELL.run(lab, "curl -s localhost:8082/schemas"));
}

#[test]
fn startup_failures_name_their_cause() {
    let lab = &mut single_broker_lab();
    let start = |edit: &str| {
        format!("sed '{edit}' /etc/schema-registry/schema-registry.properties > f; schema-registry-start f")
    };
    SHELL.expect(lab, "schema-registry-start missing", "Property file missing does not exist");
    SHELL.expect(lab, &start("/bootstrap/d"), "Set kafkastore.bootstrap.servers");
    SHELL.expect(lab, &start("s/9092/9999/"), "Timed out while opening the topic _schemas");
    SHELL.expect(lab, &start("s/8081/9092/"), "Address already in use");
    SHELL.run(lab, "echo x | kcat -P -b localhost:9092 -t plain");
    SHELL.expect(lab, &start("s/_schemas/plain/"), "The topic plain has cleanup.policy=delete");
}
