//! Bash, and the small tools that command lines lean on, as processes.
//!
//! Serves the terminals. Invariant: what can be started beside the small tools stands in the catalogue that each program is handed; none
//! of it is known here.

mod error_message;
pub mod lang;
pub mod shell;
mod small;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

use crate::messages::msg;

pub use error_message::ErrorMessage;
pub use small::JqPredicate;
pub use small::{FIND_TESTS, SMALL_TOOLS, WRAPPERS, flags_of, quoted};

/// The error for a feature of bash that this shell does not implement.
fn unsupported(feature: &str) -> String {
    msg!(unsupported_feature, feature)
}
