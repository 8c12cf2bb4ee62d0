//! Keeps sending at an average rate (Kafka's `ThroughputThrottler`). Serves kafka-producer-perf-test; invariant: it is asked after a
//! record was sent, so two may go at once before the first wait.

use ottla_world::Time;

/// Waits shorter than this are saved up, in microseconds.
const MIN_WAIT_US: u64 = 2000;
/// No wait is longer, in microseconds: a year, so that times stay in range.
const LONGEST_WAIT_US: f64 = 365.0 * 86_400.0 * 1e6;

/// The throttler.
#[derive(Clone, Debug)]
pub struct Throttler {
    /// Records a second; below zero for no limit, and zero never lets a second one go.
    rate: f64,
    started: Time,
    /// What was not waited yet.
    deficit_us: u64,
}

impl Throttler {
    /// A throttler for sends from `started` on.
    pub fn new(rate: f64, started: Time) -> Throttler {
        Throttler { rate, started, deficit_us: 0 }
    }

    /// When the next record may go, after the one with this number was sent.
    pub fn after(&mut self, number: u64, now: Time) -> Time {
        // Records are made at one moment here; a real program needs some of the first millisecond.
        let elapsed_ms = now.millis_since(self.started).max(1);
        if self.rate < 0.0 || number as f64 * 1000.0 / elapsed_ms as f64 <= self.rate {
            return now;
        }
        self.deficit_us += (1e6 / self.rate).min(LONGEST_WAIT_US) as u64;
        if self.deficit_us < MIN_WAIT_US {
            return now;
        }
        Time::from_micros(now.as_micros() + std::mem::take(&mut self.deficit_us))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// When each record goes, in milliseconds.
    fn moments(rate: f64, count: u64) -> Vec<u64> {
        let mut throttler = Throttler::new(rate, Time::ZERO);
        let mut now = Time::ZERO;
        let send = |number| {
            let sent = now.as_millis();
            now = throttler.after(number, now);
            sent
        };
        (0..count).map(send).collect()
    }

    #[test]
    fn two_at_once_then_one_at_a_time() {
        assert_eq!(moments(1.0, 4), [0, 0, 1000, 2000]);
        assert_eq!(moments(-1.0, 3), [0, 0, 0]);
        let fast = moments(1000.0, 1001);
        assert!((900..=1100).contains(fast.last().unwrap()), "{:?}", fast.last());
        assert!(moments(0.0, 3)[2] > 1_000_000_000);
    }
}
