//! The right to write one lab. Locks only tell tabs what to try; the store checks the claim in every transaction.

use super::{StoreOp, keys, set_aside};
use crate::messages::msg;
use serde::{Deserialize, Serialize};

/// A tab's claim on a stored lab. It ends when another tab claims, archives or deletes that lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The lab's number.
    pub number: u32,
    /// The lesson's id, or `sandbox`.
    pub lab: String,
    /// Whether the lab is archived. The claim then cannot change what its lesson opens.
    pub is_archived: bool,
    /// The value of [`super::Store::epoch`] when the lab was read.
    pub epoch: u64,
    /// Identifies this claim.
    pub token: String,
    /// The lab's record when it was read.
    pub record: String,
}

impl Claim {
    /// Whether the claim holds, given what is stored now. A full storage has no room for the token, so an unchanged record
    /// is enough.
    pub fn holds(&self, epoch: u64, token: Option<&str>, record: Option<&str>) -> bool {
        epoch == self.epoch && record.is_some_and(|record| token == Some(&self.token) || record == self.record)
    }

    /// The key under which this lab has one of the values in [`keys`].
    pub fn key(&self, key: &str) -> String {
        if self.is_archived { keys::numbered(self.number, key) } else { key.to_owned() }
    }

    /// The transaction that applies a running lab's operations.
    pub fn changes(&self, ops: &[StoreOp]) -> Vec<(u32, StoreOp)> {
        let confine = |op: &StoreOp| match op {
            StoreOp::Put { key, value } => StoreOp::Put { key: self.key(key), value: value.clone() },
            StoreOp::Delete { key } => StoreOp::Delete { key: self.key(key) },
            StoreOp::Record(text) if self.is_archived => {
                StoreOp::Record(set_aside(text, &self.lab, Some(msg!(archived_copy))))
            }
            other => other.clone(),
        };
        let token = StoreOp::Put { key: keys::token(self.number), value: self.token.clone() };
        ops.iter().map(confine).chain([token]).map(|op| (self.number, op)).collect()
    }
}
