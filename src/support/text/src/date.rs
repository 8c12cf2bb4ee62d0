//! Converts between day numbers and dates of the proleptic Gregorian calendar.
//!
//! A record's timestamp can be any `i64`, which is far beyond `chrono`'s range. The calendar repeats every 400 years, so `chrono`
//! converts within one cycle and the cycles are counted here.

use chrono::{Datelike, NaiveDate};

const CYCLE_YEARS: i64 = 400;
const CYCLE_DAYS: i64 = 146_097;
const EPOCH_YEAR: i64 = 1970;

/// Returns the year, month and day of a day number. Day 0 is 1970-01-01.
pub fn from_days(days: i64) -> (i64, u32, u32) {
    let date = NaiveDate::from_epoch_days(days.rem_euclid(CYCLE_DAYS) as i32).unwrap_or_default();
    (days.div_euclid(CYCLE_DAYS) * CYCLE_YEARS + i64::from(date.year()), date.month(), date.day())
}

/// Returns the day number of a date. A day past the end of its month counts into the next month.
pub fn to_days(year: i64, month: u32, day: u32) -> i64 {
    let years = year - EPOCH_YEAR;
    let year_in_cycle = (EPOCH_YEAR + years.rem_euclid(CYCLE_YEARS)) as i32;
    let first = NaiveDate::from_ymd_opt(year_in_cycle, month.clamp(1, 12), 1).unwrap_or_default();
    years.div_euclid(CYCLE_YEARS) * CYCLE_DAYS + i64::from(first.to_epoch_days()) + i64::from(day) - 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn converts_both_ways_over_the_range_of_timestamps() {
        let last = i64::MAX / 86_400_000;
        let known = [(0, (1970, 1, 1)), (-1, (1969, 12, 31)), (11_016, (2000, 2, 29)), (last, (292_278_994, 8, 17))];
        for (days, (year, month, day)) in known {
            assert_eq!(from_days(days), (year, month, day));
            assert_eq!(to_days(year, month, day), days);
        }
        assert_eq!(from_days(to_days(2026, 2, 30)), (2026, 3, 2));
    }
}
