//! The clock that makes virtual time follow real time at a chosen speed. A page that was suspended drops its backlog, a
//! hidden page pauses, and a tick never exceeds its budget of events.

use super::playback::Playback;
use ottla_lab::Lab;
use ottla_view::LabInput;
use ottla_world::Time;

/// The maximum real time that one tick catches up on, in microseconds.
pub(super) const MAX_TICK_US: u64 = 250_000;
/// The real time that a tick should take at most, in microseconds. An input waits for one tick, and a save for several.
const TICK_WORK_US: u64 = 200_000;
/// The real time that even the most expensive tick catches up on, in microseconds.
const MIN_TICK_US: u64 = 1_000;
/// The maximum number of events per tick.
const MAX_EVENTS_PER_TICK: u32 = 30_000;
/// The allowed speeds, in thousandths of real time: 0.1x to 10,000x, which is about as fast as a browser runs an idle
/// cluster.
const SPEEDS: std::ops::RangeInclusive<u32> = 100..=10_000_000;

/// The speed 1x.
const REAL_TIME: u32 = 1000;

/// The play state and speed of virtual time.
#[derive(Clone, Debug)]
pub struct Clock {
    playing: bool,
    speed: u32,
    /// Whether the page is hidden. Time is then paused, even while playing.
    is_hidden: bool,
    /// The virtual nanoseconds carried over to the next tick, less than one microsecond.
    carry_ns: u64,
}

impl Default for Clock {
    fn default() -> Self {
        Clock { playing: true, speed: REAL_TIME, is_hidden: false, carry_ns: 0 }
    }
}

impl Clock {
    /// Whether the clock is playing.
    pub fn is_playing(&self) -> bool {
        self.playing
    }

    /// Whether the speed is above 1x. The learner then wants time to pass, so lessons do not pause it.
    pub fn is_fast(&self) -> bool {
        self.speed > REAL_TIME
    }

    /// The speed, in thousandths of real time.
    pub fn speed(&self) -> u32 {
        self.speed
    }

    /// Sets the play state and the speed, clamping the speed to the allowed range.
    pub fn set(&mut self, playing: bool, speed: u32) {
        self.playing = playing;
        self.speed = speed.clamp(*SPEEDS.start(), *SPEEDS.end());
    }

    /// Whether time is paused because the page is hidden.
    pub fn is_hidden(&self) -> bool {
        self.is_hidden
    }

    /// Pauses or resumes time when the page is hidden or shown.
    pub fn set_hidden(&mut self, is_hidden: bool) {
        self.is_hidden = is_hidden;
    }

    /// The virtual time to advance to after `elapsed_us` of real time, or `None` while paused.
    pub(super) fn target(&mut self, now: Time, elapsed_us: u64) -> Option<Time> {
        if !self.playing || self.is_hidden {
            return None;
        }
        let due_ns = elapsed_us.min(MAX_TICK_US) * u64::from(self.speed) + self.carry_ns;
        self.carry_ns = due_ns % 1000;
        Some(now + due_ns / 1000)
    }
}

/// The real time that the next tick may catch up on, after one that needed `work_us` for `elapsed_us`.
///
/// The budget of events is not enough, because an event with a large record costs many times more than others.
pub fn tick_limit_us(elapsed_us: u64, work_us: u64) -> u64 {
    (elapsed_us.clamp(MIN_TICK_US, MAX_TICK_US) * TICK_WORK_US / work_us.max(1)).max(MIN_TICK_US)
}

/// Runs the lab up to `until`, until the tick's event budget is used, or until a Python program waits for the
/// interpreter's download. Recorded inputs are applied at their times, and `on_input` is called before each.
pub(super) fn advance_to(
    lab: &mut Lab,
    playback: &mut Playback,
    until: Time,
    mut on_input: impl FnMut(&Lab, &LabInput),
) {
    for _ in 0..MAX_EVENTS_PER_TICK {
        if ottla_interpreter::is_announced() {
            break;
        }
        let limit = playback.next_at().map_or(until, |at| at.min(until));
        if !lab.step(limit) {
            lab.run_until(limit);
            if lab.now() >= until {
                break;
            }
            playback.apply_due(lab, &mut on_input);
        }
    }
    playback.apply_due(lab, &mut on_input);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tick_after_an_expensive_one_catches_up_on_less() {
        assert_eq!(tick_limit_us(2_500_000, 2_500_000), 20_000);
        assert_eq!(tick_limit_us(20_000, 200_000), 20_000);
        assert_eq!(tick_limit_us(20_000, 60_000_000), MIN_TICK_US);
    }

    #[test]
    fn a_cheap_tick_lifts_the_limit() {
        for (elapsed_us, work_us) in [(0, 0), (MIN_TICK_US, 500), (33_000, 20_000)] {
            assert!(tick_limit_us(elapsed_us, work_us) >= MAX_TICK_US);
        }
    }
}
