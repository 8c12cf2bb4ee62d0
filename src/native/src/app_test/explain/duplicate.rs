//! Why a record has more output than without faults.

use super::{ExampleRecord, Explanation, FENCING, IDEMPOTENCE, IDEMPOTENT_CONSUMER, TRANSACTIONS};
use crate::{
    app_test::{
        history::{CommitKind, Event, Incident, WriteOutcome},
        output::RESULTS,
        words::output_name,
    },
    messages::msg,
};
use ottla_lab::fault_test::Conclusion;

impl ExampleRecord<'_> {
    /// `count` is the number of the record's outputs.
    pub fn explain_duplicate(self, count: usize) -> Explanation {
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
        let (mistake, fix, lesson) = if zombie_commit.is_some() {
            (msg!(test_mistake_zombie).to_owned(), msg!(test_fix_zombie), FENCING)
        } else if !is_redelivered && is_retried {
            (Conclusion::Retried.to_string(), msg!(test_fix_idempotence), IDEMPOTENCE)
        } else if !is_redelivered {
            (msg!(test_mistake_repeated).to_owned(), msg!(test_fix_repeated), IDEMPOTENCE)
        } else if self.topic() == RESULTS {
            (Conclusion::Redelivered.to_string(), msg!(test_fix_upsert), IDEMPOTENT_CONSUMER)
        } else if is_transactional {
            (msg!(test_mistake_offsets_outside).to_owned(), msg!(test_fix_offsets_outside), TRANSACTIONS)
        } else {
            (Conclusion::Redelivered.to_string(), msg!(test_fix_transaction), TRANSACTIONS)
        };
        let consequence =
            Conclusion::Duplicated { id: &self.key(), output: output_name(self.topic()), count }.to_string();
        let culprit = zombie_commit.or(writes.last().map(|(at, _)| *at)).or_else(|| self.fetches().nth(1));
        Explanation { sentences: [consequence, mistake], fix, lesson, culprit }
    }
}
