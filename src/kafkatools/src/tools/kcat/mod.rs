//! kcat, called kafkacat before 1.7: the other tool, on librdkafka's rules. Serves the shell; invariant: it prints what kcat 1.7.1 prints,
//! and places keys as librdkafka does.

mod addresses;
mod consume;
mod errors;
mod format;
mod input;
mod metadata;
mod metadata_request;
mod missing_topic;
mod options;
mod partitioner;
mod produce;
mod properties;
mod query;
mod settings;
mod state;
mod stdout;
mod table;
mod unpack;

pub use state::Kcat;
pub use table::TABLE;
