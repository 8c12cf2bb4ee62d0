//! Parses `${…}`. A bad substitution is a runtime error, not a syntax error.

use super::{
    SyntaxError, Word,
    ast::{Index, Parameter, ReplaceMode, VariableUse},
    scan::{Scanner, WordMode, is_variable_name},
};

pub(super) fn is_name_start(c: char) -> bool {
    c.is_ascii_alphabetic() || c == '_'
}

pub(super) fn is_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Parses an operand inside `${…}`, which may contain quotes and further expansions.
fn parse_operand(scanner: &Scanner<'_>, text: &str, quoted: bool) -> Result<Word, SyntaxError> {
    let mut scanner = scanner.nested(text)?;
    if quoted { scanner.alternative() } else { scanner.word_as(WordMode::Whole) }
}

/// A variable's name, its subscript, and the remaining text.
type Variable<'t> = (String, Option<Index>, &'t str);

/// Parses the variable name and optional subscript at the start of `text`.
fn variable<'t>(scanner: &Scanner<'_>, text: &'t str) -> Result<Option<Variable<'t>>, SyntaxError> {
    let length = match text.chars().next() {
        Some('?' | '$' | '!' | '#' | '@' | '*' | '-') => 1,
        Some('0'..='9') => text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()),
        Some(c) if is_name_start(c) => text.find(|c| !is_name(c)).unwrap_or(text.len()),
        _ => return Ok(None),
    };
    let (name, rest) = text.split_at(length);
    let Some(inner) = rest.strip_prefix('[').filter(|_| name.starts_with(is_name_start)) else {
        return Ok(Some((name.to_owned(), None, rest)));
    };
    let mut open = 1;
    let close = inner.find(|c| {
        open += i32::from(c == '[') - i32::from(c == ']');
        open == 0
    });
    let Some(close) = close else { return Ok(None) };
    let index = match &inner[..close] {
        "@" => Index::Each,
        "*" => Index::Joined,
        text => Index::At(scanner.expression(text)?),
    };
    Ok(Some((name.to_owned(), Some(index), &inner[close + 1..])))
}

/// Parses the text between `${` and `}`.
pub(super) fn braced(scanner: &Scanner<'_>, inner: &str, quoted: bool) -> Result<Parameter, SyntaxError> {
    for (sign, prefix_use) in [('#', VariableUse::Length), ('!', VariableUse::Named)] {
        if let Some(rest) = inner.strip_prefix(sign)
            && let Some((name, index, "")) = variable(scanner, rest)?
        {
            let keys = sign == '!' && matches!(index, Some(Index::Each | Index::Joined));
            let usage = if keys { VariableUse::Keys } else { prefix_use };
            return Ok(Parameter { name, index, usage });
        }
    }
    if let Some(name) = inner.strip_prefix('!').and_then(|rest| rest.strip_suffix(['*', '@']))
        && is_variable_name(name)
    {
        let index = Some(if inner.ends_with('*') { Index::Joined } else { Index::Each });
        return Ok(Parameter { name: name.to_owned(), index, usage: VariableUse::Names });
    }
    let bad = || VariableUse::Bad(format!("${{{inner}}}"));
    let Some((name, index, rest)) = variable(scanner, inner)? else {
        return Ok(Parameter { name: String::new(), index: None, usage: bad() });
    };
    let usage = usage(scanner, rest, quoted)?.unwrap_or_else(bad);
    Ok(Parameter { name, index, usage })
}

/// Parses the operator after the name; `None` if it is unknown.
fn usage(scanner: &Scanner<'_>, rest: &str, quoted: bool) -> Result<Option<VariableUse>, SyntaxError> {
    let mut chars = rest.chars();
    Ok(Some(match (chars.next(), chars.next()) {
        (None, _) => VariableUse::Value,
        (Some(':'), Some(sign @ ('-' | '+' | '=' | '?'))) => {
            VariableUse::Otherwise { sign, empty: true, text: parse_operand(scanner, &rest[2..], quoted)? }
        }
        (Some(sign @ ('-' | '+' | '=' | '?')), _) => {
            VariableUse::Otherwise { sign, empty: false, text: parse_operand(scanner, &rest[1..], quoted)? }
        }
        (Some(sign @ ('%' | '#')), second) => {
            let longest = second == Some(sign);
            let pattern = parse_operand(scanner, &rest[1 + usize::from(longest)..], false)?;
            VariableUse::Without { pattern, end: sign == '%', longest }
        }
        (Some('/'), second) => {
            let place = match second {
                Some('/') => ReplaceMode::Everywhere,
                Some('#') => ReplaceMode::Start,
                Some('%') => ReplaceMode::End,
                _ => ReplaceMode::First,
            };
            let (pattern, new) = split_replacement(&rest[1 + usize::from(place != ReplaceMode::First)..]);
            VariableUse::Replace {
                pattern: parse_operand(scanner, pattern, false)?,
                new: parse_operand(scanner, new, quoted)?,
                quoted,
                place,
            }
        }
        (Some(':'), Some(_)) => match rest[1..].split_once(':') {
            Some((from, length)) => VariableUse::Slice(scanner.expression(from)?, Some(scanner.expression(length)?)),
            None => VariableUse::Slice(scanner.expression(&rest[1..])?, None),
        },
        (Some(sign @ ('^' | ',' | '~')), second) => {
            let all = second == Some(sign);
            let which = &rest[1 + usize::from(all)..];
            let which = if which.is_empty() { None } else { Some(parse_operand(scanner, which, false)?) };
            VariableUse::Letters { sign, all, which }
        }
        (Some('@'), Some(letter @ ('Q' | 'U' | 'u' | 'L' | 'E' | 'A' | 'K' | 'a' | 'k'))) if rest.len() == 2 => {
            VariableUse::Form(letter)
        }
        _ => return Ok(None),
    }))
}

/// Splits `pattern/replacement` at the first slash that does not follow a backslash.
fn split_replacement(text: &str) -> (&str, &str) {
    let bytes = text.as_bytes();
    let slash = (0..bytes.len()).find(|at| bytes[*at] == b'/' && (*at == 0 || bytes[at - 1] != b'\\'));
    slash.map_or((text, ""), |at| (&text[..at], &text[at + 1..]))
}
