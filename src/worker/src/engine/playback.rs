//! A recorded run as it is played again in the page. Serves the engine; invariant: an input of the run is done at its own time, and
//! none after the person has done something else: then the run is theirs.

use crate::messages::msg;
use ottla_lab::{Lab, LabJournal, protocol::LabInput};
use ottla_world::{JournalEntry, Time};
use std::collections::VecDeque;

/// Longer files are no runs of a page or a simulation.
const MOST_BYTES: usize = 32 << 20;
/// So many terminals fit in the page.
const MOST_TERMINALS: u32 = 8;

/// The inputs that are still to be done.
#[derive(Clone, Debug, Default)]
pub(super) struct Playback {
    entries: VecDeque<JournalEntry<LabInput>>,
    /// The version that made the run, if it is another: it may go another way here.
    pub(super) other_version: Option<String>,
}

impl Playback {
    /// A run's lab at its beginning, its inputs, and how many terminals they open.
    ///
    /// # Errors
    /// Text that is no journal, or one of a lab out of bounds.
    pub(super) fn open(text: &str) -> Result<(Lab, Playback, u32), String> {
        if text.len() > MOST_BYTES {
            return Err(msg!(error_journal_too_large, limit = MOST_BYTES >> 20));
        }
        Playback::of(LabJournal::parse(text).map_err(|error| error.to_string())?)
    }

    /// The same of a run that was read already.
    ///
    /// # Errors
    /// A lab out of bounds.
    pub(super) fn of(journal: LabJournal) -> Result<(Lab, Playback, u32), String> {
        let lab = Lab::begin(&journal).map_err(|error| error.to_string())?;
        // A recovery from disks closes all terminals and opens them again.
        let starts = journal.entries.split(|entry| matches!(entry.input, LabInput::Reopened { .. }));
        let opened = starts.map(|entries| entries.iter().filter(|entry| entry.input == LabInput::OpenTerminal).count());
        let opened = opened.max().unwrap_or(0);
        let terminals = u32::try_from(opened).unwrap_or(u32::MAX);
        if terminals > MOST_TERMINALS {
            return Err(msg!(error_too_many_terminals, terminals, limit = MOST_TERMINALS));
        }
        let other_version = journal.header.other_version().map(str::to_owned);
        Ok((lab, Playback { entries: journal.entries.into(), other_version }, terminals))
    }

    /// When the next input is due.
    pub(super) fn next_at(&self) -> Option<Time> {
        self.entries.front().map(|entry| entry.at)
    }

    /// Does what is due by the lab's time; `told` hears of it before.
    pub(super) fn apply_due(&mut self, lab: &mut Lab, mut told: impl FnMut(&Lab, &LabInput)) {
        while let Some(entry) = self.entries.pop_front_if(|entry| entry.at <= lab.now()) {
            told(lab, &entry.input);
            lab.apply(&entry.input);
        }
    }

    /// The run goes on with these.
    pub(super) fn go_on_with(&mut self, entries: &[JournalEntry<LabInput>]) {
        self.entries = entries.to_vec().into();
    }

    /// The person goes another way.
    pub(super) fn leave(&mut self) {
        self.entries.clear();
    }
}
