//! `awk`, compatible with Debian's `mawk`. The program is parsed before any input is read, and the work per record is bounded.

mod array;
mod functions;
mod growing;
mod input;
mod io;
mod parse;
mod run;
mod statements;
mod tree;
mod value;

use super::{
    args::{self, Args},
    filter::Failure,
    io::Io,
    new_program,
};
use crate::messages::msg;
use crate::shell::{ShellOptions, shell_process};
use input::{Input, Next};
use io::{IoRequest, IoResult, Output, Stop};
use ottla_command::{
    files::{Files, resolve},
    program::{Invocation, Program as ToolProgram},
};
use ottla_world::{Context, ExitStatus, Input as Event, Pid, PipeId, Process, Sink, Source, SpawnSpec, Stdio, Time};
use run::Machine;
use statements::Flow;
use std::{any::Any, sync::Arc};
use tree::{Pattern, Program};
use value::{bytes_of, text_of};

/// The current phase of execution.
#[derive(Clone, Debug)]
enum Phase {
    /// The `BEGIN` rules.
    Begin,
    /// An input record; `None` until it has been read.
    Line(Option<String>),
    /// The `END` rules.
    End,
    /// Running the output commands that are still open.
    Close,
}

/// A running command and its captured output.
#[derive(Clone, Debug)]
struct Child {
    pid: Pid,
    pipe: Option<PipeId>,
    /// Whether the result is the command's output rather than its exit code.
    piped: bool,
    printed: Vec<u8>,
    status: Option<ExitStatus>,
}

/// The options and state of `awk`.
#[derive(Clone, Debug)]
struct Awk {
    invocation: Invocation,
    program: Arc<Program>,
    machine: Machine,
    input: Input,
    phase: Phase,
    /// Which range patterns (`/a/,/b/`) are active, by rule index.
    active_ranges: Vec<bool>,
    /// The I/O results of the current record so far.
    results: Vec<IoResult>,
    /// The number of the current record's writes that have been flushed. A replay skips them.
    printed: usize,
    child: Option<Child>,
    code: u8,
}

/// Creates the `awk` process.
pub(super) fn start(invocation: &Invocation) -> ToolProgram {
    let awk = Awk {
        invocation: invocation.clone(),
        program: Arc::default(),
        machine: Machine::default(),
        input: Input::new(&invocation.cwd),
        phase: Phase::Begin,
        active_ranges: Vec::new(),
        results: Vec::new(),
        printed: 0,
        child: None,
        code: 0,
    };
    // A program with only `BEGIN` rules and no `getline` does not consume stdin.
    let inline_args = args::before_command("awk", &invocation.args).ok().filter(|args| !args.has('f'));
    let program = inline_args.and_then(|args| parse::program(args.operands.first()?).ok());
    new_program(awk, program.is_none_or(|program| reads(&program)))
}

fn reads(program: &Program) -> bool {
    program.reads || program.rules.iter().any(|rule| !matches!(rule.pattern_kind, Pattern::Begin))
}

fn line_result(line: &str) -> IoResult {
    IoResult::Data(Some(bytes_of(line).into()))
}

/// Explains a parse error in a program that uses an extension of GNU awk. Outside a terminal, the error stays that of mawk.
fn with_gawk_hint(io: &Io<'_, '_>, program: &str, error: String) -> String {
    const EXTENSIONS: &str =
        "and asort asorti compl gensub isarray lshift or patsplit rshift strtonum switch typeof xor";
    let names = program.split_inclusive('(').filter_map(|text| text.strip_suffix('('));
    let mut names = names.filter_map(|text| text.trim_end().rsplit(|c: char| !c.is_alphanumeric() && c != '_').next());
    let function = names.find(|name| EXTENSIONS.split(' ').any(|extension| extension == *name));
    let has_nested_array = program.contains("][") && parse::is_error_at(&error, '[');
    match function.or(has_nested_array.then_some("ARRAY[I][J]")) {
        Some(name) if matches!(io.cx.stdio().stderr, Sink::Terminal(_)) => {
            format!("{error}\n{}", msg!(unsupported_gawk, name))
        }
        _ => error,
    }
}

impl Awk {
    fn prepare(&mut self, io: &mut Io<'_, '_>) -> Result<(), Failure> {
        let fail = |message: String| Failure::new(2, message);
        let mut args = args::before_command("awk", &self.invocation.args).map_err(|message| {
            let first = message.lines().next().unwrap_or_default();
            fail(match first.split_once(" -- '").map(|(_, letter)| letter.trim_end_matches('\'')) {
                Some(letter) if first.starts_with("invalid") => format!("not an option: -{letter}"),
                Some(letter) => format!("option -{letter} lacks argument"),
                None => first.replace("unrecognized option '", "not an option: ").trim_end_matches('\'').to_owned(),
            })
        })?;
        let mut texts = Vec::new();
        for name in args.values('f') {
            let data = Files::new(io.cx).read_all(&resolve(&self.invocation.cwd, name));
            let data = data.ok_or_else(|| fail(format!("cannot open {name} (No such file or directory)")))?;
            texts.push(String::from_utf8_lossy(&data).into_owned());
        }
        if texts.is_empty() {
            if args.operands.is_empty() {
                return Err(Failure::usage(2, "Usage: awk [-F SEPARATOR] [-v NAME=VALUE] 'PROGRAM' [FILE]..."));
            }
            texts.push(args.operands.remove(0));
        }
        let text = texts.join("\n");
        self.program = Arc::new(parse::program(&text).map_err(|error| fail(with_gawk_hint(io, &text, error)))?);
        self.active_ranges = vec![false; self.program.rules.len()];
        self.machine = Machine::new(self.program.clone());
        self.machine.random = io.cx.pid().0.into();
        self.set_variables(&args);
        self.input.files = args.operands.into();
        Ok(())
    }

    fn set_variables(&mut self, args: &Args) {
        let machine = &mut self.machine;
        let text = |text: &str| parse::unescaped(&text_of(text.as_bytes()));
        if let Some(separator) = args.value('F') {
            machine.set("FS", &text(separator));
        }
        for (name, value) in args.values('v').filter_map(|v| v.split_once('=')) {
            machine.set(name, &text(value));
        }
        for (name, value) in &self.invocation.env.variables {
            machine.set_element("ENVIRON", name, &text_of(value.as_bytes()));
        }
        machine.set_element("ARGV", "0", "awk");
        for (at, word) in args.operands.iter().enumerate() {
            machine.set_element("ARGV", &(at + 1).to_string(), &text_of(word.as_bytes()));
        }
        machine.set("ARGC", &(args.operands.len() + 1).to_string());
    }

    /// Runs until blocked or finished; `Some` is the exit code.
    fn advance(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        while self.child.is_none() {
            if matches!(self.phase, Phase::Close) {
                if self.machine.streams.output_commands.is_empty() {
                    return Some(self.code);
                }
                let (command, data) = self.machine.streams.output_commands.remove(0);
                self.perform_request(io, IoRequest::PipeTo(command, bytes_of(&data.text())));
                continue;
            }
            if matches!(self.phase, Phase::Line(None)) {
                match self.input.next(io, &mut self.machine) {
                    Ok(Next::Record(record)) => self.phase = Phase::Line(Some(record)),
                    Ok(Next::Wait) => return None,
                    Ok(Next::End) => self.phase = Phase::End,
                    Err(Stop::Error(message)) => return self.fail(io, &message),
                    Err(Stop::Wait(_)) => return None,
                }
            }
            let saved = self.program.may_block.then(|| (self.machine.checkpoint(), self.active_ranges.clone()));
            self.machine.now_ms = io.cx.wall_ms();
            let flow = self.run_rules();
            self.print(io);
            match flow {
                Ok(flow) => {
                    (self.results, self.printed) = (Vec::new(), 0);
                    self.next_phase(flow);
                }
                Err(Stop::Error(message)) => return self.fail(io, &message),
                Err(Stop::Wait(request)) => {
                    let (machine, active_ranges) = saved?;
                    self.machine.roll_back(machine);
                    self.active_ranges = active_ranges;
                    let result = self.perform_request(io, request)?;
                    self.results.push(result);
                }
            }
        }
        None
    }

    fn fail(&mut self, io: &mut Io<'_, '_>, message: &str) -> Option<u8> {
        io.error(message);
        Some(2)
    }

    fn next_phase(&mut self, flow: Flow) {
        if flow == Flow::NextFile {
            self.input.skip_file();
        }
        let exits = matches!(flow, Flow::Exit(_));
        if let Flow::Exit(Some(code)) = flow {
            self.code = code;
        }
        self.phase = match self.phase {
            Phase::End | Phase::Close => Phase::Close,
            // `exit` still runs the `END` rules.
            _ if exits => Phase::End,
            Phase::Begin if !reads(&self.program) => Phase::Close,
            _ => Phase::Line(None),
        };
    }

    /// Runs or replays the rules. Each replay may read as many lines ahead as it has results, so their number doubles.
    fn run_rules(&mut self) -> Result<Flow, Stop> {
        let (lines, ends) = self.input.peek(&mut self.machine, self.results.len());
        let lines = lines.iter().map(|line| line_result(line)).collect();
        self.machine.begin(self.results.clone(), lines);
        let flow = self.rules();
        let read = self.machine.streams.end();
        if let Some(end) = ends[..read.len()].last() {
            self.input.skip_to(*end);
        }
        self.results.extend(read);
        flow
    }

    fn rules(&mut self) -> Result<Flow, Stop> {
        if let Phase::Line(Some(record)) = &self.phase {
            self.machine.records += 1;
            self.machine.count_line();
            self.machine.set_record(record.clone())?;
        }
        let program = self.program.clone();
        for (index, rule) in program.rules.iter().enumerate() {
            let selected = match (&rule.pattern_kind, &self.phase) {
                (Pattern::Begin, Phase::Begin) | (Pattern::End, Phase::End) | (Pattern::Always, Phase::Line(_)) => true,
                (Pattern::If(expression), Phase::Line(_)) => self.machine.is_true(expression)?,
                (Pattern::Range(from, to), Phase::Line(_)) => {
                    let inside = self.active_ranges[index] || self.machine.is_true(from)?;
                    self.active_ranges[index] = inside && !self.machine.is_true(to)?;
                    inside
                }
                _ => false,
            };
            let flow = if selected { self.machine.run(&rule.body)? } else { Flow::Normal };
            if matches!(flow, Flow::Next | Flow::NextFile | Flow::Exit(_)) {
                return Ok(flow);
            }
        }
        Ok(Flow::Normal)
    }

    /// Flushes output, skipping writes from before a replay.
    fn print(&mut self, io: &mut Io<'_, '_>) {
        let writes = std::mem::take(&mut self.machine.streams.printed);
        let flushed = std::mem::replace(&mut self.printed, writes.len());
        for (output, text) in writes.into_iter().skip(flushed) {
            match output {
                Output::Stdout => io.write(&text),
                Output::Stderr => io.write_stderr(&text),
                Output::File(name, truncate) => {
                    let path = resolve(&self.invocation.cwd, &String::from_utf8_lossy(&bytes_of(&name)));
                    let disk = io.cx.disk();
                    let written = if truncate { disk.replace(&path, &text) } else { disk.append(&path, &text) };
                    if let Err(error) = written {
                        io.error(error.to_string());
                    }
                }
            }
        }
    }

    /// Performs a request; `None` if it completes asynchronously.
    fn perform_request(&mut self, io: &mut Io<'_, '_>, request: IoRequest) -> Option<IoResult> {
        let (script, stdin, piped) = match request {
            IoRequest::Line => {
                return match self.input.next(io, &mut self.machine) {
                    Ok(Next::Record(record)) => Some(line_result(&record)),
                    Ok(Next::Wait) => None,
                    Ok(Next::End) => Some(IoResult::Data(None)),
                    Err(_) => Some(IoResult::Code(1)),
                };
            }
            IoRequest::File(name) => {
                let path = resolve(&self.invocation.cwd, &String::from_utf8_lossy(&bytes_of(&name)));
                let data = Files::new(io.cx).read_all(&path);
                return Some(data.map_or(IoResult::Code(1), |data| IoResult::Data(Some(data))));
            }
            IoRequest::System(script) => (script, Source::Null, false),
            IoRequest::Command(script) => (script, Source::Null, true),
            IoRequest::PipeTo(script, data) => (script, Source::Bytes(data.into()), false),
        };
        io.flush();
        let script = String::from_utf8_lossy(&bytes_of(&script)).into_owned();
        let command = format!("sh -c {script}");
        let (cwd, env) = (self.invocation.cwd.clone(), self.invocation.env.clone());
        let process = shell_process(ShellOptions { script: Some(script), cwd, env, ..ShellOptions::default() });
        let pipe = piped.then(|| io.cx.pipe());
        let parent_stdio = io.cx.stdio().clone();
        let stdout = pipe.map_or(parent_stdio.stdout, Sink::Pipe);
        if let Some(pipe) = pipe {
            io.cx.read_pipe(pipe);
        }
        let (host, stdio) = (io.cx.host(), Stdio { stdin, stdout, stderr: parent_stdio.stderr });
        let pid = io.cx.spawn(SpawnSpec { process, host, stdio, command, reads_stdin: true, delay_us: 0 });
        self.child = Some(Child { pid, pipe, piped, printed: Vec::new(), status: None });
        None
    }

    /// Handles a child's output or exit.
    fn handle_child_event(&mut self, event: Event) {
        let Some(child) = &mut self.child else { return };
        match event {
            Event::Piped { pipe, data } if Some(pipe) == child.pipe => child.printed.extend_from_slice(&data),
            Event::PipeClosed { pipe } if Some(pipe) == child.pipe => child.pipe = None,
            Event::ChildExited { pid, status } if pid == child.pid => child.status = Some(status),
            _ => return,
        }
        let (None, Some(status)) = (child.pipe, child.status) else { return };
        let (printed, piped) = (std::mem::take(&mut child.printed), child.piped);
        self.child = None;
        if !matches!(self.phase, Phase::Close) {
            self.results.push(if piped {
                IoResult::Data(Some(printed.into()))
            } else {
                IoResult::Code(status.shell_code())
            });
        }
    }
}

impl Process for Awk {
    fn name(&self) -> &str {
        "awk"
    }

    fn handle(&mut self, cx: &mut Context<'_>, event: Event) {
        let mut io = Io::new(cx, "awk");
        let exit = match event {
            Event::Start => match self.prepare(&mut io) {
                Ok(()) => self.advance(&mut io),
                Err(failure) => {
                    failure.print(&mut io);
                    Some(failure.code)
                }
            },
            Event::Stdin(data) => {
                self.input.add(&data);
                self.advance(&mut io)
            }
            Event::StdinClosed => {
                self.input.ended = true;
                self.advance(&mut io)
            }
            Event::Signal(signal) => Some(128 + signal.number()),
            event => {
                self.handle_child_event(event);
                self.advance(&mut io)
            }
        };
        io.finish();
        if let Some(code) = exit {
            cx.exit(code);
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        None
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
