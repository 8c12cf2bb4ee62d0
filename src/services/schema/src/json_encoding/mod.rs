//! Avro's JSON encoding, in which a union's value names its branch: `{"string": "hi"}`.

mod read;

pub use read::from_json;

use crate::schema::Graph;
use crate::{Error, Json, Schema, Value, decode, encode};

/// Prints `value` in Avro's JSON encoding. It takes the same values as [`encode`].
pub fn to_json(schema: &Schema, value: &Value) -> Result<String, Error> {
    // The round trip checks the value, orders its fields and chooses its branches.
    let value = decode(schema, &encode(schema, value)?)?;
    let mut text = String::new();
    for c in write(schema.graph(), schema.id(), &value).to_string().chars() {
        // Jackson escapes a character that Java stores as two surrogates, such as an emoji.
        match *c.encode_utf16(&mut [0; 2]) {
            [high, low] => text += &format!("\\u{high:04X}\\u{low:04X}"),
            _ => text.push(c),
        }
    }
    Ok(text)
}

fn write(graph: &Graph, id: usize, value: &Value) -> Json {
    let node = &graph[id];
    match value {
        Value::Union(_, value) if **value == Value::Null => Json::Null,
        Value::Union(index, value) => {
            let branch = node.children[*index];
            Json::Object(vec![(graph[branch].full_name().to_owned(), write(graph, branch, value))])
        }
        Value::Record(values) => {
            let fields = node.fields.iter().zip(values);
            Json::Object(
                fields.map(|(field, (name, value))| (name.clone(), write(graph, field.schema, value))).collect(),
            )
        }
        Value::Map(entries) => Json::Object(
            entries.iter().map(|(key, value)| (key.clone(), write(graph, node.children[0], value))).collect(),
        ),
        Value::Array(items) => Json::Array(items.iter().map(|item| write(graph, node.children[0], item)).collect()),
        scalar => scalar.to_plain_json(),
    }
}
