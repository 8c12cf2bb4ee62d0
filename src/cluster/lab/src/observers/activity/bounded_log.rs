//! An append-only list that is cheap to clone. Clones share all full chunks, so a checkpoint copies at most one chunk.

use std::sync::Arc;

/// The number of elements per chunk.
const CHUNK_LEN: usize = 256;

/// An append-only list with a maximum length.
#[derive(Clone, Debug)]
pub struct BoundedLog<T> {
    full_chunks: Vec<Arc<[T]>>,
    last_chunk: Vec<T>,
    capacity: usize,
    /// Whether a full list evicts its oldest elements. Otherwise it ignores new ones.
    evicts: bool,
}

impl<T> BoundedLog<T> {
    /// Creates an empty list that accepts at most `capacity` elements.
    pub(super) fn bounded(capacity: usize) -> BoundedLog<T> {
        BoundedLog { full_chunks: Vec::new(), last_chunk: Vec::new(), capacity, evicts: false }
    }

    /// Creates an empty list that retains roughly the `capacity` newest elements.
    pub(super) fn evicting(capacity: usize) -> BoundedLog<T> {
        BoundedLog { evicts: true, ..BoundedLog::bounded(capacity) }
    }

    /// Returns the number of elements.
    pub fn len(&self) -> usize {
        self.full_chunks.len() * CHUNK_LEN + self.last_chunk.len()
    }

    /// Returns `true` if the list has no elements.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Iterates over the elements, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + Clone {
        self.full_chunks.iter().flat_map(|chunk| chunk.iter()).chain(&self.last_chunk)
    }

    /// Whether the list has reached its maximum length.
    pub(super) fn is_full(&self) -> bool {
        self.len() >= self.capacity
    }

    /// Appends an element, unless the list is full and does not evict.
    pub(super) fn push(&mut self, element: T) {
        if self.is_full() {
            if !self.evicts || self.full_chunks.is_empty() {
                return;
            }
            self.full_chunks.remove(0);
        }
        self.last_chunk.push(element);
        if self.last_chunk.len() == CHUNK_LEN {
            self.full_chunks.push(std::mem::take(&mut self.last_chunk).into());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_list_ignores_new_elements() {
        let mut list = BoundedLog::bounded(1000);
        assert!(list.is_empty());
        (0..2000).for_each(|n| list.push(n));
        assert_eq!((list.len(), list.is_full()), (1000, true));
        assert!(list.iter().copied().eq(0..1000) && list.clone().iter().rev().copied().eq((0..1000).rev()));
    }

    #[test]
    fn an_evicting_list_retains_the_newest_elements() {
        let mut list = BoundedLog::evicting(1000);
        (0..5000).for_each(|n| list.push(n));
        let retained: Vec<i32> = list.iter().copied().collect();
        assert!(
            (1000 - CHUNK_LEN..=1000).contains(&retained.len())
                && retained.iter().copied().eq(5000 - retained.len() as i32..5000)
        );
    }
}
