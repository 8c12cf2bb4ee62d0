//! Views of the services outside Kafka: an accounting ledger and a search index.

use serde::{Deserialize, Serialize};

/// An external accounting service, in which applications record their side effects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderLedgerCard {
    /// Its process id.
    pub pid: u32,
    /// Its port on `localhost`.
    pub port: u16,
    /// The latest entries, oldest first.
    pub entries: Vec<OrderLedgerRow>,
    /// The total number of entries.
    pub entry_count: u64,
    /// The number of distinct orders.
    pub orders: u64,
    /// The number of orders with more than one entry.
    pub repeated: u64,
    /// The number of duplicate entries that were ignored.
    pub ignored: u64,
}

/// An entry in the accounting service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderLedgerRow {
    /// Its number, from 1.
    pub number: u64,
    /// The order's id.
    pub order: String,
    /// The paying customer.
    pub customer: String,
    /// The amount.
    pub amount: i64,
    /// The record that caused it, as `orders-0@3`.
    pub record: String,
    /// Its position among this order's entries, from 1; 2 is the first duplicate.
    pub time: u32,
}

/// An external search service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchCard {
    /// Its process id.
    pub pid: u32,
    /// Its port on `localhost`.
    pub port: u16,
    /// Its indices, by name.
    pub indices: Vec<IndexRow>,
}

/// An index.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct IndexRow {
    /// Its name.
    pub name: String,
    /// The number of documents.
    pub documents: u64,
    /// The number of documents that duplicate one stored under another id.
    pub repeated: u64,
    /// The most recently written documents, newest first.
    pub newest: Vec<DocumentRow>,
}

/// A document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DocumentRow {
    /// Its id.
    pub id: String,
    /// The document as text, truncated if long.
    pub text: String,
    /// The number of times it was written under this id.
    pub version: u64,
    /// The number of ids under which it is stored.
    pub times: u32,
}
