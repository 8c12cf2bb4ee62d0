//! The changes that are saved in order to restore a disk. Applied in order, they reproduce the flushed data or, with
//! [`super::Disk::track_writes`], the page cache.

use super::{
    content::Content,
    extent::{EXTENT_BYTES, Extent},
};
use bytes::Bytes;
use std::{collections::BTreeMap, sync::Arc};

/// One change to a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskChange {
    /// The file was truncated to `start`, then `extents` and `tail` were appended. `start` is on an extent boundary unless
    /// `extents` is empty, so a small append produces a small change.
    Written {
        /// The file.
        path: Arc<str>,
        /// The first byte that may differ.
        start: u64,
        /// Full extents.
        extents: Vec<Extent>,
        /// The bytes after the full extents.
        tail: Bytes,
    },
    /// A file was removed.
    Removed {
        /// The file.
        path: Arc<str>,
    },
    /// A file was renamed, replacing any file at the new path.
    Renamed {
        /// The old path.
        from: Arc<str>,
        /// The new path.
        to: Arc<str>,
    },
}

impl DiskChange {
    /// Builds the change that turns a file into `data`, given that the first `from` bytes are unchanged.
    pub(super) fn written(path: Arc<str>, data: &Content, from: u64) -> DiskChange {
        let from = from.min(data.len());
        let extents = data.extents().get((from / EXTENT_BYTES) as usize..).unwrap_or_default().to_vec();
        let start = if extents.is_empty() { from } else { from / EXTENT_BYTES * EXTENT_BYTES };
        let tail = data.read(start + extents.len() as u64 * EXTENT_BYTES, u64::MAX);
        DiskChange::Written { path, start, extents, tail }
    }

    /// Applies the change to a disk's files.
    pub fn apply(self, files: &mut BTreeMap<Arc<str>, Content>) {
        match self {
            DiskChange::Written { path, start, extents, tail } => {
                let file = files.entry(path).or_default();
                file.truncate(start);
                extents.into_iter().for_each(|extent| file.append_extent(extent));
                file.append(&tail);
            }
            DiskChange::Removed { path } => drop(files.remove(&path)),
            DiskChange::Renamed { from, to } => {
                if let Some(file) = files.remove(&from) {
                    files.insert(to, file);
                }
            }
        }
    }

    /// The path of the affected file. For a rename, this is the new path.
    pub fn path(&self) -> &Arc<str> {
        match self {
            DiskChange::Written { path, .. } | DiskChange::Removed { path } | DiskChange::Renamed { to: path, .. } => {
                path
            }
        }
    }

    /// The size of the change's data in bytes.
    pub fn bytes(&self) -> u64 {
        match self {
            DiskChange::Written { extents, tail, .. } => extents.len() as u64 * EXTENT_BYTES + tail.len() as u64,
            DiskChange::Removed { .. } | DiskChange::Renamed { .. } => 0,
        }
    }
}
