//! A partition's identifier, also exported as `ottla_wire::TopicPartition`.
//!
//! It sorts by topic and then by partition number, which the assignors rely on.

use std::fmt;

/// A topic name and partition number (Kafka's `TopicPartition`), displayed as `topic-0`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TopicPartition {
    /// The topic name.
    pub topic: String,
    /// The partition number.
    pub partition: i32,
}

impl TopicPartition {
    /// Creates an identifier from a topic name and a partition number.
    pub fn new(topic: impl Into<String>, partition: i32) -> TopicPartition {
        TopicPartition { topic: topic.into(), partition }
    }
}

impl fmt::Display for TopicPartition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.topic, self.partition)
    }
}
