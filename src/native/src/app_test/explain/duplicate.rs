//! Why a record has more output than without faults.

use super::{ExampleRecord, Explanation};
use crate::{
    app_test::{
        history::{CommitKind, Event, Incident, TransactionEnd, WriteOutcome},
        words::output_name,
    },
    messages::msg,
};
use ottla_causes::Diagnosis;
use ottla_lab::fault_test::Conclusion;

impl ExampleRecord<'_> {
    /// `count` is the number of the record's outputs.
    pub(crate) fn explain_duplicate(self, count: usize) -> Explanation {
        let writes: Vec<_> = self.writes().filter(|(_, write)| write.topic == self.topic()).collect();
        let is_transactional = writes.iter().any(|(_, write)| write.transactional_id.is_some());
        let is_retried =
            writes.iter().any(|(_, write)| !write.is_idempotent && write.outcome != WriteOutcome::Acknowledged);
        let commit_of = |wanted, from| {
            let is_wanted_commit = |event: &Event| matches!(*event, Event::Committed { kind, .. } if kind == wanted);
            self.commits()
                .map(|(at, _)| at)
                .find(|at| *at > from && is_wanted_commit(&self.recording.seen.history[*at]))
        };
        let continued = self.incidents().find(|(_, incident)| **incident == Incident::Continued);
        let zombie_commit = continued.and_then(|(at, _)| commit_of(CommitKind::Unfenced, at));
        let is_redelivered = self.fetches().count() > 1;
        let is_restarted = self.incidents().any(|(_, incident)| *incident == Incident::Restarted);
        let mut evidence =
            vec![Conclusion::Duplicated { id: &self.key(), output: output_name(self.topic()), count }.to_string()];
        let diagnosis = if zombie_commit.is_some() {
            Diagnosis::ZombieCommit
        } else if self.test.sends() && is_restarted {
            Diagnosis::SentAgain
        } else if !is_redelivered {
            if is_retried { Diagnosis::ProducerRetry } else { Diagnosis::SentAgain }
        } else if is_transactional {
            let (seen, diagnosis) = self.repeated_transaction();
            evidence.extend(seen.map(str::to_owned));
            diagnosis
        } else {
            self.redelivery()
        };
        let culprit = zombie_commit.or(writes.last().map(|(at, _)| *at)).or_else(|| self.fetches().nth(1));
        Explanation { evidence, diagnosis, culprit }
    }

    /// Why the record was fetched again, judged by what happened between its first fetch and its last.
    fn redelivery(self) -> Diagnosis {
        let between = self.fetches().next().unwrap_or(0)..self.fetches().last().unwrap_or(0);
        let mut incidents = self.incidents().filter(|(at, _)| between.contains(at));
        let cause = incidents.find_map(|(_, incident)| match incident {
            Incident::Killed | Incident::KilledBeforeCommit | Incident::Exited(_) => Some(Diagnosis::CrashBeforeCommit),
            Incident::Terminated | Incident::LastChance => Some(Diagnosis::NotCommitted),
            Incident::Paused => Some(Diagnosis::SessionTimeout),
            Incident::SecondJoined => Some(Diagnosis::RevokedBeforeCommit),
            _ => None,
        });
        cause.unwrap_or(Diagnosis::SentAgain)
    }

    /// What was seen of a record whose output is in two committed transactions, and the cause.
    fn repeated_transaction(self) -> (Option<&'static str>, Diagnosis) {
        let first_offsets = self.writes().find_map(|(_, write)| match &write.transaction_end {
            Some(TransactionEnd::Committed(offsets)) => Some(offsets),
            _ => None,
        });
        let covers = |&(partition, offset): &(i32, i64)| partition == self.partition && offset > self.offset;
        let has_offset = first_offsets.map(|offsets| offsets.iter().any(covers));
        let has_resumed_before = self.events().any(|(at, event)| {
            matches!(*event, Event::Resumed { partition, offset, .. } if partition == self.partition && offset <= self.offset)
                && self.writes().any(|(write, _)| write < at)
        });
        match has_offset {
            Some(false) => (Some(msg!(test_mistake_offsets_outside)), Diagnosis::OffsetsOutsideTransaction),
            Some(true) if has_resumed_before && self.recording.seen.clients.has_unstable_offset_fetch => {
                (Some(msg!(test_seen_processed_again)), Diagnosis::ReadUnstableOffset)
            }
            Some(true) => (Some(msg!(test_seen_processed_again)), Diagnosis::Unknown),
            None => (None, Diagnosis::Unknown),
        }
    }
}
