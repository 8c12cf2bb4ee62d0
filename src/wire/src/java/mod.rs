//! Habits of Java's library that reach what Kafka's tools print or where Kafka puts things.
//!
//! Serves the tools (order of topics, UUID text) and the coordinators (partition of a group). Pure functions.

mod double;
mod duration;
mod hash;
mod regex;
mod scala;
mod uuid_text;

pub use double::double_text;
pub use duration::parse_duration_ms;
pub use hash::{
    abs, hash_map_order, order_as_timeline, order_by_hash, partition_for, string_hash, topic_partition_hash,
    unsized_hash_map_order,
};
pub use regex::regex_complaint;
pub use scala::{order_as_map, order_as_mutable_map};
pub use uuid_text::{UuidTextError, random_uuid, uuid_from_text, uuid_text};
