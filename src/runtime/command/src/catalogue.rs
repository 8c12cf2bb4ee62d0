//! The catalogue of runnable commands, with their metadata for help, `man` and `jps`.

use crate::program::{Invocation, Program};

/// A command's metadata, for completion and help.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommandInfo {
    /// The command's name.
    pub name: &'static str,
    /// A one-line description.
    pub summary: &'static str,
    /// The command's category.
    pub kind: CommandKind,
}

/// The category of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandKind {
    /// A shell builtin.
    Builtin,
    /// A Unix utility.
    Small,
    /// One of Kafka's tools.
    Kafka,
    /// A sample application.
    App,
    /// The Schema Registry or one of its tools. Their names have no `.sh`.
    Registry,
}

impl CommandInfo {
    /// Whether `name` refers to this command. Kafka's tools match with or without `.sh`, because Apache's distribution uses the
    /// suffix and some others do not.
    pub fn is_called(&self, name: &str) -> bool {
        self.name == name || self.kind == CommandKind::Kafka && name.strip_suffix(".sh") == Some(self.name)
    }
}

/// A group of programs from one crate. Names do not include a directory.
#[derive(Clone, Copy, Debug)]
pub struct Section {
    /// The programs.
    pub commands: &'static [CommandInfo],
    /// Creates the named program for an invocation, or returns `None` if it is not in this section.
    pub program: fn(&str, &Invocation) -> Option<Program>,
    /// Returns a program's manual page.
    pub page: fn(&str) -> Option<String>,
    /// Returns the fully qualified main class of a Java program.
    pub class: fn(&str) -> Option<String>,
    /// The Kafka version of these tools, if it is not the latest. It also applies to the other tools in the catalogue.
    pub release: Option<&'static str>,
}

/// All programs that can be started.
#[derive(Clone, Copy, Debug, Default)]
pub struct Catalogue(pub &'static [Section]);

impl Catalogue {
    /// Returns the commands of all sections, in order.
    pub fn commands(self) -> impl Iterator<Item = &'static CommandInfo> {
        self.0.iter().flat_map(|section| section.commands)
    }

    /// Returns the Kafka version of the tools, or `None` for the latest version.
    pub fn release(self) -> Option<&'static str> {
        self.0.iter().find_map(|section| section.release)
    }

    /// Whether a program of this name can be started.
    pub fn has(self, name: &str) -> bool {
        let is_called = |info: &CommandInfo| info.is_called(base_name(name));
        self.commands().any(|info| is_called(info) && (info.kind != CommandKind::Small || is_on_system_path(name)))
    }

    /// Creates the program for an invocation, or returns `None` if the command is unknown.
    pub fn program(self, invocation: &Invocation) -> Option<Program> {
        let name = base_name(&invocation.name);
        let is_system = |section: &Section| section.commands.iter().any(|info| info.kind == CommandKind::Small);
        let mut sections = self.0.iter().filter(|section| is_on_system_path(&invocation.name) || !is_system(section));
        sections.find_map(|section| (section.program)(name, invocation))
    }

    /// A program's manual page, if it has one.
    pub fn page(self, name: &str) -> Option<String> {
        self.0.iter().find_map(|section| (section.page)(name))
    }

    /// The fully qualified main class of a Java program, if one is registered.
    pub fn class(self, name: &str) -> Option<String> {
        self.0.iter().find_map(|section| (section.class)(name))
    }
}

/// The path that `which` prints for a program.
pub fn path_of(name: &str) -> String {
    match ["kafka-", "zookeeper-", "connect-"].iter().any(|prefix| name.starts_with(prefix)) {
        true => format!("/opt/kafka/bin/{name}"),
        false => format!("/usr/bin/{name}"),
    }
}

/// The standard directories for executables.
pub const DIRECTORIES: &[&str] = &["/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/local/bin", "/usr/local/sbin"];

/// Whether `name` is a bare name or a path in a standard directory. Only Unix utilities must meet this condition, because Kafka
/// can be installed anywhere.
fn is_on_system_path(name: &str) -> bool {
    name.rsplit_once('/').is_none_or(|(directory, _)| DIRECTORIES.contains(&directory))
}

/// Returns the last component of a path, such as `kafka-topics.sh` for `bin/kafka-topics.sh`.
fn base_name(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}
