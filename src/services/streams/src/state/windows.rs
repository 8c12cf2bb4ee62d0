//! Window definitions.

use crate::processor::{Exception, Window};

const NEGATIVE_GRACE: &str = "Grace period must not be negative.";

fn require(condition: bool, message: &str) -> Result<(), Exception> {
    if condition { Ok(()) } else { Err(Exception::illegal_argument(message)) }
}

/// Tumbling or hopping windows, aligned to the epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeWindows {
    /// The size of a window.
    pub size_ms: i64,
    /// The distance between window starts, which is the size for tumbling windows.
    pub advance_ms: i64,
    /// The stream time for which a window accepts records after its end.
    pub grace_ms: i64,
}

impl TimeWindows {
    pub(super) fn validate(self) -> Result<(), Exception> {
        let Self { size_ms, advance_ms, grace_ms } = self;
        require(size_ms > 0, "Window size (sizeMs) must be larger than zero.")?;
        require(grace_ms >= 0, NEGATIVE_GRACE)?;
        let message = format!(
            "Window advancement interval should be more than zero and less than window duration which is {size_ms} ms, \
             but given advancement interval is: {advance_ms} ms"
        );
        require((1..=size_ms).contains(&advance_ms), &message)
    }

    /// The windows of a timestamp that is not negative, oldest first. It is an error if the end of one overflows.
    pub(crate) fn containing(self, timestamp_ms: i64) -> Result<Vec<Window>, Exception> {
        let first = ((timestamp_ms - self.size_ms).div_euclid(self.advance_ms) + 1).max(0);
        let starts = (first..=timestamp_ms / self.advance_ms).map(|index| index * self.advance_ms);
        starts.map(|start_ms| Window::new(start_ms, start_ms.wrapping_add(self.size_ms))).collect()
    }
}

/// Session windows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SessionWindows {
    /// The longest time between two records of a session.
    pub gap_ms: i64,
    /// The stream time for which a session accepts records after its gap.
    pub grace_ms: i64,
}

impl SessionWindows {
    pub(super) fn validate(self) -> Result<(), Exception> {
        require(self.gap_ms >= 0, "Gap time cannot be negative.")?;
        require(self.grace_ms >= 0, "Grace period cannot be negative.")
    }

    pub(crate) fn retention_ms(self) -> i64 {
        self.gap_ms.saturating_add(self.grace_ms)
    }
}

/// The window of a stream-stream join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JoinWindows {
    /// The largest difference between the timestamps of two records that join.
    pub difference_ms: i64,
    /// The stream time for which a record waits for a match after its window.
    pub grace_ms: i64,
}

impl JoinWindows {
    pub(super) fn validate(self) -> Result<(), Exception> {
        require(self.difference_ms >= 0, "Window interval (ie, beforeMs+afterMs) must not be negative.")?;
        require(self.grace_ms >= 0, NEGATIVE_GRACE)
    }
}
