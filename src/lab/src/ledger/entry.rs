//! What went wrong with promised records, and why. Serves the ledger's readers; invariant: a loss that Kafka allows is named
//! with what allows it, not hidden.

use super::{Place, account::Account};
use crate::{PartitionStep, messages::msg};
use ottla_world::{Pid, Time};

/// So many moments of one entry are kept.
const MOMENTS: usize = 12;
/// So far back a change of leader is looked for.
const STEPS: usize = 400;

/// What went wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// Acknowledged, and no longer in the leader's log.
    Lost,
    /// Behind what its producer sent later.
    OutOfOrder,
    /// In the log once more than it was meant.
    Duplicated,
}

/// Why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    /// Not known yet.
    Unknown {
        /// Who leads now.
        leader: i32,
        /// In which epoch.
        epoch: i32,
        /// Where its log ended.
        log_end_offset: i64,
        /// The acknowledgements that were asked for.
        acks: i16,
        /// Who acknowledged.
        acknowledged_by: Option<i32>,
    },
    /// In words.
    Known(String),
    /// A retry without idempotence overtook or was overtaken.
    SentAgainLater,
    /// A retry without idempotence was appended beside the first.
    SentAgain,
}

/// Something that happened to the records of an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Moment {
    pub(super) at: Time,
    pub(super) node: Option<i32>,
    pub(super) text: String,
    /// The line's number in the event log, if it stands there.
    pub(super) line: Option<u64>,
}

/// What is known of an entry's records, for whoever asks why.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Known {
    /// Their producer.
    pub(crate) pid: Option<Pid>,
    /// The broker that told it that they are written; where they were sent again, the one that was asked first.
    pub(crate) node: Option<i32>,
    /// The acknowledgements that were asked for.
    pub(crate) acks: i16,
    /// When it was asked first.
    pub(crate) asked: Time,
    /// When the producer was told, or had sent them again.
    pub(crate) then: Time,
    /// Who leads without having them, and in which epoch.
    pub(crate) leader: Option<(i32, i32)>,
}

/// Records that something went wrong with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) known: Known,
    pub(super) kind: Kind,
    pub(super) first_offset: i64,
    pub(super) end_offset: i64,
    pub(super) records: u64,
    pub(super) cause: Cause,
    /// A leader has the records again.
    pub(super) found_again: bool,
    pub(super) events: Vec<Moment>,
}

impl Entry {
    pub(super) fn new(kind: Kind, first_offset: i64, records: u64, cause: Cause, events: Vec<Moment>) -> Entry {
        let end_offset = first_offset.saturating_add_unsigned(records);
        let known = Known::default();
        Entry { known, kind, first_offset, end_offset, records, cause, found_again: false, events }
    }

    /// The same entry, with what is known of its records.
    pub(super) fn with(self, known: Known) -> Entry {
        Entry { known, ..self }
    }

    pub(super) fn add(&mut self, moment: Moment) {
        if self.events.len() < MOMENTS && !self.events.contains(&moment) {
            self.events.push(moment);
        }
    }

    /// Why, in words.
    pub(super) fn reason(&self) -> &str {
        match &self.cause {
            Cause::Known(text) => text,
            Cause::Unknown { .. } => msg!(event_cause_leader_change),
            Cause::SentAgainLater => {
                msg!(event_cause_reordered)
            }
            Cause::SentAgain => {
                msg!(event_cause_duplicated)
            }
        }
    }
}

impl Account {
    /// Finds causes of losses in the changes of the partition; false while one is still missing.
    pub(super) fn explain(&mut self, place: &Place, steps: &[PartitionStep]) -> bool {
        let recent = &steps[steps.len().saturating_sub(STEPS)..];
        for entry in &mut self.entries {
            let Cause::Unknown { leader, epoch, log_end_offset, acks, acknowledged_by } = entry.cause else { continue };
            let step = recent.iter().rev().find(|step| {
                let here = step.topic == place.0 && step.partition == place.1;
                here && step.after.leader == Some(leader) && step.after.leader_epoch == epoch
            });
            let Some(step) = step else { return false };
            let unclean = step.before.as_ref().is_some_and(|before| {
                before.leader != Some(leader) && !before.isr.contains(&leader) && !before.elr.contains(&leader)
            });
            entry.cause = Cause::Known(match acks {
                _ if unclean => {
                    msg!(event_cause_unclean, leader, epoch, log_end_offset)
                }
                _ if acknowledged_by == Some(leader) => {
                    msg!(event_cause_unflushed, leader, log_end_offset)
                }
                1 => msg!(event_cause_acks_1, leader, epoch, log_end_offset),
                _ => msg!(event_cause_small_isr, leader, epoch, log_end_offset),
            });
        }
        true
    }
}
