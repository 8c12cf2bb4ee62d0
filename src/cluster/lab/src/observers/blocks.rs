//! An ordered map stored in copy-on-write blocks. Clones share a block until one of them modifies it, so a checkpoint
//! of a lab costs only what changed since the previous one.

use std::{collections::VecDeque, ops::RangeInclusive, sync::Arc};

/// The number of entries after which an append starts a new block.
const BLOCK_LEN: usize = 64;

/// A map from `K` to `V`. No block is empty.
#[derive(Clone, Debug)]
pub(crate) struct Blocks<K, V> {
    blocks: VecDeque<Arc<Vec<(K, V)>>>,
    len: usize,
}

impl<K, V> Default for Blocks<K, V> {
    fn default() -> Self {
        Blocks { blocks: VecDeque::new(), len: 0 }
    }
}

impl<K: Copy + Ord, V: Clone> Blocks<K, V> {
    /// Returns the number of entries.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Iterates over the entries in key order.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = (K, &V)> {
        self.blocks.iter().flat_map(|block| block.iter()).map(|(key, value)| (*key, value))
    }

    /// Iterates over the values in key order.
    pub(crate) fn values(&self) -> impl DoubleEndedIterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    /// Iterates over the entries whose keys are in a range.
    pub(crate) fn range(&self, keys: RangeInclusive<K>) -> impl Iterator<Item = (K, &V)> {
        let (first, last) = keys.into_inner();
        let tail = self.blocks.range(self.block_of(&first)..).flat_map(|block| block.iter());
        let in_range = tail.skip_while(move |(key, _)| *key < first).take_while(move |(key, _)| *key <= last);
        in_range.map(|(key, value)| (*key, value))
    }

    /// Returns the value of a key.
    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        let block = self.blocks.get(self.block_of(key))?;
        Some(&block[block.binary_search_by_key(key, |(key, _)| *key).ok()?].1)
    }

    /// Returns a mutable reference to the value of a key.
    pub(crate) fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let index = self.block_of(key);
        let block = self.blocks.get_mut(index)?;
        let index = block.binary_search_by_key(key, |(key, _)| *key).ok()?;
        Some(&mut Arc::make_mut(block)[index].1)
    }

    /// Replaces each value in a range of keys for which `replacement` returns a new one.
    pub(crate) fn update_range(&mut self, keys: RangeInclusive<K>, mut replacement: impl FnMut(K, &V) -> Option<V>) {
        let from = self.block_of(keys.start());
        for block in self.blocks.range_mut(from..).take_while(|block| block[0].0 <= *keys.end()) {
            for index in 0..block.len() {
                let (key, value) = &block[index];
                if keys.contains(key)
                    && let Some(replacement) = replacement(*key, value)
                {
                    Arc::make_mut(block)[index].1 = replacement;
                }
            }
        }
    }

    /// Inserts an entry, or replaces the value of its key.
    pub(crate) fn insert(&mut self, key: K, value: V) {
        if let Some(known) = self.get_mut(&key) {
            *known = value;
            return;
        }
        self.len += 1;
        let index = self.block_of(&key).min(self.blocks.len().saturating_sub(1));
        let Some(block) = self.blocks.get_mut(index) else {
            return self.blocks.push_back(Arc::new(vec![(key, value)]));
        };
        let is_newest = block.last().is_none_or(|(last, _)| *last < key);
        if is_newest && block.len() >= BLOCK_LEN {
            return self.blocks.push_back(Arc::new(vec![(key, value)]));
        }
        let block = Arc::make_mut(block);
        block.insert(block.partition_point(|(other, _)| *other < key), (key, value));
        if block.len() > 2 * BLOCK_LEN {
            let tail = block.split_off(BLOCK_LEN);
            self.blocks.insert(index + 1, Arc::new(tail));
        }
    }

    /// Removes and returns the first entry.
    pub(crate) fn pop_first(&mut self) -> Option<(K, V)> {
        let block = Arc::make_mut(self.blocks.front_mut()?);
        let first = block.remove(0);
        if block.is_empty() {
            self.blocks.pop_front();
        }
        self.len -= 1;
        Some(first)
    }

    /// The index of the first block whose last key is at least `key`.
    fn block_of(&self, key: &K) -> usize {
        self.blocks.partition_point(|block| block.last().is_some_and(|(last, _)| last < key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    /// Compares with `BTreeMap`, using mostly increasing keys, and checks that clones do not change.
    #[test]
    fn behaves_like_a_btree_map() {
        let (mut blocks, mut map) = (Blocks::default(), BTreeMap::new());
        let mut snapshots = Vec::new();
        for nth in 0..3_000_u64 {
            let key = if nth % 7 == 0 { (nth * 7_919) % 3_000 * 2 + 1 } else { nth * 2 };
            map.insert(key, nth);
            blocks.insert(key, nth);
            assert_eq!(blocks.get(&(key / 2)), map.get(&(key / 2)));
            if map.len() > 500 {
                assert_eq!(blocks.pop_first(), map.pop_first());
            }
            if nth % 250 == 0 {
                let keys = nth..=nth + 300;
                blocks.update_range(keys.clone(), |_, value| (value % 2 == 0).then_some(value + 1));
                map.range_mut(keys.clone()).filter(|(_, value)| **value % 2 == 0).for_each(|(_, value)| *value += 1);
                assert!(blocks.range(keys.clone()).eq(map.range(keys).map(|(key, value)| (*key, value))));
                snapshots.push((blocks.clone(), map.clone()));
            }
        }
        snapshots.push((blocks, map));
        for (blocks, map) in &snapshots {
            assert_eq!(blocks.len(), map.len());
            assert!(blocks.iter().rev().eq(map.iter().rev().map(|(key, value)| (*key, value))));
            assert!(blocks.blocks.iter().all(|block| !block.is_empty() && block.len() <= 2 * BLOCK_LEN));
        }
    }

    #[test]
    fn clones_share_unchanged_blocks() {
        let mut blocks = Blocks::default();
        (0..10 * BLOCK_LEN).for_each(|key| blocks.insert(key, key));
        let before = blocks.clone();
        blocks.insert(10 * BLOCK_LEN, 0);
        blocks.pop_first();
        blocks.update_range(0..=10 * BLOCK_LEN, |key, _| (key == 3 * BLOCK_LEN).then_some(0));
        let shared = before.blocks.iter().filter(|block| blocks.blocks.iter().any(|other| Arc::ptr_eq(block, other)));
        assert_eq!(shared.count(), 8);
    }
}
