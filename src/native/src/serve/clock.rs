//! The host's clocks and its randomness, which the engine never sees. Serves `ottla serve`; invariant: virtual time goes as fast
//! as the machine's steady clock, and the lab's wall clocks show what the machine's does.

use ottla_world::Time;
use std::{
    hash::{BuildHasher, RandomState},
    time::{Duration, Instant, SystemTime, UNIX_EPOCH},
};

/// Milliseconds since 1970.
pub fn wall_ms() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
}

/// How long ago a moment of the wall clock was; nothing if it is still to come.
pub fn since_ms(moment_ms: i64) -> Time {
    Time::from_millis(u64::try_from(wall_ms().saturating_sub(moment_ms)).unwrap_or(0))
}

/// A number that is another in each run.
pub fn random_seed() -> u64 {
    // The standard library seeds each of these anew.
    RandomState::new().hash_one(wall_ms())
}

/// A lab that is later than this has not run for a while: the machine slept, or the program was stopped.
const MAX_LAG_US: u64 = 5_000_000;
/// The clocks of the machine and of the lab may differ by less than this, in milliseconds.
const MAX_CLOCK_SKEW_MS: u64 = 1_000;

/// Virtual time by the steady clock.
#[derive(Clone, Copy, Debug)]
pub struct Clock {
    began: Instant,
    at: Time,
}

impl Clock {
    /// A clock that shows `at` now.
    pub fn new(at: Time) -> Clock {
        Clock { began: Instant::now(), at }
    }

    /// Virtual time now.
    pub fn now(&self) -> Time {
        self.at + u64::try_from(self.began.elapsed().as_micros()).unwrap_or(u64::MAX)
    }

    /// When it will be `time`.
    pub fn instant(&self, time: Time) -> Instant {
        self.began + Duration::from_micros(time.since(self.at))
    }

    /// Has it be `time` at once, unless it is later already.
    pub fn skip_to(&mut self, time: Time) {
        self.at = self.at + time.since(self.now());
    }

    /// Looks at the machine's clocks: how far the wall clocks of a lab have to jump, given its time and what they show.
    ///
    /// Kafka's timers stand still while its machine sleeps, and so do those of the clients on it; only the wall clock has moved on
    /// when all of them wake up. A lab sees the same: nothing expires, and records of now are not from the future.
    pub fn jump_ms(&mut self, lab: Time, lab_wall_ms: i64) -> Option<i64> {
        let late_us = self.now().since(lab);
        let (left_out_us, jump_ms) = missed(late_us, wall_ms().saturating_sub(lab_wall_ms));
        self.began += Duration::from_micros(left_out_us);
        jump_ms
    }
}

/// What a lab leaves out of the time by which it is late, and how far its wall clocks jump, which are so far behind the machine's.
fn missed(late_us: u64, behind_ms: i64) -> (u64, Option<i64>) {
    let left_out_us = if late_us > MAX_LAG_US { late_us } else { 0 };
    // What it makes up for, its clocks make up for too.
    let jump_ms = behind_ms.saturating_sub_unsigned((late_us - left_out_us) / 1000);
    (left_out_us, (jump_ms.unsigned_abs() >= MAX_CLOCK_SKEW_MS).then_some(jump_ms))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clocks_jump_over_what_the_machine_slept_through() {
        const HOUR_MS: i64 = 3_600_000;
        for (what, late_us, behind_ms, expected) in [
            ("on time", 300, 0, (0, None)),
            ("busy for a moment", 2_000_000, 2_001, (0, None)),
            ("asleep, the steady clock too", 300, HOUR_MS, (0, Some(HOUR_MS))),
            ("asleep, the steady clock went on", 3_600_000_000, HOUR_MS, (3_600_000_000, Some(HOUR_MS))),
            ("the clock was set back", 300, -HOUR_MS, (0, Some(-HOUR_MS))),
            ("set back while busy", 2_000_000, 2_000 - HOUR_MS, (0, Some(-HOUR_MS))),
        ] {
            assert_eq!(missed(late_us, behind_ms), expected, "{what}");
        }
    }
}
