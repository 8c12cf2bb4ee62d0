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

/// The former name of [`parent_exists`](crate::files::parent_exists()).
#[deprecated(note = "renamed to `parent_exists`")]
pub fn has_place(disk: &ottla_world::Disk, cwd: &str, name: &str) -> bool {
    crate::files::parent_exists(disk, cwd, name)
}

impl crate::getopt::Args {
    /// The former name of [`Args::parse_short_options`](crate::getopt::Args::parse_short_options()).
    #[deprecated(note = "renamed to `Args::parse_short_options`")]
    pub fn by_letters(tool: &str, args: &[String], flags: &str, valued: &str) -> Result<crate::getopt::Args, String> {
        Self::parse_short_options(tool, args, flags, valued)
    }
}
