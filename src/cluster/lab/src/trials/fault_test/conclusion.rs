//! The verdict on a record and the sentences that explain it, shared by the site's *Test under faults* and `ottla
//! test`. A record's effect is the ledger entry, document or output record that processing it creates.

use crate::messages::msg;
use ottla_view::Violation;
use std::fmt;

/// The verdict on a record without an effect: [`Violation::Lost`] if its consumers resume after it, and otherwise
/// [`Violation::Stuck`], because it can still be delivered.
pub fn missing_record_verdict(offset: i64, resume_offset: Option<i64>) -> Violation {
    if resume_offset.is_some_and(|next| next > offset) { Violation::Lost } else { Violation::Stuck }
}

/// A sentence about a record's outcome. `id` names the record, and `output` the ledger, index or topic that it should
/// reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the sentence's placeholders")]
pub enum Conclusion<'a> {
    /// It has no effect.
    Lost { id: &'a str, output: &'a str },
    /// It has no effect, and can still be delivered.
    StillWaiting { id: &'a str, topic: &'a str, partition: i32, offset: i64 },
    /// It has several effects.
    Duplicated { id: &'a str, output: &'a str, count: usize },
}

impl fmt::Display for Conclusion<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match *self {
            Conclusion::Lost { id, output } => msg!(test_lost, id, output),
            Conclusion::StillWaiting { id, topic, partition, offset } => {
                msg!(test_still_waiting, id, topic, partition, offset)
            }
            Conclusion::Duplicated { id, output, count } => msg!(test_duplicated, id, output, count),
        })
    }
}
