//! [`OrderedMap`], its entries and its iterators.

mod entry;
mod iter;
mod traits;

use crate::tree::{Gap, Tree};
pub use entry::Entry;
pub use iter::{IntoKeys, IntoValues, Iter, IterMut, Keys, Range, Values, ValuesMut};
use std::{
    borrow::Borrow,
    cmp::Ordering,
    ops::{Bound, RangeBounds},
};

/// A map that iterates in the order of its keys. Its methods are those of [`BTreeMap`](std::collections::BTreeMap).
///
/// Mutable and owning iterators first put the entries into order, which takes linear time after an insertion or a removal. Where
/// they would be stopped early on a large map, use a `BTreeMap`.
#[derive(Clone)]
pub struct OrderedMap<K, V> {
    /// In any order.
    entries: Vec<(K, V)>,
    pub(crate) tree: Tree,
}

impl<K, V> OrderedMap<K, V> {
    /// An empty map.
    pub const fn new() -> Self {
        Self { entries: Vec::new(), tree: Tree::new() }
    }

    /// The number of entries.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether it has no entries.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Removes all entries.
    pub fn clear(&mut self) {
        *self = Self::new();
    }

    /// The entry with the smallest key.
    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next()
    }

    /// The entry with the largest key.
    pub fn last_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next_back()
    }

    /// Removes and returns the entry with the smallest key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        let index = self.tree.indices().next()?;
        Some(self.remove_at(index))
    }

    /// Removes the entries for which `keep` returns `false`. It is called in the order of the keys.
    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        let len = self.len();
        self.sorted().retain_mut(|(key, value)| keep(key, value));
        if self.len() != len {
            self.tree = Tree::sorted(self.len());
        }
    }

    /// The entries, in order.
    fn sorted(&mut self) -> &mut Vec<(K, V)> {
        self.tree.sort(&mut |a, b| self.entries.swap(a, b));
        &mut self.entries
    }

    fn remove_at(&mut self, index: usize) -> (K, V) {
        let removed = self.tree.remove(index);
        self.entries.swap(index, removed);
        self.entries.swap_remove(removed)
    }

    fn push(&mut self, gap: Gap, key: K, value: V) -> &mut V {
        self.tree.push(gap);
        &mut self.entries.push_mut((key, value)).1
    }
}

impl<K: Ord, V> OrderedMap<K, V> {
    #[inline(never)]
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, Gap>
    where
        K: Borrow<Q>,
    {
        self.tree.find(|index| key.cmp(self.entries[index].0.borrow()))
    }

    /// Whether it has this key.
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.find(key).is_ok()
    }

    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let Ok(index) = self.find(key) else { return None };
        Some(&self.entries[index].1)
    }

    /// The value of a key, to change it.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let Ok(index) = self.find(key) else { return None };
        Some(&mut self.entries[index].1)
    }

    /// The stored key that equals this one, and its value.
    pub fn get_key_value<Q: Ord + ?Sized>(&self, key: &Q) -> Option<(&K, &V)>
    where
        K: Borrow<Q>,
    {
        let (key, value) = &self.entries[self.find(key).ok()?];
        Some((key, value))
    }

    /// Sets the value of a key, and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(&key) {
            Ok(index) => return Some(std::mem::replace(&mut self.entries[index].1, value)),
            Err(gap) => self.push(gap, key, value),
        };
        None
    }

    /// Removes a key, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        Some(self.remove_entry(key)?.1)
    }

    /// Removes a key, and returns its entry.
    pub fn remove_entry<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<(K, V)>
    where
        K: Borrow<Q>,
    {
        let Ok(index) = self.find(key) else { return None };
        Some(self.remove_at(index))
    }

    /// The entries whose keys are in a range, in order.
    pub fn range<Q: Ord + ?Sized, R: RangeBounds<Q>>(&self, range: R) -> Range<'_, K, V>
    where
        K: Borrow<Q>,
    {
        let indices =
            self.tree.range(&|index| locate(self.entries[index].0.borrow(), range.start_bound(), range.end_bound()));
        Range { entries: &self.entries, indices }
    }
}

/// Whether a key is below, in or above a range.
fn locate<Q: Ord + ?Sized>(key: &Q, start: Bound<&Q>, end: Bound<&Q>) -> Ordering {
    match (start, end) {
        (Bound::Included(start), _) if key < start => Ordering::Less,
        (Bound::Excluded(start), _) if key <= start => Ordering::Less,
        (_, Bound::Included(end)) if key > end => Ordering::Greater,
        (_, Bound::Excluded(end)) if key >= end => Ordering::Greater,
        _ => Ordering::Equal,
    }
}
