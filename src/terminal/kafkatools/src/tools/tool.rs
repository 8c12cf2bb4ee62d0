//! Runs a Java program as a simulated process. Output is buffered while an input is handled, then written before any exit.

use super::{
    command_of,
    old_options::{hint, hints_enabled},
    output::Output,
};
use crate::{
    diagnostic::Cause,
    java::{self, OptionSpec, Parsed},
    legacy,
};
use ottla_client::{Admin, Consumer, JavaError, Jvm, Level, LogLine, Producer, ShareConsumer};
use ottla_command::{
    files::{Files, resolve},
    program::Invocation,
};
use ottla_wire::{KafkaVersion, config::ConfigKind};
use ottla_world::{Context, Fd, Input, Process, Resolver, Signal, Sink, Source, Time};
use std::{any::Any, borrow::Cow, collections::BTreeMap, fmt::Debug};

/// The JVM's startup time.
pub const STARTUP_US: u64 = 300_000;

/// A Java program.
pub trait Main: Clone + Debug + 'static {
    /// The main class, as `jps` shows it.
    const CLASS: &'static str;
    /// The main class of this process, for a type that runs several classes.
    fn main_class(&self) -> &'static str {
        Self::CLASS
    }
    /// Handles one input.
    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input);
    /// The next wakeup time.
    fn next_wakeup(&self) -> Option<Time>;
    /// The program's Kafka clients, for the diagram.
    fn clients(&self) -> Clients<'_> {
        Clients::default()
    }
}

/// A program's Kafka clients and the topics that it uses.
#[derive(Clone, Copy, Debug, Default)]
pub struct Clients<'a> {
    /// The program's producer.
    pub producer: Option<&'a Producer>,
    /// The program's consumer.
    pub consumer: Option<&'a Consumer>,
    /// The program's share consumer.
    pub share_consumer: Option<&'a ShareConsumer>,
    /// The program's admin client.
    pub admin: Option<&'a Admin>,
    /// The topic to consume, even before the consumer subscribes.
    pub source: Option<&'a str>,
    /// The topic to produce to, even before the first send.
    pub target: Option<&'a str>,
}

impl<'a> Clients<'a> {
    /// A producer and its topic.
    pub fn writing(producer: &'a Producer, target: &'a str) -> Clients<'a> {
        Clients { producer: Some(producer), target: Some(target), ..Clients::default() }
    }

    /// A single consumer.
    pub fn reading(consumer: &'a Consumer) -> Clients<'a> {
        Clients { consumer: Some(consumer), ..Clients::default() }
    }

    /// Whether the program has or will create a Kafka client.
    pub fn are_there(&self) -> bool {
        self.reads() || self.writes() || self.admin.is_some()
    }

    /// Whether the program consumes records.
    pub fn reads(&self) -> bool {
        self.consumer.is_some() || self.share_consumer.is_some() || self.source.is_some()
    }

    /// Whether the program produces records.
    pub fn writes(&self) -> bool {
        self.producer.is_some() || self.target.is_some()
    }
}

/// The program's context while it handles one input.
#[derive(Debug)]
pub struct Tool<'a, 'w> {
    /// The simulation context of the process.
    pub cx: &'a mut Context<'w>,
    /// The command line and environment.
    pub invocation: &'a Invocation,
    output: Output,
    /// An `[ottla]` line that explains a failure during this input.
    hint: Option<String>,
    exit: Option<ExitStatus>,
}

/// A program's exit status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ExitStatus {
    /// A normal exit with this code.
    Code(u8),
    /// Killed by SIGKILL.
    Crash,
}

impl Tool<'_, '_> {
    /// Prints a line on standard output, using the wording of the tool's version.
    pub fn println(&mut self, line: impl AsRef<str>) {
        self.print(self.versioned_text(line.as_ref()).as_bytes());
        self.print(b"\n");
    }

    fn versioned_text<'t>(&self, text: &'t str) -> Cow<'t, str> {
        legacy::versioned_text(self.version(), command_of(self.invocation), text)
    }

    /// Prints the `--version` output.
    pub fn print_version(&mut self) {
        self.println(legacy::release(self.version()));
    }

    /// Prints this version's warnings about topic configs.
    pub fn print_config_warnings(&mut self, configs: &BTreeMap<String, String>) {
        let version = self.version();
        configs
            .iter()
            .filter_map(|(name, value)| legacy::warning(version, name, value))
            .for_each(|text| self.println(text));
    }

    /// Parses the command line with this version's options.
    ///
    /// # Errors
    /// The same errors as [`Parsed::parse`].
    pub fn parse(&self, table: &'static [OptionSpec]) -> Result<Parsed, JavaError> {
        legacy::parse(table, self.invocation)
    }

    /// Creates a producer with the defaults of the tool's Kafka version.
    ///
    /// # Errors
    /// The same errors as [`Producer::new`].
    pub fn producer(&mut self, properties: &BTreeMap<String, String>) -> Result<Producer, JavaError> {
        legacy::producer(self, properties)
    }

    /// Creates a consumer with the defaults of the tool's Kafka version.
    ///
    /// # Errors
    /// The same errors as [`Consumer::new`].
    pub fn consumer(&mut self, properties: &BTreeMap<String, String>) -> Result<Consumer, JavaError> {
        Consumer::in_jvm(&legacy::client_settings(self, ConfigKind::Consumer, properties), self)
    }

    /// The tool's Kafka version.
    pub fn version(&self) -> KafkaVersion {
        super::version_of(self.invocation)
    }

    /// Prints bytes on standard output.
    pub fn print(&mut self, data: &[u8]) {
        self.output.write(Fd::Stdout, data);
    }

    /// Prints a line on standard error.
    pub fn eprintln(&mut self, line: impl AsRef<str>) {
        self.eprint(line.as_ref());
        self.eprint("\n");
    }

    /// Prints on standard error.
    pub fn eprint(&mut self, text: impl AsRef<str>) {
        let text = self.versioned_text(text.as_ref());
        self.output.write(Fd::Stderr, text.as_bytes());
    }

    /// Prints a warning or an error, and records its level and cause as a diagnostic.
    pub fn report(&mut self, fd: Fd, text: &str, level: Option<Level>, cause: Cause) {
        let text = self.versioned_text(text);
        self.output.report(fd, &text, level, cause);
    }

    /// Prints an error message on standard error, and records it as a diagnostic.
    pub fn error_line(&mut self, line: impl AsRef<str>) {
        self.report(Fd::Stderr, line.as_ref(), None, Cause::default());
        self.eprint("\n");
    }

    /// Prints a stack trace on standard error, as `printStackTrace` does.
    pub fn eprint_trace(&mut self, error: &JavaError) {
        self.report(Fd::Stderr, &java::stack_trace(error), None, Cause::from_exception(error));
    }

    /// Prints a stack trace and an empty line on standard error.
    pub fn eprintln_trace(&mut self, error: &JavaError) {
        self.eprint_trace(error);
        self.eprint("\n");
    }

    /// Prints a stack trace and an empty line on standard output.
    pub fn println_trace(&mut self, error: &JavaError) {
        self.report(Fd::Stdout, &java::stack_trace(error), None, Cause::from_exception(error));
        self.print(b"\n");
    }

    fn print_uncaught(&mut self, error: &JavaError) {
        let text = format!("Exception in thread \"main\" {}", java::stack_trace(error));
        self.report(Fd::Stderr, &text, None, Cause::from_exception(error));
    }

    /// Writes a log line to standard error, unless its logger is suppressed in this Kafka version.
    pub fn log(&mut self, line: &LogLine) {
        self.log_with_cause(line, Cause::from_log_line(line));
    }

    fn log_with_cause(&mut self, line: &LogLine, cause: Cause) {
        if legacy::logs(self.version(), line.logger) {
            let text = java::log_line(self.cx.wall_ms(), line);
            self.report(Fd::Stderr, &text, Some(line.level), cause);
        }
    }

    /// Logs a message at level ERROR.
    pub fn log_error(&mut self, text: impl Into<String>, logger: &'static str) {
        self.log(&java::error_line(text, logger));
    }

    /// Writes an ERROR line whose text is a whole stack trace, as `LOG.error(Utils.stackTrace(e))` does.
    pub fn log_trace(&mut self, error: &JavaError, logger: &'static str) {
        let time = ottla_command::calendar::DateTime::from_millis(self.cx.wall_ms()).log4j();
        let text = format!("[{time}] ERROR {} ({logger})\n", java::stack_trace(error));
        self.report(Fd::Stderr, &text, Some(Level::Error), Cause::from_exception(error));
    }

    /// Prints an exception's message and stack trace on standard error and exits with code 1. In Kafka 2.8 the exception is
    /// uncaught instead.
    pub fn die(&mut self, error: &JavaError) {
        if self.version() == KafkaVersion::V2_8 {
            self.print_uncaught(error);
            return self.exit(1);
        }
        self.error_line(error.message.as_deref().unwrap_or("null"));
        self.eprintln_trace(error);
        self.exit(1);
    }

    /// Logs an ERROR line followed by a stack trace.
    pub fn log_exception(&mut self, text: &str, error: &JavaError, logger: &'static str) {
        self.log_exception_at(Level::Error, text, error, logger);
    }

    /// Logs a line at `level`, followed by a stack trace.
    pub fn log_exception_at(&mut self, level: Level, text: &str, error: &JavaError, logger: &'static str) {
        let line = LogLine { level, text: format!("{text}\n{}", java::stack_trace(error)), logger };
        self.log_with_cause(&line, Cause::from_exception(error));
    }

    /// Writes the lines that were logged before an exception.
    pub fn print_attached_logs(&mut self, error: &JavaError) {
        error.log.iter().for_each(|line| self.log(line));
    }

    /// Prints a message and the help on standard error and exits with code 1 (`CommandLineUtils.printUsageAndExit`).
    pub fn usage(&mut self, message: &str, table: &[OptionSpec]) {
        self.eprintln(message);
        self.eprint(java::help(self.help_width(), legacy::table(self.invocation).unwrap_or(table)));
        self.exit(1);
    }

    /// The width of the real tool's help table in this version.
    pub fn help_width(&self) -> Option<usize> {
        let spec = super::find(command_of(self.invocation))?;
        spec.old_help_width.filter(|_| self.version().has_zookeeper()).or(spec.help_width)
    }

    /// Prints an uncaught exception and exits with code 1.
    pub fn uncaught(&mut self, error: &JavaError) {
        self.print_attached_logs(error);
        self.print_uncaught(error);
        self.exit(1);
    }

    /// Exits with `code` once the current input has been handled. The first requested exit status wins.
    pub fn exit(&mut self, code: u8) {
        self.exit.get_or_insert(ExitStatus::Code(code));
    }

    /// Kills the program with SIGKILL after this input, without a graceful shutdown.
    pub fn crash(&mut self) {
        self.exit.get_or_insert(ExitStatus::Crash);
    }

    /// Whether [`Tool::exit`] or [`Tool::crash`] has been called.
    pub fn has_exited(&self) -> bool {
        self.exit.is_some()
    }

    /// Whether standard input and output are interactive (`System.console()`).
    pub fn has_console(&self) -> bool {
        let stdio = self.cx.stdio();
        matches!(stdio.stdin, Source::Terminal(_))
            && (matches!(stdio.stdout, Sink::Terminal(_)) || matches!(stdio.stdout, Sink::Capture(_)))
    }

    /// Reads a file, resolving `path` against the working directory.
    pub fn read_file(&mut self, path: &str) -> Option<String> {
        let name = resolve(&self.invocation.cwd, path);
        Files::new(self.cx).read_all(&name).map(|data| String::from_utf8_lossy(&data).into_owned())
    }

    /// Reads a file that should contain JSON. Most of Kafka's tools do not say where the JSON is malformed, so if the tool fails
    /// in a terminal, an `[ottla]` line gives the position.
    pub fn read_json_file(&mut self, path: &str) -> Option<String> {
        let text = self.read_file(path)?;
        self.hint = java::json::hint(path, &text);
        Some(text)
    }

    /// Sets the `[ottla]` line that a terminal shows if the program fails during this input.
    pub fn hint(&mut self, line: String) {
        self.hint = Some(line + "\n");
    }

    /// Reads and parses a properties file.
    ///
    /// # Errors
    /// `java.nio.file.NoSuchFileException` if the file cannot be read.
    pub fn load_properties(&mut self, path: &str) -> Result<BTreeMap<String, String>, JavaError> {
        let missing = || java::throwable("java.nio.file.NoSuchFileException", path);
        let text = self.read_file(path).ok_or_else(missing)?;
        Ok(self.parse_properties(path, &text))
    }

    /// Parses the text of a properties file. If Java misreads its encoding, an `[ottla]` line in the terminal says so.
    pub fn parse_properties(&mut self, path: &str, text: &str) -> BTreeMap<String, String> {
        if matches!(self.cx.stdio().stderr, Sink::Terminal(_)) && hints_enabled(self.invocation) {
            java::encoding_hint(path, text).into_iter().for_each(|line| self.eprintln(line));
        }
        java::parse_properties(text)
    }
}

impl Jvm for Tool<'_, '_> {
    fn resolver(&self) -> Resolver<'_> {
        self.cx.resolver()
    }

    fn read_bytes(&self, path: &str) -> Option<bytes::Bytes> {
        Files::new(self.cx).read_all(&resolve(&self.invocation.cwd, path))
    }

    fn jvm_options(&self) -> &str {
        self.invocation.env.variables.get("KAFKA_OPTS").map_or("", String::as_str)
    }

    fn client_version(&self) -> KafkaVersion {
        self.version()
    }
}

/// An object-safe [`Main`], so that one process type can run any program.
trait AnyMain: Any + Debug {
    fn class(&self) -> &'static str;
    fn handle_input(&mut self, tool: &mut Tool<'_, '_>, input: &Input);
    fn wakeup(&self) -> Option<Time>;
    fn kafka_clients(&self) -> Clients<'_>;
    fn clone_main(&self) -> Box<dyn AnyMain>;
}

impl<M: Main> AnyMain for M {
    fn class(&self) -> &'static str {
        self.main_class()
    }

    fn handle_input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        self.input(tool, input);
    }

    fn wakeup(&self) -> Option<Time> {
        self.next_wakeup()
    }

    fn kafka_clients(&self) -> Clients<'_> {
        self.clients()
    }

    fn clone_main(&self) -> Box<dyn AnyMain> {
        Box::new(self.clone())
    }
}

/// A Java program as a process.
#[derive(Debug)]
pub struct JavaProcess {
    main: Box<dyn AnyMain>,
    invocation: Invocation,
}

impl JavaProcess {
    /// Creates a process that runs `main`.
    pub fn boxed(main: impl Main, invocation: &Invocation) -> Box<dyn Process> {
        Box::new(JavaProcess { main: Box::new(main), invocation: invocation.clone() })
    }

    /// The program, if it is an `M`.
    pub fn main<M: Main>(&self) -> Option<&M> {
        (self.main.as_ref() as &dyn Any).downcast_ref()
    }

    /// The command line and environment.
    pub(crate) fn invocation(&self) -> &Invocation {
        &self.invocation
    }

    /// The value of an environment variable.
    pub fn variable(&self, name: &str) -> Option<&str> {
        self.invocation.env.variables.get(name).map(String::as_str)
    }

    /// The program's Kafka clients.
    pub fn clients(&self) -> Clients<'_> {
        self.main.kafka_clients()
    }
}

impl Process for JavaProcess {
    fn name(&self) -> &str {
        self.main.class()
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        let mut tool = Tool { cx, invocation: &self.invocation, output: Output::default(), hint: None, exit: None };
        if input == Input::Start
            && let Some(warning) = super::run_class::deprecation_warning(&self.invocation.name)
        {
            tool.println(warning);
        }
        self.main.handle_input(&mut tool, &input);
        let Tool { cx, mut output, hint: own_hint, exit, .. } = tool;
        if matches!(exit, Some(ExitStatus::Code(1..))) && matches!(cx.stdio().stderr, Sink::Terminal(_)) {
            let text = own_hint.filter(|_| hints_enabled(&self.invocation)).or_else(|| hint(&self.invocation));
            output.write(Fd::Stderr, text.unwrap_or_default().as_bytes());
        }
        output.flush(cx);
        match exit {
            Some(ExitStatus::Code(code)) => cx.exit(code),
            Some(ExitStatus::Crash) => cx.signal(cx.pid(), Signal::Kill),
            None => {}
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.main.wakeup()
    }

    fn ignores_sigpipe(&self) -> bool {
        // The sample applications end on SIGPIPE, so that `| head` stops them.
        let name = command_of(&self.invocation);
        !crate::APPLICATIONS.commands.iter().any(|command| command.name == name)
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(JavaProcess { main: self.main.clone_main(), invocation: self.invocation.clone() })
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
