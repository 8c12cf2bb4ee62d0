//! Tests for the encoding of `__consumer_offsets` records.

use super::super::{
    classic::{StoredGroup, StoredMember},
    codec::RecordError,
    consumer::record::{
        ClassicMetadata, ConsumerRecord, CurrentAssignment, MemberState, Owned, Resolved, StoredEpoch, Subscription,
    },
    consumer_protocol,
    record::{Committed, GroupRecord},
};
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_wire::Uuid;
use proptest::prelude::*;
use std::collections::BTreeSet;

fn committed_offset() -> Committed {
    Committed {
        offset: 7,
        leader_epoch: 2,
        metadata: "m".into(),
        timestamp_ms: 5,
        expire_timestamp_ms: None,
        topic_id: Uuid::from_u128(9),
    }
}

fn offset(value: Option<Committed>) -> GroupRecord {
    GroupRecord::Offset { group: "g".into(), topic: "t".into(), partition: 1, value }
}

#[test]
fn records_round_trip() {
    let member = StoredMember {
        member_id: "c-1".into(),
        instance_id: Some("till".into()),
        client_id: "c".into(),
        client_host: "/127.0.0.1".into(),
        rebalance_timeout_ms: 300_000,
        session_timeout_ms: 45_000,
        subscription: Bytes::from_static(b"s"),
        assignment: Bytes::from_static(b"a"),
    };
    let group = StoredGroup {
        protocol_type: "consumer".into(),
        generation: 3,
        protocol: Some("range".into()),
        leader: Some("c-1".into()),
        timestamp_ms: 9,
        members: vec![member],
    };
    let expiring =
        Committed { leader_epoch: -1, expire_timestamp_ms: Some(6), topic_id: Uuid::nil(), ..committed_offset() };
    let group_record = |value| GroupRecord::Classic { group: "g".into(), value };
    let unknown_topic = Committed { topic_id: Uuid::nil(), ..committed_offset() };
    let offsets = [Some(committed_offset()), Some(expiring), Some(unknown_topic), None].map(offset);
    for record in offsets.into_iter().chain([group_record(Some(group)), group_record(None)]) {
        let (key, value) = record.encode();
        assert_eq!(GroupRecord::decode(&key, value.as_ref()), Ok(record));
    }
}

#[test]
fn offset_encoding_matches_kafka() {
    let (key, value) = offset(Some(committed_offset())).encode();
    assert_eq!(&key[..], b"\0\x01\0\x01g\0\x01t\0\0\0\x01");
    let expected =
        b"\0\x04\0\0\0\0\0\0\0\x07\0\0\0\x02\x02m\0\0\0\0\0\0\0\x05\x01\0\x10\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\x09";
    assert_eq!(value.as_deref(), Some(&expected[..]));
}

#[test]
fn older_values_are_decoded_and_invalid_ones_are_rejected() {
    let (key, _) = offset(None).encode();
    let old = Bytes::from_static(b"\0\x03\0\0\0\0\0\0\0\x07\0\0\0\x02\0\x01m\0\0\0\0\0\0\0\x05");
    let expected = Committed { topic_id: Uuid::nil(), ..committed_offset() };
    assert_eq!(GroupRecord::decode(&key, Some(&old)), Ok(offset(Some(expected))));
    let rows: [(&'static [u8], RecordError); 3] = [
        (b"\0\x05", RecordError::UnknownVersion(5)),
        (b"\0\x03\0", RecordError::Truncated),
        (b"\0\x03\0\0\0\0\0\0\0\x07\0\0\0\x02\0\x01\xff\0\0\0\0\0\0\0\x05", RecordError::BadText),
    ];
    for (value, error) in rows {
        assert_eq!(GroupRecord::decode(&key, Some(&Bytes::from_static(value))), Err(error));
    }
    assert_eq!(GroupRecord::decode(&Bytes::from_static(b"\0\x63"), None), Err(RecordError::UnknownKey(99)));
}

fn consumer_record(record: ConsumerRecord) -> GroupRecord {
    GroupRecord::Consumer { group: "g".into(), record }
}

#[test]
fn consumer_group_records_round_trip() {
    let topic = Uuid::from_u128(9);
    let classic = ClassicMetadata { session_timeout_ms: 45_000, protocols: vec![("range".into(), Bytes::from("m"))] };
    let subscription = Subscription {
        instance_id: Some("till".into()),
        client_id: "c".into(),
        client_host: "/127.0.0.1".into(),
        topics: BTreeSet::from(["orders".to_owned()]),
        regex: "pay.*".into(),
        rebalance_timeout_ms: 300_000,
        assignor: Some("range".into()),
        ..Subscription::default()
    };
    let current = CurrentAssignment {
        epoch: 5,
        previous_epoch: 4,
        state: MemberState::UnrevokedPartitions,
        assigned: Owned::from([(topic, OrderedMap::from([(0, 2), (3, 5)]))]),
        revoking: Owned::from([(topic, OrderedMap::from([(1, 2)]))]),
    };
    let resolved = Resolved { topics: BTreeSet::from(["payments".to_owned()]), version: 8, timestamp_ms: 9 };
    let id = || "m".to_owned();
    for record in [
        ConsumerRecord::Group(Some(StoredEpoch { epoch: 3, metadata_hash: -7 })),
        ConsumerRecord::Member(id(), Some(Subscription { classic: Some(classic), ..subscription.clone() })),
        ConsumerRecord::Member(id(), Some(subscription)),
        ConsumerRecord::TargetEpoch(Some((3, 77))),
        ConsumerRecord::Target(id(), Some(OrderedMap::from([(topic, BTreeSet::from([0, 2]))]))),
        ConsumerRecord::Current(id(), Some(current)),
        ConsumerRecord::Regex("pay.*".into(), Some(resolved)),
        ConsumerRecord::Group(None),
        ConsumerRecord::PartitionMetadata,
        ConsumerRecord::Member(id(), None),
        ConsumerRecord::TargetEpoch(None),
        ConsumerRecord::Target(id(), None),
        ConsumerRecord::Current(id(), None),
        ConsumerRecord::Regex("x".into(), None),
    ]
    .map(consumer_record)
    {
        let (key, value) = record.encode();
        assert_eq!(GroupRecord::decode(&key, value.as_ref()), Ok(record));
    }
}

#[test]
fn member_encoding_matches_kafka() {
    let subscription = Subscription { client_id: "c".into(), client_host: "h".into(), ..Subscription::default() };
    let (key, value) = consumer_record(ConsumerRecord::Member("m".into(), Some(subscription))).encode();
    assert_eq!(&key[..], b"\0\x05\0\x01g\0\x01m");
    // The fields are a null instance ID and rack, the client ID and host, an empty topic list and regex, the rebalance timeout,
    // a null assignor, and null classic metadata in tag 0.
    assert_eq!(value.as_deref(), Some(&b"\0\0\0\0\x02c\x02h\x01\x01\0\0\0\0\0\x01\0\x01\0"[..]));
}

proptest! {
    #[test]
    fn arbitrary_bytes_do_not_panic(
        kind in 0i16..17,
        version in 0i16..6,
        key in proptest::collection::vec(any::<u8>(), 0..60),
        value in proptest::collection::vec(any::<u8>(), 0..90),
    ) {
        let key = Bytes::from([&kind.to_be_bytes()[..], &key].concat());
        let value = Bytes::from([&version.to_be_bytes()[..], &value].concat());
        let _ = GroupRecord::decode(&key, Some(&value));
        let short = Bytes::from_static(b"\0\x02\0\x01g");
        let _ = GroupRecord::decode(&short, Some(&value));
        consumer_protocol::assigned_partitions(&value);
        let _ = consumer_protocol::subscribed_topics(&value);
    }

    #[test]
    fn truncated_value_is_an_error(len in 0usize..41) {
        let (key, value) = offset(Some(committed_offset())).encode();
        let value = value.expect("not a tombstone");
        prop_assume!(len < value.len());
        prop_assert!(GroupRecord::decode(&key, Some(&value.slice(..len))).is_err());
    }
}
