//! The entry API of a map.

use super::OrderedMap;
use crate::tree::Gap;

/// The entry for a key, which may have a value.
pub struct Entry<'a, K, V> {
    map: &'a mut OrderedMap<K, V>,
    key: K,
    found: Result<usize, Gap>,
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// The entry for a key, to insert or change its value.
    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        Entry { found: self.find(&key), map: self, key }
    }
}

impl<'a, K, V> Entry<'a, K, V> {
    /// The value. If there is none, the result of `create` is inserted.
    pub fn or_insert_with(self, create: impl FnOnce() -> V) -> &'a mut V {
        match self.found {
            Ok(index) => &mut self.map.entries[index].1,
            Err(gap) => self.map.push(gap, self.key, create()),
        }
    }

    /// The value. If there is none, this one is inserted.
    pub fn or_insert(self, value: V) -> &'a mut V {
        self.or_insert_with(|| value)
    }

    /// The value. If there is none, the default is inserted.
    pub fn or_default(self) -> &'a mut V
    where
        V: Default,
    {
        self.or_insert_with(V::default)
    }

    /// Changes the value if there is one.
    pub fn and_modify(self, change: impl FnOnce(&mut V)) -> Self {
        if let Ok(index) = self.found {
            change(&mut self.map.entries[index].1);
        }
        self
    }
}
