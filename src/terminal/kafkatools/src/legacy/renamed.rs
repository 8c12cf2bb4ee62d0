//! Validates a command line against an old version's options, then translates it for the current tool.

use super::options::{LEGACY_TOOLS, LegacyTool};
use crate::java::{Argument, OptionSpec, Parsed};
use crate::tools::{command_of, version_of};
use ottla_client::JavaError;
use ottla_command::program::Invocation;

fn legacy_tool(invocation: &Invocation) -> Option<&'static LegacyTool> {
    let (version, tool) = (version_of(invocation), command_of(invocation));
    LEGACY_TOOLS.iter().find(|old| old.version == version && old.tool == tool)
}

/// The invoked tool's options, if they differ from the current version's.
pub(crate) fn table(invocation: &Invocation) -> Option<&'static [OptionSpec]> {
    legacy_tool(invocation).map(|old| old.table.as_slice())
}

/// Parses a command line by its version's rules. The result uses the current option names.
///
/// # Errors
/// The same errors as [`Parsed::parse`].
pub(crate) fn parse(current: &'static [OptionSpec], invocation: &Invocation) -> Result<Parsed, JavaError> {
    let Some(old) = legacy_tool(invocation) else { return Parsed::parse(current, &invocation.args) };
    Parsed::parse(&old.table, &invocation.args)?;
    let mut parsed = Parsed::parse(current, &translate_args(&old.table, old.renamed, &invocation.args))?;
    for option in old.table.iter().filter(|option| !option.default.is_empty()) {
        let name =
            old.renamed.iter().find(|(old_name, _)| *old_name == option.name).map_or(option.name, |(_, name)| name);
        parsed.set_default(name, option.default);
    }
    Ok(parsed)
}

/// Replaces old option names with current ones, and drops options that map to an empty name.
pub(super) fn translate_args(table: &[OptionSpec], renamed: &[(&str, &str)], args: &[String]) -> Vec<String> {
    let (mut words, mut result) = (args.iter(), Vec::new());
    while let Some(word) = words.next() {
        let text = word.strip_prefix("--").or(word.strip_prefix('-')).unwrap_or_default();
        let (name, rest) = text.split_at(text.find('=').unwrap_or(text.len()));
        let takes_value = table.iter().any(|option| option.name == name && option.argument == Argument::Required);
        let value = (takes_value && rest.is_empty()).then(|| words.next()).flatten();
        match renamed.iter().find(|(old_name, _)| *old_name == name) {
            Some((_, "")) => continue,
            Some((_, current)) => result.push(format!("--{current}{rest}")),
            None => result.push(word.clone()),
        }
        result.extend(value.cloned());
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn translates_option_names_but_not_values() {
        let args = ["--broker-list", "a:1", "--topic", "--property", "--batch-size", "1", "--property=x=y"];
        let actual = translate_args(&LEGACY_TOOLS[0].table, LEGACY_TOOLS[0].renamed, &args.map(str::to_owned));
        assert_eq!(actual, ["--bootstrap-server", "a:1", "--topic", "--property", "--reader-property=x=y"]);
    }
}
