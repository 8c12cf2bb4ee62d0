//! The browser storage for labs and named values.
//!
//! A running lab's [`LabWriter`] produces the operations as plain data, [`Store`] applies them to IndexedDB, and
//! [`LabAssembler`] rebuilds a lab. Everything except the database is tested natively.
//!
//! Each list of operations is one atomic transaction, after which the storage holds a complete state of the lab. An
//! unreadable lab is archived, not overwritten. A running lab is written only through its [`Claim`].

pub mod changes;
mod claim;
#[cfg(target_arch = "wasm32")]
mod commit;
#[cfg(target_arch = "wasm32")]
mod database;
mod entry;
mod error;
pub mod file;
pub mod format_1;
pub mod keys;
pub mod memory;
mod merge;
mod operation;
mod record;
mod stored_lab;
#[cfg(target_arch = "wasm32")]
mod transaction;
mod writer;

pub use claim::Claim;
#[cfg(target_arch = "wasm32")]
pub use database::{Store, storage_name};
pub use error::StoreError;
pub use operation::{LabKey, StoreOp};
pub use record::{FORMAT, LabRecord, Meta, SavePoint, Summary, Unreadable, current, set_aside};
pub use stored_lab::{LabAssembler, StoredLab};
#[cfg(target_arch = "wasm32")]
pub use transaction::Turns;
pub use writer::{Batch, LabWriter, StorageSlot};
