//! Input at and beyond the limits.

use super::{record, schema};
use crate::limits::{MAX_JSON_DEPTH, MAX_SCHEMA_BYTES, MAX_UNION_BRANCHES, MAX_VALUE_DEPTH};
use crate::{Error, ErrorKind, Schema, can_read, decode, decode_as, encode, from_json, to_json};

fn assert_limit<T>(result: Result<T, Error>) {
    assert_eq!(result.err().map(|error| error.kind), Some(ErrorKind::Limit));
}

/// Runs `test` on less than the 1 MiB stack that the engine has in a browser, where frames are smaller than here.
fn on_small_stack(test: fn()) {
    std::thread::Builder::new().stack_size(768 * 1024).spawn(test).unwrap().join().unwrap();
}

fn nested_arrays(depth: usize) -> String {
    format!(r#"{}"int"{}"#, r#"{"type":"array","items":"#.repeat(depth), "}".repeat(depth))
}

/// A union of `count` records. Each has two fields of the type that `next` names.
fn chain(count: usize, next: impl Fn(usize) -> Option<usize>) -> String {
    let records = (0..count).map(|index| {
        let next = next(index).filter(|&next| next < count).map_or("null".to_owned(), |next| format!("R{next}"));
        format!(r#"{{"type":"record","name":"R{index}","fields":[{{"name":"a","type":"{next}"}},{{"name":"b","type":"{next}"}}]}}"#)
    });
    format!("[{}]", records.collect::<Vec<_>>().join(","))
}

#[test]
fn a_schema_is_limited_in_size_and_depth() {
    on_small_stack(|| {
        assert_limit(Schema::parse(&format!(r#"{{"type":"int","doc":"{}"}}"#, "x".repeat(MAX_SCHEMA_BYTES))));
        assert_limit(Schema::parse(&"[".repeat(100_000)));
        assert_limit(Schema::parse(&nested_arrays(MAX_JSON_DEPTH + 1)));
        assert_limit(Schema::parse(&chain(300, |index| Some(index + 1))));
        assert_limit(Schema::parse(&chain(MAX_UNION_BRANCHES + 1, |_| None)));
        let deepest = schema(&nested_arrays(MAX_JSON_DEPTH));
        assert_eq!(deepest.to_string(), nested_arrays(MAX_JSON_DEPTH));
        assert_eq!(can_read(&deepest, &deepest).unwrap(), []);
        let json = format!("{}1{}", "[".repeat(MAX_JSON_DEPTH), "]".repeat(MAX_JSON_DEPTH));
        assert_eq!(to_json(&deepest, &from_json(&deepest, &json).unwrap()).unwrap(), json);
    });
}

#[test]
fn a_long_chain_of_names_is_printed_and_compared_within_the_stack() {
    on_small_stack(|| {
        let last = schema(&chain(300, |index| index.checked_sub(1))).branches().pop().unwrap();
        assert!(last.to_string().contains("R270"));
        assert_limit(can_read(&last, &last));
        assert_limit(decode(&last, &[]));
    });
}

#[test]
fn a_recursive_value_is_limited_in_depth() {
    on_small_stack(|| {
        let list = record(r#"{"name":"next","type":["null","R"]}"#);
        let data = |length| [vec![2; length], vec![0]].concat();
        let longest = data(MAX_VALUE_DEPTH / 2 - 1);
        let value = decode_as(&list, &list, &longest).unwrap();
        assert_eq!(encode(&list, &value).unwrap(), longest);
        assert!(to_json(&list, &value).is_ok());
        assert_limit(decode(&list, &data(100_000)));
        let endless = record(r#"{"name":"next","type":"R"}"#);
        assert_limit(decode_as(&endless, &endless, &[]));
        assert_limit(Schema::parse(r#"{"type":"record","name":"R","fields":[{"name":"a","type":"R","default":{}}]}"#));
    });
}

#[test]
fn values_that_take_no_bytes_are_limited_in_number_and_size() {
    let huge_count = [0xfe, 0xff, 0xff, 0xff, 0xff, 0xff, 0x0f];
    assert_limit(decode(&schema(r#"{"type":"array","items":"null"}"#), &huge_count));
    let long_name = record(&format!(r#"{{"name":"{}","type":"null"}}"#, "n".repeat(2000)));
    assert_limit(decode(&schema(&format!(r#"{{"type":"array","items":{long_name}}}"#)), &huge_count));
    assert_eq!(decode(&schema(r#""bytes""#), &huge_count).unwrap_err().kind, ErrorKind::Truncated);
}

#[test]
fn a_problem_that_many_paths_reach_is_reported_a_limited_number_of_times() {
    let text = chain(35, |index| index.checked_sub(1));
    let last = |text: &str| schema(text).branches().pop().unwrap();
    let problems = can_read(&last(&text), &last(&text.replace("null", "int"))).unwrap();
    assert_eq!(problems.len(), crate::limits::MAX_INCOMPATIBILITIES);
}
