//! The main loop of `kafka-console-producer`. It prompts for and reads a line only once Java's previous `send` would have
//! returned.

use super::{
    options::{CommandError, TABLE, check, producer_properties, reader_properties},
    reader::LineReader,
};
use crate::plugin::{ReaderClass, RecordReader};
use bytes::BytesMut;
use ottla_client::{JavaError, Producer, ProducerEvent, ProducerRecord, SendId};
use ottla_command::program::Invocation;
use ottla_java::{Clients, Main, Script, Tool};
use ottla_wire::KafkaVersion;
use ottla_world::{Input, Signal, Time};
use std::task::Poll;

const CALLBACK: &str = "org.apache.kafka.clients.producer.internals.ErrorLoggingCallback";

/// The `kafka-console-producer` tool.
#[derive(Clone, Debug, Default)]
pub struct ConsoleProducer {
    running: Option<Running>,
    stdin_buffer: BytesMut,
    /// The number of bytes at the start of `stdin_buffer` that are known to have no newline.
    searched: usize,
    end_of_input: bool,
    plugin_class: Option<ReaderClass>,
}

#[derive(Clone, Debug)]
struct Running {
    producer: Producer,
    reader: LineReader,
    plugin: Option<Box<dyn RecordReader>>,
    /// A line that the plugin has yet to serialize.
    unserialized: Option<ProducerRecord>,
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

    fn script(&self, invocation: &Invocation) -> Script {
        crate::script(invocation)
    }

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
                    if let Some(plugin) = running.plugin.as_mut().filter(|_| running.closing.is_none()) {
                        plugin.handle(tool.cx, input);
                    }
                }
            }
        }
        self.drive(tool);
    }

    fn next_wakeup(&self) -> Option<Time> {
        let running = self.running.as_ref()?;
        let plugin = running.plugin.as_ref().filter(|_| running.closing.is_none());
        [running.producer.next_wakeup(), plugin.and_then(|plugin| plugin.next_wakeup())].into_iter().flatten().min()
    }

    fn clients(&self) -> Clients<'_> {
        let writing = self.running.as_ref().map(|running| Clients::writing(&running.producer, running.reader.topic()));
        writing.unwrap_or_default()
    }
}

impl ConsoleProducer {
    /// A producer that has one more line reader on its class path.
    pub fn with_reader(class: ReaderClass) -> ConsoleProducer {
        ConsoleProducer { plugin_class: Some(class), ..ConsoleProducer::default() }
    }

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
        let plugin_class = self.plugin_class.as_ref().filter(|plugin| plugin.name == class);
        if class != "org.apache.kafka.tools.LineMessageReader" && !is_old && plugin_class.is_none() {
            return Err(CommandError::Exception(JavaError::new("java.lang.ClassNotFoundException", class)));
        }
        let properties = reader_properties(tool, &parsed)?;
        let reader =
            LineReader::new(&properties)?.with_version(tool.version()).omitting_line_numbers(plugin_class.is_some());
        let plugin = plugin_class.map(|class| (class.configure)(tool, &properties)).transpose()?;
        let properties = producer_properties(tool, &parsed)?;
        let producer = tool.producer(&properties)?;
        let (console, sync) = (tool.has_console() && plugin.is_none(), parsed.has("sync"));
        let running = Running {
            producer,
            reader,
            plugin,
            unserialized: None,
            console,
            sync,
            awaited: None,
            prompted: false,
            closing: None,
        };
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
        let from = std::mem::take(&mut self.searched);
        let line = match self.stdin_buffer[from..].iter().position(|b| *b == b'\n') {
            Some(at) => self.stdin_buffer.split_to(from + at + 1),
            None if self.end_of_input && !self.stdin_buffer.is_empty() => self.stdin_buffer.split(),
            None => {
                self.searched = self.stdin_buffer.len();
                return None;
            }
        };
        let line = line.strip_suffix(b"\n").unwrap_or(&line);
        let line = line.strip_suffix(b"\r").unwrap_or(line);
        Some(String::from_utf8_lossy(line).into_owned())
    }

    fn drive(&mut self, tool: &mut Tool<'_, '_>) {
        loop {
            let Some(running) = &mut self.running else { return };
            let is_waiting = running.run_plugin(tool).is_pending();
            running.poll(tool);
            if tool.has_exited() || is_waiting || !running.is_ready() {
                return;
            }
            if running.console && !std::mem::replace(&mut running.prompted, true) {
                tool.print(b">");
            }
            let line = self.next_line();
            let Some(running) = &mut self.running else { return };
            match line {
                Some(line) => running.read(tool, &line),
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

    fn read(&mut self, tool: &mut Tool<'_, '_>, line: &str) {
        self.prompted = false;
        match self.reader.read(line) {
            Ok(record) if self.plugin.is_some() => self.unserialized = Some(record),
            result => self.send(tool, result),
        }
    }

    /// Lets the plugin finish its configuration, and sends the line that it holds once that is serialized.
    fn run_plugin(&mut self, tool: &mut Tool<'_, '_>) -> Poll<()> {
        let Some(plugin) = self.plugin.as_mut().filter(|_| self.closing.is_none()) else { return Poll::Ready(()) };
        let result = match (std::task::ready!(plugin.prepare(tool)), &self.unserialized) {
            (Err(error), _) => Err(error),
            (Ok(()), Some(line)) => std::task::ready!(plugin.serialize(tool.cx, line)),
            (Ok(()), None) => return Poll::Ready(()),
        };
        self.unserialized = None;
        self.send(tool, result);
        Poll::Ready(())
    }

    fn send(&mut self, tool: &mut Tool<'_, '_>, record: Result<ProducerRecord, JavaError>) {
        match record {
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
