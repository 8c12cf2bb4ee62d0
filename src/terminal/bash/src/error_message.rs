//! Marks error messages, so that terminals can tell them from other text on standard error.

use std::fmt;

/// The note that a Unix utility or the shell emits just before it writes an error message to standard error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ErrorMessage;

impl fmt::Display for ErrorMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("error message")
    }
}
