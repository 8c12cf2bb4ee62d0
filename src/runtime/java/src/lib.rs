//! The simulated Java process, and the behaviour of Java's libraries that shows in a program's output.
//!
//! A program implements [`Main`] and runs in a [`JavaProcess`]. It prints, reads files and creates Kafka clients through its
//! [`Tool`]. Output matches jopt-simple, Jackson, log4j and the JVM, except that stack frames are omitted.
//!
//! The parts that brokers and clients need too, such as `Pattern` and hash order, are defined in [`ottla_wire::java`].

mod clients;
mod date_format;
mod date_parse;
mod diagnostic;
mod hash;
pub mod jackson;
pub mod json;
pub mod legacy;
mod log;
pub mod manual;
pub mod options;
mod output;
mod process;
mod properties;
mod random;
mod script;
mod throwable;
mod tool;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use clients::{Clients, Library};
pub use date_format::format_date;
pub use date_parse::parse_date;
pub use diagnostic::{Cause, Diagnostic, Diagnostics};
pub use hash::{hash_set_order, partition_hash};
pub use log::{error_line, log_line};
pub use ottla_wire::java::{Pattern, PatternError};
pub use process::{JavaProcess, Main, STARTUP_US};
pub use properties::{numbered_properties, parse_key_values, parse_properties};
pub use random::{Random, SplittableRandom};
pub use script::{Script, command_of, strip_sh, version_of};
pub use throwable::{execution, stack_trace, throwable};
pub use tool::Tool;

/// The Kafka version that the latest tools print for `--version`.
pub const VERSION: &str = "4.3.1";
