//! Connect's tasks with the lab's own connectors, the Schema Registry, failures and unusual files. The recordings in
//! `tests/transcripts/connect` cover the connectors that ship with Kafka.

mod common;

use common::{Shell, Wait, ready_lab};
use ottla_lab::{KafkaVersion, Lab, LabConfig};

const SHELL: Shell = Shell::new(Wait::PollMs(100), 600_000).with_prelude(PRELUDE);

/// Shell functions that shorten the scripts.
const PRELUDE: &str = r#"
put() { curl -sf -o /dev/null -X PUT -H 'Content-Type: application/json' localhost:8083/connectors/$1/config -d "{$2}"; }
state() { curl -s localhost:8083/connectors/$1/status | jq -r '.tasks[].state'; }
trace() { curl -s localhost:8083/connectors/$1/status | jq -r '.tasks[0].trace'; }
offset() { curl -s localhost:8083/connectors/$1/offsets | jq -c '.offsets[].offset'; }
count() { curl -s localhost:9200/$1/_count | jq .count; }
produce() { kcat -b localhost:9092 -P -K: -Z -t "$@"; }
consume() { kcat -b localhost:9092 -C -e -q -t "$@"; }
worker() { connect-standalone.sh worker.properties "$@" >> worker.log 2>&1 & echo $! > worker.pid; sleep 2; }
index() { search-index > /dev/null & echo $! > index.pid; sleep 1; }
registry() { schema-registry-start config/schema-registry.properties > /dev/null 2>&1 & echo $! > registry.pid; sleep 3; }
TWEETS='"connector.class":"TweetSource","rate":"10"'
INDEX='"connector.class":"SearchIndexSink","topics":"tweets"'
FILE='"connector.class":"FileStreamSink","file":"out.txt","topics":"tweets"'
AVRO='"value.converter":"io.confluent.connect.avro.AvroConverter","value.converter.schema.registry.url":"http://localhost:8081"'
DLQ='"errors.tolerance":"all","errors.deadletterqueue.topic.name":"dlq","errors.deadletterqueue.topic.replication.factor":"1","errors.deadletterqueue.context.headers.enable":"true"'
"#;

const WORKER: &str = "printf '%s\\n' bootstrap.servers=localhost:9092 key.converter=StringConverter \
    value.converter=JsonConverter value.converter.schemas.enable=false offset.storage.file.filename=offsets \
    offset.flush.interval.ms=1000 plugin.path=/opt/kafka/libs > worker.properties";

fn connect_lab(version: KafkaVersion) -> Lab {
    let mut lab = ready_lab(LabConfig { brokers: 1, controllers: 1, ..LabConfig::for_version(version) });
    SHELL.run(&mut lab, WORKER);
    lab
}

/// Runs a script and checks that it prints `expected`, with each run of whitespace read as one space.
#[track_caller]
fn prints(lab: &mut Lab, script: &str, expected: &str) {
    let words = SHELL.run(lab, script).split_whitespace().collect::<Vec<_>>().join(" ");
    assert_eq!(words, expected, "{script}\n{}", SHELL.run(lab, "tail -20 worker.log"));
}

#[test]
fn tweets_reach_the_index_with_every_kafka_version() {
    for version in [KafkaVersion::V2_8, KafkaVersion::V3_9, KafkaVersion::V4_3] {
        let lab = &mut connect_lab(version);
        SHELL.run(
            lab,
            r#"index; worker; put in "$TWEETS"',"count":"20"'; put out "$INDEX"',"key.ignore":"true"'; sleep 10"#,
        );
        prints(lab, "count tweets; offset in; offset out", r#"20 {"id":20} {"kafka_offset":20}"#);
        prints(
            lab,
            "curl -s localhost:9200/tweets/_doc/tweets%2B0%2B4 | jq -r '._source | .id, keys[]'",
            "5 author id lang text",
        );
    }
}

#[test]
fn a_killed_worker_repeats_the_same_tweets_and_the_index_has_each_once() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    let connectors = r#"put in "$TWEETS"',"count":"60"'; put out "$INDEX"',"transforms":"key,id",
        "transforms.key.type":"ValueToKey","transforms.key.fields":"id",
        "transforms.id.type":"org.apache.kafka.connect.transforms.ExtractField$Key","transforms.id.field":"id",
        "consumer.override.session.timeout.ms":"6000"'"#;
    SHELL.run(lab, &format!("index; worker; {connectors}; sleep 4.6; kill -9 $(cat worker.pid)"));
    SHELL.run(lab, &format!("worker; {connectors}; sleep 15"));
    prints(
        lab,
        "consume tweets | sort -u | wc -l; count tweets; [ $(consume tweets | wc -l) -gt 60 ] && echo repeated",
        "60 60 repeated",
    );
}

#[test]
fn a_worker_that_shuts_down_repeats_nothing() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    let connectors = r#"put in "$TWEETS"',"count":"60"'; put out "$FILE""#;
    SHELL.run(lab, &format!("worker; {connectors}; sleep 4.6; kill $(cat worker.pid); sleep 1"));
    SHELL.run(lab, &format!("worker; {connectors}; sleep 8"));
    prints(lab, "consume tweets | wc -l; cat out.txt | wc -l; grep -c ERROR worker.log", "60 60 0");
}

#[test]
fn the_sink_commits_nothing_while_the_index_is_down() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(
        lab,
        r#"worker; put out "$INDEX"',"consumer.override.max.poll.interval.ms":"10000"'; echo 'a:{}' | produce tweets; sleep 40"#,
    );
    prints(
        lab,
        "state out; offset out; grep -c 'search-index is running' worker.log; grep -c 'poll timeout' worker.log",
        "RUNNING 1 0",
    );
    prints(lab, "index; sleep 7; count tweets; offset out", r#"1 {"kafka_offset":1}"#);
    SHELL.run(lab, "kill -9 $(cat index.pid); echo 'b:{}' | produce tweets; sleep 3");
    prints(
        lab,
        "curl -s -X POST localhost:8083/connectors/out/tasks/0/restart; sleep 5; offset out",
        r#"{"kafka_offset":1}"#,
    );
    prints(lab, "index; sleep 7; count tweets; offset out; grep -c Graceful worker.log", r#"2 {"kafka_offset":2} 0"#);
}

#[test]
fn a_rebalance_during_retries_loses_no_record() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(lab, "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic tweets --partitions 4");
    SHELL.run(lab, "seq 40 | sed 's/$/:{}/' | produce tweets; worker");
    let cooperative = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor";
    SHELL.run(
        lab,
        &format!(r#"put out "$INDEX"',"consumer.override.partition.assignment.strategy":"{cooperative}"'; sleep 6"#),
    );
    SHELL.run(
        lab,
        &format!(
            "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic tweets --group connect-out --timeout-ms 12000 \
         --command-property partition.assignment.strategy={cooperative} --command-property enable.auto.commit=false"
        ),
    );
    prints(lab, "index; sleep 15; state out; count tweets", "RUNNING 40");
}

#[test]
fn the_sink_fails_when_its_retries_are_used_up() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(lab, r#"worker; echo 'a:{}' | produce tweets; put out "$INDEX"',"max.retries":"2"'; sleep 6"#);
    SHELL.expect(lab, "trace out", "max.retries=2 is used up");
    prints(lab, "state out; offset out", "FAILED");
}

#[test]
fn keys_replace_and_delete_documents() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(
        lab,
        r#"index; worker; printf '%s\n' 'a:{"n":1}' 'b:{"n":2}' 'a:{"n":3}' b: c: | produce tweets; put out "$INDEX"; sleep 6"#,
    );
    prints(
        lab,
        "state out; count tweets; curl -s localhost:9200/tweets/_doc/a | jq -c ._source",
        r#"RUNNING 1 {"n":3}"#,
    );
}

#[test]
fn an_invalid_document_fails_the_task_or_becomes_a_dead_letter() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(
        lab,
        r#"index; worker; printf '%s\n' 'a:{}' 'b:7' '{}' 'c:oops' 'd:{}' | produce tweets; put out "$INDEX,$DLQ"; sleep 6"#,
    );
    SHELL.expect(lab, "trace out", "The value of record tweets+0+1 is a java.lang.Long");
    prints(lab, "state out; offset out", "FAILED");
    SHELL.run(lab, r#"put out "$INDEX,$DLQ"',"drop.invalid.message":"true"'; sleep 6"#);
    prints(lab, "state out; count tweets; offset out", r#"RUNNING 2 {"kafka_offset":5}"#);
    prints(
        lab,
        "consume dlq -o -3 -f '%s %h\\n' | grep -o '^[^ ]* _\\|stage=[A-Z_]*'",
        "oops _ stage=VALUE_CONVERTER 7 _ stage=TASK_PUT {} _ stage=TASK_PUT",
    );
}

#[test]
fn avro_goes_through_the_registry_and_plain_json_becomes_a_dead_letter() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(
        lab,
        r#"index; registry; worker; put in "$TWEETS,$AVRO"',"count":"5"'; sleep 3; echo 'a:{}' | produce tweets"#,
    );
    SHELL.run(lab, r#"put out "$INDEX,$AVRO,$DLQ"',"key.ignore":"true"'; put strict "$FILE,$AVRO"; sleep 6"#);
    prints(lab, "count tweets; consume dlq; curl -s localhost:8081/subjects", r#"5 {} ["tweets-value"]"#);
    SHELL.expect(lab, "trace strict", "Unknown magic byte!");
}

#[test]
fn a_task_survives_a_paused_registry_only_with_errors_retry_timeout() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    let avro = r#""$TWEETS,$AVRO"',"value.converter.http.read.timeout.ms":"500","value.converter.max.retries":"0"'"#;
    let retries = r#"',"count":"5","errors.retry.timeout":"-1","errors.retry.delay.max.ms":"2000"'"#;
    SHELL.run(
        lab,
        &format!("registry; kill -STOP $(cat registry.pid); worker; put hasty {avro}; put in {avro}{retries}"),
    );
    prints(lab, "sleep 15; state hasty; state in; offset in", "FAILED RUNNING");
    SHELL.run(lab, "kill -CONT $(cat registry.pid); sleep 6");
    prints(lab, "offset in; consume tweets -f '%o '", r#"{"id":5} 0 1 2 3 4"#);
}

#[test]
fn tasks_stop_in_time_without_a_broker() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(
        lab,
        r#"worker; put in "$TWEETS"; put out "$FILE"; sleep 5.5; kafka-server-stop.sh > /dev/null; sleep 20"#,
    );
    prints(lab, "state in; state out; kill $(cat worker.pid); sleep 6; jps | grep -c Connect", "RUNNING RUNNING 0");
}

#[test]
fn configuration_files_may_have_a_byte_order_mark_crlf_or_utf16() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    let encodings: [fn(&str) -> Vec<u8>; 3] = [
        |text| format!("\u{feff}{text}").into_bytes(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    let worker = SHELL.run(lab, "cat worker.properties").replace('\n', "\r\n");
    let files = [
        ("worker.properties", &*worker),
        ("a.properties", "name=a\r\n\r\nconnector.class=TweetSource\r\ntopic=a\r\n"),
        ("b.json", "{\"name\":\"b\",\r\n\"config\":{\"connector.class\":\"TweetSource\"}}\r\n"),
    ];
    for encode in encodings {
        for (name, text) in files {
            let escaped: String = encode(text).iter().map(|byte| format!("\\x{byte:02x}")).collect();
            SHELL.run(lab, &format!("printf '{escaped}' > {name}"));
        }
        prints(lab, "worker a.properties b.json; state a; state b; kill $(cat worker.pid); sleep 1", "RUNNING RUNNING");
    }
}

#[test]
fn the_file_source_names_utf16_as_the_cause_of_garbled_lines() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL.run(
        lab,
        r#"printf '\xff\xfea\x00\n\x00' > in.txt; worker; put in '"connector.class":"FileStreamSource","file":"in.txt","topic":"t"'; sleep 2"#,
    );
    SHELL.expect(lab, "cat worker.log", "in.txt is encoded in UTF-16");
}

#[test]
fn the_console_connectors_use_the_workers_standard_streams() {
    let script = "printf 'one\\ntwo\\n' | timeout 8 connect-standalone.sh worker.properties \
                  config/connect-console-source.properties config/connect-console-sink.properties 2> worker.log";
    prints(&mut connect_lab(KafkaVersion::V4_3), script, "one two");
}

#[test]
fn ten_thousand_lines_reach_the_index_within_six_virtual_seconds() {
    let lab = &mut connect_lab(KafkaVersion::V4_3);
    SHELL
        .run(lab, r#"seq 10000 | sed 's/.*/{"n":&}/' > in.txt; index; worker; put out "$INDEX"',"key.ignore":"true"'"#);
    SHELL.run(
        lab,
        r#"put in '"connector.class":"FileStreamSource","file":"in.txt","topic":"tweets","value.converter":"StringConverter"'; sleep 6"#,
    );
    prints(lab, "count tweets; offset out", r#"10000 {"kafka_offset":10000}"#);
}
