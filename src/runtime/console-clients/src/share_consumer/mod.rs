//! `kafka-console-share-consumer` (`ConsoleShareConsumer`). Printed records are acknowledged, and unprocessed ones are released
//! on close.

mod options;
mod state;

pub use options::TABLE;
pub use state::ConsoleShareConsumer;
