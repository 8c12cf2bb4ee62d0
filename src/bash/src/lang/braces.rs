//! Brace expansion: `{1..5}` and `{a,b}`. Serves the interpreter; invariant: the number of words stays bounded, and what is quoted or
//! expanded later stays in one piece.

use super::{Word, ast::Part};
use crate::messages::msg;
use ottla_command::pad;

/// Words that one brace expansion may give, at most, and the letters that are written on the way to them.
const MAX_WORDS: usize = 100_000;
const MAX_UNITS: usize = 4_000_000;
/// Braces in one word that are looked at, at most.
const MAX_BRACES: usize = 100;

/// A piece of a word: a character as it was typed, or something that no brace looks into.
#[derive(Clone, Copy, Debug)]
enum Unit<'w> {
    Sign(char),
    Whole(&'w Part),
}

/// What stands in a pair of braces, one after the other.
type Items<'w> = Box<dyn Iterator<Item = Vec<Unit<'w>>> + 'w>;

/// All words that a word stands for; itself, if they are too many.
pub fn expand_braces(word: &Word) -> Vec<Word> {
    has_brace(word).then(|| expanded(word)).flatten().unwrap_or_else(|| vec![word.clone()])
}

/// What is said of a word that stands for too many.
pub(crate) fn too_many_words(word: &Word) -> Option<String> {
    let refusal = || msg!(unsupported_braces, limit = MAX_WORDS);
    (has_brace(word) && expanded(word).is_none()).then(refusal)
}

fn has_brace(word: &Word) -> bool {
    word.parts.iter().any(|part| matches!(part, Part::Literal { text, quoted: false } if text.contains('{')))
}

fn expanded(word: &Word) -> Option<Vec<Word>> {
    let (mut done, mut waiting, mut room) = (Vec::new(), vec![units(word)], MAX_UNITS);
    while let Some(word) = waiting.pop() {
        let Some((open, close, items)) = first_braces(&word) else {
            done.push(word);
            continue;
        };
        let before = waiting.len();
        if items.size_hint().0 > MAX_WORDS - done.len() - before {
            return None;
        }
        for item in items {
            let one = [&word[..open], &item, &word[close + 1..]].concat();
            room = room.checked_sub(one.len())?;
            waiting.push(one);
        }
        waiting[before..].reverse();
    }
    Some(done.into_iter().map(joined).collect())
}

fn units(word: &Word) -> Vec<Unit<'_>> {
    let units = word.parts.iter().flat_map(|part| match part {
        Part::Literal { text, quoted: false } => text.chars().map(Unit::Sign).collect(),
        other => vec![Unit::Whole(other)],
    });
    units.collect()
}

fn joined(units: Vec<Unit>) -> Word {
    let mut parts: Vec<Part> = Vec::with_capacity(1);
    for unit in units {
        match (unit, parts.last_mut()) {
            (Unit::Sign(c), Some(Part::Literal { text, quoted: false })) => text.push(c),
            (Unit::Sign(c), _) => parts.push(Part::Literal { text: c.to_string(), quoted: false }),
            (Unit::Whole(part), _) => parts.push(part.clone()),
        }
    }
    Word { parts }
}

/// The first brace expression that is one: where it opens and closes, and its items, which know how many they are.
fn first_braces<'w>(word: &[Unit<'w>]) -> Option<(usize, usize, Items<'w>)> {
    let opens = word.iter().enumerate().filter(|(_, unit)| matches!(unit, Unit::Sign('{')));
    opens.take(MAX_BRACES).find_map(|(open, _)| {
        let close = matching(word, open)?;
        let inner = &word[open + 1..close];
        Some((open, close, range(inner).or_else(|| alternatives(inner))?))
    })
}

fn matching(word: &[Unit], open: usize) -> Option<usize> {
    let mut depth = 0;
    for (at, unit) in word.iter().enumerate().skip(open) {
        match unit {
            Unit::Sign('{') => depth += 1,
            Unit::Sign('}') => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(at);
        }
    }
    None
}

/// `1..5`, `a..e`, `01..10..3`
fn range<'w>(inner: &[Unit<'w>]) -> Option<Items<'w>> {
    let sign = |unit: &Unit| match unit {
        Unit::Sign(c) => Some(*c),
        Unit::Whole(_) => None,
    };
    let inner: String = inner.iter().map(sign).collect::<Option<_>>()?;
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
    let shown = move |n: i64| match width {
        Some(width) if n < 0 => format!("-{}", pad::zeros(&n.unsigned_abs().to_string(), width.saturating_sub(1))),
        Some(width) => pad::zeros(&n.to_string(), width),
        None => u32::try_from(n).ok().and_then(char::from_u32).map(String::from).unwrap_or_default(),
    };
    Some(Box::new((0..=count).map(move |n| shown(at(n)).chars().map(Unit::Sign).collect())))
}

fn alternatives<'w>(inner: &[Unit<'w>]) -> Option<Items<'w>> {
    let mut items = vec![Vec::new()];
    let mut depth = 0;
    for unit in inner {
        match unit {
            Unit::Sign(',') if depth == 0 => items.push(Vec::new()),
            other => {
                depth += i32::from(matches!(other, Unit::Sign('{'))) - i32::from(matches!(other, Unit::Sign('}')));
                items.last_mut()?.push(*other);
            }
        }
    }
    (items.len() > 1).then(|| Box::new(items.into_iter()) as Items<'w>)
}
