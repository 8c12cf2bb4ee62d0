//! The programs that are installed on a node's machine.

use super::{BUILTIN_PROGRAMS, COMMANDS, manual, program};
use ottla_command::catalogue::{Catalogue, CommandInfo, Section};

const NAMES: &[&str] = &[
    "awk",
    "basename",
    "bash",
    "cat",
    "cut",
    "date",
    "df",
    "dirname",
    "du",
    "egrep",
    "fallocate",
    "find",
    "grep",
    "head",
    "hostname",
    "iptables",
    "journalctl",
    "jps",
    "less",
    "ls",
    "man",
    "mkdir",
    "nc",
    "pgrep",
    "pkill",
    "ps",
    "rm",
    "rmdir",
    "sed",
    "seq",
    "sh",
    "sleep",
    "sort",
    "stat",
    "sudo",
    "systemctl",
    "tail",
    "timeout",
    "touch",
    "tr",
    "truncate",
    "uname",
    "uniq",
    "wc",
    "which",
    "whoami",
    "xargs",
];

const fn is_same(a: &[u8], b: &[u8]) -> bool {
    match (a, b) {
        ([x, a @ ..], [y, b @ ..]) => *x == *y && is_same(a, b),
        _ => a.is_empty() && b.is_empty(),
    }
}

/// The entries of `COMMANDS` that `NAMES` lists. Both are sorted, so one pass finds all names.
const NODE_COMMANDS: &[CommandInfo] = &{
    let mut infos = [COMMANDS[0]; NAMES.len()];
    let (mut found, mut at) = (0, 0);
    while found < infos.len() {
        if is_same(COMMANDS[at].name.as_bytes(), NAMES[found].as_bytes()) {
            infos[found] = COMMANDS[at];
            found += 1;
        }
        at += 1;
    }
    infos
};

/// The commands that `ssh` can run.
pub const NODE_CATALOGUE: Catalogue = Catalogue(&[Section {
    commands: NODE_COMMANDS,
    program: |name, call| {
        let is_installed = NAMES.contains(&name) || BUILTIN_PROGRAMS.iter().any(|tool| tool.info.name == name);
        if is_installed { program(name, call) } else { None }
    },
    page: manual,
    class: |_| None,
    release: None,
}]);
