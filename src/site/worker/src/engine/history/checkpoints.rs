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
/// The memory size, in bytes, above which each further growth thins out the checkpoints, and the number at which that
/// stops.
const SOFT_LIMIT_BYTES: usize = 128 << 20;
const REDUCED_CHECKPOINTS: usize = 24;
/// The memory budget for a day of use, in bytes, and the number of checkpoints that remain above it.
const BUDGET_BYTES: usize = 192 << 20;
const MIN_CHECKPOINTS: usize = 8;
/// The virtual time above which a replay from a checkpoint creates intermediate ones, in milliseconds.
const LONG_MS: u64 = 60_000;
/// The speed, in thousandths of real time, above which checkpoints are spaced further apart, and the maximum factor.
/// Taking one costs more than a tick can spare at such speeds.
const FAST: u32 = 10_000;
const MAX_SPARSE: u32 = 20;

/// The checkpoints of a run, oldest first. Branches share those from their common history.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    all: Vec<Rc<Snapshot>>,
    max: usize,
    /// Intermediate checkpoints from the last long replay, because the user is likely to visit nearby times. They are
    /// dropped when the run continues.
    way: Vec<Rc<Snapshot>>,
    /// Where the steps of the lesson started, oldest first. These are never thinned out.
    pub(super) step_starts: Vec<KnownStepStart>,
}

impl Default for Checkpoints {
    fn default() -> Self {
        Checkpoints { all: Vec::new(), max: MAX_CHECKPOINTS, way: Vec::new(), step_starts: Vec::new() }
    }
}

impl Checkpoints {
    /// Whether enough events have run for the next checkpoint at this speed, in thousandths of real time. Always
    /// `false` before the first checkpoint is added.
    pub(super) fn is_due(&self, lab: &Lab, speed: u32) -> bool {
        let between = EVENTS_BETWEEN * u64::from((speed / FAST).clamp(1, MAX_SPARSE));
        self.all.last().is_some_and(|last| events(lab).saturating_sub(events(&last.lab)) >= between)
    }

    /// Adds a checkpoint.
    pub(super) fn add(&mut self, mut snapshot: Snapshot) {
        snapshot.lab.stop_tracking_disks();
        self.way.clear();
        self.all.push(Rc::new(snapshot));
        self.thin(self.max);
    }

    /// Thins out the checkpoints if the worker's memory has grown beyond its limit.
    pub(super) fn grew(&mut self, bytes: usize) {
        if bytes > SOFT_LIMIT_BYTES {
            let fewest = if bytes > BUDGET_BYTES { MIN_CHECKPOINTS } else { REDUCED_CHECKPOINTS };
            self.max = (self.all.len() * 7 / 8).max(fewest);
            self.thin(self.max);
        }
    }

    /// Thins out the checkpoints of a run that has become an inactive branch, which is rarely visited.
    pub(super) fn leave(&mut self) {
        self.way.clear();
        self.thin(MAX_BRANCH_CHECKPOINTS);
    }

    fn thin(&mut self, max: usize) {
        while self.all.len() > max {
            self.all.remove(spare(&self.all.iter().map(|one| events(&one.lab)).collect::<Vec<_>>()));
        }
    }

    /// The time of the first checkpoint.
    pub(super) fn begin(&self) -> Option<Time> {
        self.all.first().map(|first| first.lab.now())
    }

    /// The newest checkpoint that is not after `at` and has applied at most `inputs` inputs.
    pub(super) fn before(&self, at: Time, inputs: usize) -> Option<&Snapshot> {
        let fits = |snapshot: &&Rc<Snapshot>| snapshot.lab.now() <= at && snapshot.lab.entries().len() <= inputs;
        let step_starts = self.step_starts.iter().filter_map(|(_, snapshot)| snapshot.as_ref());
        let all = self.all.iter().chain(&self.way).chain(step_starts).filter(fits);
        all.max_by_key(|one| (one.lab.now(), one.lab.entries().len())).map(|found| &**found)
    }

    /// Reconstructs the run at time `at` with `inputs` inputs applied. A long replay saves intermediate checkpoints,
    /// which get denser toward `at`.
    pub(super) fn moment(&mut self, newest: &Lab, at: Time, inputs: usize) -> Option<Snapshot> {
        let (mut moment, mut way) = (self.before(at, inputs)?.clone(), Vec::new());
        while at.millis_since(moment.lab.now()) > LONG_MS {
            let half = Time::from_micros(moment.lab.now().as_micros().midpoint(at.as_micros()));
            let done = newest.entries()[..inputs].partition_point(|entry| entry.at <= half);
            replay_until(&mut moment, newest, half, done);
            way.push(Rc::new(moment.clone()));
        }
        if !way.is_empty() {
            self.way = way;
        }
        replay_until(&mut moment, newest, at, inputs);
        moment.playback.go_on_with(&newest.entries()[inputs..]);
        Some(moment)
    }

    /// Retains only the checkpoints that are in this lab's history.
    pub(super) fn retain_history_of(&mut self, lab: &Lab) {
        self.way.clear();
        self.all.retain(|one| one.lab.now() <= lab.now() && lab.entries().starts_with(one.lab.entries()));
        self.step_starts.retain(|(start, _)| start.position.is_none_or(|at| at.is_in(lab.entries(), lab.now())));
    }
}

/// Replays a snapshot up to time `at` with `inputs` inputs applied.
fn replay_until(moment: &mut Snapshot, newest: &Lab, at: Time, inputs: usize) {
    let done = moment.lab.entries().len();
    moment.follow(&newest.entries()[done..inputs], at);
}

fn events(lab: &Lab) -> u64 {
    lab.world().events()
}

/// The index of the checkpoint to drop: the one whose gap is smallest relative to its age. The first and last are never
/// chosen.
fn spare(places: &[u64]) -> usize {
    let now = places.last().copied().unwrap_or(0);
    let room = |at: usize| (u128::from(places[at + 1] - places[at - 1]), u128::from(now - places[at] + 1));
    let min = (1..places.len().saturating_sub(1)).min_by(|a, b| {
        let ((room, age), (other_room, other_age)) = (room(*a), room(*b));
        (room * other_age).cmp(&(other_room * age))
    });
    min.unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::Engine;

    #[test]
    fn a_past_that_has_taken_its_room_gets_sparser() {
        let engine = Engine::open(None, None).unwrap();
        let mut checkpoints = Checkpoints::default();
        let add = |checkpoints: &mut Checkpoints| {
            (0..MAX_CHECKPOINTS).for_each(|_| checkpoints.add(engine.snapshot()));
            checkpoints.all.len()
        };
        checkpoints.grew(SOFT_LIMIT_BYTES);
        assert_eq!(add(&mut checkpoints), MAX_CHECKPOINTS);
        checkpoints.grew(SOFT_LIMIT_BYTES + 1);
        assert_eq!((checkpoints.all.len(), add(&mut checkpoints)), (MAX_CHECKPOINTS * 7 / 8, MAX_CHECKPOINTS * 7 / 8));
        (0..MAX_CHECKPOINTS).for_each(|_| checkpoints.grew(BUDGET_BYTES));
        assert_eq!(add(&mut checkpoints), REDUCED_CHECKPOINTS);
        (0..MAX_CHECKPOINTS).for_each(|more| checkpoints.grew(BUDGET_BYTES + 1 + more));
        assert_eq!(add(&mut checkpoints), MIN_CHECKPOINTS);
    }

    #[test]
    fn what_was_just_now_stays_close_together() {
        let mut places = Vec::new();
        for nth in 0..50_000 {
            places.push(nth * EVENTS_BETWEEN);
            if places.len() > MAX_CHECKPOINTS {
                places.remove(spare(&places));
            }
        }
        let gaps: Vec<u64> = places.windows(2).map(|pair| (pair[1] - pair[0]) / EVENTS_BETWEEN).collect();
        assert_eq!((places.len(), places[0]), (MAX_CHECKPOINTS, 0));
        assert!(gaps.iter().rev().take(4).all(|gap| *gap <= 2), "{gaps:?}");
        // For any point in time, the distance from the previous checkpoint is small relative to its age.
        let now = places[MAX_CHECKPOINTS - 1];
        let far = places.windows(2).filter(|pair| (pair[1] - pair[0]) * 2 > now - pair[0] + 2 * EVENTS_BETWEEN);
        assert_eq!(far.count(), 0, "{gaps:?}");
    }
}
