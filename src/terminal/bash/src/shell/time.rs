//! The `time` keyword. It measures virtual time, and CPU time is always zero.

use super::state::Shell;
use ottla_world::{Context, Fd, Time};

/// The default `TIMEFORMAT`.
const FORMAT: &str = "\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS";
const POSIX_FORMAT: &str = "real %2R\nuser %2U\nsys %2S";

/// Formats milliseconds as seconds, or as minutes and seconds if `long`.
fn seconds(ms: u64, decimals: usize, long: bool) -> String {
    let minutes = if long { ms / 60_000 } else { 0 };
    let rest = ms - minutes * 60_000;
    let fraction = format!("{:03}", rest % 1000);
    let point = if decimals > 0 { "." } else { "" };
    let text = format!("{}{point}{}", rest / 1000, &fraction[..decimals.min(3)]);
    if long { format!("{minutes}m{text}s") } else { text }
}

/// Expands a time format. The error is the invalid format character.
fn format_time(format: &str, ms: u64) -> Result<String, char> {
    let mut text = String::new();
    let mut chars = format.chars().peekable();
    while let Some(c) = chars.next() {
        if c != '%' {
            text.push(c);
            continue;
        }
        let decimals = chars.next_if(char::is_ascii_digit).and_then(|digit| digit.to_digit(10)).unwrap_or(3);
        let long = chars.next_if_eq(&'l').is_some();
        match chars.next() {
            Some('R') => text += &seconds(ms, decimals as usize, long),
            Some('U' | 'S') => text += &seconds(0, decimals as usize, long),
            Some('P') => text += "0.00",
            Some('%') | None => text.push('%'),
            Some(other) => return Err(other),
        }
    }
    Ok(text)
}

impl Shell {
    pub(super) fn print_time(&self, cx: &mut Context<'_>, start: Time, posix: bool) {
        let custom = self.variables.get("TIMEFORMAT").filter(|_| !posix);
        let format = custom.unwrap_or(if posix { POSIX_FORMAT } else { FORMAT });
        match format_time(format, cx.now().millis_since(start)) {
            Ok(text) if text.is_empty() => {}
            Ok(text) => self.print(cx, Fd::Stderr, text + "\n"),
            Err(letter) => self.print_error(cx, format!("TIMEFORMAT: `{letter}': invalid format character")),
        }
    }
}
