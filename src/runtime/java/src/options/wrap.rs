//! Finds line break opportunities like Java's `BreakIterator`, for both option parsers.

/// Splits text at each break opportunity. Pieces keep their trailing spaces, so they concatenate to the original.
pub fn pieces(text: &str) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut start = 0;
    let (mut before, mut last) = (' ', 'x');
    for (at, c) in text.char_indices() {
        if at > start && breaks(before, last, c) {
            pieces.push(&text[start..at]);
            start = at;
        }
        (before, last) = (last, c);
    }
    if start < text.len() {
        pieces.push(&text[start..]);
    }
    pieces
}

/// Whether a line may break before `next`.
fn breaks(before: char, last: char, next: char) -> bool {
    match last {
        ' ' => next != ' ',
        '\n' => true,
        '-' if next == '/' => true,
        '-' if next.is_ascii_digit() => before.is_alphanumeric(),
        '.' | ',' if next.is_ascii_digit() => !before.is_ascii_digit(),
        ',' if next == '-' => true,
        '-' | '.' | ',' | ':' | ';' | '!' | '?' | '%' | ')' => next.is_alphanumeric(),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::pieces;

    #[test]
    fn breaks_lines_like_java() {
        let cases = [
            "use |--|bootstrap-|server |now",
            "a |-1 |b-|2 |--|id/-|i: |z",
            "metadata.|version=5 |3.3-|IV3; |4.|x |a.|1 |e.|g. |f",
            "HOST1:|PORT1,|HOST2:|PORT2,... |a,|1 |1,2",
            "(For |input |string: |\"x\") |{0,1,|-1})",
            "/tmp/x/y.|z |a=b |[a,|b] |a@b.|c",
        ];
        for case in cases {
            assert_eq!(pieces(&case.replace('|', "")).join("|"), case);
        }
    }
}
