//! Logical types: schemas whose name changes the Java class of their values.

use super::{Decimal, SchemaBuilder, Type, Value};
use crate::error::{Result, data_exception, null_pointer};
use crate::java::parse_integer;

pub(crate) const DAY_MS: i64 = 86_400_000;
const PACKAGE: &str = "org.apache.kafka.connect.data.";

/// One of Connect's four logical types.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogicalType {
    /// A decimal number, stored as bytes. The schema's parameter `scale` places the decimal point.
    Decimal,
    /// A day, stored as an `int32` of days since 1970.
    Date,
    /// A time of day, stored as an `int32` of milliseconds.
    Time,
    /// An instant, stored as an `int64` of milliseconds since 1970.
    Timestamp,
}

impl LogicalType {
    pub(crate) fn from_name(name: &str) -> Option<LogicalType> {
        let name = name.strip_prefix(PACKAGE)?;
        let all = [LogicalType::Decimal, LogicalType::Date, LogicalType::Time, LogicalType::Timestamp];
        all.into_iter().find(|logical| logical.simple_name() == name)
    }

    pub(crate) fn simple_name(self) -> &'static str {
        ["Decimal", "Date", "Time", "Timestamp"][self as usize]
    }

    /// A converter's exception for a value that is not of this type.
    pub(crate) fn wrong_class(self, value: &Value) -> ottla_client::JavaError {
        let (name, class) = (self.simple_name(), value.java_class());
        let expected = if self == LogicalType::Decimal { "BigDecimal" } else { "Date" };
        data_exception(format!("Invalid type for {name}, expected {expected} but was class {class}"))
    }

    /// A required schema of this type. A decimal still needs its `scale` parameter.
    pub fn builder(self) -> SchemaBuilder {
        let ty = [Type::Bytes, Type::Int32, Type::Int32, Type::Int64][self as usize];
        let mut builder = SchemaBuilder::new(ty).named(format!("{PACKAGE}{}", self.simple_name()));
        builder.version = Some(1);
        builder
    }
}

impl SchemaBuilder {
    pub(crate) fn decimal(scale: i32) -> SchemaBuilder {
        let mut builder = LogicalType::Decimal.builder();
        builder.parameters.push(("scale".to_owned(), scale.to_string()));
        builder
    }
}

pub(crate) fn decimal_scale(schema: &SchemaBuilder) -> Result<i32> {
    if schema.parameters.is_empty() {
        let parameters = "the return value of \"org.apache.kafka.connect.data.Schema.parameters()\"";
        return Err(null_pointer("java.util.Map.get(Object)", parameters));
    }
    let scale = schema.parameter("scale");
    parse_integer(scale.ok_or_else(|| data_exception("Invalid Decimal schema: scale parameter not found."))?)
        .map_err(|error| data_exception("Invalid scale parameter found in Decimal schema: ").caused_by(error))
}

/// `Decimal.fromLogical`.
pub(crate) fn decimal_to_bytes(schema: &SchemaBuilder, value: &Decimal) -> Result<Vec<u8>> {
    match decimal_scale(schema)? {
        scale if scale == value.scale() => Ok(value.to_bytes()),
        scale => Err(data_exception(format!(
            "Decimal value has mismatching scale for given Decimal schema. Schema has scale {scale}, value has scale {}.",
            value.scale()
        ))),
    }
}

/// `Date.fromLogical`.
pub(crate) fn date_to_days(unix_ms: i64) -> Result<i32> {
    match unix_ms % DAY_MS {
        0 => Ok((unix_ms / DAY_MS) as i32),
        _ => Err(data_exception("Kafka Connect Date type should not have any time fields set to non-zero values.")),
    }
}

/// `Time.fromLogical`.
pub(crate) fn time_to_millis(unix_ms: i64) -> Result<i32> {
    match unix_ms {
        0..=DAY_MS => Ok(unix_ms as i32),
        _ => Err(data_exception("Kafka Connect Time type should not have any date fields set to non-zero values.")),
    }
}

/// `Time.toLogical`.
pub(crate) fn time_from_millis(millis: i32) -> Result<Value> {
    match i64::from(millis) {
        millis @ 0..=DAY_MS => Ok(Value::Date(millis)),
        _ => Err(data_exception("Time values must use number of milliseconds greater than 0 and less than 86400000")),
    }
}
