//! Deprecated aliases for public items that were renamed.

/// The former name of [`OrderLedger`](crate::OrderLedger).
#[deprecated(note = "renamed to `OrderLedger`")]
pub type Book = crate::OrderLedger;

impl crate::OrderLedger {
    /// The former name of [`OrderLedger::from_entries`](crate::OrderLedger::from_entries()).
    #[deprecated(note = "renamed to `OrderLedger::from_entries`")]
    pub fn of(entries: Vec<crate::Entry>) -> crate::OrderLedger {
        Self::from_entries(entries)
    }
}
