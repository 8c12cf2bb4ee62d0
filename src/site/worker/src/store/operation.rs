//! Store operations as plain data. [`super::Store`] applies each list as one transaction.

use bytes::Bytes;
use serde::{Deserialize, Serialize};

/// One change to the store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StoreOp {
    /// Stores a chunk, which is a full extent keyed by its hash.
    Chunk {
        /// Its hash.
        hash: u128,
        /// Its bytes.
        data: Bytes,
    },
    /// Deletes chunks that no state of the lab needs any more.
    DropChunks(Vec<u128>),
    /// Stores a block of entries.
    Block {
        /// Its number.
        number: u64,
        /// Its bytes.
        data: Vec<u8>,
    },
    /// Deletes the lab's older blocks.
    DropBlocks {
        /// The first block to retain.
        before: u64,
    },
    /// Stores the lab's record.
    Record(String),
    /// Deletes the record, chunks, blocks and [numbered values](super::keys::numbered) of the lab with this key.
    DropLab(LabKey),
    /// Stores a named value, which is independent of the lab's number.
    Put {
        /// Its name.
        key: String,
        /// The value.
        value: String,
    },
    /// Deletes a named value.
    Delete {
        /// Its name.
        key: String,
    },
    /// Gives one name the value of another, or no value if that has none.
    CopyValue {
        /// The name to read.
        from: String,
        /// The name to write.
        to: String,
    },
}

impl StoreOp {
    /// Whether a full storage refuses it.
    pub fn needs_room(&self) -> bool {
        !matches!(self, Self::DropChunks(_) | Self::DropBlocks { .. } | Self::DropLab(_) | Self::Delete { .. })
    }
}

/// The key of a saved lab.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum LabKey {
    /// A format 1 lab, keyed by its name.
    First(String),
    /// A lab in a later format, keyed by its number.
    Number(u32),
}

impl LabKey {
    /// Formats the key for the window.
    pub fn to_text(&self) -> String {
        match self {
            LabKey::First(lab) => format!("first/{lab}"),
            LabKey::Number(number) => number.to_string(),
        }
    }

    /// Parses a key from the window.
    pub fn parse(text: &str) -> Option<LabKey> {
        match text.strip_prefix("first/") {
            Some(lab) => Some(LabKey::First(lab.to_owned())),
            None => text.parse().ok().map(LabKey::Number),
        }
    }
}
