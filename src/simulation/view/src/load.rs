//! The simulator's workloads. They are stored in journals, so their serialized form is frozen.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A workload to start, as recorded in the journal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Load {
    /// Produces the values `name:0`, `name:1`, … at a fixed rate until a deadline, then waits for the outstanding
    /// responses.
    Produce {
        /// Its name, which is also its `client.id`.
        name: String,
        /// The producer configuration.
        settings: BTreeMap<String, String>,
        /// The topic to produce to.
        topic: String,
        /// The number of distinct keys; 0 for records without a key.
        keys: u64,
        /// The interval between records, in microseconds.
        interval_us: u64,
        /// The virtual time at which it stops sending, in microseconds.
        until_us: u64,
    },
    /// Consumes a topic from the beginning: all partitions, or as a group member if `group.id` is set.
    Consume {
        /// Its name, which is also its `client.id`.
        name: String,
        /// The consumer configuration.
        settings: BTreeMap<String, String>,
        /// The topic to consume.
        topic: String,
        /// The number of partitions to consume without a group.
        partitions: i32,
        /// The processing time between polls, in microseconds.
        #[serde(default)]
        work_us: u64,
        /// The virtual time after which it polls without that processing time, in microseconds.
        #[serde(default)]
        until_us: u64,
    },
    /// Produces the values `name:0`, `name:1`, … in transactions, at a fixed rate until a deadline.
    Transact {
        /// Its name, which is also its `client.id`.
        name: String,
        /// The producer configuration, including `transactional.id`.
        settings: BTreeMap<String, String>,
        /// The topic to produce to.
        topic: String,
        /// The interval between records, in microseconds.
        interval_us: u64,
        /// The virtual time after which it begins no new transaction, in microseconds.
        until_us: u64,
        /// The number of records per transaction.
        size: u64,
        /// Aborts every nth transaction; 0 aborts none.
        abort_every: u64,
    },
    /// Produces a record with the value `partition@offset` for each record consumed, in the same transaction that
    /// commits its offset.
    Copy {
        /// Its name, which is also the `client.id` of both clients.
        name: String,
        /// The consumer configuration, including `group.id`.
        reading: BTreeMap<String, String>,
        /// The producer configuration, including `transactional.id`.
        writing: BTreeMap<String, String>,
        /// The input topic.
        from: String,
        /// The output topic.
        to: String,
    },
}

impl Load {
    /// The program's name.
    pub fn name(&self) -> &str {
        match self {
            Load::Produce { name, .. }
            | Load::Consume { name, .. }
            | Load::Transact { name, .. }
            | Load::Copy { name, .. } => name,
        }
    }
}
