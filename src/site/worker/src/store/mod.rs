//! The browser storage for labs and named values.
//!
//! A running lab's [`LabWriter`] produces the operations as plain data, [`Store`] applies them to IndexedDB, and
//! [`LabAssembler`] rebuilds a lab. Everything except the database is tested natively.
//!
//! Each list of operations is one atomic transaction, after which the storage holds a complete state of the lab. An
//! unreadable lab is set aside, not overwritten.

#[cfg(target_arch = "wasm32")]
mod database;
mod entry;
mod error;
pub mod file;
pub mod format_1;
pub mod memory;
mod merge;
mod operation;
mod record;
mod stored_lab;
#[cfg(target_arch = "wasm32")]
mod transaction;
mod writer;

#[cfg(target_arch = "wasm32")]
pub use database::Store;
pub use error::StoreError;
pub use operation::{LabKey, StoreOp};
pub use record::{FORMAT, LabRecord, Meta, SavePoint, Summary, Unreadable, current, set_aside};
pub use stored_lab::{LabAssembler, StoredLab};
pub use writer::{Batch, LabWriter, StorageSlot};

#[allow(deprecated)]
pub use crate::compat::{Assembly, Keeper, Kept, Moment, Place, first};
