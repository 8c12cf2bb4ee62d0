//! Tests the heartbeats and error handling of a KIP-848 member against a scripted coordinator.

use crate::testing::{ConsumerTool, Harness, Override, Topics};
use crate::{ConsumerEvent, TopicPartition};
use ottla_wire::{ApiKey, ErrorCode, messages::ConsumerGroupHeartbeatRequest};
use ottla_world::Pid;

const HEARTBEAT: ApiKey = ApiKey::ConsumerGroupHeartbeat;

fn start(overrides: Vec<Override>, settings: &[(&str, &str)], close_at_ms: Option<u64>) -> (Harness, Pid) {
    let mut harness = Harness::new(1, &Topics::from([("t".to_owned(), vec![1, 1])]), overrides);
    let defaults = [("group.id", "g"), ("client.id", "c"), ("group.protocol", "consumer")];
    let mut tool = ConsumerTool::new(&[&defaults[..], settings].concat());
    tool.consumer.subscribe(&["t".to_owned()]).unwrap();
    tool.close_at_ms = close_at_ms;
    let pid = harness.start(tool);
    (harness, pid)
}

fn owned(heartbeat: &ConsumerGroupHeartbeatRequest) -> Option<usize> {
    heartbeat.topic_partitions.as_ref().map(|topics| topics.iter().map(|topic| topic.partitions.len()).sum())
}

#[test]
fn member_joins_acknowledges_heartbeats_and_leaves() {
    let (mut harness, pid) = start(Vec::new(), &[("group.remote.assignor", "range")], Some(12_000));
    harness.run_until_ms(11_000);
    let partitions = [0, 1].map(|p| TopicPartition::new("t", p)).to_vec();
    assert_eq!(harness.tool::<ConsumerTool>(pid).events[0].1, ConsumerEvent::Assigned { partitions });
    let heartbeats = harness.broker(1).group.heartbeats.clone();
    let sent_fields: Vec<_> = heartbeats
        .iter()
        .map(|b| (b.member_epoch, b.subscribed_topic_names.is_some(), b.rebalance_timeout_ms, owned(b)))
        .collect();
    // A full heartbeat, then the acknowledgement of the assignment, then an empty heartbeat every five seconds.
    assert_eq!(
        sent_fields,
        [(0, true, 300_000, Some(0)), (1, false, -1, Some(2)), (1, false, -1, None), (1, false, -1, None)]
    );
    assert_eq!((heartbeats[0].server_assignor.as_deref(), heartbeats[0].member_id.len()), (Some("range"), 22));
    harness.run_until_ms(13_000);
    let last = harness.broker(1).group.heartbeats.last().cloned().unwrap();
    assert_eq!((last.member_epoch, last.instance_id), (-1, None));
    let tool: &ConsumerTool = harness.tool(pid);
    assert!(tool.consumer.is_closed() && tool.log.is_empty(), "{:?}", tool.log);
}

#[test]
fn static_member_leaves_temporarily() {
    let (mut harness, _) = start(Vec::new(), &[("group.instance.id", "till")], Some(1000));
    harness.run_until_ms(2000);
    let last = harness.broker(1).group.heartbeats.last().cloned().unwrap();
    assert_eq!((last.member_epoch, last.instance_id.as_deref()), (-2, Some("till")));
}

#[test]
fn fenced_member_loses_partitions_and_rejoins() {
    let (mut harness, pid) = start(vec![Override::Error(HEARTBEAT, 2, ErrorCode::FencedMemberEpoch)], &[], None);
    harness.run_until_ms(6000);
    let kinds: Vec<&str> = harness
        .tool::<ConsumerTool>(pid)
        .events
        .iter()
        .map(|(_, event)| match event {
            ConsumerEvent::Assigned { .. } => "assigned",
            ConsumerEvent::Lost { .. } => "lost",
            _ => "other",
        })
        .collect();
    assert_eq!(kinds, ["assigned", "lost", "assigned"]);
    let heartbeats = &harness.broker(1).group.heartbeats;
    assert_eq!((heartbeats[2].member_epoch, heartbeats[3].member_epoch, owned(&heartbeats[3])), (1, 0, Some(0)));
    assert_eq!(heartbeats[3].member_id, heartbeats[0].member_id);
}

#[test]
fn full_heartbeat_follows_a_lost_response() {
    let (mut harness, _) = start(
        vec![Override::Close(HEARTBEAT, 2), Override::Error(HEARTBEAT, 3, ErrorCode::CoordinatorLoadInProgress)],
        &[],
        None,
    );
    harness.run_until_ms(8000);

    // The broker does not record the heartbeat on which it closed the connection.
    let heartbeats = &harness.broker(1).group.heartbeats;
    for heartbeat in &heartbeats[2..4] {
        assert_eq!(
            (heartbeat.member_epoch, heartbeat.subscribed_topic_names.is_some(), owned(heartbeat)),
            (1, true, Some(2))
        );
    }
}

#[test]
fn fatal_errors_have_java_messages() {
    let cases = [
        (ErrorCode::UnsupportedAssignor, "failed due to UNSUPPORTED_ASSIGNOR: because", "UnsupportedAssignorException"),
        (
            ErrorCode::UnreleasedInstanceId,
            "failed due to unreleased instance id null: because",
            "UnreleasedInstanceIdException",
        ),
        (
            ErrorCode::GroupIdNotFound,
            "failed due to unexpected error GROUP_ID_NOT_FOUND: because",
            "GroupIdNotFoundException",
        ),
    ];
    for (error, message, class) in cases {
        let (mut harness, pid) = start(vec![Override::Error(HEARTBEAT, 0, error)], &[], None);
        harness.run_until_ms(3000);
        let tool: &ConsumerTool = harness.tool(pid);
        let texts = tool.log_lines();
        assert!(texts[0].contains(&format!("ConsumerGroupHeartbeatRequest {message} (")), "{texts:?}");
        assert!(texts[1].contains("with epoch 0 transitioned to fatal state ("), "{texts:?}");
        assert!(matches!(&tool.events[0].1, ConsumerEvent::Failed { error } if error.is(class)), "{:?}", tool.events);
        assert_eq!(harness.broker(1).group.heartbeats.len(), 1);
    }
}

#[test]
fn missing_coordinator_is_logged_once_a_minute() {
    let unavailable = |nth| Override::Error(ApiKey::FindCoordinator, nth, ErrorCode::CoordinatorNotAvailable);
    let (mut harness, pid) = start((0..1000).map(unavailable).collect(), &[], None);
    harness.run_until_ms(150_000);
    let lines = harness.tool::<ConsumerTool>(pid).log_lines();
    let prefix = "WARN [Consumer clientId=c, groupId=g] Consumer has been disconnected from the group coordinator for ";
    let minutes: Vec<&str> = lines.iter().map(|line| &line.strip_prefix(prefix).unwrap_or(line)[..2]).collect();
    assert_eq!(minutes, ["60", "12"], "{lines:?}");
}
