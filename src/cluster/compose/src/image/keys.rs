//! Converts between the names of variables and the keys of properties.

use super::{Program, bitnami, zookeeper};
use crate::{Image, Server, file::is_among};

/// The variables after `KAFKA_` that configure the JVM or the logs in Apache's and Confluent's images.
const NOT_PROPERTIES: &str = "VERSION OPTS HEAP_OPTS JMX_OPTS JVM_PERFORMANCE_OPTS GC_LOG_OPTS LOG4J_OPTS LOG4J_LOGGERS \
    LOG4J_ROOT_LOGLEVEL TOOLS_LOG4J_LOGLEVEL";
const WURSTMEISTER_NOT_PROPERTIES: &str =
    "VERSION OPTS HEAP_OPTS JMX_OPTS JVM_PERFORMANCE_OPTS GC_LOG_OPTS HOME DEBUG LOG CREATE_TOPICS";

/// The property that a variable of a broker or a registry sets, if any.
pub(super) fn key_of(server: &Server, name: &str) -> Option<String> {
    if server.program == Program::SchemaRegistry {
        return name.strip_prefix("SCHEMA_REGISTRY_").map(with_escapes);
    }
    let is_confluent = matches!(server.image, Image::Confluent | Image::ConfluentLocal);
    if is_confluent && (name.starts_with("CONFLUENT_SUPPORT_") || name.starts_with("CONFLUENT_METRICS_")) {
        return Some(with_escapes(name));
    }
    let rest = name.strip_prefix("KAFKA_").filter(|rest| !rest.is_empty())?;
    match server.image {
        Image::Bitnami => {
            let key = dotted(rest.strip_prefix("CFG_").or_else(|| bitnami::alias(rest))?);
            Some(key.replace("sasl.ssl", "sasl_ssl").replace("sasl.plaintext", "sasl_plaintext"))
        }
        Image::Wurstmeister => (!is_among(rest, WURSTMEISTER_NOT_PROPERTIES)).then(|| dotted(rest)),
        Image::Apache if rest == "JMX_HOSTNAME" => None,
        Image::ConfluentLocal if rest.starts_with("REST_") => None,
        _ => (!is_among(rest, NOT_PROPERTIES)).then(|| with_escapes(rest)),
    }
}

pub(crate) fn variable_for(server: &Server, key: &str) -> String {
    if server.program == Program::ZooKeeper {
        return zookeeper::variable_for(server.image, key);
    }
    // A derived property records the variable of another property, such as `KAFKA_ADVERTISED_LISTENERS` for `listeners`.
    let current = server.properties.get(key).and_then(|property| property.variable.as_ref());
    if let Some(name) = current.filter(|name| key_of(server, name).is_some_and(|own| own == key)) {
        return name.clone();
    }
    let key = key.to_ascii_uppercase();
    let escaped = key.replace('_', "__").replace('-', "___").replace('.', "_");
    match server.image {
        _ if server.program == Program::SchemaRegistry => format!("SCHEMA_REGISTRY_{escaped}"),
        Image::Bitnami => format!("KAFKA_CFG_{}", key.replace('.', "_")),
        Image::Wurstmeister => format!("KAFKA_{}", key.replace('.', "_")),
        _ => format!("KAFKA_{escaped}"),
    }
}

fn dotted(name: &str) -> String {
    name.to_ascii_lowercase().replace('_', ".")
}

/// One underscore is a dot, two are an underscore, and three are a hyphen.
fn with_escapes(name: &str) -> String {
    dotted(name).replace("...", "-").replace("..", "_")
}

/// Whether a start script of this program may read a variable. Any name with the program's prefix counts, even a misspelled one.
pub(crate) fn is_read_by(program: Program, name: &str) -> bool {
    let (prefixes, names) = match program {
        Program::Kafka => (
            "KAFKA_ CONFLUENT_SUPPORT_ CONFLUENT_METRICS_",
            "CLUSTER_ID CLASSPATH ALLOW_PLAINTEXT_LISTENER BROKER_ID_COMMAND HOSTNAME_COMMAND PORT_COMMAND RACK_COMMAND \
             CUSTOM_INIT_SCRIPT",
        ),
        Program::ZooKeeper => ("ZOO_ ZOOKEEPER_", "ALLOW_ANONYMOUS_LOGIN KAFKA_OPTS"),
        Program::SchemaRegistry => return name.starts_with("SCHEMA_REGISTRY_"),
    };
    prefixes.split(' ').any(|prefix| name.starts_with(prefix)) || is_among(name, names)
}
