//! Runs the processors of one task. Records come in as arguments and leave as [`Output`]s, without any I/O.

mod aggregate;
mod caching;
mod error;
mod record;
mod run;
mod serde;
mod stream_join;
mod suppress;
mod table;
mod task;
#[cfg(test)]
mod tests;
mod value;
mod window_history;

pub use error::{Exception, TaskError};
pub(crate) use record::RecordContext;
pub use record::{Headers, Output, RawRecord, StampedRecord};
pub use serde::{Serde, Serdes};
pub use task::{Context, Task};
pub use value::{Value, Window};
