//! Parses terminal output into lines.
//!
//! Control characters never reach the page. A lone `\r` restarts the line, as on a real terminal.

use ottla_view::{Severity, TerminalStream};

/// A terminal line, made of spans that each belong to one stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The spans, from left to right.
    pub pieces: Vec<(TerminalStream, String)>,
    /// Its number, if it is a typed line.
    pub number: Option<u64>,
    /// Whether it starts a command that has a trace.
    pub marked: bool,
    /// Set if the program reported the line as a warning or an error.
    pub severity: Option<Severity>,
}

impl Line {
    /// Whether any span is from standard error.
    pub fn has_error(&self) -> bool {
        self.pieces.iter().any(|(stream, _)| *stream == TerminalStream::Stderr)
    }

    /// The text of the WARN or ERROR log line or the Python schema error that it holds, whose cause the engine may know.
    pub fn warning(&self) -> Option<&str> {
        let (_, text) = self.pieces.last()?;
        let is_schema_error =
            || ["SchemaRegistryError: ", "SerializationError: "].iter().any(|name| text.contains(name));
        self.severity.is_some_and(|severity| severity.is_log_line() || is_schema_error()).then_some(text.as_str())
    }

    /// Whether it was typed at the shell's prompt, and not as the input of a program.
    pub fn is_command(&self) -> bool {
        matches!(self.pieces.as_slice(), [.., (TerminalStream::Stdout, prompt), (TerminalStream::Typed, _)] if prompt.ends_with("$ "))
    }

    /// The text of a line that is a row of a table: output with at least four columns, separated by tabs or several spaces.
    pub fn table_row(&self) -> Option<&str> {
        let [(TerminalStream::Stdout, text)] = self.pieces.as_slice() else { return None };
        let columns =
            text.split('\t').flat_map(|part| part.split("  ")).filter(|column| !column.trim_ascii().is_empty());
        (columns.count() >= 4).then_some(text)
    }

    /// The typed part of the line.
    pub fn typed(&self) -> String {
        let typed = self.pieces.iter().filter(|(stream, _)| *stream == TerminalStream::Typed);
        typed.map(|(_, text)| text.as_str()).collect()
    }

    /// Its text.
    #[cfg(test)]
    pub fn text(&self) -> String {
        self.pieces.iter().map(|(_, text)| text.as_str()).collect()
    }

    /// Its length in bytes.
    pub fn length(&self) -> usize {
        self.pieces.iter().map(|(_, text)| text.len()).sum()
    }

    /// Appends text from a stream.
    pub fn push(&mut self, stream: TerminalStream, text: &str) {
        match self.pieces.last_mut() {
            _ if text.is_empty() => {}
            Some((last, piece)) if *last == stream => piece.push_str(text),
            _ => self.pieces.push((stream, text.to_owned())),
        }
    }
}

/// An operation on a terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step<'a> {
    /// Writes text that has no control characters except tabs.
    Text(&'a str),
    /// Ends the line.
    LineFeed,
    /// Restarts the line.
    Return,
    /// Clears the screen.
    Clear,
    /// Enters or leaves the alternate screen, which `watch` uses.
    Other(bool),
}

/// The supported escape sequences.
const SEQUENCES: &[(&str, Step<'static>)] =
    &[("[2J", Step::Clear), ("[3J", Step::Clear), ("[?1049h", Step::Other(true)), ("[?1049l", Step::Other(false))];

/// Splits a chunk into operations. Unsupported escape sequences, such as colours and cursor movements, are skipped.
pub fn steps(chunk: &str) -> Vec<Step<'_>> {
    let mut steps = Vec::new();
    let mut rest = chunk;
    while let Some(first) = rest.chars().next() {
        let plain = rest.find(|c: char| c.is_control() && c != '\t').unwrap_or(rest.len());
        if plain > 0 {
            steps.push(Step::Text(&rest[..plain]));
            rest = &rest[plain..];
            continue;
        }
        rest = &rest[first.len_utf8()..];
        match first {
            '\n' => steps.push(Step::LineFeed),
            '\r' if rest.starts_with('\n') => {}
            '\r' => steps.push(Step::Return),
            '\x0c' => steps.push(Step::Clear),
            '\x1b' => {
                steps.extend(SEQUENCES.iter().find(|(sequence, _)| rest.starts_with(sequence)).map(|(_, step)| *step));
                rest = after_escape(rest);
            }
            _ => {}
        }
    }
    steps
}

/// Skips the rest of an escape sequence whose ESC character has been consumed.
fn after_escape(rest: &str) -> &str {
    let Some(sequence) = rest.strip_prefix('[') else {
        return rest;
    };
    let end = sequence.find(|c: char| ('@'..='~').contains(&c));
    end.map_or("", |end| &sequence[end + 1..])
}

#[cfg(test)]
mod tests {
    use super::{Step::*, *};

    #[test]
    fn chunks_become_steps() {
        let table: [(&str, &[Step<'_>]); 9] = [
            ("\x1b[H\x1b[2Jx", &[Clear, Text("x")]),
            ("\x1b[?1049ha\x1b[?1049l", &[Other(true), Text("a"), Other(false)]),
            ("", &[]),
            ("a\tb\nc", &[Text("a\tb"), LineFeed, Text("c")]),
            ("a\r\nb", &[Text("a"), LineFeed, Text("b")]),
            ("50%\r60%", &[Text("50%"), Return, Text("60%")]),
            ("\x0cx", &[Clear, Text("x")]),
            ("\x1b[1;31mred\x1b[0m", &[Text("red")]),
            ("a\x07é\u{9b}z", &[Text("a"), Text("é"), Text("z")]),
        ];
        for (chunk, expected) in table {
            assert_eq!(steps(chunk), expected, "{chunk:?}");
        }
        assert_eq!(steps("\x1b[1;3"), []);
    }

    #[test]
    fn rows_of_kafkas_tables_are_recognized() {
        let is_row = |stream, text: &str| {
            Line { pieces: vec![(stream, text.to_owned())], ..Line::default() }.table_row().is_some()
        };
        assert!(is_row(TerminalStream::Stdout, "billing         orders          0          5"));
        assert!(is_row(TerminalStream::Stdout, "\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2"));
        assert!(!is_row(TerminalStream::Stdout, "    --alter        Alter the number of partitions.  "));
        assert!(!is_row(TerminalStream::Typed, "a  b  c  d"));
    }

    #[test]
    fn pieces_of_one_stream_join() {
        let mut line = Line::default();
        line.push(TerminalStream::Stdout, "$ ");
        line.push(TerminalStream::Typed, "l");
        line.push(TerminalStream::Typed, "s");
        line.push(TerminalStream::Stderr, "");
        assert_eq!((line.pieces.len(), line.text().as_str(), line.has_error()), (2, "$ ls", false));
    }
}
