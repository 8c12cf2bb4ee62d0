//! Decides what to store for a running lab: the changes to its disks, each full extent only once, and periodically a
//! compacted copy of the whole state.
//!
//! After each transaction, the storage holds a complete state of the lab. Chunks that only the next state needs may be
//! written first, in separate transactions.

use std::collections::{BTreeMap, BTreeSet};

use ottla_lab::{DiskContents, Lab};
use ottla_world::{Content, DiskChange, EXTENT_BYTES, Extent};

use super::{
    entry,
    merge::{HostChange, merge},
    operation::{LabKey, StoreOp},
    record::{LabRecord, Meta, SavePoint},
};

/// The maximum size of the chunks in one transaction, in bytes.
const MAX_CHUNK_BYTES: u64 = 4 << 20;
/// The blocks are compacted once they exceed twice the size of the last compacted set by this many bytes.
const COMPACTION_SLACK_BYTES: u64 = 256 << 10;
/// The number of chunks below which unused ones are not worth searching for.
const MIN_CHUNKS_TO_COLLECT: usize = 128;

/// The location of a lab in the store, and the lab that it replaces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StorageSlot {
    /// Its number in the storage.
    pub number: u32,
    /// The lesson's id, or `sandbox`.
    pub lab: String,
    /// The chunks that are stored under that number.
    pub chunks: BTreeSet<u128>,
    /// The next unused block number.
    pub next_block: u64,
    /// The format 1 lab to delete once this one is stored.
    pub replaces: Option<LabKey>,
}

impl StorageSlot {
    /// A location that has no stored data yet.
    pub fn fresh(number: u32, lab: &str) -> StorageSlot {
        StorageSlot { number, lab: lab.to_owned(), chunks: BTreeSet::new(), next_block: 0, replaces: None }
    }
}

/// The transactions to apply to one lab, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Batch {
    /// The lab's number.
    pub number: u32,
    /// The lists of operations, one per transaction.
    pub lists: Vec<Vec<StoreOp>>,
}

/// Tracks what the store has of a lab and produces the batches that update it.
#[derive(Clone, Debug)]
pub struct LabWriter {
    slot: StorageSlot,
    /// The first block of the current state, or `None` if the next batch must store everything.
    base: Option<u64>,
    base_bytes: u64,
    block_bytes: u64,
}

impl LabWriter {
    /// Creates a tracker whose first batch stores the full state.
    pub fn new(slot: StorageSlot) -> LabWriter {
        LabWriter { slot, base: None, base_bytes: 0, block_bytes: 0 }
    }

    /// The lab's location in the store.
    pub fn slot(&self) -> &StorageSlot {
        &self.slot
    }

    /// Reports operations that will never be applied, so that the next batch stores the full state.
    pub fn start_over<'a>(&mut self, lost: impl Iterator<Item = &'a StoreOp>) {
        self.base = None;
        for op in lost {
            match op {
                StoreOp::Chunk { hash, .. } => drop(self.slot.chunks.remove(hash)),
                StoreOp::DropLab(other) => self.slot.replaces = Some(other.clone()),
                _ => {}
            }
        }
    }

    /// Builds the next batch, or returns `None` if the stored disks are up to date. A change of `meta` alone is not written.
    pub fn batch(&mut self, lab: &mut Lab, meta: Meta, saved_ms: i64) -> Option<Batch> {
        let changes = merge(lab.take_disk_changes());
        if changes.is_empty() && self.base.is_some() {
            return None;
        }
        let mut lists = Vec::new();
        let base = match self.base.filter(|_| !self.needs_compaction(lab, &changes)) {
            Some(base) => {
                self.append(&changes, &mut lists);
                base
            }
            None => self.write_all(&lab.disk_contents(), &mut lists),
        };
        self.base = Some(base);
        let save_point = SavePoint { from: base, to: self.slot.next_block, meta };
        let bytes = lab.disk_bytes();
        let record = LabRecord::new(&self.slot.lab, saved_ms, bytes, save_point).to_text();
        lists.last_mut()?.push(StoreOp::Record(record));
        Some(Batch { number: self.slot.number, lists })
    }

    /// Whether the blocks should be compacted and unused chunks deleted.
    fn needs_compaction(&self, lab: &Lab, changes: &[HostChange]) -> bool {
        if self.block_bytes > COMPACTION_SLACK_BYTES + 2 * self.base_bytes {
            return true;
        }
        let removed = changes.iter().any(|(_, change)| matches!(change, DiskChange::Removed { .. }));
        removed
            && self.slot.chunks.len() > MIN_CHUNKS_TO_COLLECT
            && hashes(&lab.disk_contents()).len() < self.slot.chunks.len() / 2
    }

    fn append(&mut self, changes: &[HostChange], lists: &mut Vec<Vec<StoreOp>>) {
        let extents = changes.iter().filter_map(|(_, change)| match change {
            DiskChange::Written { extents, .. } => Some(extents),
            _ => None,
        });
        self.store_chunks(extents.flatten(), lists);
        self.store_blocks(changes, lists);
    }

    /// Writes the full state as a new set of blocks and returns the first block's number.
    fn write_all(&mut self, disks: &DiskContents, lists: &mut Vec<Vec<StoreOp>>) -> u64 {
        let base = self.slot.next_block;
        let files = || disks.iter().flat_map(|(host, files)| files.iter().map(move |(path, file)| (host, path, file)));
        self.store_chunks(files().flat_map(|(_, _, file)| file.extents()), lists);
        let written = |(host, path, file): (&String, &std::sync::Arc<str>, &Content)| {
            let (extents, tail) = (file.extents().to_vec(), file.tail());
            (host.clone(), DiskChange::Written { path: path.clone(), start: 0, extents, tail })
        };
        self.block_bytes = 0;
        self.store_blocks(&files().map(written).collect::<Vec<_>>(), lists);
        self.base_bytes = self.block_bytes;
        let needed = hashes(disks);
        let unneeded: Vec<u128> = self.slot.chunks.difference(&needed).copied().collect();
        self.slot.chunks = needed;
        if let Some(last) = lists.last_mut() {
            last.push(StoreOp::DropBlocks { before: base });
            if !unneeded.is_empty() {
                last.push(StoreOp::DropChunks(unneeded));
            }
            last.extend(self.slot.replaces.take().map(StoreOp::DropLab));
        }
        base
    }

    /// Adds the chunks that are not stored yet, split into transactions of bounded size.
    fn store_chunks<'a>(&mut self, extents: impl Iterator<Item = &'a Extent>, lists: &mut Vec<Vec<StoreOp>>) {
        let mut list = Vec::new();
        for extent in extents {
            if self.slot.chunks.insert(extent.hash()) {
                list.push(StoreOp::Chunk { hash: extent.hash(), data: extent.bytes().clone() });
            }
            if list.len() as u64 * EXTENT_BYTES >= MAX_CHUNK_BYTES {
                lists.push(std::mem::take(&mut list));
            }
        }
        lists.push(list);
    }

    fn store_blocks(&mut self, changes: &[HostChange], lists: &mut [Vec<StoreOp>]) {
        let Some(list) = lists.last_mut() else { return };
        for data in entry::encode(changes) {
            self.block_bytes += data.len() as u64;
            list.push(StoreOp::Block { number: self.slot.next_block, data });
            self.slot.next_block += 1;
        }
    }
}

fn hashes(disks: &DiskContents) -> BTreeSet<u128> {
    let mut all = BTreeSet::new();
    let extents = disks.values().flat_map(BTreeMap::values).flat_map(Content::extents);
    all.extend(extents.map(Extent::hash));
    all
}
