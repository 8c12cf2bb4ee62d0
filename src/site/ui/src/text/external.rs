//! The text for the external systems that example applications write to: an order ledger and a search index.

use super::units::number;
use crate::messages::msg;
use ottla_view::{DocumentRow, IndexRow, OrderLedgerCard, OrderLedgerRow};

pub const TITLE: &str = msg!(outside_title);
pub const ORDER_LEDGER: &str = msg!(outside_ledger);
pub const CAPTION: &str = msg!(outside_caption);
pub const HEADERS: &[&str] = &[
    msg!(outside_column_entry),
    msg!(outside_column_order),
    msg!(outside_column_customer),
    msg!(outside_column_amount),
    msg!(outside_column_record),
    msg!(outside_column_note),
];
pub const EMPTY: &str = msg!(outside_empty);
pub const SEARCH: &str = msg!(outside_search);
pub const SEARCH_CAPTION: &str = msg!(outside_search_caption);
pub const SEARCH_HEADERS: &[&str] =
    &[msg!(outside_column_document), msg!(outside_column_index), msg!(outside_column_text), msg!(outside_column_note)];
pub const NO_DOCUMENTS: &str = msg!(outside_no_documents);

pub fn index(index: &IndexRow) -> String {
    msg!(outside_index, count = index.documents, name = &index.name, documents = number(index.documents))
}

/// Documents that were also indexed under another id.
pub fn duplicate_documents(index: &IndexRow) -> String {
    msg!(outside_duplicate_documents, count = index.repeated)
}

/// Empty unless the document was duplicated or overwritten.
pub fn document_note(row: &DocumentRow) -> String {
    match (row.times, row.version) {
        (times @ 2.., _) => msg!(outside_document_duplicated, times),
        (_, version @ 2..) => msg!(outside_document_overwritten, version),
        _ => String::new(),
    }
}

pub fn totals(ledger: &OrderLedgerCard) -> String {
    let (count, entries, orders) = (ledger.entry_count, number(ledger.entry_count), number(ledger.orders));
    if ledger.orders == 1 {
        msg!(outside_entries_single_order, count, entries)
    } else {
        msg!(outside_entries, count, orders, entries)
    }
}

pub fn duplicate_orders(ledger: &OrderLedgerCard) -> String {
    msg!(outside_duplicate_orders, count = ledger.repeated)
}

/// Duplicate bookings that the ledger discarded.
pub fn ignored(ledger: &OrderLedgerCard) -> String {
    msg!(outside_ignored, count = ledger.ignored)
}

/// Empty unless the entry is a duplicate.
pub fn note(row: &OrderLedgerRow) -> String {
    match row.time {
        0 | 1 => String::new(),
        2 => msg!(outside_duplicate).to_owned(),
        times => msg!(outside_repeated_duplicate, times),
    }
}

/// The cells of an entry, without the note.
pub fn cells(row: &OrderLedgerRow) -> [String; 5] {
    let OrderLedgerRow { number, order, customer, amount, record, .. } = row;
    [number.to_string(), order.clone(), customer.clone(), amount.to_string(), record.clone()]
}
