//! What-if runs and side-by-side comparisons. The current run is always on the left, and the learner always chooses the
//! change.

use super::{Effect, State, apply::engine, cluster::ClusterSnapshot, timeline::TimelineAction};
use crate::protocol::HistoryRequest;
use ottla_view::{Branch, Comparison, DiagramView, Variation};

/// The state of a what-if run.
#[derive(Clone, Debug, Default)]
pub struct WhatIf {
    /// The learner is choosing what to change.
    pub chooses: bool,
    /// The what-if run is being computed.
    pub plays: bool,
    /// The comparison, while it is shown.
    pub both: Option<Comparison>,
    /// The other run's view at the displayed time.
    pub beside: ClusterSnapshot,
}

impl WhatIf {
    /// Whether the what-if view replaces the lesson, cluster and terminal panes.
    pub fn is_open(&self) -> bool {
        self.chooses || self.plays || self.both.is_some()
    }
}

/// A user action on a what-if run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WhatIfAction {
    /// Shows the possible changes.
    Choose,
    /// Replays the run with this change.
    With(Box<Variation>),
    /// Compares the current run with the run that has this id.
    Compare(u32),
    /// Returns to the current run alone.
    Leave,
}

impl State {
    /// Handles a what-if action.
    pub(super) fn differ(&mut self, differ: WhatIfAction) -> Vec<Effect> {
        match differ {
            WhatIfAction::Choose => {
                self.what_if = WhatIf { chooses: true, ..WhatIf::default() };
                self.layout.runs = false;
                Vec::new()
            }
            WhatIfAction::With(variation) => {
                self.what_if = WhatIf { plays: true, ..WhatIf::default() };
                vec![engine(HistoryRequest::Differently(variation))]
            }
            WhatIfAction::Compare(run) => {
                self.what_if.plays = true;
                self.layout.runs = false;
                vec![engine(HistoryRequest::Compare { run: Some(run) })]
            }
            WhatIfAction::Leave => {
                let is_compared = self.what_if.both.is_some();
                self.what_if = WhatIf::default();
                if is_compared { vec![engine(HistoryRequest::Compare { run: None })] } else { Vec::new() }
            }
        }
    }

    /// Handles a new list of runs by opening the what-if run that was just computed.
    pub(super) fn made(&mut self, runs: &[Branch]) -> Vec<Effect> {
        if !self.what_if.plays {
            return Vec::new();
        }
        let is_new = |run: &&Branch| self.line.others.iter().all(|known| known.id != run.id);
        match runs.last().filter(is_new).map(|run| run.id) {
            Some(run) => self.differ(WhatIfAction::Compare(run)),
            // The replay failed, so let the learner choose another change.
            None => self.differ(WhatIfAction::Choose),
        }
    }

    /// Handles a comparison starting or ending.
    pub(super) fn compared(&mut self, both: Option<Comparison>) {
        self.what_if = WhatIf { both, ..WhatIf::default() };
    }

    /// Updates the other run's view.
    pub(super) fn set_compared_view(&mut self, view: DiagramView) {
        self.what_if.beside.renew(view);
    }

    /// The navigation to the first difference between the two runs.
    pub fn first_difference(&self) -> Option<TimelineAction> {
        self.what_if.both.as_ref()?.differs_us.map(TimelineAction::To)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{protocol::HistoryRequest, state::SavedState};

    #[test]
    fn a_run_that_could_not_be_played_leaves_nobody_waiting() {
        let run = |id| Branch {
            id,
            from_us: 0,
            to_us: 0,
            did: None,
            unlike: ottla_view::BranchDifference::Did,
            acknowledged: 0,
            lost: 0,
            moments: Vec::new(),
        };
        let mut state = State::new(None, SavedState::default());
        state.handle_other_runs(vec![run(1)]);
        let with = || WhatIfAction::With(Box::new(Variation::Chance { seed: 1 }));
        state.differ(with());
        assert_eq!(state.handle_other_runs(vec![run(1)]), []);
        assert!(state.what_if.chooses && !state.what_if.plays);
        state.differ(with());
        assert_eq!(state.handle_other_runs(vec![run(1), run(2)]), [engine(HistoryRequest::Compare { run: Some(2) })]);
        state.compared(None);
        assert!(!state.what_if.is_open());
    }
}
