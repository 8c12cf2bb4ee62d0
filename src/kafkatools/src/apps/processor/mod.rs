//! Programs that read records in a group, have an effect outside Kafka for each, and commit: `order-processor` books orders in a ledger,
//! `tweet-indexer` writes posts into a search index.
//!
//! Serves the lessons on delivery. Invariant: it is one loop, as a developer would write it: poll, process, commit, each step done before
//! the next begins; only crashes and refusals get between.

mod dead_letters;
mod job;
mod options;
mod orders;
mod posts;
mod work;

pub use orders::Orders;
pub use posts::Posts;
pub use work::Processor;
