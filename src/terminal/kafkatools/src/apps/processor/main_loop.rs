//! The processor's main loop. Between polls the consumer only maintains its group membership, as in Java.

use super::{
    client::{Client, Offsets},
    dead_letters::DeadLetters,
    job::{Job, record_location},
    options::{CommitStrategy, OnError, Options},
};
use crate::{
    apps::{
        app::{App, AppInfo, describe_error},
        crash::{Crash, CrashPoint},
        http::{AttemptResult, Failure, RetryingClient},
        settings::{ClientSettings, describe_config_error},
    },
    messages::msg,
};
use ottla_client::flow::Handling;
use ottla_client::{ConsumerEvent, ConsumerRecord, OffsetAndMetadata, Producer, TopicPartition};
use ottla_java::{Clients, Library, Tool, options::Parsed};
use ottla_wire::config::ConfigKind;
use ottla_world::{Input, Signal, Time};
use std::{
    collections::{BTreeMap, VecDeque},
    ops::RangeInclusive,
};

/// How long Spring lets a listener finish its poll's records after a signal (`shutdownTimeout`).
const SPRING_SHUTDOWN_MS: u64 = 10_000;

/// The state of the main loop.
#[derive(Clone, Debug, PartialEq)]
enum Stage {
    /// Polling for records.
    Polling,
    /// Ready for the next polled record.
    Next,
    /// Processing until this time.
    Processing(Time),
    /// Waiting for the service's response.
    AwaitingResponse,
    /// A dead letter is being written.
    DeadLettering,
    /// An offset commit is in flight.
    Committing,
    /// Closing the consumer before exiting with this code.
    Closing(u8),
}

/// A consumer application that runs the job `J` on the records it polls.
#[derive(Clone, Debug)]
pub(crate) struct Processor<J> {
    job: J,
    options: Options,
    consumer: Client,
    service: RetryingClient,
    /// When the first of the attempts began that the service has not answered.
    awaits_service_since: Option<Time>,
    dead_letters: Option<DeadLetters>,
    stage: Stage,
    /// The records from the last poll that are still waiting to be processed.
    batch: VecDeque<ConsumerRecord>,
    /// The records being processed, all in one request.
    current: Vec<ConsumerRecord>,
    /// The offsets to commit for processed records.
    processed: Offsets,
    /// The number of records taken so far, including the current ones.
    taken: u64,
    /// The number of the last record covered by a commit request.
    committed: u64,
    /// The exit code after a signal. The current records are finished first.
    signal_exit_code: Option<u8>,
    /// When a Spring application that has had a signal exits without closing its consumer.
    shutdown_deadline: Option<Time>,
    /// For each partition, the offset of the record that failed last, and how often it has.
    failures: BTreeMap<TopicPartition, (i64, u32)>,
    /// Whether partitions were assigned since the last commit.
    has_new_partitions: bool,
}

impl<J: Job> App for Processor<J> {
    const CLASS: &'static str = J::CLASS;
    const ABOUT: &'static AppInfo = J::ABOUT;

    fn start(tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<Processor<J>, String> {
        let (job, address) = J::read(parsed)?;
        let settings = ClientSettings::read(tool, parsed)?;
        let options = Options::read(parsed, &settings)?;
        let consumer = Client::new(tool, &settings, &options, J::ABOUT.name)?;
        let producer = settings.for_client(ConfigKind::Producer, &[("client.id", J::ABOUT.name)]);
        let dead_letters = (options.on_error == OnError::DeadLetter).then(|| {
            Producer::new(&producer, tool).map(|producer| DeadLetters::new(producer, options.dead_letters.clone()))
        });
        tool.println(options.commit.describe(&options.group));
        Ok(Processor {
            job,
            service: RetryingClient::new(address),
            awaits_service_since: None,
            options,
            consumer,
            dead_letters: dead_letters.transpose().map_err(describe_config_error)?,
            stage: Stage::Polling,
            batch: VecDeque::new(),
            current: Vec::new(),
            processed: Offsets::new(),
            taken: 0,
            committed: 0,
            signal_exit_code: None,
            shutdown_deadline: None,
            failures: BTreeMap::new(),
            has_new_partitions: false,
        })
    }

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        if let Input::Signal(signal) = input {
            self.signal_exit_code = Some(if *signal == Signal::Interrupt { 130 } else { 128 + signal.number() });
            let deadline = self.is_spring().then(|| tool.cx.now().plus_millis(SPRING_SHUTDOWN_MS));
            self.shutdown_deadline = self.shutdown_deadline.or(deadline);
        }
        if let Some(code) =
            self.signal_exit_code.filter(|_| self.shutdown_deadline.is_some_and(|at| at <= tool.cx.now()))
        {
            tool.error_line(msg!(app_shutdown_timeout, seconds = SPRING_SHUTDOWN_MS / 1000));
            return tool.exit(code);
        }
        self.consumer.handle(tool.cx, input);
        let was_sent = self.service.has_sent();
        let attempt = self.service.handle(tool.cx, input);
        // The service does the work even if this program dies before the response.
        if !was_sent && self.service.has_sent() {
            let handling = if self.job.is_idempotent() { Handling::DoneOnce } else { Handling::Done };
            self.consumer.report(tool.cx, handling, &self.current);
        }
        let send_result = self.dead_letters.as_mut().and_then(|dlq| dlq.handle(tool, input));
        self.consumer.advance(tool.cx, matches!(self.stage, Stage::Polling | Stage::Closing(_)));
        if let Some(attempt) = attempt {
            self.handle_service_result(tool, attempt);
        }
        if let Some(send_result) = send_result {
            self.handle_dead_letter_result(tool, send_result);
        }
        self.handle_events(tool);
        while !tool.has_exited() && self.step(tool) {
            self.handle_events(tool);
        }
        self.consumer.log(tool);
    }

    fn next_wakeup(&self) -> Option<Time> {
        let work = if let Stage::Processing(until) = self.stage { Some(until) } else { None };
        let consumer = self.consumer.next_wakeup(self.stage == Stage::Polling);
        let dlq = self.dead_letters.as_ref().and_then(DeadLetters::next_wakeup);
        [work, consumer, dlq, self.service.next_wakeup(), self.shutdown_deadline].into_iter().flatten().min()
    }

    fn clients(&self) -> Clients<'_> {
        let dlq = self.dead_letters.as_ref().map(DeadLetters::clients).unwrap_or_default();
        let (library, awaits_service_since) = (self.options.library.unwrap_or_default(), self.awaits_service_since);
        Clients { consumer: Some(self.consumer.inner()), library, awaits_service_since, ..dlq }
    }
}

impl<J: Job> Processor<J> {
    fn is_spring(&self) -> bool {
        self.options.library == Some(Library::Spring)
    }

    /// Advances one step. Returns false if the loop must wait.
    fn step(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        match &self.stage {
            Stage::Polling => self.poll(tool),
            Stage::Next => self.next(tool),
            Stage::Processing(until) if *until <= tool.cx.now() => self.process_current(tool),
            Stage::Closing(code) if self.consumer.inner().is_closed() => {
                tool.println(msg!(app_consumed, count = self.taken));
                tool.exit(*code);
                false
            }
            _ => false,
        }
    }

    fn poll(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        let should_stop = self.options.count.is_some_and(|count| self.taken >= count);
        if let Some(code) = self.signal_exit_code.or(should_stop.then_some(0)) {
            self.consumer.close(tool.cx);
            self.stage = Stage::Closing(code);
            return true;
        }
        self.batch = self.consumer.poll_records(tool.cx).into();
        if self.batch.is_empty() {
            return false;
        }
        self.stage = Stage::Next;
        if self.options.commit == CommitStrategy::Before {
            let last = self.taken + self.batch.len() as u64;
            let offsets = self.batch.iter().map(next_offset).collect();
            self.commit(tool, offsets, last);
        }
        true
    }

    fn next(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        let is_interrupted = self.signal_exit_code.is_some() && !self.is_spring();
        if is_interrupted || self.options.count.is_some_and(|count| self.taken >= count) || self.batch.is_empty() {
            self.end_batch(tool);
            return true;
        }
        self.take_records();
        if Crash::crash_if_due(self.options.crash, tool, CrashPoint::BeforeProcessing, self.current_range()) {
            return false;
        }
        self.stage = Stage::Processing(tool.cx.now().plus_millis(self.options.work_ms));
        true
    }

    /// Commits what the strategy asks for, and returns to the records that were not processed, so that no commit skips them.
    fn end_batch(&mut self, tool: &mut Tool<'_, '_>) {
        let start = |record: ConsumerRecord| {
            (TopicPartition::new(record.topic, record.partition), OffsetAndMetadata::new(record.offset))
        };
        let unprocessed: Offsets = self.batch.drain(..).rev().map(start).collect();
        let is_librdkafka = self.options.library == Some(Library::Librdkafka);
        let is_auto = self.options.commit == CommitStrategy::Auto;
        if is_auto || self.options.library.is_some() {
            self.consumer.seek(tool.cx, &unprocessed);
        }
        let is_ahead = self.options.commit == CommitStrategy::Before || (is_auto && is_librdkafka);
        let offsets = if is_ahead { unprocessed } else { std::mem::take(&mut self.processed) };
        self.stage = Stage::Polling;
        if !offsets.is_empty() {
            self.commit(tool, offsets, self.taken);
        }
    }

    /// Takes the records for one request. A malformed record is taken alone.
    fn take_records(&mut self) {
        let remaining = self.options.count.map_or(u64::MAX, |count| count - self.taken);
        let max = J::MAX_RECORDS.min(usize::try_from(remaining).unwrap_or(usize::MAX));
        let valid = self.batch.iter().take(max).take_while(|record| self.job.check(record).is_ok()).count();
        self.current = self.batch.drain(..valid.max(1)).collect();
        self.taken += self.current.len() as u64;
    }

    /// The numbers of the current records, counted from 1.
    fn current_range(&self) -> RangeInclusive<u64> {
        self.taken + 1 - self.current.len() as u64..=self.taken
    }

    /// Sends the current records to the service, or applies `--on-error`.
    fn process_current(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        let Some(record) = self.current.first() else { return false };
        match (self.job.check(record), self.options.on_error, &mut self.dead_letters) {
            (Ok(()), ..) => {
                self.service.call(tool.cx, self.job.request(&self.current));
                self.awaits_service_since.get_or_insert(tool.cx.now());
                self.stage = Stage::AwaitingResponse;
                false
            }
            (Err(reason), _, Some(dlq)) => {
                tool.error_line(msg!(app_unparsable, record = record_location(record), why = reason));
                dlq.write(tool, record, &reason);
                self.stage = Stage::DeadLettering;
                false
            }
            (Err(reason), OnError::Skip, _) => {
                tool.error_line(msg!(app_unparsable_skipped, record = record_location(record), why = reason));
                self.consumer.report(tool.cx, Handling::Skipped, &self.current);
                self.mark_processed(tool)
            }
            (Err(reason), ..) => {
                tool.error_line(msg!(
                    app_unparsable_fatal,
                    name = J::ABOUT.name,
                    record = record_location(record),
                    why = reason
                ));
                tool.exit(1);
                false
            }
        }
    }

    fn handle_service_result(&mut self, tool: &mut Tool<'_, '_>, attempt: AttemptResult) {
        if self.stage != Stage::AwaitingResponse {
            return;
        }
        match attempt {
            AttemptResult::Responded(response) => match self.job.report(&self.current, &response) {
                Ok(lines) => {
                    lines.iter().filter(|_| !self.options.is_quiet).for_each(|line| tool.println(line));
                    self.mark_processed(tool);
                }
                Err(reason) => {
                    tool.eprintln(format!("{}: {reason}", J::ABOUT.name));
                    tool.exit(1);
                }
            },
            // The service may stay down for ever, so a signal ends the retries.
            AttemptResult::Failed(_) if self.signal_exit_code.is_some() => self.put_back(tool),
            AttemptResult::Failed(Failure::Refused) if J::start_service(tool, self.service.address()) => {}
            AttemptResult::Failed(failure) => {
                self.handle_failure(tool, J::unreachable_message(self.service.address(), failure))
            }
        }
    }

    /// Retries the current records, or skips them after the last attempt. Spring retries by seeking back and polling again.
    fn handle_failure(&mut self, tool: &mut Tool<'_, '_>, error: String) {
        let Some(record) = self.current.first() else { return };
        let (offset, attempts) = self.failures.entry(next_offset(record).0).or_default();
        (*offset, *attempts) = (record.offset, if *offset == record.offset { *attempts + 1 } else { 1 });
        if *attempts == self.options.attempts {
            tool.error_line(msg!(
                app_attempts_exhausted,
                record = record_location(record),
                attempts = *attempts,
                error
            ));
            self.service.abandon();
            self.consumer.report(tool.cx, Handling::GivenUp(self.options.attempts), &self.current);
            self.mark_processed(tool);
        } else if self.is_spring() {
            self.put_back(tool);
        } else {
            tool.eprintln(msg!(app_retrying, error));
        }
    }

    /// Ends the batch before the current records.
    fn put_back(&mut self, tool: &mut Tool<'_, '_>) {
        self.service.abandon();
        self.taken -= self.current.len() as u64;
        self.current.drain(..).rev().for_each(|record| self.batch.push_front(record));
        self.end_batch(tool);
    }

    fn handle_dead_letter_result(&mut self, tool: &mut Tool<'_, '_>, send_result: Result<String, String>) {
        match send_result {
            Ok(location) => {
                tool.println(msg!(app_dead_lettered, place = location));
                self.consumer.report(tool.cx, Handling::Done, &self.current);
                self.mark_processed(tool);
            }
            Err(reason) => {
                tool.error_line(msg!(app_dead_letter_failed, name = J::ABOUT.name, why = reason));
                tool.exit(1);
            }
        }
    }

    /// Marks the current records as processed and applies the commit strategy. Returns false if `--crash-at after-processing`
    /// crashed the program.
    fn mark_processed(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        self.stage = Stage::Next;
        self.awaits_service_since = None;
        if Crash::crash_if_due(self.options.crash, tool, CrashPoint::AfterProcessing, self.current_range()) {
            return false;
        }
        let offsets: Offsets = std::mem::take(&mut self.current).iter().map(next_offset).collect();
        match self.options.commit {
            CommitStrategy::After => self.processed.extend(offsets),
            CommitStrategy::Each => self.commit(tool, offsets, self.taken),
            CommitStrategy::Auto => self.consumer.store(&offsets),
            CommitStrategy::Before | CommitStrategy::Never => {}
        }
        true
    }

    /// Starts a commit. The loop pauses until it completes.
    fn commit(&mut self, tool: &mut Tool<'_, '_>, mut offsets: Offsets, last: u64) {
        if Crash::crash_if_due(self.options.crash, tool, CrashPoint::BeforeCommit, self.committed + 1..=last) {
            return;
        }
        self.stage = Stage::Committing;
        // `commitSync()` and Spring also commit the partitions that have had no record. Otherwise a rebalance would reset those.
        if std::mem::take(&mut self.has_new_partitions)
            && matches!(self.options.library, Some(Library::Java | Library::Spring))
        {
            let consumer = self.consumer.inner();
            for partition in consumer.assignment() {
                let waiting = self.batch.iter().find(|record| record.partition == partition.partition);
                if let Some(offset) = waiting.map(|record| record.offset).or(consumer.position(&partition)) {
                    offsets.entry(partition).or_insert(OffsetAndMetadata::new(offset));
                }
            }
        }
        self.consumer.commit(tool.cx, offsets);
        self.committed = last;
    }

    fn handle_events(&mut self, tool: &mut Tool<'_, '_>) {
        for event in self.consumer.take_events() {
            match event {
                ConsumerEvent::Assigned { partitions } => {
                    self.has_new_partitions = true;
                    tool.println(msg!(app_assigned, partitions = names(&partitions)))
                }
                ConsumerEvent::Revoked { partitions } => {
                    tool.println(msg!(app_revoked, partitions = names(&partitions)))
                }
                ConsumerEvent::Lost { partitions } => tool.println(msg!(app_lost, partitions = names(&partitions))),
                ConsumerEvent::Committed { offsets, error } => {
                    let shown: Vec<String> = offsets.iter().map(|(p, at)| format!("{p}@{}", at.offset)).collect();
                    match error {
                        None if self.options.is_quiet => {}
                        None => tool.println(msg!(app_committed, offsets = shown.join(" "))),
                        Some(error) => {
                            tool.error_line(msg!(
                                app_commit_failed,
                                offsets = shown.join(" "),
                                error = describe_error(&error)
                            ));
                        }
                    }
                    self.on_committed(tool);
                }
                ConsumerEvent::Failed { error } if !matches!(self.stage, Stage::Closing(_)) => {
                    tool.error_line(format!("{}: {}: {}", J::ABOUT.name, error.simple_name(), describe_error(&error)));
                    tool.exit(1);
                }
                ConsumerEvent::Failed { .. } | ConsumerEvent::OutOfRange { .. } => {}
            }
        }
    }

    fn on_committed(&mut self, tool: &mut Tool<'_, '_>) {
        if self.stage == Stage::Committing {
            self.stage = Stage::Next;
            Crash::crash_if_due(self.options.crash, tool, CrashPoint::AfterCommit, 1..=self.committed);
        }
    }
}

/// The offset to commit after a record.
fn next_offset(record: &ConsumerRecord) -> (TopicPartition, OffsetAndMetadata) {
    let leader_epoch = record.leader_epoch;
    let at = OffsetAndMetadata { leader_epoch, ..OffsetAndMetadata::new(record.offset + 1) };
    (TopicPartition::new(record.topic.clone(), record.partition), at)
}

fn names(partitions: &[TopicPartition]) -> String {
    let names: Vec<String> = partitions.iter().map(ToString::to_string).collect();
    if names.is_empty() { "nothing".to_owned() } else { names.join(" ") }
}
