//! Arithmetic of producer sequence numbers, for idempotent producers and the log's producer state (KIP-98).
//!
//! Sequence numbers are in `0..=i32::MAX` and wrap around.

/// Adds a non-negative `increment`, wrapping from `i32::MAX` to 0 (`DefaultRecordBatch.incrementSequence`).
#[must_use]
pub fn increment_sequence(sequence: i32, increment: i32) -> i32 {
    (i64::from(sequence) + i64::from(increment)).rem_euclid(1 << 31) as i32
}

/// Subtracts a non-negative `decrement`, wrapping from 0 to `i32::MAX` (`DefaultRecordBatch.decrementSequence`).
#[must_use]
pub fn decrement_sequence(sequence: i32, decrement: i32) -> i32 {
    (i64::from(sequence) - i64::from(decrement)).rem_euclid(1 << 31) as i32
}
