//! Events that the Schema Registry and its clients report.

use crate::messages::msg;
use std::fmt::{Display, Formatter, Result};

/// An event in the Schema Registry, or in a serializer or deserializer that uses it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SchemaFact {
    /// The registry added a version to a subject.
    Registered {
        /// The subject.
        subject: String,
        /// The new version.
        version: i32,
        /// The ID of its schema.
        id: i32,
    },
    /// The registry refused to register an incompatible schema.
    Rejected {
        /// The subject.
        subject: String,
    },
    /// A client serialized or deserialized a record's value. It reports this only when it differs from its last report.
    Used {
        /// The record's topic.
        topic: String,
        /// Whether the client serialized.
        is_writer: bool,
        /// A deserializer's own reader schema, as JSON.
        reader_schema: Option<String>,
        /// The ID of the writer's schema, or the message of the error.
        outcome: std::result::Result<i32, String>,
    },
}

impl Display for SchemaFact {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(&match self {
            SchemaFact::Registered { subject, version, id } => msg!(event_schema_registered, subject, version, id),
            SchemaFact::Rejected { subject } => msg!(event_schema_rejected, subject),
            SchemaFact::Used { topic, outcome: Ok(id), .. } => msg!(event_schema_used, topic, id),
            SchemaFact::Used { topic, outcome: Err(error), .. } => msg!(event_schema_failed, topic, error),
        })
    }
}
