//! Brace expansion: `{1..5}` and `{a,b}`. The result is bounded in size. Quoted text and other expansions are left intact.

use super::{Word, ast::Part};
use crate::messages::msg;
use ottla_command::pad;

/// The maximum number of words that one expansion produces.
const MAX_WORDS: usize = 100_000;
/// The maximum total length, in [`Unit`]s, of the intermediate and final words of one expansion.
const MAX_UNITS: usize = 4_000_000;
/// The maximum number of opening braces examined in a word.
const MAX_BRACES: usize = 100;

/// An unquoted character, or a part that is opaque to brace expansion.
#[derive(Clone, Copy, Debug)]
enum Unit<'w> {
    Char(char),
    Opaque(&'w Part),
}

/// The items of one brace expression.
type Items<'w> = Box<dyn Iterator<Item = Vec<Unit<'w>>> + 'w>;

/// Expands the braces in a word. Returns it unchanged if the result would be too large.
pub fn expand_braces(word: &Word) -> Vec<Word> {
    has_brace(word).then(|| try_expand(word)).flatten().unwrap_or_else(|| vec![word.clone()])
}

/// The error message if the expansion would be too large.
pub(crate) fn too_many_words(word: &Word) -> Option<String> {
    let message = || msg!(unsupported_braces, limit = MAX_WORDS);
    (has_brace(word) && try_expand(word).is_none()).then(message)
}

fn has_brace(word: &Word) -> bool {
    word.parts.iter().any(|part| matches!(part, Part::Literal { text, quoted: false } if text.contains('{')))
}

fn try_expand(word: &Word) -> Option<Vec<Word>> {
    let (mut done, mut pending, mut budget) = (Vec::new(), vec![units(word)], MAX_UNITS);
    while let Some(word) = pending.pop() {
        let Some((open, close, items)) = first_braces(&word) else {
            done.push(word);
            continue;
        };
        let before = pending.len();
        if items.size_hint().0 > MAX_WORDS - done.len() - before {
            return None;
        }
        for item in items {
            let expansion = [&word[..open], &item, &word[close + 1..]].concat();
            budget = budget.checked_sub(expansion.len())?;
            pending.push(expansion);
        }
        pending[before..].reverse();
    }
    Some(done.into_iter().map(join_units).collect())
}

fn units(word: &Word) -> Vec<Unit<'_>> {
    let units = word.parts.iter().flat_map(|part| match part {
        Part::Literal { text, quoted: false } => text.chars().map(Unit::Char).collect(),
        other => vec![Unit::Opaque(other)],
    });
    units.collect()
}

fn join_units(units: Vec<Unit>) -> Word {
    let mut parts: Vec<Part> = Vec::with_capacity(1);
    for unit in units {
        match (unit, parts.last_mut()) {
            (Unit::Char(c), Some(Part::Literal { text, quoted: false })) => text.push(c),
            (Unit::Char(c), _) => parts.push(Part::Literal { text: c.to_string(), quoted: false }),
            (Unit::Opaque(part), _) => parts.push(part.clone()),
        }
    }
    Word { parts }
}

/// The first valid brace expression: its start, its end, and its items with an exact size hint.
fn first_braces<'w>(word: &[Unit<'w>]) -> Option<(usize, usize, Items<'w>)> {
    let opens = word.iter().enumerate().filter(|(_, unit)| matches!(unit, Unit::Char('{')));
    opens.take(MAX_BRACES).find_map(|(open, _)| {
        let close = matching_brace(word, open)?;
        let inner = &word[open + 1..close];
        Some((open, close, range(inner).or_else(|| alternatives(inner))?))
    })
}

fn matching_brace(word: &[Unit], open: usize) -> Option<usize> {
    let mut depth = 0;
    for (at, unit) in word.iter().enumerate().skip(open) {
        match unit {
            Unit::Char('{') => depth += 1,
            Unit::Char('}') => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(at);
        }
    }
    None
}

/// Parses a sequence expression such as `1..5`, `a..e` or `01..10..3`.
fn range<'w>(inner: &[Unit<'w>]) -> Option<Items<'w>> {
    let as_char = |unit: &Unit| match unit {
        Unit::Char(c) => Some(*c),
        Unit::Opaque(_) => None,
    };
    let inner: String = inner.iter().map(as_char).collect::<Option<_>>()?;
    let mut parts = inner.split("..");
    let (first, last, step) = (parts.next()?, parts.next()?, parts.next());
    let step = step.map_or(Some(1), |step| step.parse::<i64>().ok())?.unsigned_abs().max(1);
    if parts.next().is_some() {
        return None;
    }
    let letter = |text: &str| text.parse::<char>().ok().filter(char::is_ascii_alphabetic);
    let (from, to, width) = match (first.parse::<i64>(), last.parse::<i64>()) {
        (Ok(from), Ok(to)) => {
            let padded = |text: &str| text.trim_start_matches('-').starts_with('0') && text.len() > 1;
            let width = if padded(first) || padded(last) { first.len().max(last.len()) } else { 0 };
            (from, to, Some(width))
        }
        _ => (i64::from(u32::from(letter(first)?)), i64::from(u32::from(letter(last)?)), None),
    };
    let count = from.abs_diff(to) / step;
    let at = move |n: u64| {
        if from <= to { from.wrapping_add_unsigned(n * step) } else { from.wrapping_sub_unsigned(n * step) }
    };
    let format_item = move |n: i64| match width {
        Some(width) if n < 0 => format!("-{}", pad::zeros(&n.unsigned_abs().to_string(), width.saturating_sub(1))),
        Some(width) => pad::zeros(&n.to_string(), width),
        None => u32::try_from(n).ok().and_then(char::from_u32).map(String::from).unwrap_or_default(),
    };
    Some(Box::new((0..=count).map(move |n| format_item(at(n)).chars().map(Unit::Char).collect())))
}

fn alternatives<'w>(inner: &[Unit<'w>]) -> Option<Items<'w>> {
    let mut items = vec![Vec::new()];
    let mut depth = 0;
    for unit in inner {
        match unit {
            Unit::Char(',') if depth == 0 => items.push(Vec::new()),
            other => {
                depth += i32::from(matches!(other, Unit::Char('{'))) - i32::from(matches!(other, Unit::Char('}')));
                items.last_mut()?.push(*other);
            }
        }
    }
    (items.len() > 1).then(|| Box::new(items.into_iter()) as Items<'w>)
}
