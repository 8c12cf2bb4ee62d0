//! A tool's manual page for the in-app reference. It has the same content as `man`.

use serde::{Deserialize, Serialize};

/// A tool's manual page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualPage {
    /// Its name, without `.sh`.
    pub name: String,
    /// A summary of one or two sentences.
    pub about: String,
    /// Its usage lines.
    pub synopsis: Vec<String>,
    /// Its global options, followed by those of each subcommand.
    pub sections: Vec<ManualSection>,
    /// Runnable examples.
    pub examples: Vec<ManualExample>,
    /// Related tools.
    pub see: Vec<String>,
}

/// A group of options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualSection {
    /// The subcommand they belong to; empty for global options.
    pub command: String,
    /// What the subcommand does.
    pub about: String,
    /// The options.
    pub options: Vec<ManualOption>,
}

/// One option.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualOption {
    /// Its syntax, such as `--id, -i <Integer>`.
    pub written: String,
    /// Its description.
    pub description: String,
    /// Its default value; empty if it has none.
    pub default: String,
    /// Whether it is required.
    pub required: bool,
}

/// A runnable example.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualExample {
    /// What it does.
    pub does: String,
    /// The command line.
    pub line: String,
}
