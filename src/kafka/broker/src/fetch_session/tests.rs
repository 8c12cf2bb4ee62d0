//! Tests for fetch sessions and their cache.

use super::*;
use bytes::Bytes;
use ottla_wire::{BrokerId, ErrorCode, Uuid, messages::FetchRequest};
use ottla_world::{Ids, Rng};

fn topic_partition(n: i32) -> TopicIdPartition {
    (Uuid::from_u128(7), n)
}

fn row(high_watermark: i64, records: &'static [u8]) -> PartitionData {
    PartitionData::default()
        .with_high_watermark(high_watermark)
        .with_log_start_offset(0)
        .with_preferred_read_replica(BrokerId(-1))
        .with_records(Some(Bytes::from_static(records)))
}

fn fetch_partition(n: i32, offset: i64) -> FetchPartition {
    FetchPartition::default().with_partition(n).with_fetch_offset(offset)
}

#[test]
fn requests_are_full_incremental_or_rejected() {
    let mut sessions = FetchSessions::new(10);
    let (id, _) = sessions.begin(&mut Rng::new(1), None, 1, Time::ZERO);
    sessions.advance(id);
    let table = [
        ("no session wanted", (0, -1), true, Ok(Kind::Sessionless)),
        ("closing a session", (id, -1), true, Ok(Kind::Sessionless)),
        ("a new session", (0, 0), true, Ok(Kind::Full)),
        ("replacing a session", (id, 0), true, Ok(Kind::Full)),
        ("a new session without topic IDs", (0, 0), false, Ok(Kind::Sessionless)),
        ("the next epoch", (id, 2), true, Ok(Kind::Incremental(id))),
        ("the next epoch without topic IDs", (id, 2), false, Err(ErrorCode::FetchSessionTopicIdError)),
        ("a repeated epoch", (id, 1), true, Err(ErrorCode::InvalidFetchSessionEpoch)),
        ("a skipped epoch", (id, 3), true, Err(ErrorCode::InvalidFetchSessionEpoch)),
        ("another session", (id ^ 1, 2), true, Err(ErrorCode::FetchSessionIdNotFound)),
    ];
    for (what, (session_id, epoch), by_id, expected) in table {
        let request = FetchRequest::default().with_session_id(session_id).with_session_epoch(epoch);
        assert_eq!(sessions.kind(&request, by_id), expected, "{what}");
    }
    assert_eq!([next_epoch(0), next_epoch(1), next_epoch(i32::MAX), next_epoch(-1)], [1, 2, 1, -1]);
}

#[test]
fn slots_go_to_followers_and_to_larger_sessions() {
    // Columns: the existing session (follower, size), seconds elapsed, the new session, and whether it gets the slot.
    let table = [
        ("a follower evicts a consumer", (None, 5), 1, (Some(2), 1), true),
        ("a consumer does not evict a follower", (Some(2), 5), 119, (None, 50), false),
        ("a session of equal size", (None, 5), 119, (None, 5), false),
        ("a larger session, too early", (None, 5), 119, (None, 6), false),
        ("a session unused for two minutes", (Some(2), 5), 121, (None, 1), true),
    ];
    for (what, (follower, size), secs, (newcomer, new_size), expected) in table {
        let (mut sessions, mut rng) = (FetchSessions::new(1), Rng::new(1));
        let (old, _) = sessions.begin(&mut rng, follower, size, Time::ZERO);
        let session = sessions.get_mut(old).unwrap();
        (0..i32::try_from(size).unwrap())
            .for_each(|n| session.update_partition(topic_partition(n), fetch_partition(n, 0), true));
        let (new, evicted) = sessions.begin(&mut rng, newcomer, new_size, Time::from_millis(secs * 1000));
        assert_eq!((new != NO_SESSION, evicted.is_some()), (expected, expected), "{what}");
        assert_eq!(sessions.get_mut(old).is_some(), !expected, "{what}");
    }
    // A larger session evicts an active one that is old enough.
    let (mut sessions, mut rng) = (FetchSessions::new(1), Rng::new(1));
    let (old, _) = sessions.begin(&mut rng, None, 1, Time::ZERO);
    sessions.get_mut(old).unwrap().last_fetch = Time::from_millis(130_000);
    assert_ne!(sessions.begin(&mut rng, None, 2, Time::from_millis(131_000)).0, NO_SESSION);
}

#[test]
fn only_changes_are_sent_and_unchanged_partitions_go_idle() {
    let mut session = Session::new(1, Some(2), Time::ZERO);
    (0..3).for_each(|n| session.update_partition(topic_partition(n), fetch_partition(n, 0), true));
    for n in 0..3 {
        assert!(session.has_changes(topic_partition(n), &row(0, b"")), "the offsets were never sent");
        session.mark_sent(topic_partition(n), &row(0, b""));
        assert!(!session.has_changes(topic_partition(n), &row(0, b"")));
        session.mark_idle(topic_partition(n), &row(0, b""));
    }
    assert!(session.read_active().is_empty());
    let error = row(-1, b"").with_error_code(3);
    for change in [row(1, b""), row(0, b"x"), error.clone(), row(0, b"").with_log_start_offset(1)] {
        assert!(session.has_changes(topic_partition(0), &change), "{change:?}");
    }
    // After an error, the offsets are sent again.
    session.mark_sent(topic_partition(0), &error);
    assert!(session.has_changes(topic_partition(0), &row(0, b"")));
    // A changed partition wakes only once and stays active.
    assert!(session.wake(topic_partition(1)) && !session.wake(topic_partition(1)) && !session.wake(topic_partition(9)));
    session.mark_idle(topic_partition(1), &row(5, b""));
    assert_eq!(session.read_active().len(), 1, "the partition has changed");
}

#[test]
fn partition_that_returned_records_is_read_last() {
    let mut session = Session::new(1, None, Time::ZERO);
    (0..3).for_each(|n| session.update_partition(topic_partition(n), fetch_partition(n, 0), true));
    session.mark_sent(topic_partition(0), &row(1, b"x"));
    let order: Vec<i32> = session.read_active().iter().map(|fetch| fetch.topic_partition.unwrap().1).collect();
    assert_eq!(order, [1, 2, 0]);
    session.remove_partition(topic_partition(2));
    session.update_partition(topic_partition(2), fetch_partition(2, 0), true);
    let order: Vec<i32> = session.read_active().iter().map(|fetch| fetch.topic_partition.unwrap().1).collect();
    assert_eq!(order, [1, 0, 2]);
    // A fetcher that rewinds is sent the offsets again.
    session.mark_sent(topic_partition(1), &row(1, b""));
    session.update_partition(topic_partition(1), fetch_partition(1, 4), true);
    assert!(!session.has_changes(topic_partition(1), &row(1, b"")));
    session.update_partition(topic_partition(1), fetch_partition(1, 2), true);
    assert!(session.has_changes(topic_partition(1), &row(1, b"")));
}

#[test]
fn detached_sessions_stay_active_and_are_not_woken() {
    let (mut sessions, mut rng) = (FetchSessions::new(10), Rng::new(1));
    let (id, _) = sessions.begin(&mut rng, Some(2), 1, Time::from_millis(7));
    let mut ids = Ids::default();
    let [first, second] = [ids.connection(), ids.connection()];
    sessions.attach(first, id);
    let session = sessions.get_mut(id).unwrap();
    session.update_partition(topic_partition(0), fetch_partition(0, 0), true);
    session.mark_sent(topic_partition(0), &row(0, b""));
    session.mark_idle(topic_partition(0), &row(0, b""));
    assert!(sessions.wake(topic_partition(1)).is_empty() && !sessions.is_woken(id));
    // When the connection closes, the follower counts as caught up at its last fetch.
    assert_eq!(sessions.detach(first), [(topic_partition(0), 2, Time::from_millis(7))]);
    assert_eq!(sessions.get_mut(id).unwrap().read_active().len(), 1);
    assert!(sessions.wake(topic_partition(0)).is_empty() && !sessions.is_woken(id));
    // The session resumes on another connection.
    sessions.attach(second, id);
    sessions.get_mut(id).unwrap().mark_idle(topic_partition(0), &row(0, b""));
    assert_eq!(sessions.wake(topic_partition(0)), [(2, Time::from_millis(7))]);
    assert!(sessions.is_woken(id));
    assert!(sessions.detach(first).is_empty());
}

#[test]
fn a_few_woken_partitions_are_read_without_the_other_active_ones() {
    let (mut sessions, mut rng) = (FetchSessions::new(10), Rng::new(1));
    let (id, _) = sessions.begin(&mut rng, Some(2), 4, Time::ZERO);
    sessions.attach(Ids::default().connection(), id);
    (0..4)
        .for_each(|n| sessions.get_mut(id).unwrap().update_partition(topic_partition(n), fetch_partition(n, 0), true));
    sessions.wake(topic_partition(2));
    let woken = sessions.get_mut(id).unwrap().read_few_woken().unwrap();
    assert_eq!(Vec::from_iter(woken.iter().map(|fetch| fetch.partition.partition)), [2]);
    assert!(!sessions.is_woken(id));

    (0..2).for_each(|n| drop(sessions.wake(topic_partition(n))));
    assert!(sessions.get_mut(id).unwrap().read_few_woken().is_none() && sessions.is_woken(id));
    assert_eq!(sessions.get_mut(id).unwrap().read_active().len(), 4);
    assert!(!sessions.is_woken(id));
}
