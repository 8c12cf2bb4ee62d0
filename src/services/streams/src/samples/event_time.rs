//! The equivalent of `EventTime.java`: a value starts with its event time, in seconds since midnight UTC.

use super::{SampleError, Settings};
use crate::{dsl::Consumed, processor::Serde};

const DAY_MS: i64 = 86_400_000;
const MAX_DIGITS: usize = 5;

/// Returns how to consume a topic: with event time, unless `time.source=record`.
pub(super) fn consumed(settings: Settings<'_>) -> Result<Consumed, SampleError> {
    let consumed = Consumed::with(Serde::String, Serde::String);
    if settings.choice("time.source", &["value", "record"])? == "record" {
        return Ok(consumed);
    }
    Ok(consumed.with_timestamp_extractor(|_, value, timestamp_ms| {
        let seconds = value.as_str().and_then(leading_seconds);
        seconds.map_or(timestamp_ms, |seconds| midnight(timestamp_ms).wrapping_add(seconds * 1000))
    }))
}

pub(super) fn midnight(timestamp_ms: i64) -> i64 {
    timestamp_ms - timestamp_ms % DAY_MS
}

fn leading_seconds(value: &str) -> Option<i64> {
    let digits = value.trim_start_matches(' ').split(|c: char| !c.is_ascii_digit()).next()?;
    digits.parse().ok().filter(|_| digits.len() <= MAX_DIGITS)
}
