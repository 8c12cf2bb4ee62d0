//! The catalogue of commands: what can be started, and what help, `man` and `jps` say of it. Serves the shell and the tools that start
//! others; invariant: every name that it lists can be started.

use crate::program::{Invocation, Program};

/// One command, for completion and help.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommandInfo {
    /// Its name, as typed.
    pub name: &'static str,
    /// What it is for, in one line.
    pub summary: &'static str,
    /// Where it comes from.
    pub kind: CommandKind,
}

/// Where a command comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandKind {
    /// The shell itself.
    Builtin,
    /// One of the usual small tools.
    Small,
    /// One of Kafka's tools.
    Kafka,
    /// An application, as a developer would write one.
    App,
}

impl CommandInfo {
    /// Whether it is meant by a name as typed. Kafka's tools have two spellings: with `.sh` in Kafka's own package, without in others.
    pub fn is_called(&self, name: &str) -> bool {
        self.name == name || self.kind == CommandKind::Kafka && name.strip_suffix(".sh") == Some(self.name)
    }
}

/// Programs that one crate has, with what it says of them. All names are as typed, without directories.
#[derive(Clone, Copy, Debug)]
pub struct Section {
    /// The programs.
    pub commands: &'static [CommandInfo],
    /// The program of a name, for a call; `None` if the section has none.
    pub program: fn(&str, &Invocation) -> Option<Program>,
    /// What `man` prints about one.
    pub page: fn(&str) -> Option<String>,
    /// The whole name of the main class, of one that is written in Java.
    pub class: fn(&str) -> Option<String>,
    /// The version whose tools they are, if it is not the newest: the tools behind them are then of that version, too.
    pub release: Option<&'static str>,
}

/// All programs that can be started.
#[derive(Clone, Copy, Debug, Default)]
pub struct Catalogue(pub &'static [Section]);

impl Catalogue {
    /// The programs, section by section.
    pub fn commands(self) -> impl Iterator<Item = &'static CommandInfo> {
        self.0.iter().flat_map(|section| section.commands)
    }

    /// The version of the tools, if it is not the newest.
    pub fn release(self) -> Option<&'static str> {
        self.0.iter().find_map(|section| section.release)
    }

    /// Whether a program of this name can be started.
    pub fn has(self, name: &str) -> bool {
        let is_called = |info: &CommandInfo| info.is_called(base_name(name));
        self.commands().any(|info| is_called(info) && (info.kind != CommandKind::Small || is_in_place(name)))
    }

    /// The program that a call starts; `None` if there is none of that name.
    pub fn program(self, invocation: &Invocation) -> Option<Program> {
        let name = base_name(&invocation.name);
        let is_system = |section: &Section| section.commands.iter().any(|info| info.kind == CommandKind::Small);
        let mut sections = self.0.iter().filter(|section| is_in_place(&invocation.name) || !is_system(section));
        sections.find_map(|section| (section.program)(name, invocation))
    }

    /// What `man` prints about a program; `None` if there is no page.
    pub fn page(self, name: &str) -> Option<String> {
        self.0.iter().find_map(|section| (section.page)(name))
    }

    /// The whole name of a program's main class; `None` if it is not one of Java's, or has no other name than its own.
    pub fn class(self, name: &str) -> Option<String> {
        self.0.iter().find_map(|section| (section.class)(name))
    }
}

/// Where a program is, as `which` says it.
pub fn path_of(name: &str) -> String {
    match name.starts_with("kafka-") || name.starts_with("zookeeper-") {
        true => format!("/opt/kafka/bin/{name}"),
        false => format!("/usr/bin/{name}"),
    }
}

/// Where a system has its programs.
pub const DIRECTORIES: &[&str] = &["/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/local/bin", "/usr/local/sbin"];

/// Whether a name has no directory before it, or one where a system has its programs. Kafka may have been unpacked anywhere.
fn is_in_place(name: &str) -> bool {
    name.rsplit_once('/').is_none_or(|(directory, _)| DIRECTORIES.contains(&directory))
}

/// The name without the directories before it: `bin/kafka-topics.sh` is `kafka-topics.sh`.
fn base_name(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}
