//! Kafka's own tools, their reference, and applications as developers write them, as processes.
//!
//! Serves the terminals. Invariant: a program here knows a cluster only through Kafka's protocol on its connections.

mod apps;
mod diagnostic;
mod java;
pub mod jmx;
pub mod manual;
mod old;
mod tools;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use apps::{Book, Document, Documents, Entry, Index, LedgerServer, SERVICES, SearchServer};
pub use diagnostic::{Cause, Diagnostic, Diagnostics};
pub use java::{parse_properties, stack_trace};
pub use tools::{
    Clients, KAFKA_TOOLS, START_SERVER, START_ZOOKEEPER, TOOLS_2_8, TOOLS_3_9, commands_of, validate_server,
};

use ottla_command::catalogue::Section;
use ottla_world::{Pid, World};
use tools::JavaProcess;

/// The applications, for the catalogue.
pub const APPLICATIONS: Section = apps::SECTION;

/// The options of a program as they are typed: its own, and those of its command if one is named.
pub fn flags(name: &str, command: Option<&str>) -> Vec<String> {
    let own = tools::options(name, command);
    let options = if own.is_empty() { apps::options(name).iter().collect() } else { own };
    options.iter().flat_map(|option| option.flags()).collect()
}

/// The Kafka clients inside a program of this crate, to look at; `None` if it is another one.
pub fn clients_of(world: &World, pid: Pid) -> Option<Clients<'_>> {
    world.process(pid).map(JavaProcess::clients)
}
