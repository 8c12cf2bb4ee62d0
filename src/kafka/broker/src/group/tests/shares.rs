//! Tests for share groups (KIP-932): state initialization, assignment, failover and deletion.

use super::bench::{GROUP, Harness};
use ottla_wire::{ErrorCode, RequestKind, ResponseKind, group_id, messages::*, str_bytes, topic_name};

/// Sends a heartbeat and returns the error code, member epoch and any assignment.
pub(super) fn share_heartbeat(
    bench: &mut Harness,
    id: &str,
    epoch: i32,
    topics: Option<&[&str]>,
) -> (ErrorCode, i32, Option<Vec<i32>>) {
    let topics = topics.map(|names| names.iter().map(|name| topic_name(name)).collect());
    let request = ShareGroupHeartbeatRequest::default()
        .with_group_id(group_id(GROUP))
        .with_member_id(str_bytes(id))
        .with_member_epoch(epoch)
        .with_subscribed_topic_names(topics);
    match bench.call(1, RequestKind::ShareGroupHeartbeat(request)) {
        ResponseKind::ShareGroupHeartbeat(r) => {
            let reported = r
                .assignment
                .map(|partitions| partitions.topic_partitions.into_iter().flat_map(|t| t.partitions).collect());
            (ErrorCode::from_code(r.error_code), r.member_epoch, reported)
        }
        other => panic!("{other:?}"),
    }
}

fn delete(bench: &mut Harness) -> ErrorCode {
    let request = DeleteGroupsRequest::default().with_groups_names(vec![group_id(GROUP)]);
    match bench.call(2, RequestKind::DeleteGroups(request)) {
        ResponseKind::DeleteGroups(r) => ErrorCode::from_code(r.results[0].error_code),
        other => panic!("{other:?}"),
    }
}

const OK: ErrorCode = ErrorCode::None;

#[test]
fn partitions_are_assigned_once_they_have_a_state() {
    let mut bench = Harness::new(&[]);
    assert_eq!(share_heartbeat(&mut bench, "a", 0, Some(&["orders"])), (OK, 2, Some(vec![])));
    // The state is initialized, but the assignment interval has not elapsed.
    assert_eq!(share_heartbeat(&mut bench, "a", 2, None), (OK, 2, None));
    bench.advance_ms(5000);
    assert_eq!(share_heartbeat(&mut bench, "a", 2, None), (OK, 3, Some(vec![0, 1, 2, 3])));
    assert_eq!(share_heartbeat(&mut bench, "a", 3, None), (OK, 3, None));
    // The previous epoch is accepted, because the response may have been lost.
    assert_eq!(share_heartbeat(&mut bench, "a", 2, None).0, OK);
    assert_eq!(share_heartbeat(&mut bench, "a", 1, None).0, ErrorCode::FencedMemberEpoch);
    let view = &bench.views()[0];
    assert_eq!((view.kind.name(), view.state.as_str()), ("share", "Stable"));
}

#[test]
fn members_share_partitions_when_they_outnumber_them() {
    let mut bench = Harness::new(&[]);
    let members = ["a", "b", "c", "d", "e"];
    let mut epochs = [0; 5];
    for _ in 0..3 {
        for (id, epoch) in members.iter().zip(&mut epochs) {
            let topics = (*epoch == 0).then_some(&["orders"][..]);
            *epoch = share_heartbeat(&mut bench, id, *epoch, topics).1;
            bench.advance_ms(1000);
        }
    }
    let view = &bench.views()[0];
    let counts: Vec<usize> = view.members.iter().map(|member| member.assignment["orders"].len()).collect();
    assert_eq!(counts.iter().sum::<usize>(), 8);
    assert!(counts.iter().all(|count| (1..=2).contains(count)), "{counts:?}");
}

#[test]
fn share_group_survives_failover_and_can_be_deleted_when_empty() {
    let mut bench = Harness::new(&[]);
    share_heartbeat(&mut bench, "a", 0, Some(&["orders"]));
    bench.advance_ms(5000);
    share_heartbeat(&mut bench, "a", 2, None);
    let mut other = bench.failover();
    assert_eq!(other.views(), bench.views());
    assert_eq!(delete(&mut other), ErrorCode::NonEmptyGroup);
    other.advance_ms(45_000);
    assert_eq!(other.state(), "Empty");
    assert_eq!(delete(&mut other), OK);
    assert_eq!(other.state(), "none");
    assert_eq!(delete(&mut other), ErrorCode::GroupIdNotFound);
}
