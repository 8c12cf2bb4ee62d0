//! `kafka-reassign-partitions` (`ReassignPartitionsCommand`). A plan's partitions and brokers are validated before it is
//! executed.

mod moves;
mod options;
mod plan;
mod propose;
mod state;
mod throttle;

pub use options::TABLE;
pub use plan::{Plan, brokers, check, read, topics, write};
pub use propose::propose;
pub use state::Reassign;
