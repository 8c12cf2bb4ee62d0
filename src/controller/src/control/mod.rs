//! What the controller of a cluster with ZooKeeper tells its brokers, and what they make of it: LeaderAndIsr for those that have replicas,
//! UpdateMetadata for all, StopReplica for those that have them no more.
//!
//! Serves the brokers of versions 2.8 and 3.9, one of which is the controller. Invariant: a broker that heard everything has the controller's
//! topics, partitions and brokers in its image.
//!
//! Nobody waits until all have heard: for a while brokers can have different pictures of the same cluster. That is how it was, and one of
//! the reasons for the metadata log.

mod broker_requests;
mod replay;

#[cfg(test)]
mod tests;

pub use broker_requests::{BrokerRequests, greetings, orders};
pub use replay::{heard_leaders, heard_metadata};

#[allow(deprecated)]
pub use crate::compat::Orders;
