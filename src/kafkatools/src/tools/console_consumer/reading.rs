//! The loop of both console consumers: records come, are printed and counted. Serves them; invariant: each record handed out is settled with
//! its source at once, and what was fetched beyond is given back before closing.

use super::formatter::Formatter;
use crate::{
    java::Parsed,
    tools::tool::{Clients, Main, Tool},
};
use ottla_client::{ConsumerRecord, JavaError, LogLine};
use ottla_world::{Context, Input, Signal, Sink, Time};
use std::{collections::VecDeque, fmt::Debug};

/// How long a write to a pipe takes, in microseconds.
const PIPE_WRITE_US: u64 = 20;
/// A write to a pipe holds one record, plus this fraction of those printed so far. Long topics therefore need few events.
const PIPE_CHUNK_DIVISOR: u64 = 32;

/// Where records come from.
pub trait Source: Clone + Debug + 'static {
    /// The main class.
    const CLASS: &'static str;
    /// The class's name in log lines.
    const LOGGER: &'static str;
    /// What becomes of a record that can't be printed.
    const PASSING: &'static str;
    /// Starts it, or tells why not.
    fn start(tool: &mut Tool<'_, '_>) -> Option<Reading<Self>>;
    /// Takes an input.
    fn handle(&mut self, cx: &mut Context<'_>, input: &Input);
    /// Works on.
    fn work(&mut self, cx: &mut Context<'_>);
    /// Hands out what has come.
    ///
    /// # Errors
    /// What ends the reading.
    fn records(&mut self, cx: &mut Context<'_>) -> Result<Vec<ConsumerRecord>, JavaError>;
    /// A record is done with, printed or not.
    ///
    /// # Errors
    /// What ends the reading.
    fn settle(&mut self, record: &ConsumerRecord, printed: bool) -> Result<(), JavaError>;
    /// These were handed out and are not wanted.
    fn give_back(&mut self, records: &[ConsumerRecord]);
    /// What it logged.
    fn take_log(&mut self) -> Vec<LogLine>;
    /// What went wrong since.
    fn take_failure(&mut self) -> Option<JavaError>;
    /// Begins to close.
    fn close(&mut self, cx: &mut Context<'_>);
    /// Whether it is closed.
    fn is_closed(&self) -> bool;
    /// When it wants to be woken.
    fn next_wakeup(&self) -> Option<Time>;
    /// The consumer, for pictures.
    fn clients(&self) -> Clients<'_>;
}

/// A console consumer.
#[derive(Clone, Debug)]
pub struct ConsoleReader<S> {
    /// What it does, once it does something.
    pub running: Option<Box<Reading<S>>>,
}

impl<S> Default for ConsoleReader<S> {
    fn default() -> Self {
        ConsoleReader { running: None }
    }
}

/// A reading under way.
#[derive(Clone, Debug)]
pub struct Reading<S> {
    /// Where records come from.
    pub source: S,
    formatter: Formatter,
    /// Go on after a record that can't be printed.
    passes_errors: bool,
    /// Tell when it is over.
    tells_events: bool,
    max_messages: Option<u64>,
    timeout_ms: Option<u64>,
    count: u64,
    /// Records of the last poll that have not been printed yet.
    pending: VecDeque<ConsumerRecord>,
    /// The end of the pause after a write to a pipe.
    resume_at: Option<Time>,
    /// When waiting for the next record ends.
    deadline: Option<Time>,
    closing: Option<Ending>,
}

/// How the tool ends once the source is closed.
#[derive(Clone, Debug)]
struct Ending {
    code: u8,
    /// An exception that comes after the count.
    error: Option<JavaError>,
}

/// The tool's last words on an exception.
pub fn unknown_error(tool: &mut Tool<'_, '_>, error: &JavaError, logger: &'static str) {
    tool.log_exception("Unknown error when running consumer: ", error, logger);
    tool.exit(1);
}

impl<S: Source> Reading<S> {
    /// Begins to read.
    pub fn new(
        tool: &mut Tool<'_, '_>,
        source: S,
        parsed: &Parsed,
        formatter: Formatter,
        timeout_ms: Option<u64>,
    ) -> Self {
        let mut reading = Reading {
            source,
            formatter,
            passes_errors: ["skip-message-on-error", "reject-message-on-error"].iter().any(|name| parsed.has(name)),
            tells_events: parsed.has("enable-systest-events"),
            max_messages: None,
            timeout_ms,
            count: 0,
            pending: VecDeque::new(),
            resume_at: None,
            deadline: None,
            closing: None,
        };
        reading.wait_for_next(tool);
        match parsed.integer("max-messages") {
            Ok(Some(0)) => reading.close(tool, 0, None),
            Ok(max) => reading.max_messages = max.and_then(|count| u64::try_from(count).ok()),
            Err(error) => reading.close(tool, 1, Some(error)),
        }
        reading
    }

    /// Begins to wait for a record.
    fn wait_for_next(&mut self, tool: &Tool<'_, '_>) {
        // Java ends when more than the time has passed.
        self.deadline = self.timeout_ms.map(|ms| tool.cx.now().plus_millis(ms.saturating_add(1)));
    }

    fn close(&mut self, tool: &mut Tool<'_, '_>, code: u8, error: Option<JavaError>) {
        self.closing = Some(Ending { code, error });
        self.resume_at = None;
        self.source.give_back(&Vec::from(std::mem::take(&mut self.pending)));
        self.source.close(tool.cx);
    }

    /// Ends with an exception that the tool writes down, but not with a failure.
    fn give_up(&mut self, tool: &mut Tool<'_, '_>, error: &JavaError) {
        tool.log_exception("Error processing message, terminating consumer process: ", error, S::LOGGER);
        self.close(tool, 0, None);
    }

    fn work(&mut self, tool: &mut Tool<'_, '_>) {
        if self.resume_at.is_some_and(|at| at > tool.cx.now()) {
            return;
        }
        self.resume_at = None;
        // Like Java, it does not poll, and so does not commit, while records of the last poll are pending.
        match self.pending.is_empty() {
            true => self.source.work(tool.cx),
            false => self.print(tool),
        }
        while self.closing.is_none() && self.resume_at.is_none() {
            match self.source.records(tool.cx) {
                Ok(records) if records.is_empty() => break,
                Ok(records) => {
                    self.pending = records.into();
                    self.print(tool);
                }
                Err(error) => self.give_up(tool, &error),
            }
        }
        self.source.take_log().iter().for_each(|line| tool.log(line));
        if let Some(error) = self.source.take_failure().filter(|_| self.closing.is_none()) {
            self.give_up(tool, &error);
        }
        if self.closing.is_none() && self.deadline.is_some_and(|deadline| tool.cx.now() >= deadline) {
            self.give_up(tool, &JavaError { message: None, ..JavaError::timeout("") });
        }
        self.end(tool);
    }

    /// Prints pending records. Into a pipe it prints only a few and then pauses, so that it notices when the reader has exited.
    fn print(&mut self, tool: &mut Tool<'_, '_>) {
        let is_piped = matches!(tool.cx.stdio().stdout, Sink::Pipe(_));
        let limit = if is_piped { 1 + self.count / PIPE_CHUNK_DIVISOR } else { u64::MAX };
        for _ in 0..limit {
            let Some(record) = self.pending.pop_front() else { break };
            self.print_record(tool, &record);
        }
        self.resume_at = (is_piped && self.closing.is_none()).then(|| tool.cx.now() + PIPE_WRITE_US);
        self.wait_for_next(tool);
    }

    fn print_record(&mut self, tool: &mut Tool<'_, '_>, record: &ConsumerRecord) {
        self.count += 1;
        let mut text = Vec::new();
        let written = self.formatter.write(record, &mut text);
        tool.print(&text);
        let printed = match written {
            Ok(()) => true,
            Err(error) if self.passes_errors => {
                let text = format!("Error processing message, {} this message: ", S::PASSING);
                tool.log_exception(&text, &error, S::LOGGER);
                false
            }
            Err(error) => return self.close(tool, 1, Some(error)),
        };
        if let Err(error) = self.source.settle(record, printed) {
            self.close(tool, 1, Some(error));
        } else if !text.is_empty() && tool.cx.is_stdout_broken() {
            tool.eprintln("Unable to write to standard out, closing consumer.");
            self.close(tool, 0, None);
        } else if self.max_messages.is_some_and(|max| self.count >= max) {
            self.close(tool, 0, None);
        }
    }

    /// Ends the tool once the source is closed.
    fn end(&mut self, tool: &mut Tool<'_, '_>) {
        if self.closing.is_none() || !self.source.is_closed() {
            return;
        }
        self.source.take_log().iter().for_each(|line| tool.log(line));
        let Some(Ending { code, error }) = self.closing.clone() else { return };
        tool.eprintln(format!("Processed a total of {} messages", self.count));
        if self.tells_events {
            tool.println("shutdown_complete");
        }
        match error {
            Some(error) => unknown_error(tool, &error, S::LOGGER),
            None => tool.exit(code),
        }
    }

    fn signal(&mut self, tool: &mut Tool<'_, '_>, code: u8) {
        match self.closing {
            None => self.close(tool, code, None),
            Some(_) => self.closing = Some(Ending { code, error: None }),
        }
    }
}

impl<S: Source> Main for ConsoleReader<S> {
    const CLASS: &'static str = S::CLASS;

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        match (input, &mut self.running) {
            (Input::Start, _) => self.running = S::start(tool).map(Box::new),
            (Input::Signal(signal), running) => {
                let code = if *signal == Signal::Interrupt { 130 } else { 128 + signal.number() };
                match running {
                    Some(running) => running.signal(tool, code),
                    None => tool.exit(code),
                }
            }
            (input, Some(running)) => running.source.handle(tool.cx, input),
            _ => {}
        }
        if let Some(running) = &mut self.running {
            running.work(tool);
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        let running = self.running.as_ref()?;
        let deadline = running.deadline.filter(|_| running.closing.is_none());
        running.resume_at.or_else(|| [running.source.next_wakeup(), deadline].into_iter().flatten().min())
    }

    fn clients(&self) -> Clients<'_> {
        self.running.as_ref().map(|running| running.source.clients()).unwrap_or_default()
    }
}
