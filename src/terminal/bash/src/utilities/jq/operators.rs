//! `jq`'s comparison and arithmetic operators. They consume the left operand, so that `. + [$x]` appends without a copy.

use super::{budget::Budget, json::Json, run::Stop, shared::VALUE_BYTES};
use crate::messages::msg;
use ottla_collections::StableSort;
use std::cmp::Ordering;

type Result<T> = std::result::Result<T, Stop>;

/// Applies a comparison or arithmetic operator.
///
/// # Errors
/// Fails if the operands are invalid for the operator, or a limit is exceeded.
pub(super) fn binary(budget: &mut Budget, operator: &str, left: Json, right: &Json) -> Result<Json> {
    let test = match operator {
        "+" => return add(budget, left, right),
        "==" | "!=" => {
            budget.charge_copies(left.size().min(right.size()))?;
            return Ok(Json::Bool((left == *right) == (operator == "==")));
        }
        "<" => Ordering::is_lt,
        "<=" => Ordering::is_le,
        ">" => Ordering::is_gt,
        ">=" => Ordering::is_ge,
        _ => return arithmetic(budget, operator, left, right),
    };
    budget.charge_copies(left.size() + right.size())?;
    Ok(Json::Bool(test(left.compare(right))))
}

fn operand_error(budget: &mut Budget, left: &Json, right: &Json, what: &str) -> Result<Json> {
    budget.charge(left.size() + right.size())?;
    Err(format!("{} and {} cannot be {what}", left.describe(), right.describe()).into())
}

/// Applies `+`.
///
/// # Errors
/// Fails if the operands cannot be added, or a limit is exceeded.
pub(super) fn add(budget: &mut Budget, mut left: Json, right: &Json) -> Result<Json> {
    match (&left, right) {
        (Json::Null, _) => return Ok(right.clone()),
        (_, Json::Null) => return Ok(left),
        _ => {}
    }
    budget.charge_change(&left)?;
    budget.charge_copies(right.width())?;
    match (&mut left, right) {
        (Json::Number(a), Json::Number(b)) => *a += b,
        (Json::Text(a), Json::Text(b)) => a.push_str(b),
        (Json::Array(a), Json::Array(b)) => b.iter().for_each(|value| a.push(value.clone())),
        (Json::Object(a), Json::Object(b)) => {
            for (key, value) in b.iter() {
                budget.charge(key.size())?;
                a.insert(key.clone(), value.clone());
            }
        }
        _ => return operand_error(budget, &left, right, "added"),
    }
    Ok(left)
}

fn arithmetic(budget: &mut Budget, operator: &str, left: Json, right: &Json) -> Result<Json> {
    match (operator, &left, right) {
        ("/", Json::Number(_), Json::Number(0.0)) => {
            operand_error(budget, &left, right, "divided because the divisor is zero")
        }
        ("%", Json::Number(a), Json::Number(b)) => match (*a as i64, *b as i64) {
            (_, 0) => operand_error(budget, &left, right, "divided (remainder) because the divisor is zero"),
            (a, b) => Ok(Json::Number(a.wrapping_rem(b) as f64)),
        },
        ("-", Json::Number(a), Json::Number(b)) => Ok(Json::Number(a - b)),
        ("*", Json::Number(a), Json::Number(b)) => Ok(Json::Number(a * b)),
        ("/", Json::Number(a), Json::Number(b)) => Ok(Json::Number(a / b)),
        ("-", Json::Array(a), Json::Array(b)) => {
            budget.charge(a.size() + b.size())?;
            Ok(difference(a, b))
        }
        ("*", Json::Text(text), Json::Number(times)) | ("*", Json::Number(times), Json::Text(text)) => {
            let times = times.ceil();
            match times * text.len() as f64 {
                _ if times <= 0.0 => Ok(Json::Null),
                bytes if bytes > 1e7 => Err(Stop::Fatal(msg!(unsupported_jq_string))),
                bytes => {
                    budget.charge(bytes as u64 / VALUE_BYTES)?;
                    Ok(Json::from(text.repeat(times as usize)))
                }
            }
        }
        ("*", Json::Object(_), Json::Object(_)) => merge(budget, left, right),
        ("/", Json::Text(a), Json::Text(b)) => {
            let parts = split(a, b);
            budget.charge(a.size() + parts.width())?;
            Ok(parts)
        }
        ("-", ..) => operand_error(budget, &left, right, "subtracted"),
        ("*", ..) => operand_error(budget, &left, right, "multiplied"),
        _ => operand_error(budget, &left, right, "divided"),
    }
}

/// The values that are not in `removed`.
fn difference(values: &[Json], removed: &[Json]) -> Json {
    // A value that contains NaN equals nothing, and has no place in the order.
    let mut removed: Vec<&Json> = removed.iter().filter(|value| value.compare(value).is_eq()).collect();
    removed.stable_sort_by(|a, b| a.compare(b));
    let is_kept = |value: &&Json| removed.binary_search_by(|other| other.compare(value)).is_err();
    Json::Array(values.iter().filter(is_kept).cloned().collect())
}

/// Merges objects recursively. In any other case, the right value wins.
fn merge(budget: &mut Budget, left: Json, right: &Json) -> Result<Json> {
    let (Json::Object(_), Json::Object(entries)) = (&left, right) else { return Ok(right.clone()) };
    budget.charge_change(&left)?;
    let Json::Object(mut merged) = left else { return Ok(left) };
    for (key, new) in entries.iter() {
        budget.charge(key.size())?;
        let old = merged.get(key).cloned().unwrap_or(Json::Null);
        // Release the old value, so that it can change in place.
        merged.insert(key.clone(), Json::Null);
        merged.insert(key.clone(), merge(budget, old, new)?);
    }
    Ok(Json::Object(merged))
}

/// Splits text at a literal separator.
pub(super) fn split(text: &str, separator: &str) -> Json {
    let parts: Vec<&str> = match (text, separator) {
        ("", _) => Vec::new(),
        (text, "") => text.split("").filter(|c| !c.is_empty()).collect(),
        (text, separator) => text.split(separator).collect(),
    };
    Json::Array(parts.into_iter().map(Json::from).collect())
}
