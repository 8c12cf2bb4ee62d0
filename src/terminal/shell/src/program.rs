//! The catalogues of terminal programs, one for each Kafka version. Both command execution and tab completion use them.

pub use ottla_command::{
    catalogue::{Catalogue, CommandInfo, CommandKind, path_of},
    program::{Environment, Invocation, Program},
};

use ottla_bash::SMALL_TOOLS;
use ottla_connect::CONNECT;
use ottla_kafkatools::{APPLICATIONS, KAFKA_TOOLS, TOOLS_2_8, TOOLS_3_9};
use ottla_python::PYTHON;
use ottla_registry::SCHEMA_REGISTRY;
use ottla_streams::STREAMS;
use ottla_wire::KafkaVersion;

/// The programs available with the latest Kafka version.
pub const CATALOGUE: Catalogue =
    Catalogue(&[SMALL_TOOLS, STREAMS, CONNECT, KAFKA_TOOLS, SCHEMA_REGISTRY, APPLICATIONS, PYTHON]);

/// The programs available with a given Kafka version.
pub const fn catalogue(version: KafkaVersion) -> Catalogue {
    match version {
        KafkaVersion::V2_8 => {
            Catalogue(&[SMALL_TOOLS, STREAMS, CONNECT, TOOLS_2_8, SCHEMA_REGISTRY, APPLICATIONS, PYTHON])
        }
        KafkaVersion::V3_9 => {
            Catalogue(&[SMALL_TOOLS, STREAMS, CONNECT, TOOLS_3_9, SCHEMA_REGISTRY, APPLICATIONS, PYTHON])
        }
        KafkaVersion::V4_3 => CATALOGUE,
    }
}

/// An environment with the default catalogue and no variables.
pub fn environment() -> Environment {
    Environment { catalogue: CATALOGUE, ..Environment::default() }
}

/// Whether the latest Kafka version's catalogue has a program with this name.
pub fn exists(name: &str) -> bool {
    CATALOGUE.has(name)
}
