//! Tests the consumer's fetching, positions, commits and logging against a scripted broker.

use super::*;
use crate::testing::{ConsumerTool, Harness, Override, ProducerTool, Topics};
use crate::{ConsumerEvent, ProducerRecord};
use bytes::Bytes;
use ottla_wire::{ApiKey, ErrorCode};
use ottla_world::Pid;

fn harness(overrides: Vec<Override>) -> Harness {
    let topics = Topics::from([("t".to_owned(), vec![1, 1]), ("u".to_owned(), vec![1])]);
    Harness::new(1, &topics, overrides)
}

/// Produces values to partitions of `t` at `at_ms`.
fn produce(harness: &mut Harness, at_ms: u64, values: &[(i32, &str)]) {
    let record = |(partition, value): &(i32, &str)| ProducerRecord {
        topic: "t".into(),
        partition: Some(*partition),
        value: Some(Bytes::copy_from_slice(value.as_bytes())),
        ..ProducerRecord::default()
    };
    let script = values.iter().map(|value| (at_ms, record(value))).collect();
    harness.start(ProducerTool::new(&[("linger.ms", "0"), ("acks", "1")], script));
}

fn start(harness: &mut Harness, settings: &[(&str, &str)], configure: impl FnOnce(&mut ConsumerTool)) -> Pid {
    let mut tool = ConsumerTool::new(settings);
    configure(&mut tool);
    harness.start(tool)
}

fn subscribed(tool: &mut ConsumerTool) {
    tool.consumer.subscribe(&["t".to_owned()]).unwrap();
}

fn partitions(list: &[i32]) -> Vec<TopicPartition> {
    list.iter().map(|p| TopicPartition::new("t", *p)).collect()
}

#[test]
fn joins_reads_from_the_beginning_commits_and_leaves() {
    let mut harness = harness(Vec::new());
    produce(&mut harness, 0, &[(0, "a"), (0, "b"), (1, "c")]);
    harness.run_until_ms(100);
    let settings = [("group.id", "g"), ("auto.offset.reset", "earliest"), ("client.id", "console-consumer")];
    let pid = start(&mut harness, &settings, |tool| {
        subscribed(tool);
        tool.close_at_ms = Some(8000);
    });
    harness.run_until_ms(5000);
    let tool: &ConsumerTool = harness.tool(pid);
    assert_eq!(tool.values(), ["a", "b", "c"]);
    assert_eq!(tool.events[0].1, ConsumerEvent::Assigned { partitions: partitions(&[0, 1]) });
    assert!(tool.consumer.is_stable());
    assert!(harness.broker(1).group.committed.is_empty());
    harness.run_until_ms(5500);
    let committed = [(("t".to_owned(), 0), 2), (("t".to_owned(), 1), 1)];
    assert_eq!(harness.broker(1).group.committed, BTreeMap::from(committed), "auto-commit after five seconds");
    harness.run_until_ms(8100);
    let tool: &ConsumerTool = harness.tool(pid);
    assert!(tool.consumer.is_closed() && tool.log.is_empty(), "{:?}", tool.log);
    assert_eq!(harness.broker(1).group.leave_count, 1);
    let heartbeats = harness.broker(1).request_log.iter().filter(|s| s.starts_with("Heartbeat")).count();
    assert_eq!(heartbeats, 2, "every three seconds");
}

#[test]
fn resumes_from_the_committed_offset() {
    let mut harness = harness(Vec::new());
    produce(&mut harness, 0, &[(0, "a"), (0, "b")]);
    produce(&mut harness, 3000, &[(0, "d"), (1, "e")]);
    harness.run_until_ms(100);
    let settings = [("group.id", "g"), ("auto.offset.reset", "earliest"), ("max.poll.records", "1")];
    let first = start(&mut harness, &settings, |tool| {
        subscribed(tool);
        tool.close_at_ms = Some(1000);
    });
    harness.run_until_ms(1500);
    assert_eq!(harness.tool::<ConsumerTool>(first).values(), ["a", "b"]);
    assert_eq!(harness.broker(1).group.committed[&("t".to_owned(), 0)], 2, "committed on closing");
    let second = start(&mut harness, &settings, subscribed);
    harness.run_until_ms(4000);
    let mut values = harness.tool::<ConsumerTool>(second).values();
    values.sort();
    assert_eq!(values, ["d", "e"]);
}

#[test]
fn latest_skips_existing_records_and_assign_needs_no_group() {
    let mut harness = harness(Vec::new());
    produce(&mut harness, 0, &[(0, "old"), (1, "old")]);
    produce(&mut harness, 2000, &[(0, "new"), (1, "new")]);
    harness.run_until_ms(100);
    let pid = start(&mut harness, &[], |tool| tool.consumer.assign(&partitions(&[0])));
    let seeker = start(&mut harness, &[("group.id", "g"), ("enable.auto.commit", "false")], |tool| {
        tool.consumer.assign(&partitions(&[1]));
        tool.consumer.seek(&partitions(&[1])[0], 1).unwrap();
    });
    harness.run_until_ms(4000);
    assert_eq!(harness.tool::<ConsumerTool>(pid).values(), ["new"]);
    assert_eq!(harness.tool::<ConsumerTool>(seeker).values(), ["new"]);
    assert!(!harness.broker(1).request_log.iter().any(|s| s.starts_with("FindCoordinator")));
}

#[test]
fn fetch_waits_until_buffered_records_are_returned() {
    let mut harness = harness(Vec::new());
    produce(&mut harness, 0, &[(0, "a"), (0, "b")]);
    produce(&mut harness, 500, &[(0, "c")]);
    harness.run_until_ms(100);
    let settings = [("auto.offset.reset", "earliest"), ("max.poll.records", "1"), ("fetch.max.wait.ms", "2000")];
    let pid = start(&mut harness, &settings, |tool| tool.consumer.assign(&partitions(&[0, 1])));
    harness.run_until_ms(700);
    let values = harness.tool::<ConsumerTool>(pid).values();
    assert_eq!(values, ["a", "b", "c"], "a fetch of the other partition alone would wait for two seconds");
}

#[test]
fn corrupt_records_fail_only_with_check_crcs() {
    let mut harness = harness(vec![Override::CorruptRecords]);
    produce(&mut harness, 0, &[(0, "a")]);
    harness.run_until_ms(100);
    let read = |tool: &mut ConsumerTool| tool.consumer.assign(&partitions(&[0]));
    let [with_crc_check, without_crc_check] = ["true", "false"]
        .map(|check| start(&mut harness, &[("auto.offset.reset", "earliest"), ("check.crcs", check)], read));
    harness.run_until_ms(2000);
    assert_eq!(harness.tool::<ConsumerTool>(without_crc_check).values(), ["`"]);
    let ConsumerEvent::Failed { error } = &harness.tool::<ConsumerTool>(with_crc_check).events[0].1 else { panic!() };
    assert!(error.to_string().ends_with("Record is corrupt"), "{error}");
}

#[test]
fn an_offset_out_of_range_is_reset_or_an_error() {
    let mut harness = harness(Vec::new());
    produce(&mut harness, 0, &[(0, "a")]);
    harness.run_until_ms(100);
    let seek_to_99 = |tool: &mut ConsumerTool| {
        tool.consumer.assign(&partitions(&[0]));
        tool.consumer.seek(&partitions(&[0])[0], 99).unwrap();
    };
    let earliest = start(&mut harness, &[("auto.offset.reset", "earliest")], seek_to_99);
    let none = start(&mut harness, &[("auto.offset.reset", "none")], seek_to_99);
    harness.run_until_ms(2000);
    assert_eq!(harness.tool::<ConsumerTool>(earliest).values(), ["a"]);
    let ConsumerEvent::Failed { error } = &harness.tool::<ConsumerTool>(none).events[0].1 else { panic!() };
    assert!(error.is("OffsetOutOfRangeException"));
}

#[test]
fn a_rebalance_revokes_commits_and_joins_again() {
    let rebalance = Override::Error(ApiKey::Heartbeat, 0, ErrorCode::RebalanceInProgress);
    let mut harness = harness(vec![rebalance, Override::Error(ApiKey::Heartbeat, 1, ErrorCode::UnknownMemberId)]);
    produce(&mut harness, 0, &[(0, "a")]);
    harness.run_until_ms(100);
    let pid = start(&mut harness, &[("group.id", "g"), ("auto.offset.reset", "earliest")], subscribed);
    harness.run_until_ms(4500);
    let kinds = |events: &[(u64, ConsumerEvent)]| -> Vec<&'static str> {
        let kind = |e: &ConsumerEvent| match e {
            ConsumerEvent::Assigned { .. } => "assigned",
            ConsumerEvent::Revoked { .. } => "revoked",
            ConsumerEvent::Lost { .. } => "lost",
            _ => "other",
        };
        events.iter().map(|(_, e)| kind(e)).collect()
    };
    assert_eq!(kinds(&harness.tool::<ConsumerTool>(pid).events), ["assigned", "revoked", "assigned"]);
    assert_eq!(harness.broker(1).group.committed[&("t".to_owned(), 0)], 1);
    assert_eq!(harness.broker(1).group.generation, 2);
    harness.run_until_ms(9000);
    let expected = ["assigned", "revoked", "assigned", "lost", "assigned"];
    assert_eq!(kinds(&harness.tool::<ConsumerTool>(pid).events), expected);
    assert_eq!(harness.tool::<ConsumerTool>(pid).values(), ["a"], "nothing is read twice");
}

#[test]
fn missing_topic_warns_and_invalid_topic_fails() {
    let mut harness = harness(Vec::new());
    let settings = [("group.id", "g"), ("client.id", "console-consumer")];
    let missing = start(&mut harness, &settings, |tool| tool.consumer.subscribe(&["later".to_owned()]).unwrap());
    let bad = start(&mut harness, &settings, |tool| tool.consumer.subscribe(&["my topic".to_owned()]).unwrap());
    harness.run_until_ms(5000);
    assert_eq!(
        harness.tool::<ConsumerTool>(missing).log_lines()[0],
        "WARN [Consumer clientId=console-consumer, groupId=g] The metadata response from the cluster reported a \
         recoverable issue with correlation id 2 : {later=UNKNOWN_TOPIC_OR_PARTITION} \
         (org.apache.kafka.clients.NetworkClient)"
    );
    let lines = harness.tool::<ConsumerTool>(missing).log.len();
    assert!((6..=12).contains(&lines), "{lines}");
    let ConsumerEvent::Failed { error } = &harness.tool::<ConsumerTool>(bad).events[0].1 else { panic!() };
    let expected = "org.apache.kafka.common.errors.InvalidTopicException: Invalid topics: [my topic]";
    assert_eq!(error.to_string(), expected);
}

#[test]
fn pattern_subscribes_to_matching_topics() {
    let mut harness = harness(Vec::new());
    produce(&mut harness, 0, &[(0, "a")]);
    harness.run_until_ms(100);
    let pid = start(&mut harness, &[("group.id", "g"), ("auto.offset.reset", "earliest")], |tool| {
        tool.consumer.subscribe_pattern("t|u.*").unwrap();
    });
    harness.run_until_ms(2000);
    let tool: &ConsumerTool = harness.tool(pid);
    assert_eq!(tool.consumer.assignment().len(), 3);
    assert_eq!(tool.values(), ["a"]);
    let bad = ConsumerTool::new(&[("group.id", "g")]).consumer.subscribe_pattern("t[").unwrap_err();
    assert!(bad.is("PatternSyntaxException"));
}

/// After a JoinGroup or SyncGroup error, the member either rejoins or reports an exception.
#[test]
fn join_errors_are_retried_or_reported() {
    use ApiKey::{JoinGroup, SyncGroup};
    let cases: &[(ApiKey, ErrorCode, Option<&str>, &str)] = &[
        (SyncGroup, ErrorCode::RebalanceInProgress, None, ""),
        (SyncGroup, ErrorCode::IllegalGeneration, None, ""),
        (SyncGroup, ErrorCode::NotCoordinator, None, ""),
        (
            SyncGroup,
            ErrorCode::CoordinatorLoadInProgress,
            Some(
                "KafkaException: Unexpected error from SyncGroup: The coordinator is loading and hence can't process requests.",
            ),
            "",
        ),
        (
            SyncGroup,
            ErrorCode::UnknownServerError,
            Some(
                "KafkaException: Unexpected error from SyncGroup: The server experienced an unexpected error when processing the request.",
            ),
            "",
        ),
        (
            SyncGroup,
            ErrorCode::GroupAuthorizationFailed,
            Some("GroupAuthorizationException: Not authorized to access group: g"),
            "",
        ),
        (JoinGroup, ErrorCode::CoordinatorLoadInProgress, None, ""),
        (
            JoinGroup,
            ErrorCode::GroupMaxSizeReached,
            Some(
                "GroupMaxSizeReachedException: Consumer group g already has the configured maximum number of members.",
            ),
            "JoinGroup failed due to fatal error: The group has reached its maximum size.",
        ),
        (
            JoinGroup,
            ErrorCode::InvalidRequest,
            Some(
                "KafkaException: Unexpected error in join group response: This most likely occurs because of a request being malformed",
            ),
            "JoinGroup failed due to unexpected error: This most likely occurs",
        ),
    ];
    for (api, error, thrown, logged) in cases {
        // The first JoinGroup only assigns a member ID.
        let nth = u32::from(*api == JoinGroup);
        let mut harness = harness(vec![Override::Error(*api, nth, *error)]);
        let pid = start(&mut harness, &[("group.id", "g")], subscribed);
        harness.run_until_ms(900);
        let tool: &ConsumerTool = harness.tool(pid);
        let failed = tool.events.iter().find_map(|(_, event)| match event {
            ConsumerEvent::Failed { error } => Some(format!("{}: {}", error.simple_name(), error.text())),
            _ => None,
        });
        match thrown {
            Some(text) => assert!(failed.as_ref().is_some_and(|f| f.starts_with(text)), "{api:?} {error}: {failed:?}"),
            None => assert!(failed.is_none() && tool.consumer.is_stable(), "{api:?} {error}: {failed:?}"),
        }
        let texts = tool.log_lines().join("\n");
        assert!(texts.contains(logged) && texts.is_empty() == logged.is_empty(), "{api:?} {error}: {texts}");
    }
}

#[test]
fn a_paused_partition_returns_nothing_and_blocks_no_other() {
    let mut harness = harness(Vec::new());
    produce(&mut harness, 0, &[(0, "a"), (1, "b")]);
    let readers = [false, true].map(|resumes| {
        start(&mut harness, &[("auto.offset.reset", "earliest")], |tool| {
            tool.consumer.assign(&partitions(&[0, 1]));
            tool.consumer.pause(&partitions(&[0]));
            if resumes {
                tool.consumer.resume(&partitions(&[0]));
            }
        })
    });
    harness.run_until_ms(3000);
    let [paused, resumed] = readers.map(|pid| harness.tool::<ConsumerTool>(pid));
    assert_eq!(paused.values(), ["b"]);
    assert_eq!(resumed.values(), ["a", "b"]);
    let lags: Vec<_> = partitions(&[0, 1]).iter().map(|p| paused.consumer.readable_lag(p)).collect();
    assert_eq!(lags, [None, Some(0)]);
}
