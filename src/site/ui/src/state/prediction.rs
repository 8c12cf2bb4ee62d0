//! Predictions about what happens next: the question, the learner's answer and the outcome.
//!
//! The outcome is read from the latest view, at the latest when the question's time is reached.

use super::{Effect, Engine, STAGE, State, apply::engine};
use crate::protocol::HistoryRequest;
use ottla_view::Question;

/// The id of the question's element.
pub const AHEAD: &str = "ahead";

/// A user action on a prediction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PredictionAction {
    /// Requests a question.
    Ask,
    /// Chooses the answer with this index.
    Say(u32),
    /// Closes the question.
    Leave,
}

/// The state of a prediction.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OpenPrediction {
    /// The engine's question. `None` until the engine has looked ahead; `Some(None)` if there is nothing to ask.
    pub question: Option<Option<Box<Question>>>,
    /// The ISR when the question was asked.
    pub in_sync: Vec<i32>,
    /// The index of the learner's answer.
    pub said: Option<u32>,
    /// The outcome, once known.
    pub came: Option<Option<i64>>,
}

impl State {
    /// Whether a question can be requested. Time must be paused, and the lesson must not have a question of its own
    /// next.
    pub fn can_guess(&self) -> bool {
        let is_free = self.line.visit.is_none() && !self.what_if.is_open() && self.asked.is_none();
        let is_paused = self.engine == Engine::Running && !self.clock.playing;
        is_free && is_paused && !self.is_concealed && !self.steps.asks_next(self.step(), self.stand())
    }

    pub(super) fn guess(&mut self, guessing: PredictionAction) -> Vec<Effect> {
        match (guessing, &mut self.asked) {
            (PredictionAction::Ask, asked) => {
                *asked = Some(OpenPrediction::default());
                vec![engine(HistoryRequest::Guess), Effect::Focus(AHEAD)]
            }
            (PredictionAction::Say(answer), Some(asked)) => {
                asked.said = Some(answer);
                vec![engine(self.play(true)), Effect::Focus(AHEAD)]
            }
            (_, asked) => {
                *asked = None;
                vec![Effect::Focus(STAGE)]
            }
        }
    }

    /// Stores the engine's question.
    pub(super) fn handle_question(&mut self, question: Option<Box<Question>>) {
        let row = question.as_ref().and_then(|question| question.row(&self.picture));
        let in_sync = row.map(|row| row.isr.clone()).unwrap_or_default();
        if let Some(asked) = &mut self.asked {
            (asked.question, asked.in_sync) = (Some(question), in_sync);
        }
    }

    /// Checks whether the latest view shows the outcome.
    pub(super) fn check_outcome(&mut self) {
        let Some(OpenPrediction { question: Some(Some(question)), said, came: came @ None, .. }) = &mut self.asked
        else {
            return;
        };
        let now = question.value(&self.picture);
        if self.picture.now_us < question.then_us && now == question.old {
            return;
        }
        *came = Some(now);
        if said.is_none() {
            // The learner saw the outcome without answering, so close the question.
            self.asked = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        host::WindowEvent,
        protocol::{ClockRequest, ClusterUpdate, HistoryRequest, HistoryUpdate, SessionUpdate, Update},
        state::{Clock, SavedState, action::Action, sample},
    };
    use ottla_view::{AssignmentSpanRow, LabView, LastReader, PredictionKind};

    fn receive(state: &mut State, message: Update) {
        state.apply(Action::Host(WindowEvent::Engine(Box::new(message))));
    }

    /// A paused state with an open question whose second answer is correct.
    fn asked(asks: PredictionKind, old: Option<i64>, next: Option<i64>) -> State {
        let mut state = State::new(None, SavedState::default());
        receive(&mut state, SessionUpdate::Opened { lesson: None, restored: false, terminals: 2 }.into());
        receive(&mut state, ClusterUpdate::View(Box::new(sample::view())).into());
        assert!(!state.can_guess(), "time runs");
        state.clock = Clock { playing: false, ..state.clock };
        assert!(state.can_guess());
        assert_eq!(state.apply(Action::Guess(PredictionAction::Ask))[0], engine(HistoryRequest::Guess));
        let (topic, answers) = ("orders".to_owned(), vec![old, next]);
        let reader = Some(LastReader { group: "billing".into(), since_us: 2_000_000, read_to: 2, committed: Some(1) });
        let question = Question { asks, topic, partition: 0, old, answers, right: 1, then_us: 9_000_000, reader };
        receive(&mut state, HistoryUpdate::Question(Some(Box::new(question))).into());
        state
    }

    fn led_by(leader: i32, now_us: u64) -> Update {
        let mut view = LabView { now_us, ..sample::view() };
        view.topics.iter_mut().for_each(|topic| topic.partitions[0].leader = Some(leader));
        ClusterUpdate::View(Box::new(view)).into()
    }

    #[test]
    fn time_runs_once_something_was_said_and_the_picture_has_the_answer() {
        let mut state = asked(PredictionKind::Leader, Some(1), Some(2));
        assert_eq!(state.apply(Action::Guess(PredictionAction::Say(1)))[0], engine(ClockRequest::Play));
        receive(&mut state, led_by(1, 6_000_000));
        assert_eq!(state.asked.as_ref().map(|asked| asked.came), Some(None));
        receive(&mut state, led_by(2, 7_000_000));
        let found = state.asked.as_ref().unwrap();
        assert_eq!((found.said, found.came, found.in_sync.is_empty()), (Some(1), Some(Some(2)), false));
        state.apply(Action::Guess(PredictionAction::Leave));
        assert_eq!(state.asked, None);
    }

    #[test]
    fn who_only_watches_is_told_nothing() {
        let mut state = asked(PredictionKind::Leader, Some(1), Some(2));
        receive(&mut state, led_by(1, 6_000_000));
        assert!(state.asked.is_some());
        receive(&mut state, led_by(1, 9_000_000));
        assert_eq!(state.asked, None);
    }
    #[test]
    fn what_readers_get_and_who_decides_is_read_off_the_picture() {
        let hw = sample::view().brokers[0].replicas[0].high_watermark;
        let mut view = LabView { now_us: 6_000_000, ..sample::view() };
        view.brokers.iter_mut().flat_map(|broker| &mut broker.replicas).for_each(|strip| strip.high_watermark += 1);
        view.controllers.iter_mut().for_each(|card| card.role = "Follower".into());
        let leads = sample::view().controllers.iter().find(|card| card.role == "Leader").map(|card| card.id.into());
        for (asks, old, next) in
            [(PredictionKind::Readable, Some(hw), Some(hw + 1)), (PredictionKind::Controller, leads, None)]
        {
            let mut state = asked(asks, old, next);
            state.apply(Action::Guess(PredictionAction::Say(1)));
            receive(&mut state, ClusterUpdate::View(Box::new(view.clone())).into());
            assert_eq!(state.asked.as_ref().map(|asked| asked.came), Some(Some(next)), "{asks:?}");
        }
    }

    #[test]
    fn what_comes_again_is_what_the_next_reader_asks_for_first() {
        let mut state = asked(PredictionKind::Again, None, Some(1));
        state.apply(Action::Guess(PredictionAction::Say(1)));
        let hold = |pid, from_us, began| AssignmentSpanRow {
            topic: "orders".into(),
            partition: 0,
            pid,
            from_us,
            to_us: None,
            began,
        };
        let mut view = LabView { now_us: 6_000_000, ..sample::view() };
        for (next, came) in [
            (hold(7, 2_000_000, Some(0)), None),
            (hold(8, 5_000_000, None), None),
            (hold(8, 5_000_000, Some(1)), Some(Some(1))),
        ] {
            view.groups[0].holds.push(next);
            view.now_us += 1;
            receive(&mut state, ClusterUpdate::View(Box::new(view.clone())).into());
            assert_eq!(state.asked.as_ref().map(|asked| asked.came), Some(came));
        }
    }
}
