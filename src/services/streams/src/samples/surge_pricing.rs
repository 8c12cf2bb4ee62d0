//! The sample `SurgePricing`, which counts in windows.

use super::{Defaults, SampleError, Settings, event_time};
use crate::{
    dsl::{Grouped, Materialized, Produced, SessionWindows, StreamsBuilder, TimeWindows},
    processor::{Exception, Value},
};

pub(super) const DEFAULTS: Defaults = &[
    ("window.type", "tumbling"),
    ("window.size.seconds", "10"),
    ("window.advance.seconds", "5"),
    ("window.gap.seconds", "5"),
    ("window.grace.seconds", "0"),
    ("suppress", "false"),
    ("time.source", "value"),
];

pub(super) fn define(builder: &StreamsBuilder, settings: Settings<'_>) -> Result<(), SampleError> {
    let window_type = settings.choice("window.type", &["tumbling", "hopping", "session"])?;
    let size_ms = settings.duration_ms("window.size.seconds")?;
    let step_ms = settings.duration_ms("window.advance.seconds")?;
    let gap_ms = settings.duration_ms("window.gap.seconds")?;
    let grace_ms = settings.duration_ms("window.grace.seconds")?;
    let is_session = window_type == "session";
    if window_type == "hopping" {
        Settings::check_overlap(size_ms, step_ms)?;
    }

    let requests = builder.stream("ride-requests", event_time::consumed(settings)?).group_by_key(Grouped::default());
    let store = Materialized::named(if is_session { "sessions" } else { "requests" });
    let mut counts = if is_session {
        requests.windowed_by_session(SessionWindows { gap_ms, grace_ms }).count(store)
    } else {
        let advance_ms = if window_type == "hopping" { step_ms } else { size_ms };
        requests.windowed_by(TimeWindows { size_ms, advance_ms, grace_ms }).count(store)
    };
    if settings.flag("suppress")? {
        // Session keys have their own format and buffer.
        counts = counts.suppress_with_name(is_session.then_some("final"));
    }
    counts
        .to_stream()
        .map(move |zone, count| Ok((label(zone, is_session)?, count.as_long().map_or(Value::Null, price))))
        .peek(|zone, price| Ok(format!("{zone} {price}")))
        .to("surge-prices", Produced::default());
    Ok(())
}

/// Formats a window in seconds since midnight. Only a session includes its end.
fn label(key: &Value, is_session: bool) -> Result<Value, Exception> {
    let (zone, window) = key.windowed()?;
    let midnight = event_time::midnight(window.end_ms);
    let [start, end] = [window.start_ms, window.end_ms].map(|ms| ms.wrapping_sub(midnight) / 1000);
    let bracket = if is_session { ']' } else { ')' };
    Ok(format!("{zone} [{start},{end}{bracket}").into())
}

fn price(count: i64) -> Value {
    let tenths = count.wrapping_add(9);
    format!("count={count} price={}.{}x", tenths / 10, tenths % 10).into()
}
