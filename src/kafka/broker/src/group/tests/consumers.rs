//! Tests for consumer groups (KIP-848): epochs, reconciliation and fencing.

use super::{
    bench::{GROUP, Harness},
    members::{heartbeat_request, join_request},
};
use ottla_wire::{ErrorCode, RequestKind, ResponseKind, group_id, messages::*, str_bytes};

#[test]
fn first_member_is_assigned_all_partitions_immediately() {
    let mut bench = Harness::new(&[]);
    let one = bench.join_consumer("a", None);
    // An empty group starts at epoch 1, so the first member gets epoch 2.
    assert_eq!((one.epoch, one.owned.as_slice()), (2, &[0, 1, 2, 3][..]));
    let view = &bench.views()[0];
    assert_eq!((view.state.as_str(), view.generation, view.assignment_epoch), ("Stable", 2, Some(2)));
}

#[test]
fn partitions_are_revoked_before_reassignment() {
    let mut bench = Harness::new(&[]);
    let mut one = bench.join_consumer("a", None);
    bench.advance_ms(5000);
    let mut two = bench.join_consumer("b", None);
    // The second member has no partitions until the first member has revoked them.
    assert_eq!((two.epoch, two.owned.as_slice(), bench.state().as_str()), (3, &[][..], "Reconciling"));
    assert_eq!((bench.reconcile(&mut one), one.epoch), (vec![0, 1], 2));
    assert_eq!(bench.reconcile(&mut two), [0; 0]);
    // The first member acknowledges the revocation.
    assert_eq!((bench.reconcile(&mut one), one.epoch), (vec![0, 1], 3));
    assert_eq!(bench.reconcile(&mut two), [2, 3]);
    assert_eq!(bench.state(), "Stable");
}

#[test]
fn assignment_interval_delays_a_new_target() {
    let mut bench = Harness::new(&[]);
    let mut one = bench.join_consumer("a", None);
    bench.advance_ms(999);
    let mut two = bench.join_consumer("b", None);
    assert_eq!((two.epoch, bench.state().as_str()), (2, "Assigning"));
    bench.advance_ms(1);
    bench.reconcile(&mut two);
    assert_eq!(two.epoch, 3);
    bench.run_until_stable(&mut [&mut one, &mut two]);
    assert_eq!((one.owned.len(), two.owned.len()), (2, 2));
}

#[test]
fn leaving_frees_partitions_and_session_expiry_fences() {
    let mut bench = Harness::new(&[]);
    let (mut one, mut two) = (bench.join_consumer("a", None), bench.join_consumer("b", None));
    bench.run_until_stable(&mut [&mut one, &mut two]);
    assert_eq!(bench.heartbeat(heartbeat_request("b", -1)).member_epoch, -1);
    bench.run_until_stable(&mut [&mut one]);
    assert_eq!(one.owned, [0, 1, 2, 3]);
    bench.advance_ms(45_000);
    assert_eq!((bench.state().as_str(), bench.views()[0].members.len()), ("Empty", 0));
    let (error, text) = bench.heartbeat_error(heartbeat_request("a", one.epoch));
    assert_eq!((error, text.as_str()), (ErrorCode::UnknownMemberId, "Member a is not a member of group billing."));
    // The group epoch advances, but no new target assignment is computed.
    assert!(bench.views()[0].generation > bench.views()[0].assignment_epoch.unwrap_or(0));
}

#[test]
fn member_that_does_not_revoke_in_time_is_fenced() {
    let mut bench = Harness::new(&[]);
    let mut one = bench.join_consumer("a", None);
    bench.advance_ms(1000);
    let mut two = bench.join_consumer("b", None);
    bench.reconcile(&mut one);
    for _ in 0..12 {
        bench.advance_ms(5000);
        // The member sends heartbeats but never acknowledges the revocation.
        bench.heartbeat(heartbeat_request("a", one.epoch));
        bench.reconcile(&mut two);
    }
    assert_eq!(bench.heartbeat_error(heartbeat_request("a", one.epoch)).0, ErrorCode::UnknownMemberId);
    bench.run_until_stable(&mut [&mut two]);
    assert_eq!(two.owned, [0, 1, 2, 3]);
}

#[test]
fn wrong_member_epoch_is_fenced() {
    let mut bench = Harness::new(&[]);
    let mut one = bench.join_consumer("a", None);
    let (error, text) = bench.heartbeat_error(heartbeat_request("a", 9));
    let message = "The consumer group member has a greater member epoch (9) than the one known by the group coordinator (2). The \
                 member must abandon all its partitions and rejoin.";
    assert_eq!((error, text.as_str()), (ErrorCode::FencedMemberEpoch, message));
    assert_eq!(bench.heartbeat_error(heartbeat_request("a", 1)).0, ErrorCode::FencedMemberEpoch);
    // Rejoining is always allowed and returns the full assignment.
    assert_eq!(bench.join_consumer("a", None).owned, [0, 1, 2, 3]);
    bench.advance_ms(1000);
    let mut two = bench.join_consumer("b", None);
    bench.reconcile(&mut one);
    let before = one.clone();
    bench.reconcile(&mut one);
    assert_eq!((before.epoch, one.epoch), (2, 3));
    // The previous epoch is accepted, because the response may have been lost.
    let mut retry = before;
    assert_eq!((bench.reconcile(&mut retry), retry.epoch), (vec![0, 1], 3));
    bench.run_until_stable(&mut [&mut one, &mut two]);
}

#[test]
fn stale_epoch_can_commit_for_partitions_owned_since_then() {
    let mut bench = Harness::new(&[]);
    let mut one = bench.join_consumer("a", None);
    assert_eq!(bench.commit(9, "a", 2, "orders", 5), ErrorCode::None);
    assert_eq!(bench.commit(8, "a", 2, "orders", 5), ErrorCode::UnsupportedVersion);
    assert_eq!(bench.commit(9, "a", 3, "orders", 5), ErrorCode::StaleMemberEpoch);
    assert_eq!(bench.commit(9, "b", 2, "orders", 5), ErrorCode::UnknownMemberId);
    assert_eq!(bench.commit(9, "", -1, "orders", 5), ErrorCode::UnknownMemberId);
    bench.advance_ms(1000);
    let mut two = bench.join_consumer("b", None);
    bench.run_until_stable(&mut [&mut one, &mut two]);
    // The member has owned partition 1 since epoch 2.
    assert_eq!((one.epoch, bench.commit(9, "a", 2, "orders", 6)), (3, ErrorCode::None));
    assert_eq!(bench.commit(9, "b", 2, "orders", 7), ErrorCode::StaleMemberEpoch);
    assert_eq!(bench.views()[0].offsets[&("orders".to_owned(), 1)], 6);
}

#[test]
fn invalid_requests_are_rejected() {
    let mut bench = Harness::new(&[("group.consumer.max.size", "1")]);
    let invalid = ErrorCode::InvalidRequest;
    let pattern = |text: &str| join_request("a", &[]).with_subscribed_topic_regex(Some(str_bytes(text)));
    let rows = [
        (join_request("", &["orders"]), invalid, "MemberId can't be empty."),
        (join_request("a", &["orders"]).with_group_id(group_id("")), invalid, "GroupId can't be empty."),
        (join_request("a", &["orders"]).with_rack_id(Some(str_bytes(" "))), invalid, "RackId can't be empty."),
        (heartbeat_request("a", 0), invalid, "RebalanceTimeoutMs must be provided in first request."),
        (heartbeat_request("a", -2), invalid, "InstanceId can't be null."),
        (heartbeat_request("a", -3), invalid, "MemberEpoch is invalid."),
        (
            join_request("a", &[]).with_server_assignor(Some(str_bytes("sticky"))),
            ErrorCode::UnsupportedAssignor,
            "ServerAssignor sticky is not supported. Supported assignors: uniform, range.",
        ),
        (
            pattern("a["),
            ErrorCode::InvalidRegularExpression,
            "SubscribedTopicRegex `a[` is not a valid regular expression: missing closing ].",
        ),
        (heartbeat_request("a", 3), ErrorCode::GroupIdNotFound, "Consumer group billing not found."),
        (heartbeat_request("a", -1), ErrorCode::GroupIdNotFound, "Group billing not found."),
    ];
    for (request, error, message) in rows {
        assert_eq!(bench.heartbeat_error(request), (error, message.to_owned()));
    }
    assert_eq!(bench.state(), "none");
    bench.join_consumer("a", None);
    let message = "The consumer group has reached its maximum capacity of 1 members.";
    assert_eq!(
        bench.heartbeat_error(join_request("b", &["orders"])),
        (ErrorCode::GroupMaxSizeReached, message.to_owned())
    );
}

#[test]
fn static_members_keep_their_assignment_during_a_temporary_leave() {
    let mut bench = Harness::new(&[]);
    let (mut one, mut two) = (bench.join_consumer("a", Some("till-1")), bench.join_consumer("b", Some("till-2")));
    bench.run_until_stable(&mut [&mut one, &mut two]);
    let assigned = two.owned.clone();
    let heartbeat_error =
        bench.heartbeat_error(join_request("c", &["orders"]).with_instance_id(Some(str_bytes("till-2"))));
    let message =
        "Static member c with instance id till-2 cannot join the group because the instance id is owned by b member.";
    assert_eq!(heartbeat_error, (ErrorCode::UnreleasedInstanceId, message.to_owned()));
    bench.heartbeat(heartbeat_request("b", -2).with_instance_id(Some(str_bytes("till-2"))));
    bench.reconcile(&mut one);
    assert_eq!(one.owned.len(), 2);
    let three = bench.join_consumer("c", Some("till-2"));
    assert_eq!((three.owned, bench.views()[0].members.len()), (assigned, 2));
    let (error, _) =
        bench.heartbeat_error(heartbeat_request("b", two.epoch).with_instance_id(Some(str_bytes("till-2"))));
    assert_eq!(error, ErrorCode::FencedInstanceId);
}

#[test]
fn patterns_are_resolved_between_heartbeats() {
    let mut bench = Harness::new(&[]);
    let request = join_request("a", &[])
        .with_subscribed_topic_names(None)
        .with_subscribed_topic_regex(Some(str_bytes("ord.*|x.*")));
    assert_eq!(bench.heartbeat(request).assignment.map(|a| a.topic_partitions.len()), Some(0));
    bench.advance_ms(5000);
    let assigned = bench.heartbeat(heartbeat_request("a", 1)).assignment.expect("an assignment");
    assert_eq!(assigned.topic_partitions.iter().map(|t| t.partitions.len()).sum::<usize>(), 4);
    // Create a topic that matches the regex.
    bench.topics.0.insert("xmas".into(), 2);
    bench.advance_ms(10_000);
    bench.heartbeat(heartbeat_request("a", 2));
    bench.advance_ms(1000);
    let assigned = bench.heartbeat(heartbeat_request("a", 2)).assignment.expect("an assignment");
    assert_eq!(assigned.topic_partitions.len(), 2);
}

#[test]
fn heartbeats_detect_new_partitions_and_deleted_topics() {
    let mut bench = Harness::new(&[]);
    let mut one = bench.join_consumer("a", None);
    bench.topics.0.insert("orders".into(), 6);
    bench.advance_ms(5000);
    assert_eq!((bench.reconcile(&mut one), one.epoch), (vec![0, 1, 2, 3, 4, 5], 3));
    bench.topics.0.remove("orders");
    bench.advance_ms(5000);
    bench.run_until_stable(&mut [&mut one]);
    assert_eq!(one.owned, [0; 0]);
}

#[test]
fn failover_keeps_epochs_and_assignments_and_restarts_sessions() {
    let mut bench = Harness::new(&[]);
    let (mut one, mut two) = (bench.join_consumer("a", None), bench.join_consumer("b", None));
    bench.reconcile(&mut one);
    bench.commit(9, "a", one.epoch, "orders", 5);
    let mut other = bench.failover();
    assert_eq!(other.views(), bench.views());
    other.run_until_stable(&mut [&mut one, &mut two]);
    assert_eq!((one.owned.len(), two.owned.len()), (2, 2));
    other.advance_ms(44_999);
    assert_eq!(other.views()[0].members.len(), 2);
    other.advance_ms(1);
    assert_eq!(other.views()[0].members.len(), 0);
}

#[test]
fn describes_a_consumer_group() {
    let mut bench = Harness::new(&[]);
    bench.join_consumer("a", Some("till-1"));
    let request = ConsumerGroupDescribeRequest::default().with_group_ids(vec![group_id(GROUP)]);
    let ResponseKind::ConsumerGroupDescribe(r) = bench.call(1, RequestKind::ConsumerGroupDescribe(request)) else {
        panic!()
    };
    let group = &r.groups[0];
    assert_eq!((&*group.group_state, group.group_epoch, &*group.assignor_name), ("Stable", 2, "uniform"));
    let member = &group.members[0];
    assert_eq!(
        (member.member_epoch, member.member_type, member.assignment.topic_partitions[0].partitions.len()),
        (2, 1, 4)
    );
    assert_eq!(member.assignment, member.target_assignment);
    let request = DescribeGroupsRequest::default().with_groups(vec![group_id(GROUP)]);
    let ResponseKind::DescribeGroups(r) = bench.call(6, RequestKind::DescribeGroups(request)) else { panic!() };
    assert_eq!(r.groups[0].error_message.as_deref(), Some("Group billing is not a classic group."));
}

#[test]
fn offsets_of_an_empty_group_expire_with_it() {
    const MINUTE_MS: u64 = 60_000;
    let mut bench = Harness::new(&[("offsets.retention.minutes", "60")]);
    let one = bench.join_consumer("a", None);
    bench.commit(9, "a", one.epoch, "orders", 5);
    bench.heartbeat(heartbeat_request("a", -1));
    bench.advance_ms(59 * MINUTE_MS);
    assert_eq!(bench.views()[0].offsets.len(), 1);
    bench.advance_ms(11 * MINUTE_MS);
    assert_eq!((bench.state().as_str(), bench.failover().state().as_str()), ("none", "none"));
}
