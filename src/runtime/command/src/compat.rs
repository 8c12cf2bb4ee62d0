//! Deprecated aliases for public items that were renamed.

/// The former name of [`devices`](crate::devices).
#[deprecated(note = "renamed to `devices`")]
pub mod sink {
    pub use crate::devices::*;
}

impl<'a> crate::files::Files<'a> {
    /// The former name of [`Files::empty_directories_below`](crate::files::Files::empty_directories_below()).
    #[deprecated(note = "renamed to `Files::empty_directories_below`")]
    pub fn kept_below(self, name: &str) -> Vec<String> {
        self.empty_directories_below(name)
    }
}

impl<'a> crate::files::Files<'a> {
    /// The former name of [`Files::new`](crate::files::Files::new()).
    #[deprecated(note = "renamed to `Files::new`")]
    pub fn of(cx: &'a ottla_world::Context<'_>) -> crate::files::Files<'a> {
        Self::new(cx)
    }
}
