//! Maps that iterate in the order of Java's `HashMap` or `LinkedHashMap`, which shows in a sink's output.

use super::Value;
use ottla_wire::java::order_by_hash;
use std::{borrow::Cow, collections::BTreeMap, fmt};

/// A map from values to values. Its entries are stored in iteration order.
#[derive(Clone, Debug, PartialEq)]
pub struct Map {
    entries: Vec<(Value, Value)>,
    is_linked: bool,
}

impl Map {
    /// The result of putting `entries` into a `new HashMap<>()`.
    pub fn hashed(entries: Vec<(Value, Value)>) -> Map {
        Map::with_capacity(16, entries)
    }

    /// The result of putting `entries` into a `new HashMap<>(capacity)`.
    pub(crate) fn with_capacity(capacity: usize, entries: Vec<(Value, Value)>) -> Map {
        let mut entries = without_duplicates(entries);
        order_by_hash(&mut entries, |(key, _)| key.java_hash(), capacity.next_power_of_two() as u64);
        Map { entries, is_linked: false }
    }

    /// The result of putting `entries` into a `new HashMap<>(self)`.
    pub(crate) fn with_entries(&self, entries: Vec<(Value, Value)>) -> Map {
        let capacity = if self.entries.is_empty() { 16 } else { self.entries.len() * 4 / 3 + 1 };
        Map::with_capacity(capacity, self.entries.iter().cloned().chain(entries).collect())
    }

    /// Removes the keys for which `is_removed` is true. The others keep their order.
    pub(crate) fn remove(&mut self, is_removed: impl Fn(&Value) -> bool) {
        self.entries.retain(|(key, _)| !is_removed(key));
    }

    /// The result of putting `entries` into a `LinkedHashMap`, which keeps their order.
    pub fn linked(entries: Vec<(Value, Value)>) -> Map {
        Map { entries: without_duplicates(entries), is_linked: true }
    }

    /// The value of a string key.
    pub fn get(&self, key: &str) -> Option<&Value> {
        self.entries.iter().find(|(candidate, _)| candidate.as_str() == Some(key)).map(|(_, value)| value)
    }

    /// The keys and values, in Java's order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &(Value, Value)> {
        self.entries.iter()
    }

    pub(super) fn java_class(&self) -> &'static str {
        if self.is_linked { "java.util.LinkedHashMap" } else { "java.util.HashMap" }
    }
}

/// A repeated key keeps its first position and gets its last value.
fn without_duplicates(mut entries: Vec<(Value, Value)>) -> Vec<(Value, Value)> {
    let mut firsts = BTreeMap::new();
    let mut repeats = Vec::new();
    for (index, (key, _)) in entries.iter().enumerate() {
        let text = key.as_str().map_or_else(|| Cow::Owned(key.to_string()), Cow::Borrowed);
        let first = *firsts.entry((text, key.java_class())).or_insert(index);
        if first != index {
            repeats.push((first, index));
        }
    }
    if repeats.is_empty() {
        return entries;
    }
    let mut is_kept = vec![true; entries.len()];
    for (first, index) in repeats {
        entries.swap(first, index);
        is_kept[index] = false;
    }
    entries.into_iter().zip(is_kept).filter_map(|(entry, is_kept)| is_kept.then_some(entry)).collect()
}

impl fmt::Display for Map {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("{")?;
        for (index, (key, value)) in self.entries.iter().enumerate() {
            write!(f, "{}{key}={value}", if index == 0 { "" } else { ", " })?;
        }
        f.write_str("}")
    }
}
