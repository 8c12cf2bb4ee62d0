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
    error_prefix: &'static str,
    /// The name to use in errors, for `source` and `eval`.
    source_name: Option<String>,
}

/// The next command of a script.
pub(super) enum Next {
    /// Commands, and an optional warning.
    List(List, Option<String>),
    /// The end of the script.
    End,
    /// A syntax error, as the lines that bash prints.
    ParseError(Vec<String>),
}

/// Whether the text ends with a line continuation.
pub(super) fn has_continuation(text: &str) -> bool {
    let line = text.strip_suffix('\n').unwrap_or_default();
    line.bytes().rev().take_while(|b| *b == b'\\').count() % 2 == 1
}

impl Script {
    pub(super) fn new(text: &str, error_prefix: &'static str) -> Script {
        Script { text: text.into(), at: 0, line: 1, error_prefix, source_name: None }
    }

    /// A sourced file or `eval` text, with line numbers starting at `line`.
    pub(super) fn inner(text: &str, line: u32, name: &str, error_prefix: &'static str) -> Script {
        Script { text: text.into(), at: 0, line, error_prefix, source_name: Some(name.to_owned()) }
    }

    pub(super) fn is_inner(&self) -> bool {
        self.source_name.is_some()
    }

    /// The name that prefixes the script's error messages.
    pub(super) fn name<'a>(&'a self, shell: &'a str) -> &'a str {
        self.source_name.as_deref().unwrap_or(shell)
    }

    /// Whether only whitespace remains.
    pub(super) fn is_finished(&self) -> bool {
        self.text[self.at..].trim().is_empty()
    }

    /// Reads lines until they form a complete command.
    pub(super) fn next(&mut self, aliases: &BTreeMap<String, String>) -> Next {
        let (text, first) = (self.text.clone(), self.line);
        let rest = &text[self.at..];
        let (mut end, mut incomplete) = (0, None::<SyntaxError>);
        for line in rest.split_inclusive('\n') {
            end += line.len();
            (self.at, self.line) = (self.at + line.len(), self.line + 1);
            let last = end == rest.len();
            if !last && (has_continuation(line) || incomplete.as_ref().is_some_and(|error| !error.may_end_with(line))) {
                continue;
            }
            match parse_at(&with_aliases(&rest[..end], aliases), first) {
                Ok(list) => return Next::List(list, None),
                Err(error) if error.wants_more() => incomplete = Some(error),
                Err(error) => {
                    let location = format!("{}line {}: ", self.error_prefix, self.line - 1);
                    return Next::ParseError(vec![
                        format!("{location}{error}"),
                        format!("{location}`{}'", line.trim_end_matches('\n')),
                    ]);
                }
            }
        }
        match incomplete {
            None => Next::End,
            Some(SyntaxError::Document(end)) => self.unterminated_here_document(rest, first, &end, aliases),
            Some(error) => {
                let quote = matches!(error, SyntaxError::Condition | SyntaxError::Unclosed('\'' | '"' | '`' | '}'));
                let line = if quote { first } else { self.line };
                Next::ParseError(vec![format!("{}line {line}: {error}", self.error_prefix)])
            }
        }
    }

    /// Closes a here-document that is still open at the end of the script, and adds bash's warning.
    fn unterminated_here_document(
        &self,
        rest: &str,
        first_line: u32,
        delimiter: &str,
        aliases: &BTreeMap<String, String>,
    ) -> Next {
        let newline = if rest.ends_with('\n') { "" } else { "\n" };
        let warning = format!(
            "line {}: warning: here-document at line {first_line} delimited by end-of-file (wanted `{delimiter}')",
            self.line - 1
        );
        match parse_at(&with_aliases(&format!("{rest}{newline}{delimiter}\n"), aliases), first_line) {
            Ok(list) => Next::List(list, Some(warning)),
            Err(error) => Next::ParseError(vec![format!("{}line {first_line}: {error}", self.error_prefix)]),
        }
    }
}
