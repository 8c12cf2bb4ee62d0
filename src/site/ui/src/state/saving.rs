//! Whether the lab is being saved. Every sentence about that is derived from [`State::saving`].

use super::{Effect, State, notices::PageNotice};
use ottla_view::{
    LabInput,
    messages::{InputRequest, Request, SaveState},
};

impl State {
    pub(super) fn set_save_state(&mut self, state: SaveState) -> Vec<Effect> {
        // Styles, tests and the Code view read this attribute.
        let name = match state {
            SaveState::Saved => "saved",
            SaveState::OtherTab => "other_tab",
            SaveState::OlderTab => "older_tab",
            SaveState::Full => "full",
            SaveState::Unavailable(_) => "unavailable",
            SaveState::Temporary => "temporary",
        };
        match state {
            SaveState::Saved | SaveState::Temporary => self.notices.dismiss(&PageNotice::Saving),
            _ => self.notices.show(PageNotice::Saving),
        }
        self.saving = state;
        vec![Effect::SetRootAttribute("data-saving", name)]
    }

    /// Whether a reload would find the user's changes.
    pub(crate) fn is_saved(&self) -> bool {
        matches!(self.saving, SaveState::Saved | SaveState::OtherTab) && !self.has_unsaved_work
    }

    pub(super) fn note_unsaved_line(&mut self, effects: &[Effect]) {
        let is_line =
            |effect| matches!(effect, &Effect::Engine(Request::Input(InputRequest::Apply(LabInput::Type { .. }))));
        self.has_unsaved_line |= self.is_saved() && effects.iter().any(is_line);
    }

    /// Whether closing the page would stop a program, or lose changes to the user's own lab.
    pub(crate) fn should_confirm_leaving(&self) -> bool {
        self.terminals.is_busy() || self.has_unsaved_work || self.has_unsaved_line
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::{SavedState, action::Action};
    use ottla_view::messages::SessionUpdate;

    #[test]
    fn leaving_needs_confirmation_until_a_typed_line_is_saved() {
        for (saving, asks) in [(SaveState::Saved, true), (SaveState::Temporary, false)] {
            let mut state = State::new(None, SavedState::default());
            let update =
                |state: &mut State, update: SessionUpdate| state.apply(Action::Update(Box::new(update.into())));
            update(&mut state, SessionUpdate::Saving(saving));
            update(&mut state, SessionUpdate::Opened { lesson: None, restored: false, terminals: 1 });
            state.apply(Action::Lab(LabInput::Type { terminal: 0, text: "touch a".into() }));
            assert_eq!(state.should_confirm_leaving(), asks);
            update(&mut state, SessionUpdate::InputsSaved);
            assert!(!state.should_confirm_leaving());
        }
    }
}
