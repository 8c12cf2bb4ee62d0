//! A table-driven version of argparse4j, for tools such as `kafka-cluster`. Usage, help, completion and validation share one
//! table.

mod arguments;
mod convert;
mod layout;
mod parse;
mod similar;

pub use arguments::Arguments;
pub use layout::help;
#[cfg(test)]
pub use layout::usage;
pub use parse::{EarlyExit, parse, usage_error};

use super::options::{OptionSpec, flag};

/// The option that every command has.
pub const HELP: OptionSpec = flag("help", "Show this help message and exit.").letter("h");

/// A tool, or one of its commands.
#[derive(Clone, Copy, Debug)]
pub struct CommandSpec {
    /// The name. A tool's name also appears in its error messages.
    pub name: &'static str,
    /// The description.
    pub about: &'static str,
    /// Its options, in the order of its usage.
    pub options: &'static [OptionSpec],
    /// Options that belong together.
    pub groups: &'static [GroupSpec],
    /// The subcommands.
    pub commands: &'static [CommandSpec],
    /// The metavar for subcommands in usage and help. If empty, their names are listed.
    pub placeholder: &'static str,
}

/// Options that belong together.
#[derive(Clone, Copy, Debug)]
pub struct GroupSpec {
    /// The heading in the help.
    pub title: &'static str,
    /// Their names.
    pub options: &'static [&'static str],
    /// How many of them may be used.
    pub rule: Rule,
}

/// How many options of a group may be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// Any.
    Any,
    /// None or one.
    AtMostOne,
    /// One.
    ExactlyOne,
}

/// A command without subcommands.
pub const fn command(name: &'static str, about: &'static str, options: &'static [OptionSpec]) -> CommandSpec {
    CommandSpec { name, about, options, groups: &[], commands: &[], placeholder: "" }
}

/// A required mutually exclusive group.
pub const fn exactly_one(options: &'static [&'static str]) -> GroupSpec {
    GroupSpec { title: "", options, rule: Rule::ExactlyOne }
}

/// An optional mutually exclusive group.
pub const fn at_most_one(options: &'static [&'static str]) -> GroupSpec {
    GroupSpec { title: "", options, rule: Rule::AtMostOne }
}

impl CommandSpec {
    /// Sets the option groups.
    pub const fn groups(self, groups: &'static [GroupSpec]) -> CommandSpec {
        CommandSpec { groups, ..self }
    }

    /// Sets the subcommands.
    pub const fn commands(self, commands: &'static [CommandSpec]) -> CommandSpec {
        CommandSpec { commands, ..self }
    }

    /// The group that an option is in.
    fn group_of(&self, name: &str) -> Option<&'static GroupSpec> {
        self.groups.iter().find(|group| group.options.contains(&name))
    }

    /// An option by its name.
    fn option(&self, name: &str) -> Option<&'static OptionSpec> {
        self.options.iter().find(|option| option.name == name)
    }
}

impl GroupSpec {
    /// Whether its options exclude each other.
    fn is_exclusive(&self) -> bool {
        self.rule != Rule::Any
    }
}

#[cfg(test)]
mod tests;
