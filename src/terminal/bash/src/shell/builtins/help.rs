//! The `help` builtin: a few commands to start with, all commands, or those whose name contains a word.

use crate::{
    messages::msg,
    shell::{commands, state::Shell},
};
use ottla_command::{
    catalogue::{CommandInfo, CommandKind},
    files::Files,
};
use ottla_world::{Context, Fd};

/// The commands that plain `help` lists, if the catalogue has them. Together with the heading and the closing hint, they fit a
/// small terminal.
const FIRST_COMMANDS: [&str; 5] =
    ["kafka-topics", "kafka-console-producer", "kafka-console-consumer", "kafka-consumer-groups", "fault"];

impl Shell {
    pub(super) fn help(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let all: Vec<&CommandInfo> = commands(self.catalogue()).collect();
        let text = if Files::new(cx).is_on_node() && args.iter().all(|arg| arg.starts_with('-')) {
            rows(self.catalogue().commands())
        } else if args.is_empty() {
            let first = FIRST_COMMANDS.iter().filter_map(|name| all.iter().copied().find(|info| info.name == *name));
            format!("{}\n{}{}\n", msg!(help_first_commands), rows(first), msg!(help_more))
        } else if args.iter().any(|arg| ["--all", "-a"].contains(&&**arg)) {
            by_kind(&all)
        } else {
            let is_match =
                |info: &&CommandInfo| args.iter().any(|word| info.is_called(word) || info.name.contains(word));
            rows(all.iter().copied().filter(is_match))
        };
        if text.is_empty() {
            self.print_error(cx, msg!(help_no_match, words = args.join(" ")));
            return 1;
        }
        self.print(cx, Fd::Stdout, text);
        0
    }
}

fn by_kind(all: &[&CommandInfo]) -> String {
    let sections = [
        (CommandKind::Kafka, msg!(help_kafka_tools)),
        (CommandKind::Registry, msg!(help_registry_tools)),
        (CommandKind::App, msg!(help_applications)),
        (CommandKind::Small, msg!(help_utilities)),
        (CommandKind::Builtin, msg!(help_builtins)),
    ];
    let section = |(kind, title)| format!("{title}\n{}", rows(all.iter().copied().filter(|info| info.kind == kind)));
    sections.map(section).concat()
}

fn rows<'a>(commands: impl Iterator<Item = &'a CommandInfo>) -> String {
    commands.map(|info| format!("  {:<24} {}\n", info.name, info.summary)).collect()
}
