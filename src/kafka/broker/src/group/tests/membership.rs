//! Tests for joining, syncing, leaving and session expiry in classic groups.

use super::bench::{GROUP, Harness, join, protocols};
use ottla_wire::{ErrorCode, RequestKind, ResponseKind, group_id, messages::*, str_bytes};

#[test]
fn new_member_extends_the_initial_rebalance_delay() {
    let mut bench = Harness::new(&[]);
    let (first, first_join) = bench.join_new_member("c1");
    bench.advance_ms(2000);
    let (_, second_join) = bench.join_new_member("c2");
    bench.advance_ms(3999);
    assert_eq!((bench.state().as_str(), bench.responses.len()), ("PreparingRebalance", 0));
    bench.advance_ms(1);
    let (leader, follower) = (bench.take_join_response(first_join), bench.take_join_response(second_join));
    assert_eq!((leader.generation_id, leader.members.len(), &*leader.leader), (1, 2, first.as_str()));
    assert_eq!((follower.generation_id, follower.members.len(), &*follower.leader), (1, 0, first.as_str()));
    assert_eq!(leader.protocol_name.as_deref(), Some("range"));
    assert!(first.starts_with("c1-"));
}

#[test]
fn single_member_waits_for_one_initial_delay() {
    let mut bench = Harness::new(&[]);
    let (id, pending) = bench.join_new_member("c1");
    bench.advance_ms(2999);
    assert!(bench.responses.is_empty());
    bench.advance_ms(1);
    assert_eq!(bench.take_join_response(pending).generation_id, 1);
    assert_eq!(bench.state(), "CompletingRebalance");
    assert_eq!(bench.classic_heartbeat(&id, 1), ErrorCode::None);
    // So far the log holds only the record that created the empty group.
    assert_eq!(bench.log.len(), 1);
}

#[test]
fn third_member_triggers_a_rebalance() {
    let mut bench = Harness::new(&[]);
    let (first, second) = bench.two_members();
    let (third, third_join) = bench.join_new_member("c3");
    assert_eq!(bench.state(), "PreparingRebalance");
    assert_eq!(bench.classic_heartbeat(&first, 1), ErrorCode::RebalanceInProgress);
    let first_join = bench.send_join("c1", 9, join(&first));
    let second_join = bench.send_join("c2", 9, join(&second));
    let leader = bench.take_join_response(first_join);
    assert_eq!((leader.generation_id, leader.members.len()), (2, 3));
    assert_eq!(bench.take_join_response(second_join).generation_id, 2);
    assert_eq!(&*bench.take_join_response(third_join).member_id, third.as_str());
    assert_eq!(bench.classic_heartbeat(&second, 1), ErrorCode::IllegalGeneration);
    assert_eq!(bench.commit(8, &second, 2, "orders", 1), ErrorCode::RebalanceInProgress);
}

#[test]
fn leaving_rebalances_and_the_last_leave_empties_the_group() {
    let mut bench = Harness::new(&[]);
    let (first, second) = bench.two_members();
    let left = bench.leave(&[(&second, None)]);
    assert_eq!(left.members[0].error_code, 0);
    assert_eq!(
        (bench.state().as_str(), bench.classic_heartbeat(&second, 1)),
        ("PreparingRebalance", ErrorCode::UnknownMemberId)
    );
    let pending = bench.send_join("c1", 9, join(&first));
    assert_eq!(bench.take_join_response(pending).generation_id, 2);
    let synced = bench.send_sync(&first, 2, &[(&first, &[0, 1, 2, 3])]);
    assert_eq!(bench.take_sync_response(synced).error_code, 0);
    let left = bench.leave(&[(&first, None), ("nobody", None)]);
    assert_eq!(left.members[1].error_code, ErrorCode::UnknownMemberId.code());
    let view = &bench.views()[0];
    assert_eq!((view.state.as_str(), view.generation, view.members.len()), ("Empty", 3, 0));
}

#[test]
fn member_is_removed_when_its_session_expires() {
    let mut bench = Harness::new(&[]);
    let (first, second) = bench.two_members();
    for _ in 0..14 {
        bench.advance_ms(3000);
        assert_eq!(bench.classic_heartbeat(&first, 1), ErrorCode::None);
    }
    bench.advance_ms(2999);
    assert_eq!(bench.state(), "Stable");
    bench.advance_ms(1);
    assert_eq!(bench.state(), "PreparingRebalance");
    assert_eq!(bench.classic_heartbeat(&second, 1), ErrorCode::UnknownMemberId);
    let pending = bench.send_join("c1", 9, join(&first));
    assert_eq!(bench.take_join_response(pending).members.len(), 1);
    // The remaining leader sends nothing more, so the group eventually becomes empty.
    bench.advance_ms(200_000);
    assert_eq!(bench.state(), "Empty");
}

#[test]
fn rebalance_timeout_removes_members_that_did_not_rejoin() {
    let mut bench = Harness::new(&[]);
    let (first, second) = bench.two_members();
    let pending = bench.send_join("c1", 9, join(&first).with_rebalance_timeout_ms(20_000));
    for _ in 0..99 {
        bench.advance_ms(3000);
        bench.classic_heartbeat(&second, 1);
    }
    assert!(bench.responses.is_empty());
    bench.advance_ms(3000);
    let response = bench.take_join_response(pending);
    assert_eq!((response.generation_id, response.members.len()), (2, 1));
    assert_eq!(bench.classic_heartbeat(&second, 1), ErrorCode::UnknownMemberId);
}

#[test]
fn member_that_never_syncs_is_removed_after_the_rebalance_timeout() {
    let mut bench = Harness::new(&[]);
    let (first, _) = bench.join_new_member("c1");
    let (second, _) = bench.join_new_member("c2");
    bench.advance_ms(6000);
    let pending = bench.send_sync(&second, 1, &[]);
    for _ in 0..100 {
        bench.advance_ms(3000);
        bench.classic_heartbeat(&first, 1);
    }
    assert_eq!(ErrorCode::from_code(bench.take_sync_response(pending).error_code), ErrorCode::RebalanceInProgress);
    assert_eq!(bench.classic_heartbeat(&first, 1), ErrorCode::UnknownMemberId);
    assert_eq!(bench.classic_heartbeat(&second, 1), ErrorCode::RebalanceInProgress);
}

#[test]
fn an_assignment_that_cannot_be_written_is_not_sent() {
    let mut bench = Harness::new(&[]);
    let (first, _) = bench.join_new_member("c1");
    bench.advance_ms(3000);
    bench.append = Err(ErrorCode::CoordinatorNotAvailable);
    let sync = bench.send_sync(&first, 1, &[(&first, &[0])]);
    let response = bench.take_sync_response(sync);
    assert_eq!(ErrorCode::from_code(response.error_code), ErrorCode::CoordinatorNotAvailable);
    assert!(response.assignment.is_empty());
    assert_eq!(bench.state(), "PreparingRebalance");
}

#[test]
fn invalid_requests_are_rejected() {
    let mut bench = Harness::new(&[("group.max.size", "2")]);
    let (first, _) = bench.two_members();
    let rows: [(JoinGroupRequest, ErrorCode); 7] = [
        (join("").with_group_id(group_id("")), ErrorCode::InvalidGroupId),
        (join("").with_session_timeout_ms(5999), ErrorCode::InvalidSessionTimeout),
        (join("").with_session_timeout_ms(1_800_001), ErrorCode::InvalidSessionTimeout),
        (join("nobody"), ErrorCode::GroupMaxSizeReached),
        (join(&first).with_protocol_type(str_bytes("connect")), ErrorCode::InconsistentGroupProtocol),
        (join(&first).with_protocols(protocols(&["sticky"], &[])), ErrorCode::InconsistentGroupProtocol),
        (join("x").with_group_id(group_id("elsewhere")), ErrorCode::NotCoordinator),
    ];
    for (request, error) in rows {
        let text = format!("{request:?}");
        let id = bench.send_join("c", 9, request);
        assert_eq!(ErrorCode::from_code(bench.take_join_response(id).error_code), error, "{text}");
    }
}

#[test]
fn follower_rejoin_rebalances_only_if_its_metadata_changed() {
    let mut bench = Harness::new(&[]);
    let (first, second) = bench.two_members();
    let retry = bench.send_join("c2", 9, join(&second));
    assert_eq!((bench.take_join_response(retry).generation_id, bench.state().as_str()), (1, "Stable"));
    let changed = join(&second).with_protocols(protocols(&["range"], &["payments"]));
    bench.send_join("c2", 9, changed);
    assert_eq!(bench.state(), "PreparingRebalance");
    let pending = bench.send_join("c1", 9, join(&first));
    assert_eq!(bench.take_join_response(pending).generation_id, 2);
}

#[test]
fn protocol_with_most_votes_is_selected() {
    let mut bench = Harness::new(&[]);
    let mut pending = 0;
    for names in [["range", "sticky"], ["sticky", "range"], ["sticky", "range"]] {
        pending = bench.send_join("c", 1, join("").with_protocols(protocols(&names, &["orders"])));
    }
    bench.advance_ms(10_000);
    assert_eq!(bench.take_join_response(pending).protocol_name.as_deref(), Some("sticky"));
}

#[test]
fn failover_keeps_members_and_restarts_sessions() {
    let mut bench = Harness::new(&[]);
    let (first, second) = bench.two_members();
    bench.commit(9, &first, 1, "orders", 5);
    bench.advance_ms(40_000);
    let mut other = bench.failover();
    assert_eq!(other.views(), bench.views());
    other.advance_ms(44_000);
    assert_eq!(other.classic_heartbeat(&first, 1), ErrorCode::None);
    other.advance_ms(1000);
    assert_eq!(other.classic_heartbeat(&second, 1), ErrorCode::UnknownMemberId);
    assert_eq!(other.classic_heartbeat(&first, 1), ErrorCode::RebalanceInProgress);
}

#[test]
fn pending_joins_fail_when_the_coordinator_moves() {
    let mut bench = Harness::new(&[]);
    let (_, pending) = bench.join_new_member("c1");
    let partition = bench.coordinator.partition_for(GROUP);
    let replies = bench.coordinator.unload(partition);
    assert_eq!((replies.len(), replies[0].0.0), (1, pending));
    let ResponseKind::JoinGroup(response) = &replies[0].1 else { panic!("{replies:?}") };
    assert_eq!(ErrorCode::from_code(response.error_code), ErrorCode::NotCoordinator);
    assert_eq!(bench.classic_heartbeat("x", 1), ErrorCode::NotCoordinator);
}

#[test]
fn describes_and_lists_a_rebalancing_group() {
    let mut bench = Harness::new(&[]);
    bench.two_members();
    bench.join_new_member("c3");
    let request = |name| DescribeGroupsRequest::default().with_groups(vec![group_id(name)]);
    let ResponseKind::DescribeGroups(mut r) = bench.call(6, RequestKind::DescribeGroups(request(GROUP))) else {
        panic!("unexpected response")
    };
    let group = r.groups.remove(0);
    // Members keep their assignments during a rebalance; the new member has none.
    let without = group.members.iter().filter(|m| m.member_assignment.is_empty()).count();
    assert_eq!((&*group.group_state, group.members.len(), without), ("PreparingRebalance", 3, 1));
    assert!(group.protocol_data.is_empty() && group.members.iter().all(|m| m.member_metadata.is_empty()));
    let request = ConsumerGroupDescribeRequest::default().with_group_ids(vec![group_id(GROUP)]);
    let ResponseKind::ConsumerGroupDescribe(r) = bench.call(1, RequestKind::ConsumerGroupDescribe(request)) else {
        panic!("unexpected response")
    };
    assert_eq!(r.groups[0].error_message.as_deref(), Some("Group billing is not a consumer group."));
    let states = |names: &[&str]| {
        RequestKind::ListGroups(
            ListGroupsRequest::default().with_states_filter(names.iter().map(|n| str_bytes(n)).collect()),
        )
    };
    for (filter, count) in [(&["preparingrebalance"][..], 1), (&["Stable", "Empty"], 0), (&[], 1)] {
        let ResponseKind::ListGroups(r) = bench.call(5, states(filter)) else { panic!("unexpected response") };
        assert_eq!(r.groups.len(), count, "{filter:?}");
    }
}
