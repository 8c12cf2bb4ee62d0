//! The stream processor's stateless filter and map.

use crate::{apps::fields::field, messages::msg};
use std::cmp::Ordering;

/// A condition on a field.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Condition {
    field: String,
    operator: &'static str,
    value: String,
}

/// The filters and projection applied to each value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Transform {
    conditions: Vec<Condition>,
    /// The fields to output. If the list is empty, the whole value is output.
    select: Vec<String>,
}

/// The comparison operators, longest first.
const OPERATORS: [&str; 9] = ["!=", "!~", "<=", ">=", "==", "=", "<", ">", "~"];

/// The characters of which operators consist.
const OPERATOR_CHARS: [char; 5] = ['!', '=', '<', '>', '~'];

impl Condition {
    fn parse(text: &str) -> Option<Condition> {
        let at = text.find(OPERATOR_CHARS)?;
        let operator = OPERATORS.into_iter().find(|operator| text[at..].starts_with(operator))?;
        let (field, value) = (text[..at].trim(), text[at + operator.len()..].trim());
        // A mistyped operator or a second condition would otherwise become part of the value, and match nothing.
        let is_value = match operator {
            "<" | "<=" | ">" | ">=" => number(value).is_some(),
            _ => !value.starts_with(['=', '<', '>', '~']) && !value.contains("&&") && !value.contains("||"),
        };
        (!field.is_empty() && is_value).then(|| Condition {
            field: field.to_owned(),
            operator,
            value: value.to_owned(),
        })
    }

    fn matches(&self, value: &[u8]) -> bool {
        let Some(found) = field(value, &self.field) else { return self.operator.starts_with('!') };
        let order = || match (found.parse::<i64>(), self.value.parse::<i64>()) {
            (Ok(found), Ok(bound)) => Some(found.cmp(&bound)),
            _ => number(&found)?.partial_cmp(&number(&self.value)?),
        };
        let contains = || found.to_lowercase().contains(&self.value.to_lowercase());
        match self.operator {
            "=" | "==" => found == self.value,
            "!=" => found != self.value,
            "~" => contains(),
            "!~" => !contains(),
            "<" => order().is_some_and(Ordering::is_lt),
            "<=" => order().is_some_and(Ordering::is_le),
            ">" => order().is_some_and(Ordering::is_gt),
            _ => order().is_some_and(Ordering::is_ge),
        }
    }
}

fn number(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| number.is_finite())
}

impl Transform {
    pub(super) fn read(filters: &[String], select: &str) -> Result<Transform, String> {
        let condition = |text: &String| Condition::parse(text).ok_or_else(|| msg!(app_bad_filter, text));
        let select = select.split(',').map(str::trim).filter(|field| !field.is_empty());
        Ok(Transform {
            conditions: filters.iter().map(condition).collect::<Result<_, _>>()?,
            select: select.map(str::to_owned).collect(),
        })
    }

    /// Transforms a value, or returns `None` if it is filtered out.
    pub(super) fn apply(&self, value: &[u8]) -> Option<Vec<u8>> {
        if !self.conditions.iter().all(|condition| condition.matches(value)) {
            return None;
        }
        if self.select.is_empty() {
            return Some(value.to_vec());
        }
        let pairs = self.select.iter().filter_map(|name| Some(format!("{name}={}", field(value, name)?)));
        Some(pairs.collect::<Vec<_>>().join(" ").into_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ORDER: &[u8] = b"order=1 customer=ada amount=30";
    const TWEET: &[u8] = br#"{"text":"Kafka is a log","lang":"en"}"#;

    #[test]
    fn each_operator_compares_and_a_malformed_filter_is_refused() {
        let keeps =
            |filter: &str| Transform::read(&[filter.to_owned()], "").map(|transform| transform.apply(ORDER).is_some());
        for filter in
            ["amount<=30", "amount >= 30", "amount==30", "amount<30.5", "amount>-1", "customer!~bo", "city!~x"]
        {
            assert_eq!(keeps(filter), Ok(true), "{filter}");
        }
        for filter in ["amount<=29", "amount>=31", "amount==3", "customer!~AD", "customer<=5", "city>=0"] {
            assert_eq!(keeps(filter), Ok(false), "{filter}");
        }
        for filter in
            ["amount=<30", "amount=>30", "amount<>3", "amount<", "amount<many", "amount<nan", "a=1 && b=2", "a!b"]
        {
            assert!(keeps(filter).is_err(), "{filter}");
        }
    }

    #[test]
    fn filters_records_and_selects_fields() {
        type Case = (&'static [&'static str], &'static str, &'static [u8], Option<&'static str>);
        let cases: [Case; 9] = [
            (&[], "", b"any text", Some("any text")),
            (&["customer=ada"], "order,amount", ORDER, Some("order=1 amount=30")),
            (&["customer=bob"], "", ORDER, None),
            (&["amount>20", "amount<31"], "order", ORDER, Some("order=1")),
            (&["amount>30"], "", ORDER, None),
            (&["city!=rome"], "order", ORDER, Some("order=1")),
            (&["text~KAFKA"], "lang", TWEET, Some("lang=en")),
            (&["lang!=en"], "", TWEET, None),
            (&["lang=en"], "", b"{\"lang\":", None),
        ];
        for (filters, select, value, expected) in cases {
            let filters: Vec<String> = filters.iter().map(|text| (*text).to_owned()).collect();
            let output = Transform::read(&filters, select).unwrap().apply(value);
            assert_eq!(output.map(|output| String::from_utf8(output).unwrap()).as_deref(), expected, "{filters:?}");
        }
        assert!(Transform::read(&["=3".into()], "").is_err() && Transform::read(&["amount".into()], "").is_err());
    }
}
