//! The modules that a program can import.

use crate::{
    rejection::Rejection,
    rewrite::{self, Item},
};
use std::sync::OnceLock;

/// The module that rewritten code calls.
pub(crate) const RUNTIME: &str = "_ottla";

/// The modules that implement exceptions and classes, and therefore use Monty's own.
pub(crate) const LOW_LEVEL: &[&str] = &[RUNTIME, "_exceptions", "_inheritance"];

/// The modules that define `_ot_NAME` helpers, and `_builtin_NAME` replacements for built-in functions.
pub(crate) const BUILTIN_PROVIDERS: &[&str] = &[RUNTIME, "_builtins", "_operations", "_attributes", "_imports"];

/// The modules that are written in Python. In one of them, an import of its own name gives Monty's module of that name.
const MODULES: &[(&str, &str)] = &[
    ("_attributes", include_str!("../python/_attributes.py")),
    ("_builtins", include_str!("../python/_builtins.py")),
    ("_exceptions", include_str!("../python/_exceptions.py")),
    ("_gaps", include_str!("../python/_gaps.py")),
    ("_imports", include_str!("../python/_imports.py")),
    ("_inheritance", include_str!("../python/_inheritance.py")),
    ("_io", include_str!("../python/_io.py")),
    ("_operations", include_str!("../python/_operations.py")),
    ("_ottla", include_str!("../python/_ottla.py")),
    ("_report", include_str!("../python/_report.py")),
    ("argparse", include_str!("../python/argparse.py")),
    ("atexit", include_str!("../python/atexit.py")),
    ("configparser", include_str!("../python/configparser.py")),
    ("confluent_kafka", include_str!("../python/confluent_kafka/__init__.py")),
    ("confluent_kafka._client", include_str!("../python/confluent_kafka/_client.py")),
    ("confluent_kafka._cluster", include_str!("../python/confluent_kafka/_cluster.py")),
    ("confluent_kafka._configs", include_str!("../python/confluent_kafka/_configs.py")),
    ("confluent_kafka._consumer", include_str!("../python/confluent_kafka/_consumer.py")),
    ("confluent_kafka._error", include_str!("../python/confluent_kafka/_error.py")),
    ("confluent_kafka._error_table", include_str!("../python/confluent_kafka/_error_table.py")),
    ("confluent_kafka._futures", include_str!("../python/confluent_kafka/_futures.py")),
    ("confluent_kafka._groups", include_str!("../python/confluent_kafka/_groups.py")),
    ("confluent_kafka._metadata", include_str!("../python/confluent_kafka/_metadata.py")),
    ("confluent_kafka._producer", include_str!("../python/confluent_kafka/_producer.py")),
    ("confluent_kafka._values", include_str!("../python/confluent_kafka/_values.py")),
    ("confluent_kafka.admin", include_str!("../python/confluent_kafka/admin.py")),
    ("confluent_kafka.avro", include_str!("../python/confluent_kafka/avro.py")),
    ("confluent_kafka.deserializing_consumer", include_str!("../python/confluent_kafka/deserializing_consumer.py")),
    ("confluent_kafka.error", include_str!("../python/confluent_kafka/error.py")),
    ("confluent_kafka.schema_registry", include_str!("../python/confluent_kafka/schema_registry/__init__.py")),
    (
        "confluent_kafka.schema_registry._avro_logical",
        include_str!("../python/confluent_kafka/schema_registry/_avro_logical.py"),
    ),
    (
        "confluent_kafka.schema_registry._avro_reader",
        include_str!("../python/confluent_kafka/schema_registry/_avro_reader.py"),
    ),
    (
        "confluent_kafka.schema_registry._avro_schema",
        include_str!("../python/confluent_kafka/schema_registry/_avro_schema.py"),
    ),
    (
        "confluent_kafka.schema_registry._avro_writer",
        include_str!("../python/confluent_kafka/schema_registry/_avro_writer.py"),
    ),
    ("confluent_kafka.schema_registry._models", include_str!("../python/confluent_kafka/schema_registry/_models.py")),
    ("confluent_kafka.schema_registry._rest", include_str!("../python/confluent_kafka/schema_registry/_rest.py")),
    (
        "confluent_kafka.schema_registry._subjects",
        include_str!("../python/confluent_kafka/schema_registry/_subjects.py"),
    ),
    ("confluent_kafka.schema_registry.avro", include_str!("../python/confluent_kafka/schema_registry/avro.py")),
    ("confluent_kafka.schema_registry.error", include_str!("../python/confluent_kafka/schema_registry/error.py")),
    (
        "confluent_kafka.schema_registry.json_schema",
        include_str!("../python/confluent_kafka/schema_registry/_other_formats.py"),
    ),
    (
        "confluent_kafka.schema_registry.protobuf",
        include_str!("../python/confluent_kafka/schema_registry/_other_formats.py"),
    ),
    (
        "confluent_kafka.schema_registry.schema_registry_client",
        include_str!("../python/confluent_kafka/schema_registry/schema_registry_client.py"),
    ),
    ("confluent_kafka.serialization", include_str!("../python/confluent_kafka/serialization.py")),
    ("confluent_kafka.serializing_producer", include_str!("../python/confluent_kafka/serializing_producer.py")),
    ("contextlib", include_str!("../python/contextlib.py")),
    ("csv", include_str!("../python/csv.py")),
    ("dataclasses", include_str!("../python/dataclasses.py")),
    ("datetime", include_str!("../python/datetime.py")),
    ("enum", include_str!("../python/enum.py")),
    ("functools", include_str!("../python/functools.py")),
    ("json", include_str!("../python/json/__init__.py")),
    ("json.decoder", include_str!("../python/json/decoder.py")),
    ("json.tool", include_str!("../python/json/tool.py")),
    ("kafka", include_str!("../python/kafka/__init__.py")),
    ("kafka._client", include_str!("../python/kafka/_client.py")),
    ("kafka._config", include_str!("../python/kafka/_config.py")),
    ("kafka._error_table", include_str!("../python/kafka/_error_table.py")),
    ("kafka._security", include_str!("../python/kafka/_security.py")),
    ("kafka.admin", include_str!("../python/kafka/admin.py")),
    ("kafka.consumer", include_str!("../python/kafka/consumer/__init__.py")),
    ("kafka.consumer._settings", include_str!("../python/kafka/consumer/_settings.py")),
    ("kafka.consumer.fetcher", include_str!("../python/kafka/consumer/fetcher.py")),
    ("kafka.consumer.group", include_str!("../python/kafka/consumer/group.py")),
    ("kafka.consumer.subscription_state", include_str!("../python/kafka/consumer/subscription_state.py")),
    (
        "kafka.coordinator.assignors.cooperative_sticky",
        include_str!("../python/kafka/coordinator/assignors/cooperative_sticky.py"),
    ),
    ("kafka.coordinator.assignors.range", include_str!("../python/kafka/coordinator/assignors/range.py")),
    ("kafka.coordinator.assignors.roundrobin", include_str!("../python/kafka/coordinator/assignors/roundrobin.py")),
    ("kafka.errors", include_str!("../python/kafka/errors.py")),
    ("kafka.future", include_str!("../python/kafka/future.py")),
    ("kafka.partitioner", include_str!("../python/kafka/partitioner.py")),
    ("kafka.producer", include_str!("../python/kafka/producer/__init__.py")),
    ("kafka.producer.future", include_str!("../python/kafka/producer/future.py")),
    ("kafka.producer.kafka", include_str!("../python/kafka/producer/kafka.py")),
    ("kafka.serializer", include_str!("../python/kafka/serializer.py")),
    ("kafka.structs", include_str!("../python/kafka/structs.py")),
    ("ledger", include_str!("../python/ledger.py")),
    ("logging", include_str!("../python/logging.py")),
    ("math", include_str!("../python/math.py")),
    ("os", include_str!("../python/os/__init__.py")),
    ("os.path", include_str!("../python/os/path.py")),
    ("pathlib", include_str!("../python/pathlib.py")),
    ("pprint", include_str!("../python/pprint.py")),
    ("random", include_str!("../python/random.py")),
    ("search", include_str!("../python/search.py")),
    ("signal", include_str!("../python/signal.py")),
    ("six.moves", include_str!("../python/six/moves.py")),
    ("socket", include_str!("../python/socket.py")),
    ("string", include_str!("../python/string.py")),
    ("struct", include_str!("../python/struct.py")),
    ("sys", include_str!("../python/sys.py")),
    ("time", include_str!("../python/time.py")),
    ("traceback", include_str!("../python/traceback.py")),
    ("typing", include_str!("../python/typing.py")),
    ("uuid", include_str!("../python/uuid.py")),
    ("zlib", include_str!("../python/zlib.py")),
];

/// Monty's modules that are used as they are.
const NATIVE_MODULES: &[&str] =
    &["base64", "binascii", "bisect", "collections", "copy", "decimal", "hashlib", "itertools", "re", "unicodedata"];

/// The name of a module that is written in Python, if it exists.
pub(crate) fn find(name: &str) -> Option<&'static str> {
    MODULES.iter().map(|(known, _)| *known).find(|known| *known == name)
}

pub(crate) fn is_native(name: &str) -> bool {
    NATIVE_MODULES.contains(&name)
}

/// Whether a program can import a built-in module of this name.
pub(crate) fn exists(name: &str) -> bool {
    !name.starts_with('_') && (find(name).is_some() || is_native(name))
}

/// The definitions of a module, rewritten on first use.
pub(crate) fn items(name: &str) -> Result<&'static [Item], Rejection> {
    static ITEMS: [OnceLock<Result<Vec<Item>, Rejection>>; MODULES.len()] = [const { OnceLock::new() }; MODULES.len()];
    let index = MODULES.iter().position(|(known, _)| *known == name);
    let index = index.ok_or_else(|| Rejection::unsupported(1, &format!("the module '{name}'")))?;
    let (name, source) = MODULES[index];
    ITEMS[index].get_or_init(|| rewrite::module(name, source)).as_deref().map_err(|error| Rejection::Refused {
        line: 1,
        message: format!("Ottla's module '{name}' has an error: {error:?}."),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_module_is_within_the_subset() {
        for (name, _) in MODULES {
            items(name).unwrap();
        }
    }
}
