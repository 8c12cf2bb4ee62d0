//! `jq`'s date functions, on Unix timestamps and broken-down time arrays. All times are UTC.

use super::{json::Json, run::Stop};
use ottla_text::calendar::{DAYS, DateTime, MONTHS};

type Result<T> = std::result::Result<T, Stop>;

/// Implements `gmtime`: converts a Unix timestamp to a broken-down time.
///
/// # Errors
/// Fails if the input is not a number.
pub(super) fn broken_down(value: &Json) -> Result<Json> {
    let Json::Number(seconds) = value else { return Err("gmtime() requires numeric inputs".into()) };
    let integral = seconds.floor();
    let date = DateTime::from_millis((integral as i64).saturating_mul(1000));
    Ok(to_array(date, f64::from(date.second) + (seconds - integral)))
}

fn to_array(date: DateTime, second: f64) -> Json {
    let integral = [date.month - 1, date.day, date.hour, date.minute].map(f64::from);
    let rest = [second, f64::from(date.weekday), date.day_of_year() as f64 - 1.0];
    Json::Array([date.year as f64].into_iter().chain(integral).chain(rest).map(Json::Number).collect())
}

/// Implements `mktime`: converts a broken-down time to a Unix timestamp.
///
/// # Errors
/// Fails if the input is not a broken-down time.
pub(super) fn seconds(value: &Json) -> Result<i64> {
    let Json::Array(parts) = value else { return Err("mktime requires array inputs".into()) };
    let number = |at: usize| match parts.get(at) {
        Some(Json::Number(number)) => Ok(*number as i64),
        _ => Err(Stop::from("mktime requires parsed datetime inputs")),
    };
    let (year, month, day) = (number(0)?, number(1)?.saturating_add(1), number(2)?);
    Ok(DateTime::seconds_of([year, month, day, number(3)?, number(4)?, number(5)?]))
}

/// Implements `strftime`: formats a timestamp or a broken-down time.
///
/// # Errors
/// Fails if the input is not a date, the format is not a string, or a field width exceeds the limit.
pub(super) fn strftime(value: &Json, format: &Json, name: &str) -> Result<Json> {
    let seconds = match value {
        Json::Number(seconds) => seconds.floor() as i64,
        Json::Array(_) => seconds(value)?,
        _ => return Err(format!("{name}/1 requires parsed datetime inputs").into()),
    };
    let Json::Text(format) = format else { return Err(format!("{name}/1 requires a string format").into()) };
    Ok(Json::from(crate::utilities::format::format_date(seconds.saturating_mul(1000), format)?))
}

/// The fields that `strptime` has parsed so far.
#[derive(Default)]
struct Parts {
    /// Year, month, day, hour, minute, second.
    date: [i64; 6],
    is_pm: bool,
    seconds: Option<i64>,
}

/// Parses up to `max` digits and returns the remaining text.
fn number(text: &str, max: usize) -> Option<(i64, &str)> {
    let text = text.trim_start();
    let end = text.bytes().take(max).take_while(u8::is_ascii_digit).count();
    Some((text[..end].parse().ok()?, &text[end..]))
}

/// Parses a full or three-letter name. Returns its index and the remaining text.
fn name<'t>(text: &'t str, names: &[&str]) -> Option<(i64, &'t str)> {
    let is_match = |name: &str| text.get(..name.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(name));
    let at = names.iter().position(|name| is_match(&name[..3]))?;
    let length = if is_match(names[at]) { names[at].len() } else { 3 };
    Some((at as i64, &text[length..]))
}

impl Parts {
    fn strptime<'t>(&mut self, mut text: &'t str, format: &str) -> Option<&'t str> {
        let mut chars = format.chars();
        while let Some(c) = chars.next() {
            if c.is_whitespace() {
                text = text.trim_start();
                continue;
            }
            if c != '%' {
                text = text.strip_prefix(c)?;
                continue;
            }
            let letter = chars.next()?;
            let field = "YmdHMS".find(match letter {
                'e' => 'd',
                'I' | 'k' | 'l' => 'H',
                other => other,
            });
            text = match letter {
                _ if field.is_some() => {
                    let (number, rest) = number(text, if letter == 'Y' { 4 } else { 2 })?;
                    self.date[field?] = number;
                    rest
                }
                'y' => {
                    let (number, rest) = number(text, 2)?;
                    self.date[0] = number + if number < 69 { 2000 } else { 1900 };
                    rest
                }
                'b' | 'B' | 'h' => {
                    let (month, rest) = name(text, &MONTHS)?;
                    self.date[1] = month + 1;
                    rest
                }
                'a' | 'A' => name(text, &DAYS)?.1,
                'p' => {
                    self.is_pm = text.get(..2)?.eq_ignore_ascii_case("pm");
                    &text[2..]
                }
                's' => {
                    let (seconds, rest) = number(text, 18)?;
                    self.seconds = Some(seconds);
                    rest
                }
                'j' => number(text, 3)?.1,
                'F' => self.strptime(text, "%Y-%m-%d")?,
                'T' => self.strptime(text, "%H:%M:%S")?,
                'R' => self.strptime(text, "%H:%M")?,
                'D' => self.strptime(text, "%m/%d/%y")?,
                'Z' => text.trim_start_matches(|c: char| c.is_ascii_alphabetic()),
                'z' => {
                    let rest = text.trim_start().strip_prefix(['+', '-', 'Z'])?;
                    rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == ':')
                }
                'n' | 't' => text.trim_start(),
                '%' => text.strip_prefix('%')?,
                _ => return None,
            };
        }
        Some(text)
    }
}

/// Implements `strptime`: parses a string into a broken-down time.
///
/// # Errors
/// Fails if the input or the format is not a string, or if they do not match.
pub(super) fn strptime(value: &Json, format: &Json) -> Result<Json> {
    let (Json::Text(text), Json::Text(format)) = (value, format) else {
        return Err("strptime/1 requires string inputs and arguments".into());
    };
    let mut parts = Parts { date: [1900, 1, 1, 0, 0, 0], ..Parts::default() };
    if parts.strptime(text, format) != Some("") {
        return Err(format!("date \"{text}\" does not match format \"{format}\"").into());
    }
    if parts.is_pm {
        parts.date[3] = parts.date[3] % 12 + 12;
    }
    let seconds = parts.seconds.unwrap_or_else(|| DateTime::seconds_of(parts.date));
    let date = DateTime::from_millis(seconds.saturating_mul(1000));
    Ok(to_array(date, f64::from(date.second)))
}
