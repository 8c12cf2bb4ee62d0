//! `kafka-avro-console-producer` and `kafka-avro-console-consumer`, with a registry.

mod common;

use common::{Shell, Wait, ready_lab};
use ottla_lab::{KafkaVersion, Lab, LabConfig, manual};

const SHELL: Shell = Shell::new(Wait::PollMs(500), 120_000).with_prelude(PRELUDE);

/// Variables that shorten the commands.
const PRELUDE: &str = r#"
SCHEMA='{"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"note","type":["null","string"],"default":null}]}'
PRODUCE='kafka-avro-console-producer --bootstrap-server localhost:9092 --topic'
CONSUME='kafka-avro-console-consumer --bootstrap-server localhost:9092 --from-beginning --topic'
R=--reader-property F=--formatter-property
"#;
const START: &str = "schema-registry-start -daemon config/schema-registry.properties; sleep 5";
const ORDER: &str = r#"{"id":7,"note":{"string":"hi"}}"#;

fn lab_with_registry(version: KafkaVersion) -> Lab {
    let mut lab = ready_lab(LabConfig { brokers: 1, controllers: 1, ..LabConfig::for_version(version) });
    SHELL.run(&mut lab, START);
    lab
}

#[track_caller]
fn prints(lab: &mut Lab, script: &str, expected: &str) {
    let (status, stdout, stderr) = SHELL.capture(lab, script);
    assert_eq!((status, &*stdout), (Some(0), expected), "{script}: {stderr}");
}

#[track_caller]
fn fails(lab: &mut Lab, script: &str, expected: &str) {
    let (status, _, stderr) = SHELL.capture(lab, script);
    assert!(status == Some(1) && stderr.contains(expected), "{script}: {status:?} {stderr}");
}

#[test]
fn records_round_trip_in_the_wire_format() {
    let lab = &mut lab_with_registry(KafkaVersion::V4_3);
    prints(lab, &format!("echo '{ORDER}' | $PRODUCE a $R value.schema=$SCHEMA"), "");
    prints(lab, "kcat -C -b localhost:9092 -t a -e -q -f %s | base64", "AAAAAAEOAgRoaQ==\n");
    prints(lab, r#"echo '{"id":8,"note":null,"extra":1}' | $PRODUCE a $R value.schema.id=1"#, "");
    let expected = format!("{ORDER}\t1\n{{\"id\":8,\"note\":null}}\t1\n");
    prints(lab, "$CONSUME a --max-messages 2 $F print.schema.ids=true | cat", &expected);

    let keyed = r#"$PRODUCE b $R parse.key=true $R null.marker=- $R value.schema.file=s.avsc $R key.schema='"string"'"#;
    prints(
        lab,
        &format!(r#"printf '\xef\xbb\xbf%s\r\n' $SCHEMA > s.avsc; printf '"k"\t-\n-\t{ORDER}\n' | {keyed}"#),
        "",
    );
    let expected = format!("Offset:0\t\"k\"\tnull\nOffset:1\tnull\t{ORDER}\n");
    prints(lab, "$CONSUME b --max-messages 2 $F print.key=true $F print.offset=true", &expected);
    prints(lab, "curl -s localhost:8081/subjects", r#"["a-value","b-key","b-value"]"#);

    let long = "org.apache.kafka.common.serialization.Long";
    let plain = format!(r#"$R parse.key=true $R key.serializer={long}Serializer $R value.schema='["null","int"]'"#);
    prints(lab, &format!(r#"printf '%s\t%s\n' -5 '{{"int":3}}' | $PRODUCE c {plain}"#), "");
    prints(
        lab,
        &format!("$CONSUME c --max-messages 1 $F print.key=true $F key.deserializer={long}Deserializer"),
        "-5\t3\n",
    );
}

#[test]
fn the_producer_stops_at_the_first_line_that_it_cannot_serialize() {
    let lab = &mut lab_with_registry(KafkaVersion::V4_3);
    let lines = format!(r#"printf '%s\n' '{ORDER}' '{{"id":8,"note":"hi"}}' '{ORDER}'"#);
    fails(lab, &format!("{lines} | $PRODUCE a $R value.schema=$SCHEMA"), "Expected start-union. Got VALUE_STRING");
    prints(lab, "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic a", "a:0:1\n");
    let cases = [
        (r#"{"id":8}"#, "a $R value.schema=$SCHEMA", "Expected start-union. Got END_OBJECT"),
        ("1", r#"a $R value.schema='"int"'"#, "error code: 40901"),
        ("1", r#"b $R value.schema='"int"' $R auto.register=false"#, "error code: 40401"),
        ("1", "a", "Must provide the value schema in either value.schema,"),
        ("1", "a $R value.schema=$SCHEMA $R parse.key=true", "Must provide the key schema"),
        ("1", "a $R value.schema.id=1 $R key.schema.id=1 $R parse.key=true", "No key separator found in line 1"),
        ("1", "a $R value.schema={", "Could not parse Avro schema"),
        ("1", "a $R value.schema.file=missing", "Error reading schema from missing"),
        ("1", "a $R value.schema.id=9", "Schema 9 not found; error code: 40403"),
        (ORDER, "a $R value.schema=$SCHEMA $R schema.registry.url=http://localhost:8089", "Connection refused"),
    ];
    for (line, arguments, expected) in cases {
        fails(lab, &format!("echo '{line}' | $PRODUCE {arguments}"), expected);
    }
}

#[test]
fn the_consumer_fails_on_non_avro_records_and_waits_for_the_registry() {
    let lab = &mut lab_with_registry(KafkaVersion::V4_3);
    SHELL.run(
        lab,
        &format!(
            "echo '{ORDER}' | kcat -P -b localhost:9092 -t a; echo '{ORDER}' | $PRODUCE a $R value.schema=$SCHEMA"
        ),
    );
    fails(lab, "$CONSUME a", "Unknown magic byte!");
    let skipping = "$CONSUME a --skip-message-on-error --max-messages 2";
    prints(lab, skipping, &format!("{ORDER}\n"));

    // The registry restarts while the consumer retries. Neither `--timeout-ms` nor the session timeout expires meanwhile.
    let retry_options = "--timeout-ms 8000 --group g $F max.retries=30 --command-property session.timeout.ms=6000";
    prints(
        lab,
        &format!("schema-registry-stop; {skipping} {retry_options} & sleep 20; {START}; wait"),
        &format!("{ORDER}\n"),
    );
    let offset = "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group g | awk '$1 == \"g\" { print $4 }'";
    prints(lab, offset, "2\n");
}

#[test]
fn the_manual_pages_examples_run_and_older_versions_take_their_own_options() {
    let latest = &mut lab_with_registry(KafkaVersion::V4_3);
    for (tool, expected) in [("producer", ""), ("consumer", "{\"id\":7}\t1\n")] {
        prints(latest, manual::page(&format!("kafka-avro-console-{tool}")).unwrap().examples[0].line, expected);
    }
    let script = format!("echo '{ORDER}' | $PRODUCE a --property value.schema=$SCHEMA; $CONSUME a --max-messages 1");
    prints(&mut lab_with_registry(KafkaVersion::V2_8), &script, &format!("{ORDER}\n"));
}
