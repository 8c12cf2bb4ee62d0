//! A set of offsets or sequence numbers, stored as ranges.

use std::ops::Range;

/// Sorted ranges that neither touch nor overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Ranges(Vec<Range<i64>>);

impl Ranges {
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = Range<i64>> {
        self.0.iter().cloned()
    }

    /// The number of offsets.
    pub(crate) fn len(&self) -> u64 {
        self.iter().map(|range| range.end.abs_diff(range.start)).sum()
    }

    pub(crate) fn shifted(&self, by: i64) -> Ranges {
        Ranges(self.iter().map(|range| range.start + by..range.end + by).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn first(&self) -> Option<i64> {
        self.0.first().map(|range| range.start)
    }

    pub(crate) fn contains(&self, offset: i64) -> bool {
        !self.overlapping(&(offset..offset.saturating_add(1))).is_empty()
    }

    /// Inserts offsets, and returns those that were not in the set.
    pub(crate) fn insert_new(&mut self, offsets: Range<i64>) -> Ranges {
        let new = Ranges::from(offsets.clone()).without(&self.within(offsets.clone()));
        self.insert(offsets);
        new
    }

    pub(crate) fn insert(&mut self, mut new: Range<i64>) {
        if new.is_empty() {
            return;
        }
        let from = self.0.partition_point(|range| range.end < new.start);
        let to = self.0.partition_point(|range| range.start <= new.end);
        if from < to {
            new = new.start.min(self.0[from].start)..new.end.max(self.0[to - 1].end);
        }
        self.0.splice(from..to, [new]);
    }

    pub(crate) fn add(&mut self, other: &Ranges) {
        other.iter().for_each(|range| self.insert(range));
    }

    /// The positions of the ranges that overlap `bounds`.
    fn overlapping(&self, bounds: &Range<i64>) -> Range<usize> {
        let from = self.0.partition_point(|range| range.end <= bounds.start);
        from..if bounds.is_empty() { from } else { self.0.partition_point(|range| range.start < bounds.end) }
    }

    /// The offsets inside `bounds`.
    pub(crate) fn within(&self, bounds: Range<i64>) -> Ranges {
        let clip = |range: &Range<i64>| range.start.max(bounds.start)..range.end.min(bounds.end);
        Ranges(self.0[self.overlapping(&bounds)].iter().map(clip).collect())
    }

    /// Removes the offsets inside `bounds`, and returns them.
    pub(crate) fn remove(&mut self, bounds: Range<i64>) -> Ranges {
        let (removed, positions) = (self.within(bounds.clone()), self.overlapping(&bounds));
        if !positions.is_empty() {
            let rest = [self.0[positions.start].start..bounds.start, bounds.end..self.0[positions.end - 1].end];
            self.0.splice(positions, rest.into_iter().filter(|range| !range.is_empty()));
        }
        removed
    }

    /// Removes the offsets of `other`, and returns those that the set had.
    pub(crate) fn take(&mut self, other: &Ranges) -> Ranges {
        let taken = Ranges(other.iter().flat_map(|range| self.within(range).0).collect());
        *self = std::mem::take(self).without(other);
        taken
    }

    pub(crate) fn without(mut self, other: &Ranges) -> Ranges {
        // From the end, so that a removal moves few ranges.
        other.iter().rev().for_each(|range| drop(self.remove(range)));
        self
    }
}

impl From<Range<i64>> for Ranges {
    fn from(range: Range<i64>) -> Ranges {
        Ranges(Vec::from_iter((!range.is_empty()).then_some(range)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn behaves_like_a_set_and_merges_neighbours() {
        let (mut rng, mut ranges, mut set) = (ottla_world::Rng::new(1), Ranges::default(), BTreeSet::new());
        for _ in 0..2000 {
            let start = rng.below(60) as i64;
            let range = start..start + rng.below(6) as i64;
            if rng.below(2) == 0 {
                assert!(
                    ranges.insert_new(range.clone()).iter().flatten().eq(range.filter(|offset| set.insert(*offset)))
                );
            } else {
                assert!(ranges.remove(range.clone()).iter().flatten().eq(range.filter(|offset| set.remove(offset))));
            }
            assert!(ranges.iter().flatten().eq(set.iter().copied()) && ranges.len() == set.len() as u64);
            assert_eq!(ranges.contains(start), set.contains(&start));
            assert!(ranges.0.windows(2).all(|pair| pair[0].end < pair[1].start));
        }
    }
}
