//! The `python3` process: runs the interpreter from call to call, and delivers signals.

use crate::{
    Blocked, Ending, Exited, Outcome, Status,
    call::{Args, Exception, Progress, Request},
    client::{ClientTable, is_continuation},
    command::{self, EarlyExit},
    kafka_python::{DELIVERY_SIGNAL, KafkaPython},
    late_commit::LateCommit,
    pacing::Pacing,
    project,
    registry::{self, RegistryRequests},
    services::Services,
    stdin::Stdin,
    system,
};
use ottla_command::program::Invocation;
use ottla_interpreter::{Call, Interpreter, Launch, Next, Project, Reply, Stream, Turn, Value};
use ottla_java::{Cause, Clients, Diagnostic, Diagnostics};
use ottla_world::{Context, Fd, Input, Process, Signal, Time};
use std::{any::Any, collections::BTreeSet};

/// The time between announcing a program and starting its interpreter. The page downloads the interpreter meanwhile.
const LAUNCH_MS: u64 = 20;

/// A Python program as a process.
#[derive(Clone, Debug)]
pub(crate) struct PythonProcess {
    invocation: Invocation,
    argv: Vec<String>,
    /// Empty once the program has started.
    project: Project,
    phase: Phase,
    status: Status,
    pacing: Pacing,
    stdin: Stdin,
    services: Services,
    registry: RegistryRequests,
    clients: ClientTable,
    kafka_python: KafkaPython,
    /// The signals for which the program has installed a handler.
    handled: BTreeSet<u8>,
    /// Signals that wait for an uninterruptible call to return.
    deferred: BTreeSet<u8>,
    /// The call that a signal handler interrupted and when it was made, so that its timeout does not restart.
    interrupted: Option<PendingCall>,
    late_commit: Option<LateCommit>,
}

#[derive(Clone, Debug)]
enum Phase {
    Created,
    /// The source code is arriving on standard input.
    ReadingSource,
    Launching(Time),
    Running(Interpreter, PendingCall),
    Ended,
}

/// The call that the program is blocked in.
#[derive(Clone, Debug)]
struct PendingCall {
    call: Call,
    since: Time,
    /// When it is first attempted.
    starts_at: Time,
    is_started: bool,
    is_interruptible: bool,
    deadline: Option<Time>,
}

impl PythonProcess {
    /// A process that has not started yet.
    pub(crate) fn new(invocation: Invocation) -> PythonProcess {
        PythonProcess {
            invocation,
            argv: Vec::new(),
            project: Project::default(),
            phase: Phase::Created,
            status: Status::default(),
            pacing: Pacing::default(),
            stdin: Stdin::default(),
            services: Services::default(),
            registry: RegistryRequests::default(),
            clients: ClientTable::default(),
            kafka_python: KafkaPython::default(),
            handled: BTreeSet::new(),
            deferred: BTreeSet::new(),
            interrupted: None,
            late_commit: None,
        }
    }

    /// What the program is doing.
    pub(crate) fn status(&self) -> &Status {
        &self.status
    }

    /// Its Kafka clients.
    pub(crate) fn clients(&self) -> Clients<'_> {
        self.kafka_python.extend_view(self.clients.view())
    }

    /// Reads the command line and the source code.
    fn load(&mut self, cx: &mut Context<'_>) -> Result<(), EarlyExit> {
        let mut source = None;
        if matches!(self.phase, Phase::Created) {
            let script = command::script(cx, &self.invocation)?;
            self.project = project::locate(&self.invocation, &script);
            (self.status.file, self.status.path, self.argv) = (script.file, script.path, script.argv);
            (self.phase, source) = (Phase::ReadingSource, script.source);
        }
        if source.is_none() {
            source = self.stdin.read_all(cx).map(|data| command::decode(&self.status.file, &data)).transpose()?;
        }
        if let Some(source) = source {
            ottla_interpreter::announce();
            project::add_files(&mut self.project, cx.own_disk(), &source);
            self.status.source = source.into();
            self.phase = Phase::Launching(cx.now().plus_millis(LAUNCH_MS));
        }
        Ok(())
    }

    fn launch(&mut self, cx: &mut Context<'_>) {
        let launch = Launch {
            path: self.status.file.clone(),
            source: self.status.source.to_string(),
            argv: self.argv.clone(),
            environment: self.invocation.env.variables.clone().into_iter().collect(),
            seed: cx.rng().below(u64::MAX),
        };
        let (interpreter, turn) = Interpreter::start_in(launch, &std::mem::take(&mut self.project));
        self.handle_turn(cx, interpreter, turn);
    }

    /// Prints what the program printed, and registers its next call or ends the process.
    fn handle_turn(&mut self, cx: &mut Context<'_>, mut interpreter: Interpreter, turn: Turn) {
        let Turn { mut output, next } = turn;
        let has_failed = matches!(next, Next::Exit { code: 1.., line: Some(_) } | Next::Exit { code: 1, .. });
        let error = output.pop_if(|(stream, _)| has_failed && *stream == Stream::Stderr).map(|(_, text)| text);
        for (stream, text) in output {
            cx.print(if stream == Stream::Stdout { Fd::Stdout } else { Fd::Stderr }, text);
        }
        let is_overtaken = |commit: &mut LateCommit| matches!(&next, Next::Call(call) if commit.is_overtaken_by(call));
        if !self.late_commit.as_mut().is_some_and(is_overtaken) {
            self.send_late_commit(cx);
        }
        match next {
            Next::Exit { code, line } => {
                let error = error.and_then(|text| print_failure(cx, text));
                self.exit(cx, code, line, error);
            }
            // A client's destructor takes no time, and is not one of the program's calls.
            Next::Call(call) if call.name == "client.release" => {
                self.clients.release(cx, Args(&call.args));
                let turn = interpreter.resume(Reply::Return(Value::None));
                self.handle_turn(cx, interpreter, turn);
            }
            Next::Call(call) => {
                let resumed = self.interrupted.take_if(|interrupted| interrupted.call == call);
                let since = resumed.as_ref().map_or(cx.now(), |resumed| resumed.since);
                self.status.calls += 1;
                self.status.blocked = Some(Blocked { name: call.name.clone(), line: call.line, since: cx.now() });
                let starts_at = match resumed.filter(|resumed| !resumed.is_started) {
                    Some(resumed) => resumed.starts_at.max(cx.now()),
                    None if KafkaPython::is_delivery(&call) => cx.now(),
                    None => cx.now().plus_millis(self.processing_ms()) + self.pacing.delay_us(),
                };
                let is_interruptible = !is_continuation(&call);
                let pending =
                    PendingCall { call, since, starts_at, is_started: false, is_interruptible, deadline: None };
                self.phase = Phase::Running(interpreter, pending);
            }
        }
    }

    fn send_late_commit(&mut self, cx: &mut Context<'_>) {
        let Some(commit) = self.late_commit.take() else { return };
        let offsets = self.clients.send_late_commits(cx);
        if !offsets.is_empty() {
            self.status.record(commit.call, cx.now(), Outcome::Committed(offsets));
        }
    }

    /// How long the program works before the pending call has its effect. Its clients keep running meanwhile.
    fn processing_ms(&self) -> u64 {
        let call = self.status.blocked.as_ref().filter(|call| call.is_processing());
        let value = call.and_then(|_| self.invocation.env.variables.get(crate::PROCESSING_VARIABLE));
        value.and_then(|ms| ms.parse::<u32>().ok()).map_or(0, u64::from)
    }

    /// Attempts the pending call, and resumes the program if the call returns or a signal interrupts it.
    fn advance(&mut self, cx: &mut Context<'_>) {
        let Phase::Running(mut interpreter, mut pending) = std::mem::replace(&mut self.phase, Phase::Ended) else {
            return;
        };
        let reply = match self.interrupt(&pending) {
            None if pending.starts_at <= cx.now() => self.attempt(cx, &mut pending),
            reply => reply,
        };
        match reply.or_else(|| self.interrupt(&pending)) {
            Some(reply) => {
                self.kafka_python.abandon_call(cx);
                let turn = interpreter.resume(reply);
                self.handle_turn(cx, interpreter, turn);
            }
            None => self.phase = Phase::Running(interpreter, pending),
        }
    }

    /// The reply that delivers a deferred signal, if the call can be abandoned.
    fn interrupt(&mut self, pending: &PendingCall) -> Option<Reply> {
        // Repeating a call that is still being delayed would start its processing time again.
        let can_repeat = pending.is_interruptible && (pending.is_started || self.processing_ms() == 0);
        if can_repeat && self.deferred.is_empty() && self.kafka_python.take_signal() {
            self.interrupted = Some(pending.clone());
            return Some(Reply::Signal(DELIVERY_SIGNAL));
        }
        let signal = pending.is_interruptible.then(|| self.deferred.pop_first())??;
        if pending.is_started && self.handled.contains(&signal) {
            self.interrupted = Some(pending.clone());
        }
        Some(Reply::Signal(signal))
    }

    fn attempt(&mut self, cx: &mut Context<'_>, pending: &mut PendingCall) -> Option<Reply> {
        let progress = self.dispatch(cx, pending);
        pending.is_started = true;
        let (reply, outcome) = match progress {
            Ok(Progress::Wait(deadline) | Progress::WaitInterruptibly(deadline)) => {
                pending.is_interruptible = matches!(progress, Ok(Progress::WaitInterruptibly(_)));
                pending.deadline = deadline;
                self.send_late_commit(cx);
                return None;
            }
            Ok(Progress::Done(value, outcome) | Progress::Callback(_, value, outcome)) => {
                (Reply::Return(value), Some(outcome))
            }
            Ok(Progress::Idle(value)) => (Reply::Return(value), None),
            Err(exception) => {
                let outcome = Outcome::Raised(exception.message());
                (exception.into_reply(), Some(outcome))
            }
        };
        if !KafkaPython::is_delivery(&pending.call) {
            self.pacing.count(cx.now().since(pending.starts_at), outcome.as_ref());
        }
        if let (Some(Outcome::Received(records)), Reply::Return(value)) = (&outcome, &reply) {
            self.services.remember_orders(records, value);
        }
        if matches!(outcome, Some(Outcome::Revoked(_))) {
            self.send_late_commit(cx);
        }
        match (self.status.blocked.clone(), outcome) {
            (Some(call), Some(outcome)) => self.status.record(call, cx.now(), outcome),
            (Some(call), None) if call.name == "consumer.commit" => self.late_commit = Some(LateCommit::new(call)),
            _ => {}
        }
        Some(reply)
    }

    fn dispatch(&mut self, cx: &mut Context<'_>, pending: &PendingCall) -> Result<Progress, Exception> {
        let name = pending.call.name.as_str();
        let (module, method) = name.split_once('.').unwrap_or((name, ""));
        let (args, since, is_new) = (Args(&pending.call.args), pending.since, !pending.is_started);
        let request = Request { method, args, since, is_new, is_resumed: false, follows_error: false };
        match (module, method) {
            ("producer" | "consumer" | "admin", _) if KafkaPython::owns(args) => {
                self.kafka_python.call(cx, &self.invocation.cwd, module, &request)
            }
            ("producer" | "consumer" | "admin", _) => self.clients.call(cx, &self.invocation.cwd, module, &request),
            ("ledger", "charge") => {
                let clients = self.kafka_python.extend_view(self.clients.view());
                let group = clients.consumer.and_then(|consumer| consumer.group());
                self.services.charge(cx, args, group)
            }
            ("search", "index") => self.services.index(cx, args),
            ("registry", "request") => self.registry.send(cx, &request),
            ("registry", "used") => registry::note_use(cx, args),
            ("stdin", "readline") => self.stdin.read_line(cx),
            ("signal", "signal") => {
                let signal = u8::try_from(args.int(0)?).unwrap_or(0);
                self.handled.remove(&signal);
                self.handled.extend(args.flag(1).then_some(signal));
                Ok(Progress::Idle(Value::None))
            }
            _ => system::call(cx, &self.invocation.cwd, name, &request),
        }
    }

    /// Python handles SIGINT by default. Any other signal without a handler ends the process at once.
    fn signal(&mut self, cx: &mut Context<'_>, signal: Signal) {
        let number = signal.number();
        let is_handled = signal == Signal::Interrupt || self.handled.contains(&number);
        if is_handled && matches!(self.phase, Phase::Running(..)) {
            let is_repeated = !self.deferred.insert(number);
            if !is_repeated || signal != Signal::Interrupt {
                return;
            }
            // The real client would keep blocking, and a learner would have no way out except `kill -9`.
            let name = self.status.blocked.as_ref().map_or("", |blocked| &blocked.name);
            cx.print(
                Fd::Stderr,
                format!("[ottla] {name}() cannot be interrupted, so the second Ctrl-C killed the program.\n"),
            );
        }
        self.end(cx, Ending { code: 128 + number, line: None, error: None, unsent: self.unsent() });
    }

    fn unsent(&self) -> u64 {
        self.clients.unsent() + self.kafka_python.unsent()
    }

    fn exit(&mut self, cx: &mut Context<'_>, code: u8, line: Option<u32>, error: Option<String>) {
        let unsent = self.unsent();
        self.clients.exit(cx);
        self.end(cx, Ending { code, line, error, unsent });
    }

    fn end(&mut self, cx: &mut Context<'_>, ending: Ending) {
        let code = ending.code;
        self.phase = Phase::Ended;
        self.stdin.give_back(cx);
        cx.note(Exited(Status { blocked: None, ending: Some(ending), ..self.status.clone() }));
        cx.exit(code);
    }
}

/// Prints the error output of a failed program, marks its last line as the failure, and returns that line.
fn print_failure(cx: &mut Context<'_>, text: String) -> Option<String> {
    let trimmed = text.trim_end();
    let start = trimmed.rfind('\n').map_or(0, |end| end + 1);
    let line = trimmed[start..].to_owned();
    cx.note(Diagnostics(vec![Diagnostic::new(Fd::Stderr, start, &line, None, Cause::default())]));
    cx.print(Fd::Stderr, text);
    Some(line).filter(|line| !line.is_empty())
}

impl Process for PythonProcess {
    fn name(&self) -> &str {
        "python3"
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        self.stdin.handle(&input);
        self.services.handle(cx, &input);
        self.registry.handle(cx, &input);
        self.clients.handle(cx, &input);
        self.kafka_python.handle(cx, &input);
        if let Input::Signal(signal) = input {
            self.signal(cx, signal);
        }
        match self.phase {
            Phase::Created | Phase::ReadingSource => {
                let Err(EarlyExit(code, text)) = self.load(cx) else { return };
                if code != 0 {
                    let line = text.lines().next().unwrap_or_default();
                    cx.note(Diagnostics(vec![Diagnostic::new(Fd::Stderr, 0, line, None, Cause::default())]));
                }
                cx.print(if code == 0 { Fd::Stdout } else { Fd::Stderr }, text + "\n");
                self.phase = Phase::Ended;
                cx.exit(code);
            }
            Phase::Launching(at) if at <= cx.now() => self.launch(cx),
            Phase::Running(..) => self.advance(cx),
            Phase::Launching(_) | Phase::Ended => {}
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        match &self.phase {
            Phase::Launching(at) => Some(*at),
            Phase::Running(_, pending) => {
                let own = if pending.is_started { pending.deadline } else { Some(pending.starts_at) };
                own.into_iter().chain(self.clients.next_wakeup()).chain(self.kafka_python.next_wakeup()).min()
            }
            Phase::Created | Phase::ReadingSource | Phase::Ended => None,
        }
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
