//! The `python3` command, with `confluent_kafka` and kafka-python on Ottla's clients.
//!
//! The interpreter runs outside the engine and makes a call for everything that it cannot do alone. The process in this crate
//! answers those calls on virtual time, with librdkafka's defaults and errors. Its clients keep working while the program sleeps,
//! as librdkafka's threads do.

mod admin;
mod call;
mod client;
mod command;
mod config;
mod consumer;
mod error;
mod kafka_python;
mod late_commit;
mod log;
mod metadata;
mod pacing;
mod pip;
mod process;
mod producer;
mod project;
mod registry;
mod services;
mod status;
mod stdin;
mod system;
mod values;

pub use command::PYTHON;
pub use consumer::OffsetMarked;
pub use pacing::PROCESSING_VARIABLE;
pub use status::{Blocked, CallRecord, Ending, Exited, Outcome, Position, Status};

use ottla_java::Clients;
use ottla_world::{Pid, World};
use process::PythonProcess;

/// What a Python program is doing, or `None` if the process is not one.
pub fn status_of(world: &World, pid: Pid) -> Option<&Status> {
    world.process(pid).map(PythonProcess::status)
}

/// The first open client of each kind in a Python program, or `None` if the process is not one.
pub fn clients_of(world: &World, pid: Pid) -> Option<Clients<'_>> {
    world.process(pid).map(PythonProcess::clients)
}
