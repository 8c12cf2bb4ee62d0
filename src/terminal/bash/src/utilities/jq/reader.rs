//! An incremental JSON parser. It emits each value as soon as it is complete, limits nesting, and reports error positions as jq
//! does.

use super::{
    json::Json,
    shared::{Entries, Text},
};
use crate::utilities::float;

/// The maximum nesting depth.
const MAX_DEPTH: usize = 256;

/// An incomplete value on the parser's stack.
#[derive(Clone, Debug)]
enum Part {
    Array(Vec<Json>),
    Object(Entries),
    /// A key that is waiting for its value.
    Key(Text),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    #[default]
    Plain,
    Text,
    Escape,
}

/// The parser's state.
#[derive(Clone, Debug, Default)]
pub(super) struct Reader {
    parts: Vec<Part>,
    next: Option<Json>,
    token: String,
    state: State,
    line: u64,
    column: u64,
}

type StepResult = Result<(), &'static str>;

impl Reader {
    /// Parses all values in `text`.
    ///
    /// # Errors
    /// Returns the syntax error and its position if the JSON is invalid.
    pub(super) fn parse_all(text: &str) -> Result<Vec<Json>, String> {
        let (mut reader, mut values) = (Reader::default(), Vec::new());
        reader.read(text, &mut |value| values.push(value))?;
        values.extend(reader.end()?);
        Ok(values)
    }

    fn with_position(&self, reason: &str) -> String {
        format!("{reason} at line {}, column {}", self.line + 1, self.column)
    }

    /// Parses a chunk and passes each completed value to `take`.
    ///
    /// # Errors
    /// Returns the syntax error and its position if the JSON is invalid.
    pub(super) fn read(&mut self, text: &str, take: &mut dyn FnMut(Json)) -> Result<(), String> {
        for c in text.chars() {
            // Columns are counted in bytes.
            self.column += c.len_utf8() as u64;
            if c == '\n' {
                (self.line, self.column) = (self.line + 1, 0);
            }
            self.step(c).map_err(|reason| self.with_position(reason))?;
            if self.parts.is_empty()
                && let Some(value) = self.next.take()
            {
                take(value);
            }
        }
        Ok(())
    }

    /// Ends the input and returns any final value.
    ///
    /// # Errors
    /// Fails if the last value is incomplete or invalid.
    pub(super) fn end(&mut self) -> Result<Option<Json>, String> {
        let error = match self.state {
            State::Plain => self.literal().err().or((!self.parts.is_empty()).then_some("Unfinished JSON term")),
            _ => Some("Unfinished string"),
        };
        match error {
            Some(reason) => Err(self.with_position(&format!("{reason} at EOF"))),
            None => Ok(self.next.take()),
        }
    }

    fn step(&mut self, c: char) -> StepResult {
        match (self.state, c) {
            (State::Escape, c) => {
                self.token.push(c);
                self.state = State::Text;
                Ok(())
            }
            (State::Text, '"') => {
                self.state = State::Plain;
                let text = unescaped(&std::mem::take(&mut self.token))?;
                self.value(Json::from(text))
            }
            (State::Text, c) => {
                self.token.push(c);
                if c == '\\' {
                    self.state = State::Escape;
                }
                Ok(())
            }
            (State::Plain, '"') => {
                self.literal()?;
                self.state = State::Text;
                Ok(())
            }
            (State::Plain, ' ' | '\t' | '\n' | '\r' | '\u{1e}' | '\u{feff}') => self.literal(),
            (State::Plain, '[' | '{' | ']' | '}' | ',' | ':') => {
                self.literal()?;
                self.punctuation(c)
            }
            (State::Plain, c) => {
                self.token.push(c);
                Ok(())
            }
        }
    }

    fn value(&mut self, value: Json) -> StepResult {
        match self.next.replace(value) {
            Some(_) => Err("Expected separator between values"),
            None => Ok(()),
        }
    }

    /// Finishes the pending number or keyword.
    fn literal(&mut self) -> StepResult {
        let token = std::mem::take(&mut self.token);
        let value = match token.as_str() {
            "" => return Ok(()),
            "null" => Json::Null,
            "true" => Json::Bool(true),
            "false" => Json::Bool(false),
            "nan" => Json::Number(f64::NAN),
            word if word.starts_with(['t', 'f']) || (word.starts_with('n') && word.len() != 3) => {
                return Err("Invalid literal");
            }
            word => match float::parse(word).filter(|_| !word.starts_with('+') && !word.contains(['x', 'X'])) {
                Some(number) => Json::Number(number),
                None => return Err("Invalid numeric literal"),
            },
        };
        self.value(value)
    }

    fn punctuation(&mut self, punctuation: char) -> StepResult {
        match punctuation {
            '[' | '{' => {
                if self.parts.len() >= MAX_DEPTH {
                    return Err("Exceeds depth limit for parsing");
                }
                if self.next.is_some() {
                    return Err("Expected separator between values");
                }
                self.parts.push(if punctuation == '[' {
                    Part::Array(Vec::new())
                } else {
                    Part::Object(Entries::new())
                });
            }
            ':' => match (self.parts.last(), self.next.take()) {
                (Some(Part::Object(_)), None) => return Err("Expected string key before ':'"),
                (Some(Part::Object(_)), Some(Json::Text(key))) => self.parts.push(Part::Key(key)),
                (Some(Part::Object(_)), Some(_)) => return Err("Object keys must be strings"),
                _ => return Err("':' not as part of an object"),
            },
            ',' => {
                let value = self.next.take().ok_or("Expected value before ','")?;
                self.add(value)?;
            }
            ']' => {
                let next = self.next.take();
                let Some(Part::Array(mut values)) = self.parts.pop() else { return Err("Unmatched ']'") };
                if next.is_none() && !values.is_empty() {
                    return Err("Expected another array element");
                }
                values.extend(next);
                self.next = Some(Json::from(values));
            }
            _ => {
                match self.next.take() {
                    Some(_) if self.parts.is_empty() => return Err("Unmatched '}'"),
                    Some(value) => self.add(value)?,
                    None => match self.parts.last() {
                        Some(Part::Object(object)) if !object.is_empty() => {
                            return Err("Expected another key-value pair");
                        }
                        _ => {}
                    },
                }
                let Some(Part::Object(object)) = self.parts.pop() else { return Err("Unmatched '}'") };
                self.next = Some(Json::Object(object.into()));
            }
        }
        Ok(())
    }

    /// Adds a value to the enclosing array or object.
    fn add(&mut self, value: Json) -> StepResult {
        match self.parts.pop() {
            Some(Part::Array(mut values)) => {
                values.push(value);
                self.parts.push(Part::Array(values));
            }
            Some(Part::Key(key)) => {
                if let Some(Part::Object(object)) = self.parts.last_mut() {
                    object.insert(key, value);
                }
            }
            Some(Part::Object(_)) => return Err("Objects must consist of key:value pairs"),
            None => return Err("',' not as part of an object or array"),
        }
        Ok(())
    }
}

/// Decodes the escapes in a JSON string.
///
/// # Errors
/// Fails if an escape is invalid.
pub(super) fn unescaped(raw: &str) -> Result<String, &'static str> {
    let mut text = String::with_capacity(raw.len());
    let mut rest = raw;
    while let Some(at) = rest.find('\\') {
        text.push_str(&rest[..at]);
        let letter = rest[at + 1..].chars().next().ok_or("Expected escape character at end of string")?;
        rest = &rest[at + 1 + letter.len_utf8()..];
        text.push(match letter {
            'n' => '\n',
            't' => '\t',
            'r' => '\r',
            'b' => '\u{8}',
            'f' => '\u{c}',
            '"' | '\\' | '/' => letter,
            'u' => {
                let unit = |text: &str| text.get(..4).and_then(|digits| u32::from_str_radix(digits, 16).ok());
                let mut code = unit(rest).ok_or("invalid \\uXXXX escape")?;
                rest = &rest[4..];
                let low = rest.strip_prefix("\\u").and_then(unit).filter(|low| (0xdc00..0xe000).contains(low));
                if let (0xd800..0xdc00, Some(low)) = (code, low) {
                    code = 0x1_0000 + ((code - 0xd800) << 10) + (low - 0xdc00);
                    rest = &rest[6..];
                }
                char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            _ => return Err("Invalid escape"),
        });
    }
    Ok(text + rest)
}
