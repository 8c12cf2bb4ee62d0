//! An in-memory store for native tests. It applies operations as the browser's database does.

use std::collections::{BTreeMap, BTreeSet};

use super::{Batch, LabAssembler, LabKey, StorageSlot, StoreOp, StoredLab, Unreadable, current, keys};

/// Labs and values in memory.
#[derive(Clone, Debug, Default)]
pub struct MemoryStore {
    /// The records by the labs' numbers.
    pub labs: BTreeMap<u32, String>,
    /// Chunks by lab and hash.
    pub chunks: BTreeMap<(u32, u128), Vec<u8>>,
    /// Blocks by lab and number.
    pub blocks: BTreeMap<(u32, u64), Vec<u8>>,
    /// Named values.
    pub values: BTreeMap<String, String>,
    /// The total number of bytes written as chunks, blocks and records. Keys and named values are not counted.
    pub written_bytes: u64,
}

impl MemoryStore {
    /// Allocates a location for a new lab.
    pub fn fresh(&self, lab: &str) -> StorageSlot {
        StorageSlot::fresh(self.labs.keys().next_back().map_or(1, |last| last + 1), lab)
    }

    /// Applies a batch, if there is one.
    pub fn apply_batch(&mut self, batch: Option<Batch>) {
        let Some(batch) = batch else { return };
        batch.lists.iter().flatten().for_each(|op| self.apply_op(batch.number, op));
    }

    /// Applies one operation.
    pub fn apply_op(&mut self, lab: u32, op: &StoreOp) {
        match op {
            StoreOp::Chunk { hash, data } => {
                self.written_bytes += data.len() as u64;
                self.chunks.insert((lab, *hash), data.to_vec());
            }
            StoreOp::DropChunks(hashes) => hashes.iter().for_each(|hash| drop(self.chunks.remove(&(lab, *hash)))),
            StoreOp::Block { number, data } => {
                self.written_bytes += data.len() as u64;
                self.blocks.insert((lab, *number), data.clone());
            }
            StoreOp::DropBlocks { before } => {
                self.blocks.retain(|(owner, number), _| *owner != lab || number >= before)
            }
            StoreOp::Record(text) => {
                self.written_bytes += text.len() as u64;
                self.labs.insert(lab, text.clone());
            }
            StoreOp::DropLab(LabKey::Number(other)) => {
                self.labs.remove(other);
                self.chunks.retain(|(owner, _), _| owner != other);
                self.blocks.retain(|(owner, _), _| owner != other);
                self.values.retain(|key, _| !key.starts_with(&keys::numbered(*other, "")));
            }
            StoreOp::DropLab(LabKey::First(_)) => {}
            StoreOp::Put { key, value } => drop(self.values.insert(key.clone(), value.clone())),
            StoreOp::Delete { key } => drop(self.values.remove(key)),
            StoreOp::CopyValue { from, to } => match self.values.get(from).cloned() {
                Some(value) => drop(self.values.insert(to.clone(), value)),
                None => drop(self.values.remove(to)),
            },
        }
    }

    /// The key and record of every lab.
    pub fn records(&self) -> Vec<(LabKey, String)> {
        self.labs.iter().map(|(number, text)| (LabKey::Number(*number), text.clone())).collect()
    }

    /// Loads the lab that a lesson or the sandbox opens, with its location.
    ///
    /// # Errors
    /// Fails if the lab is unreadable. A missing lab is reported as a damaged record.
    pub fn open(&self, lab: &str) -> Result<(StorageSlot, StoredLab), Unreadable> {
        let labs = self.records();
        let (LabKey::Number(number), text) = current(&labs, lab).cloned().unwrap_or((LabKey::Number(0), String::new()))
        else {
            return Err(Unreadable::Record("of format 1".to_owned()));
        };
        let mut assembler = LabAssembler::new(&text)?;
        let is_own = |key: u32| key == number;
        self.chunks.iter().filter(|((key, _), _)| is_own(*key)).for_each(|(_, data)| assembler.chunk(data.clone()));
        let (from, to) = assembler.blocks();
        for at in from..to {
            assembler.block(self.blocks.get(&(number, at)).ok_or(Unreadable::Entry)?)?;
        }
        let chunks: BTreeSet<u128> = assembler.chunks();
        let slot = StorageSlot { chunks, next_block: to, ..StorageSlot::fresh(number, lab) };
        Ok((slot, assembler.finish()?))
    }
}
