//! A Schema Registry, its client and the Avro console tools.

pub mod client;
mod display;
mod inspect;
mod launcher;
mod outline;
mod server;
mod tools;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use display::{Decoded, decode_to_json};
pub use inspect::{is_registry, port_of, properties_of, registry_of, schema_of};
pub use launcher::{CONFIG_PATHS, SCHEMA_REGISTRY, STOCK_CONFIG, console_tool_of};
pub use outline::{layout, parse_outline};
pub use tools::manual_page;
