//! Why something went wrong: what is asked, and the causes, backwards. Serves whoever explains a run; invariant: a cause is a fact with its moment, its
//! words are made where it is shown, and what is not certain is no cause.

use crate::{EventLine, LedgerEntryKind};
use serde::{Deserialize, Serialize};

/// What somebody asks about. Partitions are text such as `orders-0`, programs their process ids.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Trouble {
    /// The ledger has an entry of this kind: its partition and first offset.
    Records(LedgerEntryKind, String, i64),
    /// A program has printed this warning or error.
    Complaint(String),
    /// A reader gets nothing.
    Idle(u32),
    /// A writer waits for answers.
    Waits(u32),
    /// A writer was refused.
    Refused(u32),
    /// A reader was put out of its group.
    PutOut(u32),
    /// A group is behind.
    Behind(String),
    /// A group shared out its partitions anew.
    SharedOut(String),
    /// A group read records a second time.
    ReadAgain(String),
    /// A copy of a partition is out of sync: the partition and the broker.
    OutOfSync(String, i32),
    /// Nobody leads a partition.
    Leaderless(String),
    /// A node does not run.
    Down(i32),
    /// The controllers can't decide anything.
    Undecided,
}

/// Something that had to happen for a trouble to come about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    /// What, when and where; a line of the event log, or like one.
    pub event: EventLine,
    /// The place in the picture that it is about, such as `broker:1`, if there is one.
    pub place: Option<String>,
}

/// The causes of a trouble.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Why {
    /// Newest first; it began with the last one.
    pub chain: Vec<Cause>,
    /// What would have helped, if that is certain: a setting with another value, as a second run offers it, such as `acks=all`.
    pub instead: Option<String>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        Deed, Happened,
        envelope::decode,
        messages::{InspectUpdate, Update},
    };

    #[test]
    fn an_answer_arrives_as_it_was() {
        let what = Happened::Program(23, Deed::Told, "tips-0".into(), -1);
        let event =
            EventLine { id: 7, at_us: 9, node: Some(1), text: "told".into(), what, because: None, interesting: true };
        let chain = vec![Cause { event, place: Some("broker:1".into()) }];
        for message in [
            Update::Inspect(InspectUpdate::Why(Some(Box::new(Why { chain, instead: Some("acks=all".into()) })))),
            Update::Inspect(InspectUpdate::Why(None)),
        ] {
            let text = serde_json::to_string(&message).unwrap();
            assert_eq!(decode::<Update>(&text).unwrap(), message, "{text}");
        }
    }
}
