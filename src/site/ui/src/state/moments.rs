//! Tells the engine which events the open step plays as moments. The engine paces them, and each view says which one it shows.

use super::{Effect, State, action::Action, apply::engine};
use crate::protocol::{MomentRequest, WorkerRequest};
use ottla_view::moments::{MomentFilter, MomentsView};

#[derive(Clone, Debug, Default)]
pub(super) struct MomentsState {
    /// The step whose moments the engine is watching for.
    watched_step: Option<usize>,
    /// Whether a rewind is to one of the moments. It is set with the request, so that the history's bar does not flash.
    is_browsing: bool,
}

impl State {
    /// Whether the step that is shown plays events as moments.
    pub fn has_moments(&self) -> bool {
        self.moments.watched_step == Some(self.step())
    }

    /// The moments of the step that is shown.
    pub fn moments(&self) -> Option<&MomentsView> {
        self.snapshot.moments.as_ref().filter(|_| self.has_moments())
    }

    /// Whether a moment is shown or awaited.
    pub fn is_at_moment(&self) -> bool {
        self.moments().is_some_and(|moments| moments.current.is_some())
    }

    /// Whether the screen is marked as showing the past. An earlier moment has its strip instead.
    pub fn shows_history(&self) -> bool {
        self.timeline.rewind.is_some() && !self.moments.is_browsing
    }

    /// A learner who chooses a moment no longer wants to skip to the result.
    pub(super) fn note_moment_request(&mut self, action: &Action) {
        if matches!(action, Action::Engine(WorkerRequest::Moment(_))) {
            (self.moments.is_browsing, self.step_state.skip_until_us) = (true, None);
        }
    }

    /// Handles a new view, which may be of a time that the learner chose on the timeline.
    pub(super) fn follow_moments(&mut self) {
        if self.timeline.rewind.is_some() {
            self.moments.is_browsing = self.snapshot.moments.iter().any(|moments| moments.current.is_some());
        }
    }

    /// The request that follows a change of step.
    pub(super) fn watch_moments(&mut self) -> Vec<Effect> {
        if !self.terminals.is_open() || self.timeline.rewind.is_some() {
            return Vec::new();
        }
        let staging = self.staging.steps.get(self.step()).filter(|_| !self.is_shared_run() && !self.is_outdated);
        let kinds = staging.map_or(&[][..], |staging| &staging.moments);
        let step = (!kinds.is_empty()).then(|| self.step());
        if std::mem::replace(&mut self.moments.watched_step, step) == step {
            return Vec::new();
        }
        let scene = self.steps.scene(self.step()).cloned().unwrap_or_default();
        let mut filter = MomentFilter::new(kinds, &scene.topics);
        filter.groups = scene.groups;
        let is_manual = cfg!(target_arch = "wasm32") && crate::dom::reduced_motion();
        // The end of a slowdown changes the speed, which would end the pacing.
        let mut effects = self.end_slowdown();
        effects.push(engine(MomentRequest::WatchMoments { filter, is_manual }));
        effects
    }
}
