//! Sends the run's journal to the window, which needs it for a crash report.

use super::Engine;
use ottla_view::messages::{InputRequest, Request, SessionUpdate, Update};
use ottla_world::JournalEntry;

impl Engine {
    /// The run as far as it went. It follows the greeting: of a lab that was kept it holds the disks, and the picture does not wait for that.
    pub fn journal_update(&mut self) -> Update {
        let header = serde_json::to_string(&self.lab.journal().header).expect("a header has string keys only");
        self.told = Some(0);
        SessionUpdate::Run([vec![header], self.untold()].concat()).into()
    }

    /// What the window must know before the engine takes `message`, and perhaps dies of it: the run with what is about to be done.
    pub fn before_request(&mut self, message: &Request) -> Vec<Update> {
        let Request::Input(InputRequest::Apply(input)) = message else { return Vec::new() };
        let mut all = self.begin_run();
        let mut lines = self.untold();
        let entry = JournalEntry { at: self.lab.now(), input };
        lines.push(serde_json::to_string(&entry).expect("inputs have string keys only"));
        if let Some(told) = &mut self.told {
            *told += 1;
            all.push(SessionUpdate::Run(lines).into());
        }
        all
    }

    /// The journal's lines that the window does not know.
    pub(super) fn untold(&mut self) -> Vec<String> {
        let Some(told) = &mut self.told else { return Vec::new() };
        let lines = self.lab.journal_lines(*told);
        *told += lines.len();
        lines
    }
}
