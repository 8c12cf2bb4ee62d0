//! Deprecated aliases for public items that were renamed.

use crate::split_front_matter;

/// The former name of [`CommandHint`](crate::CommandHint).
#[deprecated(note = "renamed to `CommandHint`")]
pub type Given = crate::CommandHint;

/// The former name of [`split_front_matter`].
#[deprecated(note = "renamed to `split_front_matter`")]
pub fn halves(text: &str) -> Option<(&str, &str)> {
    split_front_matter(text)
}
