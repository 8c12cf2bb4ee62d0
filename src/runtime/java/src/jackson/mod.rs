//! Parses JSON as Jackson's `ObjectMapper.readTree` does, with its error messages and positions.
//!
//! Kafka 2.8, 3.9 and 4.3 use Jackson 2.10, 2.16 and 2.21. They accept the same syntax but report errors differently.

mod bytes;
mod error;
mod scalars;
#[cfg(test)]
mod tests;
mod tree;

pub use bytes::parse_bytes;
pub(crate) use error::SyntaxError;
pub use tree::{Scalar, Tree};

use error::{Position, Problem};
use serde_json::Value;

/// Jackson's limit on nesting since 2.15. It is applied to 2.10 too, which has none.
const MAX_DEPTH: usize = 1000;
const VALUES: &str = "(JSON String, Number, Array, Object or token 'null', 'true' or 'false')";

/// Parses the first value in `text` and ignores any trailing text. Returns `None` if `text` is blank.
///
/// # Errors
/// The first syntax error.
pub(crate) fn parse(text: &str) -> Result<Option<Value>, SyntaxError> {
    Parser::new(text.encode_utf16().collect()).document()
}

/// An array or object whose closing bracket has not been read.
struct Container {
    is_array: bool,
    start: Position,
    /// The names of the fields that have been started.
    names: Vec<String>,
    is_empty: bool,
}

impl Container {
    fn kind(&self) -> &'static str {
        if self.is_array { "Array" } else { "Object" }
    }
}

struct Parser {
    /// The document as UTF-16 code units or as UTF-8 bytes, which is how Jackson counts columns.
    units: Vec<u16>,
    is_utf8: bool,
    allows_leading_zeros: bool,
    next: usize,
    line: usize,
    line_start: usize,
    open: Vec<Container>,
}

impl Parser {
    fn new(units: Vec<u16>) -> Parser {
        Parser { units, is_utf8: false, allows_leading_zeros: false, next: 0, line: 1, line_start: 0, open: Vec::new() }
    }

    fn document<T: Tree>(&mut self) -> Result<Option<T>, SyntaxError> {
        // The values that have been read in each open container.
        let mut children: Vec<Vec<T>> = Vec::new();
        loop {
            let Some(first) = self.token()? else {
                let unclosed = |open: &Container| self.error(Problem::Unclosed(open.kind(), open.start));
                return self.open.last().map(unclosed).map_or(Ok(None), Err);
            };
            let value = if matches!(first, ']' | '}') {
                let (closed, values) = (self.close(first)?, children.pop().unwrap_or_default());
                if closed.is_array {
                    T::array(values)
                } else {
                    T::object(closed.names.into_iter().zip(values).collect())
                }
            } else if let Some(scalar) = self.entry(first)? {
                T::scalar(scalar)
            } else {
                children.push(Vec::new());
                continue;
            };
            match children.last_mut() {
                None => return Ok(Some(value)),
                Some(values) => values.push(value),
            }
        }
    }

    fn close(&mut self, marker: char) -> Result<Container, SyntaxError> {
        match self.open.pop() {
            Some(open) if open.is_array == (marker == ']') => Ok(open),
            open => Err(self.error(Problem::CloseMarker(marker, open.map(|open| (open.kind(), open.start))))),
        }
    }

    /// Reads an array item, an object field or the root value, with any preceding comma. Returns `None` if the value opens a
    /// new array or object.
    fn entry(&mut self, mut first: char) -> Result<Option<Scalar>, SyntaxError> {
        let Some(open) = self.open.last_mut() else { return self.value(first) };
        let (kind, is_object) = (open.kind(), !open.is_array);
        if !std::mem::take(&mut open.is_empty) {
            if first != ',' {
                return Err(self.unexpected(first, &format!(": was expecting comma to separate {kind} entries")));
            }
            let message = || Problem::Other(format!("Unexpected end-of-input within/between {kind} entries"));
            first = self.token()?.ok_or_else(|| self.error(message()))?;
        }
        if is_object {
            first = self.field_name(first)?;
        }
        self.value(first)
    }

    /// Reads a name and its colon, and returns the first character of the value.
    fn field_name(&mut self, first: char) -> Result<char, SyntaxError> {
        if first != '"' {
            let first = self.decode(first)?;
            return Err(self.unexpected(first, ": was expecting double-quote to start field name"));
        }
        let name = self.string("name", " in field name")?;
        if let Some(open) = self.open.last_mut() {
            open.names.push(name);
        }
        let at_end = " within/between Object entries";
        match self.token()?.ok_or_else(|| self.end_of_input(at_end))? {
            ':' => self.token()?.ok_or_else(|| self.end_of_input(at_end)),
            other => Err(self.unexpected(other, ": was expecting a colon to separate field name and value")),
        }
    }

    fn value(&mut self, first: char) -> Result<Option<Scalar>, SyntaxError> {
        if !matches!(first, '[' | '{') {
            return self.scalar(first).map(Some);
        }
        if self.open.len() == MAX_DEPTH {
            return Err(self.error(Problem::Limit("Document nesting depth", MAX_DEPTH + 1, "NestingDepth")));
        }
        let start = self.position(self.next - 1);
        self.open.push(Container { is_array: first == '[', start, names: Vec::new(), is_empty: true });
        Ok(None)
    }

    /// Reads the next character that is not whitespace.
    fn token(&mut self) -> Result<Option<char>, SyntaxError> {
        while let Some(c) = self.take() {
            match c {
                ' ' | '\t' => {}
                '\r' if self.peek() == Some('\n') => {}
                '\r' | '\n' => (self.line, self.line_start) = (self.line + 1, self.next),
                '/' => {
                    let reason = ": maybe a (non-standard) comment? (not recognized as one since Feature 'ALLOW_COMMENTS' not \
                               enabled for parser)";
                    return Err(self.unexpected(c, reason));
                }
                '\0'..' ' => {
                    let reason = r"only regular white space (\r, \n, \t) is allowed between tokens";
                    return Err(
                        self.error(Problem::Other(format!("Illegal character ({}): {reason}", self.describe(c))))
                    );
                }
                _ => return Ok(Some(c)),
            }
        }
        Ok(None)
    }

    /// The next code unit. Half of a surrogate pair becomes `?`, which is also how Java prints it.
    fn peek(&self) -> Option<char> {
        self.units.get(self.next).map(|unit| char::from_u32(u32::from(*unit)).unwrap_or('?'))
    }

    fn take(&mut self) -> Option<char> {
        self.peek().inspect(|_| self.next += 1)
    }

    /// Describes `c`, the last character read, for an error message.
    fn describe(&self, c: char) -> String {
        let code = if c == '?' { u32::from(self.units[self.next - 1]) } else { u32::from(c) };
        match code {
            _ if c.is_control() => format!("(CTRL-CHAR, code {code})"),
            0..=255 => format!("'{c}' (code {code})"),
            _ => format!("'{c}' (code {code} / {code:#x})"),
        }
    }

    fn position(&self, index: usize) -> Position {
        Position { line: self.line, column: index - self.line_start + 1 }
    }

    fn error(&self, problem: Problem) -> SyntaxError {
        SyntaxError { problem, at: self.position(self.next) }
    }

    fn unexpected(&self, c: char, reason: &str) -> SyntaxError {
        self.error(Problem::Character(format!("Unexpected character ({}){reason}", self.describe(c))))
    }

    fn end_of_input(&self, reason: &'static str) -> SyntaxError {
        self.error(Problem::EndOfInput(reason))
    }
}
