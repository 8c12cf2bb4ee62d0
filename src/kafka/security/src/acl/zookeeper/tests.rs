//! Tests of the ACL znodes, and of writes that conflict or fail.

use super::{znodes::*, *};
use crate::acl::{AccessControlEntry, AclBinding, AclOperation, ResourcePattern, ResourceType};
use ottla_wire::KafkaVersion;
use ottla_zookeeper::{Answer, Request, Stat, ZkError};
use std::collections::BTreeSet;

fn loaded_store() -> ZkAclStore {
    let mut store = ZkAclStore::new(KafkaVersion::V3_9);
    for (purpose, _) in store.take_requests() {
        assert!(!store.is_loaded());
        store.handle_response(purpose, Ok(Answer::Children { names: Vec::new(), stat: None }));
    }
    store
}

/// Answers the store's only request, and returns that request.
fn answer(store: &mut ZkAclStore, result: Result<Answer, ZkError>) -> Request {
    let [(purpose, request)] = store.take_requests().try_into().unwrap();
    store.handle_response(purpose, result);
    request
}

fn acl(topic: &str, principal: &str) -> AclBinding {
    let entry = AccessControlEntry::allow(principal, AclOperation::DescribeConfigs);
    AclBinding { pattern: ResourcePattern::literal(ResourceType::Topic, topic), entry }
}

#[test]
fn znodes_round_trip() {
    let entries = BTreeSet::from([acl("a", "User:\"é\\").entry]);
    assert_eq!(decode_entries(encode_entries(KafkaVersion::V2_8, &entries).as_bytes()), entries);
    for data in ["", "[1]", r#"{"acls":[1,{"host":"*"}]}"#] {
        assert!(decode_entries(data.as_bytes()).is_empty());
    }
    for new in [ResourcePattern::literal, ResourcePattern::prefixed] {
        let pattern = new(ResourceType::TransactionalId, "a:\"b");
        assert_eq!(pattern_at(&path_of(&pattern)).as_ref(), Some(&pattern));
        let Request::Create { data: Some(data), .. } = notification_request(&pattern) else { panic!("not a creation") };
        assert_eq!(parse_notification(&data), Some(pattern));
    }
}

#[test]
fn a_write_that_loses_a_race_keeps_the_other_writers_entry() {
    let (mut store, mine, theirs) = (loaded_store(), acl("a", "User:me"), acl("a", "User:you"));
    store.submit(AclChange::Create(vec![mine.clone()]));
    answer(&mut store, Err(ZkError::NoNode));
    answer(&mut store, Ok(Answer::Multi(vec![Err(ZkError::NodeExists)])));
    let data = Some(encode_entries(KafkaVersion::V3_9, &[theirs.entry.clone()].into()).into());
    answer(&mut store, Ok(Answer::Data { data, stat: Stat { version: 7, ..Stat::default() } }));
    let Request::Multi(parts) = answer(&mut store, Ok(Answer::Multi(Vec::new()))) else { panic!("not a write") };
    assert!(matches!(parts[0], Request::SetData { version: 7, .. }));
    assert_eq!(store.take_outcome(), Some(ChangeOutcome::default()));
    assert_eq!(store.acls(), &[mine, theirs].into_iter().collect());
}

#[test]
fn patterns_with_an_invalid_path_or_exhausted_retries_are_reported_as_failed() {
    let (mut store, acls) = (loaded_store(), ["..", "a"].map(|topic| acl(topic, "User:me")));
    store.submit(AclChange::Create(acls.to_vec()));
    for _ in 0..22 {
        answer(&mut store, Err(ZkError::NoAuth));
    }
    assert_eq!(store.take_outcome().unwrap().failed, acls.map(|acl| acl.pattern).into());
}
