//! The shell with all programs at hand. Serves terminals and scripts; invariant: what a shell starts finds the same programs.

pub use crate::command_detection::is_command;
pub use ottla_bash::shell::{BUILTINS, Shell, ShellOptions, script_process};

use crate::program::{CATALOGUE, CommandInfo, catalogue};
use ottla_wire::KafkaVersion;
use ottla_world::Process;

/// A shell, ready to be started.
pub fn shell_process(options: ShellOptions) -> Box<dyn Process> {
    shell_beside(KafkaVersion::default(), options)
}

/// A shell beside a Kafka of a version, ready to be started.
pub fn shell_beside(version: KafkaVersion, mut options: ShellOptions) -> Box<dyn Process> {
    options.env.catalogue = catalogue(version);
    ottla_bash::shell::shell_process(options)
}

/// All commands, for completion and help: builtins, small tools, Kafka's tools, applications.
pub fn commands() -> impl Iterator<Item = &'static CommandInfo> {
    ottla_bash::shell::commands(CATALOGUE)
}
