//! Decides whether to restart a crashed engine. The caller supplies the time.

use std::collections::VecDeque;

/// The number of crashes at which restarting stops: within [`PERIOD_MS`], or in a row without opening a lab.
const MAX_FAILURES: usize = 3;
/// The period over which crashes are counted, in milliseconds.
const PERIOD_MS: f64 = 60_000.0;

/// The engine's crash history in this window.
#[derive(Debug, Default)]
pub struct Failures {
    /// The times of recent crashes, in milliseconds on the window's clock.
    times_ms: VecDeque<f64>,
    /// The number of crashes since a lab was last opened.
    since_last_open: usize,
}

impl Failures {
    /// Records that an engine opened its lab.
    pub fn opened(&mut self) {
        self.since_last_open = 0;
    }

    /// Records a crash and returns whether a new engine should reopen the lab.
    pub fn died(&mut self, now_ms: f64) -> bool {
        self.since_last_open += 1;
        self.times_ms.push_back(now_ms);
        self.times_ms.retain(|time| now_ms - time <= PERIOD_MS);
        self.times_ms.len() < MAX_FAILURES && self.since_last_open < MAX_FAILURES
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The restart decision after each crash, given its time in seconds and whether the engine had opened a lab.
    fn restart_decisions(crashes: &[(f64, bool)]) -> Vec<bool> {
        let mut failures = Failures::default();
        let decide = |(seconds, opened): &(f64, bool)| {
            if *opened {
                failures.opened();
            }
            failures.died(seconds * 1000.0)
        };
        crashes.iter().map(decide).collect()
    }

    #[test]
    fn restarts_stop_after_three_crashes_in_a_minute_or_without_opening_a_lab() {
        let table = [
            ("crashes right after opening", vec![(0.0, true), (3.0, true), (6.0, true)], vec![true, true, false]),
            (
                "the first crash is over a minute old",
                vec![(0.0, true), (30.0, true), (61.0, true)],
                vec![true, true, true],
            ),
            ("occasional crashes", vec![(0.0, true), (100.0, true), (200.0, true), (300.0, true)], vec![true; 4]),
            (
                "slow crashes before a lab opens",
                vec![(0.0, false), (40.0, false), (80.0, false)],
                vec![true, true, false],
            ),
            ("a lab opens between crashes", vec![(0.0, false), (40.0, true), (80.0, false)], vec![true, true, true]),
            (
                "restarted manually at once",
                vec![(0.0, true), (1.0, true), (2.0, true), (9.0, true)],
                vec![true, true, false, false],
            ),
            (
                "restarted manually later",
                vec![(0.0, true), (1.0, true), (2.0, true), (90.0, true)],
                vec![true, true, false, true],
            ),
        ];
        for (name, crashes, expected) in table {
            assert_eq!(restart_decisions(&crashes), expected, "{name}");
        }
    }
}
