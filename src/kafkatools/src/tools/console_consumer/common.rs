//! What both console consumers read in the same way: settings of the consumer and its group, the formatter. Serves their options; invariant:
//! checks run in the real tools' order.

use super::formatter::Formatter;
use crate::{
    java::{OptionSpec, Parsed, at_most_one_way, hash_set_order, parse_key_values},
    tools::tool::Tool,
};
use ottla_client::JavaError;
use ottla_wire::{KafkaVersion, java::string_hash};
use std::collections::{BTreeMap, BTreeSet};

/// Why the tool ends before it begins.
#[derive(Clone, Debug)]
pub enum Refusal {
    /// Message and help.
    Usage(String),
    /// One line on standard error.
    Line(String),
    /// An exception nobody catches.
    Thrown(JavaError),
    /// What was asked for is printed: there is nothing to do.
    Done,
}

impl From<JavaError> for Refusal {
    fn from(error: JavaError) -> Self {
        Refusal::Thrown(error)
    }
}

impl Refusal {
    /// Tells it and ends the tool.
    pub fn tell(self, tool: &mut Tool<'_, '_>, table: &'static [OptionSpec]) {
        match self {
            Refusal::Usage(message) => tool.usage(&message, table),
            Refusal::Thrown(error) => tool.uncaught(&error),
            Refusal::Done => tool.exit(0),
            Refusal::Line(message) => {
                tool.eprintln(message);
                tool.exit(1);
            }
        }
    }
}

/// Reads the command line; help and version end it.
pub fn parse(tool: &mut Tool<'_, '_>, table: &'static [OptionSpec], about: &str) -> Result<Parsed, Refusal> {
    let parsed = tool.parse(table).map_err(|e| Refusal::Usage(e.text().to_owned()))?;
    if parsed.is_empty || parsed.has("help") {
        return Err(Refusal::Usage(about.to_owned()));
    }
    if parsed.has("version") {
        tool.print_version();
        return Err(Refusal::Done);
    }
    Ok(parsed)
}

/// The spelling that was used. Both at once are refused, and the old one is told of.
fn renamed(
    tool: &mut Tool<'_, '_>,
    parsed: &Parsed,
    pairs: &[(&'static str, &'static str)],
) -> Result<Vec<&'static str>, Refusal> {
    for (old, new) in pairs {
        at_most_one_way(parsed, old, new).map_err(Refusal::Usage)?;
    }
    let used = pairs.iter().map(|(old, new)| {
        if !parsed.has(old) {
            return *new;
        }
        tool.println(format!(
            "Option --{old} is deprecated and will be removed in a future version. Use --{new} instead."
        ));
        *old
    });
    Ok(used.collect())
}

/// The settings of the consumer, from a file and from options, and the group they and `--group` name. `old_file` is the old name of
/// `--command-config`.
pub fn settings(
    tool: &mut Tool<'_, '_>,
    parsed: &Parsed,
    old_file: &'static str,
) -> Result<(BTreeMap<String, String>, Option<String>), Refusal> {
    let pairs = [("consumer-property", "command-property"), (old_file, "command-config")];
    let used = renamed(tool, parsed, &pairs)?;
    let mut settings = match parsed.value(used[1])? {
        Some(path) => tool.load_properties(path)?,
        None => BTreeMap::new(),
    };
    let extra = parse_key_values(parsed.values(used[0]));
    let mut groups: Vec<String> = parsed.value("group")?.map(str::to_owned).into_iter().collect();
    groups.extend([&settings, &extra].into_iter().filter_map(|source| source.get("group.id").cloned()));
    let mut seen = BTreeSet::new();
    groups.retain(|group| seen.insert(group.clone()));
    let mut groups = hash_set_order(groups, |group| string_hash(group));
    if groups.len() > 1 {
        let list: Vec<String> = groups.iter().map(|id| format!("'{id}'")).collect();
        return Err(Refusal::Usage(format!(
            "The group ids provided in different places (directly using '--group', via '--consumer-property', or via \
             '--{old_file}') do not match. Detected group ids: {}",
            list.join(", ")
        )));
    }
    settings.extend(extra);
    let servers = parsed.value("bootstrap-server")?.unwrap_or_default();
    settings.insert("bootstrap.servers".to_owned(), servers.to_owned());
    Ok((settings, groups.pop()))
}

/// What prints records.
pub fn formatter(tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<Formatter, Refusal> {
    let used = renamed(tool, parsed, &[("property", "formatter-property")])?;
    let class = parsed.value("formatter")?.unwrap_or_default();
    let mut properties = match parsed.value("formatter-config")? {
        Some(path) => tool.load_properties(path).map_err(|_| Refusal::Usage(path.to_owned()))?,
        None => BTreeMap::new(),
    };
    for (option, property) in [("key-deserializer", "key.deserializer"), ("value-deserializer", "value.deserializer")] {
        if let Some(class) = parsed.value(option)?.filter(|class| !class.is_empty()) {
            properties.insert(property.to_owned(), class.to_owned());
        }
    }
    properties.extend(parse_key_values(parsed.values(used[0])));
    crate::legacy::forget_later(tool.version(), &mut properties);
    Formatter::new(tool, class, &properties).map_err(|error| match tool.version() {
        _ if error.is("UnsupportedOperationException") => Refusal::Line(error.text().to_owned()),
        KafkaVersion::V2_8 => Refusal::Thrown(error),
        _ => Refusal::Usage(error.text().to_owned()),
    })
}
