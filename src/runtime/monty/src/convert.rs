//! Conversions between Monty's objects and the values that cross to the engine.

use crate::limits::MAX_CALL_SIZE;
use monty_types::{
    MontyObject, ObjectRef,
    unstable::{MontyNode, node},
};
use ottla_interpreter::{Reply, Value};

/// How deeply the lists and dicts in an argument may nest.
const MAX_DEPTH: usize = 16;
/// What each value counts toward [`MAX_CALL_SIZE`], besides its text.
const VALUE_SIZE: usize = 32;

/// Why an argument cannot be sent to the engine.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ArgumentError {
    #[error("an argument of type '{0}' is not supported here")]
    Type(String),
    #[error("Python int too large to convert to C long")]
    Overflow,
    #[error("the arguments are larger than {} MiB or nested more than {MAX_DEPTH} levels deep", MAX_CALL_SIZE >> 20)]
    Size,
}

impl From<ArgumentError> for Reply {
    fn from(error: ArgumentError) -> Self {
        let class = match error {
            ArgumentError::Type(_) => "TypeError",
            ArgumentError::Overflow => "OverflowError",
            ArgumentError::Size => "ValueError",
        };
        Self::Raise { class: class.to_owned(), args: vec![Value::Str(error.to_string())] }
    }
}

/// Copies the arguments of a call.
pub(crate) fn to_values(args: &[ObjectRef<'_>]) -> Result<Vec<Value>, ArgumentError> {
    let mut size = 0;
    args.iter().map(|arg| to_value(*arg, 0, &mut size)).collect()
}

fn to_value(object: ObjectRef<'_>, depth: usize, size: &mut usize) -> Result<Value, ArgumentError> {
    let node = node(object);
    *size += VALUE_SIZE
        + match node {
            MontyNode::String(text) => text.len(),
            MontyNode::Bytes(bytes) => bytes.len(),
            _ => 0,
        };
    if depth > MAX_DEPTH || *size > MAX_CALL_SIZE {
        return Err(ArgumentError::Size);
    }
    let mut child = |child| to_value(child, depth + 1, size);
    Ok(match node {
        MontyNode::None => Value::None,
        MontyNode::Bool(value) => Value::Bool(*value),
        MontyNode::Int(value) => Value::Int(*value),
        MontyNode::BigInt(_) => return Err(ArgumentError::Overflow),
        MontyNode::Float(value) => Value::Float(*value),
        MontyNode::String(text) => Value::Str(text.clone()),
        MontyNode::Bytes(bytes) => Value::Bytes(bytes.clone()),
        MontyNode::Dict(_) => {
            let pairs = object.pairs().unwrap_or_default().into_iter();
            Value::Dict(pairs.map(|(key, value)| Ok((child(key)?, child(value)?))).collect::<Result<_, _>>()?)
        }
        _ => match object.items() {
            Some(items) => Value::List(items.into_iter().map(child).collect::<Result<_, _>>()?),
            None => child(enum_value(object).ok_or_else(|| ArgumentError::Type(object.type_name().to_owned()))?)?,
        },
    })
}

/// The `str` or `int` that a member of an enumeration such as a `StrEnum` stands for.
fn enum_value(object: ObjectRef<'_>) -> Option<ObjectRef<'_>> {
    object.pairs()?.into_iter().find(|(name, _)| name.as_str() == Some("_ot_value")).map(|(_, value)| value)
}

pub(crate) fn to_object(value: Value) -> MontyObject {
    match value {
        Value::None => MontyObject::none(),
        Value::Bool(value) => MontyObject::bool(value),
        Value::Int(value) => MontyObject::int(value),
        Value::Float(value) => MontyObject::float(value),
        Value::Str(text) => MontyObject::string(text),
        Value::Bytes(bytes) => MontyObject::bytes(bytes),
        Value::List(items) => MontyObject::list(items.into_iter().map(to_object)),
        Value::Dict(pairs) => MontyObject::dict(pairs.into_iter().map(|(k, v)| (to_object(k), to_object(v)))),
    }
}

/// Encodes a reply as the pair that `_call` in `_ottla.py` expects: `(None, value)`, `(class, args)` or `(signal, None)`.
pub(crate) fn reply_to_object(reply: Reply) -> MontyObject {
    let (kind, value) = match reply {
        Reply::Return(value) => (Value::None, value),
        Reply::Raise { class, args } => (Value::Str(class), Value::List(args)),
        Reply::Signal(number) => (Value::Int(number.into()), Value::None),
    };
    MontyObject::tuple([to_object(kind), to_object(value)])
}
