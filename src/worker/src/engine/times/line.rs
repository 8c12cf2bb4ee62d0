//! What a run's line of time tells. Serves the past; invariant: bounded; what people did and what was lost goes last, and the page always has the same list.

use crate::engine::files::for_timeline;
use ottla_lab::{Lab, protocol::*};
use ottla_view::{
    Moment, Told,
    messages::{HistoryUpdate, Update},
};
use ottla_world::{JournalEntry, Time};
use std::collections::BTreeMap;

/// The most moments that are kept.
const MOST: usize = 2_000;
/// So many stay when there are too many.
const LEFT: usize = 1_500;
/// A program that goes on complaining is told once in so much time, in microseconds.
const COMPLAINT_US: u64 = 5_000_000;

/// The moments of a run, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Line {
    /// Nothing before that is told: the lesson was set up.
    from_us: u64,
    moments: Vec<Moment>,
    /// Those that the page does not have.
    untold: Vec<Moment>,
    /// The page has those of another run, or more than there are.
    anew: bool,
    complained_us: BTreeMap<u32, u64>,
    /// Lost records that are told, by where they began, and when.
    lost_us: BTreeMap<(String, i32, i64), u64>,
}

/// Whether it is something that a person does, and would take back.
pub(in crate::engine) fn is_deed(input: &LabInput) -> bool {
    match input {
        LabInput::Type { .. }
        | LabInput::Interrupt { .. }
        | LabInput::Suspend { .. }
        | LabInput::EndOfInput { .. }
        | LabInput::Edited { .. }
        | LabInput::Upload { .. }
        | LabInput::Node { .. }
        | LabInput::Link { .. }
        | LabInput::KillClient { .. }
        | LabInput::HealAll => true,
        LabInput::OpenTerminal
        | LabInput::Run { .. }
        | LabInput::Slept { .. }
        | LabInput::Load(_)
        | LabInput::Reseed { .. }
        | LabInput::Reopened { .. }
        | LabInput::Sync
        | LabInput::Mark
        | LabInput::Died { .. } => false,
    }
}

impl Line {
    /// A run that its person begins at this time.
    pub(super) fn new(from: Time) -> Line {
        Line { from_us: from.as_micros(), anew: true, ..Line::default() }
    }

    /// Something is about to be done to the lab.
    pub(super) fn does(&mut self, lab: &Lab, input: &LabInput) {
        if !is_deed(input) {
            return;
        }
        let reads = match input {
            LabInput::Type { terminal, .. } => {
                lab.running().into_iter().nth(*terminal as usize).flatten().is_some_and(|running| running.reads)
            }
            _ => false,
        };
        self.add(lab.now().as_micros(), Told::Did { input: for_timeline(input), reads });
    }

    /// The cluster told this.
    pub(super) fn happened(&mut self, events: &[EventLine]) {
        for event in events.iter().filter(|event| event.interesting) {
            self.add(event.at_us, Told::Happened(Box::new(event.clone())));
        }
    }

    /// Terminals show this.
    pub(super) fn printed(&mut self, now: Time, chunks: &[TerminalChunk]) {
        let now_us = now.as_micros();
        for chunk in chunks.iter().filter(|chunk| chunk.severity.is_some_and(Severity::is_log_line)) {
            let is_quiet = self.complained_us.get(&chunk.terminal).is_none_or(|last| now_us - last >= COMPLAINT_US);
            if !is_quiet {
                continue;
            }
            if let Some(text) = chunk.text.lines().next() {
                self.complained_us.insert(chunk.terminal, now_us);
                self.add(now_us, Told::Complained { terminal: chunk.terminal, text: text.to_owned() });
            }
        }
    }

    /// The ledger has these entries.
    pub(super) fn booked(&mut self, now_us: u64, ledger: &LedgerRow) {
        for entry in ledger.entries.iter().filter(|entry| entry.kind == LedgerEntryKind::Lost) {
            let (topic, partition) = (&entry.topic, entry.partition);
            let place = (topic.clone(), partition, entry.first_offset);
            let at_us = entry.events.iter().map(|event| event.at_us).max().unwrap_or(now_us);
            if self.lost_us.insert(place, at_us).is_none() {
                self.add(at_us, Told::Lost { topic: topic.clone(), partition, records: entry.records });
            }
        }
    }

    fn add(&mut self, at_us: u64, what: Told) {
        if at_us < self.from_us {
            return;
        }
        let moment = Moment { at_us, what };
        let place = self.moments.partition_point(|other| other.at_us <= at_us);
        self.moments.insert(place, moment.clone());
        self.untold.push(moment);
        if self.moments.len() > MOST {
            self.thin();
        }
    }

    /// Lets the oldest of the rest go before what people did and what was lost.
    fn thin(&mut self) {
        let mut spare = self.moments.len() - LEFT;
        let is_spare = |moment: &Moment| matches!(moment.what, Told::Happened(_) | Told::Complained { .. });
        self.moments.retain(|moment| {
            let goes = spare > 0 && is_spare(moment);
            spare -= usize::from(goes);
            !goes
        });
        self.moments.drain(..spare);
        self.anew = true;
    }

    /// The run is one that has just these inputs, and goes no further than this.
    pub(super) fn cut(&mut self, now: Time, entries: &[JournalEntry<LabInput>]) {
        let now_us = now.as_micros();
        let done = |at_us: u64, input: &LabInput| {
            let same = entries.iter().rev().take_while(|entry| entry.at.as_micros() >= at_us);
            same.into_iter().any(|entry| entry.at.as_micros() == at_us && for_timeline(&entry.input) == *input)
        };
        self.moments.retain(|moment| match &moment.what {
            Told::Did { input, .. } => moment.at_us < now_us || done(moment.at_us, input),
            _ => moment.at_us <= now_us,
        });
        self.complained_us.retain(|_, at_us| *at_us <= now_us);
        self.lost_us.retain(|_, at_us| *at_us <= now_us);
        self.anew = true;
    }

    /// The page needs all of it.
    pub(super) fn tell_anew(&mut self) {
        self.anew = true;
    }

    /// What has happened since a time.
    pub(super) fn since(&self, at_us: u64) -> Vec<Moment> {
        self.moments.iter().filter(|moment| moment.at_us >= at_us).cloned().collect()
    }

    /// What the page does not know yet.
    pub(super) fn news(&mut self) -> Option<Update> {
        let untold = std::mem::take(&mut self.untold);
        if std::mem::take(&mut self.anew) {
            return Some(HistoryUpdate::Line { anew: true, moments: self.moments.clone() }.into());
        }
        (!untold.is_empty()).then_some(HistoryUpdate::Line { anew: false, moments: untold }.into())
    }
}
