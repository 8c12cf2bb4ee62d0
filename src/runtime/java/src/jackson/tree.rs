//! The values that the parser builds.

use serde_json::Value;

/// A JSON value that is not an array or object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scalar {
    /// `null`.
    Null,
    /// `true` or `false`.
    Boolean(bool),
    /// A number, as the document has it.
    Number(String),
    /// A string.
    String(String),
}

/// A type that the parser can build, from the leaves up.
pub trait Tree: Sized {
    /// Builds a leaf.
    fn scalar(scalar: Scalar) -> Self;
    /// Builds an array.
    fn array(items: Vec<Self>) -> Self;
    /// Builds an object. The fields are in the document's order, and a name may be repeated.
    fn object(fields: Vec<(String, Self)>) -> Self;
}

impl Tree for Value {
    fn scalar(scalar: Scalar) -> Value {
        match scalar {
            Scalar::Null => Value::Null,
            Scalar::Boolean(value) => Value::Bool(value),
            Scalar::String(text) => Value::String(text),
            Scalar::Number(text) => {
                // Jackson reads a number beyond the range of a double as infinite, and prints it as a string.
                let number = text.parse::<i64>().map(Value::from).or_else(|_| serde_json::from_str(&text));
                number.unwrap_or_else(|_| Value::from(if text.starts_with('-') { "-Infinity" } else { "Infinity" }))
            }
        }
    }

    fn array(items: Vec<Value>) -> Value {
        Value::Array(items)
    }

    fn object(fields: Vec<(String, Value)>) -> Value {
        let mut object = serde_json::Map::new();
        object.extend(fields);
        Value::Object(object)
    }
}
