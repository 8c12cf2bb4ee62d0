//! Parses ISO 8601 durations like `java.time.Duration.parse`, with millisecond precision. Used for the `by_duration:…` offset
//! reset strategy of consumers and share groups.

/// Parses `PnDTnHnMn.nS` into milliseconds. Returns `None` for invalid input.
pub fn parse_duration_ms(text: &str) -> Option<i64> {
    let (negative, text) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let rest = text.strip_prefix(['P', 'p'])?;
    let (days, time) = match rest.split_once(['T', 't']) {
        Some((_, "")) => return None,
        Some((days, time)) => (days, time),
        None => (rest, ""),
    };
    if days.is_empty() && time.is_empty() {
        return None;
    }
    let total = sum_components(days, &[('D', 86_400_000)])?
        .checked_add(sum_components(time, &[('H', 3_600_000), ('M', 60_000), ('S', 1000)])?)?;
    Some(if negative { -total } else { total })
}

/// Sums the components of `text`, which must appear in the order of `units`.
fn sum_components(mut text: &str, units: &[(char, i64)]) -> Option<i64> {
    let mut total: i64 = 0;
    for (unit, factor_ms) in units {
        let Some(end) = text.find(|c: char| c.is_ascii_alphabetic()) else { break };
        if !text[end..].starts_with(|c: char| c.eq_ignore_ascii_case(unit)) {
            continue;
        }
        let (number, rest) = text.split_at(end);
        total = total.checked_add(parse_component_ms(number, *factor_ms, *unit == 'S')?)?;
        text = &rest[1..];
    }
    text.is_empty().then_some(total)
}

fn parse_component_ms(number: &str, factor_ms: i64, may_have_fraction: bool) -> Option<i64> {
    let (integer, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    if !fraction.is_empty() && (!may_have_fraction || !fraction.bytes().all(|b| b.is_ascii_digit())) {
        return None;
    }
    let integer_ms = integer.parse::<i64>().ok()?.checked_mul(factor_ms)?;
    let digits: String = fraction.chars().chain("000".chars()).take(3).collect();
    let fraction_ms = digits.parse::<i64>().ok()?;
    integer_ms.checked_add(if integer.starts_with('-') { -fraction_ms } else { fraction_ms })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_valid_durations_and_rejects_invalid_ones() {
        let cases = [
            ("PT1H", Some(3_600_000)),
            ("P1D", Some(86_400_000)),
            ("P2DT3H4M", Some(183_840_000)),
            ("PT1.5S", Some(1500)),
            ("pt10m", Some(600_000)),
            ("-PT1S", Some(-1000)),
            ("PT", None),
            ("P", None),
            ("1h", None),
            ("PT1D", None),
            ("PT1M1H", None),
        ];
        for (text, expected) in cases {
            assert_eq!(parse_duration_ms(text), expected, "{text}");
        }
    }
}
