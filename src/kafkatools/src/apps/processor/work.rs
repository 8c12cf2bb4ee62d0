//! The processor's main loop. Between polls the consumer only maintains its group membership, as in Java.

use super::{
    dead_letters::DeadLetters,
    job::{Job, place},
    options::{CommitWhen, OnError, Options},
};
use crate::{
    apps::{
        app::{App, AppInfo, explained},
        crash::{Crash, Point},
        http::{CallStatus, Caller},
        settings::{ClientSettings, refused},
    },
    java::Parsed,
    messages::msg,
    tools::{Clients, Tool},
};
use ottla_client::{Consumer, ConsumerEvent, ConsumerRecord, OffsetAndMetadata, Producer, TopicPartition};
use ottla_wire::config::ConfigKind;
use ottla_world::{Input, Signal, Time};
use std::{
    collections::{BTreeMap, VecDeque},
    ops::RangeInclusive,
};

type Offsets = BTreeMap<TopicPartition, OffsetAndMetadata>;

/// The state of the main loop.
#[derive(Clone, Debug, PartialEq)]
enum Stage {
    /// Polling for records.
    Polling,
    /// Ready for the next polled record.
    Next,
    /// Processing until this time.
    Working(Time),
    /// Waiting for the service's response.
    Calling,
    /// A dead letter is being written.
    DeadLettering,
    /// A commit is under way.
    Committing,
    /// Closing the consumer before exiting with this code.
    Closing(u8),
}

/// A processor with a job.
#[derive(Clone, Debug)]
pub struct Processor<J> {
    job: J,
    options: Options,
    consumer: Consumer,
    service: Caller,
    dead_letters: Option<DeadLetters>,
    stage: Stage,
    /// The rest of the last poll.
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
    stopping: Option<u8>,
}

impl<J: Job> App for Processor<J> {
    const CLASS: &'static str = J::CLASS;
    const ABOUT: &'static AppInfo = J::ABOUT;

    fn start(tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<Processor<J>, String> {
        let (job, address) = J::read(parsed)?;
        let options = Options::read(parsed)?;
        let settings = ClientSettings::read(tool, parsed)?;
        let auto = (options.commit == CommitWhen::Auto).to_string();
        let mut chosen = settings.for_client(
            ConfigKind::Consumer,
            &[("client.id", J::ABOUT.name), ("auto.offset.reset", "earliest"), ("session.timeout.ms", "6000")],
        );
        chosen.insert("group.id".to_owned(), options.group.clone());
        chosen.insert("enable.auto.commit".to_owned(), auto);
        let mut consumer = Consumer::with_resolver(&chosen, tool.cx.resolver()).map_err(refused)?;
        consumer.subscribe(std::slice::from_ref(&options.topic)).map_err(refused)?;
        let producer = settings.for_client(ConfigKind::Producer, &[("client.id", J::ABOUT.name)]);
        let dead_letters = (options.on_error == OnError::DeadLetter).then(|| {
            Producer::with_resolver(&producer, tool.cx.resolver())
                .map(|producer| DeadLetters::new(producer, options.dead_letters.clone()))
        });
        tool.println(options.commit.describe(&options.group));
        Ok(Processor {
            job,
            service: Caller::new(address),
            options,
            consumer,
            dead_letters: dead_letters.transpose().map_err(refused)?,
            stage: Stage::Polling,
            batch: VecDeque::new(),
            current: Vec::new(),
            processed: Offsets::new(),
            taken: 0,
            committed: 0,
            stopping: None,
        })
    }

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        if let Input::Signal(signal) = input {
            self.stopping = Some(if *signal == Signal::Interrupt { 130 } else { 128 + signal.number() });
        }
        self.consumer.handle(tool.cx, input);
        let called = self.service.handle(tool.cx, input);
        let dead_lettered = self.dead_letters.as_mut().and_then(|letters| letters.handle(tool, input));
        match self.stage {
            Stage::Polling | Stage::Closing(_) => self.consumer.poll(tool.cx),
            _ => self.consumer.keep_alive(tool.cx),
        }
        if let Some(called) = called {
            self.called(tool, called);
        }
        if let Some(dead_lettered) = dead_lettered {
            self.dead_lettered(tool, dead_lettered);
        }
        self.events(tool);
        while !tool.has_exited() && self.step(tool) {
            self.events(tool);
        }
        self.consumer.take_log().iter().for_each(|line| tool.log(line));
    }

    fn next_wakeup(&self) -> Option<Time> {
        let work = if let Stage::Working(until) = self.stage { Some(until) } else { None };
        let polls = self.stage == Stage::Polling;
        let consumer = if polls { self.consumer.next_poll() } else { self.consumer.next_wakeup() };
        let letters = self.dead_letters.as_ref().and_then(DeadLetters::next_wakeup);
        [work, consumer, letters, self.service.next_wakeup()].into_iter().flatten().min()
    }

    fn clients(&self) -> Clients<'_> {
        let letters = self.dead_letters.as_ref().map(DeadLetters::clients).unwrap_or_default();
        Clients { consumer: Some(&self.consumer), ..letters }
    }
}

impl<J: Job> Processor<J> {
    /// Advances one step. Returns false if the loop must wait.
    fn step(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        match &self.stage {
            Stage::Polling => self.poll(tool),
            Stage::Next => self.next(tool),
            Stage::Working(until) if *until <= tool.cx.now() => self.process_current(tool),
            Stage::Closing(code) if self.consumer.is_closed() => {
                tool.println(msg!(app_consumed, count = self.taken));
                tool.exit(*code);
                false
            }
            _ => false,
        }
    }

    fn poll(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        let is_over = self.options.count.is_some_and(|count| self.taken >= count);
        if let Some(code) = self.stopping.or(is_over.then_some(0)) {
            self.consumer.close(tool.cx);
            self.stage = Stage::Closing(code);
            return true;
        }
        self.batch = self.consumer.poll_records(tool.cx).into();
        if self.batch.is_empty() {
            return false;
        }
        self.stage = Stage::Next;
        if self.options.commit == CommitWhen::Before {
            let last = self.taken + self.batch.len() as u64;
            let offsets = self.batch.iter().map(position).collect();
            self.commit(tool, offsets, last);
        }
        true
    }

    fn next(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        let is_over = self.stopping.is_some() || self.options.count.is_some_and(|count| self.taken >= count);
        if is_over || self.batch.is_empty() {
            self.batch.clear();
            self.stage = Stage::Polling;
            if self.options.commit == CommitWhen::After && !self.processed.is_empty() {
                let offsets = std::mem::take(&mut self.processed);
                self.commit(tool, offsets, self.taken);
            }
            return true;
        }
        self.take_records();
        if Crash::strike(self.options.crash, tool, Point::BeforeProcessing, self.current_range()) {
            return false;
        }
        self.stage = Stage::Working(tool.cx.now().plus_millis(self.options.work_ms));
        true
    }

    /// Takes the records for one request. A malformed record is taken alone.
    fn take_records(&mut self) {
        let room = self.options.count.map_or(u64::MAX, |count| count - self.taken);
        let max = J::MAX_RECORDS.min(usize::try_from(room).unwrap_or(usize::MAX));
        let good = self.batch.iter().take(max).take_while(|record| self.job.check(record).is_ok()).count();
        self.current = self.batch.drain(..good.max(1)).collect();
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
                self.stage = Stage::Calling;
                false
            }
            (Err(why), _, Some(letters)) => {
                tool.error_line(msg!(app_unparsable, record = place(record), why));
                letters.write(tool, record, &why);
                self.stage = Stage::DeadLettering;
                false
            }
            (Err(why), OnError::Skip, _) => {
                tool.error_line(msg!(app_unparsable_skipped, record = place(record), why));
                self.done(tool)
            }
            (Err(why), ..) => {
                tool.error_line(msg!(app_unparsable_fatal, name = J::ABOUT.name, record = place(record), why));
                tool.exit(1);
                false
            }
        }
    }

    fn called(&mut self, tool: &mut Tool<'_, '_>, called: CallStatus) {
        if self.stage != Stage::Calling {
            return;
        }
        match called {
            CallStatus::Answered(response) => match self.job.report(&self.current, &response) {
                Ok(lines) => {
                    lines.iter().for_each(|line| tool.println(line));
                    self.done(tool);
                }
                Err(why) => {
                    tool.eprintln(format!("{}: {why}", J::ABOUT.name));
                    tool.exit(1);
                }
            },
            CallStatus::Failed(failure) => {
                tool.eprintln(msg!(app_retrying, error = J::no_answer(self.service.address(), failure)));
            }
        }
    }

    fn dead_lettered(&mut self, tool: &mut Tool<'_, '_>, dead_lettered: Result<String, String>) {
        match dead_lettered {
            Ok(place) => {
                tool.println(msg!(app_dead_lettered, place));
                self.done(tool);
            }
            Err(why) => {
                tool.error_line(msg!(app_dead_letter_failed, name = J::ABOUT.name, why));
                tool.exit(1);
            }
        }
    }

    /// Marks the current records as processed.
    fn done(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        self.stage = Stage::Next;
        if Crash::strike(self.options.crash, tool, Point::AfterProcessing, self.current_range()) {
            return false;
        }
        let offsets: Offsets = std::mem::take(&mut self.current).iter().map(position).collect();
        match self.options.commit {
            CommitWhen::After => self.processed.extend(offsets),
            CommitWhen::Each => self.commit(tool, offsets, self.taken),
            CommitWhen::Before | CommitWhen::Auto | CommitWhen::Never => {}
        }
        true
    }

    /// Starts a commit. The loop pauses until it completes.
    fn commit(&mut self, tool: &mut Tool<'_, '_>, offsets: Offsets, last: u64) {
        if Crash::strike(self.options.crash, tool, Point::BeforeCommit, self.committed + 1..=last) {
            return;
        }
        self.stage = Stage::Committing;
        self.consumer.commit(tool.cx, Some(offsets));
        self.committed = last;
    }

    fn events(&mut self, tool: &mut Tool<'_, '_>) {
        for event in self.consumer.take_events() {
            match event {
                ConsumerEvent::Assigned { partitions } => {
                    tool.println(msg!(app_assigned, partitions = names(&partitions)))
                }
                ConsumerEvent::Revoked { partitions } => {
                    tool.println(msg!(app_revoked, partitions = names(&partitions)))
                }
                ConsumerEvent::Lost { partitions } => tool.println(msg!(app_lost, partitions = names(&partitions))),
                ConsumerEvent::Committed { offsets, error } => {
                    let shown: Vec<String> = offsets.iter().map(|(p, at)| format!("{p}@{}", at.offset)).collect();
                    match error {
                        None => tool.println(msg!(app_committed, offsets = shown.join(" "))),
                        Some(error) => {
                            tool.error_line(msg!(
                                app_commit_failed,
                                offsets = shown.join(" "),
                                error = explained(&error)
                            ));
                        }
                    }
                    self.committed(tool);
                }
                ConsumerEvent::Failed { error } if !matches!(self.stage, Stage::Closing(_)) => {
                    tool.error_line(format!("{}: {}: {}", J::ABOUT.name, error.simple_name(), explained(&error)));
                    tool.exit(1);
                }
                ConsumerEvent::Failed { .. } | ConsumerEvent::OutOfRange { .. } => {}
            }
        }
    }

    fn committed(&mut self, tool: &mut Tool<'_, '_>) {
        if self.stage == Stage::Committing {
            self.stage = Stage::Next;
            Crash::strike(self.options.crash, tool, Point::AfterCommit, 1..=self.committed);
        }
    }
}

/// The offset to commit after a record.
fn position(record: &ConsumerRecord) -> (TopicPartition, OffsetAndMetadata) {
    let leader_epoch = record.leader_epoch;
    let at = OffsetAndMetadata { leader_epoch, ..OffsetAndMetadata::new(record.offset + 1) };
    (TopicPartition::new(record.topic.clone(), record.partition), at)
}

fn names(partitions: &[TopicPartition]) -> String {
    let names: Vec<String> = partitions.iter().map(ToString::to_string).collect();
    if names.is_empty() { "nothing".to_owned() } else { names.join(" ") }
}
