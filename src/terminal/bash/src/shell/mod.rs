//! The shell interpreter, as a simulated process.
//!
//! It runs interactive sessions and scripts. Every wait (for a child, a substitution or input) is stored as data, so a world
//! can be cloned in the middle of a loop.

mod assign;
mod builtins;
mod condition;
mod expand;
mod frames;
mod functions;
mod input;
mod invocation;
mod jobs;
mod launch;
mod missing_programs;
mod options;
mod parameter;
mod pathname_expansion;
mod pipeline;
mod program;
mod random;
mod read;
mod read_commands;
mod redirect;
mod script;
mod select;
mod signal_messages;
mod state;
mod streams;
mod substitutions;
mod suggestions;
#[cfg(test)]
mod tests;
mod time;
mod trace;
mod transform;
mod traps;
mod typographic;
mod variables;

use crate::messages::msg;
pub use invocation::script_process;
pub use state::Shell;

use ottla_command::{
    catalogue::{Catalogue, CommandInfo, CommandKind},
    program::Environment,
};
use ottla_world::{Process, TerminalId};

/// Startup options for a shell.
#[derive(Clone, Debug, Default)]
pub struct ShellOptions {
    /// The script of `bash -c SCRIPT`. If `script`, `file` and `from_stdin` are all unset, the shell is interactive.
    pub script: Option<String>,
    /// The script file of `bash FILE`.
    pub file: Option<String>,
    /// Plain `bash`: reads a script from stdin, or is interactive if stdin is a terminal.
    pub from_stdin: bool,
    /// The shell's controlling terminal.
    pub terminal: Option<TerminalId>,
    /// The working directory.
    pub cwd: String,
    /// Exported variables and the command catalogue.
    pub env: Environment,
    /// The value of `$0`. An empty name defaults to `bash`.
    pub name: String,
    /// The positional parameters `$1`, `$2`, …
    pub arguments: Vec<String>,
    /// The initial `set` options, such as `-e` or `pipefail`.
    pub flags: Vec<String>,
}

/// Creates a shell process.
pub fn shell_process(options: ShellOptions) -> Box<dyn Process> {
    Box::new(Shell::new(options))
}

const fn builtin(name: &'static str, summary: &'static str) -> CommandInfo {
    CommandInfo { name, summary, kind: CommandKind::Builtin }
}

/// The shell's builtins.
pub const BUILTINS: &[CommandInfo] = &[
    builtin(".", msg!(summary_dot)),
    builtin(":", msg!(summary_colon)),
    builtin("[", msg!(summary_bracket)),
    builtin("alias", msg!(summary_alias)),
    builtin("bg", msg!(summary_bg)),
    builtin("break", msg!(summary_break)),
    builtin("builtin", msg!(summary_builtin)),
    builtin("cd", msg!(summary_cd)),
    builtin("clear", msg!(summary_clear)),
    builtin("command", msg!(summary_command)),
    builtin("continue", msg!(summary_continue)),
    builtin("declare", msg!(summary_declare)),
    builtin("dirs", msg!(summary_dirs)),
    builtin("disown", msg!(summary_disown)),
    builtin("echo", msg!(summary_echo)),
    builtin("eval", msg!(summary_eval)),
    builtin("exec", msg!(summary_exec)),
    builtin("exit", msg!(summary_exit)),
    builtin("export", msg!(summary_export)),
    builtin("false", msg!(summary_false)),
    builtin("fg", msg!(summary_fg)),
    builtin("getopts", msg!(summary_getopts)),
    builtin("hash", msg!(summary_hash)),
    builtin("help", msg!(summary_help)),
    builtin("history", msg!(summary_history)),
    builtin("jobs", msg!(summary_jobs)),
    builtin("kill", msg!(summary_kill)),
    builtin("let", msg!(summary_let)),
    builtin("local", msg!(summary_local)),
    builtin("mapfile", msg!(summary_mapfile)),
    builtin("popd", msg!(summary_popd)),
    builtin("printf", msg!(summary_printf)),
    builtin("pushd", msg!(summary_pushd)),
    builtin("pwd", msg!(summary_pwd)),
    builtin("read", msg!(summary_read)),
    builtin("readarray", msg!(summary_readarray)),
    builtin("readonly", msg!(summary_readonly)),
    builtin("return", msg!(summary_return)),
    builtin("set", msg!(summary_set)),
    builtin("shift", msg!(summary_shift)),
    builtin("shopt", msg!(summary_shopt)),
    builtin("source", msg!(summary_source)),
    builtin("test", msg!(summary_test)),
    builtin("times", msg!(summary_times)),
    builtin("trap", msg!(summary_trap)),
    builtin("true", msg!(summary_true)),
    builtin("type", msg!(summary_type)),
    builtin("typeset", msg!(summary_typeset)),
    builtin("ulimit", msg!(summary_ulimit)),
    builtin("umask", msg!(summary_umask)),
    builtin("unalias", msg!(summary_unalias)),
    builtin("unset", msg!(summary_unset)),
    builtin("wait", msg!(summary_wait)),
];

/// All commands, for completion and help: builtins, then programs.
pub fn commands(catalogue: Catalogue) -> impl Iterator<Item = &'static CommandInfo> {
    BUILTINS.iter().chain(catalogue.commands())
}
