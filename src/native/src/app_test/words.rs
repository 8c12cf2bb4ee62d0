//! Values as they appear in the report's sentences.

use super::output::RESULTS;
use crate::messages::msg;
use std::time::Duration;

const MAX_QUOTE_CHARS: usize = 200;
const MAX_RANGES: usize = 3;

/// Escapes the characters that would control a terminal, or that XML does not allow. Line breaks and tabs stay.
pub(super) fn without_controls(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match character {
            '\n' | '\t' => escaped.push(character),
            '\0'..='\x1f' | '\x7f'..='\u{9f}' | '\u{fffe}' | '\u{ffff}' => escaped.extend(character.escape_default()),
            _ => escaped.push(character),
        }
    }
    escaped
}

/// The start of a key, a value or a line of a log.
pub(super) fn printable(text: impl AsRef<[u8]>) -> String {
    let text = String::from_utf8_lossy(text.as_ref()).replace('\n', " ");
    match text.char_indices().nth(MAX_QUOTE_CHARS) {
        Some((end, _)) => without_controls(&text[..end]) + "…",
        None => without_controls(&text),
    }
}

/// Joins items as in "a, b and c".
pub(super) fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match items.split_last() {
        Some((last, first)) if !first.is_empty() => msg!(test_list, first = first.join(", "), last),
        _ => items.concat(),
    }
}

/// Formats offsets as in "offsets 4 to 6 and 9".
pub(super) fn offsets(offsets: impl IntoIterator<Item = i64>) -> String {
    let mut sorted: Vec<i64> = offsets.into_iter().collect();
    sorted.sort_unstable();
    sorted.dedup();
    let mut ranges = sorted.chunk_by(|a, b| a + 1 == *b);
    let mut parts = Vec::new();
    for range in ranges.by_ref().take(MAX_RANGES) {
        match range {
            [first, _, .., last] => parts.push(msg!(test_range, first, last)),
            _ => parts.extend(range.iter().map(i64::to_string)),
        }
    }
    let count = ranges.flatten().count();
    parts.extend((count > 0).then(|| msg!(test_more, count)));
    msg!(test_offsets, count = sorted.len(), list = list(parts))
}

/// A topic's name, or the words for the output of `--results`.
pub(super) fn output_name(topic: &str) -> &str {
    if topic == RESULTS { msg!(test_the_results) } else { topic }
}

pub(super) fn duration(duration: Duration) -> String {
    match duration.as_secs() {
        seconds @ ..120 => msg!(test_seconds, seconds),
        seconds => msg!(test_minutes, minutes = seconds / 60, seconds = seconds % 60),
    }
}
