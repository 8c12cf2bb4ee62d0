//! Formats a command as in bash's termination messages: original quoting, single spaces, and redirections last.

use super::lexer::{Token, TokenKind};

const REDIRECTIONS: &[&str] = &["<<<", "&>>", "<<", ">>", "<>", ">&", "<&", "&>", ">|", "<", ">"];

/// Formats the command made up of `tokens`.
pub(super) fn command_text(text: &str, tokens: &[Token]) -> String {
    let (mut words, mut redirections): (Vec<String>, Vec<String>) = (Vec::new(), Vec::new());
    // Whether we are inside `NAME=(…)`, and whether the next word is its first element.
    let (mut in_list, mut joins) = (false, false);
    let mut rest = tokens.iter().peekable();
    while let Some(token) = rest.next() {
        let mut piece = text[token.start..token.end].to_owned();
        let is_list =
            matches!(token.kind, TokenKind::Operator("(")) && words.last().is_some_and(|word| word.ends_with('='));
        let ends_list = in_list && matches!(token.kind, TokenKind::Operator(")"));
        if let Some(last) = words.last_mut().filter(|_| is_list || ends_list || joins) {
            last.push_str(&piece);
            (in_list, joins) = (is_list || (in_list && !ends_list), is_list);
            continue;
        }
        let operator = match &token.kind {
            TokenKind::NewLine | TokenKind::HereDocument(_) => continue,
            TokenKind::Word(_) | TokenKind::Arithmetic(_) => None,
            TokenKind::Operator(operator) => Some(*operator),
            TokenKind::Descriptor(_) => {
                let next = rest.next().map_or("", |next| &text[next.start..next.end]);
                piece.push_str(next);
                REDIRECTIONS.iter().copied().find(|operator| *operator == next)
            }
        };
        match operator.filter(|operator| REDIRECTIONS.contains(operator)) {
            None => words.push(piece),
            // The span of a `<<` token covers the delimiter word, not the operator.
            Some("<<") => redirections.push(format!("<<{piece}")),
            Some(operator) => {
                let blank = if operator.ends_with('&') { "" } else { " " };
                let piece = match piece.as_str() {
                    ">&" => "1>&",
                    "<&" => "0<&",
                    piece => piece,
                };
                let target = rest.next().map_or("", |target| &text[target.start..target.end]);
                redirections.push(format!("{piece}{blank}{target}"));
            }
        }
    }
    words.extend(redirections);
    words.join(" ")
}

/// Quotes text as `$'…'`, escaping control characters.
pub fn escaped(text: &str) -> String {
    let mut out = "$'".to_owned();
    for c in text.chars() {
        match c {
            '\u{7}' => out.push_str("\\a"),
            '\u{8}' => out.push_str("\\b"),
            '\u{1b}' => out.push_str("\\E"),
            '\u{c}' => out.push_str("\\f"),
            '\n' => out.push_str("\\n"),
            '\r' => out.push_str("\\r"),
            '\t' => out.push_str("\\t"),
            '\u{b}' => out.push_str("\\v"),
            '\'' | '\\' => out.extend(['\\', c]),
            c if c.is_control() => out.push_str(&format!("\\{:03o}", u32::from(c))),
            c => out.push(c),
        }
    }
    out + "'"
}
