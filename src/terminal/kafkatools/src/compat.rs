//! The former paths of public items that were renamed or moved to another crate.

pub use ottla_java::{Cause, Clients, Diagnostic, Diagnostics, parse_properties, stack_trace};
pub use ottla_sample_data::Post;

/// The former path of items in [`ottla_console_clients`].
pub mod console {
    pub use ottla_console_clients::{
        ConsoleConsumer, ConsoleProducer, Deserializer, FormatterClass, MessageFormatter, ReaderClass, RecordReader,
    };
}

/// The former path of items in [`ottla_java`].
pub mod jvm {
    pub use ottla_java::{
        JavaProcess, Main, STARTUP_US, Tool, format_date,
        jackson::{Scalar, Tree, parse_bytes as parse_json_bytes},
        json::hint as json_hint,
        parse_date,
    };
}

/// The former name of [`OrderLedger`](crate::OrderLedger).
#[deprecated(note = "renamed to `OrderLedger`")]
pub type Book = crate::OrderLedger;

impl crate::OrderLedger {
    /// The former name of [`OrderLedger::from_entries`](crate::OrderLedger::from_entries()).
    #[deprecated(note = "renamed to `OrderLedger::from_entries`")]
    pub fn of(entries: Vec<crate::Entry>) -> crate::OrderLedger {
        Self::from_entries(entries)
    }
}
