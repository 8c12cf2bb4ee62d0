//! The commands of a `sed` script. Serves its parser and its machine; invariant: branches and blocks name places that are there.

use crate::utilities::regex::Regex;

/// A line, or lines.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Address {
    Line(u64),
    /// `FIRST~STEP`
    Step(u64, u64),
    /// `,+N`: so many lines more.
    More(u64),
    /// `,~N`: up to a line that is a multiple.
    Multiple(u64),
    Last,
    /// `None` is the expression that was used last.
    Match(Option<Regex>),
}

/// What `s` does.
#[derive(Clone, Debug)]
pub struct Substitute {
    /// `None` is the expression that was used last.
    pub regex: Option<Regex>,
    /// What takes the match's place.
    pub new: Vec<Part>,
    /// All matches, from `nth` on.
    pub global: bool,
    /// Prints the line if something was replaced.
    pub print: bool,
    /// The first match that counts.
    pub nth: usize,
    /// A file that gets the line, too.
    pub file: Option<String>,
}

/// A part of a replacement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// As it stands.
    Text(Vec<u8>),
    /// What a group has found; 0 is all.
    Group(usize),
    /// `\U`, `\L`, `\E`, `\u`, `\l`: how letters are written from here on.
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
    Show,
    Delete,
    /// The exit code, and whether the line is printed first.
    Quit(u8, bool),
    LineNumber,
    FileName,
    Append(Vec<u8>),
    Insert(Vec<u8>),
    Change(Vec<u8>),
    Read(String),
    /// `R`: a line of a file, each time the next.
    ReadLine(String),
    Write(String),
    /// `W`: the first of several lines.
    WriteFirst(String),
    /// `{ … }`: the commands up to this place.
    Block(usize),
    /// `n` prints and reads the next line, `N` adds it.
    Next {
        add: bool,
    },
    /// `D` and `P`: the first of several lines.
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
    /// `:name`, `}`
    Label(String),
    /// `b`, `t` after a replacement only, `T` without one only: goes on at the label, or at the end.
    Branch {
        to: String,
        replaced: Option<bool>,
    },
}

/// A command.
#[derive(Clone, Debug)]
pub struct Command {
    /// Where it applies, or where that begins.
    pub from: Option<Address>,
    /// Where it ends.
    pub to: Option<Address>,
    /// It applies everywhere else.
    pub negated: bool,
    /// The last line of a range that is open, as far as it is known.
    pub inside: Option<u64>,
    /// What it does.
    pub action: Action,
}
