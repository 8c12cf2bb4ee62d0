//! The model, references, encoding, the wire format and the compatibility levels.

use super::{record, schema};
use crate::{CompatibilityLevel, Direction, ErrorKind, Schema, Type, Value, decode, decode_fields, encode, wire};

const PARCEL: &str = r#"{"name":"id","type":"long"},{"name":"note","type":["null","string"],"default":null}"#;

fn fields(fields: &[(&str, Value)]) -> Value {
    Value::Record(fields.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect())
}

#[test]
fn a_record_is_framed_as_confluent_does() {
    let value = fields(&[("note", Value::String("hi".into())), ("id", Value::Int(7))]);
    let framed = wire::frame(1, &encode(&record(PARCEL), &value).unwrap());
    assert_eq!(framed, [0, 0, 0, 0, 1, 0x0e, 2, 4, b'h', b'i']);
    let (id, data) = wire::split(&framed).unwrap();
    let spans = decode_fields(&record(PARCEL), data).unwrap();
    let spans: Vec<_> = spans.iter().map(|span| (span.name.as_str(), span.range.clone())).collect();
    assert_eq!((id, spans), (1, vec![("id", 0..1), ("note", 1..5)]));
    assert_eq!(wire::split(b"{}"), Err(wire::WireError::UnknownMagicByte(b'{')));
    assert_eq!(wire::split(&[0, 0]), Err(wire::WireError::TooShort));
}

#[test]
fn encoding_uses_defaults_and_names_the_field_that_is_wrong() {
    let parcel = record(PARCEL);
    assert_eq!(encode(&parcel, &fields(&[("id", Value::Long(1))])).unwrap(), [2, 0]);
    assert_eq!(encode(&parcel, &fields(&[])).unwrap_err().message, "Field id has no value and no default");
    let error = encode(&parcel, &fields(&[("id", Value::String("x".into()))])).unwrap_err();
    assert_eq!(error.message, r#"value "x" (a string) cannot be cast to expected type long at id"#);
}

#[test]
fn blocks_with_a_byte_size_are_decoded_and_malformed_data_is_reported() {
    let numbers = schema(r#"{"type":"array","items":"int"}"#);
    let items = Value::Array(vec![Value::Int(1), Value::Int(2), Value::Int(3)]);
    assert_eq!(decode(&numbers, &[3, 4, 2, 4, 2, 6, 0]).unwrap(), items);
    assert_eq!(decode(&numbers, &[4, 2]).unwrap_err().kind, ErrorKind::Truncated);
    assert_eq!(decode(&schema(r#""string""#), &[1]).unwrap_err().message, "Malformed data. Length is negative: -1");
    assert_eq!(
        decode(&schema(r#"["int"]"#), &[4]).unwrap_err().message,
        "Union branch index out of range: must be in [0, 1), but received 2"
    );
    assert_eq!(decode(&schema(r#""int""#), &[0xff; 6]).unwrap_err().message, "Invalid int encoding");
}

#[test]
fn the_model_resolves_a_recursive_type_and_keeps_properties() {
    let list = record(
        r#"{"name":"next","type":["null","R"],"default":null},{"name":"at","type":{"type":"int","logicalType":"date"}}"#,
    );
    let next = list.field("next").unwrap();
    assert_eq!(next.schema().branches()[1], list);
    assert_eq!(next.default(), Some(Value::Union(0, Box::new(Value::Null))));
    let at = list.field("at").unwrap().schema();
    assert_eq!((at.kind(), at.logical_type()), (Type::Int, Some("date")));
}

#[test]
fn a_referenced_type_is_stored_by_name() {
    let city = r#"{"type":"fixed","name":"City","namespace":"x","size":3}"#;
    let address = r#"{"type":"record","name":"Address","namespace":"x","fields":[{"name":"city","type":"City"}]}"#;
    assert_eq!(Schema::parse(address).unwrap_err().message, "Undefined schema: x.City");
    let references = [Schema::parse_with(address, &[schema(city)]).unwrap(), schema(city)];
    assert_eq!(references[0].canonical(), address);
    let both = Schema::parse_with(r#"["x.Address", "x.City"]"#, &references).unwrap();
    assert_eq!(both.canonical(), r#"["x.Address","x.City"]"#);
    assert_eq!(schema(&both.to_string()), both);
    let other = city.replace('3', "4");
    assert_eq!(Schema::parse_with(&other, &references).unwrap_err().message, "Can't redefine: x.City");
}

#[test]
fn the_normalized_form_ignores_the_order_of_properties() {
    let (a, b) = (schema(r#"{"type":"int","b":1,"a":2}"#), schema("\u{feff}{\"a\":2,\r\n\"b\":1,\"type\":\"int\"}"));
    assert_ne!(a.canonical(), b.canonical());
    assert_eq!(a.normalized(), b.normalized());
}

#[test]
fn each_level_checks_its_directions_and_versions() {
    let with_default =
        |kind: &str, default: &str| record(&format!(r#"{{"name":"a","type":"{kind}","default":{default}}}"#));
    let failures = |new: &Schema, earlier: &[Schema]| {
        let failed = CompatibilityLevel::ALL.into_iter().filter(|level| level.check(new, earlier).unwrap().is_some());
        failed.map(CompatibilityLevel::name).collect::<Vec<_>>().join(" ")
    };
    let (int, long) = (with_default("int", "0"), with_default("long", "0"));
    assert_eq!(failures(&long, &[]), "");
    assert_eq!(failures(&long, std::slice::from_ref(&int)), "FORWARD FORWARD_TRANSITIVE FULL FULL_TRANSITIVE");
    assert_eq!(failures(&int, std::slice::from_ref(&long)), "BACKWARD BACKWARD_TRANSITIVE FULL FULL_TRANSITIVE");
    assert_eq!(failures(&int, &[long, record("")]), "BACKWARD_TRANSITIVE FULL_TRANSITIVE");
}

#[test]
fn a_renamed_field_fails_in_both_directions() {
    let (old, new) = (record(r#"{"name":"city","type":"string"}"#), record(r#"{"name":"town","type":"string"}"#));
    let violation = CompatibilityLevel::parse("full").unwrap().check(&new, &[old]).unwrap().unwrap();
    assert_eq!((violation.direction, violation.messages().len()), (Direction::Forward, 2));
    assert_eq!(
        violation.messages()[1],
        "{errorType:'READER_FIELD_MISSING_DEFAULT_VALUE', description:'The field 'town' at path '/fields/0' in the new \
         schema has no default value and is missing in the old schema', additionalInfo:'town'}"
    );
}
