//! A lazily built cache that is not copied when its owner is cloned. It presents data that checkpoints store in shared
//! parts as one collection.

use std::sync::OnceLock;

/// A lazily built collection. A clone starts empty.
#[derive(Debug)]
pub(super) struct Shown<T>(OnceLock<T>);

impl<T> Shown<T> {
    /// Returns the collection, building it with `make` on first use.
    pub(super) fn get(&self, make: impl FnOnce() -> T) -> &T {
        self.0.get_or_init(make)
    }
}

impl<T> Default for Shown<T> {
    fn default() -> Shown<T> {
        Shown(OnceLock::new())
    }
}

impl<T> Clone for Shown<T> {
    fn clone(&self) -> Shown<T> {
        Shown::default()
    }
}
