//! Pads text to a width that comes from user input. `format!` is unsuitable because it panics for widths above 65,535.

/// Left-aligns text, padding it with spaces.
pub fn left(text: &str, width: usize) -> String {
    [text, &padding(text, width, " ")].concat()
}

/// Right-aligns text, padding it with spaces.
pub fn right(text: &str, width: usize) -> String {
    padding(text, width, " ") + text
}

/// Pads digits with leading zeros.
pub fn zeros(digits: &str, width: usize) -> String {
    padding(digits, width, "0") + digits
}

fn padding(text: &str, width: usize, fill: &str) -> String {
    fill.repeat(width.saturating_sub(text.chars().count()))
}
