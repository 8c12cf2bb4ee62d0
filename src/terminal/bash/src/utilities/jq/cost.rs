//! Estimates the worst-case cost of operations, in steps. See [`super::budget::Budget::meter`].

use super::{json::Json, shared::VALUE_BYTES};

/// The cost of a regex that can backtrack exponentially, which runs until it hits the backtracking limit.
const BACKTRACKING: u64 = 1_000_000;

/// Estimates the cost of a binary operator. The operator `[]` means indexing.
pub(super) fn binary(operator: &str, left: &Json, right: &Json) -> u64 {
    match (operator, left, right) {
        ("-" | "[]", Json::Array(_), Json::Array(_)) => left.size().saturating_mul(right.size()),
        ("*", Json::Text(text), Json::Number(times)) | ("*", Json::Number(times), Json::Text(text)) => {
            (text.len() as f64 * times) as u64 / VALUE_BYTES
        }
        ("/", Json::Text(text), _) => text.len() as u64,
        _ => left.size() + right.size(),
    }
}

/// Estimates the cost of calling a built-in function.
pub(super) fn function(name: &str, input: &Json, arguments: &[Json]) -> u64 {
    let passes = match (name, input, arguments) {
        ("test" | "match", _, [pattern, _]) => return regex(input, pattern),
        ("contains" | "indices" | "delpaths", Json::Array(_) | Json::Object(_), [part]) => part.size(),
        ("indices", Json::Text(text), [whole @ Json::Text(part)]) => {
            (VALUE_BYTES + text.matches(&**part).count() as u64 / VALUE_BYTES).saturating_mul(whole.size())
        }
        ("join", Json::Array(values), [separator]) => {
            (1 + values.len() as u64 / VALUE_BYTES).saturating_mul(separator.size())
        }
        ("explode" | "split" | "fromjson" | "tojson" | "tostream", ..) => VALUE_BYTES,
        _ => 1,
    };
    input.size().saturating_mul(passes)
}

/// Estimates the cost of compiling a regex and searching `input` with it.
pub(super) fn regex(input: &Json, pattern: &Json) -> u64 {
    let (pattern, size) = (pattern.line(), input.size());
    let has_any = |parts: &[&str]| parts.iter().any(|part| pattern.contains(*part));
    let has_reference = pattern.as_bytes().windows(2).any(|pair| matches!(pair, [b'\\', b'1'..=b'9' | b'k']));
    // The search takes linear time unless the regex has look-around, atomic groups or backreferences.
    let backtracks = has_reference || has_any(&["(?=", "(?!", "(?<=", "(?<!", "(?>"]);
    let extra = if backtracks && has_any(&[")*", ")+", "){"]) {
        BACKTRACKING
    } else if backtracks {
        size.saturating_pow(2).saturating_mul(VALUE_BYTES).min(BACKTRACKING)
    } else {
        0
    };
    (size + VALUE_BYTES).saturating_mul(pattern.len() as u64).saturating_add(extra)
}
