//! End-to-end tests of fetch sessions for followers and consumers.

mod common;

use common::Cluster;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid, decode_request, decode_response,
    messages::{
        FetchRequest, FetchResponse,
        fetch_request::{FetchPartition, FetchTopic, ForgottenTopic},
    },
};
use ottla_world::{Pid, TraceEvent};

/// Runs for `ms` milliseconds, and returns the partition counts of the fetch requests and responses between two brokers.
fn fetches(cluster: &mut Cluster, (follower, leader): (Pid, Pid), ms: u64) -> (Vec<usize>, Vec<usize>) {
    cluster.world.take_trace();
    cluster.run_ms(ms);
    let (mut requested, mut reported) = (Vec::new(), Vec::new());
    for event in cluster.world.take_trace() {
        match event {
            TraceEvent::Delivered { from, to, frame, .. } if (from, to) == (follower, leader) => {
                let Ok(request) = decode_request(&frame) else { continue };
                if let RequestKind::Fetch(fetch) = request.body {
                    requested.push(fetch.topics.iter().map(|t| t.partitions.len()).sum());
                }
            }
            TraceEvent::Delivered { from, to, frame, .. } if (from, to) == (leader, follower) => {
                if let Ok((_, ResponseKind::Fetch(fetch))) = decode_response(ottla_wire::ApiKey::Fetch, 17, &frame) {
                    assert_ne!(fetch.session_id, 0);
                    reported.push(fetch.responses.iter().map(|t| t.partitions.len()).sum());
                }
            }
            _ => {}
        }
    }
    (requested, reported)
}

#[test]
fn follower_fetches_include_only_changed_partitions() {
    let mut cluster = Cluster::start(1, 2, &[]);
    cluster.create("orders", 50, 2, &[]);
    let leader = cluster.leader("orders", 7);
    let pair = (cluster.pids[&(3 - leader)], cluster.pids[&leader]);
    cluster.run_ms(3000);
    let (requested, reported) = fetches(&mut cluster, pair, 3000);
    assert!(requested.len() >= 5, "{requested:?}");
    assert!(requested.iter().chain(&reported).all(|n| *n == 0), "{requested:?} {reported:?}");
    let row = cluster.produce(leader, "orders", 7, &["a"], -1);
    assert_eq!(ErrorCode::from_code(row.error_code), ErrorCode::None);
    assert_eq!(cluster.partition(3 - leader, "orders", 7).log_end_offset, 1);
    // The next response carries the new high watermark, and then the session is idle again.
    let (requested, reported) = fetches(&mut cluster, pair, 3000);
    assert_eq!((requested.iter().sum::<usize>(), reported.iter().sum::<usize>()), (0, 1));
    assert_eq!(cluster.partition(3 - leader, "orders", 7).high_watermark, 1);
}

#[test]
fn idle_follower_is_caught_up_as_of_its_last_fetch() {
    let settings = [("broker.session.timeout.ms", "600000"), ("replica.lag.time.max.ms", "10000")];
    let mut cluster = Cluster::start(1, 2, &settings);
    cluster.create("orders", 1, 2, &[]);
    let leader = cluster.leader("orders", 0);
    cluster.run_ms(60_000);
    let silent_since = cluster.world.now();
    cluster.signal(3 - leader, ottla_world::Signal::Stop);
    cluster.run_ms(8000);
    cluster.produce(leader, "orders", 0, &["a"], 1);
    assert_eq!(cluster.partition(leader, "orders", 0).isr.len(), 2);
    cluster.until("the broker is removed", 20_000, |c| c.partition(leader, "orders", 0).isr == [leader]);
    // The lag limit is ten seconds, checked every five.
    let lag_ms = cluster.world.now().millis_since(silent_since);
    assert!((9_400..=15_100).contains(&lag_ms), "{lag_ms}");
}

fn fetch_partition(n: i32, offset: i64) -> FetchPartition {
    FetchPartition::default().with_partition(n).with_fetch_offset(offset).with_partition_max_bytes(1 << 20)
}

/// Fetches as a consumer, without waiting.
fn fetch(
    cluster: &mut Cluster,
    (leader, topic): (i32, Uuid),
    (id, epoch): (i32, i32),
    (requested, forgotten): (Vec<FetchPartition>, Vec<i32>),
) -> FetchResponse {
    let forgotten = ForgottenTopic::default().with_topic_id(topic).with_partitions(forgotten);
    let request = FetchRequest::default()
        .with_max_wait_ms(0)
        .with_max_bytes(1 << 20)
        .with_session_id(id)
        .with_session_epoch(epoch)
        .with_topics(vec![FetchTopic::default().with_topic_id(topic).with_partitions(requested)])
        .with_forgotten_topics_data(vec![forgotten]);
    match cluster.call(leader, 17, &RequestKind::Fetch(request)) {
        ResponseKind::Fetch(response) => response,
        other => panic!("{other:?}"),
    }
}

fn rows(response: &FetchResponse) -> Vec<(i32, i16, i64)> {
    let rows = response.responses.iter().flat_map(|topic| &topic.partitions);
    rows.map(|row| (row.partition_index, row.error_code, row.high_watermark)).collect()
}

#[test]
fn consumer_fetch_session_lifecycle() {
    let mut cluster = Cluster::start(1, 1, &[]);
    let topic = cluster.create("orders", 3, 1, &[]);
    let at = (1, topic);
    let all_partitions = || (0..3).map(|n| fetch_partition(n, 0)).collect::<Vec<_>>();
    let first = fetch(&mut cluster, at, (0, 0), (all_partitions(), vec![]));
    assert_eq!(rows(&first), [(0, 0, 0), (1, 0, 0), (2, 0, 0)]);
    let id = first.session_id;
    assert_ne!(id, 0);
    assert_eq!(rows(&fetch(&mut cluster, at, (id, 1), (vec![], vec![]))), []);
    cluster.produce(1, "orders", 1, &["a"], -1);
    assert_eq!(rows(&fetch(&mut cluster, at, (id, 2), (vec![], vec![]))), [(1, 0, 1)]);
    // The fetch offset did not advance, so partition 1 returns its records again and moves to the end of the read order. An
    // unknown partition fails every time.
    let unknown = (vec![fetch_partition(9, 0)], vec![]);
    assert_eq!(rows(&fetch(&mut cluster, at, (id, 3), unknown)), [(1, 0, 1), (9, 3, -1)]);
    assert_eq!(rows(&fetch(&mut cluster, at, (id, 4), (vec![], vec![]))), [(9, 3, -1), (1, 0, 1)]);
    let moved_on = (vec![fetch_partition(1, 1)], vec![9]);
    assert_eq!(rows(&fetch(&mut cluster, at, (id, 5), moved_on)), []);
    // A stale epoch and an unknown session ID are both rejected.
    let old = fetch(&mut cluster, at, (id, 5), (vec![], vec![]));
    assert_eq!(ErrorCode::from_code(old.error_code), ErrorCode::InvalidFetchSessionEpoch);
    let other = fetch(&mut cluster, at, (id ^ 1, 6), (vec![], vec![]));
    assert_eq!(ErrorCode::from_code(other.error_code), ErrorCode::FetchSessionIdNotFound);
    // The session is still valid, and closes when its last partition is removed.
    cluster.produce(1, "orders", 2, &["b"], -1);
    assert_eq!(rows(&fetch(&mut cluster, at, (id, 6), (vec![], vec![0, 1]))), [(2, 0, 1)]);
    assert_eq!(fetch(&mut cluster, at, (id, 7), (vec![], vec![2])).session_id, 0);
    let closed = fetch(&mut cluster, at, (id, 8), (vec![], vec![]));
    assert_eq!(ErrorCode::from_code(closed.error_code), ErrorCode::FetchSessionIdNotFound);
}

#[test]
fn without_slots_there_are_no_sessions() {
    let mut cluster = Cluster::start(1, 1, &[("max.incremental.fetch.session.cache.slots", "0")]);
    let topic = cluster.create("orders", 1, 1, &[]);
    let response = fetch(&mut cluster, (1, topic), (0, 0), (vec![fetch_partition(0, 0)], vec![]));
    assert_eq!((response.session_id, rows(&response)), (0, vec![(0, 0, 0)]));
}
