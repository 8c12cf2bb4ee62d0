//! The shell's state and input dispatch. It waits for at most one thing at a time, and prompts only when idle.

use super::{
    ShellOptions,
    frames::Frame,
    functions::Function,
    jobs::{Jobs, WaitRequest, with_children},
    options::{Options, SetOutcome},
    random::Random,
    read::ReadRequest,
    script::Script,
    streams::{Inputs, Stdin, Streams},
    traps::Traps,
    variables::Variables,
};
use crate::lang::{List, Pipeline, SyntaxError};
use ottla_collections::OrderedMap;
use ottla_command::{
    catalogue::Catalogue,
    catalogue::path_of,
    files::{Files, resolve},
    program::Environment,
};
use ottla_world::{
    ConnectionId, Context, Ends, ExitStatus, Fd, Input, Pid, PipeId, Process, Signal, Source, TerminalId, Time,
};
use std::{
    any::Any,
    collections::{BTreeMap, VecDeque},
    sync::Arc,
};

/// The maximum steps per instant of virtual time, so that a loop of builtins cannot stall the simulation.
const MAX_STEPS_PER_INSTANT: u32 = 500;
/// The cost of a subshell in steps, so that a loop of subshells also yields.
pub(super) const STEPS_PER_FORK: u32 = 100;
/// Roughly how many bytes are expanded or printed before yielding.
const YIELD_THRESHOLD_BYTES: usize = 1 << 20;
/// How long an exiting shell waits for its `>(…)` processes.
const EXIT_GRACE_MS: u64 = 1000;
/// The emulated bash version.
pub(super) const VERSION: &str = "5.2.15(1)-release";
const PATH: &str = "/opt/kafka/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/// Predefined shell variables.
const PREDEFINED: &[(&str, &str)] = &[
    ("BASH", "/bin/bash"),
    ("BASH_VERSION", VERSION),
    ("EUID", "1000"),
    ("HOSTNAME", "laptop"),
    ("HOSTTYPE", "x86_64"),
    ("MACHTYPE", "x86_64-pc-linux-gnu"),
    ("OPTERR", "1"),
    ("OPTIND", "1"),
    ("OSTYPE", "linux-gnu"),
    ("PPID", "1"),
    ("UID", "1000"),
];
/// How long a busy shell sleeps. Every `BYTES_PER_YIELD` bytes of work add another such interval.
const YIELD_MS: u64 = 1;
const BYTES_PER_YIELD: usize = 1 << 16;

/// The event that the shell is blocked on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Waiting {
    /// The shell is not blocked.
    Idle,
    /// The processes of a pipeline in the foreground.
    Foreground { pids: Vec<Pid>, done: Vec<(Pid, ExitStatus)>, job: Option<u32> },
    /// The output and exit of a command substitution.
    Substitution { pid: Pid, pipe: PipeId, data: Vec<u8>, closed: bool, exited: bool },
    /// Input for `read`, `select` or `mapfile`.
    Read(Box<ReadRequest>),
    /// Jobs in the background, for `wait`.
    Jobs(WaitRequest),
    /// A connection, for `/dev/tcp`.
    Connection(ConnectionId),
    /// The `>(…)` processes. The shell then exits with this code.
    OutputSubstitutions(u8),
    /// A timer, for example after yielding in a busy loop. Also set after `exec`, so that the shell runs nothing more.
    Timer,
}

/// The source of the shell's commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    /// The argument of `bash -c`.
    Text,
    File,
    /// Standard input, which may be a terminal.
    Input,
}

/// A shell process.
#[derive(Clone, Debug)]
pub struct Shell {
    pub(super) interactive: bool,
    /// The value of `$0`.
    pub(super) name: String,
    /// Whether this is a nested interactive shell, which Ctrl-D exits.
    nested: bool,
    /// A login shell's options. It restarts after `exit`, because its terminal has no other shell.
    login: Option<Box<ShellOptions>>,
    pub(super) program: Option<Program>,
    pub(super) terminal: Option<TerminalId>,
    pub(super) variables: Variables,
    pub(super) cwd: String,
    pub(super) options: Options,
    pub(super) functions: OrderedMap<String, Function>,
    pub(super) aliases: BTreeMap<String, String>,
    pub(super) origin: Origin,
    /// The file being executed, if any.
    pub(super) source: String,
    /// The directory stack.
    pub(super) directories: Vec<String>,
    /// The values set by `ulimit` and `umask`.
    pub(super) limits: OrderedMap<char, String>,
    /// The position of `getopts`: argument index and offset.
    pub(super) getopts_position: (usize, usize),
    /// The value of `$_`: the last word of the previous command.
    pub(super) last_word: String,
    /// The trap handlers.
    pub(super) traps: Traps,
    /// The current line number.
    pub(super) line: u32,
    /// The command substitution depth, for `set -x`.
    pub(super) level: usize,
    /// The subshell depth.
    pub(super) depth: usize,
    /// Whether `set -e` is suppressed, as in a subshell within an `if` condition.
    pub(super) errexit_suppressed: bool,
    /// The exit code for fatal errors, such as an unbound variable.
    pub(super) fatal: u8,
    /// Bytes expanded and printed since the last yield.
    pub(super) work_bytes: usize,
    /// An instant of virtual time and the steps run during it.
    steps: (Time, u32),
    pub(super) status: u8,
    pub(super) last_background: Option<Pid>,
    pub(super) shell_pid: Option<Pid>,
    /// `BASHPID`, which differs from `$$` in a subshell.
    pub(super) own_pid: u32,
    pub(super) frames: Vec<Frame>,
    pub(super) streams: Streams,
    pub(super) inputs: Inputs,
    /// The stdin that the shell started with.
    pub(super) initial_stdin: Stdin,
    pub(super) has_read: bool,
    /// Whether the initial stdin is a regular file.
    pub(super) reads_file: bool,
    /// The pipe ends last registered with the world.
    pub(super) held: Ends,
    /// The running `>(…)` processes.
    pub(super) output_substitutions: Vec<Pid>,
    pub(super) waiting: Waiting,
    pub(super) jobs: Jobs,
    pub(super) running_text: String,
    /// The foreground pipeline, for its source text.
    pub(super) running_commands: Arc<Pipeline>,
    /// The generator for `RANDOM`.
    pub(super) random: Random,
    /// The time from which `SECONDS` counts.
    pub(super) seconds_since: Time,
    /// The time of the last input.
    pub(super) now: Time,
    /// The value last assigned to `SECONDS`.
    pub(super) seconds: u64,
    /// The wall-clock time of the last input.
    pub(super) wall_ms: i64,
    pub(super) history: Vec<String>,
    /// The number of command lines accepted at the prompt.
    pub(super) taken: u64,
    /// Whether the shell has ever blocked. Until then, it may exec its last command.
    pub(super) has_waited: bool,
    pub(super) exiting: Option<u8>,
    pub(super) type_ahead: VecDeque<bytes::Bytes>,
    /// The lines typed so far of an incomplete command.
    pub(super) unfinished: String,
    /// The parse error that marked the typed command as incomplete.
    pub(super) incomplete_error: Option<SyntaxError>,
    pub(super) prompted: bool,
    pub(super) wake: Option<Time>,
}

/// The commands that a non-interactive shell runs.
#[derive(Clone, Debug)]
pub(super) enum Program {
    /// `bash -c TEXT`
    Text(String),
    /// `bash FILE`
    File(String),
    /// Plain `bash`: a script on stdin.
    Input,
    /// The commands of a subshell.
    List(Arc<List>),
}

/// The initial variables: the environment plus the predefined ones.
fn initial_variables(env: Environment, cwd: &str) -> Variables {
    let mut variables = Variables::new(env);
    let level = variables.get("SHLVL").and_then(|level| level.parse::<u32>().ok()).unwrap_or(0);
    let home = format!("/{cwd}");
    for (name, value) in [("HOME", home.as_str()), ("PWD", &home), ("PATH", PATH), ("SHELL", "/bin/bash")] {
        if variables.get(name).is_none() {
            variables.set(name, value);
            variables.export(name);
        }
    }
    variables.set("SHLVL", level.saturating_add(1).to_string());
    variables.export("SHLVL");
    for (name, value) in PREDEFINED {
        variables.set(name, *value);
    }
    variables.set_array(
        "BASH_VERSINFO",
        VERSION.split(['.', '(', ')', '-']).filter(|part| !part.is_empty()).map(str::to_owned),
    );
    variables
}

/// The shell's command source. An interactive shell has no program.
fn command_source(script: Option<String>, file: Option<String>, from_stdin: bool) -> (Origin, Option<Program>) {
    match (script, file) {
        (Some(script), _) => (Origin::Text, Some(Program::Text(script))),
        (None, Some(file)) => (Origin::File, Some(Program::File(file))),
        (None, None) => (Origin::Input, from_stdin.then_some(Program::Input)),
    }
}

impl Shell {
    /// Creates a shell that has not started yet.
    pub fn new(options: ShellOptions) -> Shell {
        let login = (options.terminal.is_some() && options.script.is_none()).then(|| Box::new(options.clone()));
        let ShellOptions { script, file, from_stdin, terminal, cwd, env, name, arguments, flags } = options;
        let cwd = cwd.trim_matches('/').to_owned();
        let mut variables = initial_variables(env, &cwd);
        variables.positional = arguments;
        let fatal = if file.is_some() { 1 } else { 127 };
        let source = file.clone().unwrap_or_default();
        let (origin, program) = command_source(script, file, from_stdin);
        let mut shell = Shell {
            interactive: program.is_none(),
            name: if name.is_empty() { "bash".to_owned() } else { name },
            nested: false,
            login,
            program,
            terminal,
            variables,
            cwd,
            options: Options::initial(),
            functions: OrderedMap::new(),
            aliases: BTreeMap::new(),
            origin,
            source,
            directories: Vec::new(),
            limits: OrderedMap::new(),
            getopts_position: (0, 0),
            last_word: String::new(),
            traps: Traps::default(),
            line: 1,
            level: 0,
            depth: 0,
            errexit_suppressed: false,
            fatal,
            work_bytes: 0,
            steps: (Time::ZERO, 0),
            status: 0,
            last_background: None,
            shell_pid: None,
            own_pid: 0,
            frames: Vec::new(),
            streams: Streams::default(),
            inputs: Inputs::default(),
            initial_stdin: Stdin::Null,
            has_read: false,
            reads_file: false,
            held: Ends::default(),
            output_substitutions: Vec::new(),
            waiting: Waiting::Idle,
            jobs: Jobs::default(),
            running_text: String::new(),
            running_commands: Arc::default(),
            random: Random::default(),
            seconds_since: Time::default(),
            now: Time::default(),
            seconds: 0,
            wall_ms: 0,
            history: Vec::new(),
            taken: 0,
            has_waited: false,
            exiting: None,
            type_ahead: VecDeque::new(),
            unfinished: String::new(),
            incomplete_error: None,
            prompted: false,
            wake: None,
        };
        shell.import_functions();
        shell.enable_flags(flags);
        shell
    }

    fn enable_flags(&mut self, flags: Vec<String>) {
        for flag in flags {
            // The flags have already been validated.
            let _: SetOutcome = match flag.strip_prefix('-') {
                Some(letter) => self.options.set_letter(letter.chars().next().unwrap_or(' '), true),
                None => self.options.set_name(&flag, true),
            };
        }
    }

    /// Creates a subshell that runs `list` with a copy of this shell's variables.
    pub(super) fn subshell(&mut self, list: Arc<List>, fatal: u8) -> Shell {
        let errexit_suppressed = self.errexit_suppressed || self.is_condition();
        // Keep these out of the clone: they hold the remaining values of `for` loops and the unread data of pipes.
        let (frames, inputs) = (std::mem::take(&mut self.frames), std::mem::take(&mut self.inputs));
        let subshell = Shell {
            interactive: false,
            login: None,
            program: Some(Program::List(list)),
            traps: self.traps.inherited(self.options.error_trace),
            errexit_suppressed,
            fatal,
            depth: self.depth + 1,
            frames: frames.iter().filter(|frame| matches!(frame, Frame::Call(_))).cloned().collect(),
            inputs: inputs.for_subshell(),
            held: Ends::default(),
            output_substitutions: Vec::new(),
            waiting: Waiting::Idle,
            jobs: self.jobs.for_subshell(),
            history: Vec::new(),
            has_waited: false,
            exiting: None,
            type_ahead: VecDeque::new(),
            unfinished: String::new(),
            wake: None,
            ..self.clone()
        };
        (self.frames, self.inputs) = (frames, inputs);
        subshell
    }

    /// The available programs.
    pub(super) fn catalogue(&self) -> Catalogue {
        self.variables.catalogue
    }

    /// The most recent command lines typed at the prompt, oldest first.
    pub fn history(&self) -> &[String] {
        &self.history
    }

    /// The number of command lines accepted at the prompt. Each is added to the history before it runs.
    pub fn taken(&self) -> u64 {
        self.taken
    }

    /// The working directory, without the leading `/`.
    pub fn cwd(&self) -> &str {
        &self.cwd
    }

    /// The exit status of the last command (`$?`).
    pub fn last_status(&self) -> u8 {
        self.status
    }

    /// The value of a variable.
    pub fn variable(&self, name: &str) -> Option<&str> {
        self.variables.get(name)
    }

    /// Whether the shell is idle at its prompt.
    pub fn at_prompt(&self) -> bool {
        self.interactive && self.waiting == Waiting::Idle && self.frames.is_empty()
    }

    /// Whether the next line starts a command rather than continuing one.
    pub fn awaits_command(&self) -> bool {
        self.at_prompt() && self.unfinished.is_empty()
    }

    /// The running or partly typed command, or the previous one if the shell is idle.
    pub fn command(&self) -> &str {
        let partial = Some(self.unfinished.as_str()).filter(|text| !text.is_empty());
        partial.or(self.history.last().map(String::as_str)).unwrap_or_default()
    }

    pub(super) fn print(&self, cx: &mut Context<'_>, fd: Fd, text: impl AsRef<[u8]>) {
        self.streams.write(cx, fd, text.as_ref());
    }

    /// Prints an error to stderr, prefixed with `bash: ` or, in a script, with the script name and line number.
    pub(super) fn print_error(&self, cx: &mut Context<'_>, message: impl AsRef<str>) {
        let name = if self.source.is_empty() { &self.name } else { &self.source };
        let prefix = match self.interactive {
            true => "bash: ".to_owned(),
            false => format!("{name}: line {}: ", self.line),
        };
        self.print(cx, Fd::Stderr, format!("{prefix}{}\n", message.as_ref()));
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        if self.initialize(cx) {
            self.next_line(cx);
        }
    }

    /// Initializes the shell. Returns whether it should prompt.
    fn initialize(&mut self, cx: &mut Context<'_>) -> bool {
        self.shell_pid.get_or_insert(cx.pid());
        self.own_pid = cx.pid().0;
        if let Some((name, _)) = cx.resolver().machine().filter(|_| Files::new(cx).is_on_node()) {
            self.variables.set("HOSTNAME", name);
        }
        self.random.seed(cx.pid().0.wrapping_mul(31) ^ cx.now().as_millis() as u32);
        let others = std::mem::take(&mut self.streams.others);
        self.streams = Streams { others, ..self.inputs.streams(cx.stdio()) };
        if let (true, Source::Bytes(data)) = (self.reads_file, &cx.stdio().stdin) {
            self.streams.stdin = self.inputs.open_file(data.clone());
        }
        (self.initial_stdin, self.has_read) = (self.streams.stdin.clone(), false);
        if let (Some(Program::Input), Source::Terminal(id)) = (&self.program, &cx.stdio().stdin) {
            (self.program, self.terminal) = (None, Some(*id));
            (self.interactive, self.nested) = (true, true);
        }
        self.take_terminal(cx);
        match self.program.take() {
            Some(Program::Input) => self.program = Some(Program::Input),
            Some(Program::File(file)) => self.run_file(cx, &file),
            None => return true,
            Some(Program::List(list)) => {
                self.frames.push(Frame::list(&list));
                self.run(cx);
            }
            Some(Program::Text(text)) => self.run_text(cx, &text, "-c: "),
        }
        false
    }

    fn run_file(&mut self, cx: &mut Context<'_>, file: &str) {
        let path = resolve(&self.cwd, file);
        // Bash also searches the PATH. Kafka's scripts are found there under any directory prefix.
        let installed = || {
            let name = file.rsplit('/').next().filter(|_| self.catalogue().has(file))?;
            Files::new(cx).read_all(&resolve("", &path_of(name)))
        };
        let Some(data) = Files::new(cx).read_all(&path).or_else(installed) else {
            let (text, code) = match Files::new(cx).is_directory(&path) {
                true => (format!("{file}: {file}: Is a directory\n"), 126),
                false => (format!("bash: {file}: No such file or directory\n"), 127),
            };
            self.print(cx, Fd::Stderr, text);
            return cx.exit(code);
        };
        self.run_text(cx, &String::from_utf8_lossy(&data), "");
    }

    /// Runs a script. Its syntax errors start with `error_prefix`.
    fn run_text(&mut self, cx: &mut Context<'_>, text: &str, error_prefix: &'static str) {
        self.frames.push(Frame::Script(Script::new(text, error_prefix)));
        self.run(cx);
    }

    /// At EOF, runs the script from stdin. Returns false if the shell is not reading one.
    pub(super) fn run_input(&mut self, cx: &mut Context<'_>) -> bool {
        if !matches!(self.program, Some(Program::Input)) {
            return false;
        }
        self.program = None;
        let stdin = self.streams.stdin.clone();
        let text = self.inputs.take(&stdin, usize::MAX);
        self.run_text(cx, &String::from_utf8_lossy(&text), "");
        true
    }

    /// Whether this is a nested interactive shell, which Ctrl-D exits.
    pub(super) fn is_nested(&self) -> bool {
        self.nested
    }

    /// Puts an interactive shell in the terminal's foreground. A script keeps what it inherited.
    pub(super) fn take_terminal(&self, cx: &mut Context<'_>) {
        if let Some(terminal) = self.terminal.filter(|_| self.interactive) {
            let pid = cx.pid();
            cx.foreground(terminal, vec![pid]);
        }
    }

    /// Runs until blocked or finished. An idle interactive shell then runs any type-ahead or prints the prompt.
    pub(super) fn run(&mut self, cx: &mut Context<'_>) {
        if self.run_until_blocked(cx) {
            self.next_line(cx);
        }
    }

    /// Runs until blocked or finished. Returns whether the shell should prompt.
    pub(super) fn run_until_blocked(&mut self, cx: &mut Context<'_>) -> bool {
        self.run_frames(cx);
        if self.waiting == Waiting::Idle && self.begin_exit_trap() {
            self.run_frames(cx);
        }
        if let Some(code) = self.exiting {
            return self.exit_or_restart(cx, code);
        }
        if self.waiting != Waiting::Idle {
            self.has_waited = true;
            if !matches!(self.waiting, Waiting::Foreground { .. } | Waiting::Substitution { .. }) {
                // Reclaim the terminal from any exited child, or keystrokes would be lost.
                self.take_terminal(cx);
            }
        } else if !self.interactive {
            self.quit(cx, self.status);
        } else {
            self.take_terminal(cx);
            self.print_typographic_hint(cx);
            return true;
        }
        false
    }

    fn run_frames(&mut self, cx: &mut Context<'_>) {
        while self.waiting == Waiting::Idle && self.exiting.is_none() {
            self.begin_trap();
            if !self.step(cx) {
                break;
            }
            self.count_steps(cx, 1);
            let busy = self.steps.1 >= MAX_STEPS_PER_INSTANT || self.work_bytes > YIELD_THRESHOLD_BYTES;
            if busy && self.waiting == Waiting::Idle && self.exiting.is_none() {
                let intervals = 1 + std::mem::take(&mut self.work_bytes) / BYTES_PER_YIELD;
                self.waiting = Waiting::Timer;
                self.wake = Some(cx.now().plus_millis(YIELD_MS * intervals as u64));
            }
        }
    }

    /// Counts the steps in the current instant, including across waits that take no time.
    pub(super) fn count_steps(&mut self, cx: &Context<'_>, steps: u32) {
        if self.steps.0 != cx.now() {
            self.steps = (cx.now(), 0);
        }
        self.steps.1 = self.steps.1.saturating_add(steps);
    }

    /// Exits, or restarts a login shell. Returns whether it should prompt.
    fn exit_or_restart(&mut self, cx: &mut Context<'_>, code: u8) -> bool {
        let Some(login) = self.login.take() else {
            self.quit(cx, code);
            return false;
        };
        let (history, type_ahead) = (std::mem::take(&mut self.history), std::mem::take(&mut self.type_ahead));
        *self = Shell { history, type_ahead, taken: self.taken, ..Shell::new(*login) };
        self.initialize(cx)
    }

    /// Exits, after a grace period for `>(…)` processes to finish their output.
    pub(super) fn quit(&mut self, cx: &mut Context<'_>, code: u8) {
        self.give_back(cx);
        if self.output_substitutions.is_empty() {
            return cx.exit(code);
        }
        self.frames.clear();
        self.streams = self.inputs.streams(cx.stdio());
        self.waiting = Waiting::OutputSubstitutions(code);
        self.wake = Some(cx.now().plus_millis(EXIT_GRACE_MS));
    }

    pub(super) fn check_output_substitutions(&mut self, cx: &mut Context<'_>) {
        if let Waiting::OutputSubstitutions(code) = self.waiting
            && self.output_substitutions.is_empty()
        {
            cx.exit(code);
        }
    }

    fn handle_wake(&mut self, cx: &mut Context<'_>) {
        self.wake = None;
        match self.waiting {
            Waiting::Timer => {
                self.waiting = Waiting::Idle;
                self.run(cx);
            }
            Waiting::Read(_) => self.read_timed_out(cx),
            Waiting::OutputSubstitutions(code) => cx.exit(code),
            _ => {}
        }
    }

    fn interrupt(&mut self, cx: &mut Context<'_>) {
        if matches!(self.waiting, Waiting::Foreground { .. }) {
            // The foreground processes got the signal too. Their exit status decides what happens.
            return;
        }
        if !self.interactive {
            return self.terminate(cx, Signal::Interrupt);
        }
        self.interrupt_substitution(cx);
        self.unwind_all(130);
        self.discard_line();
        self.print(cx, Fd::Stdout, "\n");
        self.print_typographic_hint(cx);
        self.take_terminal(cx);
        self.prompted = true;
        self.prompt(cx);
    }

    /// Forwards Ctrl-C to a running command substitution.
    pub(super) fn interrupt_substitution(&self, cx: &mut Context<'_>) {
        if let Waiting::Substitution { pid, .. } = self.waiting {
            with_children(cx, &[pid]).into_iter().for_each(|pid| cx.signal(pid, Signal::Interrupt));
        }
    }

    /// Discards the partly typed command and any type-ahead.
    pub(super) fn discard_line(&mut self) {
        self.unfinished.clear();
        self.incomplete_error = None;
        self.type_ahead.clear();
        self.prompted = false;
    }
}

impl Process for Shell {
    fn name(&self) -> &str {
        "bash"
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        self.now = cx.now();
        self.wall_ms = cx.wall_ms();
        match input {
            Input::Start => {
                self.seconds_since = cx.now();
                self.start(cx);
            }
            Input::Stdin(data) => self.stdin(cx, data),
            Input::StdinClosed => self.stdin_closed(cx),
            Input::Signal(signal) if self.catches(signal) => self.catch(cx, signal),
            Input::Signal(Signal::Interrupt) => self.interrupt(cx),
            Input::Signal(signal) if !self.interactive => self.terminate(cx, signal),
            Input::ChildExited { pid, status } => self.child_exited(cx, pid, status),
            Input::ChildStopped { pid } => self.child_stopped(cx, pid),
            Input::Piped { pipe, data } => self.handle_pipe_data(cx, pipe, data),
            Input::PipeClosed { pipe } => self.pipe_ended(cx, pipe),
            Input::Connected { .. } | Input::ConnectFailed { .. } => self.handle_connect_result(cx, &input),
            Input::Wake => self.handle_wake(cx),
            _ => {}
        }
        self.register_pipes(cx);
        self.close_unused_files();
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.wake
    }

    fn ignores_suspend(&self) -> bool {
        self.interactive
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
