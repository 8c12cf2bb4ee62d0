//! `kafka-avro-console-producer` and `kafka-avro-console-consumer`: Kafka's console tools with another line reader and
//! formatter.

mod formatter;
mod manual;
mod reader;

pub use manual::manual_page;

use crate::{
    client::Properties,
    launcher::{AVRO_CONSUMER, AVRO_PRODUCER, console_tool_of},
};
use ottla_client::JavaError;
use ottla_command::program::Invocation;
use ottla_console_clients::{ConsoleConsumer, ConsoleProducer, FormatterClass, ReaderClass};
use ottla_java::JavaProcess;
use ottla_world::Process;

const READER: &str = "io.confluent.kafka.formatter.AvroMessageReader";
const FORMATTER: &str = "io.confluent.kafka.formatter.AvroMessageFormatter";
const DEFAULT_URL: &str = "http://localhost:8081";

pub(crate) fn producer(invocation: &Invocation) -> Box<dyn Process> {
    let main = ConsoleProducer::with_reader(ReaderClass { name: READER, configure: reader::configure });
    JavaProcess::boxed(main, &kafka_invocation(invocation, AVRO_PRODUCER, "--line-reader", READER))
}

pub(crate) fn consumer(invocation: &Invocation) -> Box<dyn Process> {
    let main = ConsoleConsumer::with_formatter(FormatterClass { name: FORMATTER, configure: formatter::configure });
    JavaProcess::boxed(main, &kafka_invocation(invocation, AVRO_CONSUMER, "--formatter", FORMATTER))
}

/// The command line that the script passes to Kafka's tool: `option` names `class`, unless the user gave the option.
fn kafka_invocation(invocation: &Invocation, script: &str, option: &str, class: &str) -> Invocation {
    let mut call = invocation.clone();
    call.name = console_tool_of(script).unwrap_or(script).to_owned();
    if !call.args.iter().any(|word| word == option) {
        call.args.splice(..0, [option.to_owned(), class.to_owned()]);
    }
    call
}

fn with_default_url(properties: &Properties) -> Properties {
    let mut properties = properties.clone();
    properties.entry("schema.registry.url".to_owned()).or_insert_with(|| DEFAULT_URL.to_owned());
    properties
}

fn is_true(properties: &Properties, name: &str) -> bool {
    properties.get(name).is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
}

/// The error for a property that names an unknown class.
fn unknown_class(property: &str, class: &str) -> JavaError {
    JavaError::config(format!("Error initializing {property}: {class}"))
}
