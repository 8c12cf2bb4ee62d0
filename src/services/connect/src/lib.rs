//! Kafka Connect: workers, connectors and the REST API.
//!
//! The `launcher` starts a process that owns a `herder`. The herder serves the `rest` API and decides which connectors and tasks
//! its `worker` runs. A task copies records between Kafka and one of the `connectors`, and a source stores its `offsets`.

mod config;
mod connectors;
mod errors;
mod files;
mod herder;
mod inspect;
mod launcher;
mod log;
mod offsets;
mod rest;
mod worker;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use inspect::{clients_of, is_worker, worker_of};
pub use launcher::{CONFIG_FILES, CONNECT};
