//! Tests across the converters and transforms.

pub(crate) mod fuzz;
mod limits;
mod oracle;

use crate::{JsonConverter, Props, SchemaAndValue};

pub(crate) fn props(pairs: &[(&str, &str)]) -> Props {
    pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}

/// Reads JSON, with its schema if it is an envelope. Nulls stay null.
pub(crate) fn value(json: Option<&str>) -> Result<SchemaAndValue, ottla_client::JavaError> {
    let has_schema = json.is_some_and(|json| json.starts_with("{\"schema\"")).to_string();
    JsonConverter::new(&props(&[("schemas.enable", &has_schema), ("replace.null.with.default", "false")]))?
        .deserialize(json.map(str::as_bytes))
}
