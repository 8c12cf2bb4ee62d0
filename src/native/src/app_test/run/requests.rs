//! `--send`: gives the application its input as requests, one at a time, while the cluster keeps serving.

use super::{MAX_CRASHES, Run};
use crate::{
    app_test::{
        TestError,
        history::{Event, Incident},
        output::RESULTS,
        script::Script,
    },
    messages::msg,
};
use std::{
    collections::VecDeque,
    time::{Duration, Instant},
};

/// The requests of a part that have not started after this time are left out, because a request can take a second.
const PART_TIME: Duration = Duration::from_secs(3);
/// The pause between two attempts to reach the application grows by this step, up to `MAX_PAUSE_STEPS` of them.
const PAUSE_STEP: Duration = Duration::from_millis(100);
const MAX_PAUSE_STEPS: u32 = 5;
/// After this many attempts, the next record is tried, in case the application rejects this one.
const MAX_ATTEMPTS: u32 = 20;
/// The time in which an instance that has survived a fault must accept a request again.
const RECOVERY_TIME: Duration = Duration::from_secs(15);
/// The idle time in which an outbox must send a stored event. Its relay may poll slowly, or wait for a lease to expire.
const OUTBOX_TIME: Duration = Duration::from_secs(35);
/// The share of the input that follows the fault.
const LAST_PERCENT: usize = 10;

#[derive(Default)]
pub(crate) struct Requests {
    queue: VecDeque<usize>,
    deadline: Option<Instant>,
    current: Option<(usize, Script)>,
    /// The first record that has not been queued.
    pub(super) end: usize,
    /// The number of the application's start in which it last accepted a request.
    pub(super) accepted_in_start: usize,
    /// Why the last request failed. It is `None` if it was accepted.
    pub failure: Option<String>,
}

impl Requests {
    pub(super) fn enqueue(&mut self, records: impl Iterator<Item = usize>) {
        self.queue.extend(records);
        self.end = self.end.max(self.queue.back().map_or(0, |last| last + 1));
        self.allow(PART_TIME);
    }

    /// Sets the time after which queued requests are left out.
    pub(crate) fn allow(&mut self, time: Duration) {
        self.deadline = Some(Instant::now() + time);
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.queue.is_empty() && self.current.is_none()
    }
}

impl Run<'_> {
    /// Records the answer to the current request, and starts the next one.
    pub(super) fn make_requests(&mut self) -> Result<(), TestError> {
        let Some(line) = &self.test.options.send else { return Ok(()) };
        if let Some((record, script)) = self.requests.current.take_if(|(_, script)| script.is_over()) {
            self.requests.failure = script.finish().err();
            let is_accepted = self.requests.failure.is_none();
            self.seen.history.push(Event::Answered { record, is_accepted });
            if is_accepted {
                self.seen.offsets.left_behind.insert(record);
                self.requests.accepted_in_start = self.application.starts;
                self.seen.pace.advance();
            }
        }
        if self.requests.deadline.is_some_and(|deadline| Instant::now() >= deadline) {
            // The next part starts with the records that were left out.
            self.requests.end = self.requests.queue.drain(..).next().unwrap_or(self.requests.end);
        }
        let is_up = self.application.serving() > 0 && self.application.wanted > 0;
        let is_free = self.requests.current.is_none();
        if let Some(record) = self.requests.queue.pop_front_if(|_| is_up && is_free) {
            let (input, mut environment) = (&self.test.input.records[record], self.cluster.environment());
            environment.extend([("OTTLA_KEY".into(), input.key.clone()), ("OTTLA_VALUE".into(), input.text.clone())]);
            let script = Script::start(line, &environment, self.test.options.timeout());
            self.requests.current =
                Some((record, script.map_err(|error| TestError::Script("--send", error.to_string()))?));
        }
        Ok(())
    }

    /// Makes requests until one is accepted, and returns whether one was.
    ///
    /// A request that has had an effect is never repeated, because the repetition could complete what it left half done.
    pub(super) fn wait_until_accepting(&mut self) -> Result<bool, TestError> {
        let (started, crashes) = (Instant::now(), self.application.crashes.len() + MAX_CRASHES);
        let is_crashing = |run: &Run<'_>| run.application.crashes.len() >= crashes;
        let mut record = self.unused_record()?;
        for attempt in 1.. {
            let answers = self.seen.requests(record);
            self.send(record..=record)?;
            self.wait(Duration::MAX, |run| run.requests.is_idle() || is_crashing(run))?;
            if self.seen.requests(record) > answers && self.requests.failure.is_none() {
                return Ok(true);
            }
            let limit = if self.is_starting() { self.test.options.timeout() } else { RECOVERY_TIME };
            if started.elapsed() >= limit || is_crashing(self) {
                break;
            }
            self.wait(PAUSE_STEP * attempt.min(MAX_PAUSE_STEPS), |_| false)?;
            let has_effect =
                self.tally.counts.contains_key(&record) || self.seen.writes().any(|it| it.records.contains(&record));
            if has_effect || attempt % MAX_ATTEMPTS == 0 {
                record = self.unused_record()?;
            }
        }
        Ok(false)
    }

    fn unused_record(&self) -> Result<usize, TestError> {
        let record = Some(self.sent().end).filter(|record| *record < self.test.input.records.len());
        record.ok_or_else(|| TestError::Options(msg!(test_records_used_up).to_owned()))
    }

    /// Waits for the requests, and for the output of the records from `first`.
    pub(crate) fn wait_for_events(&mut self, first: usize) -> Result<(), TestError> {
        let idle_timeout = self.baseline.behavior.idle_timeout;
        let may_be_in_outbox = |run: &Run<'_>| {
            let is_stored = |record: usize| record >= first && run.tally.count(record, RESULTS) > 0;
            run.test.options.results.is_some() && run.missing().any(is_stored)
        };
        let is_complete = |run: &Run<'_>| run.requests.is_idle() && run.missing().all(|record| record < first);
        if !self.wait_while_active(idle_timeout, is_complete)? && may_be_in_outbox(self) {
            let gap = self.seen.pace.idle();
            self.wait_while_active(OUTBOX_TIME.saturating_sub(idle_timeout), is_complete)?;
            self.seen.pace.longest_gap += gap;
        }
        Ok(())
    }

    /// Lets the application recover from a fault. Returns whether it accepts requests again.
    pub(crate) fn resume_requests(&mut self) -> Result<bool, TestError> {
        self.gate.open();
        self.application.wanted = 1;
        self.requests.allow(Duration::ZERO);
        self.wait(Duration::MAX, |run| run.requests.is_idle())?;
        self.wait_until_accepting()
    }

    /// Makes some more requests after the fault, and stops the application.
    pub(super) fn drain_requests(&mut self) -> Result<(), TestError> {
        let mut is_accepting = self.resume_requests()?;
        if is_accepting {
            self.send_part(LAST_PERCENT)?;
            self.wait_for_events(0)?;
        }
        // An outbox may be sent only after a restart.
        if !is_accepting || self.missing().next().is_some() {
            self.record(Incident::LastChance);
            self.shut_down(true)?;
            self.application.wanted = 1;
            let first = self.sent().end;
            is_accepting = self.wait_until_accepting()?;
            if is_accepting {
                self.wait_for_events(first)?;
            }
            if is_accepting && self.catch_up()? && self.missing().next().is_none() {
                self.is_stuck = true;
                self.note(msg!(test_note_restarted_service).to_owned());
            }
        }
        if is_accepting {
            self.requests.failure = None;
            self.wait_until_quiet(|_| true)?;
        }
        let is_incomplete = self.missing().next().is_some();
        self.stop(is_incomplete)
    }
}
