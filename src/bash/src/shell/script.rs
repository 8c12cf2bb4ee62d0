//! Reads a script one command at a time, as bash does. A syntax error does not prevent earlier commands from running.

use crate::lang::{List, SyntaxError, parse_at, with_aliases};
use std::{collections::BTreeMap, sync::Arc};

/// A script and the read position in it.
#[derive(Clone, Debug)]
pub(super) struct Script {
    text: Arc<str>,
    at: usize,
    line: u32,
    /// The prefix of syntax errors: `-c: `, `eval: ` or empty.
    from: &'static str,
    /// The name to use in errors, for `source` and `eval`.
    within: Option<String>,
}

/// The next command of a script.
pub(super) enum Next {
    /// Commands, and an optional warning.
    List(List, Option<String>),
    /// The script is over.
    End,
    /// A syntax error, as the lines that bash prints.
    Wrong(Vec<String>),
}

/// Whether the text ends with a line continuation.
pub(super) fn has_continuation(text: &str) -> bool {
    let line = text.strip_suffix('\n').unwrap_or_default();
    line.bytes().rev().take_while(|b| *b == b'\\').count() % 2 == 1
}

impl Script {
    pub(super) fn new(text: &str, from: &'static str) -> Script {
        Script { text: text.into(), at: 0, line: 1, from, within: None }
    }

    /// A sourced file or `eval` text, with line numbers starting at `line`.
    pub(super) fn inner(text: &str, line: u32, name: &str, from: &'static str) -> Script {
        Script { text: text.into(), at: 0, line, from, within: Some(name.to_owned()) }
    }

    pub(super) fn is_inner(&self) -> bool {
        self.within.is_some()
    }

    /// The name that prefixes its errors.
    pub(super) fn name<'a>(&'a self, shell: &'a str) -> &'a str {
        self.within.as_deref().unwrap_or(shell)
    }

    /// Whether nothing but blanks is left.
    pub(super) fn is_over(&self) -> bool {
        self.text[self.at..].trim().is_empty()
    }

    /// Reads lines until they form a complete command.
    pub(super) fn next(&mut self, aliases: &BTreeMap<String, String>) -> Next {
        let (text, first) = (self.text.clone(), self.line);
        let rest = &text[self.at..];
        let (mut end, mut wanted) = (0, None::<SyntaxError>);
        for line in rest.split_inclusive('\n') {
            end += line.len();
            (self.at, self.line) = (self.at + line.len(), self.line + 1);
            let last = end == rest.len();
            if !last && (has_continuation(line) || wanted.as_ref().is_some_and(|why| !why.may_end_with(line))) {
                continue;
            }
            match parse_at(&with_aliases(&rest[..end], aliases), first) {
                Ok(list) => return Next::List(list, None),
                Err(why) if why.wants_more() => wanted = Some(why),
                Err(why) => {
                    let place = format!("{}line {}: ", self.from, self.line - 1);
                    return Next::Wrong(vec![
                        format!("{place}{why}"),
                        format!("{place}`{}'", line.trim_end_matches('\n')),
                    ]);
                }
            }
        }
        match wanted {
            None => Next::End,
            Some(SyntaxError::Document(end)) => self.unended(rest, first, &end, aliases),
            Some(why) => {
                let quote = matches!(why, SyntaxError::Condition | SyntaxError::Unclosed('\'' | '"' | '`' | '}'));
                let line = if quote { first } else { self.line };
                Next::Wrong(vec![format!("{}line {line}: {why}", self.from)])
            }
        }
    }

    /// A here-document that ends with the script.
    fn unended(&self, rest: &str, first: u32, end: &str, aliases: &BTreeMap<String, String>) -> Next {
        let line = if rest.ends_with('\n') { "" } else { "\n" };
        let warning = format!(
            "line {}: warning: here-document at line {first} delimited by end-of-file (wanted `{end}')",
            self.line - 1
        );
        match parse_at(&with_aliases(&format!("{rest}{line}{end}\n"), aliases), first) {
            Ok(list) => Next::List(list, Some(warning)),
            Err(why) => Next::Wrong(vec![format!("{}line {first}: {why}", self.from)]),
        }
    }
}
