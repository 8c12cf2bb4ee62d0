//! Consumers with side effects outside Kafka: `order-processor` books orders in a ledger, and `tweet-indexer` writes posts to a
//! search index.
//!
//! Both run the same synchronous loop of polling, processing and committing.

mod dead_letters;
mod job;
mod options;
mod orders;
mod posts;
mod work;

pub use orders::Orders;
pub use posts::Posts;
pub use work::Processor;
