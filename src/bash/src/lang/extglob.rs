//! Patterns with groups: `@(a|b)`, `*(…)`, `+(…)`, `?(…)`, `!(…)`. Serves file names and comparisons; invariant: a match that takes too
//! many steps is none.

use super::glob::{Step, step};

/// Places that are tried, at most.
const MAX_STEPS: u32 = 200_000;
/// Letters of a text that groups are tried on, at most.
const MAX_LETTERS: usize = 1000;

type Pattern = [(char, bool)];

/// Whether the pattern has such a group.
pub(super) fn has_group(pattern: &Pattern) -> bool {
    pattern.windows(2).any(begins_group)
}

fn begins_group(pattern: &Pattern) -> bool {
    matches!(pattern, [('?' | '*' | '+' | '@' | '!', false), ('(', false), ..])
}

/// Whether the text matches.
pub(super) fn matches(pattern: &Pattern, text: &[char]) -> bool {
    let mut steps = MAX_STEPS;
    text.len() <= MAX_LETTERS && fits(pattern, text, &mut steps)
}

/// The alternatives of the group that a pattern begins with, and what follows it.
fn group(pattern: &Pattern) -> Option<(Vec<&Pattern>, &Pattern)> {
    let (mut open, mut from, mut alternatives) = (0, 2, Vec::new());
    for (at, part) in pattern.iter().enumerate().skip(1) {
        match part {
            ('(', false) => open += 1,
            (')', false) => open -= 1,
            ('|', false) if open == 1 => {
                alternatives.push(&pattern[from..at]);
                from = at + 1;
            }
            _ => {}
        }
        if open == 0 {
            alternatives.push(&pattern[from..at]);
            return Some((alternatives, &pattern[at + 1..]));
        }
    }
    None
}

fn fits(mut pattern: &Pattern, mut text: &[char], steps: &mut u32) -> bool {
    loop {
        *steps = steps.saturating_sub(1);
        if *steps == 0 {
            return false;
        }
        if begins_group(pattern)
            && let Some((alternatives, rest)) = group(pattern)
        {
            return fits_group(pattern, &alternatives, rest, text, steps);
        }
        match (pattern.first(), text.first()) {
            (None, _) => return text.is_empty(),
            (Some(('*', false)), _) => {
                return (0..=text.len()).any(|from| fits(&pattern[1..], &text[from..], steps));
            }
            (Some(_), None) => return false,
            (Some(_), Some(letter)) => match step(pattern, *letter) {
                Step::Matched(length) => (pattern, text) = (&pattern[length..], &text[1..]),
                Step::Star | Step::No => return false,
            },
        }
    }
}

fn fits_group(pattern: &Pattern, alternatives: &[&Pattern], rest: &Pattern, text: &[char], steps: &mut u32) -> bool {
    let sign = pattern[0].0;
    if matches!(sign, '?' | '*') && fits(rest, text, steps) {
        return true;
    }
    // What follows one match: for a group that may repeat it stands there again.
    let again: Vec<(char, bool)> = std::iter::once(('*', false)).chain(pattern[1..].iter().copied()).collect();
    (0..=text.len()).any(|end| {
        let found = alternatives.iter().any(|alternative| fits(alternative, &text[..end], steps));
        match sign {
            '!' => !found && fits(rest, &text[end..], steps),
            '*' | '+' => found && (fits(rest, &text[end..], steps) || (end > 0 && fits(&again, &text[end..], steps))),
            _ => found && fits(rest, &text[end..], steps),
        }
    })
}
