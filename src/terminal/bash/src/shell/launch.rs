//! Runs one command: first its substitutions, then expansion, then the command itself.

use super::{
    assign::Assign,
    expand::redirect_word,
    frames::Frame,
    redirect::as_process_substitution,
    state::{STEPS_PER_FORK, Shell, Waiting},
    streams::{Stdin, Streams},
    substitutions::{Output, ProcessSubstitution, Results, Stop},
    trace::quote_word,
};
use crate::utilities::streams_next_operand;
use crate::{
    lang::{
        AndOr, Arm, Assigned, CaseTerminator, Command, Compound, Item, List, Pipeline, Redirect, RedirectKind, Simple,
        Term, Word, expand_braces, is_variable_name, matches_glob,
    },
    messages::msg,
};
use ottla_world::{Context, Input, Sink, SpawnSpec};
use std::{collections::VecDeque, sync::Arc};

/// The approximate limit on a command's expanded size, in bytes.
const MAX_COMMAND: usize = 8 << 20;
/// Shells stop forking once the lab has this many processes.
const MAX_PROCESSES: usize = 1000;

/// A simple command after expansion.
#[derive(Clone, Debug)]
pub(super) struct Expanded {
    /// Prefix assignments. If there is no command, they have already been applied.
    pub(super) assignments: Vec<Assign>,
    /// Array arguments of `declare`.
    pub(super) lists: Vec<Assign>,
    pub(super) words: Vec<String>,
    pub(super) streams: Streams,
}

/// Returns the words of a command that may contain substitutions.
fn words_of(command: &Command) -> Vec<&Word> {
    match command {
        Command::Simple(Simple { assignments, words, lists, redirects }) => {
            let assigned = assignments.iter().chain(lists).flat_map(|assignment| {
                let value = match &assignment.value {
                    Assigned::Text(word) => vec![word],
                    Assigned::List(members) => members.iter().map(|(_, word)| word).collect(),
                };
                value.into_iter().chain(&assignment.index)
            });
            assigned.chain(words).chain(redirects.iter().filter_map(redirect_word)).collect()
        }
        Command::Compound { compound, redirects } => {
            let words: Vec<&Word> = match compound {
                Compound::For { words, .. } | Compound::Select { words, .. } => words.iter().collect(),
                Compound::Case { word, arms } => {
                    std::iter::once(word).chain(arms.iter().flat_map(|arm| &arm.patterns)).collect()
                }
                Compound::Condition(terms) => terms.iter().filter_map(term_word).collect(),
                Compound::Arithmetic(text) => vec![text],
                _ => Vec::new(),
            };
            words.into_iter().chain(redirects.iter().filter_map(redirect_word)).collect()
        }
        Command::Function { .. } => Vec::new(),
    }
}

fn term_word(term: &Term) -> Option<&Word> {
    match term {
        Term::Word(word) => Some(word),
        Term::Operator(_) => None,
    }
}

fn expand_command_braces(command: Arc<Command>) -> Arc<Command> {
    let expand = |words: &[Word]| words.iter().flat_map(expand_braces).collect::<Vec<_>>();
    match command.as_ref() {
        Command::Simple(simple) => Arc::new(Command::Simple(Simple { words: expand(&simple.words), ..simple.clone() })),
        Command::Compound { compound, redirects } => {
            let compound = match compound {
                Compound::For { name, words, body } => {
                    Compound::For { name: name.clone(), words: expand(words), body: body.clone() }
                }
                Compound::Select { name, words, body } => {
                    Compound::Select { name: name.clone(), words: expand(words), body: body.clone() }
                }
                _ => return command,
            };
            Arc::new(Command::Compound { compound, redirects: redirects.clone() })
        }
        Command::Function { .. } => command,
    }
}

impl Shell {
    /// Runs a command in this shell. Its substitutions run first, one at a time.
    pub(super) fn run_command(&mut self, cx: &mut Context<'_>, command: Arc<Command>, outputs: Vec<Output>) {
        if !self.can_fork(cx) {
            return;
        }
        if self.options.no_exec && !self.interactive {
            return;
        }
        let command = if outputs.is_empty() { expand_command_braces(command) } else { command };
        // Expansion restarts after each substitution, so side effects (`${x:=1}`, `$((i++))`) may need to be rolled back.
        let runs_commands = words_of(&command).into_iter().any(Word::runs_commands);
        let mut results = Results::new(&outputs);
        results.before = runs_commands.then(|| (self.variables.clone(), self.status, self.random.clone()));
        let outcome = match command.as_ref() {
            Command::Simple(simple) => self.expand_simple(cx, simple, &mut results).map(|expanded| {
                results.before = None;
                if !results.named.is_empty() {
                    self.frames.push(Frame::Pipes(results.named.clone()));
                }
                self.run_simple(cx, expanded, results.last_status());
            }),
            Command::Compound { compound, redirects } => self.run_compound(cx, compound, redirects, &mut results),
            Command::Function { name, body, text } => {
                self.define(name, body, text);
                Ok(())
            }
        };
        let stop = match outcome {
            Ok(()) => return,
            Err(stop) => stop,
        };
        if let (Stop::Run(_) | Stop::Spawn { .. } | Stop::Connect(..), Some((variables, status, random))) =
            (&stop, results.before)
        {
            (self.variables, self.status, self.random) = (variables, status, random);
        }
        self.handle_expansion_stop(cx, stop, command, outputs);
    }

    /// Handles an expansion that was suspended or failed.
    fn handle_expansion_stop(
        &mut self,
        cx: &mut Context<'_>,
        stop: Stop,
        command: Arc<Command>,
        mut outputs: Vec<Output>,
    ) {
        match stop {
            Stop::Run(list) => {
                self.frames.push(Frame::Command { command, results: outputs, status: Some(self.status) });
                self.start_substitution(cx, list);
            }
            Stop::Spawn { list, reads } => {
                let pipe = cx.pipe();
                let substitution = if reads { ProcessSubstitution::To(pipe) } else { ProcessSubstitution::From(pipe) };
                outputs.push(Output { pipe: Some(substitution), ..Output::default() });
                self.frames.push(Frame::Command { command, results: outputs, status: Some(self.status) });
                self.start_process_substitution(cx, list, substitution);
            }
            Stop::Connect(host, port) => {
                self.frames.push(Frame::Command { command, results: outputs, status: Some(self.status) });
                self.waiting = Waiting::Connection(cx.connect(&host, port));
            }
            Stop::Command(message) => {
                self.print_error(cx, message);
                self.status = 1;
            }
            Stop::Line(message) => {
                self.print_error(cx, message);
                self.abort_line(1);
            }
            Stop::Script(message) => {
                self.print_error(cx, message);
                self.abort_line(1);
                let code = if self.options.exit_on_error { 1 } else { self.fatal };
                self.exiting = (!self.interactive).then_some(code);
            }
        }
    }

    /// Handles the result of a `/dev/tcp` connection attempt.
    pub(super) fn handle_connect_result(&mut self, cx: &mut Context<'_>, input: &Input) {
        let Waiting::Connection(pending) = self.waiting else { return };
        let text = match input {
            Input::Connected { connection } if *connection == pending => {
                cx.close(pending);
                ""
            }
            Input::ConnectFailed { connection, error } if *connection == pending => match error {
                ottla_world::ConnectError::Refused => "Connection refused",
                ottla_world::ConnectError::UnknownHost => "Name or service not known",
            },
            _ => return,
        };
        self.waiting = Waiting::Idle;
        if let Some(Frame::Command { results, .. }) = self.frames.last_mut() {
            results.push(Output { text: text.to_owned(), ..Output::default() });
        }
        self.run(cx);
    }

    /// Checks the process limit. At the limit, prints bash's fork error and aborts the command line.
    pub(super) fn can_fork(&mut self, cx: &mut Context<'_>) -> bool {
        let below_limit = cx.processes().len() < MAX_PROCESSES;
        if !below_limit {
            self.print_error(cx, "fork: retry: Resource temporarily unavailable");
            self.unwind_all(254);
        }
        below_limit
    }

    fn start_substitution(&mut self, cx: &mut Context<'_>, list: Arc<List>) {
        let list = file_read_as_cat(&list).unwrap_or(list);
        let pipe = cx.pipe();
        cx.read_pipe(pipe);
        let mut streams = self.streams.clone();
        (streams.stdout, streams.is_closed) = (Sink::Pipe(pipe), false);
        self.level += 1;
        let inherits = self.options.has("inherit_errexit");
        let on_error = self.options.exit_on_error;
        self.options.exit_on_error &= inherits;
        let pid = self.spawn_subshell(cx, list, &streams, true, 1);
        (self.level, self.options.exit_on_error) = (self.level - 1, on_error);
        if let Some(terminal) = self.terminal {
            // The previous command may still own the terminal.
            self.take_terminal(cx);
            cx.share_foreground(terminal, vec![pid]);
        }
        self.waiting = Waiting::Substitution { pid, pipe, data: Vec::new(), closed: false, exited: false };
    }

    /// Starts a process substitution, which runs concurrently with this shell.
    fn start_process_substitution(&mut self, cx: &mut Context<'_>, list: Arc<List>, substitution: ProcessSubstitution) {
        let mut streams = self.streams.clone();
        match substitution {
            ProcessSubstitution::To(pipe) => streams.stdin = Stdin::Pipe(pipe),
            ProcessSubstitution::From(pipe) => (streams.stdout, streams.is_closed) = (Sink::Pipe(pipe), false),
        }
        // The reader only gets EOF if this shell has held the write end.
        self.register_pipes(cx);
        let pid = self.spawn_subshell(cx, list, &streams, false, 1);
        self.last_background = Some(pid);
        if let ProcessSubstitution::To(_) = substitution {
            self.output_substitutions.push(pid);
        }
    }

    /// Starts a subshell. `fatal` is its exit code for errors such as an unbound variable.
    pub(super) fn spawn_subshell(
        &mut self,
        cx: &mut Context<'_>,
        list: Arc<List>,
        streams: &Streams,
        foreground: bool,
        fatal: u8,
    ) -> ottla_world::Pid {
        self.count_steps(cx, STEPS_PER_FORK);
        let mut shell = self.subshell(list.clone(), fatal);
        if !foreground {
            shell.terminal = None;
        }
        let reads_stdin = super::read_commands::reads(&list);
        let command = list.iter().map(|item| item.text.as_str()).collect::<Vec<_>>().join("; ");
        let stdio = self.stdio_for(cx, streams, super::read_commands::may_read(&list));
        shell.streams = streams.clone();
        shell.reads_file = self.inputs.is_on_disk(&streams.stdin);
        let host = cx.host();
        cx.spawn(SpawnSpec { process: Box::new(shell), host, stdio, command, reads_stdin, delay_us: 0 })
    }

    pub(super) fn expand_simple(
        &mut self,
        cx: &mut Context<'_>,
        simple: &Simple,
        results: &mut Results<'_>,
    ) -> Result<Expanded, Stop> {
        let mut words = Vec::new();
        let is_function =
            simple.words.first().and_then(Word::plain).is_some_and(|name| self.functions.contains_key(name));
        for word in &simple.words {
            results.concurrent =
                !is_function && as_process_substitution(word).is_some() && streams_next_operand(&words);
            let fields = self.expand_word(cx, word, results)?;
            self.work_bytes += fields.iter().map(String::len).sum::<usize>();
            words.extend(fields);
            if self.work_bytes > MAX_COMMAND {
                self.work_bytes = MAX_COMMAND;
                return Err(Stop::from("Argument list too long"));
            }
        }
        results.concurrent = false;
        let is_assignment_only = words.is_empty();
        // Each assignment sees the previous ones. Prefix assignments are then rolled back and passed to the command.
        let before = (!is_assignment_only && simple.assignments.len() > 1).then(|| self.variables.clone());
        let assignments = self.expand_assignments(cx, simple, is_assignment_only, results);
        if let Some(before) = before {
            self.variables = before;
        }
        let (assignments, mut lists) = (assignments?, Vec::new());
        for assignment in &simple.lists {
            lists.push(self.expand_assignment(cx, assignment, false, results)?);
        }
        let streams = self.apply_redirects(cx, &simple.redirects, self.streams.clone(), results)?;
        Ok(Expanded { assignments, words, lists, streams })
    }

    fn expand_assignments(
        &mut self,
        cx: &mut Context<'_>,
        simple: &Simple,
        is_assignment_only: bool,
        results: &mut Results<'_>,
    ) -> Result<Vec<Assign>, Stop> {
        let mut assignments = Vec::new();
        let is_traced = is_assignment_only && self.options.trace;
        for (at, assignment) in simple.assignments.iter().enumerate() {
            let assign = self.expand_assignment(cx, assignment, is_assignment_only && !is_traced, results)?;
            if at + 1 == simple.assignments.len() && simple.lists.is_empty() && simple.redirects.is_empty() {
                results.before = None;
            }
            if let (true, Assign::Text(name, text)) = (is_traced, &assign) {
                self.trace(cx, [format!("{name}={}", quote_word(text)).as_str()]);
            }
            if is_assignment_only {
                self.apply_assignment(assign.clone()).map_err(Stop::Line)?;
            } else if simple.assignments.len() > 1 && !self.variables.is_readonly(assign.name()) {
                self.apply_assignment(assign.clone()).map_err(Stop::Command)?;
            }
            assignments.push(assign);
        }
        Ok(assignments)
    }

    fn run_compound(
        &mut self,
        cx: &mut Context<'_>,
        compound: &Compound,
        redirects: &[Redirect],
        results: &mut Results<'_>,
    ) -> Result<(), Stop> {
        let mut values = VecDeque::new();
        if let Compound::For { words, name, .. } | Compound::Select { words, name, .. } = compound {
            if !is_variable_name(name) {
                return Err(Stop::Line(format!("`{name}': not a valid identifier")));
            }
            for word in words {
                values.extend(self.expand_word(cx, word, results)?);
            }
        }
        let chosen = match compound {
            Compound::Case { word, arms } => {
                self.trace(cx, [format!("case {} in", super::expand::source_text(word)).as_str()]);
                let text = self.expand_text(word, results)?;
                let arm = self.find_case_arm(&text, arms, 0, results)?;
                arm.map(|at| (text, arms.clone(), at))
            }
            Compound::Condition(terms) => {
                self.status = self.condition(cx, terms, results)?;
                None
            }
            Compound::Arithmetic(text) => {
                let text = self.expand_operand(text, results)?;
                self.trace(cx, ["((", text.as_str(), "))"]);
                self.status = u8::from(self.arithmetic(&text).map_err(|message| format!("((: {message}"))? == 0);
                None
            }
            _ => None,
        };
        let streams = self.apply_redirects(cx, redirects, self.streams.clone(), results)?;
        if let Compound::Condition(_) | Compound::Arithmetic(_) = compound {
            return Ok(());
        }
        if let Compound::Subshell(list) = compound {
            let pid = self.spawn_subshell(cx, list.clone(), &streams, true, 1);
            self.wait_for(cx, vec![pid], None);
            return Ok(());
        }
        if streams != self.streams {
            self.frames.push(Frame::Restore(Box::new(std::mem::replace(&mut self.streams, streams))));
        }
        self.enter(compound, values);
        match chosen {
            Some((text, arms, at)) => self.frames.push(Frame::Case { text, arms, at, forced: true }),
            None if matches!(compound, Compound::Case { .. }) => self.status = 0,
            None => {}
        }
        Ok(())
    }

    /// The first matching `case` arm at or after `from`.
    fn find_case_arm(
        &mut self,
        text: &str,
        arms: &[Arm],
        from: usize,
        results: &mut Results<'_>,
    ) -> Result<Option<usize>, Stop> {
        let ignore_case = self.options.has("nocasematch");
        let text = if ignore_case { text.to_lowercase() } else { text.to_owned() };
        for (at, arm) in arms.iter().enumerate().skip(from) {
            for pattern in &arm.patterns {
                let mut pattern = self.pattern(pattern, results)?;
                if ignore_case {
                    pattern.iter_mut().for_each(|(c, _)| *c = c.to_lowercase().next().unwrap_or(*c));
                }
                if matches_glob(&pattern, &text) {
                    return Ok(Some(at));
                }
            }
        }
        Ok(None)
    }

    /// Runs the next applicable `case` arm.
    pub(super) fn step_case(
        &mut self,
        cx: &mut Context<'_>,
        text: String,
        arms: Arc<Vec<Arm>>,
        at: usize,
        forced: bool,
    ) {
        let chosen = match forced {
            true => Some(at),
            false => match self.find_case_arm(&text, &arms, at, &mut Results::new(&[])) {
                Ok(chosen) => chosen,
                Err(_) => return self.print_error(cx, msg!(unsupported_case_substitution)),
            },
        };
        let Some((at, arm)) = chosen.and_then(|at| Some((at, arms.get(at)?))) else { return };
        let body = Frame::list(&arm.body);
        if arm.body.is_empty() {
            self.status = 0;
        }
        if arm.after != CaseTerminator::End {
            let forced = arm.after == CaseTerminator::Next;
            self.frames.push(Frame::Case { text, arms: arms.clone(), at: at + 1, forced });
        }
        self.frames.push(body);
    }

    /// Runs a simple command. With only assignments, its status is that of the last substitution.
    fn run_simple(&mut self, cx: &mut Context<'_>, expanded: Expanded, inner_status: Option<u8>) {
        let Expanded { assignments, mut words, lists, streams } = expanded;
        if words.is_empty() {
            self.status = inner_status.unwrap_or(0);
            return;
        }
        if self.options.trace {
            let words: Vec<String> = words.iter().map(|word| quote_word(word)).collect();
            self.trace(cx, words.iter().map(String::as_str));
        }
        self.last_word = words.last().cloned().unwrap_or_default();
        let name = words.remove(0);
        if let Some(function) = self.functions.get(&name).cloned() {
            self.assign_temporarily(cx, assignments);
            return self.call(cx, &name, words, &function, streams);
        }
        let was_readonly: Vec<bool> = lists.iter().map(|list| self.variables.is_readonly(list.name())).collect();
        self.run_program(cx, name, words, assignments, streams);
        for (list, was_readonly) in lists.into_iter().zip(was_readonly) {
            // `readonly a=(1 2)` assigns before the variable becomes read-only.
            let name = list.name().to_owned();
            let readonly = self.variables.set_readonly(&name, was_readonly);
            if let Err(message) = self.apply_assignment(list) {
                self.print_error(cx, message);
                self.status = 1;
            }
            self.variables.set_readonly(&name, readonly);
        }
    }

    /// Assigns and exports variables, and pushes a frame that restores them.
    pub(super) fn assign_temporarily(&mut self, cx: &mut Context<'_>, assignments: Vec<Assign>) {
        if assignments.is_empty() {
            return;
        }
        let mut before = Vec::new();
        for assign in assignments {
            let name = assign.name().to_owned();
            let saved = self.variables.saved(&name);
            if let Err(message) = self.apply_assignment(assign) {
                self.print_error(cx, message);
                continue;
            }
            self.variables.export(&name);
            before.push((name, saved));
        }
        self.frames.push(Frame::Variables(before));
    }
}

/// Rewrites `$(< file)` as `$(cat < file)`. Returns `None` for any other command.
fn file_read_as_cat(list: &Arc<List>) -> Option<Arc<List>> {
    let [item] = list.as_slice() else { return None };
    let [command] = item.and_or.first.commands.as_slice() else { return None };
    let Command::Simple(simple) = command.as_ref() else { return None };
    let reads = matches!(simple.redirects.as_slice(), [Redirect { kind: RedirectKind::Read(_), .. }]);
    if !(reads && simple.words.is_empty() && simple.assignments.is_empty() && item.and_or.rest.is_empty()) {
        return None;
    }
    let command = Command::Simple(Simple { words: vec![Word::literal("cat", false)], ..simple.clone() });
    let first = Pipeline { commands: vec![Arc::new(command)], ..(*item.and_or.first).clone() };
    let and_or = Arc::new(AndOr { first: Arc::new(first), rest: Vec::new() });
    Some(Arc::new(vec![Item { and_or, ..item.clone() }]))
}
