//! Rebuilds a saved lab from its stored pieces. The result is either a complete lab or an error; missing data is never
//! filled in.

use std::collections::BTreeSet;

use bytes::Bytes;
use ottla_lab::DiskContents;
use ottla_world::Extent;

use super::{
    entry::{self, Chunks},
    record::{LabRecord, Meta, SavePoint, Summary, Unreadable},
};

/// A saved lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredLab {
    /// The lab's metadata.
    pub meta: Meta,
    /// The flushed contents of its disks.
    pub disks: DiskContents,
}

/// Assembles a lab from its record, then all its chunks, then the blocks of its current state in order.
#[derive(Debug)]
pub struct LabAssembler {
    lab: String,
    save_point: SavePoint,
    chunks: Chunks,
    disks: DiskContents,
    next_block: u64,
}

impl LabAssembler {
    /// Starts from the lab's record.
    ///
    /// # Errors
    /// Fails if this release cannot open the record.
    pub fn new(record: &str) -> Result<LabAssembler, Unreadable> {
        let save_point = LabRecord::present(record)?;
        let lab = Summary::parse(record).lab;
        Ok(LabAssembler {
            lab,
            next_block: save_point.from,
            save_point,
            chunks: Chunks::new(),
            disks: DiskContents::new(),
        })
    }

    /// The id of its lesson, or `sandbox`.
    pub fn lab(&self) -> &str {
        &self.lab
    }

    /// The half-open range of block numbers that it needs.
    pub fn blocks(&self) -> (u64, u64) {
        (self.save_point.from, self.save_point.to)
    }

    /// Adds a chunk. Its bytes are shared with identical extents in other files and labs.
    pub fn chunk(&mut self, data: impl Into<Bytes>) {
        let extent = Extent::intern(data);
        self.chunks.insert(extent.hash(), extent);
    }

    /// Applies the next block.
    ///
    /// # Errors
    /// Fails if the block is malformed or refers to a missing chunk.
    pub fn block(&mut self, data: &[u8]) -> Result<(), Unreadable> {
        self.next_block += 1;
        entry::apply(data, &self.chunks, &mut self.disks)
    }

    /// The hashes of the chunks it was given.
    pub fn chunks(&self) -> BTreeSet<u128> {
        let mut all = BTreeSet::new();
        all.extend(self.chunks.keys());
        all
    }

    /// Returns the assembled lab.
    ///
    /// # Errors
    /// Fails if a block is missing.
    pub fn finish(self) -> Result<StoredLab, Unreadable> {
        if self.next_block != self.save_point.to {
            return Err(Unreadable::Entry);
        }
        Ok(StoredLab { meta: self.save_point.meta, disks: self.disks })
    }
}
