//! A broker as a pure state machine: request handling, replication, group coordination; with a quorum of controllers, or beside ZooKeeper.
//!
//! Serves the lab (node factories, views) and the native server. Invariants: clients, other brokers and controllers meet it
//! in Kafka requests only; every timer is data; nothing here panics on bytes from outside.

mod config;
mod connections;
mod directories;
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
mod share;
mod source;
mod transaction;
mod uplink;
mod view;
mod view_of;
mod zookeeper;

pub use config::BrokerConfig;
pub use metrics::{BrokerMeters, BrokerMetrics, TopicMeter};
pub use node::BrokerNode;
pub use view::{
    BrokerStateName, BrokerView, FollowerProgress, GroupKind, GroupView, MemberView, PartitionView, ReplicaMarks,
    ReplicaRole, SharePartitionView, ShareRecordState, ShareRunView,
};
pub use zookeeper::duplicate_id::DuplicateBrokerId;
