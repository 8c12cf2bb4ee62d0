//! Routes the shell's stdin to the prompt, to `read` or to a child. Type-ahead goes to the next reader.

use super::{
    frames::Frame,
    state::{Shell, Waiting},
    typographic,
};
use crate::lang::{parse, with_aliases};
use bytes::Bytes;
use ottla_world::{Context, Fd, PipeId, Source};
use std::sync::Arc;

/// The maximum number of history entries.
const MAX_HISTORY: usize = 1000;

/// Whether stdin is a terminal. A shell in a pipeline has a terminal too, but reads from the pipe.
fn stdin_is_terminal(cx: &Context<'_>) -> bool {
    matches!(cx.stdio().stdin, Source::Terminal(_))
}

impl Shell {
    pub(super) fn stdin(&mut self, cx: &mut Context<'_>, data: Bytes) {
        if let Source::Pipe(pipe) = cx.stdio().stdin {
            return self.handle_pipe_data(cx, pipe, data);
        }
        if !stdin_is_terminal(cx) {
            // Fixed input was already opened at startup.
            return;
        }
        if let (Waiting::Foreground { .. }, Some(terminal)) = (&self.waiting, self.terminal) {
            return cx.give_back(terminal, data);
        }
        if self.exiting.is_some() {
            return;
        }
        self.type_ahead.push_back(data);
        self.feed_read(cx, false);
        if self.at_prompt() {
            self.next_line(cx);
        }
    }

    /// Routes pipe data to a substitution, to `read`, or to a child that shares the pipe.
    pub(super) fn handle_pipe_data(&mut self, cx: &mut Context<'_>, pipe: PipeId, data: Bytes) {
        if let Waiting::Substitution { pipe: expected, .. } = &self.waiting
            && *expected == pipe
        {
            return self.substitution_data(pipe, &data);
        }
        match self.inputs.receive(pipe, data) {
            Some(data) => cx.unread(pipe, data),
            None => self.feed_read(cx, false),
        }
    }

    pub(super) fn pipe_ended(&mut self, cx: &mut Context<'_>, pipe: PipeId) {
        if let Waiting::Substitution { pipe: expected, .. } = &self.waiting
            && *expected == pipe
        {
            return self.substitution_closed(cx, pipe);
        }
        self.inputs.mark_eof(pipe);
        self.feed_read(cx, false);
    }

    pub(super) fn stdin_closed(&mut self, cx: &mut Context<'_>) {
        if let Source::Pipe(pipe) = cx.stdio().stdin {
            self.inputs.mark_eof(pipe);
        }
        if self.run_input(cx) {
            return;
        }
        if let Waiting::Read(_) = self.waiting {
            return self.feed_read(cx, stdin_is_terminal(cx));
        }
        if self.at_prompt() && self.is_nested() {
            self.print(cx, Fd::Stdout, "exit\n");
            return cx.exit(self.status);
        }
        if self.at_prompt() {
            self.unfinished.clear();
            self.incomplete_error = None;
            self.print(cx, Fd::Stdout, "\n");
            self.print(cx, Fd::Stderr, "Use \"exit\" to leave the shell.\n");
            self.prompt(cx);
        }
    }

    pub(super) fn prompt(&mut self, cx: &mut Context<'_>) {
        self.report_jobs(cx);
        let prompt = if self.unfinished.is_empty() { "$ " } else { "> " };
        self.print(cx, Fd::Stdout, prompt);
    }

    /// Runs queued lines until one blocks, or prints the prompt. Iterative, because a paste may have thousands of lines.
    pub(super) fn next_line(&mut self, cx: &mut Context<'_>) {
        while let Some(line) = self.type_ahead.pop_front() {
            if !self.take_line(cx, &line) {
                return;
            }
        }
        if !self.prompted {
            self.prompted = true;
            self.prompt(cx);
        }
    }

    /// Handles a line at the prompt. Returns whether the shell is ready for another.
    fn take_line(&mut self, cx: &mut Context<'_>, line: &[u8]) -> bool {
        if !self.prompted {
            self.prompt(cx);
        }
        self.prompted = false;
        // Convert carriage returns to newlines, as a terminal does.
        let line = String::from_utf8_lossy(line).replace("\r\n", "\n").replace('\r', "\n");
        // Strip a leading `$ ` prompt, which is often pasted along with a command from a tutorial.
        let pasted = line.trim_start().strip_prefix("$ ").filter(|_| self.unfinished.is_empty());
        self.unfinished.push_str(pasted.unwrap_or(&line));
        if self.incomplete_error.as_ref().is_some_and(|reason| !reason.may_end_with(&line)) {
            return true;
        }
        self.incomplete_error = None;
        if super::script::has_continuation(&line) {
            return true;
        }
        match parse(&with_aliases(&self.unfinished, &self.aliases)) {
            Ok(list) => {
                let text = std::mem::take(&mut self.unfinished);
                self.add_to_history(text.trim());
                if !list.is_empty() {
                    self.frames.push(Frame::list(&Arc::new(list)));
                }
                return self.run_until_blocked(cx);
            }
            Err(error) if error.wants_more() => {
                if let Some(hint) = typographic::unclosed_quote_hint(&error, &line).filter(|_| self.hints_enabled()) {
                    self.print(cx, Fd::Stderr, hint);
                }
                self.incomplete_error = Some(error);
            }
            Err(error) => {
                let text = std::mem::take(&mut self.unfinished);
                self.add_to_history(text.trim());
                self.print_error(cx, error.to_string());
                self.status = 2;
                self.running_text = text;
                self.print_typographic_hint(cx);
            }
        }
        true
    }

    /// After a failure, prints a hint about typographic characters in the command, at most once.
    pub(super) fn print_typographic_hint(&mut self, cx: &mut Context<'_>) {
        if self.status == 0 || !self.hints_enabled() {
            return;
        }
        if let Some(hint) = typographic::hint(&self.running_text) {
            self.running_text.clear();
            self.print(cx, Fd::Stderr, hint);
        }
    }

    /// Whether `[ottla]` hints are enabled.
    pub(super) fn hints_enabled(&self) -> bool {
        !self.options.no_hints && self.variables.get("OTTLA_HINTS") != Some("off")
    }

    fn add_to_history(&mut self, text: &str) {
        self.taken += u64::from(!text.is_empty());
        if !text.is_empty() {
            self.history.push(text.to_owned());
        }
        if self.history.len() > MAX_HISTORY {
            self.history.remove(0);
        }
    }
}
