//! Deduplicated storage for full extents.
//!
//! Live extents with equal bytes share memory across files, hosts and cloned worlds, so identical replicas of a log are stored
//! only once.

use bytes::Bytes;
use ottla_collections::OrderedMap;
use std::cell::RefCell;
use twox_hash::XxHash3_128;

/// Bytes in one extent: 32 KiB.
pub const EXTENT_BYTES: u64 = 32_768;

/// A full extent of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Extent {
    hash: u128,
    bytes: Bytes,
}

impl Extent {
    /// Creates an extent that shares memory with any equal extent.
    pub fn intern(data: impl Into<Bytes>) -> Extent {
        let bytes = data.into();
        let hash = XxHash3_128::oneshot(&bytes);
        POOL.with_borrow_mut(|pool| Extent { hash, bytes: pool.get_or_insert(hash, bytes) })
    }

    /// The extent's data.
    pub fn bytes(&self) -> &Bytes {
        &self.bytes
    }

    /// The 128-bit hash that identifies the contents.
    pub fn hash(&self) -> u128 {
        self.hash
    }
}

thread_local! {
    /// The pool affects only memory use. Processes cannot observe it.
    static POOL: RefCell<Pool> = RefCell::default();
}

/// The minimum number of changes between two automatic scans for unused extents.
const MIN_CHANGES: usize = 64;

#[derive(Debug, Default)]
struct Pool {
    by_hash: OrderedMap<u128, Bytes>,
    /// The number of extents added or released since unused extents were last freed.
    changes: usize,
}

impl Pool {
    fn get_or_insert(&mut self, hash: u128, bytes: Bytes) -> Bytes {
        if let Some(existing) = self.by_hash.get(&hash).filter(|existing| **existing == bytes) {
            return existing.clone();
        }
        self.count_changes(1);
        self.by_hash.insert(hash, bytes.clone());
        bytes
    }

    /// Counts changes, and frees unused extents once the count reaches a quarter of the pool size and at least `MIN_CHANGES`.
    /// This amortizes the scan.
    fn count_changes(&mut self, extents: usize) {
        self.changes += extents;
        if self.changes >= MIN_CHANGES.max(self.by_hash.len() / 4) {
            self.free_unused();
        }
    }

    fn free_unused(&mut self) {
        self.changes = 0;
        self.by_hash.retain(|_, bytes| !bytes.is_unique());
    }
}

/// Records that this many extents were removed from files.
pub(super) fn count_released(extents: usize) {
    if extents > 0 {
        POOL.with_borrow_mut(|pool| pool.count_changes(extents));
    }
}

/// Frees the extents that are no longer referenced.
pub(crate) fn free_unused() {
    POOL.with_borrow_mut(Pool::free_unused);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pool_size() -> usize {
        POOL.with_borrow(|pool| pool.by_hash.len())
    }

    #[test]
    fn equal_extents_are_shared_and_freed_when_unused() {
        free_unused();
        let data = |n: u8| vec![n; EXTENT_BYTES as usize];
        let (one, same, other) = (Extent::intern(data(1)), Extent::intern(data(1)), Extent::intern(data(2)));
        assert_eq!(one.bytes().as_ptr(), same.bytes().as_ptr());
        assert_ne!(one.hash(), other.hash());
        assert_eq!(pool_size(), 2);
        drop((one, same));
        count_released(MIN_CHANGES);
        assert_eq!(pool_size(), 1);
        drop(other);
        free_unused();
        assert_eq!(pool_size(), 0);
    }
}
