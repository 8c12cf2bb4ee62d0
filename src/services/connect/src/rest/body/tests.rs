//! Tests of request bodies that are unusual, deeply nested or damaged.

use super::*;
use ottla_world::Rng;

const CREATE: &str = r#"{"name":"é","config":{"a":1.50,"b":true,"c":null,"a":"x"},"initial_state":"paused"}"#;
const OFFSETS: &str = r#"{"offsets":[{"partition":{"filename":"é"},"offset":{"position":[1]}}]}"#;

#[test]
fn scalars_become_text_and_a_repeated_key_keeps_its_place() {
    let entry = |key: &str, value: Option<&str>| (key.to_owned(), value.map(str::to_owned));
    assert_eq!(string_map(br#"{"a":1.50}"#), Ok(Some(vec![entry("a", Some("1.50"))])));
    let request = create_request(CREATE.as_bytes(), false).unwrap().unwrap();
    assert_eq!(request.config, Some(vec![entry("a", Some("x")), entry("b", Some("true")), entry("c", None)]));
    assert_eq!(request.initial_state, Some(TargetState::Paused));
}

#[test]
fn files_from_windows_are_accepted() {
    let text = format!("\u{feff}{}\r\n", CREATE.replace(',', ",\r\n"));
    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let expected = create_request(CREATE.as_bytes(), false);
    assert_eq!(create_request(text.as_bytes(), false), expected);
    assert_eq!(create_request(&utf16, false), expected);
}

#[test]
fn deep_nesting_is_an_error() {
    let nested = |prefix: &str, depth| format!("{prefix}{}{}", "[".repeat(depth), "]".repeat(depth));
    let message = |prefix, depth| offsets(nested(prefix, depth).as_bytes()).unwrap_err().text().to_owned();
    assert!(message(r#"{"offsets":[{"offset":{"a":"#, 100_000).starts_with("Document nesting depth (1001)"));
    assert!(message(r#"{"other":"#, 100_000).starts_with("Document nesting depth (1001)"));
    assert!(message("", 100_000).starts_with("Cannot deserialize value of type"));
    let valid = nested(r#"{"offsets":[{"offset":{"a":"#, 200) + "}}]}";
    assert!(offsets(valid.as_bytes()).unwrap_err().text().contains("127 levels"));
}

#[test]
fn only_valid_json_is_accepted_from_damaged_bodies() {
    let mut rng = Rng::new(1);
    for round in 0..4000 {
        let mut bytes = [CREATE, OFFSETS][round % 2].as_bytes().to_vec();
        let index = rng.below(bytes.len() as u64) as usize;
        match rng.below(3) {
            0 => bytes.truncate(index.max(1)),
            1 => _ = bytes.remove(index),
            _ => bytes[index] = b"{}[]\",:\\ n1\xff"[rng.below(12) as usize],
        }
        let is_accepted = [create_request(&bytes, true).is_ok(), offsets(&bytes).is_ok(), string_map(&bytes).is_ok()];
        assert!(!is_accepted.contains(&true) || serde_json::from_slice::<Value>(&bytes).is_ok(), "{bytes:?}");
    }
}
