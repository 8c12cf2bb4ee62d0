//! The level of detail of each replica in a view. Views stay small however many replicas there are, while the
//! partitions that the user is inspecting have full detail.

use crate::protocol::{MAX_CELLS, MAX_STRIPS, TopicRow, replicas};
use std::collections::BTreeSet;

/// How many records to include per replica.
#[derive(Clone, Copy, Debug)]
pub(super) struct Detail<'a> {
    max: usize,
    /// The partitions that get full detail, such as `orders-7`.
    looked_at: Option<&'a BTreeSet<String>>,
}

impl Detail<'_> {
    /// Full detail for every replica.
    pub(super) fn full() -> Self {
        Detail { max: MAX_CELLS, looked_at: None }
    }

    /// The detail for the diagram, which is reduced if there are many replicas.
    pub(super) fn for_topics<'a>(topics: &[TopicRow], looked_at: &'a BTreeSet<String>) -> Detail<'a> {
        let many = replicas(topics) > MAX_STRIPS;
        if many { Detail::only(looked_at) } else { Detail::full() }
    }

    /// Full detail for these partitions, and one record for the others.
    pub(super) fn only(looked_at: &BTreeSet<String>) -> Detail<'_> {
        Detail { max: 1, looked_at: Some(looked_at) }
    }

    /// The maximum number of records per replica of this partition.
    pub(super) fn cells(self, topic: &str, partition: i32) -> usize {
        let is_looked_at =
            |names: &BTreeSet<String>| !names.is_empty() && names.contains(&format!("{topic}-{partition}"));
        if self.looked_at.is_some_and(is_looked_at) { MAX_CELLS } else { self.max }
    }
}
