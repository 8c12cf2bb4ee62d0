//! A view for tests: three brokers, one controller quorum, a topic, a consumer.

use super::cluster::ClusterSnapshot;
use ottla_view::{
    BrokerCard, ClientCard, ClientKind, ControllerCard, DocumentRow, GroupMemberRow, GroupRow, HostFaults,
    InFlightFrame, IndexRow, LabView, LinkRow, NodeState, OffsetHistory, OffsetsAt, OrderLedgerCard, OrderLedgerRow,
    PartitionRow, PositionRow, RecordCell, ReplicaStrip, SearchCard, TopicRow,
};

/// The sample view.
pub(crate) fn view() -> LabView {
    LabView {
        now_us: 5_000_000,
        wall_ms: 1_772_355_612_345,
        brokers: (1..=3).map(broker).collect(),
        controllers: (11..=13).map(controller).collect(),
        topics: vec![topic("__consumer_offsets", true), topic("orders", false)],
        clients: vec![ClientCard {
            is_suspended: false,
            pid: 40,
            command: "kafka-console-consumer.sh --topic orders".into(),
            words: ["kafka-console-consumer.sh", "--topic", "orders"].map(str::to_owned).to_vec(),
            kind: ClientKind::Consumer,
            terminal: Some(1),
            group: Some("billing".into()),
            connected_to: vec![1],
            positions: vec![PositionRow {
                topic: "orders".into(),
                partition: 0,
                position: Some(2),
                committed: Some(2),
                end: Some(2),
                fetches_from: Some(1),
            }],
            member: None,
            producer: None,
            records: 2,
            produced: 0,
            writes: Vec::new(),
            reads: vec!["orders".into()],
            reads_committed: false,
            refused: None,
        }],
        groups: vec![group()],
        flights: vec![InFlightFrame {
            from: 2,
            to: 1,
            api: "Fetch".into(),
            is_response: false,
            sent_us: 4_999_900,
            arrives_us: 5_000_100,
        }],
        links: vec![LinkRow { from: 1, to: 3, cut: true, extra_ms: 0, lossy_percent: 0 }],
        book: Some(order_ledger()),
        search: Some(search()),
        ..LabView::default()
    }
}

fn group() -> GroupRow {
    GroupRow {
        id: "billing".into(),
        kind: "classic".into(),
        state: "Stable".into(),
        generation: 1,
        assignment_epoch: None,
        coordinator: 2,
        members: vec![GroupMemberRow {
            client: "console-consumer".into(),
            assigned: vec!["orders-0".into()],
            ..GroupMemberRow::default()
        }],
        committed: vec![("orders".into(), 0, 2)],
        holds: Vec::new(),
        generations: Vec::new(),
        past: vec![OffsetHistory {
            topic: "orders".into(),
            partition: 0,
            points: vec![(4_000_000, OffsetsAt { end: 2, position: Some(2), committed: Some(0) })],
        }],
        shared: Vec::new(),
    }
}

/// The sample view, split into its parts.
pub(crate) fn snapshot() -> ClusterSnapshot {
    let mut snapshot = ClusterSnapshot::default();
    snapshot.update(view());
    snapshot
}

fn broker(id: i32) -> BrokerCard {
    let cell = |offset| RecordCell { offset, value: Some(format!("v{offset}")), ..RecordCell::default() };
    let replica = ReplicaStrip {
        topic: "orders".into(),
        partition: 0,
        is_leader: id == 1,
        in_sync: true,
        leader_epoch: 0,
        log_start_offset: 0,
        high_watermark: 2,
        log_end_offset: 3,
        cells: (0..3).map(cell).collect(),
        ..ReplicaStrip::default()
    };
    let port = 9_091 + u16::try_from(id).unwrap();
    BrokerCard {
        id,
        port,
        pid: Some(1),
        state: NodeState::Running,
        faults: HostFaults::default(),
        unfenced: true,
        replicas: vec![replica],
        rack: None,
        disk_bytes: 0,
        is_cordoned: false,
        is_unregistered: false,
    }
}

fn controller(id: i32) -> ControllerCard {
    ControllerCard {
        id,
        port: 9_181 + u16::try_from(id).unwrap(),
        pid: Some(1),
        state: NodeState::Running,
        faults: HostFaults::default(),
        role: if id == 11 { "Leader" } else { "Follower" }.into(),
        epoch: 1,
        log_end_offset: 20,
        high_watermark: 20,
        voted_for: Some(11),
        followers: Vec::new(),
    }
}

fn topic(name: &str, internal: bool) -> TopicRow {
    let partition = PartitionRow {
        partition: 0,
        leader: Some(1),
        leader_epoch: 0,
        replicas: vec![1, 2, 3],
        isr: vec![1, 2, 3],
        elr: vec![],
    };
    TopicRow { name: name.into(), internal, partitions: vec![partition] }
}

fn order_ledger() -> OrderLedgerCard {
    OrderLedgerCard {
        pid: 50,
        port: 7000,
        entries: vec![OrderLedgerRow {
            number: 2,
            order: "1".into(),
            customer: "ada".into(),
            amount: 30,
            record: "orders-0@0".into(),
            time: 2,
        }],
        entry_count: 2,
        orders: 1,
        repeated: 1,
        ignored: 0,
    }
}

fn search() -> SearchCard {
    SearchCard {
        pid: 51,
        port: 9200,
        indices: vec![IndexRow {
            name: "posts".into(),
            documents: 2,
            repeated: 1,
            newest: vec![DocumentRow { id: "a".into(), text: "{}".into(), version: 1, times: 2 }],
        }],
    }
}
