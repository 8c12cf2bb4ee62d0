//! `kafka-console-consumer` (`ConsoleConsumer`). It commits offsets only for records that it has processed, even if it fetched
//! more.

pub mod common;
mod deserializer;
pub mod formatter;
mod options;
pub mod reading;
mod state;

pub use deserializer::Deserializer;
pub use options::TABLE;
pub use state::ConsoleConsumer;
