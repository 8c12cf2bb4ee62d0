//! The terminals' shell, which combines bash and the Unix tools with Kafka's tools, the sample applications, Kafka Streams
//! and Python.
//!
//! This crate does not depend on the broker crate. The tools' clients reach a cluster through Kafka's protocol.

mod command_detection;
pub mod complete;
pub mod program;
pub mod shell;
#[cfg(test)]
mod tests;

pub use ottla_bash::{
    COMPOSE_FLAGS, CONTAINER_STOPPING, ErrorMessage, HOST_TAIL, JqPredicate, SYSTEMCTL_VERBS, WRAPPERS, docker_exec,
    edited_file, flags_of, lang,
};
pub use ottla_command::{files, getopt, host_output, script};
pub use ottla_java::{Cause, Clients, Diagnostic, Diagnostics, JavaProcess, Library, parse_properties, stack_trace};
pub use ottla_kafkatools::{
    Document, Documents, Entry, Index, LedgerServer, OrderLedger, SERVICES, SearchServer, ServiceEvent, ServiceFact,
    StartupProblem, jmx, librdkafka::Partitioner, validate_server,
};
pub use ottla_python as python;
pub use program::{CommandInfo, CommandKind};
pub use shell::{Shell, ShellOptions, commands, is_command, shell_for_version, shell_process};

/// The manual pages of Kafka's tools and of the Avro console tools.
pub mod manual {
    pub use ottla_java::manual::{Entry, Example, Page, Section};
    pub use ottla_kafkatools::manual::{pages, register, resolve};

    /// Whether a tool has a page. Does not build the page.
    pub fn has_page(name: &str) -> bool {
        ottla_kafkatools::manual::has_page(ottla_registry::console_tool_of(name).unwrap_or(name))
    }

    /// Builds a tool's manual page, or returns `None` if it has none. The name of a Kafka tool may end in `.sh`.
    pub fn page(name: &str) -> Option<Page> {
        ottla_kafkatools::manual::page(name).or_else(|| ottla_registry::manual_page(name))
    }
}

/// Kafka Connect's stock configuration files, and read-only access to its workers.
pub mod connect {
    pub use ottla_connect::{CONFIG_FILES, is_worker, worker_of};
}

/// The Schema Registry's stock configuration, and read-only access to registries.
pub mod registry {
    pub use ottla_registry::{
        CONFIG_PATHS, Decoded, STOCK_CONFIG, decode_to_json, is_registry, layout, parse_outline, port_of,
        properties_of, registry_of, schema_of,
    };
    pub use ottla_schema::wire::is_magic_byte_error;
}

/// Read-only access to Kafka Streams instances.
pub mod streams {
    pub use ottla_streams::{StreamsMessage, instance_of, is_instance, topology::Topology, topology_of};
}

/// Like [`clients_of`], but returns every set of clients. A Streams instance has one for each stream thread, followed by its
/// restore and global consumers. A Connect worker has one for each task.
pub fn all_clients_of(world: &ottla_world::World, pid: ottla_world::Pid) -> Vec<Clients<'_>> {
    let several = ottla_streams::clients_of(world, pid).or_else(|| ottla_connect::clients_of(world, pid));
    let several = several.or_else(|| ottla_kafkatools::service_clients_of(world, pid));
    several.unwrap_or_else(|| clients_of(world, pid).into_iter().collect())
}

/// Returns the Kafka clients in a process, or `None` if the process is not a simulated Java program or a Python program.
pub fn clients_of(world: &ottla_world::World, pid: ottla_world::Pid) -> Option<Clients<'_>> {
    ottla_kafkatools::clients_of(world, pid).or_else(|| python::clients_of(world, pid))
}

/// The working directory of a process that runs one of Kafka's tools.
pub fn working_directory(world: &ottla_world::World, pid: ottla_world::Pid) -> Option<&str> {
    Some(&world.process::<ottla_java::JavaProcess>(pid)?.invocation().cwd)
}
