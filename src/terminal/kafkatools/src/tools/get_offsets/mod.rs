//! `kafka-get-offsets` (`GetOffsetShell`). Partitions whose lookup fails or finds no offset are skipped.

mod filter;
mod options;
mod state;

pub use options::TABLE;
pub use state::GetOffsets;
