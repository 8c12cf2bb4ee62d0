//! The last rejected write of each producer, taken from the responses that it received. The diagram shows it on the
//! client's card. A rejection expires soon after a later write succeeds.

use super::Activity;
use ottla_collections::OrderedMap;
use ottla_wire::{ErrorCode, ResponseKind};
use ottla_world::{Pid, Time};
use std::{collections::BTreeSet, sync::Arc};

/// How long a rejection stays visible despite later successful writes, in milliseconds. A producer may write to several
/// brokers of which only one rejects.
const VISIBLE_MS: u64 = 2000;
/// The maximum number of producers to track.
const MAX_PRODUCERS: usize = 1000;

/// A producer's last rejected write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Rejection {
    /// The error.
    pub(crate) error: ErrorCode,
    /// The topics that it tried to write to.
    pub(crate) topics: BTreeSet<String>,
    /// When the error arrived.
    pub(crate) at: Time,
    /// Whether a write has succeeded since.
    has_recovered: bool,
}

/// The last rejection of each producer. Checkpoints share them, copy-on-write.
#[derive(Clone, Debug, Default)]
pub(super) struct Rejections(Arc<OrderedMap<Pid, Rejection>>);

impl Rejections {
    pub(super) fn record_error(
        &mut self,
        (at, pid): (Time, Pid),
        error: ErrorCode,
        topics: impl Iterator<Item = String>,
    ) {
        let all = Arc::make_mut(&mut self.0);
        let mut known = all.remove(&pid).map(|known| known.topics).unwrap_or_default();
        known.extend(topics);
        all.insert(pid, Rejection { error, topics: known, at, has_recovered: false });
        while all.len() > MAX_PRODUCERS {
            all.pop_first();
        }
    }

    pub(super) fn record_success(&mut self, pid: Pid) {
        if self.0.get(&pid).is_some_and(|rejection| !rejection.has_recovered)
            && let Some(rejection) = Arc::make_mut(&mut self.0).get_mut(&pid)
        {
            rejection.has_recovered = true;
        }
    }

    pub(super) fn latest(&self, now: Time, pid: Pid) -> Option<&Rejection> {
        self.0.get(&pid).filter(|rejection| !rejection.has_recovered || now < rejection.at.plus_millis(VISIBLE_MS))
    }
}

/// Whether an error counts as a rejection. Errors that clients handle themselves, such as a leader change or an
/// out-of-order batch, do not.
pub(super) fn is_rejection(error: ErrorCode) -> bool {
    use ErrorCode::{
        DuplicateSequenceNumber, NotEnoughReplicas, NotEnoughReplicasAfterAppend, OutOfOrderSequenceNumber,
        RebalanceInProgress,
    };
    match error {
        ErrorCode::None | DuplicateSequenceNumber | OutOfOrderSequenceNumber | RebalanceInProgress => false,
        NotEnoughReplicas | NotEnoughReplicasAfterAppend => true,
        other => !other.is_retriable(),
    }
}

impl Activity {
    /// Records the result of a `Produce` request for one topic.
    pub(super) fn record_produce_result(&mut self, caller: (Time, Pid), topic: &str, code: i16) {
        match ErrorCode::from_code(code) {
            ErrorCode::None => self.rejections.record_success(caller.1),
            error if is_rejection(error) => {
                self.rejections.record_error(caller, error, std::iter::once(topic.to_owned()))
            }
            _ => {}
        }
    }

    /// Records the response to a transaction request.
    pub(super) fn record_transaction_result(&mut self, caller: (Time, Pid), body: &ResponseKind) {
        let code = match body {
            ResponseKind::InitProducerId(r) => r.error_code,
            ResponseKind::AddOffsetsToTxn(r) => r.error_code,
            ResponseKind::EndTxn(r) => r.error_code,
            ResponseKind::TxnOffsetCommit(r) => {
                let partitions = r.topics.iter().flat_map(|topic| &topic.partitions);
                partitions.map(|partition| partition.error_code).find(|code| *code != 0).unwrap_or(0)
            }
            _ => return,
        };
        match ErrorCode::from_code(code) {
            ErrorCode::None => self.rejections.record_success(caller.1),
            error if is_rejection(error) => {
                let topics = BTreeSet::from_iter(self.ledger.acknowledged_to(caller.1).map(|(topic, _)| topic));
                self.rejections.record_error(caller, error, topics.into_iter().map(str::to_owned));
            }
            _ => {}
        }
    }

    /// Returns a producer's current rejection, or the one in effect when it exited.
    pub(crate) fn latest_rejection(&self, now: Time, pid: Pid) -> Option<&Rejection> {
        self.rejections.latest(now, pid)
    }
}
