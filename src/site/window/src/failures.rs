//! Decides whether to restart a crashed engine. The caller supplies the time.

use std::collections::VecDeque;

/// The number of crashes at which restarting stops: within [`WITHIN_MS`], or in a row without opening a lab.
const MAX_FAILURES: usize = 3;
/// The period over which crashes are counted, in milliseconds.
const WITHIN_MS: f64 = 60_000.0;

/// The engine's crash history in this window.
#[derive(Debug, Default)]
pub struct Failures {
    /// The times of recent crashes, in milliseconds on the window's clock.
    times_ms: VecDeque<f64>,
    /// The number of crashes since a lab was last opened.
    unopened: usize,
}

impl Failures {
    /// Records that an engine opened its lab.
    pub fn opened(&mut self) {
        self.unopened = 0;
    }

    /// Records a crash and returns whether a new engine should reopen the lab.
    pub fn died(&mut self, now_ms: f64) -> bool {
        self.unopened += 1;
        self.times_ms.push_back(now_ms);
        self.times_ms.retain(|time| now_ms - time <= WITHIN_MS);
        self.times_ms.len() < MAX_FAILURES && self.unopened < MAX_FAILURES
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The restart decision after each crash, given its time in seconds and whether the engine had opened a lab.
    fn decided(deaths: &[(f64, bool)]) -> Vec<bool> {
        let mut failures = Failures::default();
        let decide = |(seconds, opened): &(f64, bool)| {
            if *opened {
                failures.opened();
            }
            failures.died(seconds * 1000.0)
        };
        deaths.iter().map(decide).collect()
    }

    #[test]
    fn three_in_a_minute_or_in_a_row_are_too_many() {
        let table = [
            ("opens and dies at once", vec![(0.0, true), (3.0, true), (6.0, true)], vec![true, true, false]),
            ("the first one has long passed", vec![(0.0, true), (30.0, true), (61.0, true)], vec![true, true, true]),
            ("now and then", vec![(0.0, true), (100.0, true), (200.0, true), (300.0, true)], vec![true; 4]),
            ("slowly, before it opens", vec![(0.0, false), (40.0, false), (80.0, false)], vec![true, true, false]),
            ("one that opens between", vec![(0.0, false), (40.0, true), (80.0, false)], vec![true, true, true]),
            (
                "tried again by hand at once",
                vec![(0.0, true), (1.0, true), (2.0, true), (9.0, true)],
                vec![true, true, false, false],
            ),
            (
                "tried again by hand later",
                vec![(0.0, true), (1.0, true), (2.0, true), (90.0, true)],
                vec![true, true, false, true],
            ),
        ];
        for (name, deaths, wanted) in table {
            assert_eq!(decided(&deaths), wanted, "{name}");
        }
    }
}
