//! The records of Kafka's metadata log `__cluster_metadata`, in Kafka's own serialization.
//!
//! The active controller writes them, controllers and brokers replay them, and the dump tools print them. The encoding is
//! byte-for-byte the same as Kafka 4.3's.

mod batch;
mod decode;
mod encode;
mod fields;
mod snapshot;
mod types;

#[cfg(test)]
mod tests;

pub use batch::{BatchContent, LeaderChange, leader_change_batch, read_batch, records_batch};
pub use fields::MetadataRecordError;
pub use snapshot::{SnapshotContent, read_snapshot, write_snapshot};
pub use types::{
    BrokerRegistrationChange, ClientQuota, Config, Endpoint, FeatureLevel, FeatureRange, MetadataRecord, NO_LEADER,
    NO_LEADER_CHANGE, Partition, PartitionChange, ProducerIds, RegisterBroker, RegisterController, Topic,
    UNASSIGNED_DIRECTORY, UnregisterBroker, UserScramCredential,
};
