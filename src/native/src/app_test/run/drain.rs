//! Lets the application finish its work before it is judged.

use super::Run;
use crate::{
    app_test::{TestError, history::Incident, input::partition_of, output::Output},
    messages::msg,
};
use std::{collections::BTreeSet, time::Duration};

/// The idle time after which the output counts as complete. Duplicates can arrive after the last expected output.
const QUIET_TIME: Duration = Duration::from_millis(400);
/// The additional time for an application to use up its retries, or to commit on a slow timer.
const LONG_BACKOFF: Duration = Duration::from_secs(25);
/// How often an application is restarted because it has stopped consuming.
const MAX_RESTARTS: usize = 2;

impl Run<'_> {
    /// The produced records that lack some of their output.
    pub fn missing(&self) -> impl Iterator<Item = usize> {
        self.sent().rev().filter(|record| {
            Some(*record) != self.bad_record && self.baseline.missing_output_topic(&self.tally, *record).is_some()
        })
    }

    /// The records that wait in a topic that the application both writes and consumes, such as a repartition topic. If a record
    /// there matches no input record, this returns all produced records.
    pub fn in_transit(&self) -> BTreeSet<usize> {
        let (offsets, mut all) = (&self.seen.offsets, BTreeSet::new());
        let is_consumed =
            |topic: &&String| offsets.has_commits(topic) || self.baseline.behavior.internal_topics.contains(*topic);
        for topic in self.seen.written.iter().filter(is_consumed) {
            let records = self.cluster.read_committed(topic);
            for (_, record) in
                records.filter(|(partition, record)| offsets.committed(topic, *partition).unwrap_or(0) <= record.offset)
            {
                let sources = self.baseline.matcher.sources(&Output::new(topic, record));
                if sources.is_empty() {
                    return self.sent().collect();
                }
                all.extend(sources);
            }
        }
        all
    }

    /// The missing records that can still be delivered.
    fn waiting(&self) -> Vec<usize> {
        let in_transit = self.in_transit();
        self.missing().filter(|record| !self.seen.offsets.is_passed(*record) || in_transit.contains(record)).collect()
    }

    /// Waits for the output of everything that has been produced. Returns whether it has arrived.
    pub fn catch_up(&mut self) -> Result<bool, TestError> {
        self.wait_while_active(self.baseline.behavior.idle_timeout, |run| run.missing().next().is_none())
    }

    /// Like [`Run::catch_up`], but restarts an application that stays up without processing the waiting records.
    pub fn recover(&mut self) -> Result<(), TestError> {
        // A restart does not remove a bad record.
        for _ in 0..if self.bad_record.is_some() { 1 } else { MAX_RESTARTS } {
            // A wait that ends without idle time means that the application keeps exiting.
            if self.catch_up()? || self.waiting().is_empty() || self.seen.pace.idle() < QUIET_TIME {
                return Ok(());
            }
            let has_later_output = |record| {
                self.tally.counts.range(record + 1..).any(|(later, _)| partition_of(*later) == partition_of(record))
            };
            let has_skipped = self.waiting().into_iter().any(has_later_output);
            // Waits longer before a restart, which could hide a loss: it resets the application's retry count, and redelivers
            // records that the next commit would skip.
            let is_decided = |run: &Run<'_>| run.missing().all(|record| run.seen.offsets.is_passed(record));
            if (has_skipped || self.bad_record.is_some())
                && self.wait_while_active(LONG_BACKOFF, is_decided)?
                && self.waiting().is_empty()
            {
                break;
            }
            self.record(if has_skipped { Incident::Terminated } else { Incident::Killed });
            self.shut_down(has_skipped)?;
            self.application.wanted = 1;
            if !self.waiting().is_empty() {
                self.note(if has_skipped { msg!(test_note_skipped) } else { msg!(test_note_restarted) }.to_owned());
            }
        }
        self.catch_up().map(drop)
    }

    /// Produces the rest of the input, and stops the application once it has done all that it can.
    pub fn drain(&mut self) -> Result<(), TestError> {
        self.gate.open();
        self.application.wanted = 1;
        self.after_fault = self.sent().end..self.test.input.records.len();
        self.send(self.after_fault.clone())?;
        self.recover()?;
        let seems_lost = |run: &Run<'_>| run.missing().any(|record| run.seen.offsets.is_passed(record));
        // An outbox may be sent only after a restart.
        if seems_lost(self) && self.baseline.behavior.commits_early && self.application.starts == 1 {
            self.record(Incident::Terminated);
            self.shut_down(true)?;
            self.application.wanted = 1;
            self.catch_up()?;
        }
        if self.missing().next().is_none() {
            // Redelivered records come before the last input records, so wait until those are fetched. Waiting for their output
            // is not enough, because the application may filter them out.
            let is_delivered =
                |run: &Run<'_>| run.after_fault.clone().all(|record| run.seen.pace.deliveries(record) > 0);
            self.wait_while_active(self.baseline.behavior.idle_timeout, |run| {
                run.seen.pace.idle() >= QUIET_TIME && is_delivered(run)
            })?;
        }
        self.stop(seems_lost(self))
    }

    fn shut_down(&mut self, is_graceful: bool) -> Result<(), TestError> {
        if is_graceful {
            self.terminate();
            self.wait(self.baseline.behavior.idle_timeout, |run| run.application.running() == 0)?;
        }
        self.kill()
    }

    /// Ends the run. An application that may still hold output in memory gets the chance to write it.
    pub fn stop(&mut self, may_hold_output: bool) -> Result<(), TestError> {
        self.log.mark(msg!(test_log_end));
        self.shut_down(may_hold_output)?;
        self.refresh_output()
    }
}
