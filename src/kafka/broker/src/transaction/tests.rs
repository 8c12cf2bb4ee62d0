//! Tests for the transaction coordinator's state transitions and record format.

use super::{
    DecisionContext, InitOutcome, MarkerDestination, MarkerResult, Step, TransactionCoordinator, record,
    state::{LAST_EPOCH, Metadata, Producer, TransactionState, TransactionVersion},
};
use crate::BrokerConfig;
use ottla_wire::{
    ErrorCode, TopicPartition,
    schema::{CoordinatorLog, coordinator_value},
};
use ottla_world::Time;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

const NOW: Time = Time::from_millis(1000);

struct Fixture {
    coordinator: TransactionCoordinator,
    producer_ids: Range<i64>,
    wall_ms: i64,
}

impl Fixture {
    /// Creates a coordinator with a single partition, so that it coordinates every transactional ID.
    fn new() -> Fixture {
        let settings = BTreeMap::from([("transaction.state.log.num.partitions".to_owned(), "1".to_owned())]);
        let (cluster_id, log_dir) = ("MkU3OEVBNTcwNTJENDM2Qk".to_owned(), "node-1".to_owned());
        let version = ottla_wire::KafkaVersion::default();
        let config =
            BrokerConfig { version, node_id: 1, port: 9092, cluster_id, voters: Vec::new(), log_dir, settings };
        let mut coordinator = TransactionCoordinator::new(&config);
        coordinator.load(0, 7);
        coordinator.finish_loading(0, NOW);
        Fixture { coordinator, producer_ids: 1000..2000, wall_ms: 5000 }
    }

    /// A coordinator in which the transactional ID `bank` has this state and epoch.
    fn with(state: TransactionState, epoch: i16) -> Fixture {
        let mut fixture = Fixture::new();
        let (start_ms, partitions) = match state {
            TransactionState::Ongoing => (4000, BTreeSet::from([TopicPartition::new("payments", 0)])),
            _ => (-1, BTreeSet::new()),
        };
        let known = Metadata::new(1, 60_000, 4000);
        let known = Metadata { producer: Producer { id: 1, epoch }, state, start_ms, partitions, ..known };
        fixture.coordinator.replay(0, "bank", Some(known));
        fixture.coordinator.finish_loading(0, NOW);
        fixture
    }

    fn run<T>(&mut self, run: impl FnOnce(&mut TransactionCoordinator, &mut DecisionContext<'_>) -> T) -> T {
        let version = TransactionVersion::V2;
        let mut context = DecisionContext { wall_ms: self.wall_ms, version, producer_ids: &mut self.producer_ids };
        run(&mut self.coordinator, &mut context)
    }

    /// Sends EndTxn for `bank`, and returns the new state if it changes.
    fn end(
        &mut self,
        epoch: i16,
        commit: bool,
        version: TransactionVersion,
    ) -> Result<Option<TransactionState>, ErrorCode> {
        let producer = Producer { id: 1, epoch };
        match self.run(|coordinator, context| coordinator.end(context, "bank", producer, commit, version))? {
            Step::Unchanged(_) => Ok(None),
            Step::Write(write) => Ok(write.next.map(|next| next.state)),
        }
    }

    /// Sends InitProducerId for `bank` and commits the record immediately.
    fn begin(&mut self, expected: Option<Producer>) -> Result<Producer, ErrorCode> {
        match self.run(|coordinator, context| coordinator.init_producer(context, "bank", 60_000, expected))? {
            InitOutcome::Write(write) => self.coordinator.complete_write(write, Ok(()), NOW),
            InitOutcome::AbortFirst(write) => {
                self.coordinator.complete_write(write, Ok(()), NOW).unwrap();
                Err(ErrorCode::ConcurrentTransactions)
            }
        }
    }
}

#[test]
fn end_txn_outcome_is_decided_once() {
    use ErrorCode::{InvalidTxnState as Invalid, ProducerFenced as Fenced};
    use TransactionState::{CompleteAbort, CompleteCommit, Empty, Ongoing, PrepareAbort, PrepareCommit};
    let abort = Ok(Some(PrepareAbort));
    // Columns: state, retried abort, new abort, retried commit, new commit. A retry is one epoch behind.
    let table = [
        (Empty, Err(Fenced), abort, Err(Fenced), Err(Invalid)),
        (Ongoing, Err(Fenced), abort, Err(Fenced), Ok(Some(PrepareCommit))),
        (CompleteAbort, Ok(None), abort, Err(Invalid), Err(Invalid)),
        (CompleteCommit, Err(Invalid), abort, Ok(None), Err(Invalid)),
    ];
    for (state, abort_again, abort_now, commit_again, commit_now) in table {
        let cells = [(4, false, abort_again), (5, false, abort_now), (4, true, commit_again), (5, true, commit_now)];
        for (epoch, commit, expected) in cells {
            let found = Fixture::with(state, 5).end(epoch, commit, TransactionVersion::V2);
            assert_eq!(found, expected, "{state:?}, epoch {epoch}, commit {commit}");
        }
    }
    // Older clients keep their epoch and retry with it.
    let table = [
        (Empty, Err(Invalid), Err(Invalid)),
        (Ongoing, abort, Ok(Some(PrepareCommit))),
        (CompleteAbort, Ok(None), Err(Invalid)),
        (CompleteCommit, Err(Invalid), Ok(None)),
    ];
    for (state, abort, commit) in table {
        assert_eq!(Fixture::with(state, 5).end(5, false, TransactionVersion::V0), abort, "{state:?}");
        assert_eq!(Fixture::with(state, 5).end(5, true, TransactionVersion::V0), commit, "{state:?}");
        assert_eq!(Fixture::with(state, 5).end(4, true, TransactionVersion::V0), Err(Fenced), "{state:?}");
    }
}

#[test]
fn epoch_exhaustion_rotates_the_producer_id() {
    let mut fixture = Fixture::with(TransactionState::Ongoing, LAST_EPOCH);
    let producer = Producer { id: 1, epoch: LAST_EPOCH };
    let version = TransactionVersion::V2;
    let step = fixture.run(|coordinator, context| coordinator.end(context, "bank", producer, true, version));
    let Ok(Step::Write(write)) = step else { panic!("{step:?}") };
    let next = write.next.clone().unwrap();
    assert_eq!((next.producer.epoch, next.next_producer_id), (i16::MAX, 1000));
    // The client receives the producer ID and epoch that apply after completion.
    let new = Producer { id: 1000, epoch: 0 };
    assert_eq!(fixture.coordinator.complete_write(write, Ok(()), NOW), Ok(new));
    let (txn_markers, writes) = fixture.coordinator.poll_prepared(NOW, 5000, |_| MarkerDestination::Leader(3));
    let pending_markers = &txn_markers[&3][0];
    assert!(writes.is_empty() && pending_markers.commit);
    assert_eq!(pending_markers.producer, Producer { id: 1, epoch: i16::MAX });
    fixture.coordinator.handle_marker_results(pending_markers, NOW, |_| MarkerResult::Done);
    let (_, writes) = fixture.coordinator.poll_prepared(NOW, 5000, |_| MarkerDestination::Leader(3));
    fixture.coordinator.complete_write(writes[0].clone(), Ok(()), NOW).unwrap();
    assert_eq!(fixture.coordinator.describe("bank").unwrap().producer, new);
    // A retry is recognized by the previous producer ID.
    assert_eq!(fixture.end(LAST_EPOCH, true, TransactionVersion::V2), Ok(None));

    let mut fixture = Fixture::with(TransactionState::Empty, LAST_EPOCH);
    assert_eq!(fixture.begin(None), Ok(new));
}

#[test]
fn producer_can_bump_its_epoch_until_fenced() {
    let producer = |id, epoch| Some(Producer { id, epoch });
    let mut fixture = Fixture::with(TransactionState::Empty, 5);
    assert_eq!(fixture.begin(producer(1, 5)), Ok(Producer { id: 1, epoch: 6 }));
    // A retry after a lost response gets the same epoch.
    assert_eq!(fixture.begin(producer(1, 5)), Ok(Producer { id: 1, epoch: 6 }));
    assert_eq!(fixture.begin(None), Ok(Producer { id: 1, epoch: 7 }));
    assert_eq!(fixture.begin(producer(1, 6)), Err(ErrorCode::ProducerFenced));
    assert_eq!(fixture.begin(producer(2, 7)), Err(ErrorCode::ProducerFenced));
}

#[test]
fn pending_write_blocks_other_transitions() {
    let mut fixture = Fixture::with(TransactionState::Ongoing, 5);
    assert_eq!(fixture.end(5, true, TransactionVersion::V2), Ok(Some(TransactionState::PrepareCommit)));
    assert_eq!(fixture.end(5, false, TransactionVersion::V2), Err(ErrorCode::ConcurrentTransactions));
    assert_eq!(fixture.begin(None), Err(ErrorCode::ConcurrentTransactions));
    let (partitions, version) = (BTreeSet::from([TopicPartition::new("other", 1)]), TransactionVersion::V2);
    let producer = Producer { id: 1, epoch: 5 };
    let added = fixture.coordinator.add_partitions(0, "bank", producer, &partitions, version);
    assert_eq!(added, Err(ErrorCode::ConcurrentTransactions));
    // The transaction and its partitions are unchanged until the write commits.
    let verified = fixture.coordinator.verify_partitions("bank", producer, &partitions).unwrap();
    assert_eq!(verified, [(TopicPartition::new("other", 1), ErrorCode::TransactionAbortable)]);
}

#[test]
fn unused_transactional_ids_expire() {
    let mut fixture = Fixture::with(TransactionState::CompleteCommit, 5);
    let hour = Time::from_millis(3_600_000);
    assert_eq!(fixture.coordinator.next_deadline(), Some(hour));
    assert!(fixture.run(|coordinator, context| coordinator.on_timer(hour, context)).is_empty());
    fixture.wall_ms = 4000 + 604_800_000;
    let later = fixture.coordinator.next_deadline().unwrap();
    let writes = fixture.run(|coordinator, context| coordinator.on_timer(later, context));
    assert_eq!((writes.len(), &writes[0].next), (1, &None));
    fixture.coordinator.complete_write(writes[0].clone(), Ok(()), later).unwrap();
    assert_eq!(fixture.coordinator.describe("bank"), Err(ErrorCode::TransactionalIdNotFound));
}

#[test]
fn record_format_matches_kafka() {
    let known = Metadata::new(1000, 60_000, 1_700_000_000_000);
    let ongoing = Metadata {
        producer: Producer { id: 1000, epoch: 3 },
        previous_producer_id: 1000,
        next_producer_id: 2000,
        state: TransactionState::Ongoing,
        partitions: BTreeSet::from([
            TopicPartition::new("payments", 0),
            TopicPartition::new("payments", 2),
            TopicPartition::new("a", 1),
        ]),
        start_ms: 1_700_000_000_000,
        client_version: TransactionVersion::V2,
        ..known.clone()
    };
    for version in [TransactionVersion::V0, TransactionVersion::V2] {
        for state in [Some(&known), Some(&ongoing), None] {
            let (key, value) = record::encode("bank", state, version);
            let (id, read) = record::decode(&key, value.as_ref()).unwrap();
            let expected = state.cloned().map(|mut state| {
                if version == TransactionVersion::V0 {
                    (state.previous_producer_id, state.next_producer_id) = (-1, -1);
                    state.client_version = TransactionVersion::V0;
                }
                state
            });
            assert_eq!((id.as_str(), read), ("bank", expected));
            for end in 0..value.as_ref().map_or(0, |value| value.len()) {
                let torn = value.as_ref().map(|value| value.slice(..end));
                assert!(record::decode(&key, torn.as_ref()).is_err());
            }
        }
    }
    let (_, value) = record::encode("bank", Some(&ongoing), TransactionVersion::V2);
    let (version, json) = coordinator_value(CoordinatorLog::Transactions, 0, &value.unwrap()).unwrap();
    assert_eq!(version, 1);
    assert_eq!(
        json,
        r#"{"producerId":1000,"previousProducerId":1000,"nextProducerId":2000,"producerEpoch":3,"transactionTimeoutMs":60000,"transactionStatus":1,"transactionPartitions":[{"topic":"a","partitionIds":[1]},{"topic":"payments","partitionIds":[0,2]}],"transactionLastUpdateTimestampMs":1700000000000,"transactionStartTimestampMs":1700000000000,"clientTransactionVersion":2}"#
    );
}
