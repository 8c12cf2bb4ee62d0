//! The counts of records from a topic's producers to one of its readers.

use serde::{Deserialize, Serialize};

/// Who reads a topic.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reader {
    /// A consumer group.
    Group(String),
    /// The process of a consumer whose group, if any, ends with it.
    Program(u32),
}

/// What is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CountKind {
    /// An application gave it to its producer.
    Sent,
    /// The producer gave its application an error. After a timeout, it may be in the log too.
    Refused,
    /// Its transaction was aborted.
    Aborted,
    /// The reader has processed it at least once, or received it where the lab sees no more.
    Processed,
    /// It is in a producer or in the log, and the reader has yet to get to it.
    Waiting,
    /// It was not refused or processed, and the reader will not get to it.
    Lost,
    /// The reader has processed it more than once.
    Twice,
}

impl CountKind {
    /// All of them, in the order in which they are shown.
    pub const ALL: [CountKind; 7] =
        [Self::Sent, Self::Refused, Self::Aborted, Self::Processed, Self::Waiting, Self::Lost, Self::Twice];
}

/// A number of records for each [`CountKind`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counts([u64; CountKind::ALL.len()]);

impl std::ops::Index<CountKind> for Counts {
    type Output = u64;

    fn index(&self, kind: CountKind) -> &u64 {
        &self.0[kind as usize]
    }
}

impl std::ops::IndexMut<CountKind> for Counts {
    fn index_mut(&mut self, kind: CountKind) -> &mut u64 {
        &mut self.0[kind as usize]
    }
}

/// The counts of one topic for one reader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountRow {
    /// The topic.
    pub topic: String,
    /// `None` if nobody reads it.
    pub reader: Option<Reader>,
    /// Whether the lab sees the reader's work. Otherwise it sees only that records were received.
    pub sees_processing: bool,
    /// The numbers.
    pub counts: Counts,
    /// The records sent in the last whole second.
    pub sent_per_s: u64,
    /// The records consumed per second, as the mean of the last few seconds.
    pub read_per_s: u64,
    /// Whether records have lately been sent too fast to follow them one by one.
    pub is_busy: bool,
    /// The counts that show no harm, but for which Why? has a warning.
    pub warnings: Vec<CountKind>,
}

/// A record behind a count.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountedRecord {
    /// Its partition and offset, if it reached a log.
    pub place: Option<(i32, i64)>,
    /// The beginning of its key.
    pub key: Option<String>,
    /// The beginning of its value.
    pub value: Option<String>,
}
