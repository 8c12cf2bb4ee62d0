//! The checkpoints from which any point of a run can be replayed quickly. Their number is bounded and shrinks under
//! memory pressure. Recent checkpoints are dense, and older ones are further apart.

use super::step_starts::KnownStepStart;
use crate::engine::snapshot::Snapshot;
use ottla_lab::Lab;
use ottla_world::Time;
use std::rc::Rc;

/// The number of events between new checkpoints. A browser replays this many in a few hundredths of a second.
const EVENTS_BETWEEN: u64 = 1_000;
/// The maximum number of checkpoints for the open run and for an inactive branch. A small cluster's checkpoint takes a
/// third of a megabyte.
const MAX_CHECKPOINTS: usize = 150;
const MAX_BRANCH_CHECKPOINTS: usize = 16;
/// Above this memory size, each further growth thins out the checkpoints, down to [`REDUCED_CHECKPOINTS`].
const SOFT_LIMIT_BYTES: usize = 128 << 20;
const REDUCED_CHECKPOINTS: usize = 24;
/// The memory budget for a day of use. Above it, thinning continues down to [`MIN_CHECKPOINTS`].
const BUDGET_BYTES: usize = 192 << 20;
const MIN_CHECKPOINTS: usize = 8;
/// The virtual time above which a replay from a checkpoint creates intermediate ones, in milliseconds.
const LONG_REPLAY_MS: u64 = 60_000;
/// The speed, in thousandths of real time, above which checkpoints are spaced further apart, and the maximum factor.
/// Taking one costs more than a tick can spare at such speeds.
const FAST_SPEED: u32 = 10_000;
const MAX_SPACING_FACTOR: u32 = 20;
/// In a replay, a checkpoint is at most this many times further from the end than from the previous checkpoint.
const REPLAY_AGE_PER_GAP: u64 = 16;

/// The checkpoints of a run, oldest first. Branches share those from their common history.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    all: Vec<Rc<Snapshot>>,
    max: usize,
    /// Intermediate checkpoints from the last long replay, because the user is likely to visit nearby times. They are
    /// dropped when the run continues.
    intermediate: Vec<Rc<Snapshot>>,
    /// Where the steps of the lesson started, oldest first. These are never thinned out.
    pub(super) step_starts: Vec<KnownStepStart>,
}

impl Default for Checkpoints {
    fn default() -> Self {
        Checkpoints { all: Vec::new(), max: MAX_CHECKPOINTS, intermediate: Vec::new(), step_starts: Vec::new() }
    }
}

impl Checkpoints {
    /// Whether enough events have run for the next checkpoint at this speed, in thousandths of real time. Always
    /// `false` before the first checkpoint is added.
    pub(super) fn is_due(&self, lab: &Lab, speed: u32) -> bool {
        let between = EVENTS_BETWEEN * u64::from((speed / FAST_SPEED).clamp(1, MAX_SPACING_FACTOR));
        self.all.last().is_some_and(|last| events(lab).saturating_sub(events(&last.lab)) >= between)
    }

    /// Whether a replay up to `end` should take a checkpoint now. It skips those that thinning would drop before the end.
    pub(super) fn is_due_in_replay(&self, lab: &Lab, end: Time) -> bool {
        let gap_us = self.all.last().map_or(0, |last| lab.now().since(last.lab.now()));
        gap_us >= end.since(lab.now()) / REPLAY_AGE_PER_GAP && self.is_due(lab, FAST_SPEED)
    }

    /// Adds a checkpoint.
    pub(super) fn add(&mut self, mut snapshot: Snapshot) {
        snapshot.lab.stop_tracking_disks();
        self.intermediate.clear();
        self.all.push(Rc::new(snapshot));
        self.thin(self.max);
    }

    /// Thins out the checkpoints if the worker's memory has grown beyond its limit.
    pub(super) fn on_memory_growth(&mut self, bytes: usize) {
        if bytes > SOFT_LIMIT_BYTES {
            let fewest = if bytes > BUDGET_BYTES { MIN_CHECKPOINTS } else { REDUCED_CHECKPOINTS };
            self.max = (self.all.len() * 7 / 8).max(fewest);
            self.thin(self.max);
        }
    }

    /// Thins out the checkpoints of a run that has become an inactive branch, which is rarely visited.
    pub(super) fn thin_for_inactive_branch(&mut self) {
        self.intermediate.clear();
        self.thin(MAX_BRANCH_CHECKPOINTS);
    }

    fn thin(&mut self, max: usize) {
        while self.all.len() > max {
            self.all
                .remove(index_to_drop(&self.all.iter().map(|checkpoint| events(&checkpoint.lab)).collect::<Vec<_>>()));
        }
    }

    /// The time of the first checkpoint.
    pub(super) fn start_time(&self) -> Option<Time> {
        self.all.first().map(|first| first.lab.now())
    }

    /// The newest checkpoint that is not after `at` and has applied at most `inputs` inputs.
    pub(super) fn before(&self, at: Time, inputs: usize) -> Option<&Snapshot> {
        let fits = |snapshot: &&Rc<Snapshot>| snapshot.lab.now() <= at && snapshot.lab.entries().len() <= inputs;
        let step_starts = self.step_starts.iter().filter_map(|(_, snapshot)| snapshot.as_ref());
        let all = self.all.iter().chain(&self.intermediate).chain(step_starts).filter(fits);
        all.max_by_key(|checkpoint| (checkpoint.lab.now(), checkpoint.lab.entries().len())).map(|found| &**found)
    }

    /// Reconstructs the run at time `at` with `inputs` inputs applied. A long replay saves intermediate checkpoints,
    /// which get denser toward `at`.
    pub(super) fn snapshot_at(&mut self, newest: &Lab, at: Time, inputs: usize) -> Option<Snapshot> {
        let (mut snapshot, mut intermediate) = (self.before(at, inputs)?.clone(), Vec::new());
        while at.millis_since(snapshot.lab.now()) > LONG_REPLAY_MS {
            let half = Time::from_micros(snapshot.lab.now().as_micros().midpoint(at.as_micros()));
            let applied = newest.entries()[..inputs].partition_point(|entry| entry.at <= half);
            replay_until(&mut snapshot, newest, half, applied);
            intermediate.push(Rc::new(snapshot.clone()));
        }
        if !intermediate.is_empty() {
            self.intermediate = intermediate;
        }
        replay_until(&mut snapshot, newest, at, inputs);
        snapshot.playback.set_remaining(&newest.entries()[inputs..]);
        Some(snapshot)
    }

    /// Retains only the checkpoints that are in this lab's history.
    pub(super) fn retain_history_of(&mut self, lab: &Lab) {
        self.intermediate.clear();
        self.all.retain(|checkpoint| {
            checkpoint.lab.now() <= lab.now() && lab.entries().starts_with(checkpoint.lab.entries())
        });
        self.step_starts.retain(|(start, _)| start.position.is_none_or(|at| at.is_in(lab.entries(), lab.now())));
    }
}

/// Replays a snapshot up to time `at` with `inputs` inputs applied.
fn replay_until(snapshot: &mut Snapshot, newest: &Lab, at: Time, inputs: usize) {
    let applied = snapshot.lab.entries().len();
    snapshot.replay(&newest.entries()[applied..inputs], at);
}

fn events(lab: &Lab) -> u64 {
    lab.world().events()
}

/// The index of the checkpoint to drop: the one whose gap is smallest relative to its age. The first and last are never
/// chosen.
fn index_to_drop(event_counts: &[u64]) -> usize {
    let now = event_counts.last().copied().unwrap_or(0);
    let gap =
        |at: usize| (u128::from(event_counts[at + 1] - event_counts[at - 1]), u128::from(now - event_counts[at] + 1));
    let min = (1..event_counts.len().saturating_sub(1)).min_by(|a, b| {
        let ((gap, age), (other_gap, other_age)) = (gap(*a), gap(*b));
        (gap * other_age).cmp(&(other_gap * age))
    });
    min.unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::open::new_engine;

    #[test]
    fn memory_growth_reduces_the_number_of_checkpoints() {
        let engine = new_engine(None);
        let mut checkpoints = Checkpoints::default();
        let add = |checkpoints: &mut Checkpoints| {
            (0..MAX_CHECKPOINTS).for_each(|_| checkpoints.add(engine.snapshot()));
            checkpoints.all.len()
        };
        checkpoints.on_memory_growth(SOFT_LIMIT_BYTES);
        assert_eq!(add(&mut checkpoints), MAX_CHECKPOINTS);
        checkpoints.on_memory_growth(SOFT_LIMIT_BYTES + 1);
        assert_eq!((checkpoints.all.len(), add(&mut checkpoints)), (MAX_CHECKPOINTS * 7 / 8, MAX_CHECKPOINTS * 7 / 8));
        (0..MAX_CHECKPOINTS).for_each(|_| checkpoints.on_memory_growth(BUDGET_BYTES));
        assert_eq!(add(&mut checkpoints), REDUCED_CHECKPOINTS);
        (0..MAX_CHECKPOINTS).for_each(|more| checkpoints.on_memory_growth(BUDGET_BYTES + 1 + more));
        assert_eq!(add(&mut checkpoints), MIN_CHECKPOINTS);
    }

    #[test]
    fn a_replay_takes_few_checkpoints_and_most_near_its_end() {
        let mut snapshot = new_engine(None).snapshot();
        let (mut checkpoints, end) = (Checkpoints::default(), snapshot.lab.now().plus_millis(1_200_000));
        checkpoints.add(snapshot.clone());
        while snapshot.lab.now() < end {
            snapshot.lab.run_for_ms(1_000);
            if checkpoints.is_due_in_replay(&snapshot.lab, end) {
                checkpoints.add(snapshot.clone());
            }
        }
        let ages_ms = Vec::from_iter(checkpoints.all.iter().map(|checkpoint| end.millis_since(checkpoint.lab.now())));
        let gaps_ms = Vec::from_iter(ages_ms.windows(2).map(|pair| pair[0] - pair[1]));
        assert!(gaps_ms[0] > 60_000 && gaps_ms[gaps_ms.len() - 1] < 30_000, "{gaps_ms:?}");
    }

    #[test]
    fn recent_checkpoints_stay_dense() {
        let mut event_counts = Vec::new();
        for nth in 0..50_000 {
            event_counts.push(nth * EVENTS_BETWEEN);
            if event_counts.len() > MAX_CHECKPOINTS {
                event_counts.remove(index_to_drop(&event_counts));
            }
        }
        let gaps: Vec<u64> = event_counts.windows(2).map(|pair| (pair[1] - pair[0]) / EVENTS_BETWEEN).collect();
        assert_eq!((event_counts.len(), event_counts[0]), (MAX_CHECKPOINTS, 0));
        assert!(gaps.iter().rev().take(4).all(|gap| *gap <= 2), "{gaps:?}");
        // For any point in time, the distance from the previous checkpoint is small relative to its age.
        let now = event_counts[MAX_CHECKPOINTS - 1];
        let far = event_counts.windows(2).filter(|pair| (pair[1] - pair[0]) * 2 > now - pair[0] + 2 * EVENTS_BETWEEN);
        assert_eq!(far.count(), 0, "{gaps:?}");
    }
}
