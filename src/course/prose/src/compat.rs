//! Deprecated aliases for public items that were renamed.

/// The former name of [`CommandHint`](crate::CommandHint).
#[deprecated(note = "renamed to `CommandHint`")]
pub type Given = crate::CommandHint;
