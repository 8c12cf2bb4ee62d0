//! Glob matching: `*`, `?`, `[abc]`. It takes O(pattern × text) time; extended globs have a step limit instead.

use super::extglob;

/// Whether the pattern has an unquoted metacharacter.
pub fn has_glob(pattern: &[(char, bool)]) -> bool {
    pattern.iter().any(|(c, quoted)| !quoted && matches!(c, '*' | '?' | '[')) || extglob::has_group(pattern)
}

/// Whether `text` matches `pattern`. Each pattern character has a flag that is set if it was quoted.
pub fn matches_glob(pattern: &[(char, bool)], text: &str) -> bool {
    let text: Vec<char> = text.chars().collect();
    if extglob::has_group(pattern) {
        return extglob::matches(pattern, &text);
    }
    let (mut p, mut t) = (0, 0);
    let mut star: Option<(usize, usize)> = None;
    while t < text.len() {
        match step(&pattern[p.min(pattern.len())..], text[t]) {
            Step::Matched(length) => {
                p += length;
                t += 1;
            }
            Step::Star => {
                star = Some((p + 1, t));
                p += 1;
            }
            Step::NoMatch => match star {
                Some((after, from)) => {
                    star = Some((after, from + 1));
                    (p, t) = (after, from + 1);
                }
                None => return false,
            },
        }
    }
    pattern[p..].iter().all(|part| *part == ('*', false))
}

/// The result of matching a character against the start of a pattern.
pub(super) enum Step {
    /// A match, with the pattern length consumed.
    Matched(usize),
    /// The pattern starts with `*`.
    Star,
    /// No match.
    NoMatch,
}

pub(super) fn step(pattern: &[(char, bool)], c: char) -> Step {
    match pattern.first() {
        Some(('*', false)) => Step::Star,
        Some(('?', false)) => Step::Matched(1),
        Some(('[', false)) => match class(pattern, c) {
            Some((true, length)) => Step::Matched(length),
            Some((false, _)) => Step::NoMatch,
            None if c == '[' => Step::Matched(1),
            None => Step::NoMatch,
        },
        Some((p, _)) if *p == c => Step::Matched(1),
        _ => Step::NoMatch,
    }
}

/// Whether `c` is in a class such as `[:space:]`; `None` for an unknown class.
fn in_named_class(kind: &str, c: char) -> Option<bool> {
    Some(match kind {
        "alnum" => c.is_alphanumeric(),
        "alpha" => c.is_alphabetic(),
        "blank" => matches!(c, ' ' | '\t'),
        "cntrl" => c.is_control(),
        "digit" => c.is_ascii_digit(),
        "graph" => !c.is_whitespace() && !c.is_control(),
        "lower" => c.is_lowercase(),
        "print" => !c.is_control(),
        "punct" => c.is_ascii_punctuation(),
        "space" => c.is_whitespace(),
        "upper" => c.is_uppercase(),
        "word" => c.is_alphanumeric() || c == '_',
        "xdigit" => c.is_ascii_hexdigit(),
        _ => return None,
    })
}

/// The name and length of a leading `[:class:]`.
fn leading_class(pattern: &[(char, bool)]) -> Option<(String, usize)> {
    let [('[', _), (':', _), rest @ ..] = pattern else { return None };
    let name: String = rest.iter().map(|part| part.0).take_while(char::is_ascii_lowercase).collect();
    let closes = matches!(rest.get(name.len()..), Some([(':', _), (']', _), ..]));
    closes.then(|| (name.clone(), name.len() + 4))
}

/// Whether a leading `[…]` matches `c`, and its length; `None` if it is unclosed.
fn class(pattern: &[(char, bool)], c: char) -> Option<(bool, usize)> {
    let negated = matches!(pattern.get(1), Some(('!' | '^', false)));
    let first = 1 + usize::from(negated);
    let (mut at, mut found) = (first, false);
    loop {
        let (member, quoted) = *pattern.get(at)?;
        if member == ']' && !quoted && at > first {
            return Some((found != negated, at + 1));
        }
        if let Some((kind, length)) = leading_class(&pattern[at..]) {
            found |= in_named_class(&kind, c).unwrap_or(false);
            at += length;
            continue;
        }
        match (pattern.get(at + 1), pattern.get(at + 2)) {
            (Some(('-', false)), Some((last, last_quoted))) if *last != ']' || *last_quoted => {
                found |= (member..=*last).contains(&c);
                at += 3;
            }
            _ => {
                found |= member == c;
                at += 1;
            }
        }
    }
}

/// Returns the length in characters of any text that matches, or `None` if the length may vary.
pub fn fixed_length(pattern: &[(char, bool)]) -> Option<usize> {
    if extglob::has_group(pattern) {
        return None;
    }
    let (mut at, mut count) = (0, 0);
    while let Some(part) = pattern.get(at) {
        at += match part {
            ('*', false) => return None,
            ('[', false) => class(&pattern[at..], ' ').map_or(1, |(_, length)| length),
            _ => 1,
        };
        count += 1;
    }
    Some(count)
}
