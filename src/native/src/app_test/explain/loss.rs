//! Why a record was lost.

use super::{
    ACKS, AT_LEAST_ONCE, COMMITS, DEAD_LETTERS, ExampleRecord, Explanation, IDEMPOTENT_CONSUMER, Lesson, RESET_POLICY,
    TRANSACTIONS,
};
use crate::{
    app_test::{
        history::{Event, Incident, WriteOutcome},
        output::RESULTS,
        words::{self, output_name},
    },
    messages::msg,
};
use ottla_lab::fault_test::Conclusion;

/// The number of attempts of Spring's `DefaultErrorHandler` and `DefaultAfterRollbackProcessor`.
const SPRING_ATTEMPTS: usize = 10;

/// A mistake, its fix and its lesson.
type Cause = (String, &'static str, Lesson);

impl ExampleRecord<'_> {
    pub fn explain_loss(self) -> Explanation {
        if let Some(explanation) = self.weak_acks().or_else(|| self.skipped_at_start()) {
            return explanation;
        }
        let (id, output) = (self.key(), output_name(self.topic()));
        let (culprit, offset) = self.commits().next().or_else(|| self.resumption()).unzip();
        let (at, offset) = (culprit.unwrap_or(0), offset.unwrap_or(self.offset + 1));
        let mut consequence = Conclusion::LostAfterCommit { id: &id, output }.to_string();
        let (mistake, fix, lesson) =
            self.ignored_redelivery(at, offset).or_else(|| self.failed_write(at, offset)).unwrap_or_else(|| {
                if self.ending_after(at) == Some(&Incident::Killed)
                    && self.resumption().is_some_and(|(_, resumed)| resumed == offset)
                {
                    consequence = msg!(test_then_killed, offset, count = self.affected_offsets(offset).len());
                }
                self.early_commit(at, offset)
            });
        Explanation { sentences: [mistake, consequence], fix, lesson, culprit }
    }

    /// The first event in which a new instance starts fetching beyond the record: its index in the history, and the fetch offset.
    pub(super) fn resumption(self) -> Option<(usize, i64)> {
        self.events().find_map(|(at, event)| match *event {
            Event::Resumed { partition, offset, .. } if partition == self.partition && offset > self.offset => {
                Some((at, offset))
            }
            _ => None,
        })
    }

    /// The next exit or kill after the history's entry `event`, unless a write that got a response comes first.
    fn ending_after(&self, event: usize) -> Option<&Incident> {
        self.events().skip(event).find_map(|(_, event)| match event {
            Event::Incident(ending @ (Incident::Exited(_) | Incident::Killed)) => Some(Some(ending)),
            Event::Produced(write) if write.outcome != WriteOutcome::Unanswered => Some(None),
            _ => None,
        })?
    }

    fn weak_acks(self) -> Option<Explanation> {
        let (at, write) = self.writes().filter(|(_, write)| write.topic == self.topic()).last()?;
        let (id, output) = (self.key(), self.topic());
        let has_failover = self.incidents().any(|(_, incident)| matches!(incident, Incident::BrokerKilled(_)));
        let (mistake, consequence) = match (write.acks, write.outcome) {
            (0, _) => (msg!(test_mistake_acks_0, output), Conclusion::Lost { id: &id, output }.to_string()),
            (1, WriteOutcome::Acknowledged) if has_failover => {
                (msg!(test_mistake_acks_1, id, output), msg!(test_then_failover).to_owned())
            }
            _ => return None,
        };
        Some(Explanation {
            sentences: [mistake, consequence],
            fix: msg!(test_fix_acks),
            lesson: ACKS,
            culprit: Some(at),
        })
    }

    fn skipped_at_start(self) -> Option<Explanation> {
        let (at, offset) = self.resumption().filter(|(at, _)| self.commits().all(|(commit, _)| commit > *at))?;
        let partition = self.partition_name();
        let (mistake, fix) = match self.recording.seen.history[at] {
            Event::Resumed { committed: Some(committed), .. } => {
                (msg!(test_mistake_seek, partition, offset, committed), msg!(test_fix_seek))
            }
            _ => (msg!(test_mistake_latest, partition, offset), msg!(test_fix_latest)),
        };
        let consequence = msg!(
            test_then_skipped,
            offsets = words::offsets(self.affected_offsets(offset)),
            output = output_name(self.topic())
        );
        Some(Explanation { sentences: [mistake, consequence], fix, lesson: RESET_POLICY, culprit: Some(at) })
    }

    /// The cause if the application fetched the record again after a restart, and committed past it without writing its output,
    /// although no further fault occurred.
    fn ignored_redelivery(self, commit: usize, offset: i64) -> Option<Cause> {
        let (restart, _) =
            self.incidents().rfind(|(at, _)| *at < commit).filter(|(_, incident)| **incident == Incident::Restarted)?;
        let is_redelivered = self.fetches().any(|at| at < restart) && self.fetches().any(|at| at > restart);
        let is_undisturbed = self.recording.bad_record.is_none() && self.ending_after(commit).is_none();
        (is_redelivered && is_undisturbed && self.writes().all(|(at, _)| at < restart)).then(|| {
            let mistake = msg!(test_mistake_ignored, id = self.key(), offset, partition = self.partition_name());
            (mistake, msg!(test_fix_ignored), IDEMPOTENT_CONSUMER)
        })
    }

    fn failed_write(self, commit: usize, offset: i64) -> Option<Cause> {
        let has_failed = |outcome| matches!(outcome, WriteOutcome::Refused(_) | WriteOutcome::Aborted);
        let failed: Vec<_> = self.writes().filter(|(_, write)| has_failed(write.outcome)).collect();
        let (&(first, _), &(_, last)) = (failed.first()?, failed.last()?);
        let (id, partition, topic) = (self.key(), self.partition_name(), &last.topic);
        let attempts = failed.iter().filter(|(_, write)| write.topic == *topic).count();
        let WriteOutcome::Refused(error) = last.outcome else {
            return Some((msg!(test_mistake_aborted, id, offset, partition), msg!(test_fix_aborted), TRANSACTIONS));
        };
        let error = error.name();
        let is_dead_letter = !self.test.is_output(topic) && self.recording.is_side_topic(topic);
        Some(if commit < first {
            (msg!(test_mistake_commit_first, id, offset, partition, error), msg!(test_fix_wait), AT_LEAST_ONCE)
        } else if is_dead_letter {
            (
                msg!(test_mistake_dead_letter, id, topic, error, offset, partition),
                msg!(test_fix_dead_letter),
                DEAD_LETTERS,
            )
        } else if matches!(self.ending_after(commit), Some(Incident::Exited(_))) {
            (msg!(test_mistake_refused_exit, id, error, offset, partition), msg!(test_fix_refused_exit), COMMITS)
        } else if attempts > 1 {
            let fix = if attempts == SPRING_ATTEMPTS { msg!(test_fix_spring) } else { msg!(test_fix_gave_up) };
            (msg!(test_mistake_gave_up, id, attempts, error, offset, partition), fix, DEAD_LETTERS)
        } else if last.transactional_id.is_some() {
            (msg!(test_mistake_aborted, id, offset, partition), msg!(test_fix_aborted), TRANSACTIONS)
        } else {
            (msg!(test_mistake_refused, id, error, offset, partition), msg!(test_fix_refused), AT_LEAST_ONCE)
        })
    }

    fn early_commit(self, commit: usize, offset: i64) -> Cause {
        let (partition, offsets) = (self.partition_name(), words::offsets(self.affected_offsets(offset)));
        let is_unanswered =
            self.writes().any(|(_, write)| write.topic == self.topic() && write.outcome == WriteOutcome::Unanswered);
        let before = self.incidents().rfind(|(at, _)| *at < commit).map(|(_, incident)| incident);
        let is_exiting = matches!(self.ending_after(commit), Some(Incident::Exited(_)));
        let mistake = match is_unanswered {
            true => msg!(test_mistake_unacknowledged, offset, partition, offsets),
            false => msg!(test_mistake_early, offset, partition, offsets),
        };
        match before {
            _ if is_exiting => (msg!(test_mistake_exit, offset, partition, offsets), msg!(test_fix_exit), COMMITS),
            Some(Incident::Terminated) => (mistake, msg!(test_fix_shutdown), COMMITS),
            Some(Incident::SecondJoined) => (mistake, msg!(test_fix_rebalance), COMMITS),
            Some(Incident::BadRecord { .. })
                if self.incidents().all(|(_, incident)| !matches!(incident, Incident::Exited(_))) =>
            {
                (msg!(test_mistake_batch, offset, partition, offsets), msg!(test_fix_batch), DEAD_LETTERS)
            }
            _ if self.topic() == RESULTS => (mistake, msg!(test_fix_store), AT_LEAST_ONCE),
            _ => (mistake, msg!(test_fix_wait), AT_LEAST_ONCE),
        }
    }
}
