//! What the ledger knows about one batch: its attempts, its places in the log and its acknowledgement.

use super::entry::{EntryDetails, EntryEvent};
use crate::messages::msg;
use ottla_client::flow::RequestRef;
use ottla_records::{Batch, BatchHeader};
use ottla_view::LAPTOP;
use ottla_world::{ConnectionId, Pid, Time};
use std::ops::Range;

/// When a request reached a broker, and which one.
pub(super) type Arrival = (Time, Option<i32>);

/// One request with a batch.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    pub(super) request: RequestRef,
    /// The batch's checksum, which changes if the producer gives it a new sequence number.
    pub(super) crc: u32,
    pub(super) arrival: Option<Arrival>,
}

/// What a batch's producer has told its application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SendState {
    /// Nothing yet.
    Open,
    /// A success, which `acks=0` gives at once.
    Delivered,
    Failed,
    /// Nothing, and its process has ended.
    Abandoned,
}

/// A batch that a producer has sent, once or more often.
#[derive(Clone, Debug)]
pub(super) struct SentBatch {
    pub(super) pid: Pid,
    pub(super) producer: ConnectionId,
    pub(super) records: u64,
    pub(super) acks: i16,
    pub(super) state: SendState,
    /// The first attempts, and the latest ones.
    pub(super) attempts: Vec<Attempt>,
    /// The first offsets of its copies in the leader's log.
    pub(super) log_offsets: Vec<i64>,
    /// Whether its records are counted by their offsets, even if the log has lost them since.
    pub(super) is_placed: bool,
    pub(super) was_in_deleted_topic: bool,
    /// The batch itself if it is small, for the list of lost records.
    pub(super) contents: Option<Batch>,
}

impl SentBatch {
    /// The offsets of a copy that starts at `base`.
    pub(super) fn offsets_at(&self, base: i64) -> Range<i64> {
        base..base.saturating_add_unsigned(self.records)
    }

    pub(super) fn arrivals(&self) -> impl DoubleEndedIterator<Item = Arrival> {
        self.attempts.iter().filter_map(|attempt| attempt.arrival)
    }

    /// Describes its latest attempt.
    pub(super) fn details(&self) -> EntryDetails {
        let (first_attempt_at, _) = self.arrivals().next().unwrap_or_default();
        let (outcome_at, node) = self.arrivals().next_back().unwrap_or_default();
        let (pid, acks) = (Some(self.pid), self.acks);
        EntryDetails { pid, node, acks, first_attempt_at, outcome_at, ..EntryDetails::default() }
    }

    /// Describes each attempt.
    pub(super) fn events(&self) -> Vec<EntryEvent> {
        self.arrivals().enumerate().map(|(nth, it)| arrival_event(it, self.pid, self.records, nth > 0)).collect()
    }
}

/// A batch that was acknowledged to its producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Acknowledged {
    /// When the broker received the `Produce` request.
    pub asked_at: Time,
    /// When the producer received the acknowledgement.
    pub at: Time,
    /// The producer.
    pub pid: Pid,
    /// Its partition.
    pub partition: i32,
    /// The offset of its first record, according to the response.
    pub base_offset: i64,
    /// The number of records.
    pub records: u64,
    /// The request's `acks`: 1, or -1 for all.
    pub acks: i16,
    /// The size that the producer sent, in bytes.
    pub bytes: u64,
    /// The codec that the producer used, as `compression.type` names it.
    pub codec: &'static str,
    /// The broker that acknowledged it.
    pub(super) node: Option<i32>,
    pub(super) first_arrival: Arrival,
    /// The leader epoch in which it was appended.
    pub(super) epoch: Option<i32>,
    /// Its producer ID, epoch and first sequence, and its checksum.
    pub(super) identity: (Sequence, u32),
    pub(super) is_lost: bool,
}

impl Acknowledged {
    /// The offset after its last record.
    pub(super) fn end(&self) -> i64 {
        self.base_offset.saturating_add_unsigned(self.records)
    }

    pub(super) fn details(&self) -> EntryDetails {
        let (pid, node, acks, first_attempt_at) = (Some(self.pid), self.node, self.acks, self.first_arrival.0);
        EntryDetails { pid, node, acks, first_attempt_at, outcome_at: self.at, ..EntryDetails::default() }
    }

    /// Describes the send and the acknowledgement. The text is built on demand because few batches ever need it.
    pub(super) fn events(&self) -> Vec<EntryEvent> {
        let acks = if self.acks == 1 { "acks=1" } else { "acks=all" };
        let text = msg!(event_acknowledged_at, base_offset = self.base_offset, acks);
        let acknowledged = EntryEvent { at: self.at, node: self.node, text, line: None };
        vec![arrival_event(self.first_arrival, self.pid, self.records, false), acknowledged]
    }
}

fn arrival_event((at, node): Arrival, pid: Pid, records: u64, is_retry: bool) -> EntryEvent {
    let broker = node.map_or_else(|| msg!(event_unknown_broker).to_owned(), |node| msg!(event_broker, node));
    let text = if is_retry {
        msg!(event_resent, producer = super::producer_name(pid), count = records, broker)
    } else {
        msg!(event_sent, producer = super::producer_name(pid), count = records, broker)
    };
    EntryEvent { at, node: Some(LAPTOP), text, line: None }
}

/// A producer ID, its epoch and a sequence number; -1 without idempotence.
pub(super) type Sequence = (i64, i16, i32);

pub(super) fn sequence_of(header: &BatchHeader) -> Sequence {
    (header.producer_id, header.producer_epoch, header.base_sequence)
}

/// The record count in a batch's header.
pub(super) fn record_count(header: &BatchHeader) -> u64 {
    u64::from(header.records_count.max(0).unsigned_abs())
}
