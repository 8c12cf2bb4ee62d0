//! Tests of controller nodes in a simulated cluster.

mod bench;
mod broker;
mod cluster;
mod elections;
mod snapshots;
