//! Input beyond a limit gives a clear error, and input at the limit works.

use super::oracle::run;
use super::props;
use crate::{ConfigDef, MAX_DEPTH, enrich};
use base64::{Engine, prelude::BASE64_STANDARD};
use ottla_java::stack_trace;

const JSON: &str = "json.JsonConverter";
const HEADER: &str = "storage.SimpleHeaderConverter";

/// The result, or the stack trace.
fn outcome(action: &str, class: &str, settings: &[(&str, &str)], input: &str) -> String {
    run(action, class, &props(settings), Some(input)).unwrap_or_else(|error| stack_trace(&error))
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{text:.500}");
}

fn nested(open: &str, inner: &str, close: &str, depth: usize) -> String {
    open.repeat(depth) + inner + &close.repeat(depth)
}

fn envelope(schema: &str, payload: &str) -> String {
    format!(r#"{{"schema":{schema},"payload":{payload}}}"#)
}

fn decimal(scale: i32, payload: &str) -> String {
    let name = "org.apache.kafka.connect.data.Decimal";
    envelope(&format!(r#"{{"type":"bytes","name":"{name}","parameters":{{"scale":"{scale}"}}}}"#), payload)
}

#[test]
fn json_nesting_is_limited() {
    let read = |json: &str| outcome("read", JSON, &[("schemas.enable", "false")], json);
    for (open, close) in [("[", "]"), (r#"{"a":"#, "}")] {
        assert_contains(&read(&nested(open, "7", close, MAX_DEPTH)), r#"{"schema":null,"payload":"#);
        assert_contains(
            &read(&nested(open, "7", close, MAX_DEPTH + 1)),
            "depth (101) exceeds the maximum allowed (100)",
        );
        assert_contains(&read(&nested(open, "7", close, 100_000)), "exceeds the maximum allowed");
    }
}

#[test]
fn a_header_that_is_nested_too_deeply_is_a_string() {
    let read = |depth| outcome("read", HEADER, &[], &nested("[", "1", "]", depth));
    assert_contains(&read(MAX_DEPTH), "[Byte]");
    assert_contains(&read(MAX_DEPTH + 1), "] String ");
    assert_contains(&read(100_000), "] String ");
}

#[test]
fn decimals_are_limited() {
    let read =
        |length| outcome("read", JSON, &[], &decimal(2, &format!("{:?}", BASE64_STANDARD.encode(vec![1; length]))));
    assert_contains(&read(1000), " BigDecimal ");
    assert_contains(&read(1001), "Decimal value length (1001) exceeds the maximum allowed (1000)");
    assert_contains(&outcome("read", HEADER, &[], &"9".repeat(100_000)), "9 String ");
    assert_contains(&outcome("read", JSON, &[], &decimal(0, &"9".repeat(100_000))), "exceeds the maximum allowed");
}

#[test]
fn a_huge_scale_is_never_expanded() {
    for (scale, text) in [(i32::MAX, "1E-2147483647"), (i32::MIN, "1E+2147483648")] {
        let cast = |spec| outcome("apply", "transforms.Cast$Value", &[("spec", spec)], &decimal(scale, r#""AQ==""#));
        assert_contains(&cast("string"), &format!("\n{text} String"));
        assert_contains(&cast("int64"), "\n0 Long");
    }
    assert_contains(&outcome("read", HEADER, &[], "1e2000000000"), "1E+2000000000 BigDecimal");
}

#[test]
fn absent_fields_cannot_make_a_record_huge() {
    let long = "x".repeat(32_000);
    for (name, default) in [("a", long.as_str()), (long.as_str(), "a")] {
        let item =
            format!(r#"{{"type":"struct","fields":[{{"field":"{name}","type":"string","default":"{default}"}}]}}"#);
        let record =
            envelope(&format!(r#"{{"type":"array","items":{item}}}"#), &format!("[{}]", ["{}"; 1001].join(",")));
        assert_contains(&outcome("read", JSON, &[], &record), "Nulls and defaults exceed the maximum allowed");
    }
}

#[test]
fn patterns_do_not_backtrack_or_grow_without_limit() {
    let route = |regex: &str, replacement: &str| {
        outcome("apply", "transforms.RegexRouter", &[("regex", regex), ("replacement", replacement)], "1")
    };
    assert!(route(&(nested("(", ".*", ")*", 30) + "!"), "x").starts_with("raw-orders\n"));
    assert_contains(&route("((a{1000}){1000}){1000}", "x"), "[ottla] Compiled regex exceeds size limit");
    assert_contains(&route(&nested("(", "a", ")", 10_000), "x"), "[ottla] exceed the maximum number of nested");
    assert!(route("(?!dlq).*", "x").starts_with("x\n"));
    assert_contains(&route(".*", &"$0".repeat(501)), "Topic name length (1002) exceeds the maximum allowed (1000)");
}

#[test]
fn flattened_names_are_limited() {
    let record = nested(&format!(r#"{{"{}":"#, "a".repeat(100)), "1", "}", 10);
    assert_contains(&outcome("apply", "transforms.Flatten$Value", &[], &record), "Field name length (1009) exceeds");
}

#[test]
fn the_number_of_transforms_is_limited() {
    let check = |count: usize| {
        let aliases: Vec<String> = (0..count).map(|index| format!("t{index}")).collect();
        let mut settings = props(&[("transforms", &aliases.join(","))]);
        settings.extend(aliases.iter().map(|alias| (format!("transforms.{alias}.type"), "Filter".to_owned())));
        enrich(ConfigDef::default(), &settings, true)?.parse(&settings)
    };
    assert!(check(100).is_ok());
    assert_eq!(check(1000).unwrap_err().text(), "Configuration 'transforms' has more than 100 aliases.");
}
