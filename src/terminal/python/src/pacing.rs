//! How much virtual time a call takes before it has an effect.
//!
//! A program's own computation takes no virtual time, so a loop of non-blocking calls would keep the clock almost still. The
//! delay therefore grows while the program does not block, unless it is producing an ordinary number of records.

use crate::Outcome;

/// The environment variable that makes processing slow: the milliseconds before each charge, document or produced record.
pub const PROCESSING_VARIABLE: &str = "OTTLA_PROCESSING_MS";

/// The delay of an ordinary call, in microseconds.
const CALL_US: u64 = 20;
/// A call that blocked this long resets the delay. This is also the longest delay while calls have effects.
const BLOCKED_US: u64 = 1000;
/// The delay grows by [`CALL_US`] after each such number of non-blocking calls.
const CALLS_PER_STEP: u64 = 500;
/// The delay doubles after each such number of consecutive calls without an effect.
const IDLE_CALLS_PER_DOUBLING: u64 = 32;
/// The delay of idle calls stops growing at about 20 ms.
const MAX_DOUBLINGS: u64 = 10;
/// So many records each reset the delay. Slowing a bulk load would shrink its batches to single records.
const BULK_RECORDS: u64 = 100_000;

/// Counts the calls since the program last blocked.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pacing {
    calls: u64,
    idle_calls: u64,
    records: u64,
}

impl Pacing {
    /// The delay of the next call, in microseconds.
    pub(crate) fn delay_us(&self) -> u64 {
        let busy = (CALL_US * (1 + self.calls / CALLS_PER_STEP)).min(BLOCKED_US);
        busy.max(CALL_US << (self.idle_calls / IDLE_CALLS_PER_DOUBLING).min(MAX_DOUBLINGS))
    }

    /// Counts a call that blocked for `blocked_us` after its delay. Without an outcome, it had no effect.
    pub(crate) fn count(&mut self, blocked_us: u64, outcome: Option<&Outcome>) {
        if blocked_us >= BLOCKED_US {
            *self = Pacing::default();
        } else if matches!(outcome, Some(Outcome::Queued { .. })) && self.records < BULK_RECORDS {
            *self = Pacing { records: self.records + 1, ..Pacing::default() };
        } else {
            let is_idle = matches!(outcome, None | Some(Outcome::Raised(_)));
            self.calls += 1;
            self.idle_calls = if is_idle { self.idle_calls + 1 } else { 0 };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_delay_grows_until_the_program_blocks() {
        for (outcome, longest_us) in [(None, 20_480), (Some(&Outcome::Returned), 1000)] {
            let mut pacing = Pacing::default();
            (0..30_000).for_each(|_| pacing.count(0, outcome));
            assert_eq!(pacing.delay_us(), longest_us);
            pacing.count(1000, outcome);
            assert_eq!(pacing.delay_us(), 20);
        }
    }

    #[test]
    fn a_bulk_load_keeps_its_speed_but_an_endless_one_does_not() {
        let (mut pacing, queued) = (Pacing::default(), Outcome::Queued { topic: "t".to_owned(), key: None });
        let mut delay_after = |records: u64| {
            (0..records).flat_map(|_| [Some(&queued), None]).for_each(|outcome| pacing.count(0, outcome));
            pacing.delay_us()
        };
        assert_eq!(delay_after(100_000), 20);
        assert_eq!(delay_after(15_000), 1000);
    }
}
