//! The catalogue of the registry's commands, and those that start and stop a registry.

mod start;
mod stop;

pub(crate) use start::RegistryMain;

use crate::{messages::msg, tools};
use ottla_command::{
    catalogue::{CommandInfo, CommandKind, Section},
    program::{Invocation, Program},
};
use ottla_java::{JavaProcess, STARTUP_US};

const START: &str = "schema-registry-start";
const STOP: &str = "schema-registry-stop";
pub(crate) const AVRO_CONSUMER: &str = "kafka-avro-console-consumer";
pub(crate) const AVRO_PRODUCER: &str = "kafka-avro-console-producer";
const MAIN_CLASS: &str = "io.confluent.kafka.schemaregistry.rest.SchemaRegistryMain";

/// The catalogue section of the registry's scripts.
pub const SCHEMA_REGISTRY: Section = Section {
    commands: &[
        CommandInfo { name: AVRO_CONSUMER, summary: msg!(summary_avro_consumer), kind: CommandKind::Registry },
        CommandInfo { name: AVRO_PRODUCER, summary: msg!(summary_avro_producer), kind: CommandKind::Registry },
        CommandInfo { name: START, summary: msg!(summary_schema_registry_start), kind: CommandKind::Registry },
        CommandInfo { name: STOP, summary: msg!(summary_schema_registry_stop), kind: CommandKind::Registry },
    ],
    program,
    page: |name| match name {
        START | STOP => Some(start::manual_page()),
        AVRO_CONSUMER | AVRO_PRODUCER => tools::manual_page(name).map(|page| page.text()),
        _ => None,
    },
    class: |name| (name == "SchemaRegistryMain").then(|| MAIN_CLASS.to_owned()),
    release: None,
};

/// Where the stock configuration is installed: as in Confluent's packages, and next to Kafka's own files.
pub const CONFIG_PATHS: [&str; 2] =
    ["etc/schema-registry/schema-registry.properties", "config/schema-registry.properties"];

/// The stock configuration.
pub const STOCK_CONFIG: &str = "listeners=http://0.0.0.0:8081
kafkastore.bootstrap.servers=PLAINTEXT://localhost:9092
kafkastore.topic=_schemas
schema.compatibility.level=backward
";

/// The Kafka tool that an Avro console tool runs, and whose options it takes.
pub fn console_tool_of(name: &str) -> Option<&'static str> {
    match name {
        AVRO_CONSUMER => Some("kafka-console-consumer"),
        AVRO_PRODUCER => Some("kafka-console-producer"),
        _ => None,
    }
}

fn program(name: &str, invocation: &Invocation) -> Option<Program> {
    let (process, startup_us) = match name {
        START => (JavaProcess::boxed(RegistryMain::default(), invocation), STARTUP_US),
        STOP => (JavaProcess::boxed(stop::StopScript::default(), invocation), 1000),
        AVRO_CONSUMER => (tools::consumer(invocation), STARTUP_US),
        AVRO_PRODUCER => (tools::producer(invocation), STARTUP_US),
        _ => return None,
    };
    Some(Program { process, reads_stdin: name == AVRO_PRODUCER, startup_us })
}
