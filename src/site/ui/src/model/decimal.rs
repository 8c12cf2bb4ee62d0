//! Formats lengths and ratios for CSS and SVG.
//!
//! Formatting goes through integers, because the standard library's float formatting would add 1% to the download size.

use std::fmt;

/// A number displayed with two decimal places.
#[derive(Clone, Copy, Debug)]
pub struct Decimal(pub f64);

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hundredths = round(self.0 * 100.0);
        let (sign, size) = (if hundredths < 0 { "-" } else { "" }, hundredths.unsigned_abs());
        write!(f, "{sign}{}.{:02}", size / 100, size % 100)
    }
}

/// Rounds to the nearest integer.
pub fn round(number: f64) -> i64 {
    number.round() as i64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn output_matches_float_formatting() {
        for number in [0.0, 0.004, 0.25, 1.0, 99.999, 100.0, -0.5, -12.34, 1234.567, 33.333] {
            let expected = format!("{number:.2}");
            assert_eq!(Decimal(number).to_string(), expected, "{number}");
        }
        assert_eq!(round(-2.6), -3);
    }
}
