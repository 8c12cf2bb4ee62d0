//! Document storage for the search index. Writing to an existing ID replaces the document.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// A document: a JSON object.
#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    /// The document's fields.
    pub source: Map<String, Value>,
    /// The fields as JSON text, used to detect duplicates.
    pub text: String,
    /// The version, which starts at 1 and increases with each write.
    pub version: u64,
    /// The server-wide sequence number of the document's last write.
    pub sequence: u64,
}

/// The documents of one index, by id.
pub type Index = BTreeMap<String, Document>;

/// All indices, by name.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Documents {
    indices: BTreeMap<String, Index>,
    /// The number of document writes and deletions so far.
    written: u64,
}

/// An entry in the change log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Change {
    Put { index: String, id: String, source: Map<String, Value> },
    Delete { index: String, id: String },
    Drop { index: String },
}

impl Documents {
    /// All indices.
    pub fn indices(&self) -> &BTreeMap<String, Index> {
        &self.indices
    }

    pub(super) fn index(&self, name: &str) -> Option<&Index> {
        self.indices.get(name)
    }

    pub(super) fn document(&self, index: &str, id: &str) -> Option<&Document> {
        self.indices.get(index)?.get(id)
    }

    /// Generates a pseudo-random 20-character ID from the write count and `n`, the line number in a bulk request.
    pub(super) fn new_id(&self, n: u64) -> String {
        const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        let mut rng = ottla_world::Rng::stream(self.written, "document", n);
        (0..20).map(|_| char::from(LETTERS[(rng.next_u64() & 63) as usize])).collect()
    }

    pub(super) fn apply(&mut self, change: Change) {
        match change {
            Change::Put { index, id, source } => {
                self.written += 1;
                let sequence = self.written;
                let index = self.indices.entry(index).or_default();
                let version = index.get(&id).map_or(1, |old| old.version + 1);
                let text = Value::Object(source.clone()).to_string();
                index.insert(id, Document { source, text, version, sequence });
            }
            Change::Delete { index, id } => {
                self.written += 1;
                self.indices.get_mut(&index).and_then(|index| index.remove(&id));
            }
            Change::Drop { index } => drop(self.indices.remove(&index)),
        }
    }
}
