//! Java behaviour shared by Kafka's tools: option parsing, help, exceptions, logging and properties files.
//!
//! Output matches jopt-simple, log4j and the JVM, except that stack frames are omitted.

pub mod argparse;
mod checks;
mod date_format;
mod date_parse;
mod hash;
mod help;
pub mod jackson;
pub mod json;
mod log;
mod options;
mod properties;
mod random;
mod throwable;
mod wrap;

pub use checks::{invalid_with, not_both, one_of, required};
pub use date_format::format_date;
pub use date_parse::parse_date;
pub use hash::{hash_set_order, partition_hash};
pub use help::help;
pub use log::{error_line, log_line};
pub use options::{Argument, Kind, OptionSpec, Parsed, flag, optional, required_arg};
pub use properties::{parse_key_values, parse_properties};
pub use random::{Random, SplittableRandom};
pub use throwable::{execution, stack_trace, throwable};

/// The Kafka version that the latest tools print for `--version`.
pub const VERSION: &str = "4.3.1";
pub(crate) use properties::encoding_hint;
