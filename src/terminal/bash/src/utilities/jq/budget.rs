//! The limits on `jq`'s work and values. They grow with the input, so that they stop runaway filters but not large inputs.

use super::{
    json::Json,
    run::{EvalResult, Stop},
};
use crate::messages::msg;

/// The step limit for an empty input. A step evaluates one filter, or reads one value or 16 bytes of text.
const BASE_STEPS: u64 = 5_000_000;
/// The steps that each value in the input adds to the limit.
const STEPS_PER_INPUT: u64 = 64;
/// The size limit of a value, for an empty input. See [`Json::size`].
const BASE_SIZE: u64 = 2_000_000;
/// The size that each value in the input adds to the limit. `explode` multiplies a size by this much.
const SIZE_PER_INPUT: u64 = 16;
/// The maximum depth of a value. Printing, comparing and dropping a value all recurse.
const MAX_NESTING: usize = 2000;
/// The limit of [`Budget::work`].
const MAX_WORK: u64 = 10_000_000;
/// The number of values that one step copies. Their contents are shared.
const COPIES_PER_STEP: u64 = 4;

/// The work that a filter has done on the current input.
#[derive(Debug, Default)]
pub(super) struct Budget {
    steps: u64,
    /// The total size of the values that the filter has received.
    input_size: u64,
    /// The steps so far plus worst-case estimates, or `None` if metering is off. A new input does not reset this count.
    pub work: Option<u64>,
}

fn within(amount: u64, limit: u64) -> EvalResult {
    if amount > limit { Err(Stop::Fatal(msg!(unsupported_jq_work))) } else { Ok(()) }
}

impl Budget {
    /// Starts a run of the filter on values of this total size.
    pub(super) fn begin(&mut self, input_size: u64) {
        (self.steps, self.input_size) = (0, input_size);
    }

    /// Resets the step count for a value that `input` has read. The filter may still hold the earlier ones.
    pub(super) fn add_input(&mut self, value: &Json) {
        self.begin(self.input_size + value.size());
    }

    /// Charges one step and `steps` more.
    ///
    /// # Errors
    /// Fails if the limit is exceeded.
    pub(super) fn charge(&mut self, steps: u64) -> EvalResult {
        self.meter(|| steps + 1)?;
        self.steps += steps + 1;
        within(self.steps, BASE_STEPS + STEPS_PER_INPUT * self.input_size)
    }

    /// Charges for copying or moving this many values.
    ///
    /// # Errors
    /// Fails if the limit is exceeded.
    pub(super) fn charge_copies(&mut self, count: u64) -> EvalResult {
        self.charge(count / COPIES_PER_STEP)
    }

    /// Charges for changing a value, which first copies it if it is shared.
    ///
    /// # Errors
    /// Fails if the limit is exceeded.
    pub(super) fn charge_change(&mut self, value: &Json) -> EvalResult {
        let is_shared = match value {
            Json::Text(text) => text.is_shared(),
            Json::Array(values) => values.is_shared(),
            Json::Object(object) => object.is_shared(),
            _ => false,
        };
        if is_shared { self.charge_copies(value.width()) } else { Ok(()) }
    }

    /// Charges the worst-case cost of an operation in advance, if metering is on. The `jq` command is not metered, because the
    /// estimates would refuse ordinary work on large inputs.
    ///
    /// # Errors
    /// Fails if the limit is exceeded.
    pub(super) fn meter(&mut self, estimate: impl FnOnce() -> u64) -> EvalResult {
        let Some(work) = &mut self.work else { return Ok(()) };
        *work = work.saturating_add(estimate());
        within(*work, MAX_WORK)
    }

    /// Checks the size and depth of a value, or of several that are held together.
    ///
    /// # Errors
    /// Fails if either exceeds its limit.
    pub(super) fn check(&self, size: u64, depth: usize) -> EvalResult {
        if depth > MAX_NESTING {
            return Err(Stop::Fatal(msg!(unsupported_recursion)));
        }
        within(size, BASE_SIZE + SIZE_PER_INPUT * self.input_size)
    }
}
