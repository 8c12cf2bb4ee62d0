//! The options of a tool in Kafka 2.8 or 3.9, expressed as changes to its current table.

use super::translate_args;
use crate::{
    command_of,
    options::{OptionSpec, Parsed, flag},
    version_of,
};
use ottla_client::JavaError;
use ottla_collections::StableSort;
use ottla_command::program::Invocation;
use ottla_wire::KafkaVersion;
use std::sync::LazyLock;

/// A tool's options in an old version.
#[derive(Debug)]
pub struct LegacyOptions {
    version: KafkaVersion,
    tool: &'static str,
    table: LazyLock<Vec<OptionSpec>>,
    renamed: &'static [(&'static str, &'static str)],
}

impl LegacyOptions {
    /// Describes `tool` in `version`. `renamed` has pairs of old and current option names; an empty current name means that the
    /// option is ignored.
    pub const fn new(
        version: KafkaVersion,
        tool: &'static str,
        table: fn() -> Vec<OptionSpec>,
        renamed: &'static [(&'static str, &'static str)],
    ) -> LegacyOptions {
        LegacyOptions { version, tool, table: LazyLock::new(table), renamed }
    }

    /// Finds the entry for the invoked tool and its Kafka version.
    pub fn find<'a>(entries: &'a [LegacyOptions], invocation: &Invocation) -> Option<&'a LegacyOptions> {
        let (version, tool) = (version_of(invocation), command_of(invocation));
        entries.iter().find(|entry| entry.version == version && entry.tool == tool)
    }

    pub(crate) fn table(&self) -> &[OptionSpec] {
        &self.table
    }

    /// Parses a command line by the old version's rules. The result uses the option names of `current`.
    pub(crate) fn parse(&'static self, current: &'static [OptionSpec], args: &[String]) -> Result<Parsed, JavaError> {
        Parsed::parse(&self.table, args)?;
        let mut parsed = Parsed::parse(current, &translate_args(&self.table, self.renamed, args))?;
        for option in self.table.iter().filter(|option| !option.default.is_empty()) {
            let name = self
                .renamed
                .iter()
                .find(|(old_name, _)| *old_name == option.name)
                .map_or(option.name, |(_, name)| name);
            parsed.set_default(name, option.default);
        }
        Ok(parsed)
    }
}

/// The current table with options removed, added or replaced, sorted by name.
pub fn patch_table(current: &[OptionSpec], removed: &[&str], added: &[OptionSpec]) -> Vec<OptionSpec> {
    let is_retained =
        |option: &&OptionSpec| !removed.contains(&option.name) && !added.iter().any(|o| o.name == option.name);
    let mut table: Vec<OptionSpec> = current.iter().filter(is_retained).chain(added).copied().collect();
    table.stable_sort_by_key(|option| option.name);
    table
}

/// A current option under its old name.
pub fn with_old_name(current: &[OptionSpec], name: &'static str, old: &'static str) -> OptionSpec {
    let option = current.iter().find(|option| option.name == name).copied();
    OptionSpec { name: old, ..option.unwrap_or(flag(old, "")) }
}
