//! Serializers and deserializers, with Kafka's byte formats.

use std::rc::Rc;

use bytes::Bytes;

use super::{Exception, Value, Window};
use crate::state::{Reader, put_varint};

/// The last byte of a serialized table update says which values it has.
const OLD_ONLY: u8 = 0;
const NEW_ONLY: u8 = 1;
const NEW_AND_OLD: u8 = 2;

/// A serializer and its deserializer. Both map null to null.
#[derive(Clone, Debug)]
pub enum Serde {
    /// UTF-8.
    String,
    /// Eight bytes, big-endian.
    Long,
    /// An application's own format. Its functions never receive null.
    Custom {
        /// The serializer.
        serialize: fn(&Value) -> Result<Bytes, Exception>,
        /// The deserializer.
        deserialize: fn(&[u8]) -> Result<Value, Exception>,
    },
    /// A key and the start of its window, which has the given size in milliseconds.
    TimeWindowed(Rc<Serde>, i64),
    /// A key, and the end and start of its session.
    SessionWindowed(Rc<Serde>),
}

impl Serde {
    /// Serializes a value, or fails if it has another type.
    pub fn serialize(&self, value: &Value) -> Result<Option<Bytes>, Exception> {
        if value.is_null() { Ok(None) } else { self.encode(value).map(Some) }
    }

    /// Deserializes a value, or fails if the bytes are malformed.
    pub fn deserialize(&self, bytes: Option<&[u8]>) -> Result<Value, Exception> {
        bytes.map_or(Ok(Value::Null), |bytes| self.decode(bytes))
    }

    /// Serializes a value that must not be null.
    pub(crate) fn encode(&self, value: &Value) -> Result<Bytes, Exception> {
        Ok(match self {
            _ if value.is_null() => return Err(Exception::null_pointer()),
            Self::String => Bytes::copy_from_slice(value.text()?.as_bytes()),
            Self::Long => Bytes::copy_from_slice(&value.long()?.to_be_bytes()),
            Self::Custom { serialize, .. } => serialize(value)?,
            Self::TimeWindowed(inner, _) => {
                let (key, window) = value.windowed()?;
                [&inner.encode(key)?[..], &window.start_ms.to_be_bytes()].concat().into()
            }
            Self::SessionWindowed(inner) => {
                let (key, window) = value.windowed()?;
                [&inner.encode(key)?[..], &window.end_ms.to_be_bytes(), &window.start_ms.to_be_bytes()].concat().into()
            }
        })
    }

    pub(crate) fn decode(&self, bytes: &[u8]) -> Result<Value, Exception> {
        match self {
            Self::String => Ok(Value::from(&*String::from_utf8_lossy(bytes))),
            Self::Long => bytes.try_into().map(|bytes| Value::Long(i64::from_be_bytes(bytes))).map_err(|_| {
                let class = "org.apache.kafka.common.errors.SerializationException";
                Exception::new(class, "Size of data received by LongDeserializer is not 8")
            }),
            Self::Custom { deserialize, .. } => deserialize(bytes),
            Self::TimeWindowed(inner, size_ms) => {
                let (key, mut suffix) = Reader::split_suffix(bytes, 8)?;
                let start_ms = suffix.i64()?;
                let window = Window::new(start_ms, start_ms.saturating_add(*size_ms))?;
                Ok(Value::Windowed(inner.decode(key)?.into(), window))
            }
            Self::SessionWindowed(inner) => {
                let (key, mut suffix) = Reader::split_suffix(bytes, 16)?;
                let end_ms = suffix.i64()?;
                Ok(Value::Windowed(inner.decode(key)?.into(), Window::new(suffix.i64()?, end_ms)?))
            }
        }
    }

    /// Serializes an update for the repartition topic of a grouped table.
    pub(crate) fn encode_change(&self, new: &Value, old: &Value) -> Result<Bytes, Exception> {
        let bytes = match (self.serialize(new)?, self.serialize(old)?) {
            (Some(new), Some(old)) => {
                let mut length = Vec::new();
                put_varint(&mut length, new.len());
                [&length[..], &new, &old, &[NEW_AND_OLD]].concat()
            }
            (Some(new), None) => [&new[..], &[NEW_ONLY]].concat(),
            (None, Some(old)) => [&old[..], &[OLD_ONLY]].concat(),
            (None, None) => return Err(Exception::null_pointer()),
        };
        Ok(bytes.into())
    }

    /// Deserializes the new and the old value of an update.
    pub(crate) fn decode_change(&self, bytes: Option<&[u8]>) -> Result<(Value, Value), Exception> {
        let (values, mut flag) = Reader::split_suffix(bytes.ok_or_else(Exception::null_pointer)?, 1)?;
        match flag.u8()? {
            OLD_ONLY => Ok((Value::Null, self.decode(values)?)),
            NEW_ONLY => Ok((self.decode(values)?, Value::Null)),
            NEW_AND_OLD => {
                let mut reader = Reader(values);
                let length = reader.varint()?;
                Ok((self.decode(reader.take(length)?)?, self.decode(reader.0)?))
            }
            flag => Err(Exception::streams(format!(
                "Encountered unknown byte value `{}` for encodingFlag in ChangedDeserializer.",
                flag.cast_signed()
            ))),
        }
    }
}

/// The serdes of a key and a value. A missing one is inherited from upstream, or else is the application's default.
#[derive(Clone, Debug, Default)]
pub struct Serdes {
    /// The key's serde.
    pub key: Option<Serde>,
    /// The value's serde.
    pub value: Option<Serde>,
}

impl Serdes {
    /// Sets both serdes.
    pub fn with(key: Serde, value: Serde) -> Self {
        Self { key: Some(key), value: Some(value) }
    }

    /// Sets only the value's serde.
    pub fn value(value: Serde) -> Self {
        Self { key: None, value: Some(value) }
    }

    pub(crate) fn or(&self, fallback: &Self) -> Self {
        let key = self.key.as_ref().or(fallback.key.as_ref()).cloned();
        Self { key, value: self.value.as_ref().or(fallback.value.as_ref()).cloned() }
    }

    pub(crate) fn key_only(&self) -> Self {
        Self { key: self.key.clone(), value: None }
    }

    pub(crate) fn value_only(&self) -> Self {
        Self { key: None, value: self.value.clone() }
    }

    pub(crate) fn key_serde(&self) -> &Serde {
        self.key.as_ref().unwrap_or(&Serde::String)
    }

    pub(crate) fn value_serde(&self) -> &Serde {
        self.value.as_ref().unwrap_or(&Serde::String)
    }
}
