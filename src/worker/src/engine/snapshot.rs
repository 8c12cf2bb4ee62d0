//! The lab and all that was seen of it, at one moment. Serves the engine, which goes back with it; invariant: everything goes back together, and the run stays
//! one that replays: its journal goes back as well.

use super::{Engine, playback::Playback, screen::Screen};
use ottla_lab::{
    Lab,
    protocol::{LabInput, LabView},
};
use ottla_lesson::{Patience, Session};
use ottla_world::{JournalEntry, Time};

/// A moment of a lab.
#[derive(Clone, Debug)]
pub(super) struct Snapshot {
    pub(super) lab: Lab,
    pub(super) session: Option<Session>,
    pub(super) patience: Patience,
    pub(super) screen: Screen,
    pub(super) terminals: u32,
    pub(super) playback: Playback,
}

impl Snapshot {
    /// Lets the run go on as it did: with these inputs, up to a time.
    pub(super) fn follow(&mut self, inputs: &[JournalEntry<LabInput>], until: Time) {
        for entry in inputs {
            self.lab.run_until(entry.at);
            self.lab.apply(&entry.input);
            self.hear();
        }
        self.terminals = self.terminals.max(self.lab.running().len() as u32);
        self.lab.run_until(until);
        self.hear();
        if let Some(session) = &mut self.session {
            drop(session.look(&self.lab));
        }
    }

    /// Lets the recorded run pass, up to a time.
    pub(super) fn pass(&mut self, until: Time) {
        while let Some(at) = self.playback.next_at().filter(|at| *at <= until) {
            self.lab.run_until(at);
            self.playback.apply_due(&mut self.lab, |_, _| {});
        }
        self.lab.run_until(until);
        self.hear();
    }

    /// Takes what the terminals print; everything else was told when it happened.
    fn hear(&mut self) {
        self.screen.hear(&self.lab.take_chunks());
        self.screen.mark(&self.lab.take_marks());
        drop((self.lab.take_events(), self.lab.take_editing()));
    }
}

impl Engine {
    /// What is shown, to come back to.
    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot {
            lab: self.lab.clone(),
            session: self.session.clone(),
            patience: self.patience.clone(),
            screen: self.screen.clone(),
            terminals: self.terminals,
            playback: self.playback.clone(),
        }
    }

    /// Shows another moment; gives the one that was shown.
    pub(super) fn show(&mut self, other: Snapshot) -> Snapshot {
        (self.last_running, self.last_goals, self.last_missed) = (Vec::new(), Vec::new(), Vec::new());
        (self.waits, self.last_view, self.last_status) = (None, LabView::default(), None);
        Snapshot {
            lab: std::mem::replace(&mut self.lab, other.lab),
            session: std::mem::replace(&mut self.session, other.session),
            patience: std::mem::replace(&mut self.patience, other.patience),
            screen: std::mem::replace(&mut self.screen, other.screen),
            terminals: std::mem::replace(&mut self.terminals, other.terminals),
            playback: std::mem::replace(&mut self.playback, other.playback),
        }
    }

    /// What was stored is of another run from now on.
    pub(super) fn keep_anew(&mut self) {
        self.run_writer.start_over();
        match &mut self.keeper {
            Some(keeper) => {
                self.lab.track_disks();
                keeper.start_over(std::iter::empty(), false);
            }
            None => self.lab.stop_tracking_disks(),
        }
    }
}
