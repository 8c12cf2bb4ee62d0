//! A run as a line of time: what was done and what happened, where one stands on it, and the runs that left it. Serves the page; invariant: plain data,
//! a time for each moment, and no sentence out of which something must be read.

use crate::{EventLine, LabInput};
use serde::{Deserialize, Serialize};

/// Something on the line of time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moment {
    /// When, in microseconds of virtual time.
    pub at_us: u64,
    /// What.
    pub what: Told,
}

/// What a moment tells.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Told {
    /// A person did this; it can be taken back.
    Did {
        /// What was done.
        input: LabInput,
        /// A program got the line, and no shell.
        reads: bool,
    },
    /// The cluster has something to tell that is worth stopping at.
    Happened(Box<EventLine>),
    /// A program complained: the first line of it.
    Complained {
        /// In which terminal, from 0.
        terminal: u32,
        /// The line.
        text: String,
    },
    /// Confirmed records are lost.
    Lost {
        /// Their topic.
        topic: String,
        /// Their partition.
        partition: i32,
        /// How many.
        records: u64,
    },
}

/// The lab is looked at as it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Visit {
    /// The newest moment of the run, in microseconds: there it goes on.
    pub now_us: u64,
    /// Something was taken back: what comes next on the line is that.
    pub undone: bool,
}

/// Another run of the same lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OtherRun {
    /// Its number.
    pub id: u32,
    /// Where it parts from the run that goes on, in microseconds.
    pub from_us: u64,
    /// Its newest moment.
    pub to_us: u64,
    /// The first deed in which it differs from the run that goes on.
    pub did: Option<LabInput>,
    /// How it differs.
    #[serde(default)]
    pub unlike: Unlike,
    /// Records its writers were told are written, and how many of these are lost.
    pub acknowledged: u64,
    /// See there.
    pub lost: u64,
    /// What happened since it parted.
    pub moments: Vec<Moment>,
}

/// How another run differs from the one that goes on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Unlike {
    /// It has a deed of its own, if there is any difference.
    #[default]
    Did,
    /// It lacks the deed.
    Without,
    /// It has the deed so many milliseconds later; less than zero is earlier.
    Moved(i64),
    /// It has this setting, as `key=value`.
    Setting(String),
    /// It has the default of this setting.
    Default(String),
    /// It has another seed.
    Chance,
}

/// What is different when a run is played once more.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Variation {
    /// Something else is done in the place of a deed, or nothing.
    Deed {
        /// When it was done, in microseconds.
        at_us: u64,
        /// What was done.
        did: LabInput,
        /// What is done instead.
        instead: Option<LabInput>,
    },
    /// Several deeds change together, as the members of a group have to: when each was done, what was done, and what is done instead.
    Deeds(Vec<(u64, LabInput, LabInput)>),
    /// The same is done earlier or later.
    Moved {
        /// When it was done, in microseconds.
        at_us: u64,
        /// What was done.
        did: LabInput,
        /// By so many milliseconds; less than zero is earlier.
        by_ms: i64,
    },
    /// All nodes have another value of a setting, and so have the topics that were given one of their own.
    Setting {
        /// Its name, such as `min.insync.replicas`.
        key: String,
        /// The value.
        value: String,
    },
    /// Everything that is chance comes out otherwise.
    Chance {
        /// The seed.
        seed: u64,
    },
}

/// Two runs side by side.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Comparison {
    /// The one beside the run that goes on.
    pub run: u32,
    /// When the two first cost something else, in microseconds.
    pub differs_us: Option<u64>,
    /// What the run that goes on costs.
    pub this: Bill,
    /// What the other one costs.
    pub other: Bill,
}

/// What a run costs its writers and readers, to its end.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bill {
    /// Records that writers were told are written.
    pub acknowledged: u64,
    /// Of these, records that are lost.
    pub lost: u64,
    /// Records that stand in a log once more than they were sent.
    pub duplicated: u64,
    /// Records that stand behind what their writer sent later.
    pub out_of_order: u64,
    /// Records that brokers refused, and did not take at a later attempt.
    pub refused: u64,
    /// Records that a reader fetched after another one of its group had.
    pub fetched_again: u64,
    /// How often a reader gave up a partition, or lost it.
    pub revoked: u64,
    /// The longest time that a writer waited for an answer, in milliseconds.
    pub waited_ms: u64,
}

/// A question about what will happen if nobody does anything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// What it asks.
    pub asks: Guess,
    /// The topic that it is about; empty if it is about none.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// How it is.
    pub old: Option<i64>,
    /// How it could be; `None` is nobody.
    pub answers: Vec<Option<i64>>,
    /// The place of the right answer.
    pub right: u32,
    /// When it is seen, in microseconds.
    pub then_us: u64,
    /// Whose place somebody else takes, if it is about readers.
    #[serde(default)]
    pub reader: Option<LastReader>,
}

/// Who has read a partition for its group, and is gone or about to be.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastReader {
    /// The group.
    pub group: String,
    /// Since when it had the partition, in microseconds.
    pub since_us: u64,
    /// The first record that it did not get.
    pub read_to: i64,
    /// What the group had committed when the question was asked.
    pub committed: Option<i64>,
}

/// What is asked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Guess {
    /// Who leads a partition next? Its leader does not run.
    #[default]
    Leader,
    /// Which controller leads next?
    Controller,
    /// Up to which offset can readers read next? Some records are held back.
    Readable,
    /// From which offset on does a partition's next reader read? The last one got more than its group has committed.
    Again,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        LinkAction, NodeAction,
        envelope::{decode, encode},
    };

    #[test]
    fn the_timeline_encodes_inputs_as_journals_do() {
        let inputs = [
            LabInput::Type { terminal: 1, text: "\"é\"\n".into() },
            LabInput::Edited { pid: 5, text: None },
            LabInput::HealAll,
            LabInput::Node { node: 3, action: NodeAction::SkewClock(-5) },
            LabInput::Link { from: 0, to: 2, action: LinkAction::Slow(u64::MAX) },
        ];
        for input in inputs {
            let stored = serde_json::to_string(&input).unwrap();
            let moment = Moment { at_us: 1, what: Told::Did { input, reads: true } };
            assert!(encode(&moment).contains(&stored));
            assert_eq!(decode::<Moment>(&encode(&moment)).unwrap(), moment);
        }
    }
}
