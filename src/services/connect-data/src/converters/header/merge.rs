//! Finds a common schema for the items of a parsed list or map.

use crate::data::{Schema, SchemaAndValue, Type, Value};

/// The common schema, if there is one, and the items converted to it. Returns `None` if an item cannot be converted.
pub(super) fn align(items: Vec<SchemaAndValue>) -> Option<(Option<Schema>, Vec<Value>)> {
    let mut schemas = items.iter().filter_map(|item| item.schema.clone());
    let common = schemas.next().and_then(|first| schemas.try_fold(first, wider));
    let convert = |item: SchemaAndValue| match (&common, item.value) {
        (Some(_), Value::Null) => None,
        (Some(schema), value) if schema.name.is_none() && is_number(schema.ty) => value.to_number(schema.ty),
        (_, value) => Some(value),
    };
    let values = items.into_iter().map(convert).collect::<Option<_>>()?;
    Some((common, values))
}

fn is_number(ty: Type) -> bool {
    ty as u8 <= Type::Float64 as u8
}

fn wider(previous: Schema, next: Schema) -> Option<Schema> {
    match is_number(previous.ty) && is_number(next.ty) {
        true if previous.ty as u8 > next.ty as u8 => Some(previous),
        true => Some(next),
        false => (previous.ty == next.ty).then_some(next),
    }
}
