//! One run of the application against a new cluster. The application's requests are served only inside [`Run::wait`], on the
//! calling thread.

mod drain;
mod instances;
mod reading;
mod start;

use super::{
    Test, TestError,
    baseline::Baseline,
    cluster::Cluster,
    explain,
    history::{Event, Incident},
    input::{PARTITIONS, partition_of},
    log::Log,
    output::{Output, Tally},
    script::Script,
    supervisor::Supervisor,
    wire::{Decoder, Gate, Observer},
};
use crate::{messages::msg, serve::Traffic};
use ottla_world::ConnectionId;
use std::{
    ops::Range,
    time::{Duration, Instant},
};

/// How often the output is read.
const READ_INTERVAL: Duration = Duration::from_millis(100);
/// A wait in which the application stays active ends after this many times `--timeout`.
const MAX_WAIT_TIMEOUTS: u32 = 10;
/// The test stops waiting for an application that exits this often without progress.
const MAX_CRASHES: usize = 3;
/// This share of the input is held back until the end. Its commits show whether earlier records were skipped.
const RESERVE_PERCENT: usize = 10;

pub struct Run<'a> {
    pub test: &'a Test,
    pub baseline: &'a Baseline,
    pub cluster: Cluster,
    pub application: Supervisor,
    pub seen: Observer,
    pub gate: Gate<'a>,
    pub notes: Vec<String>,
    /// The record that is produced without its value.
    pub bad_record: Option<usize>,
    /// The records that were produced after the fault.
    pub after_fault: Range<usize>,
    /// The output when it was last read.
    pub outputs: Vec<Output>,
    pub tally: Tally,
    pub startup: Duration,
    log: Log,
    read_at: Instant,
    results: Vec<Output>,
    results_at: Instant,
    results_script: Option<Script>,
}

impl Run<'_> {
    /// Serves the application until `is_done`, for at most `limit`. Returns whether it is done.
    pub fn wait(&mut self, limit: Duration, mut is_done: impl FnMut(&Self) -> bool) -> Result<bool, TestError> {
        let started = Instant::now();
        loop {
            self.serve()?;
            if is_done(self) {
                return Ok(true);
            }
            if started.elapsed() >= limit {
                return Ok(false);
            }
            self.supervise()?;
            if self.read_at.elapsed() >= READ_INTERVAL {
                self.poll_results()?;
                self.read_output();
                self.show_progress();
                self.log.limit_size();
            }
        }
    }

    /// Like [`Run::wait`], but gives up only when the application is idle for `idle_timeout`, does not start, or keeps exiting. Fails
    /// if it is still active after `MAX_WAIT_TIMEOUTS` times the timeout.
    pub fn wait_while_active(
        &mut self,
        idle_timeout: Duration,
        mut is_done: impl FnMut(&Self) -> bool,
    ) -> Result<bool, TestError> {
        let timeout = self.test.options.timeout().max(idle_timeout);
        let (mut advances, mut crashes, mut result) = (self.seen.pace.advances, self.application.crashes.len(), false);
        self.seen.pace.restart_clock();
        let has_ended = self.wait(timeout * MAX_WAIT_TIMEOUTS, |run| {
            if run.seen.pace.advances > advances {
                (advances, crashes) = (run.seen.pace.advances, run.application.crashes.len());
            }
            let is_starting = run.seen.offsets.fetched_partitions() == 0;
            result = is_done(run);
            result
                || run.application.crashes.len() >= crashes + MAX_CRASHES
                || run.seen.pace.idle() >= if is_starting { timeout } else { idle_timeout }
        })?;
        let seconds = (timeout * MAX_WAIT_TIMEOUTS).as_secs();
        if has_ended { Ok(result) } else { Err(TestError::Application(msg!(test_never_idle, seconds))) }
    }

    fn serve(&mut self) -> Result<(), TestError> {
        self.flush();
        for traffic in self.cluster.poll()? {
            let decoder = Decoder { metadata: self.cluster.metadata(), matcher: &self.baseline.matcher };
            match traffic {
                Traffic::Request(connection, frame) => {
                    let call = decoder.call(&frame);
                    self.seen.on_request(connection, &frame, &call);
                    self.gate.push(connection, call, frame);
                    self.flush();
                }
                Traffic::Response(connection, frame) if self.seen.on_response(connection, &frame, decoder) => {
                    self.cluster.server.respond(connection, frame);
                }
                Traffic::Response(connection, _) => {
                    self.record(Incident::AcknowledgementLost);
                    self.close(connection);
                }
                Traffic::Closed(connection) => self.close(connection),
            }
        }
        Ok(())
    }

    fn flush(&mut self) {
        self.gate.flush(&self.seen, |connection, frame| self.cluster.server.lab_mut().send_outside(connection, frame));
    }

    fn close(&mut self, connection: ConnectionId) {
        self.gate.discard(connection);
        self.seen.on_close(connection, self.cluster.server.has_client(connection));
        self.cluster.server.disconnect(connection);
    }

    pub fn record(&mut self, incident: Incident) {
        let step = explain::incident_step(&incident, self.test.options.input());
        self.log.mark(format!("{} {}", step.name, step.text).trim_end());
        self.seen.history.push(Event::Incident(incident));
    }

    pub fn note(&mut self, note: String) {
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    /// The records that have been produced.
    pub fn sent(&self) -> Range<usize> {
        0..self.seen.offsets.records.len()
    }

    /// The next `percent` of the input, or what is left of it before the reserve.
    pub fn next_part(&self, percent: usize) -> Range<usize> {
        let (start, total) = (self.sent().end, self.test.input.records.len());
        let share = |percent: usize| if percent == 0 { 0 } else { (total * percent / 100).max(PARTITIONS as usize) };
        start..(start + share(percent)).min(total - share(RESERVE_PERCENT))
    }

    pub fn send_part(&mut self, percent: usize) -> Result<Range<usize>, TestError> {
        let part = self.next_part(percent);
        self.send(part.clone()).map(|()| part)
    }

    pub fn send(&mut self, records: impl Iterator<Item = usize> + Clone) -> Result<(), TestError> {
        for partition in 0..PARTITIONS {
            let own = records.clone().filter(|record| partition_of(*record) == partition);
            let contents =
                own.clone().map(|record| (&self.test.input.records[record], Some(record) != self.bad_record));
            let offsets = self.cluster.produce((self.test.options.input(), partition), contents)?;
            self.seen.offsets.records.extend(own.zip(offsets));
        }
        self.seen.pace.restart_clock();
        Ok(())
    }

    fn show_progress(&self) {
        self.test.console.progress(&if self.application.wanted == 0 && self.application.starts > 0 {
            msg!(test_progress_stopping).to_owned()
        } else if self.seen.offsets.fetched_partitions() == 0 {
            msg!(test_progress_starting).to_owned()
        } else {
            msg!(test_progress_records, sent = self.sent().len(), count = self.outputs.len())
        });
    }
}
