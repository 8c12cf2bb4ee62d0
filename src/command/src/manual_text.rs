//! Resolves the descriptions in manual pages.
//!
//! The site's build compiles each message of a `manual.ftl` to a key, and ships the text with the engine's lazy chunk. Every other
//! build compiles the text itself. Both print the same, so a run does not depend on the build.

use std::{borrow::Cow, sync::OnceLock};

static LOOKUP: OnceLock<fn(&str) -> String> = OnceLock::new();

/// Sets the function that returns the text of a key. Only the first call has an effect.
pub fn register(lookup: fn(&str) -> String) {
    LOOKUP.get_or_init(|| lookup);
}

/// The text of a message from a `manual.ftl`.
///
/// # Panics
/// If the message is a key and no lookup is registered.
pub fn resolve(message: &str) -> Cow<'_, str> {
    match message.strip_prefix('\0') {
        Some(key) => LOOKUP.get().expect("the site registers the manual at startup")(key).into(),
        None => message.into(),
    }
}
