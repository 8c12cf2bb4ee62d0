//! Exports a session as a bash script for a real cluster ("Copy as bash"). The lab's own `fault` command and sample
//! applications become comments. Program input and file contents are passed verbatim and never interpreted as commands.

use super::{addresses::Variables, equivalent::words, fault_commands};
use crate::{lab::Lab, messages::msg, observers::xray::CommandTrace};
use ottla_shell::{
    CommandKind,
    lang::{Command, List, parse},
};
use ottla_text::shell::quoted;
use ottla_view::LabInput;
use ottla_world::Time;
use std::fmt::Write;

/// Commands that only make sense interactively.
const INTERACTIVE_COMMANDS: &[&str] = &["bg", "clear", "exit", "fg", "help", "history", "jobs", "man"];
/// Editors. The script writes the saved file instead of running them.
const EDITORS: &[&str] = &["edit", "nano", "vi"];
/// The minimum `timeout` for a program that ran until interrupted, in seconds. Real tools are slow to start.
const MIN_TIMEOUT_S: u64 = 10;

/// A script under construction.
#[derive(Default)]
struct Script {
    body: String,
    variables: Variables,
    has_background_jobs: bool,
    /// Whether variables must be exported, because some commands run in a child bash.
    exports: bool,
}

impl Lab {
    /// Builds a bash script from one terminal's commands, or from all terminals' commands and the faults injected
    /// through the UI.
    pub fn script(&self, terminal: Option<u32>) -> String {
        let mut script = Script::default();
        let mut faults = fault_commands::from_ui(self).filter(|_| terminal.is_none()).peekable();
        for entry in self.entries() {
            if let LabInput::Upload { path, .. } = &entry.input {
                script.comment(&msg!(script_upload, path));
            }
        }
        let mut last_terminal = None;
        for (line, trace) in
            self.xray.traces.iter().filter(|(_, trace)| terminal.is_none_or(|wanted| wanted == trace.terminal))
        {
            while let Some((_, description)) = faults.next_if(|(at, _)| *at <= trace.at) {
                script.comment(&description);
            }
            if terminal.is_none() && last_terminal.replace(trace.terminal) != Some(trace.terminal) {
                script.body.push('\n');
                script.comment(&msg!(script_terminal, number = trace.terminal + 1));
            }
            let end = trace.ended.unwrap_or(Time::MAX);
            let others = self.xray.traces.range(line + 1..).map(|(_, other)| other);
            let is_concurrent = terminal.is_none() && others.take_while(|other| other.at < end).next().is_some();
            script.add_command(self, trace, &self.xray.input_of(*line, trace), is_concurrent);
        }
        faults.for_each(|(_, description)| script.comment(&description));
        script.finish()
    }
}

impl Script {
    fn comment(&mut self, text: &str) {
        text.lines().for_each(|line| _ = writeln!(self.body, "# {line}"));
    }

    /// Appends one command. `input` are the lines that its programs read, and `is_concurrent` is whether other commands were
    /// typed while it ran.
    fn add_command(&mut self, lab: &Lab, trace: &CommandTrace, input: &[String], is_concurrent: bool) {
        let Ok(list) = parse(&trace.text) else {
            return self.comment(&msg!(script_syntax_error, command = trace.text));
        };
        let command_names = command_names(&trace.text);
        let is_app = |name: &&String| is_kind(name, CommandKind::App);
        if let [name] = command_names.as_slice()
            && INTERACTIVE_COMMANDS.contains(&name.as_str())
        {
            return;
        }
        if command_names.iter().any(|name| EDITORS.contains(&name.as_str())) {
            return self.add_edited_file(trace);
        }
        if command_names.iter().any(|name| name == "fault") {
            let description = fault_commands::typed(lab, &trace.text)
                .unwrap_or_else(|| msg!(script_manual_fault, command = trace.text));
            return self.comment(&description);
        }
        if let Some(name) = command_names.iter().find(|name| is_app(name)) {
            return self.comment(&msg!(script_sample_application, name, command = trace.text));
        }
        if command_names.iter().any(|name| name.starts_with("kafka-run-class")) && trace.text.contains(" samples.") {
            self.comment(msg!(script_streams_sample));
        }
        let text = self.variables.substitute(lab, &trim_command(&trace.text));
        let is_simple = is_simple(&list) && !text.contains(['\n', '#', '<']);
        if !input.is_empty() {
            let head = if is_simple { text } else { format!("{{\n{text}\n}}") };
            return self.add_with_heredoc(&head, &format!("{}\n", input.join("\n")));
        }
        let unfinished = trace.interrupted.is_some() || trace.ended.is_none();
        let text = if unfinished {
            let end = trace.ended.unwrap_or_else(|| lab.now());
            let seconds = (end.as_millis().saturating_sub(trace.at.as_millis()) / 1000).max(MIN_TIMEOUT_S);
            let is_program = is_simple && !command_names.iter().any(|name| is_kind(name, CommandKind::Builtin));
            self.exports |= !is_program;
            let command = if is_program { text } else { format!("bash -c {}", quoted(&text)) };
            format!("timeout {seconds} {command}")
        } else {
            text
        };
        self.has_background_jobs |= is_concurrent;
        match (is_concurrent, is_simple || unfinished) {
            (false, _) => _ = writeln!(self.body, "{text}"),
            (true, true) => _ = writeln!(self.body, "{text} &"),
            (true, false) => _ = writeln!(self.body, "{{\n{text}\n}} &"),
        }
    }

    /// Appends a command with a here-document whose delimiter differs from all of its lines.
    fn add_with_heredoc(&mut self, command: &str, lines: &str) {
        let end = (0..).map(|n| format!("END{n}")).find(|end| lines.split('\n').all(|line| line != end));
        let end = end.unwrap_or_default();
        _ = writeln!(self.body, "{command} <<'{end}'\n{lines}{end}");
    }

    /// Appends a command that writes the file that an editor saved.
    fn add_edited_file(&mut self, trace: &CommandTrace) {
        let words = words(&trace.text).unwrap_or_default();
        let file = words.iter().skip(1).find(|word| !word.starts_with(['-', '+']));
        match (file, &trace.saved) {
            (Some(file), Some(text)) if text.ends_with('\n') => {
                self.add_with_heredoc(&format!("cat > {}", quoted(file)), text)
            }
            (Some(file), Some(text)) => _ = writeln!(self.body, "printf %s {} > {}", quoted(text), quoted(file)),
            _ => self.comment(&trace.text),
        }
    }

    fn finish(self) -> String {
        let mut text = format!("#!/usr/bin/env bash\n# {}\n", msg!(script_header));
        if self.exports {
            text.push_str("set -a\n");
        }
        for (name, value) in self.variables.used() {
            _ = writeln!(text, "{name}=\"${{{name}:-{value}}}\"");
        }
        _ = write!(text, "\n{}", self.body.trim_start());
        if self.has_background_jobs {
            text.push_str("wait\n");
        }
        text
    }
}

fn is_kind(name: &str, kind: CommandKind) -> bool {
    ottla_shell::commands().any(|command| command.name == name && command.kind == kind)
}

/// Trims a command's end but preserves an escaped trailing space, so that the backslash does not continue the line.
fn trim_command(text: &str) -> String {
    let text = text.trim_end();
    let escapes = text.len() - text.trim_end_matches('\\').len();
    format!("{text}{}", if escapes % 2 == 1 { " " } else { "" })
}

/// Whether the list is a single simple command, which `timeout` can run.
fn is_simple(list: &List) -> bool {
    let [item] = list.as_slice() else { return false };
    let pipeline = &item.and_or.first;
    let alone = item.and_or.rest.is_empty() && !item.background && !pipeline.negated && pipeline.timed.is_none();
    let [command] = pipeline.commands.as_slice() else { return false };
    alone && matches!(&**command, Command::Simple(simple) if simple.assignments.is_empty() && !simple.words.is_empty())
}

/// Reserved words that can precede a command.
const COMMAND_PREFIXES: &[&str] = &["!", "do", "elif", "else", "if", "then", "time", "until", "while"];

/// The names of all commands in a text, without their directories. Quoted text is ignored.
fn command_names(text: &str) -> Vec<String> {
    let (mut unquoted, mut quote) = (String::new(), None);
    for c in text.chars() {
        match (quote, c) {
            (None, '\'' | '"') => quote = Some(c),
            (None, ';' | '|' | '&' | '(' | ')' | '{' | '}') => unquoted.push('\n'),
            (None, _) => unquoted.push(c),
            (Some(open), _) if open == c => quote = None,
            _ => {}
        }
    }
    let name = |part: &str| {
        let name = part.split_whitespace().find(|word| !COMMAND_PREFIXES.contains(word))?;
        Some(name.rsplit('/').next().unwrap_or(name).to_owned())
    };
    unquoted.lines().filter_map(name).collect()
}
