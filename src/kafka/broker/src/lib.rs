//! A Kafka broker as a pure state machine, with request handling, replication and group coordination, in KRaft or
//! ZooKeeper mode.
//!
//! Clients, other brokers and controllers reach it only through Kafka requests. All timers are plain data, and no
//! external input causes a panic.

mod authorization;
mod build_view;
mod config;
mod connections;
mod controller_channel;
mod cordon;
mod directories;
pub mod faults;
mod fetch_session;
mod group;
mod handlers;
mod isr;
mod lifecycle;
mod listeners;
mod log_manager;
mod metrics;
mod node;
mod notices;
mod peers;
mod purgatory;
mod quota;
mod refusal;
mod replica;
mod request;
mod request_metrics;
mod security;
mod server_log;
mod share;
mod source;
mod startup;
mod transaction;
mod view;
mod zookeeper;

pub use config::BrokerConfig;
pub use cordon::cordon_error;
pub use handlers::is_internal as is_internal_topic;
pub use metrics::{BrokerMeters, BrokerMetrics, TopicMeter};
pub use node::BrokerNode;
pub use replica::LogDefaults;
pub use request_metrics::{Histogram, RequestMetrics, RequestTimes, RequestType};
pub use view::{
    AppendedBatch, BatchContent, BrokerStateName, BrokerView, DuplicateBatch, FollowerProgress, GroupKind, GroupView,
    GroupsRevision, HeldFetch, MemberSession, MemberView, PartitionView, ReplicaMarks, ReplicaRole, SharePartitionView,
    ShareRecordState, ShareRunView, TransactionView,
};
pub use zookeeper::duplicate_id::DuplicateBrokerId;
