//! Regular expressions: POSIX basic and extended with GNU extensions, `mawk`'s dialect, and Perl's for `grep -P` and `jq`.
//!
//! Matching is leftmost-longest, or leftmost-first for Perl. A search that exceeds the step limit is an error.

mod literals;
mod parse;
mod perl;
mod program;
mod run;
mod set;
#[cfg(test)]
mod tests;

pub(super) use literals::Literals;
use program::Program;
use run::Matcher;
pub(super) use set::Class;
use std::{fmt, ops::Range, sync::Arc};

/// A regex syntax.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialect {
    /// POSIX basic: `\(` starts a group and `(` is literal.
    Basic,
    /// POSIX extended: `(` starts a group and `\(` is literal.
    Extended,
    /// The `awk` syntax: POSIX extended, with string escapes and literal braces.
    Awk,
    /// Perl syntax, which adds `\d`, lazy quantifiers and look-around.
    Perl,
}

/// How much of the text a match must cover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MatchScope {
    /// Any substring.
    Part,
    /// Whole words.
    Word,
    /// The whole line.
    Line,
}

/// Regex options.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Flags {
    /// Case-insensitive matching.
    pub ignore_case: bool,
    /// Multiline mode: `^` and `$` also match at the start and end of each line.
    pub lines: bool,
    /// In Perl syntax, `.` also matches a newline.
    pub dot_all: bool,
    /// In Perl syntax, whitespace and comments are ignored.
    pub verbose: bool,
}

/// A compiled expression.
#[derive(Clone)]
pub(crate) struct Regex {
    text: Arc<str>,
    program: Arc<Program>,
}

/// Shows the source pattern and omits the compiled program.
impl fmt::Debug for Regex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text.fmt(f)
    }
}

/// The spans of a match and its groups.
#[derive(Clone, Debug)]
pub(crate) struct Match {
    slots: Vec<usize>,
}

/// The value of an unset capture slot.
const UNSET: usize = usize::MAX;

impl Match {
    /// The span of the whole match.
    pub(crate) fn range(&self) -> Range<usize> {
        self.slots[0]..self.slots[1]
    }

    /// A group's span; `None` if it did not participate.
    pub(crate) fn group(&self, number: usize) -> Option<Range<usize>> {
        let (start, end) = (*self.slots.get(number * 2)?, *self.slots.get(number * 2 + 1)?);
        (start != UNSET && end != UNSET).then_some(start..end)
    }

    /// A group's text; empty if it did not participate.
    pub(crate) fn text<'t>(&self, text: &'t [u8], number: usize) -> &'t [u8] {
        self.group(number).map_or(b"", |range| &text[range])
    }
}

impl Regex {
    /// Compiles an expression.
    ///
    /// # Errors
    /// Fails if the pattern is invalid. The message follows the dialect's own tools.
    pub(crate) fn new(text: &str, dialect: Dialect, flags: Flags) -> Result<Regex, String> {
        Regex::with_scope(text, dialect, flags, MatchScope::Part)
    }

    /// Compiles a regex whose matches must cover the given scope.
    ///
    /// # Errors
    /// Fails if the pattern is invalid.
    pub(crate) fn with_scope(text: &str, dialect: Dialect, flags: Flags, scope: MatchScope) -> Result<Regex, String> {
        let parsed = parse::parse(text, dialect, flags).map_err(|error| error.to_message(text, dialect))?;
        let program = Program::new(parsed, dialect, scope).map_err(|error| error.to_message(text, dialect))?;
        Ok(Regex { text: text.into(), program: Arc::new(program) })
    }

    /// Compiles a regex that matches `text` literally.
    ///
    /// # Errors
    /// Fails if the text is too long.
    pub(crate) fn literal(text: &str, flags: Flags, scope: MatchScope) -> Result<Regex, String> {
        let program = Program::new(parse::literal(text, flags), Dialect::Extended, scope);
        let program = program.map_err(|error| error.to_message(text, Dialect::Extended))?;
        Ok(Regex { text: text.into(), program: Arc::new(program) })
    }

    /// The source text of the regex.
    pub(crate) fn as_str(&self) -> &str {
        &self.text
    }

    /// The group names, starting with group 1.
    pub(crate) fn names(&self) -> &[Option<String>] {
        &self.program.names
    }

    /// Whether the regex matches anywhere in `text`.
    ///
    /// # Errors
    /// Fails if the search exceeds the step limit.
    pub(crate) fn is_match(&self, text: &[u8]) -> Result<bool, String> {
        self.find(text, 0).map(|found| found.is_some())
    }

    /// The first match at or after `from`.
    ///
    /// # Errors
    /// Fails if the search exceeds the step limit.
    pub(crate) fn find(&self, text: &[u8], from: usize) -> Result<Option<Match>, String> {
        Matcher::new(&self.program, text, from).find().map(|slots| slots.map(|slots| Match { slots }))
    }

    /// All non-overlapping matches, except empty ones directly after another match.
    ///
    /// # Errors
    /// Fails if the search exceeds the step limit.
    pub(crate) fn find_all(&self, text: &[u8]) -> Result<Vec<Match>, String> {
        let (mut result, mut at, mut last) = (Vec::new(), 0, None);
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
            result.push(found);
        }
        Ok(result)
    }
}
