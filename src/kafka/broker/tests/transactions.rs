//! Tests transactions with raw requests: isolation, commits, aborts and fencing (KIP-98, KIP-890).

mod common;

use common::{
    Cluster,
    producer::{TransactionalProducer, committed_offset, fetch_committed},
};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, group_id,
    messages::{
        ConsumerGroupHeartbeatRequest, OffsetCommitRequest, OffsetFetchRequest,
        offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic},
        offset_fetch_request::OffsetFetchRequestGroup,
    },
    str_bytes,
    streams::{self, StreamsApi, StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse},
    topic_name,
};
use ottla_world::{Fault, Signal};

/// Starts a cluster whose transaction and offsets topics are replicated to every broker.
fn cluster(brokers: i32) -> Cluster {
    let replicas = brokers.to_string();
    let settings = [
        ("transaction.state.log.num.partitions", "3"),
        ("transaction.state.log.replication.factor", replicas.as_str()),
        ("transaction.state.log.min.isr", "1"),
        ("offsets.topic.num.partitions", "1"),
        ("offsets.topic.replication.factor", replicas.as_str()),
    ];
    Cluster::start(1, brokers, &settings)
}

/// The last stable offset, high watermark and number of aborted transactions in a `read_committed` fetch of partition 0.
fn read_committed_summary(cluster: &mut Cluster, topic: &str) -> (i64, i64, usize) {
    let broker = cluster.leader(topic, 0);
    let data = fetch_committed(cluster, broker, topic, 0);
    assert_eq!(data.error_code, 0);
    (data.last_stable_offset, data.high_watermark, data.aborted_transactions.unwrap_or_default().len())
}

#[test]
fn a_transaction_is_stable_once_its_marker_is_written() {
    let mut cluster = cluster(1);
    cluster.create("payments", 1, 1, &[]);
    let mut producer = TransactionalProducer::begin(&mut cluster, "bank", 60_000);
    assert_eq!((producer.epoch, producer.sequence), (0, 0));
    assert_eq!(producer.send(&mut cluster, (1, 12), ("payments", 0), &["a", "b"]), Ok(0));
    assert_eq!(producer.send(&mut cluster, (1, 12), ("payments", 0), &["c"]), Ok(2));
    assert_eq!(read_committed_summary(&mut cluster, "payments"), (0, 3, 0));
    producer.end(&mut cluster, true).unwrap();
    assert_eq!(producer.epoch, 1);
    cluster.run_ms(50);
    assert_eq!(read_committed_summary(&mut cluster, "payments"), (4, 4, 0));
    // The next transaction is aborted.
    assert_eq!(producer.send(&mut cluster, (1, 12), ("payments", 0), &["d"]), Ok(4));
    producer.end(&mut cluster, false).unwrap();
    cluster.run_ms(50);
    assert_eq!(read_committed_summary(&mut cluster, "payments"), (6, 6, 1));
}

#[test]
fn a_new_producer_fences_the_old_one_and_aborts_its_transaction() {
    let mut cluster = cluster(1);
    cluster.create("payments", 1, 1, &[]);
    let mut old = TransactionalProducer::begin(&mut cluster, "bank", 60_000);
    old.send(&mut cluster, (1, 12), ("payments", 0), &["a"]).unwrap();
    let concurrent = TransactionalProducer::try_begin(&mut cluster, 1, "bank", 60_000).unwrap_err();
    assert_eq!(concurrent, ErrorCode::ConcurrentTransactions);
    let mut new = TransactionalProducer::begin(&mut cluster, "bank", 60_000);
    assert_eq!((new.id, new.epoch), (old.id, 2));
    assert_eq!(read_committed_summary(&mut cluster, "payments"), (2, 2, 1));
    assert_eq!(old.send(&mut cluster, (1, 12), ("payments", 0), &["b"]), Err(ErrorCode::InvalidProducerEpoch));
    assert_eq!(old.end(&mut cluster, true), Err(ErrorCode::ProducerFenced));
    assert_eq!(new.send(&mut cluster, (1, 12), ("payments", 0), &["c"]), Ok(2));
    new.end(&mut cluster, true).unwrap();
}

#[test]
fn a_transaction_that_takes_too_long_is_aborted() {
    let mut cluster = cluster(1);
    cluster.create("payments", 1, 1, &[]);
    let mut producer = TransactionalProducer::begin(&mut cluster, "bank", 5000);
    producer.send(&mut cluster, (1, 12), ("payments", 0), &["a"]).unwrap();
    cluster.run_ms(4000);
    assert_eq!(read_committed_summary(&mut cluster, "payments").0, 0);
    cluster.run_ms(12_000);
    assert_eq!(read_committed_summary(&mut cluster, "payments"), (2, 2, 1));
    // The producer can no longer commit, but it can repeat the abort and continue in the next epoch.
    assert_eq!(producer.end(&mut cluster, true), Err(ErrorCode::InvalidTxnState));
    producer.end(&mut cluster, false).unwrap();
    assert_eq!(producer.epoch, 1);
    producer.send(&mut cluster, (1, 12), ("payments", 0), &["b"]).unwrap();
    let result = TransactionalProducer::try_begin(&mut cluster, 1, "bank", 900_001).unwrap_err();
    assert_eq!(result, ErrorCode::InvalidTransactionTimeout);
}

#[test]
fn transaction_survives_coordinator_failover() {
    let mut cluster = cluster(3);
    cluster.create("payments", 1, 3, &[]);
    let mut producer = TransactionalProducer::begin(&mut cluster, "bank", 60_000);
    let before = producer.coordinator;
    let leader = cluster.leader("payments", 0);
    producer.send(&mut cluster, (leader, 12), ("payments", 0), &["a"]).unwrap();
    cluster.signal(before, Signal::Kill);
    cluster.run_ms(15_000);
    let survivor = (1..=3).find(|id| *id != before).unwrap();
    let view = cluster.view(survivor).unwrap();
    let partition = view
        .metadata
        .topic("__transaction_state")
        .unwrap()
        .partitions
        .iter()
        .find(|(index, _)| ottla_wire::java::partition_for("bank", 3) == **index);
    producer.coordinator = partition.unwrap().1.leader;
    assert_ne!(producer.coordinator, before);
    producer.end(&mut cluster, true).unwrap();
    cluster.run_ms(500);
    let leader = view.metadata.partition("payments", 0).unwrap().leader;
    let data = fetch_committed(&mut cluster, leader, "payments", 0);
    assert_eq!((data.last_stable_offset, data.high_watermark), (2, 2));
}

#[test]
fn offsets_commit_with_their_transaction() {
    let mut cluster = cluster(1);
    cluster.create("orders", 1, 1, &[]);
    let at = ("shop", "orders");
    let mut producer = TransactionalProducer::begin(&mut cluster, "bank", 60_000);
    // FindCoordinator would normally create this topic.
    cluster.create("__consumer_offsets", 1, 1, &[("cleanup.policy", "compact")]);
    producer.commit_offset(&mut cluster, (1, 5), at, 3).unwrap();
    assert_eq!(committed_offset(&mut cluster, 1, at, false), Ok(-1));
    assert_eq!(committed_offset(&mut cluster, 1, at, true), Err(ErrorCode::UnstableOffsetCommit));
    // After a restart, the open transaction is restored from the log.
    cluster.signal(1, Signal::Terminate);
    cluster.run_ms(3000);
    cluster.start_node(1);
    cluster.run_ms(8000);
    assert_eq!(committed_offset(&mut cluster, 1, at, true), Err(ErrorCode::UnstableOffsetCommit));
    producer.end(&mut cluster, true).unwrap();
    cluster.run_ms(50);
    assert_eq!(committed_offset(&mut cluster, 1, at, true), Ok(3));
    producer.commit_offset(&mut cluster, (1, 5), at, 9).unwrap();
    producer.end(&mut cluster, false).unwrap();
    cluster.run_ms(50);
    assert_eq!(committed_offset(&mut cluster, 1, at, true), Ok(3));
    // Older producers must add the partition themselves, or the commit is rejected.
    let result = producer.commit_offset(&mut cluster, (1, 3), at, 4);
    assert_eq!(result, Err(ErrorCode::InvalidTxnState));
}

/// A cluster whose group coordinator cannot replicate its writes, and that coordinator's broker ID.
fn isolated_coordinator() -> (Cluster, i32) {
    let mut cluster = cluster(2);
    cluster.create("orders", 1, 1, &[]);
    cluster.create("__consumer_offsets", 1, 2, &[("cleanup.policy", "compact")]);
    let leader = cluster.leader("__consumer_offsets", 0);
    let (from, to) = (cluster.host(3 - leader), cluster.host(leader));
    cluster.world.cause(&Fault::CutLink { from, to });
    (cluster, leader)
}

#[test]
fn stable_offset_fetch_waits_for_replication() {
    let (mut cluster, leader) = isolated_coordinator();
    let partition = OffsetCommitRequestPartition::default().with_committed_offset(3);
    let topic = OffsetCommitRequestTopic::default().with_name(topic_name("orders")).with_partitions(vec![partition]);
    let commit = OffsetCommitRequest::default()
        .with_group_id(group_id("shop"))
        .with_generation_id_or_member_epoch(-1)
        .with_topics(vec![topic]);
    let ResponseKind::OffsetCommit(response) = cluster.call(leader, 8, &RequestKind::OffsetCommit(commit)) else {
        panic!("unexpected response")
    };
    let unavailable = ErrorCode::CoordinatorNotAvailable.code();
    assert_eq!(response.topics[0].partitions[0].error_code, unavailable);
    let group = OffsetFetchRequestGroup::default().with_group_id(group_id("shop")).with_topics(None);
    let fetch = OffsetFetchRequest::default().with_groups(vec![group]).with_require_stable(true);
    let ResponseKind::OffsetFetch(response) = cluster.call(leader, 8, &RequestKind::OffsetFetch(fetch)) else {
        panic!("unexpected response")
    };
    assert_eq!((response.groups[0].error_code, response.groups[0].topics.len()), (unavailable, 0));
}

#[test]
fn heartbeat_does_not_return_an_uncommitted_epoch() {
    let (mut cluster, leader) = isolated_coordinator();
    let heartbeat = ConsumerGroupHeartbeatRequest::default()
        .with_group_id(group_id("shop"))
        .with_member_id(str_bytes("till"))
        .with_rebalance_timeout_ms(60_000)
        .with_subscribed_topic_names(Some(vec![topic_name("orders")]))
        .with_topic_partitions(Some(Vec::new()));
    // The second heartbeat writes nothing, because the first already added the member.
    for _ in 0..2 {
        let body = RequestKind::ConsumerGroupHeartbeat(heartbeat.clone());
        let ResponseKind::ConsumerGroupHeartbeat(response) = cluster.call(leader, 1, &body) else {
            panic!("unexpected response")
        };
        assert_eq!(response.error_code, ErrorCode::CoordinatorNotAvailable.code());
    }
}

#[test]
fn streams_heartbeat_does_not_return_an_uncommitted_epoch() {
    let (mut cluster, leader) = isolated_coordinator();
    let join = StreamsGroupHeartbeatRequest {
        group_id: "shop".into(),
        member_id: "till".into(),
        topology: Some(streams::Topology::default()),
        active_tasks: Some(Vec::new()),
        standby_tasks: Some(Vec::new()),
        warmup_tasks: Some(Vec::new()),
        ..Default::default()
    };
    let frame = streams::encode_request(1, None, &join.into()).unwrap();
    let unavailable = StreamsGroupHeartbeatResponse::error(ErrorCode::CoordinatorNotAvailable, None);
    // The first heartbeat adds the member, the second follows the initial delay, and the third writes nothing.
    for _ in 0..3 {
        let response = cluster.send_frame(leader, frame.clone()).unwrap();
        assert_eq!(streams::decode_response(StreamsApi::Heartbeat, &response), Ok((1, unavailable.clone().into())));
    }
}

/// Starts two brokers, with the transaction coordinator and the topic `near` on broker 1 and the topic `far` on broker 2.
fn two_broker_cluster(setting: (&str, &str)) -> Cluster {
    let settings = [("transaction.state.log.num.partitions", "1"), setting];
    let mut cluster = Cluster::start(1, 2, &settings);
    for (topic, broker) in [("__transaction_state", 1), ("near", 1), ("far", 2)] {
        cluster.create_at(topic, &[broker]);
    }
    cluster
}

#[test]
fn produce_retries_while_the_previous_transaction_completes() {
    let (max, pause) = ("add.partitions.to.txn.retry.backoff.max.ms", "add.partitions.to.txn.retry.backoff.ms");
    for (name, value, waits_ms) in [(max, "100", 100..130), (max, "1000", 1000..1030), (pause, "300", 300..310)] {
        let mut cluster = two_broker_cluster((name, value));
        let mut producer = TransactionalProducer::begin(&mut cluster, "bank", 60_000);
        for (topic, broker) in [("near", 1), ("far", 2)] {
            producer.sequence = 0;
            producer.send(&mut cluster, (broker, 12), (topic, 0), &["a"]).unwrap();
        }
        // Pause broker 2, so that its marker cannot be written.
        cluster.signal(2, Signal::Stop);
        producer.end(&mut cluster, true).unwrap();
        let from = cluster.world.now();
        let result = producer.send(&mut cluster, (1, 12), ("near", 0), &["b"]);
        assert_eq!(result, Err(ErrorCode::ConcurrentTransactions));
        let waited_ms = cluster.world.now().millis_since(from);
        assert!(waits_ms.contains(&waited_ms), "{name}={value}: {waited_ms} ms");
    }
}

#[test]
fn verification_rejects_partitions_that_were_not_added() {
    for (verifies, outcome) in [("true", Err(ErrorCode::TransactionAbortable)), ("false", Ok(0))] {
        let mut cluster = two_broker_cluster(("transaction.partition.verification.enable", verifies));
        let mut producer = TransactionalProducer::begin(&mut cluster, "bank", 60_000);
        assert_eq!(producer.send(&mut cluster, (1, 11), ("near", 0), &["a"]), outcome, "{verifies}");
    }
}
