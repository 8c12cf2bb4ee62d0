//! Generates `README.txt`, which explains how to use the export and lists everything that could not be exported.

use super::{
    brokers::{Node, broker_ids},
    records::ExportedPartition,
    topics::Topic,
};
use crate::messages::msg;
use std::fmt::Write as _;

/// The heading of the README's last section.
pub(super) const DIFFERENCES: &str = msg!(export_differences);

/// The maximum number of partitions to list for one difference.
const NAMED: usize = 12;

/// The differences between the lab and the exported cluster.
#[derive(Debug, Default)]
pub(super) struct Differences {
    unreadable: Vec<String>,
    left_out: Vec<String>,
    undecided: Vec<String>,
    other_offsets: Vec<String>,
    others: Vec<String>,
}

impl Differences {
    /// Adds a difference as a complete sentence.
    pub(super) fn say(&mut self, sentence: String) {
        if !self.others.contains(&sentence) {
            self.others.push(sentence);
        }
    }

    /// Records that no disk has the partition.
    pub(super) fn unreadable(&mut self, topic: &str, partition: i32) {
        self.unreadable.push(format!("{topic}-{partition}"));
    }

    pub(super) fn partition(&mut self, topic: &str, partition: i32, taken: &ExportedPartition) {
        let name = format!("{topic}-{partition}");
        if !taken.has_same_offsets() {
            self.other_offsets.push(name.clone());
        }
        if taken.undecided > 0 {
            self.undecided.push(format!("{name} ({})", taken.undecided));
        }
        if taken.left_out > 0 {
            self.left_out.push(format!("{name} ({})", taken.left_out));
        }
    }

    fn sentences(&self) -> Vec<String> {
        let about = |names: &[String], sentence: fn(String) -> String| {
            let listed = names.get(..NAMED).unwrap_or(names).join(", ");
            let more = names.len().saturating_sub(NAMED);
            let listed = if more == 0 { listed } else { msg!(export_more_partitions, partitions = listed, more) };
            (!names.is_empty()).then(|| sentence(listed))
        };
        let of_partitions = [
            about(&self.unreadable, |partitions| msg!(export_unreadable, partitions)),
            about(&self.left_out, |partitions| msg!(export_left_out, partitions)),
            about(&self.undecided, |partitions| msg!(export_undecided, partitions)),
            about(&self.other_offsets, |partitions| msg!(export_other_offsets, partitions)),
        ];
        of_partitions.into_iter().flatten().chain(self.others.iter().cloned()).collect()
    }
}

pub(super) fn write(nodes: &[Node], topics: &[Topic], differences: &Differences) -> String {
    let records: i64 = topics.iter().flat_map(|topic| &topic.partitions).map(|partition| partition.taken.count).sum();
    let ports: Vec<String> =
        nodes.iter().filter_map(|node| node.broker).map(|port| format!("localhost:{port}")).collect();
    let mut out = msg!(
        export_readme,
        brokers = broker_ids(nodes).len(),
        topics = topics.len(),
        records,
        addresses = ports.join(", ")
    );
    // `load.sh` prints the README from its last heading on.
    _ = write!(out, "\n\n{DIFFERENCES}\n\n");
    let usual = msg!(export_timestamps);
    for sentence in [usual.to_owned()].into_iter().chain(differences.sentences()) {
        _ = writeln!(out, "- {sentence}");
    }
    out
}
