//! The changes that a host stores in order to restore a disk. Applied in order, they reproduce the flushed part or, with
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
    /// From byte `start` on the file is these extents, then these bytes, and ends there; `start` stands between two extents
    /// unless there are none. Appending a few bytes costs a few bytes.
    Written {
        /// The file.
        path: Arc<str>,
        /// The first byte that may differ.
        start: u64,
        /// Full extents.
        extents: Vec<Extent>,
        /// What follows them.
        tail: Bytes,
    },
    /// A file is gone.
    Removed {
        /// The file.
        path: Arc<str>,
    },
    /// A file has another name; one that stood there is gone.
    Renamed {
        /// Its old name.
        from: Arc<str>,
        /// Its name.
        to: Arc<str>,
    },
}

impl DiskChange {
    /// What makes `data` of the file that is the same up to byte `from`.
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

    /// The file that it changes, by its name afterwards.
    pub fn path(&self) -> &Arc<str> {
        match self {
            DiskChange::Written { path, .. } | DiskChange::Removed { path } | DiskChange::Renamed { to: path, .. } => {
                path
            }
        }
    }

    /// The bytes that have to be kept for it.
    pub fn bytes(&self) -> u64 {
        match self {
            DiskChange::Written { extents, tail, .. } => extents.len() as u64 * EXTENT_BYTES + tail.len() as u64,
            DiskChange::Removed { .. } | DiskChange::Renamed { .. } => 0,
        }
    }
}
