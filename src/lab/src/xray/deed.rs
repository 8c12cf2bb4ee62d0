//! A command that somebody typed, and what came of it. Serves the X-ray and the script of a session; invariant: what was typed is
//! kept longest.

use super::{exchange::Exchanges, reading::Reading};
use ottla_world::Time;
use std::sync::Arc;

/// A command.
#[derive(Clone, Debug)]
pub(crate) struct Deed {
    pub(super) terminal: u32,
    /// As the shell took it; may have several lines.
    pub(super) text: String,
    pub(super) at: Time,
    /// When the prompt was back.
    pub(super) ended: Option<Time>,
    /// Its exit status then.
    pub(super) status: Option<u8>,
    /// Lines typed while it ran, for its programs.
    pub(super) input: Vec<String>,
    /// What an editor that it started saved.
    pub(super) saved: Option<String>,
    /// When Ctrl-C was pressed while it ran: what was typed later waits for the prompt.
    pub(super) interrupted: Option<Time>,
    pub(super) exchanges: Exchanges,
    /// The cluster when it began, and when the prompt was back.
    pub(super) before: Arc<Reading>,
    pub(super) after: Option<Arc<Reading>>,
    /// Frames and readings are not kept any more.
    pub(super) forgotten: bool,
}

impl Deed {
    pub(super) fn new(terminal: u32, text: &str, at: Time, before: Arc<Reading>) -> Deed {
        Deed {
            terminal,
            text: text.to_owned(),
            at,
            ended: None,
            status: None,
            input: Vec::new(),
            saved: None,
            interrupted: None,
            exchanges: Exchanges::default(),
            before,
            after: None,
            forgotten: false,
        }
    }

    /// Makes room: only what was typed stays.
    pub(super) fn forget(&mut self) {
        self.exchanges = Exchanges::default();
        self.before = Arc::default();
        self.after = None;
        self.forgotten = true;
    }
}
