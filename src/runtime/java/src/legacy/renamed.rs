//! Translates the command line of an old tool for the current one.

use crate::options::{Argument, OptionSpec};

/// Replaces old option names with current ones, and drops options that map to an empty name.
pub fn translate_args(table: &[OptionSpec], renamed: &[(&str, &str)], args: &[String]) -> Vec<String> {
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
