//! Exports a session as a bash script for a real cluster ("Copy as bash"). Commands that do not exist on a real machine
//! become comments, so the whole script runs. Program input and file contents are passed verbatim and never interpreted
//! as commands.

use super::{
    CommandTrace,
    addresses::Variables,
    equivalent::{quoted, words},
    fault_commands,
};
use crate::{Lab, messages::msg, protocol::LabInput};
use ottla_shell::{
    CommandKind,
    lang::{Command, List, parse},
};
use ottla_world::Time;
use std::fmt::Write;

/// Commands that only make sense interactively.
const AT_PROMPT: &[&str] = &["bg", "clear", "exit", "fg", "help", "history", "jobs", "man"];
/// Editors. The script writes the saved file instead of running them.
const EDITORS: &[&str] = &["edit", "nano", "vi"];
/// The minimum `timeout` for a program that ran until interrupted, in seconds. Real tools are slow to start.
const SHORTEST_S: u64 = 10;

/// A script under construction.
#[derive(Default)]
struct Script {
    body: String,
    variables: Variables,
    waits: bool,
    /// Whether variables must be exported, because some commands run in a child bash.
    exports: bool,
}

impl Lab {
    /// Builds a bash script from one terminal's commands, or from all terminals' commands and the faults injected
    /// through the UI.
    pub fn script(&self, terminal: Option<u32>) -> String {
        let mut script = Script::default();
        let mut faults = fault_commands::pressed(self).filter(|_| terminal.is_none()).peekable();
        for entry in self.entries() {
            if let LabInput::Upload { path, .. } = &entry.input {
                script.comment(&msg!(script_upload, path));
            }
        }
        let mut place = None;
        for (line, traced) in
            self.xray.traces.iter().filter(|(_, traced)| terminal.is_none_or(|one| one == traced.terminal))
        {
            while let Some((_, words)) = faults.next_if(|(at, _)| *at <= traced.at) {
                script.comment(&words);
            }
            if terminal.is_none() && place.replace(traced.terminal) != Some(traced.terminal) {
                script.body.push('\n');
                script.comment(&msg!(script_terminal, number = traced.terminal + 1));
            }
            let end = traced.ended.unwrap_or(Time::MAX);
            let others = self.xray.traces.range(line + 1..).map(|(_, other)| other);
            let beside = terminal.is_none() && others.take_while(|other| other.at < end).next().is_some();
            script.add_command(self, traced, &self.xray.input_of(*line, traced), beside);
        }
        faults.for_each(|(_, words)| script.comment(&words));
        script.finish()
    }
}

impl Script {
    fn comment(&mut self, text: &str) {
        text.lines().for_each(|line| _ = writeln!(self.body, "# {line}"));
    }

    /// Appends one command. `input` are the lines that its programs read, and `beside` is whether other commands were
    /// typed while it ran.
    fn add_command(&mut self, lab: &Lab, traced: &CommandTrace, input: &[String], beside: bool) {
        let Ok(list) = parse(&traced.text) else {
            return self.comment(&msg!(script_syntax_error, command = traced.text));
        };
        let called = called(&traced.text);
        let is_app = |name: &&String| is_kind(name, CommandKind::App);
        if let [name] = called.as_slice()
            && AT_PROMPT.contains(&name.as_str())
        {
            return;
        }
        if called.iter().any(|name| EDITORS.contains(&name.as_str())) {
            return self.edited(traced);
        }
        if called.iter().any(|name| name == "fault") {
            let words = fault_commands::typed(lab, &traced.text)
                .unwrap_or_else(|| msg!(script_manual_fault, command = traced.text));
            return self.comment(&words);
        }
        if let Some(name) = called.iter().find(|name| is_app(name)) {
            return self.comment(&msg!(script_sample_application, name, command = traced.text));
        }
        if called.iter().any(|name| name.starts_with("kafka-run-class")) && traced.text.contains(" samples.") {
            self.comment(msg!(script_streams_sample));
        }
        let text = self.variables.put_into(lab, &whole(&traced.text));
        let is_simple = is_simple(&list) && !text.contains(['\n', '#', '<']);
        if !input.is_empty() {
            let head = if is_simple { text } else { format!("{{\n{text}\n}}") };
            return self.fed(&head, &format!("{}\n", input.join("\n")));
        }
        let unfinished = traced.interrupted.is_some() || traced.ended.is_none();
        let text = if unfinished {
            let end = traced.ended.unwrap_or_else(|| lab.now());
            let seconds = (end.as_millis().saturating_sub(traced.at.as_millis()) / 1000).max(SHORTEST_S);
            let is_program = is_simple && !called.iter().any(|name| is_kind(name, CommandKind::Builtin));
            self.exports |= !is_program;
            let command = if is_program { text } else { format!("bash -c {}", quoted(&text)) };
            format!("timeout {seconds} {command}")
        } else {
            text
        };
        self.waits |= beside;
        match (beside, is_simple || unfinished) {
            (false, _) => _ = writeln!(self.body, "{text}"),
            (true, true) => _ = writeln!(self.body, "{text} &"),
            (true, false) => _ = writeln!(self.body, "{{\n{text}\n}} &"),
        }
    }

    /// Appends a command with a here-document whose delimiter differs from all of its lines.
    fn fed(&mut self, command: &str, lines: &str) {
        let end = (0..).map(|n| format!("END{n}")).find(|end| lines.split('\n').all(|line| line != end));
        let end = end.unwrap_or_default();
        _ = writeln!(self.body, "{command} <<'{end}'\n{lines}{end}");
    }

    /// Appends a command that writes the file that an editor saved.
    fn edited(&mut self, traced: &CommandTrace) {
        let words = words(&traced.text).unwrap_or_default();
        let file = words.iter().skip(1).find(|word| !word.starts_with(['-', '+']));
        match (file, &traced.saved) {
            (Some(file), Some(text)) if text.ends_with('\n') => self.fed(&format!("cat > {}", quoted(file)), text),
            (Some(file), Some(text)) => _ = writeln!(self.body, "printf %s {} > {}", quoted(text), quoted(file)),
            _ => self.comment(&traced.text),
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
        if self.waits {
            text.push_str("wait\n");
        }
        text
    }
}

fn is_kind(name: &str, kind: CommandKind) -> bool {
    ottla_shell::commands().any(|command| command.name == name && command.kind == kind)
}

/// Trims a command's end but preserves an escaped trailing space, so that the backslash does not continue the line.
fn whole(text: &str) -> String {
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
const BEFORE: &[&str] = &["!", "do", "elif", "else", "if", "then", "time", "until", "while"];

/// The names of all commands in a text, without their directories. Quoted text is ignored.
fn called(text: &str) -> Vec<String> {
    let (mut plain, mut quote) = (String::new(), None);
    for letter in text.chars() {
        match (quote, letter) {
            (None, '\'' | '"') => quote = Some(letter),
            (None, ';' | '|' | '&' | '(' | ')' | '{' | '}') => plain.push('\n'),
            (None, _) => plain.push(letter),
            (Some(open), _) if open == letter => quote = None,
            _ => {}
        }
    }
    let name = |part: &str| {
        let name = part.split_whitespace().find(|word| !BEFORE.contains(word))?;
        Some(name.rsplit('/').next().unwrap_or(name).to_owned())
    };
    plain.lines().filter_map(name).collect()
}
