//! Compares a run's input records with their effects (ledger entries, documents or output records) to find violations.

use super::{
    Guarantee, InputRecord, RecordKind,
    effects::{Effect, Effects, Part},
};
use crate::observers::delivery::Delivery;
use ottla_view::Violation;

/// A guarantee that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Breach {
    pub(super) violation: Violation,
    /// The affected records, by their index in the input. It is empty if the violation is not about records.
    pub(super) records: Vec<usize>,
}

impl Breach {
    pub(super) fn without_records(violation: Violation) -> Breach {
        Breach { violation, records: Vec::new() }
    }
}

/// The input and the effects of a run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Checker<'a> {
    pub(super) records: &'a [InputRecord],
    pub(super) effects: &'a Effects,
    /// Whether a record that the program listed in the failure file is exempt from counting as lost. False in a run without faults.
    pub(super) accepts_reports: bool,
}

impl<'a> Checker<'a> {
    /// The effects of a record in the output, in order.
    pub(super) fn outputs(self, record: usize) -> impl Iterator<Item = &'a Effect> {
        self.effects.output.iter().filter(move |effect| effect.record == record)
    }

    /// Compares a record's effects in the output with the one that a valid record has.
    fn delivery(self, record: usize) -> Delivery {
        Delivery::of(self.outputs(record).count(), 1..=1)
    }

    pub(super) fn is_dead_lettered(self, record: usize) -> bool {
        self.effects.dead_letters.iter().any(|effect| effect.record == record)
    }

    /// Whether a record has yet to reach the output or the dead-letter topic.
    pub(super) fn is_outstanding(self, record: usize) -> bool {
        self.has_violation(record, Violation::Lost) || self.has_violation(record, Violation::NotDeadLettered)
    }

    /// The number of records that have yet to reach the output or the dead-letter topic.
    pub(super) fn outstanding(self) -> usize {
        (0..self.records.len()).filter(|record| self.is_outstanding(*record)).count()
    }

    /// The part of one of a record's effects that differs from the record.
    pub(super) fn altered_part(self, record: usize) -> Option<Part> {
        let dead_letters = self.effects.dead_letters.iter().filter(|effect| effect.record == record);
        self.outputs(record).chain(dead_letters).find_map(|effect| effect.altered)
    }

    /// A later record with the same key that is before this one in the output, or in another partition.
    pub(super) fn overtaken_by(self, record: usize) -> Option<usize> {
        let first = self.outputs(record).next()?;
        (record + 1..self.records.len()).filter(|later| self.records[*later].key == self.records[record].key).find(
            |later| {
                let other = self.outputs(*later).next();
                other.is_some_and(|other| other.partition != first.partition || other.offset < first.offset)
            },
        )
    }

    fn has_violation(self, record: usize, violation: Violation) -> bool {
        let is_excused = self.accepts_reports && self.effects.reported.contains(&record);
        match (violation, self.records[record].kind) {
            (Violation::Lost, RecordKind::Valid) => {
                self.delivery(record) == Delivery::Missing && !self.is_dead_lettered(record) && !is_excused
            }
            (Violation::Duplicated, RecordKind::Valid) => self.delivery(record) == Delivery::Repeated,
            (Violation::Reordered, RecordKind::Valid) => self.overtaken_by(record).is_some(),
            (Violation::NotDeadLettered, RecordKind::Poison) => !self.is_dead_lettered(record),
            (Violation::Unexpected, RecordKind::Valid) => self.is_dead_lettered(record),
            (Violation::Unexpected, RecordKind::Poison | RecordKind::Filtered) => {
                self.delivery(record) != Delivery::Missing
            }
            (Violation::Altered, _) => self.altered_part(record).is_some(),
            _ => false,
        }
    }

    /// The violations of these guarantees, and of the rules for poison and filtered records.
    pub(super) fn check(self, guarantees: &[Guarantee]) -> Vec<Breach> {
        let always = [Violation::NotDeadLettered, Violation::Unexpected];
        let breach = |violation| Breach {
            violation,
            records: (0..self.records.len()).filter(|record| self.has_violation(*record, violation)).collect(),
        };
        let all = guarantees.iter().map(|guarantee| guarantee.violation()).chain(always).map(breach);
        all.filter(|breach| !breach.records.is_empty()).collect()
    }
}

impl Guarantee {
    /// The violation that is reported for a run that breaks this guarantee.
    pub(super) fn violation(self) -> Violation {
        match self {
            Guarantee::NoLoss => Violation::Lost,
            Guarantee::NoDuplicates => Violation::Duplicated,
            Guarantee::KeyOrder => Violation::Reordered,
            Guarantee::Intact => Violation::Altered,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Violation::{Duplicated, Lost, NotDeadLettered, Reordered, Unexpected};

    const ALL: &[Guarantee] = &[Guarantee::NoLoss, Guarantee::NoDuplicates, Guarantee::KeyOrder];

    /// Records 0 and 2 have one key, and 1 has another. 3 is poison, and 4 is filtered.
    fn check(effects: &Effects, accepts_reports: bool, guarantees: &[Guarantee]) -> Vec<(Violation, Vec<usize>)> {
        let kinds = [RecordKind::Valid, RecordKind::Valid, RecordKind::Valid, RecordKind::Poison, RecordKind::Filtered];
        let record = |(n, kind): (usize, _)| InputRecord {
            id: n.to_string(),
            key: Some((n % 2).to_string()),
            value: String::new(),
            kind,
        };
        let records: Vec<InputRecord> = kinds.into_iter().enumerate().map(record).collect();
        let found = Checker { records: &records, effects, accepts_reports }.check(guarantees);
        found.into_iter().map(|breach| (breach.violation, breach.records)).collect()
    }

    fn effects(output: &[usize], dead_letters: &[usize]) -> Effects {
        let list = |all: &[usize]| {
            (0..).zip(all).map(|(offset, record)| Effect { record: *record, offset, ..Effect::default() }).collect()
        };
        Effects { output: list(output), dead_letters: list(dead_letters), ..Effects::default() }
    }

    #[test]
    fn each_violation_names_its_records() {
        for (output, dead_letters, expected) in [
            (&[1, 0, 2][..], &[3, 3][..], vec![]),
            (&[2], &[3], vec![(Lost, vec![0, 1])]),
            // A redelivery is a duplicate, and does not also count as a wrong order.
            (&[0, 1, 2, 0], &[3], vec![(Duplicated, vec![0])]),
            (&[2, 1, 0], &[3], vec![(Reordered, vec![0])]),
            (&[0, 1, 2, 3], &[], vec![(NotDeadLettered, vec![3]), (Unexpected, vec![3])]),
            (&[0, 2, 4], &[1, 3], vec![(Unexpected, vec![1, 4])]),
        ] {
            assert_eq!(check(&effects(output, dead_letters), false, ALL), expected, "{output:?}");
        }
    }

    #[test]
    fn only_the_tests_guarantees_count() {
        assert_eq!(check(&effects(&[2, 0, 0], &[3]), false, &[Guarantee::NoLoss]), [(Lost, vec![1])]);
    }

    #[test]
    fn a_key_in_two_partitions_has_no_order() {
        let mut split = effects(&[0, 1, 2], &[3]);
        split.output[2].partition = 1;
        assert_eq!(check(&split, false, ALL), [(Reordered, vec![0])]);
    }

    #[test]
    fn a_report_excuses_a_loss_only_under_faults() {
        let reported = Effects { reported: vec![0, 1], ..effects(&[0, 2], &[3]) };
        assert_eq!(check(&reported, true, ALL), []);
        assert_eq!(check(&reported, false, ALL), [(Lost, vec![1])]);
    }
}
