//! Converters between Connect's values and the bytes of a record's key, value and headers.

mod avro;
mod header;
mod json;
mod primitive;
mod string;

pub(crate) use header::parse_string;
pub use json::JsonConverter;

use crate::config::{ConfigDef, ConfigKey, ConfigType, Importance, Props, Validator};
use crate::data::SchemaAndValue;
use crate::error::Result;
use crate::plugins::{self, Plugin, PluginKind};
use avro::AvroConverter;
use bytes::Bytes;
use ottla_world::{Context, Input, Time};
use primitive::Primitive;
use std::task::Poll;
use string::Charset;

/// A converter that needs no registry.
#[derive(Clone, Debug)]
enum Format {
    String(Charset),
    Json(JsonConverter),
    Primitive(Primitive),
    SimpleHeader,
}

impl Format {
    fn new(plugin: &Plugin, props: &Props) -> Result<Format> {
        Ok(match plugin.short_name() {
            "JsonConverter" => Format::Json(JsonConverter::new(props)?),
            "StringConverter" => Format::String(Charset::new(props)?),
            name => Primitive::named(name).map_or(Format::SimpleHeader, Format::Primitive),
        })
    }

    fn write(&self, data: &SchemaAndValue) -> Result<Option<Bytes>> {
        match self {
            Format::String(charset) => Ok(charset.write(data)),
            Format::Json(json) => json.serialize(data),
            Format::Primitive(primitive) => primitive.write(data),
            Format::SimpleHeader => Ok(header::write(data)),
        }
    }

    fn read(&self, bytes: Option<&Bytes>) -> Result<SchemaAndValue> {
        match self {
            Format::String(charset) => Ok(charset.read(bytes)),
            Format::Json(json) => json.deserialize(bytes.map(|bytes| &bytes[..])),
            Format::Primitive(primitive) => primitive.read(bytes),
            Format::SimpleHeader => Ok(header::read(bytes)),
        }
    }
}

#[derive(Clone, Debug)]
enum Kind {
    Local(Format),
    Avro(Box<AvroConverter>),
}

/// A configured key or value converter.
///
/// The Avro converter returns `Poll::Pending` while it waits for the Schema Registry. The task then passes every input
/// to [`Converter::handle`], and repeats the call with the same arguments.
#[derive(Clone, Debug)]
pub struct Converter {
    plugin: Plugin,
    kind: Kind,
}

impl Converter {
    /// Creates the converter with this class or alias. `props` are its settings without the prefix `key.converter.` or
    /// `value.converter.`.
    ///
    /// # Errors
    /// The class is not a converter, or a setting is invalid.
    pub fn new(class: &str, props: &Props, is_key: bool) -> Result<Converter> {
        let plugin =
            plugins::load(PluginKind::Converter, if is_key { "key.converter" } else { "value.converter" }, class)?;
        let kind = match plugin.class == plugins::AVRO_CONVERTER {
            true => Kind::Avro(Box::new(AvroConverter::new(props, is_key)?)),
            false => Kind::Local(Format::new(&plugin, props)?),
        };
        Ok(Converter { plugin, kind })
    }

    /// The converter's class.
    pub fn plugin(&self) -> &Plugin {
        &self.plugin
    }

    /// Serializes a key or value for `topic` (`fromConnectData`). `None` is null.
    pub fn from_connect(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        data: &SchemaAndValue,
    ) -> Poll<Result<Option<Bytes>>> {
        match &mut self.kind {
            Kind::Local(format) => Poll::Ready(format.write(data)),
            Kind::Avro(avro) => avro.write(cx, topic, data),
        }
    }

    /// Deserializes a key or value from `topic` (`toConnectData`). The record's `headers` may hold a schema ID.
    pub fn to_connect(
        &mut self,
        cx: &mut Context<'_>,
        topic: &str,
        headers: &[(String, Option<Bytes>)],
        bytes: Option<&Bytes>,
    ) -> Poll<Result<SchemaAndValue>> {
        match &mut self.kind {
            Kind::Local(format) => Poll::Ready(format.read(bytes)),
            Kind::Avro(avro) => avro.read(cx, topic, headers, bytes),
        }
    }

    /// Takes one of the process's inputs. Inputs for other connections are ignored.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        if let Kind::Avro(avro) = &mut self.kind {
            avro.handle(cx, input);
        }
    }

    /// When the converter next needs [`Converter::handle`].
    pub fn next_wakeup(&self) -> Option<Time> {
        if let Kind::Avro(avro) = &self.kind { avro.next_wakeup() } else { None }
    }

    /// Closes the connection to the registry, if there is one.
    pub fn close(&mut self, cx: &mut Context<'_>) {
        if let Kind::Avro(avro) = &mut self.kind {
            avro.close(cx);
        }
    }
}

/// A configured header converter. It never waits.
#[derive(Clone, Debug)]
pub struct HeaderConverter {
    plugin: Plugin,
    format: Format,
}

impl HeaderConverter {
    /// The default of `header.converter`.
    pub const DEFAULT_CLASS: &str = "org.apache.kafka.connect.storage.SimpleHeaderConverter";

    /// Creates the header converter with this class or alias. `props` are its settings without the prefix `header.converter.`.
    ///
    /// # Errors
    /// The class is not a header converter, or a setting is invalid.
    pub fn new(class: &str, props: &Props) -> Result<HeaderConverter> {
        let plugin = plugins::load(PluginKind::HeaderConverter, "header.converter", class)?;
        Ok(HeaderConverter { format: Format::new(&plugin, props)?, plugin })
    }

    /// The converter's class.
    pub fn plugin(&self) -> &Plugin {
        &self.plugin
    }

    /// Serializes a header's value (`fromConnectHeader`).
    ///
    /// # Errors
    /// The converter's exception.
    pub fn from_connect(&self, data: &SchemaAndValue) -> Result<Option<Bytes>> {
        self.format.write(data)
    }

    /// Deserializes a header's value (`toConnectHeader`).
    ///
    /// # Errors
    /// The converter's exception.
    pub fn to_connect(&mut self, bytes: Option<&Bytes>) -> Result<SchemaAndValue> {
        self.format.read(bytes)
    }
}

/// The settings of the converter with this simple class name.
pub(crate) fn config_def(name: &str) -> ConfigDef {
    let keys = match name {
        "SimpleHeaderConverter" | "AvroConverter" => return ConfigDef::default(),
        "JsonConverter" => json::config_keys(),
        "StringConverter" => string::config_keys(),
        _ => Vec::new(),
    };
    let ty =
        ConfigKey::required("converter.type", ConfigType::String, Importance::Low, "What the converter is used for.");
    ConfigDef::new([vec![ty.validator(Validator::OneOf(&["key", "value", "header"]))], keys].concat())
}
