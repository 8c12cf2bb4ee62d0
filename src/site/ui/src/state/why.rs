//! Asks the engine why something went wrong, and shows the answer in the details panel.
//!
//! An answer is dropped if the panel no longer shows a question. Causes that the lesson wants the learner to find are
//! hidden.

use super::{Effect, Inspected, State, apply::engine, layout::Pane};
use crate::{
    messages::msg,
    model::what_if::{self, WhatIfOption},
    shared::Shared,
};
use ottla_view::{Cause, Change, EventKind, EventLine, Explanation, SecurityEvent, Symptom, messages::InspectRequest};

/// The explanation of a problem.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Answer {
    /// What the engine found, without what the learner is to find.
    pub why: Explanation,
    /// When the question was answered.
    pub at_us: u64,
    /// A what-if change that avoids the problem.
    pub fix: Option<WhatIfOption>,
}

impl State {
    /// If `subject` is an unanswered question, reveals the details panel and returns the request for the engine.
    pub(super) fn request_explanation(&mut self, subject: Option<&Inspected>) -> Option<Effect> {
        let Some(Inspected::Why(symptom, None)) = subject else { return None };
        let layout = &mut self.layout;
        (layout.tables, layout.detailed, layout.maximized, layout.current) = (false, false, None, Pane::Cluster);
        Some(engine(InspectRequest::Why(symptom.clone())))
    }

    /// Handles the engine's answer.
    pub(super) fn handle_explanation(&mut self, why: Option<Box<Explanation>>) {
        let (hidden, offers_what_if) = (self.hidden_events(), self.offers_what_if());
        let hides_solution = self.hides_solution();
        let Some(Inspected::Why(symptom, answer)) = &mut self.inspected else { return };
        let mut why = why.map(|why| *why).unwrap_or_default();
        let Explanation { chain, instead: fix, findings, .. } = &mut why;
        let is_visible = |event: &EventLine| {
            let is_solution = event.what == EventKind::Security(SecurityEvent::MissingAcl);
            !(hides_solution && is_solution)
                && hidden.shows_event(event.at_us, matches!(event.what, EventKind::Fault(_)))
        };
        // The findings and the suggested fix would give away a hidden cause.
        let is_open = chain.iter().all(|cause| is_visible(&cause.event));
        findings.retain(|_| is_open && !hides_solution);
        let fix = fix.take().filter(|_| offers_what_if && is_open);
        let (inputs, cause) =
            (Vec::from_iter(self.timeline.user_inputs()), (topic(symptom, chain), latest_cause_us(chain)));
        let fix = fix
            .and_then(|setting| what_if::option_for_setting(&inputs, cause, &setting, self.snapshot.znodes.is_some()));
        for cause in chain.iter_mut().filter(|cause| !is_visible(&cause.event)) {
            (cause.place, cause.event.node) = (None, None);
            (cause.event.what, cause.event.text) = (EventKind::Other, msg!(why_hidden).to_owned());
        }
        *answer = Some(Shared::new(Answer { why, at_us: self.snapshot.now_us, fix }));
    }
}

/// The time of the latest client event in the chain, or else of the latest cause.
fn latest_cause_us(chain: &[Cause]) -> u64 {
    let by_program = chain.iter().find(|cause| matches!(cause.event.what, EventKind::Program(..)));
    by_program.or(chain.first()).map_or(0, |cause| cause.event.at_us)
}

/// The topic that a problem concerns: that of its partition, or else one created in the chain of causes.
fn topic<'t>(symptom: &'t Symptom, chain: &'t [Cause]) -> &'t str {
    if let Symptom::Count(topic, ..) = symptom {
        return topic;
    }
    if let Symptom::Records(_, lane, _) | Symptom::Leaderless(lane) = symptom {
        return lane.rsplit_once('-').map_or("", |(topic, _)| topic);
    }
    let changes = chain.iter().filter_map(|cause| match &cause.event.what {
        EventKind::MetadataChanged { changes, .. } => Some(changes),
        _ => None,
    });
    let mut created = changes.flatten().filter_map(|change| match change {
        Change::TopicCreated(name) => Some(name.as_str()),
        _ => None,
    });
    created.next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::{SavedState, action::Action};
    use ottla_view::{Fault, FaultKind, messages::InspectRequest};

    #[test]
    fn an_answer_is_shown_only_while_its_question_is_open() {
        let mut state = State::new(None, SavedState::default());
        state.layout.tables = true;
        let ask = |state: &mut State| state.apply(Action::Inspect(Some(Inspected::Why(Symptom::Down(1), None))));
        assert_eq!(ask(&mut state), [engine(InspectRequest::Why(Symptom::Down(1)))]);
        assert!(!state.layout.tables && state.layout.current == Pane::Cluster);
        let what = EventKind::Fault(Fault { node: 1, pid: None, what: FaultKind::Killed });
        let event =
            EventLine { id: 1, at_us: 1, node: None, text: String::new(), what, because: None, interesting: true };
        let chain = vec![Cause { event, place: Some("broker:1".into()) }];
        let why = Explanation { chain, instead: Some("min.insync.replicas=2".into()), ..Explanation::default() };
        state.handle_explanation(Some(Box::new(why.clone())));
        let Some(Inspected::Why(_, Some(answer))) = &state.inspected else { panic!("{:?}", state.inspected) };
        assert_eq!(answer.why.chain, why.chain);
        assert_eq!(answer.fix.as_ref().map(|option| option.label.as_str()), why.instead.as_deref());
        state.apply(Action::Inspect(None));
        state.handle_explanation(Some(Box::new(why)));
        assert_eq!(state.inspected, None);
    }

    #[test]
    fn a_challenge_hides_the_missing_acl_but_not_the_denial() {
        let cause = |event| {
            let (what, text) = (EventKind::Security(event), "text".to_owned());
            Cause {
                event: EventLine { id: 1, at_us: 0, node: None, text, what, because: None, interesting: true },
                place: None,
            }
        };
        for (lesson, expected) in
            [(None, ["text", "text"]), (Some("challenge-producers".into()), ["text", msg!(why_hidden)])]
        {
            let mut state = State::new(lesson, SavedState::default());
            state.apply(Action::Inspect(Some(Inspected::Why(Symptom::Refused(1), None))));
            let chain = vec![cause(SecurityEvent::Denied), cause(SecurityEvent::MissingAcl)];
            state.handle_explanation(Some(Box::new(Explanation { chain, ..Explanation::default() })));
            let Some(Inspected::Why(_, Some(answer))) = &state.inspected else { panic!("{:?}", state.inspected) };
            assert!(answer.why.chain.iter().map(|cause| &cause.event.text).eq(expected));
        }
    }
}
