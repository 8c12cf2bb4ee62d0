//! What is observed while the machines run: frames, facts, commands and metrics.
//!
//! An observer takes the world, the cluster and one trace event at a time, and keeps a bounded history. It never changes a run.

pub(crate) mod activity;
mod blocks;
pub(crate) mod delivery;
pub(crate) mod history;
pub(crate) mod ledger;
pub mod metrics;
pub(crate) mod monitor;
pub(crate) mod programs;
pub(crate) mod python_exits;
pub(crate) mod ranges;
pub(crate) mod security;
pub(crate) mod severity;
pub(crate) mod xray;
