//! How Java programs differ in Kafka 2.8 and 3.9: client defaults, option names and the wording of messages.

mod clients;
mod hints;
mod options;
mod renamed;
mod wording;

pub use clients::client_settings;
pub use options::{LegacyOptions, patch_table, with_old_name};
pub use renamed::translate_args;
pub use wording::release;

pub(crate) use clients::producer;
pub(crate) use hints::{hint, hints_enabled};
pub(crate) use wording::{logs, versioned_text, warning};
