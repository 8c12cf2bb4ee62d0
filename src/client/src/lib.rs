//! Producer, consumer and admin client as state machines, embedded in the processes of tools.
//!
//! Serves the shell's tools. Each client is fed with the process's inputs (`handle`), works when asked (`poll`), names
//! the moment it wants to be asked again (`next_wakeup`) and speaks only Kafka's protocol. Invariants: what a client
//! does depends only on its settings, its inputs and the process's random stream; failures carry the Java exception's
//! class and message, log lines the Java client's wording.

mod admin;
mod consumer;
mod error;
mod group_metadata;
mod log;
mod network;
mod node;
mod producer;
mod sensors;
mod settings;
mod share;
#[cfg(test)]
mod testing;

pub use admin::*;
pub use consumer::{
    Consumer, ConsumerEvent, ConsumerMetrics, ConsumerRecord, OffsetAndMetadata, RecordTimestampType,
    assigned_partitions, owned_partitions,
};
pub use error::JavaError;
pub use group_metadata::ConsumerGroupMetadata;
pub use log::{Level, LogLine};
pub use network::bootstrap::resolves;
pub use node::Node;
pub use ottla_wire::TopicPartition;
pub use producer::{
    BatchView, Producer, ProducerEvent, ProducerMetrics, ProducerRecord, ProducerView, QueueView, RequestView, SendId,
    TransactionCall, TransactionEvent, TransactionState,
};
pub use sensors::{Sample, Scope, Sensor, Sensors, Series};
pub use share::{AcknowledgeType, ShareConsumer, ShareConsumerEvent};
