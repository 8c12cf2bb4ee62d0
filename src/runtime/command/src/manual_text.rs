//! Resolves the descriptions in manual pages.
//!
//! The site's build replaces each message of a `manual.ftl` with a key, and ships the text in the engine's lazily loaded chunk.
//! Other builds embed the text directly. The output is identical, so a run does not depend on the build.

use std::{borrow::Cow, sync::OnceLock};

static LOOKUP: OnceLock<fn(&str) -> String> = OnceLock::new();

/// Sets the function that returns the text of a key. Only the first call has an effect.
pub fn register(lookup: fn(&str) -> String) {
    LOOKUP.get_or_init(|| lookup);
}

/// Returns the text of a `manual.ftl` message, looking it up if the message is a key.
///
/// # Panics
/// Panics if the message is a key and no lookup function is registered.
pub fn resolve(message: &str) -> Cow<'_, str> {
    match message.strip_prefix('\0') {
        Some(key) => LOOKUP.get().expect("the site registers the manual at startup")(key).into(),
        None => message.into(),
    }
}
