//! `kafka-console-producer` (`ConsoleProducer`). Lines are sent as they are read, so those before a malformed line are still
//! produced.

mod options;
mod reader;
mod state;

pub use options::TABLE;
pub use state::ConsoleProducer;
