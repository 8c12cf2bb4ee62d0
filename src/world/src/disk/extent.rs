//! Full extents, each content once. Serves contents; invariant: two extents with equal bytes that are alive at once share
//! them, whichever files, hosts and clones of a world they stand in: the replicas of a log cost the memory of one.

use bytes::Bytes;
use std::{cell::RefCell, collections::BTreeMap};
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
    /// The extent with these bytes, shared with those that have the same.
    pub fn intern(data: impl Into<Bytes>) -> Extent {
        let bytes = data.into();
        let hash = XxHash3_128::oneshot(&bytes);
        POOL.with_borrow_mut(|pool| Extent { hash, bytes: pool.shared(hash, bytes) })
    }

    /// Its bytes.
    pub fn bytes(&self) -> &Bytes {
        &self.bytes
    }

    /// A number that tells its bytes from all others.
    pub fn hash(&self) -> u128 {
        self.hash
    }
}

thread_local! {
    /// Nothing that a process sees depends on it: it decides where bytes stand, never which.
    static POOL: RefCell<Pool> = RefCell::default();
}

/// The minimum number of changes between two searches for unused extents.
const MIN_CHANGES: usize = 64;

#[derive(Debug, Default)]
struct Pool {
    all: BTreeMap<u128, Bytes>,
    /// Extents that came or went since nobody's were last let go.
    changes: usize,
}

impl Pool {
    fn shared(&mut self, hash: u128, bytes: Bytes) -> Bytes {
        if let Some(known) = self.all.get(&hash).filter(|known| **known == bytes) {
            return known.clone();
        }
        self.changed(1);
        self.all.insert(hash, bytes.clone());
        bytes
    }

    /// Looks at all only after a quarter as many changes, so that it costs little a change.
    fn changed(&mut self, extents: usize) {
        self.changes += extents;
        if self.changes >= MIN_CHANGES.max(self.all.len() / 4) {
            self.let_go();
        }
    }

    fn let_go(&mut self) {
        self.changes = 0;
        self.all.retain(|_, bytes| !bytes.is_unique());
    }
}

/// So many extents were taken out of files.
pub(super) fn released(extents: usize) {
    if extents > 0 {
        POOL.with_borrow_mut(|pool| pool.changed(extents));
    }
}

/// Lets the memory of extents go that no file holds.
pub(crate) fn let_go() {
    POOL.with_borrow_mut(Pool::let_go);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn held() -> usize {
        POOL.with_borrow(|pool| pool.all.len())
    }

    #[test]
    fn equal_bytes_are_kept_once_and_let_go() {
        let_go();
        let data = |n: u8| vec![n; EXTENT_BYTES as usize];
        let (one, same, other) = (Extent::intern(data(1)), Extent::intern(data(1)), Extent::intern(data(2)));
        assert_eq!(one.bytes().as_ptr(), same.bytes().as_ptr());
        assert_ne!(one.hash(), other.hash());
        assert_eq!(held(), 2);
        drop((one, same));
        released(MIN_CHANGES);
        assert_eq!(held(), 1);
        drop(other);
        let_go();
        assert_eq!(held(), 0);
    }
}
