//! Decodes binary data, with the writer schema alone or as a reader schema.

use std::ops::Range;

use super::input::Input;
use super::resolve::{Resolver, type_mismatch};
use crate::schema::{Graph, Node};
use crate::value::Budget;
use crate::{Error, Schema, Type, Value};

/// A top-level field of a decoded record, and where the data has it.
#[derive(Debug, Clone, PartialEq)]
pub struct FieldSpan {
    /// The field's name. It is empty if the schema is not a record.
    pub name: String,
    /// The field's bytes in the data.
    pub range: Range<usize>,
    /// The field's value.
    pub value: Value,
}

/// Decodes `data`, which was written with `writer`. Like Java, it ignores any bytes after the value.
pub fn decode(writer: &Schema, data: &[u8]) -> Result<Value, Error> {
    Decoder::new(writer, writer, data).read(writer.id(), None, 0)
}

/// Decodes `data`, which was written with `writer`, into a value of `reader`, by Avro's rules of schema resolution.
pub fn decode_as(writer: &Schema, reader: &Schema, data: &[u8]) -> Result<Value, Error> {
    Decoder::new(writer, reader, data).read(writer.id(), Some(reader.id()), 0)
}

/// Decodes a record field by field. A value of another type is one span.
pub fn decode_fields(writer: &Schema, data: &[u8]) -> Result<Vec<FieldSpan>, Error> {
    let mut decoder = Decoder::new(writer, writer, data);
    let mut span = |name: &str, id| {
        let start = decoder.input.position;
        let value = decoder.read(id, None, 1)?;
        Ok(FieldSpan { name: name.to_owned(), range: start..decoder.input.position, value })
    };
    if writer.kind() != Type::Record {
        return Ok(vec![span("", writer.id())?]);
    }
    writer.graph()[writer.id()].fields.iter().map(|field| span(&field.name, field.schema)).collect()
}

struct Decoder<'a> {
    writers: &'a Graph,
    readers: &'a Graph,
    resolver: Resolver<'a>,
    input: Input<'a>,
    budget: Budget,
}

impl<'a> Decoder<'a> {
    fn new(writer: &'a Schema, reader: &'a Schema, data: &'a [u8]) -> Self {
        let (writers, readers) = (writer.graph(), reader.graph());
        let resolver = Resolver::new(writers, readers);
        Self { writers, readers, resolver, input: Input::new(data), budget: Budget::default() }
    }

    /// Reads a value of the type `writer`, as the type `reader` if there is one.
    fn read(&mut self, writer: usize, reader: Option<usize>, depth: usize) -> Result<Value, Error> {
        self.budget.item(depth)?;
        let written = &self.writers[writer];
        let wanted = reader.map_or(written, |reader| &self.readers[reader]);
        match (written.kind, wanted.kind, reader) {
            (Type::Union, ..) | (_, Type::Union, _) => self.union(writer, reader, depth),
            (Type::Record, Type::Record, Some(reader)) => self.resolved_record(writer, reader, depth),
            (Type::Record, Type::Record, None) => self.record(written, depth),
            (Type::Array, Type::Array, _) => self.array(written.children[0], reader.map(|_| wanted.children[0]), depth),
            (Type::Map, Type::Map, _) => self.map(written.children[0], reader.map(|_| wanted.children[0]), depth),
            _ => self.scalar(written, wanted),
        }
    }

    fn union(&mut self, mut writer: usize, reader: Option<usize>, depth: usize) -> Result<Value, Error> {
        let mut index = 0;
        if let Node { kind: Type::Union, children, .. } = &self.writers[writer] {
            index = self.input.index("Union branch index", children.len())?;
            writer = children[index];
        }
        let branch = match reader {
            Some(reader) if self.readers[reader].kind != Type::Union => {
                return self.read(writer, Some(reader), depth + 1);
            }
            Some(reader) => {
                index = self.resolver.branch(writer, reader, &mut self.budget)?;
                Some(self.readers[reader].children[index])
            }
            None => None,
        };
        Ok(Value::Union(index, Box::new(self.read(writer, branch, depth + 1)?)))
    }

    fn record(&mut self, record: &Node, depth: usize) -> Result<Value, Error> {
        let mut fields = Vec::with_capacity(record.fields.len());
        for field in &record.fields {
            fields.push((self.budget.copy(&field.name)?, self.read(field.schema, None, depth + 1)?));
        }
        Ok(Value::Record(fields))
    }

    fn resolved_record(&mut self, writer: usize, reader: usize, depth: usize) -> Result<Value, Error> {
        let targets = self.resolver.fields(writer, reader, &mut self.budget)?;
        let wanted = &self.readers[reader].fields;
        let mut values = vec![None; wanted.len()];
        for (field, target) in self.writers[writer].fields.iter().zip(targets) {
            let value = self.read(field.schema, target.map(|target| wanted[target].schema), depth + 1)?;
            if let Some(target) = target {
                values[target] = Some(value);
            }
        }
        self.fill_defaults(reader, values, depth)
    }

    fn fill_defaults(&mut self, reader: usize, values: Vec<Option<Value>>, depth: usize) -> Result<Value, Error> {
        let mut fields = Vec::with_capacity(values.len());
        for (field, value) in self.readers[reader].fields.iter().zip(values) {
            let value = value.map(Ok).or_else(|| field.default_value(self.readers, &mut self.budget, depth + 1));
            let value = value.expect("the resolver has checked that every missing field has a default")?;
            fields.push((self.budget.copy(&field.name)?, value));
        }
        Ok(Value::Record(fields))
    }

    fn array(&mut self, writer: usize, reader: Option<usize>, depth: usize) -> Result<Value, Error> {
        let mut items = Vec::new();
        while let count @ 1.. = self.input.block()? {
            for _ in 0..count {
                items.push(self.read(writer, reader, depth + 1)?);
            }
        }
        Ok(Value::Array(items))
    }

    fn map(&mut self, writer: usize, reader: Option<usize>, depth: usize) -> Result<Value, Error> {
        let mut entries = Vec::new();
        while let count @ 1.. = self.input.block()? {
            for _ in 0..count {
                let key = self.budget.copy(&String::from_utf8_lossy(self.input.bytes()?))?;
                entries.push((key, self.read(writer, reader, depth + 1)?));
            }
        }
        Ok(Value::Map(entries))
    }

    fn scalar(&mut self, written: &Node, wanted: &Node) -> Result<Value, Error> {
        if !wanted.can_hold(written) {
            return Err(type_mismatch(written, wanted));
        }
        let start = self.input.position;
        let input = &mut self.input;
        let value = match (written.kind, wanted.kind) {
            (Type::Boolean, _) => Value::Boolean(input.array()? == [1]),
            (Type::Int, Type::Int) => Value::Int(input.int()?),
            (Type::Int, _) => promote(input.int()?.into(), wanted.kind),
            (Type::Long, _) => promote(input.long()?, wanted.kind),
            (Type::Float, Type::Float) => Value::Float(f32::from_le_bytes(input.array()?)),
            (Type::Float, _) => Value::Double(f32::from_le_bytes(input.array()?).into()),
            (Type::Double, _) => Value::Double(f64::from_le_bytes(input.array()?)),
            (_, Type::Bytes) => Value::Bytes(input.bytes()?.to_vec()),
            (_, Type::String) => Value::String(String::from_utf8_lossy(input.bytes()?).into_owned()),
            (Type::Fixed, _) => Value::Fixed(input.take(written.size)?.to_vec()),
            (Type::Enum, _) => {
                let symbol = &written.symbols[input.index("Enumeration", written.symbols.len())?];
                let known = Some(symbol).filter(|symbol| wanted.positions.contains_key(*symbol));
                let known = known.or(wanted.enum_default.as_ref());
                Value::Enum(self.budget.copy(known.ok_or_else(|| Error::mismatch(format!("No match for {symbol}")))?)?)
            }
            _ => Value::Null,
        };
        self.budget.bytes(self.input.position - start)?;
        Ok(value)
    }
}

fn promote(value: i64, kind: Type) -> Value {
    match kind {
        Type::Float => Value::Float(value as f32),
        Type::Double => Value::Double(value as f64),
        _ => Value::Long(value),
    }
}
