//! An external ledger: effects outside Kafka, kept by a service of its own.
//!
//! Serves the order processor and whoever wants to see what a crash did. Invariant: it knows nothing of Kafka, and what it was told
//! it keeps, twice if it was told twice.

mod command;
mod entries;

pub use command::{LedgerCommand, SERVER, address, no_answer};
pub use entries::{Entry, OrderLedger};

use super::http::Server;

/// Where it listens if nobody says otherwise.
pub const PORT: u16 = 7000;

/// The ledger's process.
pub type LedgerServer = Server<OrderLedger>;
