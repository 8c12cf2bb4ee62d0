//! An append-only list that is cheap to clone. Clones share all full chunks, so a checkpoint copies at most one chunk.

use std::sync::Arc;

/// The number of elements per chunk.
const CHUNK: usize = 256;

/// An append-only list with a maximum length.
#[derive(Clone, Debug)]
pub struct BoundedLog<T> {
    full: Vec<Arc<[T]>>,
    last: Vec<T>,
    capacity: usize,
    /// Whether a full list evicts its oldest elements. Otherwise it ignores new ones.
    forgets: bool,
}

impl<T> BoundedLog<T> {
    /// Creates an empty list that accepts at most `capacity` elements.
    pub(super) fn up_to(capacity: usize) -> BoundedLog<T> {
        BoundedLog { full: Vec::new(), last: Vec::new(), capacity, forgets: false }
    }

    /// Creates an empty list that retains roughly the `capacity` newest elements.
    pub(super) fn newest(capacity: usize) -> BoundedLog<T> {
        BoundedLog { forgets: true, ..BoundedLog::up_to(capacity) }
    }

    /// Returns the number of elements.
    pub fn len(&self) -> usize {
        self.full.len() * CHUNK + self.last.len()
    }

    /// Returns `true` if the list has no elements.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Iterates over the elements, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.full.iter().flat_map(|chunk| chunk.iter()).chain(&self.last)
    }

    /// Whether the list has reached its maximum length.
    pub(super) fn is_full(&self) -> bool {
        self.len() >= self.capacity
    }

    /// Appends an element, unless the list is full and does not evict.
    pub(super) fn push(&mut self, one: T) {
        if self.is_full() {
            if !self.forgets || self.full.is_empty() {
                return;
            }
            self.full.remove(0);
        }
        self.last.push(one);
        if self.last.len() == CHUNK {
            self.full.push(std::mem::take(&mut self.last).into());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_and_bound() {
        let mut list = BoundedLog::up_to(1000);
        assert!(list.is_empty());
        (0..2000).for_each(|n| list.push(n));
        assert_eq!((list.len(), list.is_full()), (1000, true));
        assert!(list.iter().copied().eq(0..1000) && list.clone().iter().rev().copied().eq((0..1000).rev()));
    }

    #[test]
    fn the_newest_stay() {
        let mut list = BoundedLog::newest(1000);
        (0..5000).for_each(|n| list.push(n));
        let kept: Vec<i32> = list.iter().copied().collect();
        assert!((1000 - CHUNK..=1000).contains(&kept.len()) && kept.iter().copied().eq(5000 - kept.len() as i32..5000));
    }
}
