//! A parsed `sed` script. Branch and block targets are validated before it runs.

use crate::utilities::regex::Regex;

/// A line address.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Address {
    Line(u64),
    /// `FIRST~STEP`
    Step(u64, u64),
    /// `,+N`: the next N lines.
    Relative(u64),
    /// `,~N`: up to the next multiple of N.
    Multiple(u64),
    Last,
    /// `None` is the expression that was used last.
    Match(Option<Regex>),
}

/// An `s` command.
#[derive(Clone, Debug)]
pub struct Substitute {
    /// `None` is the expression that was used last.
    pub regex: Option<Regex>,
    /// The replacement.
    pub new: Vec<Part>,
    /// All matches, from `nth` on.
    pub global: bool,
    /// Prints the line if something was replaced.
    pub print: bool,
    /// The first match to replace, counting from 1.
    pub nth: usize,
    /// The output file of the `w` flag.
    pub file: Option<String>,
}

/// A part of a replacement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// Literal text.
    Text(Vec<u8>),
    /// A capture group; 0 is the whole match.
    Group(usize),
    /// A case conversion: `\U`, `\L`, `\E`, `\u` or `\l`.
    Case(char),
}

/// What a command does.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names are sed's")]
pub enum Action {
    Substitute(Box<Substitute>),
    Transliterate(Vec<(char, char)>),
    Print,
    /// `l`
    List,
    Delete,
    /// The exit code, and whether the line is printed first.
    Quit(u8, bool),
    LineNumber,
    FileName,
    Append(Vec<u8>),
    Insert(Vec<u8>),
    Change(Vec<u8>),
    Read(String),
    /// `R`: appends the next line of a file.
    ReadLine(String),
    Write(String),
    /// `W`: writes the first line of the pattern space.
    WriteFirst(String),
    /// `{ … }`, with the index of the command after the block.
    Block(usize),
    /// `n` prints and reads the next line; `N` appends it.
    Next {
        add: bool,
    },
    /// `D` and `P` act on the first line of the pattern space.
    DeleteFirst,
    PrintFirst,
    /// `h H g G x z`: the hold space.
    Hold {
        add: bool,
    },
    Get {
        add: bool,
    },
    Exchange,
    Empty,
    /// `:name`
    Label(String),
    /// Jumps to a label or to the end: always (`b`), after a substitution (`t`), or without one (`T`).
    Branch {
        to: String,
        replaced: Option<bool>,
    },
}

/// A command.
#[derive(Clone, Debug)]
pub struct Command {
    /// The address, or the start of a range.
    pub from: Option<Address>,
    /// The end of a range.
    pub to: Option<Address>,
    /// Whether `!` negates the address.
    pub negated: bool,
    /// The last line of the active range; `u64::MAX` if not yet known.
    pub range_end: Option<u64>,
    /// The action.
    pub action: Action,
}
