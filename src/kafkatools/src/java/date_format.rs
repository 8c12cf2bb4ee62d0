//! Java's `SimpleDateFormat` patterns, in UTC.

use super::throwable::throwable;
use ottla_client::JavaError;
use ottla_command::{calendar::DateTime, pad};

/// Formats a timestamp.
///
/// # Errors
/// `IllegalArgumentException` for an unknown pattern letter.
pub fn format_date(pattern: &str, wall_ms: i64) -> Result<String, JavaError> {
    let date = DateTime::from_millis(wall_ms);
    let mut out = String::new();
    let mut quoted = false;
    let mut chars = pattern.chars().peekable();
    while let Some(c) = chars.next() {
        if c == '\'' {
            match chars.next_if_eq(&'\'') {
                Some(quote) => out.push(quote),
                None => quoted = !quoted,
            }
            continue;
        }
        if quoted || !c.is_ascii_alphabetic() {
            out.push(c);
            continue;
        }
        let mut width = 1;
        while chars.next_if_eq(&c).is_some() {
            width += 1;
        }
        let hour_12 = (date.hour + 11) % 12 + 1;
        let number = match c {
            'y' if width == 2 => date.year.rem_euclid(100),
            'y' => date.year,
            'M' if width < 3 => i64::from(date.month),
            'd' => i64::from(date.day),
            'H' => i64::from(date.hour),
            'k' => i64::from((date.hour + 23) % 24 + 1),
            'h' => i64::from(hour_12),
            'K' => i64::from(date.hour % 12),
            'm' => i64::from(date.minute),
            's' => i64::from(date.second),
            'S' => i64::from(date.millisecond),
            'u' => i64::from((date.weekday + 6) % 7 + 1),
            other => {
                out.push_str(&text_field(date, other, width)?);
                continue;
            }
        };
        out.push_str(&pad::zeros(&number.to_string(), width));
    }
    Ok(out)
}

/// Formats a non-numeric field.
fn text_field(date: DateTime, letter: char, width: usize) -> Result<String, JavaError> {
    Ok(match letter {
        'M' => date.format("%b"),
        'E' => date.format("%a"),
        'a' => if date.hour < 12 { "AM" } else { "PM" }.to_owned(),
        'G' => "AD".to_owned(),
        'z' => "UTC".to_owned(),
        'Z' => "+0000".to_owned(),
        'X' if width < 4 => "Z".to_owned(),
        other => {
            let text = format!("Illegal pattern character '{other}'");
            return Err(throwable("java.lang.IllegalArgumentException", text));
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_java() {
        let ms = 1_767_279_605_007;
        let cases = [
            ("yyyy-MM-dd HH:mm:ss:SSS", "2026-01-01 15:00:05:007"),
            ("d MMM yy, h 'o''clock' a", "1 Jan 26, 3 o'clock PM"),
            ("EEE X", "Thu Z"),
        ];
        for (pattern, expected) in cases {
            assert_eq!(format_date(pattern, ms).unwrap(), expected);
        }
        assert_eq!(format_date("yyyy-b", ms).unwrap_err().text(), "Illegal pattern character 'b'");
    }
}
