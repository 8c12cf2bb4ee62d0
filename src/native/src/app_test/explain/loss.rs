//! Why a record was lost.

use super::{ExampleRecord, Explanation};
use crate::{
    app_test::{
        history::{Event, Incident, TransactionEnd, WriteOutcome},
        wire::Library,
        words::{self, output_name},
    },
    messages::msg,
};
use ottla_causes::Diagnosis;
use ottla_lab::fault_test::Conclusion;

/// What the application was seen to do, and the cause that this shows.
type Mistake = (String, Diagnosis);

impl ExampleRecord<'_> {
    pub(crate) fn explain_loss(self) -> Explanation {
        if let Some(explanation) = self.weak_acks() {
            return explanation;
        }
        if self.test.sends() {
            return self.explain_request_loss();
        }
        if let Some(explanation) = self.moved_on().or_else(|| self.skipped_at_start()) {
            return explanation;
        }
        let mut outcomes =
            self.writes().filter(|(_, write)| write.topic == self.topic()).map(|(_, write)| write.outcome).peekable();
        let is_written = outcomes.peek().is_some() && outcomes.all(|outcome| outcome == WriteOutcome::Acknowledged);
        let Some((at, offset)) = self.commits().next().filter(|_| !is_written) else {
            return self.unexplained();
        };
        let mut consequence = self.missing();
        let (mistake, diagnosis) =
            self.ignored_redelivery(at, offset).or_else(|| self.failed_write(at, offset)).unwrap_or_else(|| {
                if self.ending_after(at) == Some(&Incident::Killed)
                    && self.resumption().is_some_and(|(_, resumed)| resumed == offset)
                {
                    consequence = msg!(test_then_killed, offset, count = self.affected_offsets(offset).len());
                }
                self.early_commit(at, offset)
            });
        let mut evidence = vec![mistake, consequence];
        if let Some((committed, offset)) = self.jump() {
            evidence.push(msg!(test_seen_jump, partition = self.partition_name(), offset, committed));
        }
        Explanation { evidence, diagnosis, culprit: Some(at) }
    }

    fn missing(self) -> String {
        Conclusion::Lost { id: &self.key(), output: output_name(self.topic()) }.to_string()
    }

    /// What was seen, for a loss whose cause the requests do not show.
    pub(super) fn unexplained(self) -> Explanation {
        Explanation { evidence: vec![self.missing()], diagnosis: Diagnosis::Unknown, culprit: None }
    }

    /// The explanation if no commit covers the record, and the application continued after it in the same instance.
    fn moved_on(self) -> Option<Explanation> {
        if !self.recording.seen.offsets.left_behind.contains(&self.record) {
            return None;
        }
        let (id, last) = (self.key(), self.writes().last());
        let (seen, diagnosis) = match last.map(|(_, write)| write.outcome) {
            Some(WriteOutcome::Refused(error)) => {
                (msg!(test_mistake_moved_on, id, error = error.name()), Diagnosis::IgnoredWriteError)
            }
            _ => (msg!(test_seen_moved_on, id), Diagnosis::SkippedAfterError),
        };
        let evidence = vec![seen, msg!(test_then_never_commits, output = output_name(self.topic()))];
        Some(Explanation { evidence, diagnosis, culprit: last.map(|(at, _)| at) })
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

    /// The committed offset and the later one at which a new instance started instead, if that has happened in the partition.
    fn jump(self) -> Option<(i64, i64)> {
        self.events().find_map(|(_, event)| match *event {
            Event::Resumed { partition, offset, committed: Some(committed) } if partition == self.partition => {
                (offset > committed).then_some((committed, offset))
            }
            _ => None,
        })
    }

    fn weak_acks(self) -> Option<Explanation> {
        let (at, write) = self.writes().filter(|(_, write)| write.topic == self.topic()).last()?;
        let has_failover = self.incidents().any(|(_, incident)| matches!(incident, Incident::BrokerKilled(_)));
        let (seen, diagnosis) = match (write.acks, write.outcome) {
            (0, _) => (None, Diagnosis::AcksZero),
            (1, WriteOutcome::Acknowledged) if has_failover => (Some(msg!(test_seen_failover)), Diagnosis::AcksOne),
            _ => return None,
        };
        let evidence = seen.map(str::to_owned).into_iter().chain([self.missing()]).collect();
        Some(Explanation { evidence, diagnosis, culprit: Some(at) })
    }

    fn skipped_at_start(self) -> Option<Explanation> {
        let (at, offset) = self.resumption().filter(|(at, _)| self.commits().all(|(commit, _)| commit > *at))?;
        let partition = self.partition_name();
        let (mistake, diagnosis) = match self.recording.seen.history[at] {
            Event::Resumed { committed: Some(committed), .. } => {
                (msg!(test_mistake_seek, partition, offset, committed), Diagnosis::ResumedElsewhere)
            }
            _ if self.recording.usually_commits => {
                (msg!(test_mistake_latest, partition, offset), Diagnosis::NeverCommitted)
            }
            _ => (msg!(test_mistake_latest, partition, offset), Diagnosis::NoCommits),
        };
        let offsets = words::offsets(self.affected_offsets(offset));
        let consequence = msg!(test_then_skipped, offsets, output = output_name(self.topic()));
        let exit = self.incidents().find_map(|(event, incident)| match incident {
            Incident::Exited(status) if event < at => Some(msg!(test_seen_exit, status)),
            _ => None,
        });
        Some(Explanation {
            evidence: exit.into_iter().chain([mistake, consequence]).collect(),
            diagnosis,
            culprit: Some(at),
        })
    }

    /// The mistake if the application fetched the record again after a restart, and committed past it without writing its output,
    /// although no further fault occurred.
    fn ignored_redelivery(self, commit: usize, offset: i64) -> Option<Mistake> {
        let (restart, _) =
            self.incidents().rfind(|(at, _)| *at < commit).filter(|(_, incident)| **incident == Incident::Restarted)?;
        let is_redelivered = self.fetches().any(|at| at < restart) && self.fetches().any(|at| at > restart);
        let is_undisturbed = self.recording.bad_record.is_none() && self.ending_after(commit).is_none();
        (is_redelivered && is_undisturbed && self.writes().all(|(at, _)| at < restart)).then(|| {
            let mistake = msg!(test_mistake_ignored, id = self.key(), offset, partition = self.partition_name());
            (mistake, Diagnosis::SeenTooEarly)
        })
    }

    fn failed_write(self, commit: usize, offset: i64) -> Option<Mistake> {
        let has_failed = |outcome| matches!(outcome, WriteOutcome::Refused(_) | WriteOutcome::Aborted);
        let failed: Vec<_> = self.writes().filter(|(_, write)| has_failed(write.outcome)).collect();
        let (&(first, _), &(_, last)) = (failed.first()?, failed.last()?);
        let (id, partition, topic) = (self.key(), self.partition_name(), &last.topic);
        let attempts = failed.iter().filter(|(_, write)| write.topic == *topic).count();
        let aborted = (msg!(test_mistake_aborted, id, offset, partition), Diagnosis::CommittedAfterAbort);
        let WriteOutcome::Refused(error) = last.outcome else { return Some(aborted) };
        let error = error.name();
        Some(if commit < first {
            (msg!(test_mistake_commit_first, id, offset, partition, error), Diagnosis::CommittedEarly)
        } else if !self.test.is_output(topic) && self.recording.is_side_topic(topic) {
            (msg!(test_mistake_dead_letter, id, topic, error, offset, partition), Diagnosis::IgnoredWriteError)
        } else if matches!(last.transaction_end, Some(TransactionEnd::Committed(_))) {
            (msg!(test_mistake_committed_anyway, id, error, offset, partition), Diagnosis::IgnoredWriteError)
        } else if matches!(self.ending_after(commit), Some(Incident::Exited(_))) {
            (msg!(test_mistake_refused, id, error, offset, partition), Diagnosis::CommittedAtExit)
        } else if attempts > 1 {
            (msg!(test_mistake_gave_up, id, attempts, error, offset, partition), Diagnosis::AttemptsExhausted)
        } else if last.transaction_end == Some(TransactionEnd::Aborted) {
            aborted
        } else {
            (msg!(test_mistake_refused, id, error, offset, partition), Diagnosis::IgnoredWriteError)
        })
    }

    fn early_commit(self, commit: usize, offset: i64) -> Mistake {
        let (partition, offsets) = (self.partition_name(), words::offsets(self.affected_offsets(offset)));
        let is_unanswered =
            self.writes().any(|(_, write)| write.topic == self.topic() && write.outcome == WriteOutcome::Unanswered);
        let mistake = match is_unanswered {
            true => msg!(test_mistake_unacknowledged, offset, partition, offsets),
            false => msg!(test_mistake_early, offset, partition, offsets),
        };
        let libraries = &self.recording.seen.clients.libraries;
        let is_librdkafka = libraries.contains(&Library::Librdkafka) || libraries.contains(&Library::DotNet);
        let has_exited = self.incidents().any(|(_, incident)| matches!(incident, Incident::Exited(_)));
        let outage = self.incidents().any(|(at, incident)| *incident == Incident::Outage && at < commit);
        let diagnosis = match self.incidents().rfind(|(at, _)| *at < commit).map(|(_, incident)| incident) {
            _ if matches!(self.ending_after(commit), Some(Incident::Exited(_))) => Diagnosis::CommittedAtExit,
            Some(Incident::TimedDelivery { has_timer: true }) if is_librdkafka => Diagnosis::StoredEarly,
            _ if outage => Diagnosis::SkippedAfterError,
            Some(Incident::BadRecord { .. }) if !has_exited => Diagnosis::SkippedAfterError,
            _ => Diagnosis::CommittedEarly,
        };
        (mistake, diagnosis)
    }
}
