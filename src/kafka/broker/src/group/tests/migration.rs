//! Tests for rolling migration between the classic and consumer protocols.

use super::{
    bench::{Harness, assignment, join, static_join},
    members::{heartbeat_request, join_request},
};
use crate::GroupKind;
use ottla_wire::{ErrorCode, str_bytes};

#[test]
fn first_consumer_protocol_member_upgrades_a_classic_group() {
    let mut bench = Harness::new(&[]);
    let (old, removed) = bench.two_members();
    bench.commit(9, &old, 1, "orders", 5);
    let mut new = bench.join_consumer("n", None);
    let view = &bench.views()[0];
    assert_eq!((view.kind, view.members.len(), view.offsets.len(), new.epoch), (GroupKind::Consumer, 3, 1, 2));
    // Classic members get REBALANCE_IN_PROGRESS, rejoin, and still receive their assignments through SyncGroup.
    assert_eq!(bench.classic_heartbeat(&old, 1), ErrorCode::RebalanceInProgress);
    let pending = bench.send_join("c1", 9, join(&old));
    let joined = bench.take_join_response(pending);
    assert_eq!((joined.error_code, joined.generation_id, joined.members.len()), (0, 2, 0));
    assert_eq!(joined.protocol_name.as_deref(), Some("range"));
    let pending = bench.send_sync(&old, 2, &[]);
    let assigned = bench.take_sync_response(pending).assignment;
    assert!(assigned == assignment(&[0, 1]) || assigned == assignment(&[0]), "{assigned:?}");
    assert_eq!(
        (bench.classic_heartbeat(&old, 2), bench.classic_heartbeat(&old, 1)),
        (ErrorCode::None, ErrorCode::IllegalGeneration)
    );
    assert_eq!(bench.leave(&[(&removed, None)]).members[0].error_code, 0);
    // The group remains a consumer group after the last classic member leaves.
    bench.leave(&[(&old, None)]);
    bench.run_until_stable(&mut [&mut new]);
    assert_eq!(new.owned, [0, 1, 2, 3]);
}

#[test]
fn group_downgrades_when_the_last_consumer_protocol_member_leaves() {
    let mut bench = Harness::new(&[]);
    bench.join_consumer("n", None);
    bench.advance_ms(1000);
    let id = bench.send_join("c1", 9, join(""));
    let id = bench.take_join_response(id).member_id.to_string();
    let pending = bench.send_join("c1", 9, join(&id));
    assert_eq!(bench.take_join_response(pending).error_code, 0);
    bench.heartbeat(heartbeat_request("n", -1));
    let view = &bench.views()[0];
    assert_eq!((view.kind, view.state.as_str(), view.members.len()), (GroupKind::Classic, "PreparingRebalance", 1));
    assert_eq!(bench.failover().views()[0].kind, GroupKind::Classic);
    let pending = bench.send_join("c1", 9, join(&id));
    let joined = bench.take_join_response(pending);
    assert_eq!((joined.generation_id, joined.members.len()), (4, 1));
}

#[test]
fn empty_groups_change_type_even_if_migration_is_disabled() {
    let mut bench = Harness::new(&[("group.consumer.migration.policy", "disabled")]);
    bench.commit(8, "", -1, "orders", 5);
    bench.join_consumer("n", None);
    let pending = bench.send_join("c", 9, join(""));
    assert_eq!(
        ErrorCode::from_code(bench.take_join_response(pending).error_code),
        ErrorCode::InconsistentGroupProtocol
    );
    bench.heartbeat(heartbeat_request("n", -1));
    bench.join_new_member("c");
    let view = &bench.views()[0];
    assert_eq!(
        (view.kind, view.offsets.len(), bench.failover().views()[0].kind),
        (GroupKind::Classic, 1, GroupKind::Classic)
    );
    bench.advance_ms(3000);
    let (error, text) = bench.heartbeat_error(join_request("n", &["orders"]));
    let message = "Cannot upgrade classic group billing to consumer group because online upgrade is disabled.";
    assert_eq!((error, text.as_str()), (ErrorCode::GroupIdNotFound, message));
}

#[test]
fn static_member_keeps_its_assignment_across_protocols() {
    let mut bench = Harness::new(&[]);
    let mut new = bench.join_consumer("n", Some("till-1"));
    assert_eq!(bench.reconcile(&mut new).len(), 4);
    let pending = bench.send_join("c", 9, static_join("", "till-1"));
    let joined = bench.take_join_response(pending);
    assert_eq!(joined.error_code, 0);
    let view = &bench.views()[0];
    assert_eq!((view.kind, view.members.len()), (GroupKind::Classic, 1));
    let pending = bench.send_sync(&joined.member_id, joined.generation_id, &[]);
    assert_eq!(bench.take_sync_response(pending).assignment, assignment(&[0, 1, 2, 3]));
    let rejoin = bench.heartbeat(join_request("m", &["orders"]).with_instance_id(Some(str_bytes("till-1"))));
    assert_eq!((rejoin.error_code, bench.views()[0].kind, bench.views()[0].members.len()), (0, GroupKind::Consumer, 1));
}

#[test]
fn rejected_upgrade_still_answers_pending_joins() {
    let mut bench = Harness::new(&[("group.consumer.max.size", "2")]);
    let (leader, _) = bench.two_members();
    let pending = bench.send_join("c1", 9, join(&leader));
    assert_eq!(bench.heartbeat_error(join_request("n", &["orders"])).0, ErrorCode::GroupMaxSizeReached);
    assert_eq!(ErrorCode::from_code(bench.take_join_response(pending).error_code), ErrorCode::RebalanceInProgress);
    assert_eq!(bench.views()[0].kind, GroupKind::Classic);
}
