//! Files that would cause unbounded work.

use super::*;
use crate::{MAX_FILE_BYTES, referenced_files};

#[track_caller]
fn assert_limit(text: &str, inputs: &Inputs, words: &str) {
    let error = parse(text.as_bytes(), inputs).unwrap_err();
    assert!(matches!(&error, ComposeError::Limit { message } if message.contains(words)), "{error:?}");
    assert_eq!(referenced_files(text.as_bytes()), [".env"]);
}

/// Builds a "billion laughs" text: nine levels, each of which refers nine times to the one before. `level` formats one level from
/// its number and its references.
fn bomb(reference: impl Fn(usize) -> String, level: impl Fn(usize, Vec<String>) -> String) -> String {
    (1..10).map(|number| level(number, vec![reference(number - 1); 9])).collect()
}

#[test]
fn alias_expansion_is_limited() {
    let none = Inputs::default();
    let lists = bomb(|n| format!("*a{n}"), |n, all| format!("x-{n}: &a{n} [{}]\n", all.join(",")));
    assert_limit(&format!("x-0: &a0 []\n{lists}{MINIMAL}"), &none, "50000 keys and values");
    assert_limit(&format!("x-0: &a0 {}\n{lists}{MINIMAL}", "a".repeat(100_000)), &none, "2 MiB");
    let merges = bomb(|n| format!("*a{n}"), |n, all| format!("x-{n}: &a{n} {{<<: [{}]}}\n", all.join(",")));
    assert_limit(&format!("x-0: &a0 {{a: 1}}\n{merges}{MINIMAL}"), &none, "50000 keys and values");
    assert_invalid(&format!("x-a: &a [*a]\n{MINIMAL}"), "x-a", "inside the anchor");
}

#[test]
fn variable_expansion_is_limited() {
    let dotenv = "A0=abcdefgh\n".to_owned() + &bomb(|n| format!("$A{n}"), |n, all| format!("A{n}={}\n", all.concat()));
    assert_limit(MINIMAL, &inputs(&[], &[(".env", &dotenv)]), "2 MiB");
    let large = inputs(&[("A", &"a".repeat(20_000))], &[]);
    assert_limit(&format!("{MINIMAL}    hostname: {}\n", "$A".repeat(200)), &large, "2 MiB");
    assert_limit(&broker("apache/kafka", "KAFKA_X=$A"), &large, "KAFKA_X is longer than the limit of 16 KiB");
    let nested = format!("{MINIMAL}    hostname: {}{}\n", "${B:-".repeat(5000), "}".repeat(5000));
    assert_limit(&nested, &large, "32 levels");
}

#[test]
fn sizes_and_counts_are_limited() {
    let none = Inputs::default();
    let padded = |size: usize| format!("{MINIMAL}{}", "#".repeat(size - MINIMAL.len()));
    assert_eq!(project(&padded(MAX_FILE_BYTES)).services.len(), 1);
    assert_limit(&padded(MAX_FILE_BYTES + 1), &none, "256 KiB");
    assert_limit(MINIMAL, &inputs(&[], &[(".env", &padded(MAX_FILE_BYTES + 1))]), ".env is larger");
    assert_limit(&"[".repeat(100_000), &none, "32 levels");
    assert_limit(&"- ".repeat(100_000), &none, "32 levels");
    let services: String = (0..100).map(|number| service(&format!("s{number}"), "app", "")).collect();
    assert_limit(&format!("{MINIMAL}{services}"), &none, "100 services");
    assert_limit(&format!("{MINIMAL}    ports: [1-65535:1-65535]\n"), &none, "4096 ports");
    assert_limit(
        &broker("wurstmeister/kafka", &format!("KAFKA_CREATE_TOPICS={}", "a:1:1,".repeat(101))),
        &none,
        "100 topics",
    );
}
