//! The arithmetic of lost and repeated records, for everything that matches records by their contents.

use std::ops::RangeInclusive;

/// How often a record had its effect, compared with how often it should.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// Too rarely.
    Missing,
    /// As often as it should.
    Complete,
    /// Too often.
    Repeated,
}

impl Delivery {
    /// Judges the number of a record's effects.
    pub fn of(effects: usize, expected: RangeInclusive<usize>) -> Delivery {
        if effects < *expected.start() {
            Delivery::Missing
        } else if effects > *expected.end() {
            Delivery::Repeated
        } else {
            Delivery::Complete
        }
    }
}
