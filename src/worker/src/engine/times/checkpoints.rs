//! Moments of a run from which any other is soon reached. Serves the past; invariant: there are never more than a fixed number of them, fewer where
//! they have taken their room, close together for what was just now and further apart with age.

use super::step_starts::KnownStepStart;
use crate::engine::snapshot::Snapshot;
use ottla_lab::Lab;
use ottla_world::Time;
use std::rc::Rc;

/// Events between two new checkpoints: a browser runs so many in a few hundredths of a second.
const EVENTS_BETWEEN: u64 = 1_000;
/// The most that are kept, and those of a run that was left. One of a small cluster takes a third of a megabyte.
const MOST: usize = 150;
const MOST_LEFT: usize = 16;
/// The program's memory may grow to so many bytes with a whole past. Beyond that a past gets sparser as long as memory still grows, down to so few.
const ROOM_BYTES: usize = 128 << 20;
const FEWEST: usize = 24;
/// And to so many bytes with all but a few of them: that is the budget of a day.
const BUDGET_BYTES: usize = 192 << 20;
const LAST_FEW: usize = 8;
/// A way from a checkpoint to a moment is long if it takes more virtual time than this.
const LONG_MS: u64 = 60_000;
/// Where time runs faster than this, in thousandths of real time, there are more events between them, up to so many times as many: to keep one takes longer than a
/// tick of real time has room for.
const FAST: u32 = 10_000;
const MOST_SPARSE: u32 = 20;

/// The checkpoints of a run, oldest first. Runs share those that they have in common.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    all: Vec<Rc<Snapshot>>,
    most: usize,
    /// Moments on the last long way into the past: whoever looks there looks around. They go when the run goes on.
    way: Vec<Rc<Snapshot>>,
    /// Where the steps of the lesson started, oldest first. These are never thinned out.
    pub(super) step_starts: Vec<KnownStepStart>,
}

impl Default for Checkpoints {
    fn default() -> Self {
        Checkpoints { all: Vec::new(), most: MOST, way: Vec::new(), step_starts: Vec::new() }
    }
}

impl Checkpoints {
    /// Whether so much has happened since the newest one that the next is due, at a speed in thousandths of real time. What nobody has seen begin has no past.
    pub(super) fn is_due(&self, lab: &Lab, speed: u32) -> bool {
        let between = EVENTS_BETWEEN * u64::from((speed / FAST).clamp(1, MOST_SPARSE));
        self.all.last().is_some_and(|last| events(lab).saturating_sub(events(&last.lab)) >= between)
    }

    /// Keeps a moment.
    pub(super) fn add(&mut self, mut snapshot: Snapshot) {
        snapshot.lab.stop_tracking_disks();
        self.way.clear();
        self.all.push(Rc::new(snapshot));
        self.thin(self.most);
    }

    /// The program's memory has grown to so many bytes.
    pub(super) fn grew(&mut self, bytes: usize) {
        if bytes > ROOM_BYTES {
            let fewest = if bytes > BUDGET_BYTES { LAST_FEW } else { FEWEST };
            self.most = (self.all.len() * 7 / 8).max(fewest);
            self.thin(self.most);
        }
    }

    /// The run was left: it is seldom looked at.
    pub(super) fn leave(&mut self) {
        self.way.clear();
        self.thin(MOST_LEFT);
    }

    fn thin(&mut self, most: usize) {
        while self.all.len() > most {
            self.all.remove(spare(&self.all.iter().map(|one| events(&one.lab)).collect::<Vec<_>>()));
        }
    }

    /// When the run begins.
    pub(super) fn begin(&self) -> Option<Time> {
        self.all.first().map(|first| first.lab.now())
    }

    /// The newest one that is no later than a time and has no more than so many inputs behind it.
    pub(super) fn before(&self, at: Time, inputs: usize) -> Option<&Snapshot> {
        let fits = |snapshot: &&Rc<Snapshot>| snapshot.lab.now() <= at && snapshot.lab.entries().len() <= inputs;
        let step_starts = self.step_starts.iter().filter_map(|(_, snapshot)| snapshot.as_ref());
        let all = self.all.iter().chain(&self.way).chain(step_starts).filter(fits);
        all.max_by_key(|one| (one.lab.now(), one.lab.entries().len())).map(|found| &**found)
    }

    /// A run as it was at a time, with so many of its inputs done. Of a long way there it keeps moments that are the closer together the closer they are to its end.
    pub(super) fn moment(&mut self, newest: &Lab, at: Time, inputs: usize) -> Option<Snapshot> {
        let (mut moment, mut way) = (self.before(at, inputs)?.clone(), Vec::new());
        while at.millis_since(moment.lab.now()) > LONG_MS {
            let half = Time::from_micros(moment.lab.now().as_micros().midpoint(at.as_micros()));
            let done = newest.entries()[..inputs].partition_point(|entry| entry.at <= half);
            go_on(&mut moment, newest, half, done);
            way.push(Rc::new(moment.clone()));
        }
        if !way.is_empty() {
            self.way = way;
        }
        go_on(&mut moment, newest, at, inputs);
        moment.playback.go_on_with(&newest.entries()[inputs..]);
        Some(moment)
    }

    /// Leaves those through which a lab went.
    pub(super) fn keep_those_of(&mut self, lab: &Lab) {
        self.way.clear();
        self.all.retain(|one| one.lab.now() <= lab.now() && lab.entries().starts_with(one.lab.entries()));
        self.step_starts.retain(|(start, _)| start.position.is_none_or(|at| at.is_in(lab.entries(), lab.now())));
    }
}

/// Lets a run go on as it did, up to a time and with so many of its inputs.
fn go_on(moment: &mut Snapshot, newest: &Lab, at: Time, inputs: usize) {
    let done = moment.lab.entries().len();
    moment.follow(&newest.entries()[done..inputs], at);
}

fn events(lab: &Lab) -> u64 {
    lab.world().events()
}

/// Of checkpoints at these places the one whose room is smallest for its age. The first and the last stay.
fn spare(places: &[u64]) -> usize {
    let now = places.last().copied().unwrap_or(0);
    let room = |at: usize| (u128::from(places[at + 1] - places[at - 1]), u128::from(now - places[at] + 1));
    let least = (1..places.len().saturating_sub(1)).min_by(|a, b| {
        let ((room, age), (other_room, other_age)) = (room(*a), room(*b));
        (room * other_age).cmp(&(other_room * age))
    });
    least.unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::Engine;

    #[test]
    fn a_past_that_has_taken_its_room_gets_sparser() {
        let engine = Engine::open(None, None).unwrap();
        let mut kept = Checkpoints::default();
        let add = |kept: &mut Checkpoints| {
            (0..MOST).for_each(|_| kept.add(engine.snapshot()));
            kept.all.len()
        };
        kept.grew(ROOM_BYTES);
        assert_eq!(add(&mut kept), MOST);
        kept.grew(ROOM_BYTES + 1);
        assert_eq!((kept.all.len(), add(&mut kept)), (MOST * 7 / 8, MOST * 7 / 8));
        (0..MOST).for_each(|_| kept.grew(BUDGET_BYTES));
        assert_eq!(add(&mut kept), FEWEST);
        (0..MOST).for_each(|more| kept.grew(BUDGET_BYTES + 1 + more));
        assert_eq!(add(&mut kept), LAST_FEW);
    }

    #[test]
    fn what_was_just_now_stays_close_together() {
        let mut places = Vec::new();
        for nth in 0..50_000 {
            places.push(nth * EVENTS_BETWEEN);
            if places.len() > MOST {
                places.remove(spare(&places));
            }
        }
        let gaps: Vec<u64> = places.windows(2).map(|pair| (pair[1] - pair[0]) / EVENTS_BETWEEN).collect();
        assert_eq!((places.len(), places[0]), (MOST, 0));
        assert!(gaps.iter().rev().take(4).all(|gap| *gap <= 2), "{gaps:?}");
        // Wherever one looks, the way from the checkpoint before is short for the time since.
        let now = places[MOST - 1];
        let far = places.windows(2).filter(|pair| (pair[1] - pair[0]) * 2 > now - pair[0] + 2 * EVENTS_BETWEEN);
        assert_eq!(far.count(), 0, "{gaps:?}");
    }
}
