//! The shell's state and how inputs reach it. Serves the world; invariant: at most one thing is waited for at a time, and the prompt
//! stands only when nothing is.

use super::{
    ShellOptions,
    frames::Frame,
    functions::Function,
    jobs::{Awaited, Jobs, with_children},
    options::{Options, Set},
    random::Random,
    read::ReadRequest,
    script::Script,
    streams::{Inputs, Stdin, Streams},
    traps::Traps,
    variables::Variables,
};
use crate::lang::{List, Pipeline, SyntaxError};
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

/// Commands run without letting time pass, at most: a loop of builtins must not hold up the world.
const STEPS_AT_ONCE: u32 = 500;
/// As many commands does another shell count for that is started: a loop of those must not either.
pub(super) const STEPS_OF_FORK: u32 = 100;
/// Bytes that are expanded and printed at once, about.
const BYTES_AT_ONCE: usize = 1 << 20;
/// How long those that read from a shell are waited for at its end.
const LAST_WORDS_MS: u64 = 1000;
/// The version of bash whose ways these are.
pub(super) const VERSION: &str = "5.2.15(1)-release";
const PATH: &str = "/opt/kafka/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/// What a shell knows of itself and its machine.
const FACTS: &[(&str, &str)] = &[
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
/// How long the shell then rests, and how many bytes make it rest as long once more.
const REST_MS: u64 = 1;
const BYTES_A_REST: usize = 1 << 16;

/// What the shell waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Waiting {
    /// Nothing.
    No,
    /// The processes of a pipeline in the foreground.
    Foreground { pids: Vec<Pid>, done: Vec<(Pid, ExitStatus)>, job: Option<u32> },
    /// What the commands of a substitution print.
    Substitution { pid: Pid, pipe: PipeId, data: Vec<u8>, closed: bool, exited: bool },
    /// Input, for `read` and its like.
    Line(Box<ReadRequest>),
    /// Jobs in the background, for `wait`.
    Jobs(Awaited),
    /// A connection, for `/dev/tcp`.
    Connection(ConnectionId),
    /// The end of what reads from this shell, which then ends with this code.
    Fed(u8),
    /// Time to pass in a loop that never rests.
    Rest,
}

/// Where the commands come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    /// `bash -c`
    Text,
    File,
    /// Standard input, or a person.
    Input,
}

/// The shell.
#[derive(Clone, Debug)]
pub struct Shell {
    pub(super) interactive: bool,
    /// `$0`
    pub(super) name: String,
    /// A shell in a shell: Ctrl-D leaves it.
    nested: bool,
    /// What the shell of a terminal began with: after `exit` it begins again, for a terminal has no other.
    login: Option<Box<ShellOptions>>,
    pub(super) program: Option<Program>,
    pub(super) terminal: Option<TerminalId>,
    pub(super) variables: Variables,
    pub(super) cwd: String,
    pub(super) options: Options,
    pub(super) functions: BTreeMap<String, Function>,
    pub(super) aliases: BTreeMap<String, String>,
    pub(super) origin: Origin,
    /// The file whose commands run, if they stand in one.
    pub(super) source: String,
    /// Other directories, for `popd`.
    pub(super) directories: Vec<String>,
    /// What `ulimit` and `umask` were told.
    pub(super) limits: BTreeMap<char, String>,
    /// Where `getopts` goes on: the word, and the letter in it.
    pub(super) option_at: (usize, usize),
    /// `$_`
    pub(super) last_word: String,
    /// What `trap` left to be done, by signal.
    pub(super) traps: Traps,
    /// The line of the script that runs.
    pub(super) line: u32,
    /// Substitutions around this shell, for `set -x`.
    pub(super) level: usize,
    /// Shells around this one.
    pub(super) depth: usize,
    /// Whether a failure ends nothing, as in the condition of an `if` around this shell.
    pub(super) may_fail: bool,
    /// What ends with an error such as a variable that must be set ends with.
    pub(super) fatal: u8,
    /// Bytes expanded and printed since the last rest.
    pub(super) worked: usize,
    /// Commands run at one moment, and the moment.
    steps: (Time, u32),
    pub(super) status: u8,
    pub(super) last_background: Option<Pid>,
    pub(super) shell_pid: Option<Pid>,
    /// The process itself, which in a subshell is another one than `$$`.
    pub(super) own_pid: u32,
    pub(super) frames: Vec<Frame>,
    pub(super) streams: Streams,
    pub(super) inputs: Inputs,
    /// The standard input it began with, and whether it has read any of it.
    pub(super) first_stdin: Stdin,
    pub(super) has_read: bool,
    /// Whether that is a file on a disk.
    pub(super) reads_file: bool,
    /// The pipe ends that the world knows of.
    pub(super) held: Ends,
    /// The commands of `>(…)`.
    pub(super) fed: Vec<Pid>,
    pub(super) waiting: Waiting,
    pub(super) jobs: Jobs,
    pub(super) running_text: String,
    /// How the commands of the pipeline in the foreground were typed.
    pub(super) running_commands: Arc<Pipeline>,
    /// `RANDOM`
    pub(super) random: Random,
    /// When the shell began, and the time of the last input.
    pub(super) times: (Time, Time),
    /// What `SECONDS` was set to.
    pub(super) seconds: u64,
    /// What the wall clock showed at the last input.
    pub(super) wall_ms: i64,
    pub(super) history: Vec<String>,
    pub(super) taken: u64,
    /// Whether the shell has waited for anything: before that it may go on as its only command.
    pub(super) has_waited: bool,
    pub(super) exiting: Option<u8>,
    pub(super) typed: VecDeque<bytes::Bytes>,
    pub(super) unfinished: String,
    /// Why the command is not finished.
    pub(super) wanted: Option<SyntaxError>,
    pub(super) prompted: bool,
    pub(super) wake: Option<Time>,
}

/// What a shell that is not interactive runs.
#[derive(Clone, Debug)]
pub(super) enum Program {
    /// `bash -c TEXT`
    Text(String),
    /// `bash FILE`
    File(String),
    /// `bash` by itself: what comes on standard input.
    Input,
    /// A part of another shell's program: a subshell.
    List(Arc<List>),
}

/// The variables that a shell begins with: those it was given, and what it knows itself.
fn first_variables(env: Environment, cwd: &str) -> Variables {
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
    for (name, value) in FACTS {
        variables.set(name, *value);
    }
    variables.set_list(
        "BASH_VERSINFO",
        VERSION.split(['.', '(', ')', '-']).filter(|part| !part.is_empty()).map(str::to_owned),
    );
    variables
}

/// Where a shell's commands come from; a person's have no program.
fn commands_from(script: Option<String>, file: Option<String>, from_stdin: bool) -> (Origin, Option<Program>) {
    match (script, file) {
        (Some(script), _) => (Origin::Text, Some(Program::Text(script))),
        (None, Some(file)) => (Origin::File, Some(Program::File(file))),
        (None, None) => (Origin::Input, from_stdin.then_some(Program::Input)),
    }
}

impl Shell {
    /// A shell that has not started yet.
    pub fn new(options: ShellOptions) -> Shell {
        let login = (options.terminal.is_some() && options.script.is_none()).then(|| Box::new(options.clone()));
        let ShellOptions { script, file, from_stdin, terminal, cwd, env, name, arguments, flags } = options;
        let cwd = cwd.trim_matches('/').to_owned();
        let mut variables = first_variables(env, &cwd);
        variables.positional = arguments;
        let fatal = if file.is_some() { 1 } else { 127 };
        let source = file.clone().unwrap_or_default();
        let (origin, program) = commands_from(script, file, from_stdin);
        let mut shell = Shell {
            interactive: program.is_none(),
            name: if name.is_empty() { "bash".to_owned() } else { name },
            nested: false,
            login,
            program,
            terminal,
            variables,
            cwd,
            options: Options::at_start(),
            functions: BTreeMap::new(),
            aliases: BTreeMap::new(),
            origin,
            source,
            directories: Vec::new(),
            limits: BTreeMap::new(),
            option_at: (0, 0),
            last_word: String::new(),
            traps: Traps::default(),
            line: 1,
            level: 0,
            depth: 0,
            may_fail: false,
            fatal,
            worked: 0,
            steps: (Time::ZERO, 0),
            status: 0,
            last_background: None,
            shell_pid: None,
            own_pid: 0,
            frames: Vec::new(),
            streams: Streams::default(),
            inputs: Inputs::default(),
            first_stdin: Stdin::Nothing,
            has_read: false,
            reads_file: false,
            held: Ends::default(),
            fed: Vec::new(),
            waiting: Waiting::No,
            jobs: Jobs::default(),
            running_text: String::new(),
            running_commands: Arc::default(),
            random: Random::default(),
            times: (Time::default(), Time::default()),
            seconds: 0,
            wall_ms: 0,
            history: Vec::new(),
            taken: 0,
            has_waited: false,
            exiting: None,
            typed: VecDeque::new(),
            unfinished: String::new(),
            wanted: None,
            prompted: false,
            wake: None,
        };
        shell.import_functions();
        shell.turn_on(flags);
        shell
    }

    fn turn_on(&mut self, flags: Vec<String>) {
        for flag in flags {
            // They were looked at before.
            let _: Set = match flag.strip_prefix('-') {
                Some(letter) => self.options.set_letter(letter.chars().next().unwrap_or(' '), true),
                None => self.options.set_name(&flag, true),
            };
        }
    }

    /// A shell that runs a part of this one's program, with a copy of its variables.
    pub(super) fn subshell(&self, list: Arc<List>, fatal: u8) -> Shell {
        Shell {
            interactive: false,
            login: None,
            program: Some(Program::List(list)),
            traps: self.traps.inherited(self.options.error_trace),
            may_fail: self.may_fail || self.is_condition(),
            fatal,
            depth: self.depth + 1,
            frames: self.frames.iter().filter(|frame| matches!(frame, Frame::Call(_))).cloned().collect(),
            inputs: self.inputs.for_subshell(),
            held: Ends::default(),
            fed: Vec::new(),
            waiting: Waiting::No,
            jobs: self.jobs.for_subshell(),
            history: Vec::new(),
            has_waited: false,
            exiting: None,
            typed: VecDeque::new(),
            unfinished: String::new(),
            wake: None,
            ..self.clone()
        }
    }

    /// What it can start.
    pub(super) fn catalogue(&self) -> Catalogue {
        self.variables.catalogue
    }

    /// The lines typed at the prompt so far, oldest first.
    pub fn history(&self) -> &[String] {
        &self.history
    }

    /// How many command lines it took at its prompt: each is the last of its history when it begins.
    pub fn taken(&self) -> u64 {
        self.taken
    }

    /// The working directory, without the leading `/`.
    pub fn cwd(&self) -> &str {
        &self.cwd
    }

    /// The exit status of the last command, as `$?` has it.
    pub fn last_status(&self) -> u8 {
        self.status
    }

    /// The value of a variable.
    pub fn variable(&self, name: &str) -> Option<&str> {
        self.variables.get(name)
    }

    /// Whether the shell stands at its prompt: the next line typed is a command.
    pub fn at_prompt(&self) -> bool {
        self.interactive && self.waiting == Waiting::No && self.frames.is_empty()
    }

    /// Whether the next line typed begins a command, rather than going on with one.
    pub fn awaits_command(&self) -> bool {
        self.at_prompt() && self.unfinished.is_empty()
    }

    /// The command that it runs, or what has been typed of it so far; its last one while it awaits another.
    pub fn command(&self) -> &str {
        let typed = Some(self.unfinished.as_str()).filter(|text| !text.is_empty());
        typed.or(self.history.last().map(String::as_str)).unwrap_or_default()
    }

    pub(super) fn print(&self, cx: &mut Context<'_>, fd: Fd, text: impl AsRef<[u8]>) {
        self.streams.write(cx, fd, text.as_ref());
    }

    /// `bash: MESSAGE` on standard error.
    pub(super) fn complain(&self, cx: &mut Context<'_>, message: impl AsRef<str>) {
        let name = if self.source.is_empty() { &self.name } else { &self.source };
        let place = match self.interactive {
            true => "bash: ".to_owned(),
            false => format!("{name}: line {}: ", self.line),
        };
        self.print(cx, Fd::Stderr, format!("{place}{}\n", message.as_ref()));
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        if self.begin(cx) {
            self.next_line(cx);
        }
    }

    /// Whether it stands at its prompt then.
    fn begin(&mut self, cx: &mut Context<'_>) -> bool {
        self.shell_pid.get_or_insert(cx.pid());
        self.own_pid = cx.pid().0;
        self.random.seed(cx.pid().0.wrapping_mul(31) ^ cx.now().as_millis() as u32);
        let others = std::mem::take(&mut self.streams.others);
        self.streams = Streams { others, ..self.inputs.streams(cx.stdio()) };
        if let (true, Source::Bytes(data)) = (self.reads_file, &cx.stdio().stdin) {
            self.streams.stdin = self.inputs.open_file(data.clone());
        }
        (self.first_stdin, self.has_read) = (self.streams.stdin.clone(), false);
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
        // Kafka's scripts are on the PATH, which bash searches, and they answer to any directory before their name.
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

    /// Runs a whole script; `from` stands in its syntax errors.
    fn run_text(&mut self, cx: &mut Context<'_>, text: &str, from: &'static str) {
        self.frames.push(Frame::Script(Script::new(text, from)));
        self.run(cx);
    }

    /// All of a script that came on standard input is there.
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

    /// Whether Ctrl-D leaves this shell.
    pub(super) fn is_nested(&self) -> bool {
        self.nested
    }

    /// Makes this shell the one that hears the terminal. One that runs a script has it as its parent gave it.
    pub(super) fn take_terminal(&self, cx: &mut Context<'_>) {
        if let Some(terminal) = self.terminal.filter(|_| self.interactive) {
            let me = cx.pid();
            cx.foreground(terminal, vec![me]);
        }
    }

    /// Runs until there is something to wait for, or nothing left.
    pub(super) fn run(&mut self, cx: &mut Context<'_>) {
        if self.run_on(cx) {
            self.next_line(cx);
        }
    }

    /// Runs until something takes time. Whether it stands at its prompt then.
    pub(super) fn run_on(&mut self, cx: &mut Context<'_>) -> bool {
        self.run_frames(cx);
        if self.waiting == Waiting::No && self.begin_last_trap() {
            self.run_frames(cx);
        }
        if let Some(code) = self.exiting {
            return self.end(cx, code);
        }
        if self.waiting != Waiting::No {
            self.has_waited = true;
            if !matches!(self.waiting, Waiting::Foreground { .. } | Waiting::Substitution { .. }) {
                // A child that has ended may have had it: without this nobody would hear the keys.
                self.take_terminal(cx);
            }
        } else if !self.interactive {
            self.quit(cx, self.status);
        } else {
            self.take_terminal(cx);
            self.tell_signs(cx);
            return true;
        }
        false
    }

    fn run_frames(&mut self, cx: &mut Context<'_>) {
        while self.waiting == Waiting::No && self.exiting.is_none() {
            self.begin_trap();
            if !self.step(cx) {
                break;
            }
            self.count_steps(cx, 1);
            let busy = self.steps.1 >= STEPS_AT_ONCE || self.worked > BYTES_AT_ONCE;
            if busy && self.waiting == Waiting::No && self.exiting.is_none() {
                let rests = 1 + std::mem::take(&mut self.worked) / BYTES_A_REST;
                self.waiting = Waiting::Rest;
                self.wake = Some(cx.now().plus_millis(REST_MS * rests as u64));
            }
        }
    }

    /// Counts what is done without letting time pass, over all that is waited for meanwhile.
    pub(super) fn count_steps(&mut self, cx: &Context<'_>, steps: u32) {
        if self.steps.0 != cx.now() {
            self.steps = (cx.now(), 0);
        }
        self.steps.1 = self.steps.1.saturating_add(steps);
    }

    /// The end, or for the shell of a terminal a new beginning, at its prompt.
    fn end(&mut self, cx: &mut Context<'_>, code: u8) -> bool {
        let Some(login) = self.login.take() else {
            self.quit(cx, code);
            return false;
        };
        let (history, typed) = (std::mem::take(&mut self.history), std::mem::take(&mut self.typed));
        *self = Shell { history, typed, taken: self.taken, ..Shell::new(*login) };
        self.begin(cx)
    }

    /// Ends this process. What reads from it gets a moment to say its last, as whoever waits for the output would see it.
    pub(super) fn quit(&mut self, cx: &mut Context<'_>, code: u8) {
        self.give_back(cx);
        if self.fed.is_empty() {
            return cx.exit(code);
        }
        self.frames.clear();
        self.streams = self.inputs.streams(cx.stdio());
        self.waiting = Waiting::Fed(code);
        self.wake = Some(cx.now().plus_millis(LAST_WORDS_MS));
    }

    pub(super) fn check_fed(&mut self, cx: &mut Context<'_>) {
        if let Waiting::Fed(code) = self.waiting
            && self.fed.is_empty()
        {
            cx.exit(code);
        }
    }

    fn woken(&mut self, cx: &mut Context<'_>) {
        self.wake = None;
        match self.waiting {
            Waiting::Rest => {
                self.waiting = Waiting::No;
                self.run(cx);
            }
            Waiting::Line(_) => self.late(cx),
            Waiting::Fed(code) => cx.exit(code),
            _ => {}
        }
    }

    fn interrupt(&mut self, cx: &mut Context<'_>) {
        if matches!(self.waiting, Waiting::Foreground { .. }) {
            // The processes in the foreground were told, too; the shell goes by what they make of it.
            return;
        }
        if !self.interactive {
            return self.ended_by(cx, Signal::Interrupt);
        }
        self.interrupt_substitution(cx);
        self.abandon(130);
        self.forget_line();
        self.print(cx, Fd::Stdout, "\n");
        self.tell_signs(cx);
        self.take_terminal(cx);
        self.prompted = true;
        self.prompt(cx);
    }

    /// A substitution hears the terminal with its shell.
    pub(super) fn interrupt_substitution(&self, cx: &mut Context<'_>) {
        if let Waiting::Substitution { pid, .. } = self.waiting {
            with_children(cx, &[pid]).into_iter().for_each(|pid| cx.signal(pid, Signal::Interrupt));
        }
    }

    /// Drops what was typed of a command, and what was typed ahead.
    pub(super) fn forget_line(&mut self) {
        self.unfinished.clear();
        self.wanted = None;
        self.typed.clear();
        self.prompted = false;
    }
}

impl Process for Shell {
    fn name(&self) -> &str {
        "bash"
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        (self.times.1, self.wall_ms) = (cx.now(), cx.wall_ms());
        match input {
            Input::Start => {
                self.times.0 = cx.now();
                self.start(cx);
            }
            Input::Stdin(data) => self.stdin(cx, data),
            Input::StdinClosed => self.stdin_closed(cx),
            Input::Signal(signal) if self.catches(signal) => self.catch(cx, signal),
            Input::Signal(Signal::Interrupt) => self.interrupt(cx),
            Input::Signal(signal) if !self.interactive => self.ended_by(cx, signal),
            Input::ChildExited { pid, status } => self.child_exited(cx, pid, status),
            Input::ChildStopped { pid } => self.child_stopped(cx, pid),
            Input::Piped { pipe, data } => self.piped(cx, pipe, data),
            Input::PipeClosed { pipe } => self.pipe_ended(cx, pipe),
            Input::Connected { .. } | Input::ConnectFailed { .. } => self.connection_answered(cx, &input),
            Input::Wake => self.woken(cx),
            _ => {}
        }
        self.hold_ends(cx);
        self.forget_files();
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
