//! Explains a loss or a duplicate by following one record through the history. The evidence is the application's requests and
//! exits, not its code. The wording of each cause, its fix and its lesson come from the table of causes.

mod advice;
mod duplicate;
mod loss;
mod request;
mod steps;
mod totals;

pub(super) use advice::{Lesson, advice};
pub(super) use steps::{Step, incident_step};
pub(super) use totals::explain_total;

use super::{
    Test,
    history::{Event, Incident, Write},
    verdict::Recording,
    wire::Position,
    words,
};
use ottla_causes::Diagnosis;
use std::collections::BTreeMap;

pub(super) struct Explanation {
    /// What the history shows, in the order in which it reads best.
    pub evidence: Vec<String>,
    pub diagnosis: Diagnosis,
    /// The index in the history of the event that caused the loss or duplicate.
    pub culprit: Option<usize>,
}

/// The lost, duplicated or waiting record that the report explains as an example.
#[derive(Clone, Copy)]
pub(super) struct ExampleRecord<'a> {
    test: &'a Test,
    recording: &'a Recording,
    /// All records with the same verdict, each with the output topic concerned.
    affected: &'a BTreeMap<usize, String>,
    pub record: usize,
    /// With `--send`, these two are -1.
    pub partition: i32,
    pub offset: i64,
}

impl<'a> ExampleRecord<'a> {
    /// Chooses the affected record that shows the cause best: the first after the bad record in its partition, or else the first
    /// whose output the application tried to write, or else the first of all.
    pub(super) fn choose(
        test: &'a Test,
        recording: &'a Recording,
        affected: &'a BTreeMap<usize, String>,
    ) -> Option<ExampleRecord<'a>> {
        let written = recording
            .seen
            .writes()
            .flat_map(|write| &write.records)
            .filter(|record| affected.contains_key(record))
            .min();
        let after_bad = recording.bad_record.and_then(|bad| {
            let partition = |record: usize| test.input.records[record].partition;
            affected.range(bad..).map(|(record, _)| record).find(|record| partition(**record) == partition(bad))
        });
        let record = *after_bad.or(written).or(affected.keys().next())?;
        let nowhere = test.sends().then_some(Position { partition: -1, offset: -1 });
        let Position { partition, offset } = recording.seen.offsets.records.get(&record).copied().or(nowhere)?;
        Some(ExampleRecord { test, recording, affected, record, partition, offset })
    }

    pub(super) fn key(self) -> String {
        words::printable(&self.test.input.records[self.record].key)
    }

    pub(super) fn topic(self) -> &'a str {
        &self.affected[&self.record]
    }

    pub(super) fn partition_name(self) -> String {
        format!("{}-{}", self.test.options.input(), self.partition)
    }

    fn events(self) -> impl DoubleEndedIterator<Item = (usize, &'a Event)> {
        self.recording.seen.history.iter().enumerate()
    }

    fn writes(self) -> impl Iterator<Item = (usize, &'a Write)> {
        self.events().filter_map(move |(at, event)| match event {
            Event::Produced(write) if write.records.contains(&self.record) => Some((at, write)),
            _ => None,
        })
    }

    fn fetches(self) -> impl Iterator<Item = usize> {
        self.events().filter_map(move |(at, event)| match event {
            Event::Fetched { partition, offsets } if *partition == self.partition && offsets.contains(&self.offset) => {
                Some(at)
            }
            _ => None,
        })
    }

    fn incidents(self) -> impl DoubleEndedIterator<Item = (usize, &'a Incident)> {
        self.events()
            .filter_map(|(at, event)| if let Event::Incident(incident) = event { Some((at, incident)) } else { None })
    }

    /// The commits past the record, each as its index in the history and the committed offset.
    pub(super) fn commits(self) -> impl Iterator<Item = (usize, i64)> {
        self.events().filter_map(move |(at, event)| match *event {
            Event::Committed { partition, offset, .. } if partition == self.partition && offset > self.offset => {
                Some((at, offset))
            }
            _ => None,
        })
    }

    /// The offsets of the affected records of the partition that are below `end`.
    fn affected_offsets(self, end: i64) -> Vec<i64> {
        let all = self.recording.seen.offsets.in_partition(self.partition);
        all.filter(|(record, offset)| self.affected.contains_key(record) && *offset < end)
            .map(|(_, offset)| offset)
            .collect()
    }
}
