//! Sample producers that generate orders or posts at a given rate and print the result of each send.
//!
//! Lessons use them to put traffic on a topic.

mod keys;
mod orders;
mod posts;
mod program;

pub use orders::Orders;
pub use posts::Posts;
pub use program::Source;
