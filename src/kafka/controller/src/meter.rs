//! The meter behind the servers' `...PerSec` metrics: a count and three moving averages, as in Yammer Metrics.

use ottla_world::Time;

/// The interval at which the moving averages are updated, starting when the meter is created.
const TICK_MS: u64 = 5_000;
/// The decay factors per tick of the 1, 5 and 15 minute averages: `exp(-5 / 60)`, `exp(-5 / 300)` and `exp(-5 / 900)`. They are
/// constants because `exp` may differ between platforms.
const DECAY: [f64; 3] = [0.920_044_414_629_323_3, 0.983_471_453_821_617_5, 0.994_459_848_004_896_7];

/// Measures the count and rate of events. It needs no timer, because `mark` and `rates` apply the elapsed ticks.
#[derive(Clone, Copy, Debug)]
pub struct Meter {
    created: Time,
    count: u64,
    /// The number of events since the last tick.
    pending: u64,
    ticks: u64,
    rates: [f64; 3],
}

impl Meter {
    /// Creates a meter with a count of zero.
    pub fn new(now: Time) -> Meter {
        Meter { created: now, count: 0, pending: 0, ticks: 0, rates: [0.0; 3] }
    }

    /// Records `events` events at time `now`.
    pub fn mark(&mut self, now: Time, events: u64) {
        self.tick(now);
        self.count += events;
        self.pending += events;
    }

    /// The total number of events recorded.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// Events per second since the meter was created.
    pub fn mean_rate(&self, now: Time) -> f64 {
        self.count as f64 * 1e6 / now.since(self.created).max(1) as f64
    }

    /// Events per second, as exponentially weighted averages over 1, 5 and 15 minutes.
    pub fn rates(mut self, now: Time) -> [f64; 3] {
        self.tick(now);
        self.rates
    }

    fn tick(&mut self, now: Time) {
        let ticks = now.millis_since(self.created) / TICK_MS;
        if ticks <= self.ticks {
            return;
        }
        let latest = std::mem::take(&mut self.pending) as f64 * 1000.0 / TICK_MS as f64;
        for (rate, decay) in self.rates.iter_mut().zip(DECAY) {
            *rate = if self.ticks == 0 { latest } else { latest + decay * (*rate - latest) };
            *rate = decayed(*rate, decay, ticks - self.ticks - 1);
        }
        self.ticks = ticks;
    }
}

/// Computes `rate * decay ^ ticks` using exponentiation by squaring.
fn decayed(mut rate: f64, mut decay: f64, mut ticks: u64) -> f64 {
    while ticks > 0 && rate > 0.0 {
        if ticks % 2 == 1 {
            rate *= decay;
        }
        decay *= decay;
        ticks /= 2;
    }
    rate
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_start_at_the_first_tick_and_decay_exponentially() {
        let mut meter = Meter::new(Time::from_millis(1_000));
        meter.mark(Time::from_millis(2_000), 3);
        assert_eq!(meter.rates(Time::from_millis(5_999)), [0.0; 3]);
        assert_eq!(meter.rates(Time::from_millis(6_000)), [0.6; 3]);
        assert_eq!((meter.count(), meter.mean_rate(Time::from_millis(7_000))), (3, 0.5));
        for (index, minutes) in [1, 5, 15].into_iter().enumerate() {
            let rate = meter.rates(Time::from_millis(6_000 + minutes * 60_000))[index];
            assert!((rate - 0.6 / std::f64::consts::E).abs() < 1e-12, "{minutes} minutes: {rate}");
        }
        assert_eq!(meter.rates(Time::MAX), [0.0; 3]);
    }

    #[test]
    fn one_minute_rate_reaches_63_percent_after_a_minute() {
        let mut meter = Meter::new(Time::ZERO);
        (5..65).for_each(|second| meter.mark(Time::from_millis(second * 1000), 100));
        let rate = meter.rates(Time::from_millis(65_000))[0];
        assert!((rate - 63.212).abs() < 0.001, "{rate}");
    }
}
