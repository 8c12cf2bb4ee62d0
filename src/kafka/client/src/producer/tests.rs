//! Tests the producer's requests, events, logging and timing against scripted brokers.

use super::*;
use crate::testing::{Harness, Override, ProducerTool, Topics};
use bytes::Bytes;
use ottla_wire::{ApiKey, ErrorCode};
use ottla_world::{Fault, Signal};

fn topics(leaders: &[i32]) -> Topics {
    Topics::from([("t".to_owned(), leaders.to_vec())])
}

fn text_record(topic: &str, value: &str) -> ProducerRecord {
    let value = Some(Bytes::copy_from_slice(value.as_bytes()));
    ProducerRecord { topic: topic.to_owned(), value, ..ProducerRecord::default() }
}

fn failures(tool: &ProducerTool) -> Vec<String> {
    let text = |e: &ProducerEvent| match e {
        ProducerEvent::Failed { error, .. } => Some(error.to_string()),
        ProducerEvent::Delivered { .. } => None,
    };
    tool.events.iter().filter_map(|(_, e)| text(e)).collect()
}

#[test]
fn delivers_a_record_with_the_same_requests_as_java() {
    let mut harness = Harness::new(1, &topics(&[1]), Vec::new());
    let pid = harness.start(ProducerTool::new(&[("linger.ms", "0")], vec![(0, text_record("t", "hello"))]));
    harness.run_until_ms(100);
    let tool: &ProducerTool = harness.tool(pid);
    let delivered = matches!(tool.events[0].1, ProducerEvent::Delivered { offset: 0, partition: 0, .. });
    assert!(delivered, "{:?}", tool.events);
    assert_eq!(harness.broker(1).values("t", 0), ["hello"]);
    let expected = ["ApiVersions v4", "Metadata v13", "InitProducerId v5", "ApiVersions v4", "Produce v13"];
    assert_eq!(harness.broker(1).request_log, expected);
    assert!(tool.log.is_empty());
}

#[test]
fn lingers_then_sends_one_batch_and_closes() {
    let mut harness = Harness::new(1, &topics(&[1]), Vec::new());
    let script = (0..5).map(|i| (i * 100, text_record("t", &i.to_string()))).collect();
    let mut tool = ProducerTool::new(&[("linger.ms", "1000")], script);
    tool.close_at_ms = Some(3000);
    let pid = harness.start(tool);
    harness.run_until_ms(900);
    assert!(harness.broker(1).values("t", 0).is_empty());
    harness.run_until_ms(3100);
    assert_eq!(harness.broker(1).values("t", 0), ["0", "1", "2", "3", "4"]);
    assert_eq!(harness.broker(1).request_log.iter().filter(|s| s.starts_with("Produce")).count(), 1);
    assert!(harness.tool::<ProducerTool>(pid).producer.is_closed());
}

#[test]
fn missing_topic_warns_until_it_exists() {
    let mut harness = Harness::new(1, &topics(&[1]), vec![Override::UnknownTopics(2)]);
    let pid =
        harness.start(ProducerTool::new(&[("client.id", "console-producer")], vec![(0, text_record("t", "hello"))]));
    harness.run_until_ms(2000);
    assert_eq!(harness.broker(1).values("t", 0), ["hello"]);
    let text = |id| {
        format!(
            "WARN [Producer clientId=console-producer] The metadata response from the cluster reported a recoverable \
             issue with correlation id {id} : {{t=UNKNOWN_TOPIC_OR_PARTITION}} (org.apache.kafka.clients.NetworkClient)"
        )
    };
    assert_eq!(harness.tool::<ProducerTool>(pid).log_lines(), [text(1), text(5)]);
}

#[test]
fn invalid_topic_fails_immediately() {
    let mut harness = Harness::new(1, &topics(&[1]), Vec::new());
    let pid = harness.start(ProducerTool::new(&[("client.id", "p")], vec![(0, text_record("my topic", "hello"))]));
    harness.run_until_ms(500);
    let tool: &ProducerTool = harness.tool(pid);
    assert_eq!(
        tool.log_lines()[1],
        "ERROR [Producer clientId=p] Metadata response reported invalid topics [my topic] \
         (org.apache.kafka.clients.Metadata)"
    );
    assert_eq!(failures(tool), ["org.apache.kafka.common.errors.InvalidTopicException: Invalid topics: [my topic]"]);
}

#[test]
fn unreachable_broker_backs_off_and_times_out() {
    let mut harness = Harness::new(0, &topics(&[1]), Vec::new());
    let settings = [("client.id", "p"), ("bootstrap.servers", "localhost:9099"), ("max.block.ms", "4000")];
    let pid = harness.start(ProducerTool::new(&settings, vec![(0, text_record("t", "hello"))]));
    harness.run_until_ms(4100);
    let tool: &ProducerTool = harness.tool(pid);
    assert_eq!(
        tool.log_lines()[..2],
        [
            "WARN [Producer clientId=p] Connection to node -1 (localhost/127.0.0.1:9099) could not be established. \
             Node may not be available. (org.apache.kafka.clients.NetworkClient)",
            "WARN [Producer clientId=p] Bootstrap broker localhost:9099 (id: -1 rack: null isFenced: false) \
             disconnected (org.apache.kafka.clients.NetworkClient)"
        ]
    );
    let pairs = tool.log.len() / 2;
    assert!((7..=10).contains(&pairs), "{pairs} pairs of lines");
    assert_eq!(
        failures(tool),
        ["org.apache.kafka.common.errors.TimeoutException: Topic t not present in metadata after 4000 ms."]
    );
}

#[test]
fn not_enough_replicas_is_retried_with_warnings_and_then_fails() {
    let error = |n| Override::Error(ApiKey::Produce, n, ErrorCode::NotEnoughReplicas);
    let mut harness = Harness::new(1, &topics(&[1]), vec![error(0), error(1), error(2), error(3)]);
    let settings = [("client.id", "console-producer"), ("retries", "3"), ("linger.ms", "0")];
    let script = vec![(0, text_record("t", "lost")), (2000, text_record("t", "found"))];
    let pid = harness.start(ProducerTool::new(&settings, script));
    harness.run_until_ms(3000);
    let tool: &ProducerTool = harness.tool(pid);
    let text = |id, left| {
        format!(
            "WARN [Producer clientId=console-producer] Got error produce response with correlation id {id} on \
             topic-partition t-0, retrying ({left} attempts left). Error: NOT_ENOUGH_REPLICAS \
             (org.apache.kafka.clients.producer.internals.Sender)"
        )
    };
    assert_eq!(tool.log_lines(), [text(5, 2), text(6, 1), text(7, 0)]);
    assert_eq!(
        failures(tool),
        ["org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected since there are fewer \
          in-sync replicas than required."]
    );
    let (first, last) = (tool.log[0].0, tool.events[0].0);
    assert!((560..=900).contains(&(last - first)), "{first} to {last}");
    assert_eq!(harness.broker(1).values("t", 0), ["found"]);
}

#[test]
fn sequence_gap_is_logged_after_the_record_fails() {
    let error = |n, error| Override::Error(ApiKey::Produce, n, error);
    let refused = (0..2).map(|n| error(n, ErrorCode::NotEnoughReplicas));
    let out_of_order = (2..4).map(|n| error(n, ErrorCode::OutOfOrderSequenceNumber));
    let mut harness = Harness::new(1, &topics(&[1]), refused.chain(out_of_order).collect());
    let settings = [("client.id", "p"), ("retries", "1"), ("linger.ms", "0")];
    let script =
        vec![(0, text_record("t", "lost")), (2000, text_record("t", "lost, too")), (4000, text_record("t", "found"))];
    let pid = harness.start(ProducerTool::new(&settings, script));
    harness.run_until_ms(6000);
    let tool: &ProducerTool = harness.tool(pid);
    assert_eq!(failures(tool).len(), 2);
    assert!(
        tool.log_lines().last().unwrap().starts_with(
            "ERROR [Producer clientId=p] The broker returned org.apache.kafka.common.errors.OutOfOrderSequenceException: \
             The broker received an out of order sequence number. for topic-partition t-0 with producerId "
        ),
        "{:?}",
        tool.log_lines()
    );
    assert_eq!(harness.broker(1).values("t", 0), ["found"]);
}

#[test]
fn retrying_the_first_batch_delivers_each_record_once() {
    let mut harness =
        Harness::new(1, &topics(&[1]), vec![Override::Error(ApiKey::Produce, 0, ErrorCode::NotEnoughReplicas)]);
    let script = (0..20).map(|i| (i, text_record("t", &format!("{i:02}")))).collect();
    harness.start(ProducerTool::new(&[("linger.ms", "0")], script));
    harness.run_until_ms(2000);
    // The scripted broker ignores sequence numbers, so later batches overtake the rejected one. None may be duplicated.
    let mut values = harness.broker(1).values("t", 0);
    values.sort();
    let expected: Vec<String> = (0..20).map(|i| format!("{i:02}")).collect();
    assert_eq!(values, expected);
}

#[test]
fn retries_after_a_disconnect_and_expires_if_the_broker_hangs() {
    let mut harness = Harness::new(1, &topics(&[1]), vec![Override::Close(ApiKey::Produce, 0)]);
    let settings = [("client.id", "p"), ("linger.ms", "0"), ("delivery.timeout.ms", "31000")];
    let pid =
        harness.start(ProducerTool::new(&settings, vec![(0, text_record("t", "a")), (5000, text_record("t", "b"))]));
    harness.run_until_ms(4000);
    assert_eq!(harness.broker(1).values("t", 0), ["a"]);
    assert_eq!(
        harness.tool::<ProducerTool>(pid).log_lines()[0],
        "WARN [Producer clientId=p] Got error produce response with correlation id 5 on topic-partition t-0, retrying \
         (2147483646 attempts left). Error: NETWORK_EXCEPTION. Error Message: Disconnected from node 1 \
         (org.apache.kafka.clients.producer.internals.Sender)"
    );
    harness.world.cause(&Fault::Signal { pid: harness.brokers[0], signal: Signal::Stop });
    harness.run_until_ms(70_000);
    let failed = failures(harness.tool(pid));
    assert_eq!(failed.len(), 1, "{failed:?}");
    assert!(failed[0].starts_with(
        "org.apache.kafka.common.errors.TimeoutException: Expiring 1 record(s) for t-0:31000 ms has passed since batch \
         creation."
    ));
}

#[test]
fn keys_spread_over_leaders_and_acks_zero_returns_no_offset() {
    let mut harness = Harness::new(2, &topics(&[1, 2, 1]), Vec::new());
    let keyed =
        |key: &'static str| ProducerRecord { key: Some(Bytes::from_static(key.as_bytes())), ..text_record("t", key) };
    let script = vec![(0, keyed("key")), (0, keyed("key1")), (0, keyed("hello"))];
    let pid = harness.start(ProducerTool::new(&[("acks", "0")], script));
    harness.run_until_ms(500);
    assert_eq!(harness.broker(1).values("t", 0), ["hello"]);
    assert_eq!(harness.broker(2).values("t", 1), ["key"]);
    assert_eq!(harness.broker(1).values("t", 2), ["key1"]);
    let tool: &ProducerTool = harness.tool(pid);
    assert!(tool.events.iter().all(|(_, e)| matches!(e, ProducerEvent::Delivered { offset: -1, .. })));
    assert!(!harness.broker(1).request_log.iter().any(|s| s.starts_with("InitProducerId")));
}

#[test]
fn record_above_max_request_size_fails() {
    let mut harness = Harness::new(1, &topics(&[1]), Vec::new());
    let record = ProducerRecord { value: Some(Bytes::from(vec![b'x'; 1_100_000])), ..text_record("t", "") };
    let pid = harness.start(ProducerTool::new(&[], vec![(0, record)]));
    harness.run_until_ms(500);
    assert_eq!(
        failures(harness.tool(pid)),
        [
            "org.apache.kafka.common.errors.RecordTooLargeException: The message is 1100088 bytes when serialized which is \
          larger than 1048576, which is the value of the max.request.size configuration."
        ]
    );
}

#[test]
fn exhausted_buffer_blocks_sends_and_updates_metrics() {
    let no_response = |n| Override::NoResponse(ApiKey::Produce, n);
    let mut harness = Harness::new(1, &topics(&[1]), vec![no_response(0), no_response(1)]);
    let settings = [("buffer.memory", "1000"), ("batch.size", "500"), ("max.block.ms", "3000"), ("linger.ms", "0")];
    let big = "x".repeat(400);
    let script = vec![(0, text_record("t", &big)), (100, text_record("t", &big)), (200, text_record("t", &big))];
    let pid = harness.start(ProducerTool::new(&settings, script));
    harness.run_until_ms(1000);
    let view = harness.tool::<ProducerTool>(pid).producer.view();
    assert_eq!((view.buffer_bytes, view.free_bytes, view.blocked), (1000, 0, 1));
    assert_eq!(view.in_flight.iter().map(|r| (r.node, r.batches[0].1)).collect::<Vec<_>>(), [(1, 1), (1, 1)]);
    harness.run_until_ms(4000);
    let tool: &ProducerTool = harness.tool(pid);
    let failed = failures(tool);
    assert!(failed[0].starts_with(
        "org.apache.kafka.clients.producer.BufferExhaustedException: Failed to allocate 500 bytes within the configured max \
         blocking time 3000 ms. Total memory: 1000 bytes. Available memory: 0 bytes."
    ));
    let metrics = tool.producer.metrics();
    assert_eq!((metrics.buffer_exhausted, metrics.buffer_wait_ms, metrics.records_failed), (1, 3000, 1));
}

#[test]
fn batches_of_data_that_compresses_well_hold_more_records() {
    let run = |codec: &str| {
        let mut harness = Harness::new(1, &topics(&[1]), Vec::new());
        let text = "the same words again and again and again ".repeat(5);
        let script = (0..3000).map(|i| (i / 10, text_record("t", &text))).collect();
        let settings = [("compression.type", codec), ("batch.size", "4000"), ("linger.ms", "100")];
        let pid = harness.start(ProducerTool::new(&settings, script));
        harness.run_until_ms(3000);
        let metrics = harness.tool::<ProducerTool>(pid).producer.metrics();
        assert_eq!(metrics.records_delivered, 3000, "{codec}");
        metrics
    };
    let (uncompressed, compressed) = (run("none"), run("gzip"));
    assert!(compressed.batches * 4 < uncompressed.batches * 3, "{compressed:?} {uncompressed:?}");
    assert!(compressed.batch_bytes * 10 < uncompressed.batch_bytes);
    assert_eq!(uncompressed.compression_permille, 1000 * uncompressed.batches);
    assert!(compressed.compression_permille < 200 * compressed.batches);
}

#[test]
fn a_batch_that_is_too_large_is_halved_until_it_fits() {
    let too_large = |n| Override::Error(ApiKey::Produce, n, ErrorCode::MessageTooLarge);
    let mut harness = Harness::new(1, &topics(&[1]), vec![too_large(0), too_large(1)]);
    let script = (0..16).map(|i| (0, text_record("t", &format!("{i:02}")))).collect();
    let pid = harness.start(ProducerTool::new(&[("linger.ms", "50")], script));
    harness.run_until_ms(2000);
    // The first split yields one batch of up to `batch.size`. That is rejected too, and is then halved.
    let expected: Vec<String> = (0..16).map(|i| format!("{i:02}")).collect();
    assert_eq!(harness.broker(1).values("t", 0), expected);
    assert_eq!(harness.tool::<ProducerTool>(pid).producer.metrics().batches_split, 2);
    let produced = harness.broker(1).request_log.iter().filter(|request| request.starts_with("Produce")).count();
    assert!(produced >= 4, "{produced}");
}

#[test]
fn full_requests_do_not_starve_a_partition() {
    let mut harness = Harness::new(1, &topics(&[1, 1, 1]), Vec::new());
    let record_for =
        |partition: i32| ProducerRecord { partition: Some(partition), ..text_record("t", &"x".repeat(900)) };
    let script = (0..60).map(|i| (0, record_for(i % 3))).collect();
    let settings =
        [("max.request.size", "2100"), ("batch.size", "1000"), ("max.in.flight.requests.per.connection", "1")];
    harness.start(ProducerTool::new(&settings, script));
    let mut max_skew = 0;
    for ms in 0..200 {
        harness.run_until_ms(ms);
        let ends = [0, 1, 2].map(|partition| harness.broker(1).end_offset("t", partition));
        max_skew = max_skew.max(ends.iter().max().unwrap() - ends.iter().min().unwrap());
    }
    assert_eq!([0, 1, 2].map(|partition| harness.broker(1).end_offset("t", partition)), [20, 20, 20]);
    assert!(max_skew <= 2, "{max_skew}");
}
