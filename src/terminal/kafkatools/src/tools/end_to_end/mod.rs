//! `kafka-e2e-latency`: measures latency from producer to consumer, with one record in flight at a time.

mod options;
mod run;

pub use options::TABLE;
pub use run::EndToEnd;
