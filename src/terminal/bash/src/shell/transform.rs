//! The string operators of `${NAME…}`: trimming, replacement, case conversion and quoting. A match that would be too expensive
//! is an error.

use super::{
    parameter::{Field, MAX_TEXT},
    trace::quote_word,
};
use crate::{
    lang::{ReplaceMode, fixed_length, matches_glob, unescape},
    messages::msg,
};

/// An operator to apply to each value.
pub(super) enum Transform {
    Identity,
    Trim { pattern: Field, end: bool, longest: bool },
    Replace { pattern: Field, new: Field, place: ReplaceMode },
    ConvertCase { sign: char, all: bool, which: Option<Field> },
    AtOperator { letter: char, name: String, attributes: String },
}

/// The maximum size in bytes of a value to trim with a variable-length pattern. Replacement allows a tenth of this.
const MAX_MATCHED: usize = 10_000;
const TOO_LONG: &str = msg!(unsupported_long_pattern);

impl Transform {
    pub(super) fn apply(&self, value: &str) -> Result<String, String> {
        Ok(match self {
            Transform::Identity => value.to_owned(),
            Transform::Trim { pattern, end, longest } => trim_pattern(value, pattern, *end, *longest)?.to_owned(),
            Transform::Replace { pattern, new, place } => match place {
                ReplaceMode::First | ReplaceMode::Everywhere => {
                    replace_matches(value, pattern, new, *place == ReplaceMode::Everywhere)?
                }
                ReplaceMode::Start | ReplaceMode::End => {
                    let end = *place == ReplaceMode::End;
                    let rest = trim_pattern(value, pattern, end, true)?;
                    let (found, no_match) = match end {
                        true => (&value[rest.len()..], rest.len() == value.len()),
                        false => (&value[..value.len() - rest.len()], rest.len() == value.len()),
                    };
                    let new = expand_replacement(new, found);
                    match (no_match && !pattern.is_empty(), end) {
                        (true, _) => value.to_owned(),
                        (false, true) => format!("{rest}{new}"),
                        (false, false) => format!("{new}{rest}"),
                    }
                }
            },
            Transform::ConvertCase { sign, all, which } => convert_case(value, *sign, *all, which.as_deref()),
            Transform::AtOperator { letter, name, attributes } => apply_at_operator(value, *letter, name, attributes),
        })
    }
}

fn convert_case(value: &str, sign: char, all: bool, which: Option<&[(char, bool)]>) -> String {
    let mut out = String::new();
    for (at, c) in value.chars().enumerate() {
        let selected = (all || at == 0) && which.is_none_or(|which| matches_glob(which, &c.to_string()));
        let to_upper = sign == '^' || (sign == '~' && c.is_lowercase());
        match (selected, to_upper) {
            (false, _) => out.push(c),
            (true, true) => out.extend(c.to_uppercase()),
            (true, false) => out.extend(c.to_lowercase()),
        }
    }
    out
}

/// Applies a transformation such as `${NAME@Q}`.
fn apply_at_operator(value: &str, letter: char, name: &str, attributes: &str) -> String {
    let quoted = |text: &str| match quote_word(text) {
        text if text.starts_with(['\'', '$']) => text,
        text => format!("'{text}'"),
    };
    match letter {
        'U' => value.to_uppercase(),
        'L' => value.to_lowercase(),
        'u' => convert_case(value, '^', false, None),
        'E' => unescape(value),
        'a' => attributes.to_owned(),
        'A' if attributes.is_empty() => format!("{name}={}", quoted(value)),
        'A' => format!("declare -{attributes} {name}={}", quoted(value)),
        _ => quoted(value),
    }
}

fn trim_pattern<'t>(value: &'t str, pattern: &[(char, bool)], end: bool, longest: bool) -> Result<&'t str, String> {
    let rest = |at: usize| if end { &value[..at] } else { &value[at..] };
    let affix = |at: usize| if end { &value[at..] } else { &value[..at] };
    if let Some(length) = fixed_length(pattern) {
        // A fixed-length pattern can match at only one position.
        let at = match (length, end) {
            (0, _) => return Ok(value),
            (_, true) => value.char_indices().rev().nth(length - 1).map(|(at, _)| at),
            (_, false) => value.char_indices().nth(length - 1).map(|(at, c)| at + c.len_utf8()),
        };
        return Ok(at.filter(|at| matches_glob(pattern, affix(*at))).map_or(value, rest));
    }
    if value.len() > MAX_MATCHED {
        return Err(TOO_LONG.to_owned());
    }
    let mut boundaries: Vec<usize> = value.char_indices().map(|(at, _)| at).chain([value.len()]).collect();
    if end != longest {
        boundaries.reverse();
    }
    Ok(boundaries.into_iter().find(|at| matches_glob(pattern, affix(*at))).map_or(value, rest))
}

/// Replaces each unquoted `&` with the matched text.
fn expand_replacement(new: &[(char, bool)], found: &str) -> String {
    let mut text = String::new();
    for (c, quoted) in new {
        match (c, quoted) {
            ('&', false) => text.push_str(found),
            (c, _) => text.push(*c),
        }
    }
    text
}

/// The span of the leftmost longest match.
fn find(text: &str, pattern: &[(char, bool)], plain: Option<&str>) -> Option<(usize, usize)> {
    if let Some(plain) = plain {
        return text.find(plain).map(|at| (at, at + plain.len()));
    }
    let length = fixed_length(pattern);
    let mut starts = text.char_indices().map(|(at, _)| at);
    starts.find_map(|at| {
        let ends = text[at..].char_indices().map(|(end, c)| at + end + c.len_utf8());
        let ends: Vec<usize> = match length {
            Some(length) => ends.skip(length.saturating_sub(1)).take(1).collect(),
            None => ends.collect(),
        };
        ends.into_iter().rev().find(|end| matches_glob(pattern, &text[at..*end])).map(|end| (at, end))
    })
}

fn replace_matches(value: &str, pattern: &[(char, bool)], new: &[(char, bool)], all: bool) -> Result<String, String> {
    let is_plain = pattern.iter().all(|(c, quoted)| *quoted || !"*?[(".contains(*c));
    let plain: Option<String> = is_plain.then(|| pattern.iter().map(|part| part.0).collect());
    if pattern.is_empty() {
        return Ok(value.to_owned());
    }
    if fixed_length(pattern).is_none() && value.len() > MAX_MATCHED / 10 {
        return Err(TOO_LONG.to_owned());
    }
    let (mut out, mut rest) = (String::new(), value);
    while !rest.is_empty() {
        let Some((start, end)) = find(rest, pattern, plain.as_deref()) else { break };
        out.push_str(&rest[..start]);
        out.push_str(&expand_replacement(new, &rest[start..end]));
        rest = &rest[end..];
        if out.len() > MAX_TEXT {
            return Err("a word is too long".to_owned());
        }
        if !all {
            break;
        }
    }
    Ok(out + rest)
}

/// Implements `${NAME:from:length}`. Returns `None` if a negative length puts the end before the start.
pub(super) fn slice(value: &str, from: i64, length: Option<i64>) -> Option<String> {
    let count = value.chars().count() as i64;
    let start = if from < 0 { count.saturating_add(from) } else { from };
    if start < 0 || start > count {
        return Some(String::new());
    }
    let end = match length {
        None => count,
        Some(length) if length < 0 => count.saturating_add(length),
        Some(length) => start.saturating_add(length),
    };
    let char_count = usize::try_from(end.checked_sub(start)?).ok()?;
    Some(value.chars().skip(start as usize).take(char_count).collect())
}
