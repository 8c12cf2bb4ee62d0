//! Tests for static members, which have a `group.instance.id` (KIP-345).

use super::bench::{Harness, assignment, join, protocols, static_join};
use ottla_wire::ErrorCode;

/// Sets up a stable group with one static member, and returns its member ID.
fn single_static_member(bench: &mut Harness) -> String {
    let pending = bench.send_join("c1", 9, static_join("", "till-1"));
    bench.advance_ms(3000);
    let response = bench.take_join_response(pending);
    let id = response.member_id.to_string();
    assert!(id.starts_with("till-1-"));
    let synced = bench.send_sync(&id, 1, &[(&id, &[0, 1])]);
    assert_eq!(bench.take_sync_response(synced).error_code, 0);
    id
}

#[test]
fn a_restart_within_the_session_keeps_the_assignment() {
    let mut bench = Harness::new(&[]);
    let old = single_static_member(&mut bench);
    bench.advance_ms(30_000);
    let rejoin = bench.send_join("c9", 9, static_join("", "till-1"));
    let response = bench.take_join_response(rejoin);
    assert_eq!((response.generation_id, response.skip_assignment, bench.state().as_str()), (1, true, "Stable"));
    assert_ne!(&*response.member_id, old.as_str());
    assert_eq!(response.leader, response.member_id);
    let synced = bench.send_sync(&response.member_id, 1, &[]);
    assert_eq!(bench.take_sync_response(synced).assignment, assignment(&[0, 1]));
    // The member is replaced, keeps the old `client.id` and survives a failover.
    let views = bench.views();
    assert_eq!((views[0].members.len(), views[0].members[0].client_id.as_str()), (1, "c1"));
    assert_eq!(bench.failover().views(), views);
}

#[test]
fn older_client_gets_the_previous_leader_id() {
    let mut bench = Harness::new(&[]);
    let old = single_static_member(&mut bench);
    let rejoin = bench.send_join("c1", 5, static_join("", "till-1"));
    let response = bench.take_join_response(rejoin);
    assert_eq!((&*response.leader, response.members.len(), response.skip_assignment), (old.as_str(), 0, false));
}

#[test]
fn replaced_member_is_fenced() {
    let mut bench = Harness::new(&[]);
    let old = single_static_member(&mut bench);
    bench.send_join("c9", 9, static_join("", "till-1"));
    let retry = bench.send_join("c1", 9, static_join(&old, "till-1"));
    assert_eq!(ErrorCode::from_code(bench.take_join_response(retry).error_code), ErrorCode::FencedInstanceId);
    let left = bench.leave(&[(&old, Some("till-1")), ("", Some("till-1")), ("", Some("till-7"))]);
    let codes: Vec<ErrorCode> = left.members.iter().map(|m| ErrorCode::from_code(m.error_code)).collect();
    assert_eq!(codes, [ErrorCode::FencedInstanceId, ErrorCode::None, ErrorCode::UnknownMemberId]);
    assert_eq!(bench.state(), "Empty");
}

#[test]
fn protocol_change_triggers_a_rebalance() {
    let mut bench = Harness::new(&[]);
    single_static_member(&mut bench);
    let request = static_join("", "till-1").with_protocols(protocols(&["cooperative-sticky", "range"], &["orders"]));
    let rejoin = bench.send_join("c1", 9, request);
    let response = bench.take_join_response(rejoin);
    assert_eq!((response.generation_id, response.protocol_name.as_deref()), (2, Some("cooperative-sticky")));
}

#[test]
fn absent_member_is_removed_when_its_session_expires() {
    let mut bench = Harness::new(&[]);
    let removed = single_static_member(&mut bench);
    let (_, pending) = bench.join_new_member("c2");
    bench.advance_ms(44_999);
    assert_eq!(bench.views()[0].members.len(), 2);
    bench.advance_ms(1);
    let response = bench.take_join_response(pending);
    assert_eq!((response.generation_id, response.members.len()), (2, 1));
    let late = bench.send_join("c1", 9, join(&removed));
    assert_eq!(ErrorCode::from_code(bench.take_join_response(late).error_code), ErrorCode::UnknownMemberId);
}
