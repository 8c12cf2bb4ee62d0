//! The main loop of `kafka-console-producer`. It prompts for and reads a line only once Java's previous `send` would have
//! returned.

use super::{
    options::{CommandError, TABLE, check, producer_properties, reader_properties},
    reader::LineReader,
};
use crate::tools::tool::{Clients, Main, Tool};
use ottla_client::{JavaError, Producer, ProducerEvent, SendId};
use ottla_wire::KafkaVersion;
use ottla_world::{Input, Signal, Time};

const CALLBACK: &str = "org.apache.kafka.clients.producer.internals.ErrorLoggingCallback";

/// The `kafka-console-producer` tool.
#[derive(Clone, Debug, Default)]
pub struct ConsoleProducer {
    running: Option<Running>,
    stdin_buffer: Vec<u8>,
    end_of_input: bool,
}

#[derive(Clone, Debug)]
struct Running {
    producer: Producer,
    reader: LineReader,
    console: bool,
    sync: bool,
    /// With `--sync`, the send that is awaiting acknowledgement.
    awaited: Option<SendId>,
    /// Whether the prompt for the next line has been printed.
    prompted: bool,
    /// The exit code, once the producer is closing.
    closing: Option<u8>,
}

impl Main for ConsoleProducer {
    const CLASS: &'static str = "ConsoleProducer";

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        match input {
            Input::Start => self.start(tool),
            Input::Stdin(data) => self.stdin_buffer.extend_from_slice(data),
            Input::StdinClosed => self.end_of_input = true,
            Input::Signal(Signal::Interrupt) => self.interrupt(tool, 130),
            Input::Signal(signal) => self.interrupt(tool, 128 + signal.number()),
            input => {
                if let Some(running) = &mut self.running {
                    running.producer.handle(tool.cx, input);
                }
            }
        }
        self.drive(tool);
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.running.as_ref().and_then(|r| r.producer.next_wakeup())
    }

    fn clients(&self) -> Clients<'_> {
        let writing = self.running.as_ref().map(|running| Clients::writing(&running.producer, running.reader.topic()));
        writing.unwrap_or_default()
    }
}

impl ConsoleProducer {
    fn start(&mut self, tool: &mut Tool<'_, '_>) {
        match self.open(tool) {
            Ok(()) => {}
            Err(CommandError::Usage(message)) => tool.usage(&message, TABLE),
            Err(CommandError::Exception(error)) => {
                tool.print_attached_logs(&error);
                match error.class.starts_with("joptsimple.") {
                    true => tool.eprintln(error.text()),
                    false => tool.eprint_trace(&error),
                }
                tool.exit(1);
            }
        }
    }

    fn open(&mut self, tool: &mut Tool<'_, '_>) -> Result<(), CommandError> {
        let parsed = tool.parse(TABLE).map_err(|e| CommandError::Usage(e.text().to_owned()))?;
        if tool.version().has_zookeeper()
            && !["bootstrap-server", "help", "version"].iter().any(|name| parsed.has(name))
        {
            return Err(CommandError::Usage("Missing required option(s) [bootstrap-server]".to_owned()));
        }
        if parsed.is_empty || parsed.has("help") {
            let about = "This tool helps to read data from standard input and publish it to Kafka.";
            return Err(CommandError::Usage(about.to_owned()));
        }
        if parsed.has("version") {
            tool.print_version();
            tool.exit(0);
            return Ok(());
        }
        check(tool, &parsed)?;
        let class = parsed.value("line-reader")?.unwrap_or_default();
        let is_old = tool.version().has_zookeeper() && class == "kafka.tools.ConsoleProducer$LineMessageReader";
        if class != "org.apache.kafka.tools.LineMessageReader" && !is_old {
            return Err(CommandError::Exception(JavaError::new("java.lang.ClassNotFoundException", class)));
        }
        let reader = LineReader::new(&reader_properties(tool, &parsed)?)?.with_version(tool.version());
        let properties = producer_properties(tool, &parsed)?;
        let producer = tool.producer(&properties)?;
        let (console, sync) = (tool.has_console(), parsed.has("sync"));
        let running = Running { producer, reader, console, sync, awaited: None, prompted: false, closing: None };
        self.running = Some(running);
        Ok(())
    }

    fn interrupt(&mut self, tool: &mut Tool<'_, '_>, code: u8) {
        match &mut self.running {
            Some(running) => running.close(tool, code),
            None => tool.exit(code),
        }
    }

    /// Takes the next complete line from the input buffer. At end of input, the last line does not need a newline.
    fn next_line(&mut self) -> Option<String> {
        let end = self.stdin_buffer.iter().position(|b| *b == b'\n');
        let line: Vec<u8> = match end {
            Some(end) => self.stdin_buffer.drain(..=end).take(end).collect(),
            None if self.end_of_input && !self.stdin_buffer.is_empty() => std::mem::take(&mut self.stdin_buffer),
            None => return None,
        };
        let line = line.strip_suffix(b"\r").unwrap_or(&line);
        Some(String::from_utf8_lossy(line).into_owned())
    }

    fn drive(&mut self, tool: &mut Tool<'_, '_>) {
        loop {
            let Some(running) = &mut self.running else { return };
            running.poll(tool);
            if tool.has_exited() || !running.is_ready() {
                return;
            }
            if running.console && !std::mem::replace(&mut running.prompted, true) {
                tool.print(b">");
            }
            let line = self.next_line();
            let Some(running) = &mut self.running else { return };
            match line {
                Some(line) => running.send(tool, &line),
                None if self.end_of_input => running.close(tool, 0),
                None => return,
            }
        }
    }
}

impl Running {
    /// Whether the tool is ready to read the next line.
    fn is_ready(&self) -> bool {
        self.closing.is_none() && self.awaited.is_none() && !self.producer.is_blocked()
    }

    fn send(&mut self, tool: &mut Tool<'_, '_>, line: &str) {
        self.prompted = false;
        match self.reader.read(line) {
            Ok(record) => {
                let id = self.producer.send(tool.cx, record);
                self.awaited = self.sync.then_some(id);
            }
            Err(error) => {
                tool.eprint_trace(&error);
                self.close(tool, 1);
            }
        }
    }

    fn close(&mut self, tool: &mut Tool<'_, '_>, code: u8) {
        if self.closing.is_none() {
            self.closing = Some(code);
            self.producer.close(tool.cx);
        }
    }

    /// Polls the producer, reports failed sends, and exits once the producer is closed.
    fn poll(&mut self, tool: &mut Tool<'_, '_>) {
        self.producer.poll(tool.cx);
        self.producer.take_log().iter().for_each(|line| tool.log(line));
        for event in self.producer.take_events() {
            let awaited = self.awaited.take_if(|id| *id == event.send()).is_some();
            let ProducerEvent::Failed { topic, key_bytes, value_bytes, mut error, .. } = event else { continue };
            if tool.version() == KafkaVersion::V2_8 && error.is("InvalidRecordException") {
                // Kafka 2.8's producer ignores per-record errors.
                error.message = Some("One or more records have been rejected".to_owned());
            }
            if error.class == "java.lang.IllegalStateException" {
                // Java throws this directly from `send`.
                tool.eprint_trace(&error);
                self.close(tool, 1);
                continue;
            }
            if awaited {
                let class = "java.util.concurrent.ExecutionException";
                tool.eprint_trace(&JavaError::new(class, error.to_string()).caused_by(error));
                self.close(tool, 1);
                continue;
            }
            let size = |bytes: Option<u64>| bytes.map_or("null".to_owned(), |n| format!("{n} bytes"));
            let (key, value) = (size(key_bytes), size(value_bytes));
            let text =
                format!("Error when sending message to topic {topic} with key: {key}, value: {value} with error:");
            tool.log_exception(&text, &error, CALLBACK);
        }
        self.producer.take_log().iter().for_each(|line| tool.log(line));
        if let Some(code) = self.closing
            && self.producer.is_closed()
        {
            tool.exit(code);
        }
    }
}
