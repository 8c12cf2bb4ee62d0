//! JSON strings, numbers and literals.

use super::{Parser, Problem, Scalar, SyntaxError, VALUES};

/// Jackson's limit on the digits of a number since 2.15.
const MAX_NUMBER_DIGITS: usize = 1000;
/// An error quotes at most this many characters of a token.
const MAX_QUOTED_TOKEN: usize = 256;

/// Approximates Java's `Character.isJavaIdentifierStart`.
fn starts_identifier(c: char) -> bool {
    c.is_alphabetic() || "$_¢£¤¥€".contains(c)
}

/// Approximates `Character.isJavaIdentifierPart`, which includes invisible characters.
fn continues_identifier(c: char) -> bool {
    let is_ignorable =
        matches!(c, '\0'..='\x08' | '\x0e'..='\x1b' | '\x7f'..='\u{9f}' | '\u{200b}'..='\u{200f}' | '\u{feff}');
    starts_identifier(c) || c.is_numeric() || is_ignorable
}

impl Parser {
    /// Reads a value that starts with `first` and is not a container.
    pub(super) fn scalar(&mut self, first: char) -> Result<Scalar, SyntaxError> {
        let in_array = self.open.last().is_some_and(|open| open.is_array);
        match first {
            '"' if self.is_utf8 => self.string("string value", " in VALUE_STRING").map(Scalar::String),
            '"' => self.string("string value", ": was expecting closing quote for a string value").map(Scalar::String),
            '-' | '+' | '0'..='9' => self.number(first),
            ']' if in_array && self.is_utf8 => Err(self.unexpected(first, ": expected a value")),
            '}' if in_array || self.is_utf8 => Err(self.unexpected(first, ": expected a value")),
            _ if starts_identifier(first) => self.literal(self.next - 1),
            _ => Err(self.unexpected(first, &format!(": expected a valid value {VALUES}"))),
        }
    }

    /// Reads the rest of a string. `what` and `at_end` are parts of error messages.
    pub(super) fn string(&mut self, what: &str, at_end: &'static str) -> Result<String, SyntaxError> {
        let mut units = Vec::new();
        loop {
            match self.take().ok_or_else(|| self.end_of_input(at_end))? {
                '"' => return Ok(String::from_utf16_lossy(&units)),
                '\\' => units.push(self.escape()?),
                c @ '\0'..' ' => {
                    let reason = format!("has to be escaped using backslash to be included in {what}");
                    let message = format!("Illegal unquoted character ({}): {reason}", self.describe(c));
                    return Err(self.error(Problem::Character(message)));
                }
                c @ '\u{80}'.. if self.is_utf8 => units.extend_from_slice(self.decode(c)?.encode_utf16(&mut [0; 2])),
                _ => units.push(self.units[self.next - 1]),
            }
        }
    }

    fn escape(&mut self) -> Result<u16, SyntaxError> {
        let at_end = " in character escape sequence";
        let c = self.take().ok_or_else(|| self.end_of_input(at_end))?;
        if let Some(index) = "\"\\/bfnrt".find(c) {
            return Ok(u16::from(b"\"\\/\x08\x0c\n\r\t"[index]));
        }
        if c != 'u' {
            return Err(self.error(Problem::Character(format!("Unrecognized character escape {}", self.describe(c)))));
        }
        (0..4).try_fold(0, |unit, _| {
            let c = self.take().ok_or_else(|| self.end_of_input(at_end))?;
            let invalid = || self.unexpected(c, ": expected a hex-digit for character escape sequence");
            Ok(unit * 16 + c.to_digit(16).ok_or_else(invalid)? as u16)
        })
    }

    fn text_since(&self, start: usize) -> String {
        String::from_utf16_lossy(&self.units[start..self.next])
    }

    /// Reads the rest of the word at `start`, which must be `true`, `false` or `null`.
    fn literal(&mut self, start: usize) -> Result<Scalar, SyntaxError> {
        let mut word = self.text_since(start);
        while self.next - start < MAX_QUOTED_TOKEN {
            let end = self.next;
            let Some(first) = self.take() else { break };
            let c = self.decode(first)?;
            // Jackson ends a complete literal at any character below '0'.
            if !continues_identifier(c) || c < '0' && ["true", "false", "null"].contains(&word.as_str()) {
                self.next = end;
                break;
            }
            word.push(c);
        }
        let problem = match word.as_str() {
            "true" | "false" => return Ok(Scalar::Boolean(word == "true")),
            "null" => return Ok(Scalar::Null),
            "NaN" | "Infinity" | "-Infinity" | "+Infinity" | "-INF" | "+INF" => Problem::NonStandardToken(word),
            _ => {
                let length = self.next - start;
                let ellipsis = if length >= MAX_QUOTED_TOKEN { "..." } else { "" };
                Problem::Token(format!("Unrecognized token '{word}{ellipsis}': was expecting {VALUES}"), length)
            }
        };
        Err(self.error(problem))
    }

    fn digits(&mut self) -> usize {
        let start = self.next;
        while self.peek().is_some_and(|c| c.is_ascii_digit()) {
            self.next += 1;
        }
        self.next - start
    }

    fn number(&mut self, first: char) -> Result<Scalar, SyntaxError> {
        let start = self.next - 1;
        if !first.is_ascii_digit() && (first == '+' || !self.peek().is_some_and(|c| c.is_ascii_digit())) {
            return self.bad_sign(first);
        }
        self.next = start + usize::from(first == '-');
        let (is_zero, integer_start) = (self.peek() == Some('0'), self.next);
        let mut digits = self.digits();
        if is_zero && digits > 1 && !self.allows_leading_zeros {
            self.next = integer_start + 1;
            return Err(self.error(Problem::Other("Invalid numeric value: Leading zeroes not allowed".to_owned())));
        }
        // Jackson's fast path, which does not handle a leading zero, reports the position after the integer part.
        let fast_path = (!is_zero && !self.is_utf8).then(|| self.position(self.next + 1));
        if self.peek() == Some('.') {
            self.next += 1;
            digits += self.required_digits("Decimal point", fast_path)?;
        }
        if matches!(self.peek(), Some('e' | 'E')) {
            self.next += 1;
            self.next += usize::from(matches!(self.peek(), Some('+' | '-')));
            if self.peek().is_none() {
                let reason = if self.is_utf8 { " in null" } else { "expected a digit for number exponent" };
                return Err(self.end_of_input(reason));
            }
            digits += self.required_digits("Exponent indicator", fast_path)?;
        }
        let text = self.text_since(start);
        if self.open.is_empty()
            && let Some(c) = self.take().filter(|c| !" \t\r\n".contains(*c))
        {
            return Err(self.unexpected(c, ": Expected space separating root-level values"));
        }
        if digits > MAX_NUMBER_DIGITS {
            return Err(self.error(Problem::Limit("Number value length", digits, "NumberLength")));
        }
        Ok(Scalar::Number(text))
    }

    fn required_digits(&mut self, after: &str, fast_path: Option<super::Position>) -> Result<usize, SyntaxError> {
        let count = self.digits();
        if count > 0 {
            return Ok(count);
        }
        let found = self.take();
        let error =
            self.unexpected(found.unwrap_or('.'), &format!(" in numeric value: {after} not followed by a digit"));
        Err(SyntaxError { at: fast_path.filter(|_| found.is_some()).unwrap_or(error.at), ..error })
    }

    /// Returns the error for a plus sign, or for a minus sign that is not followed by a digit.
    fn bad_sign(&mut self, sign: char) -> Result<Scalar, SyntaxError> {
        let start = self.next - 1;
        let at_end = match sign {
            _ if self.is_utf8 => Problem::EndOfInput(" in null"),
            '+' => Problem::EndOfInput(" in a Number value"),
            _ => Problem::EndAfterMinus,
        };
        let mut found = self.take().ok_or_else(|| self.error(at_end))?;
        if found == 'I' {
            found = self.take().ok_or_else(|| self.end_of_input(" in a Number value"))?;
            if matches!(found, 'n' | 'N') {
                return self.literal(start);
            }
        }
        Err(self.error(Problem::Sign(sign, self.describe(found))))
    }
}
