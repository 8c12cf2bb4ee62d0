//! A file's cached and flushed contents.
//!
//! `dirty_from` is the lowest offset that has changed since the last flush.

use super::{content::Content, extent};
use crate::Rng;

/// A file of a virtual disk.
#[derive(Clone, Debug, Default)]
pub(super) struct File {
    pub(super) data: Content,
    durable: Durable,
    pub(super) dirty_from: Option<u64>,
    /// See [`super::Disk::preinstall`].
    pub(super) is_preinstalled: bool,
    /// See [`super::Disk::dropped_bytes`].
    pub(super) dropped_bytes: u64,
    /// See [`super::Disk::set_apparent_len`].
    pub(super) apparent_len: u64,
    /// See [`super::Disk::allocate`].
    pub(super) reserved_bytes: u64,
}

/// The flushed contents. Most files are append-only, so a length is enough and appends copy nothing.
#[derive(Clone, Debug, Default)]
enum Durable {
    /// The file has never been flushed.
    #[default]
    Unflushed,
    /// A prefix of the cached contents, with this length.
    Prefix(u64),
    /// A separate copy, made when flushed bytes were changed in the cache.
    Snapshot(Content),
}

impl File {
    pub(super) fn preinstalled(data: Content) -> File {
        File { data, is_preinstalled: true, ..File::default() }
    }

    fn mark_dirty(&mut self, from: u64) {
        self.dirty_from = Some(self.dirty_from.map_or(from, |old| old.min(from)));
        if matches!(self.durable, Durable::Prefix(len) if from < len) {
            self.durable = self.durable().map_or(Durable::Unflushed, Durable::Snapshot);
        }
    }

    /// The flushed contents, or `None` if the file has never been flushed.
    pub(super) fn durable(&self) -> Option<Content> {
        match &self.durable {
            Durable::Unflushed => None,
            Durable::Prefix(len) => {
                let mut flushed = self.data.clone();
                flushed.truncate(*len);
                Some(flushed)
            }
            Durable::Snapshot(flushed) => Some(flushed.clone()),
        }
    }

    pub(super) fn append(&mut self, data: &[u8]) {
        self.mark_dirty(self.data.len());
        self.data.append(data);
    }

    /// Replaces the contents. The caller flushes immediately, so the old contents are not preserved.
    pub(super) fn replace(&mut self, content: Content) {
        (self.durable, self.dirty_from) = (Durable::Unflushed, Some(0));
        (self.data, self.reserved_bytes) = (content, 0);
    }

    pub(super) fn truncate(&mut self, len: u64) {
        self.reserved_bytes = self.reserved_bytes.min(len.saturating_sub(self.data.len()));
        if len < self.data.len() {
            self.mark_dirty(len);
            let extents = self.data.extents().len();
            self.data.truncate(len);
            extent::count_released(extents - self.data.extents().len());
        }
    }

    /// Makes the contents durable. Returns the first changed offset, if any.
    pub(super) fn flush(&mut self) -> Option<u64> {
        let from = self.dirty_from.take()?;
        self.durable = Durable::Prefix(self.data.len());
        Some(from)
    }

    /// Reverts to the flushed contents, possibly followed by a torn write. Returns true if the file was never flushed and is
    /// lost.
    pub(super) fn power_cut(&mut self, rng: &mut Rng) -> bool {
        let Some(durable) = self.durable() else { return true };
        let appended_only = self.dirty_from == Some(durable.len());
        let extra = self.data.len().saturating_sub(durable.len());
        let mut surviving = durable.clone();
        if appended_only && extra > 0 && rng.chance(1, 2) {
            let retained = rng.between(0, extra);
            let torn = rng.below(retained.min(16) + 1);
            surviving.append(&self.data.read(durable.len(), retained - torn));
            surviving.append(&vec![0xa5; torn as usize]);
        }
        self.durable = Durable::Prefix(surviving.len());
        self.data = surviving;
        self.dirty_from = None;
        false
    }
}
