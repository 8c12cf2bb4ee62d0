//! What members say of the records they hold (`SharePartition.acknowledge`). Serves ShareFetch and ShareAcknowledge; invariant: all of
//! one request counts, or nothing of it.

use super::{RecordState, Rules, SharePartition};
use crate::share::state::{DeliveryState, Refusal, StateBatch};
use ottla_wire::ErrorCode;
use ottla_world::Time;

/// The types in requests (`AcknowledgeType`); 0 stands for an offset without a record.
const GAP: i8 = 0;
const ACCEPT: i8 = 1;
const RELEASE: i8 = 2;
const REJECT: i8 = 3;
const RENEW: i8 = 4;

/// What a member says of some records (`ShareAcknowledgementBatch`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Acknowledgement {
    pub(crate) first: i64,
    pub(crate) last: i64,
    /// One type for all, or one for each.
    pub(crate) types: Vec<i8>,
}

impl Acknowledgement {
    /// Runs of records of the same type.
    fn pieces(&self) -> Vec<(i64, i64, i8)> {
        if let [only] = self.types[..] {
            return vec![(self.first, self.last, only)];
        }
        let mut pieces: Vec<(i64, i64, i8)> = Vec::new();
        for (offset, kind) in (self.first..=self.last).zip(&self.types) {
            match pieces.last_mut() {
                Some(piece) if piece.2 == *kind => piece.1 = offset,
                _ => pieces.push((offset, offset, *kind)),
            }
        }
        pieces
    }
}

fn invalid_state(message: &str) -> Refusal {
    Refusal::new(ErrorCode::InvalidRecordState, message)
}

impl SharePartition {
    /// Takes what a member says; what the share coordinator is to write of it, under the number `write`.
    pub(crate) fn acknowledge(
        &mut self,
        member: &str,
        said: &[Acknowledgement],
        (rules, now, write): (&Rules, Time, u64),
    ) -> Result<Vec<StateBatch>, Refusal> {
        let before = self.clone();
        let changed = said.iter().map(|said| self.take_word(member, said, (rules, now, write)));
        let changed: Result<Vec<Vec<StateBatch>>, Refusal> = changed.collect();
        if changed.is_err() {
            *self = before;
        }
        self.join();
        Ok(changed?.concat())
    }

    fn take_word(
        &mut self,
        member: &str,
        said: &Acknowledgement,
        (rules, now, write): (&Rules, Time, u64),
    ) -> Result<Vec<StateBatch>, Refusal> {
        if said.types.iter().any(|kind| !(GAP..=RENEW).contains(kind)) {
            return Err(Refusal::new(ErrorCode::InvalidRequest, format!("Invalid acknowledge type: {:?}", said.types)));
        }
        if said.last < self.start_offset {
            return Ok(Vec::new());
        }
        self.check_range(said)?;
        let mut changed = Vec::new();
        for (first, last, kind) in said.pieces() {
            for (first, run) in self.cut_out(first.max(self.start_offset), last) {
                let RecordState::Acquired(hold) = &run.state else {
                    return Err(invalid_state(match run.state {
                        RecordState::Changing { .. } => {
                            "The record state is invalid. The acknowledgement of delivery could not be completed."
                        }
                        _ if run.batch == (first, run.last) => {
                            "The batch cannot be acknowledged. The batch is not in the acquired state."
                        }
                        _ => "The offset cannot be acknowledged. The offset is not acquired.",
                    }));
                };
                if *hold.member != *member {
                    return Err(invalid_state(match run.batch == (first, run.last) {
                        true => "Member is not the owner of batch record",
                        false => "Member is not the owner of offset",
                    }));
                }
                let mut hold = hold.clone();
                let to = match kind {
                    RENEW if !rules.may_renew => {
                        return Err(invalid_state("Renewing acquisition locks is not enabled for the group."));
                    }
                    RENEW => {
                        hold.until = now.plus_millis(rules.lock_ms);
                        run.state = RecordState::Acquired(hold);
                        continue;
                    }
                    ACCEPT => DeliveryState::Acknowledged,
                    RELEASE => run.fate_of_returned(rules.deliveries),
                    GAP | REJECT => DeliveryState::Archived,
                    _ => unreachable!("checked above"),
                };
                changed.push(StateBatch { first, last: run.last, fate: to, deliveries: run.deliveries });
                run.state = RecordState::Changing { to, hold, write };
            }
        }
        Ok(changed)
    }

    /// Whether such records are in flight (`fetchSubMapForAcknowledgementBatch`).
    fn check_range(&self, said: &Acknowledgement) -> Result<(), Refusal> {
        let Some((first, _)) = self.runs.first_key_value() else {
            return Err(invalid_state("Batch record not found. The request batch offsets are not found in the cache."));
        };
        if said.first < *first && said.first >= self.start_offset {
            return Err(invalid_state("Batch record not found. The request batch offsets are not found in the cache."));
        }
        let beyond = |which: &str| {
            let message = format!("Batch record not found. The {which} offset in request is past acquired records.");
            Err(Refusal::new(ErrorCode::InvalidRequest, message))
        };
        match self.next_offset {
            next if said.first >= next => beyond("first"),
            next if said.last >= next => beyond("last"),
            _ => Ok(()),
        }
    }
}
