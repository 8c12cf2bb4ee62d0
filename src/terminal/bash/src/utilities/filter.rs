//! The shared process for filters such as `cat`, `grep` and `sed`. It delivers each line once and in order, however the input
//! was chunked.

use super::{device, io::Io, new_program};
use crate::messages::msg;
use ottla_command::{
    devices::{is_stdin, pipe_of},
    files::{Files, resolve},
    program::{Invocation, Program},
};
use ottla_world::{Context, Input, PipeId, Process, Signal, Time};
use std::{any::Any, collections::VecDeque, fmt::Debug};

/// A tool that processes files or stdin.
pub(super) trait Filter: Clone + Debug + 'static {
    /// Whether the filter receives raw chunks instead of lines.
    const RAW: bool = false;
    /// Whether lines include their terminators. The last line may have none.
    const KEEP_TERMINATORS: bool = false;
    /// Files to load before the input, such as a `-f` script; `-` is stdin.
    fn preload_files(&self) -> Vec<String> {
        Vec::new()
    }
    /// Receives the contents of `preload_files`, with `None` for missing files.
    ///
    /// # Errors
    /// Fails if a file is missing or invalid.
    fn prepare(&mut self, files: Vec<Option<Vec<u8>>>) -> Result<(), Failure> {
        let _ = files;
        Ok(())
    }
    /// The line terminator.
    fn line_end(&self) -> u8 {
        b'\n'
    }
    /// Sets the working directory for output files.
    fn set_cwd(&mut self, cwd: &str) {
        let _ = cwd;
    }
    /// Called before any input. `Some` exits with that code.
    fn start(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        let _ = io;
        None
    }
    /// Called at the start of each file, except `-` and endless devices.
    fn file(&mut self, io: &mut Io<'_, '_>, name: &str) {
        let _ = (io, name);
    }
    /// Called at the start of stdin.
    fn standard_input(&mut self) {}
    /// Called with each chunk before it is split into lines.
    fn inspect_chunk(&mut self, data: &[u8]) {
        let _ = data;
    }
    /// Processes a line or raw chunk. `Some` exits with that code.
    fn take(&mut self, io: &mut Io<'_, '_>, line: &[u8]) -> Option<u8>;
    /// Called at the end of the input. Returns the exit code.
    fn end(&mut self, io: &mut Io<'_, '_>) -> u8;
    /// Whether the filter leaves unused stdin for the next reader when it exits early.
    fn rewinds_stdin(&self) -> bool {
        false
    }
    /// The polling interval for following files, in milliseconds.
    fn follow_ms(&self) -> Option<u64> {
        None
    }
    /// Whether to include a file found by recursion; `None` if the tool does not recurse.
    fn includes_file(&self, file: &str) -> Option<bool> {
        let _ = file;
        None
    }
    /// Whether to suppress errors about missing files.
    fn is_silent(&self) -> bool {
        false
    }
}

/// A type-erased [`Filter`]. Sharing one process type keeps the download size small.
trait Tool: Debug {
    fn is_raw(&self) -> bool;
    fn keeps_terminators(&self) -> bool;
    fn tool_preload_files(&self) -> Vec<String>;
    fn tool_prepare(&mut self, files: Vec<Option<Vec<u8>>>) -> Result<(), Failure>;
    fn tool_line_end(&self) -> u8;
    fn tool_start(&mut self, io: &mut Io<'_, '_>) -> Option<u8>;
    fn tool_file(&mut self, io: &mut Io<'_, '_>, name: &str);
    fn tool_standard_input(&mut self);
    fn tool_inspect_chunk(&mut self, data: &[u8]);
    fn tool_take(&mut self, io: &mut Io<'_, '_>, line: &[u8]) -> Option<u8>;
    fn tool_end(&mut self, io: &mut Io<'_, '_>) -> u8;
    fn tool_rewinds_stdin(&self) -> bool;
    fn tool_follow_ms(&self) -> Option<u64>;
    fn tool_includes_file(&self, file: &str) -> Option<bool>;
    fn tool_is_silent(&self) -> bool;
    fn copy(&self) -> Box<dyn Tool>;
}

impl<F: Filter> Tool for F {
    fn is_raw(&self) -> bool {
        F::RAW
    }

    fn keeps_terminators(&self) -> bool {
        F::KEEP_TERMINATORS
    }

    fn tool_preload_files(&self) -> Vec<String> {
        self.preload_files()
    }

    fn tool_prepare(&mut self, files: Vec<Option<Vec<u8>>>) -> Result<(), Failure> {
        self.prepare(files)
    }

    fn tool_line_end(&self) -> u8 {
        self.line_end()
    }

    fn tool_start(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        self.start(io)
    }

    fn tool_file(&mut self, io: &mut Io<'_, '_>, name: &str) {
        self.file(io, name);
    }

    fn tool_standard_input(&mut self) {
        self.standard_input();
    }

    fn tool_inspect_chunk(&mut self, data: &[u8]) {
        self.inspect_chunk(data);
    }

    fn tool_take(&mut self, io: &mut Io<'_, '_>, line: &[u8]) -> Option<u8> {
        self.take(io, line)
    }

    fn tool_end(&mut self, io: &mut Io<'_, '_>) -> u8 {
        self.end(io)
    }

    fn tool_rewinds_stdin(&self) -> bool {
        self.rewinds_stdin()
    }

    fn tool_follow_ms(&self) -> Option<u64> {
        self.follow_ms()
    }

    fn tool_includes_file(&self, file: &str) -> Option<bool> {
        self.includes_file(file)
    }

    fn tool_is_silent(&self) -> bool {
        self.is_silent()
    }

    fn copy(&self) -> Box<dyn Tool> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Tool> {
    fn clone(&self) -> Box<dyn Tool> {
        (**self).copy()
    }
}

/// Parsed arguments: the filter and its input files.
pub(super) type Parsed<F> = Result<(F, Vec<String>), Failure>;

/// A startup error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Failure {
    /// The error message.
    pub message: String,
    /// The exit code.
    pub code: u8,
    /// Whether the message is a usage line, which is printed without the tool's name.
    is_usage: bool,
}

impl Failure {
    /// A failure with a message and a code.
    pub(super) fn new(code: u8, message: impl Into<String>) -> Failure {
        Failure { message: message.into(), code, is_usage: false }
    }

    /// A failure that prints the tool's usage.
    pub(super) fn usage(code: u8, text: impl Into<String>) -> Failure {
        Failure { is_usage: true, ..Failure::new(code, text) }
    }

    /// Writes the message to stderr.
    pub(super) fn print(&self, io: &mut Io<'_, '_>) {
        if self.is_usage {
            io.write_stderr(format!("{}\n", self.message));
        } else {
            io.error(&self.message);
        }
    }
}

/// Each tool's error message for an unreadable file.
fn unreadable(tool: &str, name: &str, directory: bool) -> String {
    let reason = if directory { "Is a directory" } else { "No such file or directory" };
    match (tool, directory) {
        ("head" | "tail", false) => format!("cannot open '{name}' for reading: {reason}"),
        ("head" | "tail", true) => format!("error reading '{name}': {reason}"),
        ("diff", true) => msg!(unsupported_diff_directory, name),
        ("dd", false) => format!("failed to open '{name}': {reason}"),
        ("tac", false) => format!("failed to open '{name}' for reading: {reason}"),
        ("rev", _) => format!("cannot open {name}: {reason}"),
        ("sort", false) => format!("cannot read: {name}: {reason}"),
        ("sort", true) => format!("read failed: {name}: {reason}"),
        ("sed", false) => format!("can't read {name}: {reason}"),
        ("sed", true) => format!("read error on {name}: {reason}"),
        ("awk", _) => format!("cannot open {name} ({reason})"),
        ("jq", _) => format!("error: Could not open file {name}: {reason}"),
        ("xxd", _) => reason.to_owned(),
        ("hexdump" | "hd", false) => format!("{name}: {reason}\nhexdump: all input file arguments failed"),
        _ => format!("{name}: {reason}"),
    }
}

/// A file that `tail -f` can poll for new data.
#[derive(Clone, Debug)]
struct FollowedFile {
    name: String,
    path: String,
    offset: u64,
}

/// The process that runs a filter.
#[derive(Clone, Debug)]
struct FilterProcess {
    name: &'static str,
    filter: Result<Box<dyn Tool>, Failure>,
    /// The remaining inputs; `-` is stdin.
    files: VecDeque<String>,
    /// Whether standard input is being read.
    from_stdin: bool,
    /// The `<(…)` pipe being read, if any.
    from_pipe: Option<PipeId>,
    /// Stdin data buffered while reading other inputs, and whether stdin has ended.
    pending_stdin: (Vec<u8>, bool),
    /// Whether `preload_files` have been loaded.
    prepared: bool,
    cwd: String,
    partial: Vec<u8>,
    failed: bool,
    /// Whether the last file reported as unreadable is a directory.
    directory: bool,
    followed: Vec<FollowedFile>,
    /// The endless device being read, and the number of blocks so far.
    endless: Option<(String, u32)>,
    wake: Option<Time>,
}

/// Parses the arguments and creates a filter's program.
pub(super) fn start<F: Filter>(
    name: &'static str,
    parse: fn(&[String]) -> Parsed<F>,
    invocation: &Invocation,
) -> Program {
    start_with(name, parse(&invocation.args), invocation)
}

/// Like [`start`], with parsed arguments.
pub(super) fn start_with<F: Filter>(name: &'static str, parsed: Parsed<F>, invocation: &Invocation) -> Program {
    match parsed {
        Ok((mut filter, files)) => {
            filter.set_cwd(&invocation.cwd);
            process(name, Ok(Box::new(filter)), files, invocation)
        }
        Err(failure) => process(name, Err(failure), Vec::new(), invocation),
    }
}

fn process(
    name: &'static str,
    filter: Result<Box<dyn Tool>, Failure>,
    mut files: Vec<String>,
    invocation: &Invocation,
) -> Program {
    if files.is_empty() {
        let in_directories = filter.as_ref().is_ok_and(|filter| filter.tool_includes_file("").is_some());
        files.push(if in_directories { "" } else { "-" }.to_owned());
    }
    let process = FilterProcess {
        name,
        filter,
        files: files.into(),
        from_stdin: false,
        from_pipe: None,
        pending_stdin: (Vec::new(), false),
        prepared: false,
        cwd: invocation.cwd.clone(),
        partial: Vec::new(),
        failed: false,
        directory: false,
        followed: Vec::new(),
        endless: None,
        wake: None,
    };
    new_program(process, true)
}

impl FilterProcess {
    fn start(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        if let Ok(filter) = &mut self.filter {
            let names = filter.tool_preload_files();
            let is_input = |name: &String| name == "-" || name == "/dev/stdin";
            if names.iter().any(is_input) && !self.pending_stdin.1 {
                return None;
            }
            self.prepared = true;
            let (pending_stdin, cwd) = (&mut self.pending_stdin.0, &self.cwd);
            let read = |name: &String| match is_input(name) {
                true => Some(std::mem::take(pending_stdin)),
                false => Files::new(io.cx).read_all(&resolve(cwd, name)).map(|data| data.to_vec()),
            };
            if let Err(failure) = filter.tool_prepare(names.iter().map(read).collect()) {
                self.filter = Err(failure);
            }
        }
        self.prepared = true;
        match &mut self.filter {
            Ok(filter) => filter.tool_start(io).or_else(|| self.read_inputs(io)),
            Err(failure) => {
                failure.print(io);
                Some(failure.code)
            }
        }
    }

    /// Reads the remaining inputs until one has to be waited for. `Some` is the exit code.
    fn read_inputs(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        while let Some(name) = self.files.pop_front() {
            if name == "-" || is_stdin(&name) {
                let filter = self.filter.as_mut().ok()?;
                // `/dev/stdin` is treated as a named file.
                if name == "-" {
                    filter.tool_standard_input()
                } else {
                    filter.tool_file(io, &name)
                }
                let (data, ended) = (std::mem::take(&mut self.pending_stdin.0), self.pending_stdin.1);
                self.from_stdin = !ended;
                let code = self.feed(io, &data).or_else(|| if ended { self.flush(io) } else { None });
                if code.is_some() || !ended {
                    return code;
                }
                continue;
            }
            if let Some(pipe) = pipe_of(io.cx.own_disk(), &resolve(&self.cwd, &name)) {
                self.filter.as_mut().ok()?.tool_file(io, &name);
                io.cx.read_pipe(pipe);
                self.from_pipe = Some(pipe);
                return None;
            }
            if device::is_endless(&name) {
                self.endless = Some((name, 0));
                return self.feed_endless(io);
            }
            if let Some(code) = self.read(io, &name) {
                return Some(code);
            }
        }
        let follow_ms = self.filter.as_ref().ok().and_then(|filter| filter.tool_follow_ms());
        match follow_ms.filter(|_| !self.followed.is_empty()) {
            Some(ms) => {
                let code = self.filter.as_mut().ok()?.tool_end(io);
                self.wake = Some(io.cx.now().plus_millis(ms));
                (code != 0).then_some(code)
            }
            None => self.end(io),
        }
    }

    fn stdin_ended(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        // If stdin is listed again, it is empty.
        (self.from_stdin, self.pending_stdin.1) = (false, true);
        self.flush(io).or_else(|| self.read_inputs(io))
    }

    fn read(&mut self, io: &mut Io<'_, '_>, name: &str) -> Option<u8> {
        let path = resolve(&self.cwd, name);
        let synthetic = match name {
            "/dev/null" => Some(bytes::Bytes::new()),
            device::UUID => Some(device::uuid(io.cx.rng()).into()),
            _ => None,
        };
        let files = Files::new(io.cx);
        let filter = self.filter.as_mut().ok()?;
        let Some(data) = synthetic.or_else(|| files.read_all(&path)) else {
            if files.is_directory(&path) && filter.tool_includes_file("").is_some() {
                let children = files.all_below(&path);
                let children = children.into_iter().filter(|file| filter.tool_includes_file(file) == Some(true));
                // An empty name means the working directory, with no path prefix.
                let prefix = if name.is_empty() { String::new() } else { format!("{}/", name.trim_end_matches('/')) };
                let names: Vec<String> = children.map(|file| format!("{prefix}{file}")).collect();
                names.into_iter().rev().for_each(|name| self.files.push_front(name));
                return None;
            }
            if !filter.tool_is_silent() {
                self.directory = files.is_directory(&path);
                io.error(unreadable(self.name, name, self.directory));
            }
            self.failed = true;
            // These tools cannot continue without one of their inputs.
            return ["cmp", "comm", "dd", "join", "paste"].contains(&self.name).then_some(1);
        };
        filter.tool_file(io, name);
        let offset = Files::new(io.cx).disk(&path).dropped_bytes(&path) + data.len() as u64;
        self.followed.push(FollowedFile { name: name.to_owned(), path, offset });
        self.feed(io, &data).or_else(|| self.flush(io))
    }

    /// Feeds one block of an endless device per wakeup, so a signal or broken pipe can stop the filter.
    fn feed_endless(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        let (name, blocks) = self.endless.as_mut()?;
        // `/dev/zero` never completes a line.
        let never_ends_line = name == "/dev/zero" && !self.filter.as_ref().ok()?.is_raw();
        if *blocks == device::MAX_BLOCKS || never_ends_line {
            io.error(device::read_limit_error(name));
            self.failed = true;
            return self.end(io);
        }
        *blocks += 1;
        self.wake = Some(io.cx.now().plus_millis(1));
        let block = device::block(name, io.cx.rng());
        self.feed(io, &block)
    }

    fn poll_followed(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        let filter = self.filter.as_mut().ok()?;
        let ms = filter.tool_follow_ms()?;
        for at in 0..self.followed.len() {
            let file = &mut self.followed[at];
            let files = Files::new(io.cx);
            let dropped = files.disk(&file.path).dropped_bytes(&file.path);
            if files.len(&file.path).is_some_and(|length| dropped + length < file.offset) {
                io.error(format!("{}: file truncated", file.name));
                file.offset = 0;
            }
            file.offset = file.offset.max(dropped);
            let appended = Files::new(io.cx).read_from(&file.path, file.offset - dropped).unwrap_or_default();
            if appended.is_empty() {
                continue;
            }
            file.offset += appended.len() as u64;
            // The file that printed most recently is last in the list. Only the others need a header.
            if at + 1 < self.followed.len() {
                filter.tool_file(io, &self.followed[at].name);
                let file = self.followed.remove(at);
                self.followed.push(file);
            }
            io.write(&appended);
        }
        self.wake = Some(io.cx.now().plus_millis(ms));
        None
    }

    fn feed(&mut self, io: &mut Io<'_, '_>, data: &[u8]) -> Option<u8> {
        let filter = self.filter.as_mut().ok()?;
        let rewinds_stdin = self.from_stdin && filter.tool_rewinds_stdin();
        let ended = |io: &mut Io<'_, '_>, code: u8, rest: &[u8]| {
            if rewinds_stdin {
                let unused = [io.unused.as_slice(), rest].concat();
                io.cx.rewind(unused.into());
            }
            Some(code)
        };
        if filter.is_raw() {
            let code = filter.tool_take(io, data)?;
            return ended(io, code, &[]);
        }
        filter.tool_inspect_chunk(data);
        self.partial.extend_from_slice(data);
        let line_end = filter.tool_line_end();
        if !data.contains(&line_end) {
            return None;
        }
        let buffer = std::mem::take(&mut self.partial);
        let mut rest = buffer.as_slice();
        while let Some(end) = rest.iter().position(|b| *b == line_end) {
            if let Some(code) = filter.tool_take(io, &rest[..end + usize::from(filter.keeps_terminators())]) {
                return ended(io, code, &rest[end + 1..]);
            }
            rest = &rest[end + 1..];
        }
        self.partial = rest.to_vec();
        None
    }

    /// Delivers an unterminated last line.
    fn flush(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        let last = std::mem::take(&mut self.partial);
        let filter = self.filter.as_mut().ok().filter(|_| !last.is_empty())?;
        filter.tool_take(io, &last)
    }

    fn end(&mut self, io: &mut Io<'_, '_>) -> Option<u8> {
        let code = self.filter.as_mut().ok()?.tool_end(io);
        Some(match (self.failed, self.name) {
            (true, "sed") if self.directory => 4,
            (true, "diff" | "grep" | "jq" | "sed" | "sort") => 2,
            (true, _) => code.max(1),
            (false, _) => code,
        })
    }

    fn stdin(&mut self, io: &mut Io<'_, '_>, data: &[u8]) -> Option<u8> {
        if self.from_stdin {
            return self.feed(io, data);
        }
        self.pending_stdin.0.extend_from_slice(data);
        None
    }
}

impl Process for FilterProcess {
    fn name(&self) -> &str {
        self.name
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        let mut io = Io::new(cx, self.name);
        let exit = match input {
            Input::Start => self.start(&mut io),
            Input::Stdin(data) => self.stdin(&mut io, &data),
            Input::StdinClosed if self.from_stdin => self.stdin_ended(&mut io),
            Input::StdinClosed => {
                self.pending_stdin.1 = true;
                if self.prepared { None } else { self.start(&mut io) }
            }
            Input::Piped { pipe, data } if self.from_pipe == Some(pipe) => self.feed(&mut io, &data),
            Input::PipeClosed { pipe } if self.from_pipe == Some(pipe) => {
                self.from_pipe = None;
                self.flush(&mut io).or_else(|| self.read_inputs(&mut io))
            }
            Input::Wake if self.endless.is_some() => self.feed_endless(&mut io),
            Input::Wake => self.poll_followed(&mut io),
            Input::Signal(Signal::Interrupt) => Some(130),
            Input::Signal(signal) => Some(128 + signal.number()),
            _ => None,
        };
        io.finish();
        if let Some(code) = exit {
            cx.exit(code);
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.wake
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
