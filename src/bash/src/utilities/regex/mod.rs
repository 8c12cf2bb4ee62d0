//! Regular expressions as the tools have them: POSIX' basic and extended ones with what GNU adds, `mawk`'s, and Perl's for `grep -P` and `jq`.
//! Serves `grep`, `sed`, `awk`, `jq`, `pgrep` and the shell's `=~`; invariant: the leftmost match wins, of several the longest (Perl's: the
//! first), and a search that would take too long is an error.

mod parse;
mod perl;
mod program;
mod run;
mod set;
#[cfg(test)]
mod tests;

use program::Program;
use run::Run;
pub use set::Class;
use std::{fmt, ops::Range, sync::Arc};

/// How expressions are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// `\(` groups and `(` is a character.
    Basic,
    /// The other way round.
    Extended,
    /// Extended, with the escapes of texts, and braces are characters.
    Awk,
    /// With `\d`, lazy repeats and look-around.
    Perl,
}

/// What an expression is to match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MatchScope {
    /// Any part of a text.
    Part,
    /// Whole words.
    Word,
    /// All of it.
    Line,
}

/// Options beside the expression.
#[derive(Clone, Copy, Debug, Default)]
pub struct Flags {
    /// Small and capital letters are the same.
    pub ignore_case: bool,
    /// `^` and `$` match at line ends, too.
    pub lines: bool,
    /// Perl's dot matches a line end.
    pub dot_all: bool,
    /// Perl's blanks and comments do not count.
    pub verbose: bool,
}

/// A compiled expression.
#[derive(Clone)]
pub struct Regex {
    text: Arc<str>,
    program: Arc<Program>,
}

/// Its program is a matter of its text, and no part of a state.
impl fmt::Debug for Regex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text.fmt(f)
    }
}

/// Where a match and its groups stand.
#[derive(Clone, Debug)]
pub struct Found {
    slots: Vec<usize>,
}

/// What a slot holds without a place.
const NOWHERE: usize = usize::MAX;

impl Found {
    /// The whole match.
    pub fn range(&self) -> Range<usize> {
        self.slots[0]..self.slots[1]
    }

    /// A group; `None` if it took no part.
    pub fn group(&self, number: usize) -> Option<Range<usize>> {
        let (start, end) = (*self.slots.get(number * 2)?, *self.slots.get(number * 2 + 1)?);
        (start != NOWHERE && end != NOWHERE).then_some(start..end)
    }

    /// A group's text; empty if it took no part.
    pub fn text<'t>(&self, text: &'t [u8], number: usize) -> &'t [u8] {
        self.group(number).map_or(b"", |range| &text[range])
    }
}

impl Regex {
    /// Compiles an expression.
    ///
    /// # Errors
    /// It is none, in the words of the tool whose dialect it is.
    pub fn new(text: &str, dialect: Dialect, flags: Flags) -> Result<Regex, String> {
        Regex::whole(text, dialect, flags, MatchScope::Part)
    }

    /// Compiles an expression for words or lines.
    ///
    /// # Errors
    /// It is none.
    pub fn whole(text: &str, dialect: Dialect, flags: Flags, whole: MatchScope) -> Result<Regex, String> {
        let parsed = parse::parse(text, dialect, flags).map_err(|wrong| wrong.words(text, dialect))?;
        let program = Program::new(parsed, dialect, whole).map_err(|wrong| wrong.words(text, dialect))?;
        Ok(Regex { text: text.into(), program: Arc::new(program) })
    }

    /// An expression that matches the text itself.
    ///
    /// # Errors
    /// It is too long.
    pub fn literal(text: &str, flags: Flags, whole: MatchScope) -> Result<Regex, String> {
        let program = Program::new(parse::literal(text, flags), Dialect::Extended, whole);
        let program = program.map_err(|wrong| wrong.words(text, Dialect::Extended))?;
        Ok(Regex { text: text.into(), program: Arc::new(program) })
    }

    /// The expression as written.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// The names of its groups, from the first on.
    pub fn names(&self) -> &[Option<String>] {
        &self.program.names
    }

    /// Whether it matches somewhere.
    ///
    /// # Errors
    /// The search was given up.
    pub fn is_match(&self, text: &[u8]) -> Result<bool, String> {
        self.find(text, 0).map(|found| found.is_some())
    }

    /// The first match from a place on.
    ///
    /// # Errors
    /// The search was given up.
    pub fn find(&self, text: &[u8], from: usize) -> Result<Option<Found>, String> {
        Run::new(&self.program, text, from).find().map(|slots| slots.map(|slots| Found { slots }))
    }

    /// All matches, one behind the other; an empty one does not stand right behind another.
    ///
    /// # Errors
    /// The search was given up.
    pub fn find_all(&self, text: &[u8]) -> Result<Vec<Found>, String> {
        let (mut all, mut at, mut last) = (Vec::new(), 0, None);
        while let Some(found) = if at <= text.len() { self.find(text, at)? } else { None } {
            let range = found.range();
            at = range.end;
            if range.is_empty() {
                at += run::width(text, at).max(1);
                if last == Some(range.end) {
                    continue;
                }
            }
            last = Some(range.end);
            all.push(found);
        }
        Ok(all)
    }
}
