//! File contents, stored in fixed-size extents that clones share.
//!
//! Only the tail is partial, so an offset maps to its extent by division.

use super::{
    extent::{EXTENT_BYTES, Extent},
    tail::Tail,
};
use crate::Digest;
use bytes::{Bytes, BytesMut};
use std::{fmt, sync::Arc};

/// The content of a file. Cloning shares it.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Content {
    full: Arc<Vec<Extent>>,
    tail: Arc<Tail>,
}

impl Content {
    /// The length in bytes.
    pub fn len(&self) -> u64 {
        self.full.len() as u64 * EXTENT_BYTES + self.tail.len() as u64
    }

    /// Whether the content is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The full extents, in order.
    pub fn extents(&self) -> &[Extent] {
        &self.full
    }

    /// The bytes after the last full extent.
    pub fn tail(&self) -> Bytes {
        self.tail.bytes().into()
    }

    /// Appends bytes.
    pub fn append(&mut self, mut data: &[u8]) {
        while !data.is_empty() {
            let tail = Arc::make_mut(&mut self.tail);
            data = match data.split_at_checked(EXTENT_BYTES as usize - tail.len()) {
                Some((last, rest)) => {
                    let extent = Extent::intern(std::mem::take(tail).joined_with(last));
                    Arc::make_mut(&mut self.full).push(extent);
                    rest
                }
                None => tail.append(data),
            };
        }
    }

    /// Appends an extent. It is shared if the content ends on an extent boundary, and copied otherwise.
    pub fn append_extent(&mut self, extent: Extent) {
        if self.tail.len() == 0 {
            Arc::make_mut(&mut self.full).push(extent);
        } else {
            self.append(extent.bytes());
        }
    }

    /// Truncates the content to `len` bytes, if it is longer.
    pub fn truncate(&mut self, len: u64) {
        if len >= self.len() {
            return;
        }
        let (index, within) = ((len / EXTENT_BYTES) as usize, (len % EXTENT_BYTES) as usize);
        if index < self.full.len() {
            let left = self.full[index].bytes().slice(..within);
            Arc::make_mut(&mut self.full).truncate(index);
            self.tail = Arc::default();
            self.append(&left);
        } else {
            Arc::make_mut(&mut self.tail).truncate(within);
        }
    }

    /// Reads up to `len` bytes from `offset`. A range within one full extent is returned without copying.
    pub fn read(&self, offset: u64, len: u64) -> Bytes {
        let end = offset.saturating_add(len).min(self.len());
        if offset >= end {
            return Bytes::new();
        }
        let index = (offset / EXTENT_BYTES) as usize;
        let within = (offset % EXTENT_BYTES) as usize;
        let count = (end - offset) as usize;
        if let Some(extent) = self.full.get(index)
            && within + count <= extent.bytes().len()
        {
            return extent.bytes().slice(within..within + count);
        }
        let mut out = BytesMut::with_capacity(count);
        let mut at = offset;
        while at < end {
            let chunk = self.chunk(at);
            let chunk = &chunk[..chunk.len().min((end - at) as usize)];
            out.extend_from_slice(chunk);
            at += chunk.len() as u64;
        }
        out.freeze()
    }

    /// The contiguous slice that starts at offset `from`.
    fn chunk(&self, from: u64) -> &[u8] {
        let (index, within) = ((from / EXTENT_BYTES) as usize, (from % EXTENT_BYTES) as usize);
        self.full.get(index).map_or_else(|| self.tail.chunk(within), |extent| &extent.bytes()[within..])
    }

    pub(super) fn digest(&self, digest: &mut Digest) {
        self.full.iter().for_each(|extent| digest.bytes(extent.bytes()));
        digest.bytes(&self.tail.bytes());
    }
}

/// Prints only the length, because the content can be large.
impl fmt::Debug for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes", self.len())
    }
}

impl From<&[u8]> for Content {
    fn from(data: &[u8]) -> Self {
        let mut content = Content::default();
        content.append(data);
        content
    }
}
