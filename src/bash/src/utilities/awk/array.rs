//! Arrays of `awk`. Serves its machine; invariant: `for (key in array)` goes round as `mawk` does, by the keys' hashes, which is what people see
//! on Debian.

use super::value::Value;
use std::collections::BTreeMap;

/// Lists of keys that an array begins with.
const LISTS: u32 = 64;
/// Keys in a list, on average, before there are twice as many lists.
const KEYS_IN_LIST: u32 = 12;

/// An element: its value, when it was last asked for, and whether that was by a number.
#[derive(Clone, Debug, Default)]
struct Element {
    value: Value,
    touched: u64,
    number: Option<i64>,
}

/// An array.
#[derive(Clone, Debug, Default)]
pub struct Array {
    elements: BTreeMap<String, Element>,
    touches: u64,
    /// Whether it was ever asked for by a text.
    by_text: bool,
}

fn hash(key: &str) -> u32 {
    key.chars().fold(2_166_136_261, |hash: u32, c| (hash ^ (c as u32)).wrapping_mul(16_777_619))
}

impl Array {
    /// How many elements there are.
    pub fn len(&self) -> usize {
        self.elements.len()
    }

    /// Whether there is an element.
    pub fn has(&mut self, key: &str) -> bool {
        self.touches += 1;
        let touched = self.touches;
        self.elements.get_mut(key).map(|element| element.touched = touched).is_some()
    }

    /// An element, which is made if missing; `number` is the key where it is one.
    pub fn at(&mut self, key: String, number: Option<i64>) -> &mut Value {
        self.touches += 1;
        self.by_text |= number.is_none();
        let element = self.elements.entry(key).or_default();
        (element.touched, element.number) = (self.touches, number.or(element.number));
        &mut element.value
    }

    /// Takes an element away.
    pub fn remove(&mut self, key: &str) {
        self.elements.remove(key);
    }

    /// The keys in the order of a loop.
    pub fn keys(&self) -> Vec<String> {
        let mut lists = LISTS;
        while self.elements.len() as u32 > lists * KEYS_IN_LIST {
            lists *= 2;
        }
        let mask = lists - 1;
        let place = |key: &str, element: &Element| match element.number.filter(|_| !self.by_text) {
            // Numbers get their texts list by list, each before those that have one already.
            Some(number) => (hash(key) & mask, u64::MAX - (number as u64 & u64::from(mask)), element.touched),
            None => (hash(key) & mask, u64::MAX - element.touched, 0),
        };
        let mut keys: Vec<_> = self.elements.iter().map(|(key, element)| (place(key, element), key.clone())).collect();
        keys.sort();
        keys.into_iter().map(|(_, key)| key).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loops_go_round_as_mawk() {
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
