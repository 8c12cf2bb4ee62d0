//! `docker restart`, `stop`, `start` and `kill` in a lab with containers. The lab applies them to the containers' brokers.

use super::{
    args::Args,
    io::Io,
    launcher,
    pages::{long, with_value},
    ready, wrappers,
};
use crate::messages::msg;
use ottla_command::{
    getopt::Flag,
    program::{Invocation, Program},
};
use ottla_world::{Context, Input, Process, Time};
use std::any::Any;

/// The first word of a request to the lab. It is followed by `stop`, `kill` or `start`, and by container names.
pub const CONTAINER_REQUEST: &str = "container";
/// The response code that the lab returns while a broker is still shutting down.
pub const CONTAINER_STOPPING: u8 = 75;

const FLAGS: &[Flag] = &[with_value('t', "timeout", "SECONDS", ""), long('T', "time", "SECONDS", "")];
/// The default time that `docker stop` waits before it kills a container.
const TIMEOUT_SECONDS: u32 = 10;
const POLL_MS: u64 = 100;

#[derive(Clone, Debug)]
struct Lifecycle {
    name: &'static str,
    /// The subcommand. `restart` becomes `start` once the containers have stopped.
    action: String,
    args: Vec<String>,
    is_compose: bool,
    containers: Vec<String>,
    kill_at: Time,
    poll_at: Option<Time>,
}

/// Creates the `docker` or `docker-compose` process.
pub fn start(name: &'static str, call: &Invocation) -> Program {
    let mut args = wrappers::subcommand(name, call);
    if !matches!(args.first().map(String::as_str), Some("restart" | "stop" | "start" | "kill")) {
        return launcher::start(name, wrappers::docker, call);
    }
    let is_compose = name == "docker-compose" || call.args.first().is_some_and(|word| word == "compose");
    let action = args.remove(0);
    ready(
        Lifecycle { name, action, args, is_compose, containers: Vec::new(), kill_at: Time::MAX, poll_at: None },
        false,
    )
}

impl Lifecycle {
    /// Parses the arguments and checks that the containers exist. On failure, returns the error message.
    fn prepare(&mut self, cx: &Context<'_>) -> Result<(), String> {
        if !cx.resolver().has_containers() {
            return Err(msg!(unsupported_docker).to_owned());
        }
        let usage = msg!(wrapper_docker_lifecycle_usage);
        let args = Args::before_command("docker", FLAGS, &self.args).map_err(|_| usage)?;
        let seconds = args.value('t').or(args.value('T')).map_or(Ok(TIMEOUT_SECONDS), str::parse).map_err(|_| usage)?;
        self.kill_at = cx.now().plus_millis(1000 * u64::from(seconds));
        self.containers = match args.operands.is_empty() {
            true if self.is_compose => cx.containers().map(str::to_owned).collect(),
            true => return Err(usage.to_owned()),
            false => args.operands,
        };
        match self.containers.iter().find(|name| cx.containers().all(|known| known != name.as_str())) {
            Some(name) => Err(format!("Error response from daemon: No such container: {name}")),
            None => Ok(()),
        }
    }

    fn send_request(&mut self, cx: &mut Context<'_>) {
        let request = match self.action.as_str() {
            "start" => "start",
            "stop" | "restart" if cx.now() < self.kill_at => "stop",
            _ => "kill",
        };
        self.poll_at = None;
        cx.ask_host(
            [CONTAINER_REQUEST, request].map(str::to_owned).into_iter().chain(self.containers.clone()).collect(),
        );
    }

    fn exit(&self, cx: &mut Context<'_>, error: Option<&str>) {
        let mut io = Io::new(cx, self.name);
        match error {
            Some(line) => io.error_line(line),
            None => self.containers.iter().for_each(|name| io.line(name)),
        }
        io.finish();
        cx.exit(u8::from(error.is_some()));
    }
}

impl Process for Lifecycle {
    fn name(&self) -> &str {
        self.name
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        match input {
            Input::Start => match self.prepare(cx) {
                Ok(()) => self.send_request(cx),
                Err(line) => self.exit(cx, Some(&line)),
            },
            Input::Wake if self.poll_at.is_some() => self.send_request(cx),
            Input::HostAnswered { code: CONTAINER_STOPPING, .. } => self.poll_at = Some(cx.now().plus_millis(POLL_MS)),
            Input::HostAnswered { code: 0, .. } if self.action == "restart" => {
                "start".clone_into(&mut self.action);
                self.send_request(cx);
            }
            Input::HostAnswered { code, text } => self.exit(cx, (code != 0).then_some(text.as_str())),
            Input::Signal(signal) => cx.exit(128 + signal.number()),
            _ => {}
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.poll_at
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
