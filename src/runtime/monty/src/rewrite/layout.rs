//! CPython's errors for wrong indentation and stray characters, which pasted code often has. The parser's own messages do not
//! name invisible characters, and it measures tabs differently.

use super::parse::Lines;
use crate::rejection::Rejection;
use ruff_python_ast::token::TokenKind;
use ruff_python_parser::{Mode, ParseError, lexer::lex};
use ruff_text_size::{TextRange, TextSize};
use std::cmp::Ordering;

const TAB_WIDTH: usize = 8;
pub(crate) const TAB_ERROR: &str = "inconsistent use of tabs and spaces in indentation";

/// The width of an indentation in columns and in characters. Two lines must compare the same way in both.
type Width = (usize, usize);

struct Checker<'a> {
    source: &'a str,
    lines: &'a Lines,
    /// The indentation of each open block.
    blocks: Vec<Width>,
    /// The first token of the current or last logical line.
    first: TextRange,
    /// Whether the last token, not counting line ends, is a colon.
    follows_colon: bool,
}

/// The error to report for a file that the parser has rejected.
pub(super) fn explain(source: &str, lines: &Lines, error: &ParseError) -> Rejection {
    let (text, start) = (error.error.to_string(), error.location.start());
    // The parser may report a missing block on the line of its header.
    if let Err(found) = check(source, lines)
        && (found.line() <= lines.line(start) || text.starts_with("Expected an indented block"))
    {
        return found;
    }
    let message = match text.as_str() {
        "Expected `except` or `finally` after `try` block" => "expected 'except' or 'finally' block".to_owned(),
        "Expected a statement" => "invalid syntax".to_owned(),
        "missing closing quote in string literal" | "f-string: unterminated string" => {
            let literal = source[error.location].trim_start_matches(char::is_alphabetic);
            if literal.starts_with("\"\"\"") || literal.starts_with("'''") {
                format!("unterminated triple-quoted string literal (detected at line {})", source.lines().count())
            } else {
                format!("unterminated string literal (detected at line {})", lines.line(start))
            }
        }
        _ => text,
    };
    error_at(source, lines, start.min(TextSize::of(source.trim_end())), message)
}

fn error_at(source: &str, lines: &Lines, offset: TextSize, message: String) -> Rejection {
    Rejection::Syntax { line: lines.line(offset), column: lines.column(source, offset), message }
}

/// Finds the first wrong indentation or stray character. The parser accepts some of them.
pub(super) fn check(source: &str, lines: &Lines) -> Result<(), Rejection> {
    let mut checker = Checker { source, lines, blocks: Vec::new(), first: TextRange::default(), follows_colon: false };
    let (mut lexer, mut is_line_start) = (lex(source, Mode::Module), true);
    loop {
        let (kind, range) = (lexer.next_token(), lexer.current_range());
        match kind {
            TokenKind::Comment | TokenKind::NonLogicalNewline | TokenKind::Indent | TokenKind::Dedent => {}
            TokenKind::Newline => is_line_start = true,
            TokenKind::EndOfFile if checker.follows_colon && is_line_start => {
                return checker.missing_block(source.lines().count() as u32, None);
            }
            TokenKind::EndOfFile => return Ok(()),
            _ => {
                let indentation = if is_line_start { checker.start_line(range) } else { Ok(()) };
                if matches!(kind, TokenKind::Unknown | TokenKind::Name) {
                    // A non-breaking space also makes the indentation wrong, but is the better explanation.
                    checker.characters(kind, range)?;
                }
                indentation?;
                if kind == TokenKind::Unknown {
                    return Ok(());
                }
                (is_line_start, checker.follows_colon) = (false, kind == TokenKind::Colon);
            }
        }
    }
}

impl Checker<'_> {
    fn start_line(&mut self, token: TextRange) -> Result<(), Rejection> {
        let (line, start) = (self.lines.line(token.start()), self.lines.start(token.start()));
        let text = self.source[start..].lines().next().unwrap_or_default();
        let error = |message: &str, column| Err(Rejection::Syntax { line, column, message: message.to_owned() });
        let (width, depth) = (width(text), self.blocks.len());
        self.blocks.retain(|block| block.0 <= width.0);
        let block = self.blocks.last().copied().unwrap_or_default();
        match width.0.cmp(&block.0) {
            Ordering::Greater if self.blocks.len() < depth => {
                return error("unindent does not match any outer indentation level", Some(text.chars().count()));
            }
            order if order != width.1.cmp(&block.1) => return error(TAB_ERROR, None),
            Ordering::Greater if self.follows_colon => self.blocks.push(width),
            Ordering::Greater => return error("unexpected indent", None),
            _ if self.follows_colon => self.missing_block(line, (self.blocks.len() == depth).then_some(width.1))?,
            _ => {}
        }
        self.first = token;
        Ok(())
    }

    fn missing_block(&self, line: u32, column: Option<usize>) -> Result<(), Rejection> {
        let header = match &self.source[self.first] {
            "def" => "function definition".to_owned(),
            "class" => "class definition".to_owned(),
            word @ ("if" | "elif" | "else" | "for" | "while" | "with" | "try" | "except" | "finally" | "match"
            | "case") => format!("'{word}' statement"),
            _ => return Ok(()),
        };
        let message =
            format!("expected an indented block after {header} on line {}", self.lines.line(self.first.start()));
        Err(Rejection::Syntax { line, column, message })
    }

    fn characters(&self, kind: TokenKind, token: TextRange) -> Result<(), Rejection> {
        let text = &self.source[token];
        let found = match kind {
            // Newer versions of Unicode allow the zero-width joiners in names.
            TokenKind::Name => text.char_indices().find(|(_, c)| matches!(c, '\u{200c}' | '\u{200d}')),
            _ => text.char_indices().next(),
        };
        let Some((index, c)) = found else { return Ok(()) };
        let mut offset = token.start() + TextSize::of(&text[..index]);
        let message = if text == "\\" {
            offset = token.end();
            "unexpected character after line continuation character".to_owned()
        } else if c.is_ascii_graphic()
            || c.is_ascii_whitespace()
            || (kind != TokenKind::Name && text.len() > c.len_utf8())
        {
            return Ok(());
        } else if c.escape_debug().len() > 1 {
            format!("invalid non-printable character U+{:04X}", u32::from(c))
        } else {
            format!("invalid character '{c}' (U+{:04X})", u32::from(c))
        };
        Err(error_at(self.source, self.lines, offset, message))
    }
}

fn width(line: &str) -> Width {
    let (mut columns, mut characters) = (0, 0);
    for c in line.chars() {
        (columns, characters) = match c {
            ' ' => (columns + 1, characters + 1),
            '\t' => ((columns / TAB_WIDTH + 1) * TAB_WIDTH, characters + 1),
            '\x0c' => (0, 0),
            _ => break,
        };
    }
    (columns, characters)
}
