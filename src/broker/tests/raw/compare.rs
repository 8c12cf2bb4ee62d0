//! Compares our responses with Apache Kafka's. Generated IDs may differ, but must map consistently throughout a run.

use super::{script::Script, value::Value};
use std::collections::BTreeMap;

#[derive(Default)]
pub struct Comparison {
    any: Vec<String>,
    ids: Vec<String>,
    unordered: Vec<String>,
    /// Maps Kafka's IDs to ours.
    same: BTreeMap<String, String>,
}

/// A field path with its expected and actual values.
pub type Difference = (String, String, String);

impl Comparison {
    pub fn new(script: &Script) -> Comparison {
        let Script { any, ids, unordered, .. } = script.clone();
        Comparison { any, ids, unordered, same: BTreeMap::new() }
    }

    pub fn compare(&mut self, theirs: &Value, ours: &Value) -> Vec<Difference> {
        let mut differences = Vec::new();
        self.walk("", theirs, ours, &mut differences);
        differences
    }

    fn walk(&mut self, path: &str, theirs: &Value, ours: &Value, into: &mut Vec<Difference>) {
        let step = |name: &str| if path.is_empty() { name.to_owned() } else { format!("{path}/{name}") };
        let name = path.rsplit('/').find(|step| step.parse::<u32>().is_err()).unwrap_or_default();
        if self.any.iter().any(|any| any == name) {
            return;
        }
        match (theirs, ours) {
            (Value::Fields(left), Value::Fields(right)) => {
                for (name, theirs) in left {
                    match ours.get(name) {
                        Some(ours) => self.walk(&step(name), theirs, ours, into),
                        None => into.push((step(name), theirs.to_string(), "nothing".to_owned())),
                    }
                }
                let more = right.iter().filter(|(name, _)| theirs.get(name).is_none() && !self.any.contains(name));
                into.extend(more.map(|(name, ours)| (step(name), "nothing".to_owned(), ours.to_string())));
            }
            (Value::List(left), Value::List(right)) if left.len() == right.len() => {
                let (mut left, mut right) = (left.iter().collect::<Vec<_>>(), right.iter().collect::<Vec<_>>());
                if self.unordered.iter().any(|list| list == name) {
                    left.sort_by_cached_key(|value| value.to_string());
                    right.sort_by_cached_key(|value| value.to_string());
                }
                for (at, (theirs, ours)) in left.into_iter().zip(right).enumerate() {
                    self.walk(&step(&at.to_string()), theirs, ours, into);
                }
            }
            _ if theirs == ours => {}
            _ if self.ids.iter().any(|id| id == name) && self.is_same(&theirs.plain(), &ours.plain()) => {}
            _ => into.push((path.to_owned(), theirs.to_string(), ours.to_string())),
        }
    }

    fn is_same(&mut self, theirs: &str, ours: &str) -> bool {
        // A missing ID never matches a real one.
        let none = |id: &str| matches!(id, "" | "null" | "-1" | "AAAAAAAAAAAAAAAAAAAAAA");
        !none(theirs) && !none(ours) && self.same.entry(theirs.to_owned()).or_insert_with(|| ours.to_owned()) == ours
    }
}
