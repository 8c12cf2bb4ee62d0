//! Tests through the crate's public interface.

mod api;
mod fuzz;
mod java;
mod limits;

use crate::Schema;

fn schema(text: &str) -> Schema {
    Schema::parse(text).unwrap()
}

/// A record `R` with the given fields.
fn record(fields: &str) -> Schema {
    schema(&format!(r#"{{"type":"record","name":"R","fields":[{fields}]}}"#))
}
