//! `awk` arrays. `for (key in array)` iterates in the hash order of Debian's `mawk`.

use super::value::Value;
use ottla_collections::{OrderedMap, StableSort};

/// The initial number of hash buckets.
const INITIAL_BUCKETS: u32 = 64;
/// The average bucket size above which the table doubles.
const MAX_LOAD: u32 = 12;

/// An element's value, last access, and integer key if it has one.
#[derive(Clone, Debug, Default)]
struct Element {
    value: Value,
    last_access: u64,
    number: Option<i64>,
}

/// An associative array.
#[derive(Clone, Debug, Default)]
pub(super) struct Array {
    elements: OrderedMap<String, Element>,
    access_count: u64,
    /// Whether the array has ever been indexed by a string.
    has_string_keys: bool,
    checkpoint: Option<Checkpoint>,
}

/// What it takes to restore an earlier state of an array, without a copy of its elements.
#[derive(Clone, Debug)]
struct Checkpoint {
    access_count: u64,
    has_string_keys: bool,
    /// The earlier state of each element that has changed, oldest first. `None` if it did not exist.
    changed: Vec<(String, Option<Element>)>,
    /// The elements at the time of the first `clear`, after which no changes are recorded.
    cleared: Option<OrderedMap<String, Element>>,
}

fn hash(key: &str) -> u32 {
    key.chars().fold(2_166_136_261, |hash: u32, c| (hash ^ (c as u32)).wrapping_mul(16_777_619))
}

impl Array {
    /// The number of elements.
    pub(super) fn len(&self) -> usize {
        self.elements.len()
    }

    /// Marks the state that [`Array::roll_back`] restores.
    pub(super) fn set_checkpoint(&mut self) {
        let Array { access_count, has_string_keys, .. } = *self;
        self.checkpoint = Some(Checkpoint { access_count, has_string_keys, changed: Vec::new(), cleared: None });
    }

    /// Restores the checkpoint. An array without one was created since then, and becomes empty.
    pub(super) fn roll_back(&mut self) {
        let Some(Checkpoint { access_count, has_string_keys, changed, cleared }) = self.checkpoint.take() else {
            return self.clear();
        };
        let mut elements = cleared.unwrap_or_else(|| std::mem::take(&mut self.elements));
        for (key, element) in changed.into_iter().rev() {
            match element {
                Some(element) => drop(elements.insert(key, element)),
                None => drop(elements.remove(&key)),
            }
        }
        *self = Array { elements, access_count, has_string_keys, checkpoint: None };
    }

    /// Records an element that is about to change, unless it has been accessed since the checkpoint.
    fn save(&mut self, key: &str) {
        let Some(checkpoint) = self.checkpoint.as_mut().filter(|checkpoint| checkpoint.cleared.is_none()) else {
            return;
        };
        let element = self.elements.get(key);
        if element.is_none_or(|element| element.last_access <= checkpoint.access_count) {
            checkpoint.changed.push((key.to_owned(), element.cloned()));
        }
    }

    /// Removes all elements.
    pub(super) fn clear(&mut self) {
        let Array { elements, mut checkpoint, .. } = std::mem::take(self);
        if let Some(checkpoint) = &mut checkpoint {
            checkpoint.cleared.get_or_insert(elements);
        }
        self.checkpoint = checkpoint;
    }

    /// Whether the key exists. A hit counts as an access, which affects the iteration order.
    pub(super) fn has(&mut self, key: &str) -> bool {
        self.save(key);
        self.access_count += 1;
        let last_access = self.access_count;
        self.elements.get_mut(key).map(|element| element.last_access = last_access).is_some()
    }

    /// Gets or creates an element. `number` is the key's value if it is an integer.
    pub(super) fn at(&mut self, key: String, number: Option<i64>) -> &mut Value {
        self.save(&key);
        self.access_count += 1;
        self.has_string_keys |= number.is_none();
        let element = self.elements.entry(key).or_default();
        (element.last_access, element.number) = (self.access_count, number.or(element.number));
        &mut element.value
    }

    /// Removes an element.
    pub(super) fn remove(&mut self, key: &str) {
        self.save(key);
        self.elements.remove(key);
    }

    /// The keys in iteration order.
    pub(super) fn keys(&self) -> Vec<String> {
        let mut buckets = INITIAL_BUCKETS;
        while self.elements.len() as u32 > buckets * MAX_LOAD {
            buckets *= 2;
        }
        let mask = buckets - 1;
        let sort_key = |key: &str, element: &Element| match element.number.filter(|_| !self.has_string_keys) {
            // mawk converts integer keys to strings bucket by bucket, prepending each to its new bucket.
            Some(number) => (hash(key) & mask, u64::MAX - (number as u64 & u64::from(mask)), element.last_access),
            None => (hash(key) & mask, u64::MAX - element.last_access, 0),
        };
        let mut keys: Vec<_> =
            self.elements.iter().map(|(key, element)| (sort_key(key, element), key.clone())).collect();
        keys.stable_sort();
        keys.into_iter().map(|(_, key)| key).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn iteration_order_matches_mawk() {
        let mut array = Array::default();
        for topic in ["orders", "payments", "users", "clicks"] {
            array.at(topic.to_owned(), None);
        }
        assert_eq!(array.keys(), ["users", "clicks", "payments", "orders"]);
        let mut numbers = Array::default();
        for number in 1..=12 {
            numbers.at(number.to_string(), Some(number));
        }
        assert_eq!(numbers.keys().join(" "), "3 10 8 6 5 2 11 1 4 12 9 7");
    }
}
