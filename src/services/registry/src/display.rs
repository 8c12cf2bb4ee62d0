//! Serialized keys and values as text, for the Avro console consumer and the web console.

use ottla_schema::{Error, Schema, Type, Value, decode, to_json, wire};

/// A key or value that starts like Confluent's wire format.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded {
    /// The ID of the writer's schema.
    pub id: i32,
    /// The data in Avro's JSON encoding, or why it does not match the schema. `None` if the schema is unknown.
    pub json: Option<Result<String, Error>>,
}

/// Decodes a key or value, unless it lacks the magic byte and a positive ID. `schema_by_id` looks up the writer's schema.
pub fn decode_to_json(bytes: &[u8], schema_by_id: &dyn Fn(i32) -> Option<Schema>) -> Option<Decoded> {
    // A small 64-bit number also starts with five zeros.
    let (id, data) = wire::split(bytes).ok().filter(|(id, _)| *id > 0)?;
    let json = schema_by_id(id).map(|schema| json_text(&schema, &decode_data(&schema, data)?));
    Some(Decoded { id, json })
}

/// Decodes what follows the schema ID. Confluent's format has no length before a value that is only bytes.
pub(crate) fn decode_data(writer: &Schema, data: &[u8]) -> Result<Value, Error> {
    if writer.kind() == Type::Bytes { Ok(Value::Bytes(data.to_vec())) } else { decode(writer, data) }
}

/// A value in Avro's JSON encoding. Java derives the schema from the value, so the outermost union is not named.
pub(crate) fn json_text(schema: &Schema, value: &Value) -> Result<String, Error> {
    match value {
        Value::Union(branch, value) => to_json(schema.branches().get(*branch).unwrap_or(schema), value),
        value => to_json(schema, value),
    }
}
