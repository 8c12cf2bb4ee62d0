//! The `trap` builtin. Signal handlers run between commands, never during one.

use super::{
    frames::Frame,
    state::{Shell, Waiting},
};
use crate::{
    lang::{parse, parse_at},
    messages::msg,
};
use ottla_collections::StableSort;
use ottla_world::{Context, Fd, Signal};
use std::{collections::BTreeMap, sync::Arc};

/// Signals that the lab never delivers. Their traps are stored but never run.
const OTHER_SIGNALS: &[(u8, &str)] = &[
    (3, "QUIT"),
    (4, "ILL"),
    (5, "TRAP"),
    (6, "ABRT"),
    (7, "BUS"),
    (8, "FPE"),
    (10, "USR1"),
    (11, "SEGV"),
    (12, "USR2"),
    (14, "ALRM"),
    (16, "STKFLT"),
    (17, "CHLD"),
    (20, "TSTP"),
    (21, "TTIN"),
    (22, "TTOU"),
    (23, "URG"),
    (24, "XCPU"),
    (25, "XFSZ"),
    (26, "VTALRM"),
    (27, "PROF"),
    (28, "WINCH"),
    (29, "IO"),
    (30, "PWR"),
    (31, "SYS"),
];

/// The registered trap handlers.
#[derive(Clone, Debug, Default)]
pub(super) struct Traps {
    /// The handler commands, keyed by names such as `EXIT` and `INT`.
    commands: BTreeMap<String, String>,
    /// Signals whose handlers are pending.
    waiting: Vec<String>,
}

impl Traps {
    pub(super) fn is_empty(&self) -> bool {
        self.commands.is_empty()
    }

    pub(super) fn take(&mut self, name: &str) -> Option<String> {
        self.commands.remove(name)
    }

    pub(super) fn put(&mut self, name: &str, command: String) {
        self.commands.insert(name.to_owned(), command);
    }

    /// The traps that a subshell inherits: ignored signals, and `ERR` with `set -E`.
    pub(super) fn inherited(&self, error_trace: bool) -> Traps {
        let is_inherited = |(name, command): &(&String, &String)| {
            (command.is_empty() && *name != "EXIT") || (error_trace && *name == "ERR")
        };
        let commands = self.commands.iter().filter(is_inherited).map(|(name, command)| (name.clone(), command.clone()));
        Traps { commands: commands.collect(), waiting: Vec::new() }
    }
}

fn name_of(signal: Signal) -> &'static str {
    match signal {
        Signal::HangUp => "HUP",
        Signal::Interrupt => "INT",
        Signal::Kill => "KILL",
        Signal::Pipe => "PIPE",
        Signal::Terminate => "TERM",
        Signal::Continue => "CONT",
        Signal::Stop => "STOP",
    }
}

/// Looks up a signal by number or name, with or without `SIG`.
pub(super) fn lookup_signal(word: &str) -> Option<(&'static str, u8)> {
    let bare = word.to_uppercase();
    let bare = bare.strip_prefix("SIG").unwrap_or(&bare);
    if let Some(signal) = Signal::parse(bare) {
        return Some((name_of(signal), signal.number()));
    }
    let other = OTHER_SIGNALS.iter().find(|(number, name)| *name == bare || number.to_string() == bare);
    other.map(|(number, name)| (*name, *number))
}

/// The canonical name for a signal argument of `trap`.
fn canonical_name(word: &str) -> Option<String> {
    match word {
        "0" | "EXIT" => Some("EXIT".to_owned()),
        "ERR" | "RETURN" | "DEBUG" => Some(word.to_owned()),
        _ => lookup_signal(word).map(|(name, _)| name.to_owned()),
    }
}

fn number_of(name: &str) -> u8 {
    match name {
        "EXIT" => 0,
        "DEBUG" | "ERR" | "RETURN" => 100,
        _ => lookup_signal(name).map_or(99, |(_, number)| number),
    }
}

impl Shell {
    pub(super) fn trap(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let prints = args.first().is_some_and(|arg| arg == "-p");
        let args = if prints || args.first().is_some_and(|arg| arg == "--") { &args[1..] } else { args };
        if args.is_empty() || prints {
            self.print_traps(cx, args);
            return 0;
        }
        // A single argument resets the trap, as `-` does.
        let (command, signals) = match args {
            [_] => ("-", args),
            [command, signals @ ..] => (command.as_str(), signals),
            [] => return 0,
        };
        let mut code = 0;
        for word in signals {
            match canonical_name(word) {
                Some(name) if command == "-" => drop(self.traps.commands.remove(&name)),
                Some(name) if name == "DEBUG" => {
                    self.print_error(cx, msg!(unsupported_trap_debug));
                    code = 2;
                }
                Some(name) => self.traps.put(&name, command.to_owned()),
                None => {
                    self.print_error(cx, format!("trap: {word}: invalid signal specification"));
                    code = 1;
                }
            }
        }
        code
    }

    fn print_traps(&self, cx: &mut Context<'_>, names: &[String]) {
        let names: Vec<String> = names.iter().filter_map(|word| canonical_name(word)).collect();
        let mut rows: Vec<(&String, &String)> = self.traps.commands.iter().collect();
        rows.retain(|(name, _)| names.is_empty() || names.contains(name));
        rows.stable_sort_by_key(|(name, _)| number_of(name));
        let row = |(name, command): (&String, &String)| {
            let prefix = if matches!(name.as_str(), "EXIT" | "ERR" | "RETURN") { "" } else { "SIG" };
            format!("trap -- '{}' {prefix}{name}\n", command.replace('\'', r"'\''"))
        };
        self.print(cx, Fd::Stdout, rows.into_iter().map(row).collect::<String>());
    }

    pub(super) fn catches(&self, signal: Signal) -> bool {
        self.traps.commands.contains_key(name_of(signal))
    }

    /// Handles a trapped signal.
    pub(super) fn catch(&mut self, cx: &mut Context<'_>, signal: Signal) {
        let is_ctrl_c = signal == Signal::Interrupt && self.interactive;
        // An empty trap ignores the signal, and Ctrl-C belongs to the foreground job.
        if self.ignores(signal) || (is_ctrl_c && matches!(self.waiting, Waiting::Foreground { .. })) {
            return;
        }
        self.traps.waiting.push(name_of(signal).to_owned());
        if is_ctrl_c && self.at_prompt() {
            // Readline prints a newline after the trap's output.
            self.discard_line();
            self.frames.extend(parse("command echo").ok().map(|list| Frame::list(&Arc::new(list))));
            return self.run(cx);
        }
        if is_ctrl_c {
            self.interrupt_substitution(cx);
        }
        if let Waiting::Jobs(_) | Waiting::Read(_) = self.waiting {
            (self.waiting, self.wake) = (Waiting::Idle, None);
            self.status = 128 + signal.number();
            self.run(cx);
        }
    }

    fn ignores(&self, signal: Signal) -> bool {
        self.traps.commands.get(name_of(signal)).is_some_and(String::is_empty)
    }

    /// Starts the handler of a pending signal.
    pub(super) fn begin_trap(&mut self) {
        let Some(name) = self.traps.waiting.pop() else { return };
        let Some(command) = self.traps.commands.get(&name) else { return };
        if let Ok(list) = parse(command) {
            self.frames.extend([Frame::Status(self.status), Frame::list(&Arc::new(list))]);
        }
    }

    /// Starts the `ERR` trap. Functions inherit it only with `set -E`.
    pub(super) fn begin_error_trap(&mut self) {
        let in_function = self.frames.iter().any(|frame| matches!(frame, Frame::Call(_)));
        // A failure inside the trap does not trigger it again.
        let started = |frame: &Frame| matches!(frame, Frame::Variables(saved) if saved.iter().any(|(name, _)| name == "BASH_COMMAND"));
        if self.frames.iter().any(started) || (in_function && !self.options.error_trace) {
            return;
        }
        let Some(command) = self.traps.commands.get("ERR") else { return };
        let Ok(list) = parse_at(command, self.line) else { return };
        let failed = self.running_commands.texts.join(" | ");
        let before = vec![("BASH_COMMAND".to_owned(), self.variables.saved("BASH_COMMAND"))];
        self.variables.set("BASH_COMMAND", failed);
        self.frames.extend([Frame::Status(self.status), Frame::Variables(before), Frame::list(&Arc::new(list))]);
    }

    /// Starts the `EXIT` trap, once, if the shell is exiting.
    pub(super) fn begin_exit_trap(&mut self) -> bool {
        let is_exiting = self.exiting.is_some() || (!self.interactive && self.frames.is_empty());
        let Some(command) = is_exiting.then(|| self.traps.commands.remove("EXIT")).flatten() else { return false };
        let Ok(list) = parse(&command) else { return false };
        let code = self.exiting.take().unwrap_or(self.status);
        self.unwind_all(code);
        self.frames.extend([Frame::Exit(code), Frame::list(&Arc::new(list))]);
        true
    }

    /// Terminates the script on a signal, running the `EXIT` trap first.
    pub(super) fn terminate(&mut self, cx: &mut Context<'_>, signal: Signal) {
        let code = 128 + signal.number();
        if !self.traps.commands.contains_key("EXIT") {
            return cx.exit(code);
        }
        self.unwind_all(code);
        self.exiting = Some(code);
        self.run(cx);
    }
}
