//! Starts programs and sets up their streams. A child that may read gets the shell's buffered input, and the shell gets back
//! what it leaves unread.

use super::{
    assign::{Assign, texts},
    builtins::{is_builtin, is_unsupported},
    frames::Frame,
    read::{ReadRequest, Target},
    state::{Shell, Waiting},
    streams::{Stdin, Streams},
};
use crate::{lang::escaped, utilities::WRAPPERS};
use ottla_collections::StableSort;
use ottla_command::{
    catalogue::CommandKind,
    devices::is_stdin,
    files::{Files, resolve},
    program::Invocation,
    script::{Script, script_of},
};
use ottla_world::{Context, Ends, Fd, Pid, Source, Stdio};

/// Unreferenced files are closed once more than this many files are open.
const MAX_IDLE_FILES: usize = 16;
/// Programs that pass their stdin on to children.
const LAUNCHERS: &[&str] = &["bash", "env", "find", "nohup", "sh", "ssh", "timeout", "watch", "xargs"];

impl Shell {
    /// Runs a builtin or a program.
    pub(super) fn run_program(
        &mut self,
        cx: &mut Context<'_>,
        name: String,
        words: Vec<String>,
        assignments: Vec<Assign>,
        streams: Streams,
    ) {
        if is_builtin(&name) {
            return self.run_builtin(cx, &name, words, assignments, streams);
        }
        if is_unsupported(&name) {
            return self.report_unsupported(cx, &name, streams);
        }
        let invocation = self.invocation(name, words, texts(assignments));
        if let Some((code, reason)) = self.launch_error(cx, &invocation) {
            self.status = code;
            let old = std::mem::replace(&mut self.streams, streams);
            self.print_error(cx, reason);
            let advice = match Files::new(cx).is_on_node() {
                true => Some(crate::messages::msg!(ssh_missing_program).to_owned()),
                false => super::missing_programs::advice(&invocation.name),
            };
            if let Some(advice) = advice.filter(|_| code == 127 && self.hints_enabled()) {
                self.print(cx, Fd::Stderr, advice + "\n");
            } else if code == 127 && self.interactive && !self.options.no_hints {
                let similar = super::suggestions::suggest(&invocation.name, self.catalogue());
                if !similar.is_empty() {
                    self.print(cx, Fd::Stderr, format!("(near it: {})\n", similar.join(", ")));
                }
            }
            self.streams = old;
            return;
        }
        if self.wants_stdin_as_file(&invocation) {
            let from = streams.stdin.clone();
            self.frames.push(Frame::Program(Box::new((invocation, streams))));
            let target = Target::File("dev/stdin".to_owned());
            return self.start_read(cx, ReadRequest { from, target, ..ReadRequest::default() }, None);
        }
        self.launch(cx, &invocation, &streams);
    }

    /// Starts a program and waits for it, or execs it if the shell has nothing left to do.
    pub(super) fn launch(&mut self, cx: &mut Context<'_>, invocation: &Invocation, streams: &Streams) {
        let untouched = streams.stdin == self.initial_stdin && !self.has_read;
        if !self.interactive && !self.has_waited && self.frames.is_empty() && self.traps.is_empty() && untouched {
            return self.exec(cx, invocation, streams);
        }
        if let Some(pid) = self.spawn(cx, invocation, streams) {
            self.wait_for(cx, vec![pid], None);
        }
    }

    /// Whether a program other than a Unix utility has `/dev/stdin` as a file argument.
    pub(super) fn wants_stdin_as_file(&self, invocation: &Invocation) -> bool {
        let names_stdin = |arg: &String| is_stdin(arg) || arg.split_once('=').is_some_and(|(_, value)| is_stdin(value));
        let is_utility = |name: &str| {
            let mut utilities = self.catalogue().commands().filter(|info| info.kind == CommandKind::Small);
            utilities.any(|info| info.is_called(name))
        };
        let name = invocation.name.rsplit('/').next().unwrap_or_default();
        invocation.args.iter().any(names_stdin) && !is_utility(name) && self.catalogue().has(&invocation.name)
    }

    /// Returns the exit code and error message if the program cannot be started.
    pub(super) fn launch_error(&self, cx: &Context<'_>, invocation: &Invocation) -> Option<(u8, String)> {
        let name = match invocation.name.contains(char::is_control) {
            true => escaped(&invocation.name),
            false => invocation.name.clone(),
        };
        let files = Files::new(cx);
        match script_of(files, invocation) {
            Some(Script::Runs(_)) => return None,
            Some(Script::Refused(reason, code)) => return Some((code, format!("{name}: {reason}"))),
            None if self.catalogue().has(&invocation.name) => return None,
            // Some builtins also exist as programs: `exec echo`.
            None if invocation.program().is_some() => return None,
            None => {}
        }
        Some(match name.contains('/') {
            false => (127, format!("{name}: command not found")),
            true if files.is_directory(&resolve(&self.cwd, &name)) => (126, format!("{name}: Is a directory")),
            true => (127, format!("{name}: No such file or directory")),
        })
    }

    /// Reports an unsupported builtin.
    pub(super) fn report_unsupported(&mut self, cx: &mut Context<'_>, name: &str, streams: Streams) {
        let old = std::mem::replace(&mut self.streams, streams);
        self.print_error(cx, crate::unsupported(name));
        self.streams = old;
        self.status = 2;
    }

    /// Builds an invocation with this shell's environment and working directory.
    pub(super) fn invocation(&self, name: String, args: Vec<String>, assignments: Vec<(String, String)>) -> Invocation {
        let mut env = self.variables.exported();
        env.variables.extend(self.exported_functions());
        env.variables.extend(assignments);
        Invocation { name, args, cwd: self.cwd.clone(), env }
    }

    pub(super) fn spawn(&mut self, cx: &mut Context<'_>, invocation: &Invocation, streams: &Streams) -> Option<Pid> {
        let mut spec = invocation.spec(cx, Stdio::null())?;
        let name = invocation.name.rsplit('/').next().unwrap_or_default();
        let may_read = spec.reads_stdin
            // Python claims its standard input only when the program reads it.
            || matches!(name, "python" | "python3")
            || LAUNCHERS.contains(&name)
            || WRAPPERS.contains(&name)
            || !self.catalogue().has(&invocation.name);
        spec.stdio = self.stdio_for(cx, streams, may_read);
        invocation.announce_jmx_port(cx);
        Some(cx.spawn(spec))
    }

    /// Replaces the shell with the program.
    pub(super) fn exec(&mut self, cx: &mut Context<'_>, invocation: &Invocation, streams: &Streams) {
        let Some(mut spec) = invocation.spec(cx, Stdio::null()) else { return };
        spec.stdio = Stdio { stdin: Source::Null, stdout: streams.stdout.clone(), stderr: streams.stderr.clone() };
        self.give_back(cx);
        invocation.announce_jmx_port(cx);
        cx.exec(spec);
        self.waiting = Waiting::Timer;
    }

    /// Sets up the standard streams of a child. A child that may read shares the shell's input position.
    pub(super) fn stdio_for(&mut self, cx: &mut Context<'_>, streams: &Streams, may_read: bool) -> Stdio {
        let (stdout, stderr) = (streams.stdout.clone(), streams.stderr.clone());
        let stdin = match (&streams.stdin, self.inputs.pipe_of(&streams.stdin)) {
            (_, Some(pipe)) => {
                if may_read {
                    let rest = self.inputs.lend(pipe);
                    cx.unread(pipe, rest);
                }
                Source::Pipe(pipe)
            }
            (Stdin::Terminal(id), None) => Source::Terminal(*id),
            (Stdin::File(_), None) if may_read => self.file_source(cx, &streams.stdin),
            _ => Source::Null,
        };
        Stdio { stdin, stdout, stderr }
    }

    /// Passes a file to a child as stdin: as bytes, or through a pipe if the shell also has the file open.
    fn file_source(&mut self, cx: &mut Context<'_>, file: &Stdin) -> Source {
        let shared = self.streams.stdin == *file || self.streams.others.values().any(|end| end.input == *file);
        let data = self.inputs.take_file(file).unwrap_or_default();
        if !shared {
            return Source::Bytes(data);
        }
        let pipe = cx.pipe();
        self.inputs.share(file, pipe);
        self.inputs.lend(pipe);
        let mut ends = self.ends(cx);
        // A pipe that never had a writer would not reach EOF.
        ends.writers.push(pipe);
        cx.hold(ends);
        match self.inputs.is_on_disk(file) {
            true => cx.fill(pipe, data),
            false => cx.unread(pipe, data),
        }
        self.held = Ends::default();
        self.register_pipes(cx);
        Source::Pipe(pipe)
    }

    /// The pipe ends that this shell has open, apart from its standard streams.
    fn ends(&self, cx: &Context<'_>) -> Ends {
        let mut ends = Ends::default();
        let mut add = |streams: &Streams| {
            let (readers, writers) = streams.pipes(&self.inputs);
            ends.readers.extend(readers);
            ends.writers.extend(writers);
        };
        add(&self.streams);
        for frame in &self.frames {
            match frame {
                Frame::Restore(streams) => add(streams),
                Frame::Program(program) => add(&program.1),
                _ => {}
            }
        }
        self.frames.iter().for_each(|frame| frame.add_pipes(&mut ends));
        let stdio = cx.stdio();
        ends.readers.retain(|pipe| stdio.stdin != Source::Pipe(*pipe));
        let is_stdio = |pipe: &ottla_world::PipeId| {
            [&stdio.stdout, &stdio.stderr].into_iter().any(|sink| *sink == ottla_world::Sink::Pipe(*pipe))
        };
        ends.writers.retain(|pipe| !is_stdio(pipe));
        for list in [&mut ends.readers, &mut ends.writers] {
            list.stable_sort();
            list.dedup();
        }
        ends
    }

    /// Tells the world which pipes this shell has open, if that has changed.
    pub(super) fn register_pipes(&mut self, cx: &mut Context<'_>) {
        let ends = self.ends(cx);
        if ends != self.held {
            self.held = ends.clone();
            cx.hold(ends);
        }
    }

    /// Closes files that no descriptor refers to, once more than `MAX_IDLE_FILES` are open.
    pub(super) fn close_unused_files(&mut self) {
        if self.inputs.count() <= MAX_IDLE_FILES {
            return;
        }
        let mut used = Vec::new();
        let mut add = |input: &Stdin| {
            if let Stdin::File(id) = input {
                used.push(*id);
            }
        };
        let held = self.frames.iter().filter_map(|frame| match frame {
            Frame::Restore(streams) => Some(streams.as_ref()),
            Frame::Program(program) => Some(&program.1),
            _ => None,
        });
        for streams in held.chain([&self.streams]) {
            add(&streams.stdin);
            streams.others.values().for_each(|end| add(&end.input));
        }
        add(&self.initial_stdin);
        if let Waiting::Read(request) = &self.waiting {
            add(&request.from);
        }
        self.inputs.retain_files(|id| used.contains(&id));
    }

    /// Returns buffered, unused data to its pipes for other readers.
    pub(super) fn give_back(&mut self, cx: &mut Context<'_>) {
        for pipe in self.inputs.buffered_pipes() {
            let rest = self.inputs.lend(pipe);
            cx.unread(pipe, rest);
        }
    }
}
