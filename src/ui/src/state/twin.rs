//! Two runs of a lab side by side. Serves `apply`; invariant: the run that goes on is the left one, and nothing is chosen for the learner.

use super::{Effect, State, apply::engine, line::Way, picture::Picture};
use crate::protocol::HistoryRequest;
use ottla_view::{Comparison, LabView, OtherRun, Variation};

/// The second run, and how it is had.
#[derive(Clone, Debug, Default)]
pub struct Twin {
    /// What should be different is being chosen.
    pub chooses: bool,
    /// The run is played once more.
    pub plays: bool,
    /// Both runs, while they are compared.
    pub both: Option<Comparison>,
    /// The other run at the time of the picture.
    pub beside: Picture,
}

impl Twin {
    /// Whether it has the place of lesson, cluster and terminals.
    pub fn is_open(&self) -> bool {
        self.chooses || self.plays || self.both.is_some()
    }
}

/// What a person does about the second run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Differ {
    /// Looks at what could be different.
    Choose,
    /// Has the run played with this changed.
    With(Box<Variation>),
    /// Looks at another run beside the one that goes on.
    Compare(u32),
    /// Looks at one run again.
    Leave,
}

impl State {
    /// A person deals with a second run.
    pub(super) fn differ(&mut self, differ: Differ) -> Vec<Effect> {
        match differ {
            Differ::Choose => {
                self.twin = Twin { chooses: true, ..Twin::default() };
                self.layout.runs = false;
                Vec::new()
            }
            Differ::With(variation) => {
                self.twin = Twin { plays: true, ..Twin::default() };
                vec![engine(HistoryRequest::Differently(variation))]
            }
            Differ::Compare(run) => {
                self.twin.plays = true;
                self.layout.runs = false;
                vec![engine(HistoryRequest::Compare { run: Some(run) })]
            }
            Differ::Leave => {
                let is_compared = self.twin.both.is_some();
                self.twin = Twin::default();
                if is_compared { vec![engine(HistoryRequest::Compare { run: None })] } else { Vec::new() }
            }
        }
    }

    /// The other runs are known: one that was just made is looked at.
    pub(super) fn made(&mut self, runs: &[OtherRun]) -> Vec<Effect> {
        if !self.twin.plays {
            return Vec::new();
        }
        let is_new = |run: &&OtherRun| self.line.others.iter().all(|known| known.id != run.id);
        match runs.last().filter(is_new).map(|run| run.id) {
            Some(run) => self.differ(Differ::Compare(run)),
            // It could not be played: something else can be chosen.
            None => self.differ(Differ::Choose),
        }
    }

    /// The engine compares two runs, or does so no more.
    pub(super) fn compared(&mut self, both: Option<Comparison>) {
        self.twin = Twin { both, ..Twin::default() };
    }

    /// The other run as it is.
    pub(super) fn see_beside(&mut self, view: LabView) {
        self.twin.beside.renew(view);
    }

    /// To where both begin to differ.
    pub fn first_difference(&self) -> Option<Way> {
        self.twin.both.as_ref()?.differs_us.map(Way::To)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{protocol::HistoryRequest, state::Kept};

    #[test]
    fn a_run_that_could_not_be_played_leaves_nobody_waiting() {
        let run = |id| OtherRun {
            id,
            from_us: 0,
            to_us: 0,
            did: None,
            unlike: ottla_view::Unlike::Did,
            acknowledged: 0,
            lost: 0,
            moments: Vec::new(),
        };
        let mut state = State::new(None, Kept::default());
        state.hear_runs(vec![run(1)]);
        let with = || Differ::With(Box::new(Variation::Chance { seed: 1 }));
        state.differ(with());
        assert_eq!(state.hear_runs(vec![run(1)]), []);
        assert!(state.twin.chooses && !state.twin.plays);
        state.differ(with());
        assert_eq!(state.hear_runs(vec![run(1), run(2)]), [engine(HistoryRequest::Compare { run: Some(2) })]);
        state.compared(None);
        assert!(!state.twin.is_open());
    }
}
