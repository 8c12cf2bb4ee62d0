//! What the lab shows about Connect workers and the Schema Registry: views, events and internal topics.

mod common;

use common::{Shell, Wait, single_broker_lab};
use ottla_lab::Lab;
use ottla_view::{EventKind, ServiceEvent, schemas::WireLayout};

const SHELL: Shell = Shell::new(Wait::PollMs(500), 120_000);

fn visible_topics(lab: &Lab) -> Vec<String> {
    lab.view().topics.into_iter().filter(|topic| !topic.internal).map(|topic| topic.name).collect()
}

fn service_events(lab: &mut Lab) -> Vec<ServiceEvent> {
    let events = lab.take_events().into_iter();
    events.filter_map(|line| if let EventKind::Service(event) = line.what { Some(event) } else { None }).collect()
}

#[test]
fn the_view_has_versions_rejections_and_the_layout_of_each_record() {
    let lab = &mut single_broker_lab();
    assert!(lab.view().schemas.is_absent());
    SHELL.ok(lab, "schema-registry-start -daemon config/schema-registry.properties; sleep 5");
    SHELL.ok(
        lab,
        r#"for type in string long; do curl -s -H 'Content-Type: application/json' \
             localhost:8081/subjects/orders-value/versions -d '{"schema":"\"'$type'\""}'; done
           printf '\0\0\0\0\1\4hi\n{}\n\0\0\0\0\7\2\n\0\0\0\0\1\220\116%05000d\n' 0 | kcat -P -b localhost:9092 -t orders"#,
    );
    let view = lab.view();
    let subject = &view.registry().unwrap().subjects[0];
    assert_eq!((subject.versions.len(), subject.rejected.len()), (1, 1));
    assert_eq!(service_events(lab), [ServiceEvent::SchemaRegistered, ServiceEvent::SchemaRejected]);

    let layouts: Vec<_> = view.schemas.get().unwrap().records.iter().map(|record| &record.layout).collect();
    assert!(matches!(layouts[0], WireLayout::Avro { id: 1, fields } if fields[0].value == "\"hi\""), "{layouts:?}");
    let too_large_to_split = WireLayout::Avro { id: 1, fields: Vec::new() };
    assert_eq!(layouts[1..], [&WireLayout::Unframed, &WireLayout::UnknownId(7), &too_large_to_split]);
    assert_eq!(lab.view().ledger.read, 0, "the registry's reads of its topic are not deliveries");

    SHELL.ok(lab, "schema-registry-stop; sleep 2");
    assert!(lab.view().schemas.is_absent());
    assert_eq!(visible_topics(lab), ["orders"]);
}

#[test]
fn the_view_follows_a_task_to_another_worker() {
    let lab = &mut single_broker_lab();
    SHELL.ok(
        lab,
        r#"echo one > in.txt
           for port in 8083 8084; do
             (cat config/connect-distributed.properties; echo; echo plugin.path=/opt/kafka/libs; echo listeners=HTTP://:$port
              echo scheduled.rebalance.max.delay.ms=0) > $port.properties
             connect-distributed.sh -daemon $port.properties; sleep 10
           done
           curl -sf -X PUT -H 'Content-Type: application/json' localhost:8083/connectors/lines/config \
             -d '{"connector.class":"FileStreamSource","file":"in.txt","topic":"lines"}'; sleep 10"#,
    );
    assert_eq!(visible_topics(lab), ["lines"]);
    assert_eq!(service_events(lab), [ServiceEvent::TaskStarted]);
    assert_eq!(lab.view().ledger.read, 0, "the workers' reads of their topics are not deliveries");
    let view = lab.view();
    let owner = view.workers().iter().find(|worker| !worker.tasks.is_empty()).unwrap();
    assert_eq!(view.clients.iter().find(|card| card.pid == owner.pid).unwrap().writes, ["lines"]);

    SHELL.ok(lab, &format!("kill -STOP {}", owner.pid));
    assert!(lab.view().workers().iter().all(|worker| worker.is_paused == (worker.pid == owner.pid)));
    SHELL.ok(lab, &format!("kill -9 {}; sleep 20", owner.pid));
    assert_eq!(lab.view().workers()[0].tasks.len(), 1);
    assert_eq!(service_events(lab), [ServiceEvent::TaskMoved]);

    SHELL.ok(lab, "for n in $(seq 45); do kcat -L -b localhost:9092; done");
    let diagram = lab.focused_view(&Default::default());
    let killed = diagram.exited.iter().find(|program| program.is_killed).unwrap();
    assert_eq!((killed.pid, killed.worker.as_ref()), (owner.pid, Some(&owner.id)));
    assert!(diagram.exited.iter().any(|client| client.pid == owner.pid), "later programs do not displace it");
    assert_eq!(diagram.changed, ["connector:lines"]);
}

/// The causes that `Lab::why` gives for the text of an error line or an event, newest first.
fn causes(lab: &Lab, text: &str) -> Vec<String> {
    let chain = lab.why(&ottla_view::Symptom::Diagnostic(text.to_owned())).map(|why| why.chain);
    chain.into_iter().flatten().map(|cause| cause.event.text).collect()
}

fn event_text(lab: &mut Lab, event: ServiceEvent) -> String {
    lab.take_events().into_iter().rfind(|line| line.what == EventKind::Service(event)).unwrap().text
}

#[test]
fn why_traces_a_failed_task_to_its_record_until_the_task_runs_again() {
    let lab = &mut single_broker_lab();
    SHELL.ok(
        lab,
        r#"printf '{"id":1}\noops\n' | kcat -P -b localhost:9092 -t posts
           (cat config/connect-distributed.properties; echo; echo plugin.path=/opt/kafka/libs) > worker.properties
           connect-distributed.sh -daemon worker.properties; sleep 10
           curl -sf -X PUT localhost:8083/connectors/archive/config --json '{"connector.class":"FileStreamSink",
             "file":"out.txt","topics":"posts","value.converter":"org.apache.kafka.connect.json.JsonConverter",
             "value.converter.schemas.enable":"false"}'; sleep 10"#,
    );
    let failure = event_text(lab, ServiceEvent::TaskFailed);
    let chain = causes(lab, &failure);
    assert_eq!(chain[..2], [&*failure, "the setting errors.tolerance is none, so one bad record stops the task"]);
    assert!(chain[2].starts_with("the value converter failed on a record: Unrecognized token 'oops'"), "{chain:?}");
    assert_eq!(chain[3..], ["that record was produced to posts-0 at offset 1, with the value oops"]);

    SHELL.ok(
        lab,
        r#"curl -sf -X PATCH localhost:8083/connectors/archive/config --json '{"errors.tolerance":"all"}'; sleep 10"#,
    );
    assert_eq!(causes(lab, &failure), [""; 0]);
}

#[test]
fn why_explains_a_rejected_schema_and_a_value_without_a_schema_id() {
    let lab = &mut single_broker_lab();
    SHELL.ok(
        lab,
        r#"schema-registry-start -daemon config/schema-registry.properties; sleep 5
           produce() { kafka-avro-console-producer --bootstrap-server localhost:9092 --topic orders \
             --reader-property schema.registry.url=http://localhost:8081 \
             --reader-property value.schema='{"type":"record","name":"Order","fields":[{"name":"'$1'","type":"long"}]}'; }
           echo '{"price":1}' | produce price; echo '{"amount":1}' | produce amount; true"#,
    );
    let rejection = event_text(lab, ServiceEvent::SchemaRejected);
    let expected = [
        &*rejection,
        "the compatibility level of orders-value was BACKWARD",
        "the new schema cannot read the records of version 1: they lack the field amount, which has no default",
    ];
    assert_eq!(causes(lab, &rejection), expected);

    SHELL.ok(
        lab,
        "echo plain | kcat -P -b localhost:9092 -t orders; sleep 2
         kafka-avro-console-consumer --bootstrap-server localhost:9092 --topic orders --from-beginning \
           --formatter-property schema.registry.url=http://localhost:8081; true",
    );
    let error = lab.activity().diagnostics().last().unwrap().clone();
    let expected = [
        "the value at offset 1 of orders-0 does not start with the magic byte and a schema ID",
        "that record was produced to orders-0 at offset 1, with the value plain",
    ];
    assert_eq!(causes(lab, &error.line), expected, "{error:?}");
}
