//! Finds the end of `$(…)`, skipping any `)` in quotes, comments, here-documents and `case` patterns.

use super::SyntaxError;

/// A construct that is still open.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Open {
    Parenthesis,
    Case,
}

/// Keywords that are followed by a command.
const BEFORE_COMMANDS: &[&str] = &["then", "do", "else", "elif", "if", "while", "until", "!", "{", "time"];
/// The maximum nesting depth.
const MAX_DEPTH: u32 = 40;

struct Cursor<'a> {
    text: &'a str,
    at: usize,
    depth: u32,
    open: Vec<Open>,
    /// Whether the cursor is in command position.
    at_command: bool,
    /// Pending here-documents: the delimiter, and whether to strip leading tabs.
    documents: Vec<(String, bool)>,
}

/// The offset of the `)` that closes the substitution.
pub(super) fn commands_end(text: &str) -> Result<usize, SyntaxError> {
    commands_end_within(text, 0)
}

fn commands_end_within(text: &str, depth: u32) -> Result<usize, SyntaxError> {
    if depth > MAX_DEPTH {
        return Err(SyntaxError::TooDeep);
    }
    let open = vec![Open::Parenthesis];
    let mut cursor = Cursor { text, at: 0, depth, open, at_command: true, documents: Vec::new() };
    while let Some(c) = cursor.rest().chars().next() {
        if cursor.step(c)? {
            return Ok(cursor.at);
        }
    }
    Err(SyntaxError::Unclosed(')'))
}

impl<'a> Cursor<'a> {
    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// Advances past the next token, blank or comment. Returns true, without advancing, at the closing `)`.
    fn step(&mut self, c: char) -> Result<bool, SyntaxError> {
        match c {
            '(' if self.at_command && self.rest().starts_with("((") => self.skip_arithmetic()?,
            '(' => {
                self.open.push(Open::Parenthesis);
                (self.at, self.at_command) = (self.at + 1, true);
            }
            ')' => {
                if self.open.last() == Some(&Open::Parenthesis) {
                    self.open.pop();
                }
                if self.open.is_empty() {
                    return Ok(true);
                }
                (self.at, self.at_command) = (self.at + 1, true);
            }
            '\n' => {
                (self.at, self.at_command) = (self.at + 1, true);
                self.skip_documents();
            }
            ';' | '&' | '|' => (self.at, self.at_command) = (self.at + 1, true),
            ' ' | '\t' => self.at += 1,
            '<' if self.rest().starts_with("<<<") => self.at += 3,
            '<' if self.rest().starts_with("<<") => self.document()?,
            '<' | '>' => self.at += 1,
            '#' => self.at += self.rest().find('\n').unwrap_or(self.rest().len()),
            _ => self.word()?,
        }
        Ok(false)
    }

    /// Skips one word, including its quoted parts, and tracks `case` and `esac`.
    fn word(&mut self) -> Result<(), SyntaxError> {
        let start = self.at;
        while let Some(c) = self.rest().chars().next() {
            match c {
                ' ' | '\t' | '\n' | ';' | '&' | '|' | '(' | ')' | '<' | '>' => break,
                _ => self.skip_char_or_quote(c)?,
            }
        }
        let word = &self.text[start..self.at];
        let in_case = self.open.last() == Some(&Open::Case);
        match word {
            "case" if self.at_command => self.open.push(Open::Case),
            "esac" if self.at_command && in_case => drop(self.open.pop()),
            _ => {}
        }
        self.at_command = self.at_command && BEFORE_COMMANDS.contains(&word) || (in_case && word == "in");
        Ok(())
    }

    /// Skips one character, or the quoted text that it opens.
    fn skip_char_or_quote(&mut self, c: char) -> Result<(), SyntaxError> {
        self.at += c.len_utf8();
        let rest = self.rest();
        match c {
            '\\' => self.at += rest.chars().next().map_or(0, char::len_utf8),
            '\'' => self.at += rest.find('\'').ok_or(SyntaxError::Unclosed('\''))? + 1,
            '"' => self.skip_past('"')?,
            '`' => self.skip_past('`')?,
            '$' if rest.starts_with('\'') => {
                self.at += 1;
                self.skip_past('\'')?;
            }
            '$' => self.dollar()?,
            _ => {}
        }
        Ok(())
    }

    /// Skips the bracketed expansion after a `$`.
    fn dollar(&mut self) -> Result<(), SyntaxError> {
        if self.rest().starts_with("((") {
            return self.skip_arithmetic();
        }
        if self.rest().starts_with('(') {
            self.at += 1;
            self.at += commands_end_within(self.rest(), self.depth + 1)? + 1;
        } else if self.rest().starts_with('{') {
            self.at += 1;
            self.skip_past('}')?;
        }
        Ok(())
    }

    /// Skips past the closing delimiter.
    fn skip_past(&mut self, close: char) -> Result<(), SyntaxError> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(SyntaxError::TooDeep);
        }
        loop {
            let c = self.rest().chars().next().ok_or(SyntaxError::Unclosed(close))?;
            match c {
                c if c == close => break,
                // Single quotes are literal inside double quotes, and vice versa.
                '\'' | '`' if close != '}' => self.at += 1,
                '"' | '$' if close == '\'' => self.at += 1,
                _ => self.skip_char_or_quote(c)?,
            }
        }
        (self.at, self.depth) = (self.at + 1, self.depth - 1);
        Ok(())
    }

    /// Skips `((…))` by counting parentheses.
    fn skip_arithmetic(&mut self) -> Result<(), SyntaxError> {
        let mut open = 0;
        for (at, c) in self.rest().char_indices() {
            open += i32::from(c == '(') - i32::from(c == ')');
            if open == 0 {
                (self.at, self.at_command) = (self.at + at + 1, false);
                return Ok(());
            }
        }
        Err(SyntaxError::Unclosed(')'))
    }

    /// Skips `<<END` and records the pending here-document.
    fn document(&mut self) -> Result<(), SyntaxError> {
        self.at += 2;
        let tabs = self.rest().starts_with('-');
        self.at += usize::from(tabs);
        self.at += self.rest().len() - self.rest().trim_start_matches([' ', '\t']).len();
        let start = self.at;
        let at_command = self.at_command;
        self.word()?;
        self.at_command = at_command;
        let end = self.text[start..self.at].replace(['\'', '"', '\\'], "");
        self.documents.push((end, tabs));
        Ok(())
    }

    fn skip_documents(&mut self) {
        for (end, tabs) in std::mem::take(&mut self.documents) {
            while !self.rest().is_empty() {
                let line = self.rest().split('\n').next().unwrap_or_default();
                self.at += (line.len() + 1).min(self.rest().len());
                if (if tabs { line.trim_start_matches('\t') } else { line }) == end {
                    break;
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_matching_closing_parenthesis() {
        let cases = [
            "echo a",
            "echo ')' \")\" \\) $')\\'' `echo \")\"`",
            "case a in a) b;; (c) d;; esac; (e)",
            "echo $(echo \"$(echo ')')\") ${x:-)} $((1 + (2)))",
            "# it's )\necho a",
            "cat <<'E'\nit's ) \"\nE\n",
            "cat <<-E; b\n)\n\tE\n",
            "cat <<< a; ((1 << 2)); x=\"'\"",
            "for i in case; do echo case; done",
        ];
        for case in cases {
            assert_eq!(commands_end(&format!("{case})) rest")), Ok(case.len()), "{case}");
            assert!(commands_end(case).is_err(), "{case}");
        }
    }
}
