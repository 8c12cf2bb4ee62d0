//! Pipelines and child exits. All commands of a pipeline start together. Its status is the last command's or, with `pipefail`,
//! the last failure's.

use super::{
    assign::texts,
    builtins::is_builtin,
    jobs::with_children,
    launch::Expanded,
    parameter::MAX_TEXT,
    state::{Shell, Waiting},
    streams::Stdin,
    substitutions::{Output, Results},
    trace::quote_word,
};
use crate::lang::{AndOr, Command, Item, Pipeline};
use ottla_world::{Context, ExitStatus, Pid, PipeId, Signal, Sink};
use std::sync::Arc;

impl Shell {
    /// Starts all commands of a pipeline; in the background its processes become a job.
    pub(super) fn start_pipeline(&mut self, cx: &mut Context<'_>, pipeline: &Pipeline, background: bool) {
        if !self.can_fork(cx) {
            return;
        }
        let mut pids = Vec::new();
        let mut previous: Option<PipeId> = None;
        let count = pipeline.commands.len();
        for (index, command) in pipeline.commands.iter().enumerate() {
            let mut streams = self.streams.clone();
            match (previous, background && matches!(streams.stdin, Stdin::Terminal(_))) {
                (Some(pipe), _) => streams.stdin = Stdin::Pipe(pipe),
                (None, true) => streams.stdin = Stdin::Null,
                (None, false) => {}
            }
            if index + 1 < count {
                let pipe = cx.pipe();
                (streams.stdout, streams.is_closed) = (Sink::Pipe(pipe), false);
                previous = Some(pipe);
            }
            let outer = std::mem::replace(&mut self.streams, streams);
            pids.push(self.start_member(cx, command, background));
            self.streams = outer;
        }
        match background {
            false => self.wait_for(cx, pids, None),
            true => {
                let text = self.running_text.clone();
                self.add_job(cx, pids, text);
            }
        }
    }

    /// Starts one command with the current streams: a program directly, anything else in a subshell.
    fn start_member(&mut self, cx: &mut Context<'_>, command: &Arc<Command>, background: bool) -> Pid {
        if let Command::Simple(simple) = command.as_ref() {
            let words: Vec<_> = simple.words.iter().flat_map(crate::lang::expand_braces).collect();
            let simple = crate::lang::Simple { words, ..simple.clone() };
            let name = simple.words.first().and_then(|word| word.plain());
            let is_program = |name: &str| {
                !is_builtin(name)
                    && !self.functions.contains_key(name)
                    && !name.contains('/')
                    && self.catalogue().has(name)
            };
            if name.is_some_and(is_program) {
                // A command in a pipeline cannot change this shell's variables.
                let before = self.variables.clone();
                let expanded = self.expand_simple(cx, &simple, &mut Results::new(&[]));
                self.variables = before;
                // If expansion fails, a subshell reports the error and holds the pipe ends.
                if let Ok(expanded) = expanded
                    && !self.bypasses_pipe(&expanded)
                    && let Some(pid) = self.start_program(cx, expanded)
                {
                    return pid;
                }
            }
        }
        let first = Arc::new(Pipeline { commands: vec![command.clone()], line: self.line, ..Pipeline::default() });
        let and_or = Arc::new(AndOr { first, rest: Vec::new() });
        let item = Item { and_or, background: false, text: self.running_text.clone() };
        let streams = self.streams.clone();
        // A foreground pipeline uses this shell's exit code for fatal errors.
        let fatal = if background { 1 } else { self.fatal };
        self.spawn_subshell(cx, Arc::new(vec![item]), &streams, !background, fatal)
    }

    /// Whether stdout is redirected away from the pipe. A subshell must then hold the write end, or the reader never gets EOF.
    fn bypasses_pipe(&self, expanded: &Expanded) -> bool {
        matches!(self.streams.stdout, Sink::Pipe(_)) && expanded.streams.stdout != self.streams.stdout
    }

    fn start_program(&mut self, cx: &mut Context<'_>, expanded: Expanded) -> Option<Pid> {
        let Expanded { assignments, mut words, streams, .. } = expanded;
        let quoted: Vec<String> = words.iter().map(|word| quote_word(word)).collect();
        let invocation = self.invocation(words.remove(0), words, texts(assignments));
        // Leave launch errors to a subshell.
        if self.launch_error(cx, &invocation).is_some() || self.wants_stdin_as_file(&invocation) {
            return None;
        }
        self.trace(cx, quoted.iter().map(String::as_str));
        self.spawn(cx, &invocation, &streams)
    }

    /// Starts a list entry that ends in `&`.
    pub(super) fn start_background(&mut self, cx: &mut Context<'_>, item: &Item) {
        self.running_text = item.text.clone();
        self.status = 0;
        if item.and_or.rest.is_empty() && !item.and_or.first.negated {
            return self.start_pipeline(cx, &item.and_or.first.clone(), true);
        }
        if !self.can_fork(cx) {
            return;
        }
        let mut streams = self.streams.clone();
        if let Stdin::Terminal(_) = streams.stdin {
            streams.stdin = Stdin::Null;
        }
        let list = Arc::new(vec![Item { background: false, ..item.clone() }]);
        let pid = self.spawn_subshell(cx, list, &streams, false, 1);
        self.add_job(cx, vec![pid], item.text.clone());
    }

    /// Waits for processes in the foreground.
    pub(super) fn wait_for(&mut self, cx: &mut Context<'_>, pids: Vec<Pid>, job: Option<u32>) {
        if pids.is_empty() {
            return;
        }
        if let Some(terminal) = self.terminal {
            // A job resumed with `fg` may already have children.
            let foreground = if job.is_some() { with_children(cx, &pids) } else { pids.clone() };
            if self.interactive {
                cx.foreground(terminal, foreground);
            } else {
                cx.share_foreground(terminal, foreground);
            }
            for data in self.type_ahead.drain(..) {
                cx.give_back(terminal, data);
            }
        }
        self.waiting = Waiting::Foreground { pids, done: Vec::new(), job };
    }

    pub(super) fn child_exited(&mut self, cx: &mut Context<'_>, pid: Pid, status: ExitStatus) {
        self.output_substitutions.retain(|child| *child != pid);
        if let Some(job) = self.jobs.child_exited(pid, status) {
            self.report_killed_job(cx, pid, status, &job);
        }
        match &mut self.waiting {
            Waiting::Foreground { pids, done, .. } if pids.contains(&pid) => {
                done.push((pid, status));
                if done.len() == pids.len() {
                    return self.pipeline_ended(cx);
                }
                let running = pids.iter().copied().filter(|pid| done.iter().all(|(ended, _)| ended != pid)).collect();
                self.keep_foreground(cx, running, status);
            }
            Waiting::Substitution { pid: child, exited, .. } if *child == pid => {
                *exited = true;
                self.status = status.shell_code();
                self.finish_substitution(cx);
            }
            Waiting::Jobs(_) => self.check_wait(cx),
            Waiting::OutputSubstitutions(_) => self.check_output_substitutions(cx),
            _ => {}
        }
    }

    /// Gives the terminal to the rest of a pipeline after one process exits, and propagates an interrupt.
    fn keep_foreground(&self, cx: &mut Context<'_>, running: Vec<Pid>, status: ExitStatus) {
        let Some(terminal) = self.terminal else { return };
        let running = with_children(cx, &running);
        if status.shell_code() == 130 {
            running.iter().for_each(|pid| cx.signal(*pid, Signal::Interrupt));
        }
        if self.interactive {
            cx.foreground(terminal, running);
        }
    }

    fn pipeline_ended(&mut self, cx: &mut Context<'_>) {
        let Waiting::Foreground { pids, done, job } = std::mem::replace(&mut self.waiting, Waiting::Idle) else {
            return;
        };
        let status_of = |pid: &Pid| done.iter().find(|(p, _)| p == pid).map(|(_, status)| *status);
        let statuses: Vec<ExitStatus> = pids.iter().filter_map(status_of).collect();
        let last = statuses.last().copied().unwrap_or(ExitStatus::Code(0));
        let failed = statuses.iter().rev().find(|s| s.shell_code() != 0).copied();
        let codes = statuses.iter().map(|status| status.shell_code().to_string());
        self.variables.set_array("PIPESTATUS", codes);
        let status = if self.options.pipefail { failed.unwrap_or(last) } else { last };
        self.status = status.shell_code();
        if let Some(job) = job {
            self.jobs.remove(job);
        }
        self.report_killed_pipeline(cx, &pids, &statuses);
        if self.status == 130 {
            let interactive = self.interactive;
            self.unwind_all(130);
            if !interactive {
                return self.quit(cx, 130);
            }
        }
        self.run(cx);
    }

    pub(super) fn substitution_data(&mut self, from: PipeId, chunk: &[u8]) {
        if let Waiting::Substitution { pipe, data, .. } = &mut self.waiting
            && *pipe == from
        {
            // Cap the buffer. Oversized output fails later, during expansion.
            let capacity = (2 * MAX_TEXT).saturating_sub(data.len());
            data.extend_from_slice(&chunk[..chunk.len().min(capacity)]);
        }
    }

    pub(super) fn substitution_closed(&mut self, cx: &mut Context<'_>, from: PipeId) {
        if let Waiting::Substitution { pipe, closed, .. } = &mut self.waiting
            && *pipe == from
        {
            *closed = true;
            self.finish_substitution(cx);
        }
    }

    fn finish_substitution(&mut self, cx: &mut Context<'_>) {
        let Waiting::Substitution { data, closed: true, exited: true, .. } = &self.waiting else { return };
        let text = String::from_utf8_lossy(data).replace('\0', "");
        let text = text.trim_end_matches('\n').to_owned();
        self.waiting = Waiting::Idle;
        if let Some(super::frames::Frame::Command { results, .. }) = self.frames.last_mut() {
            results.push(Output { text, status: self.status, pipe: None });
        }
        self.take_terminal(cx);
        self.run(cx);
    }
}
