//! kcat (kafkacat before 1.7). Output matches kcat 1.7.1, and keys are partitioned as in librdkafka.

pub mod addresses;
mod consume;
pub mod direct_request;
pub mod errors;
mod format;
mod input;
mod metadata;
pub mod metadata_request;
mod missing_topic;
mod options;
pub mod partitioner;
mod produce;
pub mod properties;
mod query;
pub mod security;
pub mod settings;
mod state;
mod stdout;
mod table;
mod unpack;

pub use state::Kcat;
pub use table::TABLE;
