//! A worker's script, `main` method and shutdown hook (Kafka's `AbstractConnectCli`).

use crate::{
    config::{Mode, WorkerConfig},
    files::load_properties,
    herder::Herder,
    log,
    worker::Properties,
};
use ottla_client::JavaError;
use ottla_java::{Clients, Main, Tool};
use ottla_world::{Input, Sink, Stdio, Time};
use std::fmt;

const LOGGER: &str = "org.apache.kafka.connect.cli.AbstractConnectCli";

/// The differences between the two scripts.
struct Script {
    class: &'static str,
    /// The arguments in the script's usage line.
    script_usage: &'static str,
    /// The arguments in the main class's usage line.
    class_usage: &'static str,
    /// The output file for `-daemon`.
    output: &'static str,
}

const STANDALONE: Script = Script {
    class: "ConnectStandalone",
    script_usage: "connect-standalone.properties [connector1.properties connector2.json ...]",
    class_usage: "worker.properties [connector1.properties connector2.json ...]",
    output: "logs/connectStandalone.out",
};

const DISTRIBUTED: Script = Script {
    class: "ConnectDistributed",
    script_usage: "connect-distributed.properties",
    class_usage: "worker.properties",
    output: "logs/connectDistributed.out",
};

/// A Connect worker as a Java program.
#[derive(Clone)]
pub(crate) struct ConnectMain {
    mode: Mode,
    pub herder: Option<Box<Herder>>,
    /// The exit code for the signal that began the shutdown.
    signal_code: Option<u8>,
}

/// Prints only the class, so that the site does not link the herder's `Debug` code.
impl fmt::Debug for ConnectMain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.main_class())
    }
}

impl ConnectMain {
    pub(super) fn new(mode: Mode) -> ConnectMain {
        ConnectMain { mode, herder: None, signal_code: None }
    }

    fn script(&self) -> &'static Script {
        match self.mode {
            Mode::Standalone => &STANDALONE,
            Mode::Distributed => &DISTRIBUTED,
        }
    }

    fn start(&mut self, tool: &mut Tool<'_, '_>) {
        let (script, invocation) = (self.script(), tool.invocation);
        match invocation.args.split_first() {
            None => {
                tool.println(format!("USAGE: {} [-daemon] {}", invocation.name, script.script_usage));
                tool.exit(1);
            }
            Some((first, rest)) if first == "-daemon" => daemonize(tool, rest, script.output),
            Some(_) if invocation.args.iter().any(|arg| arg == "--help") => {
                log::info(tool, &format!("Usage: {} {}", script.class, script.class_usage), LOGGER);
                tool.exit(1);
            }
            Some((file, connector_files)) => match self.start_herder(tool, file, connector_files) {
                Ok(herder) => self.herder = Some(Box::new(herder)),
                Err(error) => {
                    tool.print_attached_logs(&error);
                    tool.log_exception("Stopping due to error", &error, LOGGER);
                    tool.exit(2);
                }
            },
        }
    }

    fn start_herder(&self, tool: &mut Tool<'_, '_>, file: &str, connectors: &[String]) -> Result<Herder, JavaError> {
        let properties = if file.is_empty() { Properties::new() } else { load_properties(tool, file)? };
        let config = WorkerConfig::new(tool, self.mode, &properties)?;
        // A distributed worker ignores its other arguments.
        let connectors = if self.mode == Mode::Standalone { connectors.to_vec() } else { Vec::new() };
        Herder::start(tool, config, connectors)
    }
}

/// Runs the same command in the background, with its output in a file.
fn daemonize(tool: &mut Tool<'_, '_>, args: &[String], output: &str) {
    let mut invocation = tool.invocation.clone();
    invocation.args = args.to_vec();
    // The worker starts even if its log file cannot be written.
    _ = tool.cx.disk().replace(output, b"");
    let file = Sink::File(output.to_owned());
    invocation.spawn(tool.cx, Stdio { stdout: file.clone(), stderr: file, ..Stdio::null() });
    tool.exit(0);
}

impl Main for ConnectMain {
    const CLASS: &'static str = "java";

    fn main_class(&self) -> &'static str {
        self.script().class
    }

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        match input {
            Input::Start => self.start(tool),
            Input::Signal(signal) if self.signal_code.is_none() => {
                let code = *self.signal_code.insert(128 + signal.number());
                match &mut self.herder {
                    Some(herder) => herder.stop(tool),
                    None => tool.exit(code),
                }
            }
            _ => {}
        }
        let Some(herder) = &mut self.herder else { return };
        herder.handle(tool, input);
        if let Some(code) = herder.exit() {
            tool.exit(self.signal_code.unwrap_or(code));
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.herder.as_ref()?.next_wakeup()
    }

    fn clients(&self) -> Clients<'_> {
        let worker = self.herder.as_ref().and_then(|herder| herder.worker());
        worker.and_then(|worker| worker.clients().first().copied()).unwrap_or_default()
    }
}
