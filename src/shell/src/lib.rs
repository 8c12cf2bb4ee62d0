//! The terminals' shell, which combines bash and the Unix tools with Kafka's tools and the sample applications.
//!
//! Tools reach a cluster only through Kafka's protocol.

mod command_detection;
mod compat;
pub mod complete;
pub mod program;
pub mod shell;
#[cfg(test)]
mod tests;

pub use ottla_bash::{CONTAINER_REQUEST, CONTAINER_STOPPING, ErrorMessage, JqPredicate, WRAPPERS, lang};
pub use ottla_command::{calendar, files};
pub use ottla_kafkatools::{
    Cause, Clients, Diagnostic, Diagnostics, Document, Documents, Entry, Index, LedgerServer, OrderLedger, SERVICES,
    START_SERVER, START_ZOOKEEPER, SearchServer, jmx, manual, parse_properties, stack_trace, validate_server,
};
pub use ottla_python as python;
pub use program::{CommandInfo, CommandKind};
pub use shell::{Shell, ShellOptions, commands, is_command, shell_beside, shell_process};

#[allow(deprecated)]
pub use ottla_kafkatools::Book;

/// The Kafka clients inside a process, or `None` if it is neither one of Kafka's tools, an application nor a Python program.
pub fn clients_of(world: &ottla_world::World, pid: ottla_world::Pid) -> Option<Clients<'_>> {
    ottla_kafkatools::clients_of(world, pid).or_else(|| python::clients_of(world, pid))
}
