//! Avro values, and the budget that bounds their size while they are built.

use crate::limits::{MAX_DECODED_BYTES, MAX_DECODED_ITEMS, MAX_VALUE_DEPTH};
use crate::{Error, ErrorKind, Json, Type};

/// An Avro value. A logical type has the value of its underlying type.
#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    /// `null`.
    Null,
    /// A `boolean`.
    Boolean(bool),
    /// An `int`.
    Int(i32),
    /// A `long`.
    Long(i64),
    /// A `float`.
    Float(f32),
    /// A `double`.
    Double(f64),
    /// `bytes`.
    Bytes(Vec<u8>),
    /// A `string`.
    String(String),
    /// A record's fields by name. Decoding gives them in the schema's order; encoding takes any order.
    Record(Vec<(String, Value)>),
    /// An enum's symbol.
    Enum(String),
    /// An array's items.
    Array(Vec<Value>),
    /// A map's entries, in the order of the data.
    Map(Vec<(String, Value)>),
    /// The bytes of a `fixed`.
    Fixed(Vec<u8>),
    /// The index of a union's branch, and its value. Decoding always gives this for a union. Encoding also takes a
    /// bare value, and uses the first branch of the value's type.
    Union(usize, Box<Value>),
}

impl Value {
    /// The value inside a union, or else the value itself.
    pub fn without_union(&self) -> &Value {
        match self {
            Self::Union(_, value) => value,
            value => value,
        }
    }

    /// The field `name` of a record, or the entry `name` of a map.
    pub fn get(&self, name: &str) -> Option<&Value> {
        match self.without_union() {
            Self::Record(entries) | Self::Map(entries) => {
                entries.iter().find(|(key, _)| key == name).map(|(_, value)| value)
            }
            _ => None,
        }
    }

    /// The value's type.
    pub fn kind(&self) -> Type {
        match self {
            Self::Null => Type::Null,
            Self::Boolean(_) => Type::Boolean,
            Self::Int(_) => Type::Int,
            Self::Long(_) => Type::Long,
            Self::Float(_) => Type::Float,
            Self::Double(_) => Type::Double,
            Self::Bytes(_) => Type::Bytes,
            Self::String(_) => Type::String,
            Self::Record(_) => Type::Record,
            Self::Enum(_) => Type::Enum,
            Self::Array(_) => Type::Array,
            Self::Map(_) => Type::Map,
            Self::Fixed(_) => Type::Fixed,
            Self::Union(..) => Type::Union,
        }
    }

    /// The value as plain JSON, for display: unlike [`to_json`](crate::to_json), it does not name a union's branch.
    pub fn to_plain_json(&self) -> Json {
        match self {
            Self::Null => Json::Null,
            Self::Boolean(value) => Json::Boolean(*value),
            Self::Int(value) => Json::from(i64::from(*value)),
            Self::Long(value) => Json::from(*value),
            Self::Float(value) => Json::from(*value),
            Self::Double(value) => Json::from(*value),
            Self::Bytes(bytes) | Self::Fixed(bytes) => Json::String(bytes.iter().copied().map(char::from).collect()),
            Self::String(text) | Self::Enum(text) => Json::String(text.clone()),
            Self::Array(items) => Json::Array(items.iter().map(Self::to_plain_json).collect()),
            Self::Record(entries) | Self::Map(entries) => {
                Json::Object(entries.iter().map(|(key, value)| (key.clone(), value.to_plain_json())).collect())
            }
            Self::Union(_, value) => value.to_plain_json(),
        }
    }
}

/// Counts what has been built of one value.
#[derive(Default)]
pub(crate) struct Budget {
    items: usize,
    bytes: usize,
}

impl Budget {
    /// Counts one more value, at `depth`.
    pub(crate) fn item(&mut self, depth: usize) -> Result<(), Error> {
        check_depth(depth)?;
        self.items(1)
    }

    /// Counts work that costs as much as `count` values.
    pub(crate) fn items(&mut self, count: usize) -> Result<(), Error> {
        self.items += count;
        if self.items > MAX_DECODED_ITEMS {
            return Err(Error::new(ErrorKind::Limit, format!("The value has more than {MAX_DECODED_ITEMS} items")));
        }
        Ok(())
    }

    /// Counts `length` more bytes.
    pub(crate) fn bytes(&mut self, length: usize) -> Result<(), Error> {
        self.bytes = self.bytes.saturating_add(length);
        if self.bytes > MAX_DECODED_BYTES {
            return Err(Error::new(ErrorKind::Limit, format!("The value is larger than {MAX_DECODED_BYTES} bytes")));
        }
        Ok(())
    }

    /// Counts and copies `text`.
    pub(crate) fn copy(&mut self, text: &str) -> Result<String, Error> {
        self.bytes(text.len())?;
        Ok(text.to_owned())
    }
}

pub(crate) fn check_depth(depth: usize) -> Result<(), Error> {
    if depth > MAX_VALUE_DEPTH { Err(Error::too_deep("value", MAX_VALUE_DEPTH)) } else { Ok(()) }
}
