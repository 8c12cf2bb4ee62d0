//! Text filled up to a width. Serves whoever prints columns as wide as somebody's input: `format!` panics beyond 65,535.

/// The text, then blanks.
pub fn left(text: &str, width: usize) -> String {
    [text, &filling(text, width, " ")].concat()
}

/// Blanks, then the text.
pub fn right(text: &str, width: usize) -> String {
    filling(text, width, " ") + text
}

/// Zeros, then the digits.
pub fn zeros(digits: &str, width: usize) -> String {
    filling(digits, width, "0") + digits
}

fn filling(text: &str, width: usize, with: &str) -> String {
    with.repeat(width.saturating_sub(text.chars().count()))
}
