//! kafka-producer-perf-test and kafka-consumer-perf-test: how fast records go in and come out. Serves the shell; invariant: what is
//! measured is virtual time, between a send and its answer, between polls.

mod consumer;
pub(crate) mod metrics;
mod payload;
mod producer;
mod producer_options;
mod stats;
mod throttler;

pub use consumer::{ConsumerPerf, TABLE};
pub use producer::ProducerPerf;
pub use producer_options::TOOL as PRODUCER;
