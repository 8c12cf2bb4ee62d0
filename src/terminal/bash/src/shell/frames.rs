//! The interpreter's stack. Each step pops a frame and may push more or block, so control always returns to the simulation.

use super::{
    expand::source_text,
    functions::{Call, Sourced},
    script::{Next, Script},
    select::Selection,
    state::{Shell, Waiting},
    streams::Streams,
    substitutions::{Output, ProcessSubstitution, Results, Stop},
    variables::Variable,
};
use crate::{
    lang::{AndOr, Arm, Command, Compound, Connector, List, Part, Word},
    messages::msg,
};
use ottla_command::{devices::forget_pipes, program::Invocation};
use ottla_world::{Context, Ends, Fd, Time};
use std::collections::BTreeMap;
use std::{collections::VecDeque, sync::Arc};

/// A unit of pending work.
#[derive(Clone, Debug)]
pub(super) enum Frame {
    /// The commands of a list from `at` on.
    List { list: Arc<List>, at: usize },
    /// The pipelines of an and-or list from `at` on.
    AndOr { and_or: Arc<AndOr>, at: usize },
    /// `!`: negates the status.
    Negate,
    /// A command to run, with the results of its finished substitutions and the value of `$?` before they ran.
    Command { command: Arc<Command>, results: Vec<Output>, status: Option<u8> },
    /// A `for` loop and its remaining values.
    For { name: String, values: VecDeque<String>, body: Arc<List>, started: bool, head: Arc<str> },
    /// A `select` loop.
    Select(Selection),
    /// A `while` loop. `checking` is set while its condition runs; `last` is the previous iteration's status.
    While { condition: Arc<List>, body: Arc<List>, until: bool, checking: bool, last: Option<u8> },
    /// Runs the first matching `case` arm from `at` on, or arm `at` itself if `forced`.
    Case { text: String, arms: Arc<Vec<Arm>>, at: usize, forced: bool },
    /// An `if`; `arm` counts the conditions that have run.
    If { arms: Vec<(Arc<List>, Arc<List>)>, otherwise: Option<Arc<List>>, arm: usize },
    /// Restores the streams after a redirection.
    Restore(Box<Streams>),
    /// `for ((…))`. `sums` is the initializer, condition and step; `started` is false before the first iteration.
    ArithmeticFor { sums: Arc<[Word; 3]>, body: Arc<List>, started: bool },
    /// `time`: the start time, and whether `-p` was given.
    Timed(Time, bool),
    /// A function call.
    Call(Box<Call>),
    /// A sourced script.
    Sourced(Box<Sourced>),
    /// Marks the end of an `eval`.
    Eval,
    /// Restores the variables that `NAME=value command` overrode.
    Variables(Vec<(String, Option<Variable>)>),
    /// Process substitution pipes to unregister after the command.
    Pipes(Vec<ProcessSubstitution>),
    /// A program to start once its stdin has been copied to a file.
    Program(Box<(Invocation, Streams)>),
    /// Ends a function call after its `RETURN` trap has run.
    AfterReturnTrap(Box<Call>, String),
    /// The commands of a script that have not been read yet.
    Script(Script),
    /// The end of a pipeline. `single`: it has one command. `ends`: a failure may trigger `set -e`.
    PipelineEnd { single: bool, ends: bool },
    /// Restores `$?` after a trap.
    Status(u8),
    /// Exits with this code, after any trap has run.
    Exit(u8),
}

/// The stack limit, which bounds recursion.
const MAX_FRAMES: usize = 5000;

impl Frame {
    pub(super) fn list(list: &Arc<List>) -> Frame {
        Frame::List { list: list.clone(), at: 0 }
    }

    pub(super) fn command(command: &Arc<Command>) -> Frame {
        Frame::Command { command: command.clone(), results: Vec::new(), status: None }
    }

    pub(super) fn is_loop(&self) -> bool {
        matches!(self, Frame::For { .. } | Frame::While { .. } | Frame::ArithmeticFor { .. } | Frame::Select(_))
    }

    /// Adds the pipe ends that this frame holds.
    pub(super) fn add_pipes(&self, ends: &mut Ends) {
        match self {
            Frame::Pipes(pipes) => pipes.iter().for_each(|substitution| substitution.add_to(ends)),
            Frame::Command { results, .. } => {
                results.iter().filter_map(|output| output.pipe).for_each(|substitution| substitution.add_to(ends));
            }
            _ => {}
        }
    }
}

impl Shell {
    /// Executes the top frame. Returns false if the stack is empty.
    pub(super) fn step(&mut self, cx: &mut Context<'_>) -> bool {
        if self.frames.len() > MAX_FRAMES {
            self.print_error(cx, "commands are nested too deeply");
            self.unwind_all(2);
        }
        let Some(frame) = self.frames.pop() else { return false };
        match frame {
            Frame::List { list, at } => self.step_list(cx, list, at),
            Frame::AndOr { and_or, at } => self.step_and_or(cx, and_or, at),
            Frame::Negate => self.status = u8::from(self.status == 0),
            Frame::Command { command, results, status } => {
                self.status = status.unwrap_or(self.status);
                self.run_command(cx, command, results);
            }
            Frame::For { started: false, ref values, .. } if values.is_empty() => self.status = 0,
            Frame::For { name, values, body, head, .. } => self.step_for(cx, name, values, body, head),
            Frame::Select(selection) => self.step_select(cx, selection),
            Frame::While { condition, body, until, checking: false, last } => {
                let last = last.map(|_| self.status).or(Some(0));
                let next = Frame::list(&condition);
                self.frames.extend([Frame::While { condition, body, until, checking: true, last }, next]);
            }
            Frame::While { condition, body, until, checking: true, last } => {
                if (self.status == 0) != until {
                    let next = Frame::list(&body);
                    self.frames.extend([Frame::While { condition, body, until, checking: false, last }, next]);
                } else {
                    self.status = last.unwrap_or(0);
                }
            }
            Frame::Case { text, arms, at, forced } => self.step_case(cx, text, arms, at, forced),
            Frame::If { arms, otherwise, arm } => self.step_if(arms, otherwise, arm),
            Frame::Call(_) | Frame::Sourced(_) => self.step_return(frame),
            Frame::Restore(_) | Frame::Variables(_) | Frame::AfterReturnTrap(..) => self.undo(frame),
            Frame::Eval => {}
            Frame::Pipes(pipes) => {
                forget_pipes(cx.disk(), &pipes.iter().map(|substitution| substitution.pipe()).collect::<Vec<_>>());
            }
            Frame::Program(program) => self.launch(cx, &program.0, &program.1),
            Frame::Script(script) => self.step_script(cx, script),
            Frame::PipelineEnd { single, ends } => self.finish_pipeline(single, ends),
            Frame::Status(status) => self.status = status,
            Frame::Exit(code) => self.exiting = Some(code),
            Frame::ArithmeticFor { sums, body, started } => self.step_arithmetic_for(cx, sums, body, started),
            Frame::Timed(start, posix) => self.print_time(cx, start, posix),
        }
        true
    }

    fn step_for(
        &mut self,
        cx: &mut Context<'_>,
        name: String,
        mut values: VecDeque<String>,
        body: Arc<List>,
        head: Arc<str>,
    ) {
        let Some(value) = values.pop_front() else { return };
        self.trace(cx, [&*head]);
        if let Err(message) = self.assign(&name, value) {
            self.print_error(cx, message);
            return self.abort_line(1);
        }
        let next = Frame::list(&body);
        self.frames.extend([Frame::For { name, values, body, started: true, head }, next]);
    }

    /// Finishes a pipeline, applying the `ERR` trap and `set -e` on failure.
    fn finish_pipeline(&mut self, is_single_command: bool, may_trigger_errexit: bool) {
        if is_single_command {
            self.variables.set_array("PIPESTATUS", [self.status.to_string()]);
        }
        if !may_trigger_errexit || self.status == 0 || self.errexit_suppressed || self.is_condition() {
            return;
        }
        if self.options.exit_on_error {
            self.frames.push(Frame::Exit(self.status));
        }
        self.begin_error_trap();
    }

    /// Restores the state that a frame saved.
    pub(super) fn undo(&mut self, frame: Frame) {
        match frame {
            Frame::Restore(streams) => self.streams = *streams,
            Frame::Call(call) => self.end_call(*call),
            Frame::Sourced(sourced) => self.end_source(*sourced),
            Frame::Variables(before) => {
                before.into_iter().rev().for_each(|(name, variable)| self.variables.restore(&name, variable));
            }
            Frame::AfterReturnTrap(call, command) => {
                self.traps.put("RETURN", command);
                self.end_call(*call);
            }
            _ => {}
        }
    }

    /// Pops the frames above the nearest one that matches. Returns false if none does.
    pub(super) fn unwind(&mut self, wanted: fn(&Frame) -> bool) -> bool {
        let found = self.frames.iter().any(wanted);
        while found && let Some(frame) = self.frames.pop_if(|frame| !wanted(frame)) {
            self.undo(frame);
        }
        found
    }

    /// Reads the next command of a script.
    fn step_script(&mut self, cx: &mut Context<'_>, mut script: Script) {
        let no_aliases = BTreeMap::new();
        let uses_aliases = self.interactive || self.options.has("expand_aliases");
        match script.next(if uses_aliases { &self.aliases } else { &no_aliases }) {
            Next::End => {}
            Next::List(list, warning) => {
                if let Some(warning) = warning {
                    self.print(cx, Fd::Stderr, format!("{}: {warning}\n", script.name(&self.name)));
                }
                if !script.is_finished() || script.is_inner() {
                    self.frames.push(Frame::Script(script));
                }
                self.frames.push(Frame::list(&Arc::new(list)));
            }
            Next::ParseError(lines) => {
                let name = if self.interactive { "bash" } else { script.name(&self.name) };
                let text: String = lines.iter().map(|line| format!("{name}: {line}\n")).collect();
                self.print(cx, Fd::Stderr, text);
                self.status = 2;
                if !script.is_inner() {
                    self.exiting = Some(2);
                }
            }
        }
    }

    /// Whether the command runs as a condition, where `set -e` does not apply.
    pub(super) fn is_condition(&self) -> bool {
        let is_test = |frame: &Frame| {
            matches!(
                frame,
                Frame::AndOr { .. } | Frame::Negate | Frame::If { .. } | Frame::While { checking: true, .. }
            )
        };
        self.frames.iter().any(is_test)
    }

    /// Aborts the current command. A script continues with the next one.
    pub(super) fn abort_line(&mut self, status: u8) {
        self.status = status;
        while let Some(frame) = self.frames.pop() {
            if let Frame::Script(_) = frame {
                self.frames.push(frame);
                break;
            }
            self.undo(frame);
        }
    }

    fn step_arithmetic_for(&mut self, cx: &mut Context<'_>, sums: Arc<[Word; 3]>, body: Arc<List>, started: bool) {
        let mut evaluate = |word: &Word| match self.evaluate_arithmetic(word, &mut Results::new(&[])) {
            Err(Stop::Run(_) | Stop::Spawn { .. } | Stop::Connect(..)) => {
                Err(msg!(unsupported_loop_substitution).to_owned())
            }
            Err(Stop::Command(why) | Stop::Line(why) | Stop::Script(why)) => Err(why),
            Ok(value) => Ok(value),
        };
        let blank = |part: &Part| matches!(part, Part::Literal { text, .. } if text.trim().is_empty());
        let is_empty = sums[1].parts.iter().all(blank);
        let before = evaluate(&sums[if started { 2 } else { 0 }]);
        let condition = before.and_then(|_| if is_empty { Ok(1) } else { evaluate(&sums[1]) });
        match condition {
            Ok(0) if !started => self.status = 0,
            Ok(0) => {}
            Ok(_) => {
                let next = Frame::list(&body);
                self.frames.extend([Frame::ArithmeticFor { sums, body, started: true }, next]);
            }
            Err(message) => {
                self.print_error(cx, format!("((: {message}"));
                self.status = 1;
            }
        }
    }

    fn step_list(&mut self, cx: &mut Context<'_>, list: Arc<List>, at: usize) {
        let Some(item) = list.get(at) else { return };
        let item = item.clone();
        if at + 1 < list.len() {
            self.frames.push(Frame::List { list, at: at + 1 });
        }
        match item.background {
            true => self.start_background(cx, &item),
            false => {
                self.running_text = item.text;
                self.frames.push(Frame::AndOr { and_or: item.and_or, at: 0 });
            }
        }
    }

    fn step_and_or(&mut self, cx: &mut Context<'_>, and_or: Arc<AndOr>, at: usize) {
        let pipeline = match at {
            0 => Some(and_or.first.clone()),
            _ => and_or.rest.get(at - 1).and_then(|(connector, pipeline)| {
                let wanted = (*connector == Connector::And) == (self.status == 0);
                wanted.then(|| pipeline.clone())
            }),
        };
        if at < and_or.rest.len() {
            self.frames.push(Frame::AndOr { and_or, at: at + 1 });
        }
        let Some(pipeline) = pipeline else { return };
        if let Some(posix) = pipeline.timed {
            self.frames.push(Frame::Timed(cx.now(), posix));
        }
        if pipeline.negated {
            self.frames.push(Frame::Negate);
        }
        if self.interactive || !self.frames.is_empty() {
            let ends = match pipeline.commands.as_slice() {
                [command] => triggers_errexit(command) && !pipeline.negated,
                _ => !pipeline.negated,
            };
            self.frames.push(Frame::PipelineEnd { single: pipeline.commands.len() == 1, ends });
        }
        self.line = pipeline.line;
        self.running_commands = pipeline.clone();
        match pipeline.commands.as_slice() {
            [command] => self.frames.push(Frame::command(command)),
            _ => self.start_pipeline(cx, &pipeline, false),
        }
    }

    fn step_if(&mut self, arms: Vec<(Arc<List>, Arc<List>)>, otherwise: Option<Arc<List>>, arm: usize) {
        let decided = arm > 0 && self.status == 0;
        if let (true, Some((_, body))) = (decided, arms.get(arm.wrapping_sub(1))) {
            self.frames.push(Frame::list(body));
        } else if let Some((condition, _)) = arms.get(arm) {
            let next = Frame::list(condition);
            self.frames.extend([Frame::If { arms, otherwise, arm: arm + 1 }, next]);
        } else {
            match &otherwise {
                Some(list) => self.frames.push(Frame::list(list)),
                None => self.status = 0,
            }
        }
    }

    /// Starts a compound command, after expansion and redirection.
    pub(super) fn enter(&mut self, compound: &Compound, values: VecDeque<String>) {
        let frame = match compound {
            Compound::For { name, words, body } => {
                let words = words.iter().map(|word| format!(" {}", source_text(word)));
                let head = format!("for {name} in{}", words.collect::<String>()).into();
                Frame::For { name: name.clone(), values, body: body.clone(), started: false, head }
            }
            Compound::Select { name, body, .. } => {
                let (values, body) = (Arc::new(Vec::from(values)), body.clone());
                Frame::Select(Selection { name: name.clone(), values, body, prompted: false, menu_printed: false })
            }
            Compound::While { condition, body, until } => {
                let (condition, body) = (condition.clone(), body.clone());
                Frame::While { condition, body, until: *until, checking: false, last: None }
            }
            Compound::If { arms, otherwise } => Frame::If { arms: arms.clone(), otherwise: otherwise.clone(), arm: 0 },
            Compound::Count { sums, body } => {
                Frame::ArithmeticFor { sums: Arc::new(sums.clone()), body: body.clone(), started: false }
            }
            Compound::Group(list) | Compound::Subshell(list) => Frame::list(list),
            // `run_compound` handles these.
            Compound::Case { .. } | Compound::Arithmetic(_) | Compound::Condition(_) => return,
        };
        self.frames.push(frame);
    }

    pub(super) fn is_in_loop(&self) -> bool {
        let local_frames = self.frames.iter().rev().take_while(|frame| !matches!(frame, Frame::Call(_)));
        local_frames.into_iter().any(Frame::is_loop)
    }

    /// Implements `break` and, with `is_continue`, `continue` for `count` loops. Loops outside the current function do not count.
    pub(super) fn leave_loops(&mut self, count: usize, is_continue: bool) {
        let local_frames = self.frames.iter().rev().take_while(|frame| !matches!(frame, Frame::Call(_)));
        let mut remaining = count.min(local_frames.filter(|frame| frame.is_loop()).count());
        while remaining > 0
            && let Some(frame) = self.frames.pop()
        {
            if !frame.is_loop() {
                self.undo(frame);
                continue;
            }
            remaining -= 1;
            if remaining == 0 && is_continue {
                self.frames.push(match frame {
                    Frame::While { condition, body, until, last, .. } => {
                        Frame::While { condition, body, until, checking: false, last }
                    }
                    Frame::Select(selection) => Frame::Select(Selection { prompted: false, ..selection }),
                    other => other,
                });
            }
        }
    }

    /// Unwinds all frames and stops waiting.
    pub(super) fn unwind_all(&mut self, status: u8) {
        while let Some(frame) = self.frames.pop() {
            self.undo(frame);
        }
        self.status = status;
        self.waiting = Waiting::Idle;
        self.wake = None;
    }
}

/// Whether this command's failure triggers `set -e`. Most compound commands leave that to the commands inside.
fn triggers_errexit(command: &Command) -> bool {
    match command {
        Command::Simple(_) | Command::Function { .. } => true,
        Command::Compound { compound, .. } => {
            matches!(compound, Compound::Subshell(_) | Compound::Arithmetic(_) | Compound::Condition(_))
        }
    }
}
