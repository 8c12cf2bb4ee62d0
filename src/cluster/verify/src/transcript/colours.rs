//! Strips ANSI escape sequences (colours, window titles, bracketed paste) from transcripts, and preserves all visible text.

use std::borrow::Cow;

/// Returns the text without escape sequences.
pub fn without_colours(text: &str) -> Cow<'_, str> {
    if !text.contains('\u{1b}') {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('\u{1b}') {
        out.push_str(before);
        rest = &after[escape_length(after).unwrap_or(0)..];
    }
    Cow::Owned(out + rest)
}

/// Returns the length of an escape sequence after its ESC byte, or `None` if the sequence is unknown or unterminated.
fn escape_length(after: &str) -> Option<usize> {
    let kind = after.chars().next()?;
    match kind {
        '[' => after[1..].find(|c| ('@'..='~').contains(&c)).map(|end| end + 2),
        // A title sequence extends to BEL or to the end of the line.
        ']' => after.find(['\u{7}', '\n']).map(|end| end + usize::from(after.as_bytes()[end] == 7)),
        '(' | ')' => after.char_indices().nth(2).map(|(end, _)| end).or(Some(after.len())),
        '=' | '>' => Some(1),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_escape_sequences() {
        for (coloured, plain) in [
            ("| \u{1b}[01;31morders\u{1b}[m\u{1b}[K-1", "| orders-1"),
            ("\u{1b}]0;you@laptop\u{7}$ ls\u{1b}(B", "$ ls"),
            ("\u{1b}[?2004h$ date", "$ date"),
            ("a\u{1b}", "a"),
            ("no colour", "no colour"),
        ] {
            assert_eq!(without_colours(coloured), plain);
        }
    }
}
