//! The manual page of a Java tool, and its layout in `man`.

use crate::{
    messages::msg,
    options::{Argument, OptionSpec},
};
use ottla_command::manual_text::resolve;

/// A tool's manual page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page {
    /// The tool's name, without `.sh`.
    pub name: &'static str,
    /// A one-line summary.
    pub summary: &'static str,
    /// A short description.
    pub about: &'static str,
    /// The usage lines.
    pub synopsis: Vec<String>,
    /// The top-level options, followed by the options of each subcommand.
    pub sections: Vec<Section>,
    /// Runnable examples.
    pub examples: &'static [Example],
    /// Related tools.
    pub see: &'static [&'static str],
}

/// The options of a tool or subcommand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The subcommand's name, or an empty string for the top-level options.
    pub command: &'static str,
    /// The subcommand's description.
    pub about: &'static str,
    /// The options.
    pub options: Vec<Entry>,
}

/// An option's entry in a manual page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The option's flags, such as `--id` and `-i`.
    pub flags: Vec<String>,
    /// The value's placeholder; empty for a flag.
    pub value: String,
    /// The help text.
    pub description: &'static str,
    /// The default value; empty for none.
    pub default: &'static str,
    /// Whether the option is required.
    pub required: bool,
}

impl Entry {
    fn from_option(option: &OptionSpec) -> Entry {
        let name = if option.shown.is_empty() { option.kind.shown() } else { option.shown };
        let value = match option.argument {
            Argument::None => String::new(),
            Argument::Required => format!("<{name}>"),
            Argument::Optional => format!("[{name}]"),
            Argument::OneOrMore => format!("<{name}>..."),
        };
        let required = option.required || option.description.starts_with("REQUIRED");
        Entry { flags: option.flags(), value, description: option.description, default: option.default, required }
    }

    /// The option's syntax, such as `--id, -i <Integer>`.
    pub fn written(&self) -> String {
        format!("{} {}", self.flags.join(", "), self.value).trim_end().to_owned()
    }
}

impl Section {
    /// Lists the options of a table.
    pub fn new(command: &'static str, about: &'static str, options: &[OptionSpec]) -> Section {
        Section { command, about, options: options.iter().map(Entry::from_option).collect() }
    }
}

/// An example command line with its description.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// The description.
    pub does: &'static str,
    /// The command line.
    pub line: &'static str,
}

const WIDTH: usize = 80;

impl Page {
    /// The page as `man` prints it.
    pub fn text(&self) -> String {
        self.lines().join("\n") + "\n"
    }

    /// Formats the page as lines of text.
    pub fn lines(&self) -> Vec<String> {
        let mut out = vec![msg!(manual_heading_name).to_owned(), format!("    {} - {}", self.name, self.summary)];
        let head = |out: &mut Vec<String>, title: &str| out.extend([String::new(), title.to_owned()]);
        head(&mut out, msg!(manual_heading_synopsis));
        out.extend(self.synopsis.iter().map(|call| format!("    {call}")));
        head(&mut out, msg!(manual_heading_description));
        out.extend(wrapped(&resolve(self.about), 4));
        for section in &self.sections {
            match section.command {
                "" => head(&mut out, msg!(manual_heading_options)),
                command => {
                    head(&mut out, &msg!(manual_heading_command, command));
                    out.extend(wrapped(section.about, 4));
                }
            }
            for option in &section.options {
                out.push(format!("    {}", option.written()));
                let text = match option.default {
                    "" => option.description.to_owned(),
                    value => msg!(manual_option_with_default, description = option.description, value),
                };
                out.extend(text.lines().flat_map(|line| wrapped(line, 8)));
            }
        }
        head(&mut out, msg!(manual_heading_examples));
        for example in self.examples {
            out.extend(wrapped(&resolve(example.does), 4));
            out.push(format!("        {}", example.line));
        }
        head(&mut out, msg!(manual_heading_see_also));
        out.extend(wrapped(&self.see.join(", "), 4));
        out
    }
}

/// Wraps and indents text.
fn wrapped(text: &str, indent: usize) -> Vec<String> {
    let mut lines = vec![" ".repeat(indent)];
    for word in text.split_whitespace() {
        let Some(line) = lines.last_mut() else { break };
        let is_empty = line.len() == indent;
        if !is_empty && line.chars().count() + 1 + word.chars().count() > WIDTH {
            lines.push(" ".repeat(indent) + word);
            continue;
        }
        if !is_empty {
            line.push(' ');
        }
        line.push_str(word);
    }
    lines
}
