//! Unit tests for acknowledgement batching and share sessions.

use super::{in_flight::batches, session::ShareSession, *};
use ottla_collections::OrderedMap;
use ottla_wire::Uuid;

fn record(offset: i64) -> ConsumerRecord {
    ConsumerRecord {
        topic: "jobs".into(),
        partition: 0,
        offset,
        leader_epoch: None,
        timestamp_ms: 0,
        timestamp_type: crate::RecordTimestampType::CreateTime,
        key: None,
        value: None,
        headers: Vec::new(),
        delivery_count: Some(1),
        source: crate::flow::FetchSource::default(),
    }
}

#[test]
fn acknowledgements_are_batched() {
    let jobs = TopicPartition::new("jobs", 0);
    let mut in_flight = InFlight::default();
    in_flight.on_fetch(&jobs, 1, [4].into_iter());
    in_flight.mark_delivered(&(0..=7).filter(|offset| *offset != 4).map(record).collect::<Vec<_>>());
    assert!(!in_flight.acknowledge(&jobs, 4, AcknowledgeType::Accept), "there is no such record");
    for offset in [0, 1, 2, 5] {
        assert!(in_flight.acknowledge(&jobs, offset, AcknowledgeType::Accept));
    }
    in_flight.acknowledge(&jobs, 6, AcknowledgeType::Renew);
    let acks = in_flight.take();
    assert_eq!((acks.len(), &acks[0].0, acks[0].1), (1, &jobs, 1));
    assert_eq!(batches(&acks[0].2), [(0, 2, vec![1]), (4, 6, vec![0, 1, 4])]);
    assert!(in_flight.has_unacknowledged(), "offsets 3 and 7 are unacknowledged");
    let renewed = in_flight.on_acknowledged(&jobs, &acks[0].2, true);
    assert_eq!(renewed, [record(6)], "a renewed record is returned again");
    in_flight.accept_all();
    assert_eq!(batches(&in_flight.take()[0].2), [(3, 3, vec![1]), (7, 7, vec![1])]);
}

#[test]
fn session_sends_only_changes() {
    let to_partitions = |entries: &[(i32, u128)]| -> OrderedMap<TopicPartition, Uuid> {
        entries.iter().map(|(index, id)| (TopicPartition::new("jobs", *index), Uuid::from_u128(*id))).collect()
    };
    let mut session = ShareSession::default();
    let send_request = |session: &mut ShareSession, entries: &[(i32, u128)]| {
        let (topics, forgotten) = session.fetch(to_partitions(entries));
        let requested = topics.iter().flat_map(|t| t.partitions.iter().map(|p| p.partition_index));
        (requested.collect::<Vec<_>>(), forgotten.iter().flat_map(|t| t.partitions.clone()).collect::<Vec<_>>())
    };
    assert_eq!(send_request(&mut session, &[(0, 7), (1, 7)]), (vec![0, 1], vec![]));
    assert_eq!(session.on_response(0), Ok(()));
    assert_eq!((session.epoch, send_request(&mut session, &[(0, 7), (1, 7)])), (1, (vec![], vec![])));
    session.unsent_acks.insert(TopicPartition::new("jobs", 1), [(5, 1)].into());
    assert_eq!(
        send_request(&mut session, &[(0, 7)]),
        (vec![1], vec![1]),
        "a removed partition's acknowledgements are still sent"
    );
    assert_eq!(send_request(&mut session, &[(0, 8)]), (vec![0], vec![0]), "the topic ID changed");
    assert!(session.on_response(ottla_wire::ErrorCode::ShareSessionNotFound.code()).is_err());
    assert_eq!((session.epoch, send_request(&mut session, &[(0, 8)])), (0, (vec![0], vec![])));
}
