//! Reads and validates a sample's own properties, like `Settings.java`.

use super::Properties;
use crate::{messages::msg, topology::TopologyError};

const MAX_SECONDS: i64 = 3600;
const MAX_WINDOWS_PER_RECORD: i64 = 100;

/// The reason that a sample cannot build its topology. `Display` gives the line that the Java program prints.
#[derive(Clone, Debug, thiserror::Error)]
pub enum SampleError {
    /// A property is none of its choices.
    #[error("{}", msg!(sample_invalid_choice, name, value, choices = choices.join(", ")))]
    InvalidChoice {
        /// The property.
        name: &'static str,
        /// Its value.
        value: String,
        /// The valid values.
        choices: &'static [&'static str],
    },
    /// A property is not a number of seconds in the valid range.
    #[error("{}", msg!(sample_invalid_seconds, name, value, max = MAX_SECONDS))]
    InvalidSeconds {
        /// The property.
        name: &'static str,
        /// Its value.
        value: String,
    },
    /// A record would fall into too many hopping windows.
    #[error("{}", msg!(sample_too_many_windows, max = MAX_WINDOWS_PER_RECORD))]
    TooManyWindows,
    /// The builder rejected the topology, for example because a window has a size of zero.
    #[error(transparent)]
    Topology(#[from] TopologyError),
}

#[derive(Clone, Copy)]
pub(super) struct Settings<'a>(pub(super) &'a Properties);

impl<'a> Settings<'a> {
    /// Returns the trimmed value, which is empty if the property is not set.
    pub(super) fn get(self, name: &str) -> &'a str {
        self.0.get(name).map_or("", |value| trim(value))
    }

    pub(super) fn choice(self, name: &'static str, choices: &'static [&'static str]) -> Result<&'a str, SampleError> {
        match self.get(name) {
            value if choices.contains(&value) => Ok(value),
            value => Err(SampleError::InvalidChoice { name, value: value.to_owned(), choices }),
        }
    }

    pub(super) fn flag(self, name: &'static str) -> Result<bool, SampleError> {
        Ok(self.choice(name, &["false", "true"])? == "true")
    }

    /// Limits the number of hopping windows that contain a record. The builder rejects an advance of zero.
    pub(super) fn check_overlap(size_ms: i64, advance_ms: i64) -> Result<(), SampleError> {
        if advance_ms > 0 && size_ms > advance_ms * MAX_WINDOWS_PER_RECORD {
            return Err(SampleError::TooManyWindows);
        }
        Ok(())
    }

    /// Reads a number of seconds, and returns it in milliseconds.
    pub(super) fn duration_ms(self, name: &'static str) -> Result<i64, SampleError> {
        let value = self.get(name);
        let is_digits = value.len() <= 4 && value.bytes().all(|byte| byte.is_ascii_digit());
        match value.parse::<i64>() {
            Ok(seconds) if is_digits && seconds <= MAX_SECONDS => Ok(seconds * 1000),
            _ => Err(SampleError::InvalidSeconds { name, value: value.to_owned() }),
        }
    }
}

/// Java's `String.trim`, which removes ASCII control characters but no Unicode spaces.
pub(super) fn trim(text: &str) -> &str {
    text.trim_matches(|c| c <= ' ')
}
