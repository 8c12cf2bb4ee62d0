//! Tests for acquiring, acknowledging and releasing records in a share partition.

use super::*;
use crate::{
    BrokerConfig,
    share::{ShareConfig, state::UNKNOWN},
};
use ottla_controller::{MetadataImage, MetadataRecord, record::Config};
use ottla_wire::{ErrorCode, config::group_config};
use std::collections::BTreeMap;

const LIMITS: DeliveryLimits = DeliveryLimits { lock_ms: 30_000, deliveries: 5, in_flight: 2000, may_renew: true };

fn params(member: &str, records: i64) -> AcquireParams {
    let lock = AcquisitionLock { member: member.into(), until: Time::ZERO.plus_millis(30_000) };
    AcquireParams { lock, records, exact: false, batch_size: 500 }
}

fn fetched(offset: i64, batches: &[(i64, i64)]) -> Fetched {
    Fetched { offset, batches: batches.to_vec() }
}

fn partition(start: i64) -> SharePartition {
    SharePartition::load(0, &ShareState::default(), start)
}

/// Acquires records from the next fetch offset. Returns the first offset, last offset and delivery count of each range.
fn acquire_next(p: &mut SharePartition, member: &str, records: i64, batches: &[(i64, i64)]) -> Vec<(i64, i64, i16)> {
    let offset = p.next_fetch_offset();
    let acquired = p.acquire(&params(member, records), &LIMITS, &fetched(offset, batches));
    acquired.into_iter().map(|a| (a.first, a.last, a.deliveries)).collect()
}

fn ack(
    p: &mut SharePartition,
    member: &str,
    first: i64,
    last: i64,
    types: &[i8],
) -> Result<Vec<StateBatch>, ErrorCode> {
    let acks = Acknowledgement { first, last, types: types.to_vec() };
    let changed = p.acknowledge(member, &[acks], (&LIMITS, Time::ZERO, 1)).map_err(|err| err.error)?;
    p.complete_write(1, true, Time::ZERO, &LIMITS);
    Ok(changed)
}

/// Formats each run's offsets, state and delivery count.
fn format_runs(p: &SharePartition) -> String {
    let run = |(first, run): (i64, &Run)| {
        let state = match &run.state {
            RecordState::Available => "available".to_owned(),
            RecordState::Acquired(lock) => lock.member.to_string(),
            RecordState::Changing { .. } => "changing".to_owned(),
            RecordState::Acknowledged => "acknowledged".to_owned(),
            RecordState::Archived => "archived".to_owned(),
        };
        format!("{first}-{} {state} {}", run.last, run.deliveries)
    };
    let (start, next, runs) = p.view();
    format!("{start}..{next}: {}", runs.map(run).collect::<Vec<_>>().join(", "))
}

#[test]
fn members_share_a_partition() {
    let mut p = partition(0);
    assert_eq!(acquire_next(&mut p, "a", 3, &[(0, 3), (4, 9)]), [(0, 3, 1)], "the whole batch is acquired");
    assert_eq!(acquire_next(&mut p, "b", 3, &[(4, 9)]), [(4, 9, 1)]);
    ack(&mut p, "b", 4, 9, &[1]).unwrap();
    assert_eq!(format_runs(&p), "0..10: 0-3 a 1, 4-9 acknowledged 1");
    assert_eq!(p.change(vec![]).complete, 6);
    ack(&mut p, "a", 0, 3, &[1, 2, 3, 1]).unwrap();
    assert_eq!(format_runs(&p), "1..10: 1-1 available 1, 2-2 archived 1, 3-3 acknowledged 1, 4-9 acknowledged 1");
    assert_eq!(acquire_next(&mut p, "b", 3, &[(0, 3), (4, 9)]), [(1, 1, 2)]);
    ack(&mut p, "b", 1, 1, &[1]).unwrap();
    assert_eq!(format_runs(&p), "10..10: ");
}

#[test]
fn only_the_lock_holder_can_acknowledge() {
    let mut p = partition(0);
    acquire_next(&mut p, "a", 4, &[(0, 3)]);
    let before = format_runs(&p);
    assert_eq!(ack(&mut p, "b", 0, 3, &[1]), Err(ErrorCode::InvalidRecordState));
    assert_eq!(ack(&mut p, "a", 0, 4, &[1]), Err(ErrorCode::InvalidRequest));
    assert_eq!(ack(&mut p, "a", 7, 8, &[1]), Err(ErrorCode::InvalidRequest));
    assert_eq!(ack(&mut p, "a", 0, 3, &[9]), Err(ErrorCode::InvalidRequest));
    let twice = [(0, 3), (2, 2)].map(|(first, last)| Acknowledgement { first, last, types: vec![1] });
    assert!(p.acknowledge("a", &twice, (&LIMITS, Time::ZERO, 1)).is_err());
    assert_eq!(format_runs(&p), before, "an invalid request changes nothing");
    ack(&mut p, "a", 0, 1, &[1]).unwrap();
    assert_eq!(ack(&mut p, "a", 0, 1, &[1]), Ok(vec![]), "completed records are ignored");
}

#[test]
fn record_is_archived_after_five_lock_timeouts() {
    let mut p = partition(0);
    let expiry = Time::ZERO.plus_millis(30_000);
    for deliveries in 1..=5 {
        assert_eq!(acquire_next(&mut p, "a", 10, &[(0, 0)]), [(0, 0, deliveries)]);
        assert_eq!(p.next_deadline(), Some(expiry));
        assert_eq!(
            p.expire(expiry, &LIMITS)[0].delivery_state,
            if deliveries < 5 { DeliveryState::Available } else { DeliveryState::Archived }
        );
    }
    assert_eq!(acquire_next(&mut p, "a", 10, &[(0, 0)]), []);
    p.complete_write(7, true, expiry, &LIMITS);
    assert_eq!(format_runs(&p), "1..1: ");
}

#[test]
fn redelivered_batches_shrink() {
    let mut p = partition(0);
    let mut sizes = Vec::new();
    for _ in 0..6 {
        let acquired = acquire_next(&mut p, "a", 100, &[(0, 15)]);
        sizes.push((acquired[0].0, acquired.iter().map(|(first, last, _)| last - first + 1).sum::<i64>()));
        for (first, last, _) in acquired {
            ack(&mut p, "a", first, last, &[2]).unwrap();
        }
    }
    // Three deliveries of the whole batch, then half of it, then single records.
    assert_eq!(sizes, [(0, 16), (0, 16), (0, 16), (0, 8), (0, 1), (1, 1)]);
}

#[test]
fn a_write_that_fails_leaves_the_record_with_its_member() {
    let mut p = partition(0);
    acquire_next(&mut p, "a", 4, &[(0, 3)]);
    let acks = Acknowledgement { first: 0, last: 3, types: vec![1] };
    p.acknowledge("a", &[acks], (&LIMITS, Time::ZERO, 1)).unwrap();
    assert_eq!((format_runs(&p).as_str(), p.change(vec![]).complete), ("0..4: 0-3 changing 1", 4));
    p.complete_write(1, false, Time::ZERO, &LIMITS);
    assert_eq!(format_runs(&p), "0..4: 0-3 a 1");
    assert_eq!(p.release("a", &LIMITS, 2).len(), 1);
    p.complete_write(2, false, Time::ZERO.plus_millis(30_000), &LIMITS);
    assert_eq!(format_runs(&p), "0..4: 0-3 available 1");
}

#[test]
fn exact_mode_respects_the_record_limit() {
    let mut p = partition(0);
    let exact = AcquireParams { exact: true, ..params("a", 2) };
    assert_eq!(p.acquire(&exact, &LIMITS, &fetched(0, &[(0, 9)])), [Acquired { first: 0, last: 1, deliveries: 1 }]);
    assert_eq!(format_runs(&p), "0..10: 0-1 a 1, 2-9 available 0");
    assert_eq!(p.acquire(&exact, &LIMITS, &fetched(2, &[(0, 9)])), [Acquired { first: 2, last: 3, deliveries: 1 }]);
}

#[test]
fn in_flight_limit_is_enforced() {
    let limits = DeliveryLimits { in_flight: 4, ..LIMITS };
    let mut p = partition(0);
    assert_eq!(p.acquire(&params("a", 9), &limits, &fetched(0, &[(0, 1), (2, 3), (4, 5)])).len(), 1);
    assert!(!p.can_acquire(&limits));
    ack(&mut p, "a", 1, 1, &[2]).unwrap();
    assert!(p.can_acquire(&limits));
    let again = p.acquire(&params("b", 9), &limits, &fetched(1, &[(0, 1), (2, 3), (4, 5)]));
    assert_eq!(again, [Acquired { first: 1, last: 1, deliveries: 2 }]);
}

#[test]
fn persisted_state_is_restored_after_a_failover() {
    let batch = |first, last, delivery_state, deliveries| StateBatch { first, last, delivery_state, deliveries };
    let batches = vec![
        batch(3, 4, DeliveryState::Acknowledged, 1),
        batch(7, 9, DeliveryState::Available, 2),
        batch(10, 10, DeliveryState::Archived, 5),
    ];
    let state = ShareState { start_offset: 2, batches, ..ShareState::default() };
    let mut p = SharePartition::load(3, &state, state.start_offset);
    assert_eq!(
        format_runs(&p),
        "2..11: 2-2 available 0, 3-4 acknowledged 1, 5-6 available 0, 7-9 available 2, 10-10 archived 5"
    );
    p.advance_to_log_start(8);
    assert_eq!(format_runs(&p), "8..11: 8-9 available 2, 10-10 archived 5");
    p.advance_to_log_start(20);
    assert_eq!(format_runs(&p), "20..20: ");
    assert_eq!(ShareState::default().start_offset, UNKNOWN);
}

/// The limits that result from one group or broker setting.
fn limits_with(name: &str, value: &str) -> DeliveryLimits {
    let mut image = MetadataImage::default();
    let mut settings = BTreeMap::new();
    if group_config(name).is_some() {
        let (resource_name, name) = ("shoppers".to_owned(), name.to_owned());
        let change = Config { resource_type: 32, resource_name, name, value: Some(value.to_owned()) };
        image.replay(1, &MetadataRecord::Config(change));
    } else if !name.is_empty() {
        settings.insert(name.to_owned(), value.to_owned());
    }
    let broker = BrokerConfig {
        version: ottla_wire::KafkaVersion::default(),
        node_id: 1,
        port: 9092,
        cluster_id: "c".into(),
        voters: Vec::new(),
        log_dir: "node-1".into(),
        settings,
    };
    ShareConfig { image: &image, broker: &broker, group: "shoppers" }.limits()
}

/// The duration of a renewed lock in milliseconds, or 0 if renewal is rejected.
fn renewed_lock_ms(limits: &DeliveryLimits) -> i64 {
    let mut p = partition(0);
    acquire_next(&mut p, "a", 1, &[(0, 0)]);
    let acks = Acknowledgement { first: 0, last: 0, types: vec![4] };
    let renewed = p.acknowledge("a", &[acks], (limits, Time::ZERO, 1));
    renewed.map_or(0, |_| p.next_deadline().map_or(0, |at| at.as_millis() as i64))
}

/// The number of deliveries of a record that is always released.
fn delivery_count(limits: &DeliveryLimits) -> i64 {
    let mut p = partition(0);
    let times = (0..20).take_while(|write| {
        let was_delivered = !acquire_next(&mut p, "a", 1, &[(0, 0)]).is_empty();
        p.release("a", limits, *write);
        p.complete_write(*write, true, Time::ZERO, limits);
        was_delivered
    });
    times.count() as i64
}

/// The number of in-flight records at which acquisition stops.
fn in_flight(limits: &DeliveryLimits) -> i64 {
    let mut p = partition(0);
    while p.can_acquire(limits) {
        let next = p.next_fetch_offset();
        p.acquire(&params("a", 100), limits, &fetched(next, &[(next, next + 99)]));
    }
    p.next_fetch_offset()
}

#[test]
fn each_setting_has_its_effect() {
    type Measure = fn(&DeliveryLimits) -> i64;
    let rows: [(&str, &str, Measure, i64, i64); 7] = [
        ("share.record.lock.duration.ms", "20000", renewed_lock_ms, 30_000, 20_000),
        ("group.share.record.lock.duration.ms", "20000", renewed_lock_ms, 30_000, 20_000),
        ("share.renew.acknowledge.enable", "false", renewed_lock_ms, 30_000, 0),
        ("share.delivery.count.limit", "3", delivery_count, 5, 3),
        ("group.share.delivery.count.limit", "3", delivery_count, 5, 3),
        ("share.partition.max.record.locks", "500", in_flight, 2000, 500),
        ("group.share.partition.max.record.locks", "500", in_flight, 2000, 500),
    ];
    let found =
        rows.map(|(name, value, measure, ..)| (measure(&limits_with("", "")), measure(&limits_with(name, value))));
    assert_eq!(found, rows.map(|(.., usual, other)| (usual, other)));
}
