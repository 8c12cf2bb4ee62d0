//! What the screens of a lesson and of a challenge share: the separators between their panes, and the pane after a crash.

mod safe;
mod separator;

pub use self::{safe::safe_start, separator::separator_bar};

/// The id of the element that the separators measure.
pub const COLUMN: &str = "panes";
