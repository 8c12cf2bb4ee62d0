//! The engine's public methods with [`Request`] and [`Update`]. They drop the updates that [`Update`] cannot represent.

use super::{Engine, LinkTarget};
use ottla_view::messages::{Request, Update, WorkerUpdate};

impl Engine {
    /// The initial messages for a page that has just opened this lab.
    pub fn initial_updates(&mut self) -> Vec<Update> {
        updates(self.first_messages())
    }

    /// The journal so far, for a crash report.
    pub fn journal_update(&mut self) -> Update {
        self.journal_message().into()
    }

    /// The journal update to send before handling `message`. It includes the pending input.
    pub fn before_request(&mut self, message: &Request) -> Vec<Update> {
        updates(self.announce(&message.clone().into()))
    }

    /// Handles a message from the page, except those that open another lab or use the storage.
    pub fn handle_request(&mut self, message: &Request) -> Vec<Update> {
        updates(self.respond(&message.clone().into()))
    }

    /// Advances virtual time after `elapsed_us` of real time. Does nothing while the page is hidden.
    pub fn advance(&mut self, elapsed_us: u64) -> Vec<Update> {
        updates(self.advance_time(elapsed_us))
    }

    /// Does a small part of the running Test under faults, or of a challenge's check.
    pub fn advance_test(&mut self) -> Vec<Update> {
        updates(self.test_slice())
    }

    /// The messages that show a link's moment. They follow [`Engine::initial_updates`].
    pub fn link_updates(&mut self, target: LinkTarget) -> Vec<Update> {
        let lesson = target.embedded_lesson();
        updates(self.show_link(target, lesson))
    }
}

pub(super) fn updates(messages: Vec<WorkerUpdate>) -> Vec<Update> {
    messages.into_iter().filter_map(WorkerUpdate::into_update).collect()
}
