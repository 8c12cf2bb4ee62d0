//! Extended globs: `@(a|b)`, `*(…)`, `+(…)`, `?(…)`, `!(…)`. Backtracking has a step limit.

use super::glob::{Step, step};

/// The backtracking limit.
const MAX_STEPS: u32 = 200_000;
/// The longest text that can match, in characters.
const MAX_CHARS: usize = 1000;

type Pattern = [(char, bool)];

/// Whether the pattern contains an extended glob group, such as `@(a|b)`.
pub(super) fn has_group(pattern: &Pattern) -> bool {
    pattern.windows(2).any(begins_group)
}

fn begins_group(pattern: &Pattern) -> bool {
    matches!(pattern, [('?' | '*' | '+' | '@' | '!', false), ('(', false), ..])
}

/// Whether `text` matches `pattern`. Text longer than `MAX_CHARS` never matches.
pub(super) fn matches(pattern: &Pattern, text: &[char]) -> bool {
    let mut steps = MAX_STEPS;
    text.len() <= MAX_CHARS && match_from(pattern, text, &mut steps)
}

/// Splits a pattern that starts with a group into the group's alternatives and the rest of the pattern.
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

fn match_from(mut pattern: &Pattern, mut text: &[char], steps: &mut u32) -> bool {
    loop {
        *steps = steps.saturating_sub(1);
        if *steps == 0 {
            return false;
        }
        if begins_group(pattern)
            && let Some((alternatives, rest)) = group(pattern)
        {
            return match_group(pattern, &alternatives, rest, text, steps);
        }
        match (pattern.first(), text.first()) {
            (None, _) => return text.is_empty(),
            (Some(('*', false)), _) => {
                return (0..=text.len()).any(|from| match_from(&pattern[1..], &text[from..], steps));
            }
            (Some(_), None) => return false,
            (Some(_), Some(c)) => match step(pattern, *c) {
                Step::Matched(length) => (pattern, text) = (&pattern[length..], &text[1..]),
                Step::Star | Step::NoMatch => return false,
            },
        }
    }
}

fn match_group(pattern: &Pattern, alternatives: &[&Pattern], rest: &Pattern, text: &[char], steps: &mut u32) -> bool {
    let operator = pattern[0].0;
    if matches!(operator, '?' | '*') && match_from(rest, text, steps) {
        return true;
    }
    // After one match, a repeating group continues as `*(…)`.
    let repeated: Vec<(char, bool)> = std::iter::once(('*', false)).chain(pattern[1..].iter().copied()).collect();
    (0..=text.len()).any(|end| {
        let found = alternatives.iter().any(|alternative| match_from(alternative, &text[..end], steps));
        match operator {
            '!' => !found && match_from(rest, &text[end..], steps),
            '*' | '+' => {
                found
                    && (match_from(rest, &text[end..], steps)
                        || (end > 0 && match_from(&repeated, &text[end..], steps)))
            }
            _ => found && match_from(rest, &text[end..], steps),
        }
    })
}
