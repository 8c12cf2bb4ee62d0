//! Guesses a value and its schema from text (`Values.parseString`).

use super::merge::align;
use crate::data::{Decimal, LogicalType, MAX_DEPTH, Map, Schema, SchemaAndValue, SchemaBuilder, Type, Value};
use crate::java::{ISO_DATE, ISO_TIME, ISO_TIMESTAMP, trim};
use ottla_java::parse_date;

/// Reads a literal, number, date, list or map. Any other text is a string.
pub(crate) fn parse_string(text: &str) -> SchemaAndValue {
    Parser { rest: text }.value(0).unwrap_or_else(|| SchemaAndValue::string(text))
}

#[derive(Clone, Copy)]
struct Parser<'t> {
    rest: &'t str,
}

impl<'t> Parser<'t> {
    /// The next delimiter, or the text before it.
    fn token(&mut self) -> Option<&'t str> {
        let mut is_escaped = false;
        let delimiter = self.rest.bytes().position(|byte| {
            let is_delimiter = !is_escaped && b":,{}[]\"".contains(&byte);
            is_escaped = byte == b'\\' && !is_escaped;
            is_delimiter
        });
        let (token, rest) = self.rest.split_at(delimiter.map_or(self.rest.len(), |position| position.max(1)));
        self.rest = rest;
        Some(token).filter(|token| !token.is_empty())
    }

    /// Skips a blank token, unless it is the last.
    fn skip_blank(&mut self) {
        let mut ahead = *self;
        if ahead.token().is_some_and(|token| trim(token).is_empty()) && !ahead.rest.is_empty() {
            *self = ahead;
        }
    }

    fn accept(&mut self, expected: &str) -> bool {
        self.skip_blank();
        let mut ahead = *self;
        let is_next = ahead.token().is_some_and(|token| trim(token) == expected);
        if is_next {
            *self = ahead;
        }
        is_next
    }

    /// Reads a value. At depth 0, text may follow anything but a literal.
    fn value(&mut self, depth: usize) -> Option<SchemaAndValue> {
        if depth > 0 && self.accept("\"") {
            let mut text = String::new();
            while !self.accept("\"") {
                text.push_str(self.token()?);
            }
            return temporal(&text).or_else(|| Some(SchemaAndValue::string(text)));
        }
        self.skip_blank();
        match trim(self.token()?) {
            "null" | "true" | "false" if depth == 0 && !self.rest.is_empty() => None,
            "null" => Some(SchemaAndValue::default()),
            word @ ("true" | "false") => Some(typed(Value::Boolean(word == "true"))),
            "[" if depth < MAX_DEPTH => self.array(depth + 1),
            "{" if depth < MAX_DEPTH => self.map(depth + 1),
            token if token.starts_with(|c: char| c.is_ascii_digit()) => {
                // The colons of a time split it into five tokens.
                let mut ahead = *self;
                let rest: Option<String> = (0..4).map(|_| ahead.token()).collect();
                let time = rest.and_then(|rest| temporal(&format!("{token}{rest}"))).inspect(|_| *self = ahead);
                time.or_else(|| temporal(token)).or_else(|| number(token))
            }
            token if token.starts_with(['+', '-']) => number(token),
            _ => None,
        }
    }

    fn array(&mut self, depth: usize) -> Option<SchemaAndValue> {
        let mut items = Vec::new();
        while !self.accept("]") {
            items.push(self.value(depth)?);
            if !self.accept(",") && !self.clone().accept("]") {
                return None;
            }
        }
        let mut schema = SchemaBuilder::new(Type::Array);
        let values;
        (schema.value_schema, values) = align(items)?;
        Some(SchemaAndValue::new(schema.build(), Value::Array(values)))
    }

    fn map(&mut self, depth: usize) -> Option<SchemaAndValue> {
        let (mut keys, mut values) = (Vec::new(), Vec::new());
        while !self.accept("}") {
            keys.push(self.value(depth).filter(|key| !key.value.is_null() && self.accept(":"))?);
            values.push(self.value(depth)?);
            self.accept(",");
        }
        let mut schema = SchemaBuilder::new(Type::Map);
        let (key_schema, keys) = align(keys)?;
        let (value_schema, values) = match key_schema {
            Some(_) => align(values)?,
            None => (None, values.into_iter().map(|data| data.value).collect()),
        };
        (schema.key_schema, schema.value_schema) = (key_schema, value_schema);
        Some(SchemaAndValue::new(schema.build(), Value::Map(Map::linked(keys.into_iter().zip(values).collect()))))
    }
}

fn typed(value: Value) -> SchemaAndValue {
    SchemaAndValue { schema: value.schema_type().map(Schema::required), value }
}

/// A whole number gets the smallest type that holds it, and a fraction is a float if that is finite.
fn number(token: &str) -> Option<SchemaAndValue> {
    let decimal = Decimal::parse(token)?;
    Some(typed(match decimal.to_exact_i64() {
        Some(whole) => (i8::try_from(whole).map(Value::Int8))
            .or_else(|_| i16::try_from(whole).map(Value::Int16))
            .or_else(|_| i32::try_from(whole).map(Value::Int32))
            .unwrap_or(Value::Int64(whole)),
        None if decimal.scale() != 0 && decimal.to_f32().is_finite() => Value::Float32(decimal.to_f32()),
        None if decimal.scale() != 0 && decimal.to_f64().is_finite() => Value::Float64(decimal.to_f64()),
        None => {
            return Some(SchemaAndValue::new(SchemaBuilder::decimal(decimal.scale()).build(), Value::Decimal(decimal)));
        }
    }))
}

fn temporal(token: &str) -> Option<SchemaAndValue> {
    let token = token.replace("\\:", ":");
    let (logical, pattern) = match token.len() {
        10 => (LogicalType::Date, ISO_DATE),
        13 => (LogicalType::Time, ISO_TIME),
        24 => (LogicalType::Timestamp, ISO_TIMESTAMP),
        _ => return None,
    };
    Some(SchemaAndValue::new(logical.builder().build(), Value::Date(parse_date(pattern, &token)?)))
}
