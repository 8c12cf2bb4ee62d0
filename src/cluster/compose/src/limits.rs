//! The limits that bound the work and the memory that a file can cause.

use crate::ComposeError;

/// The largest Compose file, `.env` file or `env_file`.
pub const MAX_FILE_BYTES: usize = 256 << 10;
/// The deepest nesting of YAML collections, and of variables in each other's defaults.
pub(crate) const MAX_DEPTH: usize = 32;
/// The maximum number of YAML nodes, with aliases expanded.
pub(crate) const MAX_NODES: usize = 50_000;
/// The maximum size of the text after expanding aliases. It applies separately to the text of variables and environment files.
pub(crate) const MAX_EXPANDED_BYTES: usize = 2 << 20;
/// The longest variable of a service that runs.
pub(crate) const MAX_VALUE_BYTES: usize = 16 << 10;
pub(crate) const MAX_SERVICES: usize = 100;
/// The maximum number of published ports of all services, with ranges expanded.
pub(crate) const MAX_PORTS: usize = 4096;
/// The maximum number of `env_file`s that are looked up.
pub(crate) const MAX_ENV_FILES: usize = 32;
/// The maximum number of entries in `KAFKA_CREATE_TOPICS`.
pub(crate) const MAX_TOPICS: usize = 100;
/// The maximum number of servers of each kind: brokers, dedicated controllers, ZooKeeper servers and registries.
pub(crate) const MAX_SERVERS: usize = 9;

pub(crate) fn exceeded(message: String) -> ComposeError {
    ComposeError::Limit { message }
}
