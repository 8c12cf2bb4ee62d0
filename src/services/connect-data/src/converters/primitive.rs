//! `ByteArrayConverter`, `BooleanConverter` and the converters for big-endian numbers.

use crate::data::{Schema, SchemaAndValue, Type, Value};
use crate::error::{Result, class_cast, data_exception};
use bytes::Bytes;
use ottla_client::JavaError;

/// A converter for one type.
#[derive(Clone, Copy, Debug)]
pub(super) struct Primitive {
    /// The class name without `Converter`.
    name: &'static str,
    ty: Type,
    size: usize,
}

impl Primitive {
    pub(super) fn named(class: &str) -> Option<Primitive> {
        let all = [
            ("Boolean", Type::Boolean, 1),
            ("ByteArray", Type::Bytes, 0),
            ("Double", Type::Float64, 8),
            ("Float", Type::Float32, 4),
            ("Integer", Type::Int32, 4),
            ("Long", Type::Int64, 8),
            ("Short", Type::Int16, 2),
        ];
        all.into_iter().find(|(name, ..)| class.starts_with(name)).map(|(name, ty, size)| Primitive { name, ty, size })
    }

    pub(super) fn write(self, data: &SchemaAndValue) -> Result<Option<Bytes>> {
        let (name, class) = (self.name, data.value.java_class());
        let is_number = !matches!(self.ty, Type::Boolean | Type::Bytes);
        if let Some(schema) = data.schema.as_ref().filter(|schema| !is_number && schema.ty != self.ty) {
            return Err(data_exception(format!("Invalid schema type for {name}Converter: {}", schema.ty)));
        }
        Ok(Some(match (&data.value, self.ty) {
            (Value::Null, _) => return Ok(None),
            (Value::Bytes(bytes), Type::Bytes) => bytes.clone(),
            (Value::Boolean(value), Type::Boolean) => vec![u8::from(*value)].into(),
            (Value::Int16(number), Type::Int16) => number.to_be_bytes().to_vec().into(),
            (Value::Int32(number), Type::Int32) => number.to_be_bytes().to_vec().into(),
            (Value::Int64(number), Type::Int64) => number.to_be_bytes().to_vec().into(),
            (Value::Float32(number), Type::Float32) => number.to_be_bytes().to_vec().into(),
            (Value::Float64(number), Type::Float64) => number.to_be_bytes().to_vec().into(),
            _ if is_number => {
                let target =
                    format!("java.lang.{}", if data.value.to_number(Type::Int64).is_some() { name } else { "Number" });
                let message = format!("Failed to serialize to {} (was class {class}): ", name.to_lowercase());
                return Err(data_exception(message).caused_by(class_cast(class, &target)));
            }
            _ => {
                return Err(data_exception(format!(
                    "{name}Converter is not compatible with objects of type class {class}"
                )));
            }
        }))
    }

    pub(super) fn read(self, bytes: Option<&Bytes>) -> Result<SchemaAndValue> {
        let value = match bytes {
            None => Value::Null,
            Some(bytes) if self.ty == Type::Bytes => Value::Bytes(bytes.clone()),
            Some(bytes) => self.decode(bytes).map_err(|reason| {
                let cause = JavaError::kafka("SerializationException", reason);
                data_exception(format!("Failed to deserialize {}: ", self.name.to_lowercase())).caused_by(cause)
            })?,
        };
        Ok(SchemaAndValue::new(Schema::nullable(self.ty), value))
    }

    fn decode(self, bytes: &[u8]) -> std::result::Result<Value, String> {
        if bytes.len() != self.size {
            let name = if matches!(self.ty, Type::Float32 | Type::Float64) { "" } else { self.name };
            return Err(format!("Size of data received by {name}Deserializer is not {}", self.size));
        }
        let bits = bytes.iter().fold(0, |bits, byte| bits << 8 | u64::from(*byte));
        Ok(match self.ty {
            Type::Boolean if bits > 1 => {
                return Err(format!("Unexpected byte received by BooleanDeserializer: {}", bits as i8));
            }
            Type::Boolean => Value::Boolean(bits == 1),
            Type::Int16 => Value::Int16(bits as i16),
            Type::Int32 => Value::Int32(bits as i32),
            Type::Float32 => Value::Float32(f32::from_bits(bits as u32)),
            Type::Float64 => Value::Float64(f64::from_bits(bits)),
            _ => Value::Int64(bits as i64),
        })
    }
}
