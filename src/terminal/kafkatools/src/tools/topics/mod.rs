//! `kafka-topics` (`TopicCommand`). Option values are converted at the same points as in Kafka, so errors appear in the same
//! order.

mod describe;
pub mod include;
mod options;
mod state;

pub use options::TABLE;
pub use state::{Topics, parse_assignment, parse_configs};
