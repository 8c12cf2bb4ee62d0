//! The browser storage for labs and named values.
//!
//! A running lab's [`Keeper`] produces the operations as plain data, [`Store`] applies them to IndexedDB, and
//! [`Assembly`] rebuilds a lab. Everything except the database is tested natively.
//!
//! Each list of operations is one atomic transaction, after which the storage holds a complete state of the lab.
//! Unreadable data is never overwritten.

#[cfg(target_arch = "wasm32")]
mod database;
mod entry;
mod error;
pub mod file;
pub mod first;
mod keeper;
mod kept;
pub mod memory;
mod merge;
mod operation;
mod record;
#[cfg(target_arch = "wasm32")]
mod transaction;

#[cfg(target_arch = "wasm32")]
pub use database::Store;
pub use error::StoreError;
pub use keeper::{Batch, Keeper, Place};
pub use kept::{Assembly, Kept};
pub use operation::{LabKey, StoreOp};
pub use record::{FORMAT, LabRecord, Meta, Moment, Summary, Unreadable, current, set_aside};
