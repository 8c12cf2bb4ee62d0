//! Reads the output, and lets the application finish its work before it is judged.

use super::{RESULTS_INTERVAL, Run};
use crate::{
    app_test::{TestError, history::Incident, output::Output, script::Script},
    messages::msg,
};
use std::time::{Duration, Instant};

/// Duplicates can still follow the last missing record.
const QUIET_TIME: Duration = Duration::from_millis(400);
/// The time for an acknowledged transaction or write to become readable.
const REPLICATION_TIME: Duration = Duration::from_millis(50);
/// How often an application is restarted because it has stopped consuming.
const MAX_RESTARTS: usize = 2;

impl Run<'_> {
    pub(super) fn read_output(&mut self) {
        let topics = self.seen.written.iter().filter(|topic| *topic != self.test.options.input());
        let stored =
            topics.flat_map(|topic| self.cluster.read_committed(topic).map(|(_, record)| Output::new(topic, record)));
        let outputs: Vec<Output> = stored.chain(self.results.iter().cloned()).collect();
        if outputs != self.outputs {
            let tally = self.baseline.matcher.tally(&outputs);
            let named = |outputs: &[Output]| outputs.iter().filter(|output| self.test.is_output(&output.topic)).count();
            // Before the output is understood, any of it counts as progress.
            if tally.counts.len() > self.tally.counts.len()
                || (tally.counts.is_empty() && named(&outputs) > named(&self.outputs))
            {
                self.seen.pace.advance();
            }
            (self.outputs, self.tally) = (outputs, tally);
        }
        self.read_at = Instant::now();
    }

    /// A failure is ignored here, because a database can be locked for a moment.
    pub(super) fn poll_results(&mut self) -> Result<(), TestError> {
        let Some(line) = &self.test.options.results else { return Ok(()) };
        if let Some(script) = self.results_script.take_if(Script::is_over) {
            self.results = script.finish().unwrap_or_else(|_| std::mem::take(&mut self.results));
            self.results_at = Instant::now();
        }
        let is_working = !self.sent().is_empty() && self.application.running() > 0;
        if is_working && self.results_script.is_none() && self.results_at.elapsed() >= RESULTS_INTERVAL {
            self.results_script = Some(Script::start(line, &self.cluster.environment(), self.test.options.timeout())?);
        }
        Ok(())
    }

    pub(super) fn run_script(&mut self, line: &str) -> Result<Result<Vec<Output>, String>, TestError> {
        let limit = self.test.options.timeout();
        let mut script = Script::start(line, &self.cluster.environment(), limit)?;
        self.wait(limit, |_| script.is_over())?;
        Ok(script.finish())
    }

    /// Reads the output as it is now, with a new run of `--results`.
    pub fn refresh_output(&mut self) -> Result<(), TestError> {
        self.wait(REPLICATION_TIME, |_| false)?;
        if let Some(line) = &self.test.options.results {
            self.results = self.run_script(line)?.map_err(|reason| TestError::Script("--results", reason))?;
            self.results_script = None;
        }
        self.read_output();
        Ok(())
    }

    /// The produced records that lack some of their output.
    pub fn missing(&self) -> impl Iterator<Item = usize> {
        self.sent()
            .rev()
            .filter(|record| Some(*record) != self.bad_record && self.baseline.lacks(&self.tally, *record).is_some())
    }

    /// Whether records wait in a topic that the application both writes and consumes, such as a repartition topic.
    pub fn has_internal_lag(&self) -> bool {
        let offsets = &self.seen.offsets;
        let is_consumed =
            |topic: &&String| offsets.has_commits(topic) || self.baseline.habits.internal_topics.contains(*topic);
        self.seen.written.iter().filter(is_consumed).any(|topic| {
            let mut records = self.cluster.read_committed(topic);
            records.any(|(partition, record)| offsets.committed(topic, partition).unwrap_or(0) <= record.offset)
        })
    }

    /// Waits for the output of everything that has been produced. Returns whether it has arrived.
    pub fn catch_up(&mut self) -> Result<bool, TestError> {
        self.wait_while_active(self.baseline.habits.patience, |run| run.missing().next().is_none())
    }

    /// Produces the rest of the input, and stops the application once it has done all that it can.
    pub fn drain(&mut self) -> Result<(), TestError> {
        self.gate.open();
        self.application.wanted = self.application.wanted.max(1);
        self.send(self.sent().end..self.test.input.records.len())?;
        // A restart does not remove a bad record.
        let max_restarts = if self.bad_record.is_some() { 1 } else { MAX_RESTARTS };
        for restarts in 0..=max_restarts {
            let is_done = |run: &Run<'_>| run.seen.pace.idle() >= QUIET_TIME && run.missing().next().is_none();
            let is_done = self.wait_while_active(self.baseline.habits.patience, is_done)?;
            let is_waiting =
                self.missing().any(|record| !self.seen.offsets.is_passed(record)) || self.has_internal_lag();
            if is_done || !is_waiting || restarts == max_restarts || self.seen.pace.idle() < QUIET_TIME {
                break;
            }
            self.note(msg!(test_note_restarted).to_owned());
            self.record(Incident::Killed);
            self.kill()?;
            self.application.wanted = 1;
        }
        let may_hold_output = self.missing().any(|record| self.seen.offsets.is_passed(record));
        self.stop(may_hold_output)
    }

    /// Ends the run. An application that may still hold output in memory gets the chance to write it.
    pub fn stop(&mut self, may_hold_output: bool) -> Result<(), TestError> {
        self.log.mark(msg!(test_log_end));
        if may_hold_output {
            self.terminate();
            self.wait(self.baseline.habits.patience, |run| run.application.running() == 0)?;
        }
        self.kill()?;
        self.refresh_output()
    }
}
