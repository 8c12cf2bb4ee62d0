//! Where a person stands on the line of time, and the ways along it. Serves `apply`; invariants: the engine is asked for one moment at a time, the last one
//! that was wanted, and what is done while the past is looked at begins a run of its own.

use super::{
    Effect, Engine, State, action::Action, apply::engine, notices::Told as Notice, terminal::Terminals, watch::Untold,
};
use crate::{
    model::moments::{Mark, last},
    protocol::{HistoryRequest, HistoryUpdate, Request},
    shared::Shared,
    text::moments::marks,
};
use ottla_view::{Happened, LabInput, Moment, Offers, OtherRun, Told, Visit};

/// A way along the line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// To a time, in microseconds.
    To(u64),
    /// To the event before, or the next one.
    Event {
        /// The next one.
        next: bool,
    },
    /// To the newest moment.
    Now,
    /// To before the last thing that was done.
    Undo,
    /// On with another run, by its number.
    Run(u32),
    /// On with the run that was left last.
    Left,
    /// Away with it.
    Drop(u32),
}

/// The run as a line.
#[derive(Clone, Debug, Default)]
pub struct Line {
    moments: Vec<Moment>,
    /// What is drawn of them.
    pub marks: Shared<Vec<Mark>>,
    /// The other runs of the lab.
    pub others: Shared<Vec<OtherRun>>,
    /// The past is looked at.
    pub visit: Option<Visit>,
    /// The terminals as they were left then.
    left: Option<Terminals>,
    /// The moment for which the engine was asked.
    asked_us: Option<u64>,
    /// The one that was wanted since.
    wanted_us: Option<u64>,
    /// What the marks keep back.
    untold: Option<Untold>,
}

impl Line {
    /// What comes next in the past that is looked at.
    pub fn next(&self, at_us: u64) -> Option<&Mark> {
        let is_undone = self.visit.is_some_and(|visit| visit.undone);
        self.marks.iter().find(|mark| mark.at_us > at_us || (is_undone && mark.at_us == at_us && mark.deed.is_some()))
    }

    /// What was done, and when.
    pub fn deeds(&self) -> impl DoubleEndedIterator<Item = (u64, &LabInput)> {
        self.moments.iter().filter_map(|moment| match &moment.what {
            Told::Did { input, .. } => Some((moment.at_us, input)),
            _ => None,
        })
    }

    /// The last thing that can be taken back.
    pub fn deed(&self, at_us: u64) -> Option<&str> {
        self.marks.iter().rev().filter(|mark| mark.at_us <= at_us).find_map(|mark| mark.deed.as_deref())
    }
}

impl State {
    /// The moment that is looked at, or is about to be.
    pub fn at_us(&self) -> u64 {
        self.line.wanted_us.or(self.line.asked_us).unwrap_or(self.picture.now_us)
    }

    /// Whether the engine is asked for a moment and has not shown it yet.
    pub fn is_going(&self) -> bool {
        self.line.asked_us.is_some()
    }

    /// The newest moment of the run.
    pub fn newest_us(&self) -> u64 {
        self.line.visit.map_or(self.picture.now_us, |visit| visit.now_us)
    }

    /// Where the line begins: at the learner's first picture.
    pub fn first_us(&self) -> u64 {
        let first = self.line.marks.first().map_or(u64::MAX, |mark| mark.at_us);
        first.min(self.begun_us()).min(self.at_us())
    }

    pub(super) fn go_through_time(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Share(says, with_lesson) => self.share(says, with_lesson),
            Action::Replay => self.replay(),
            Action::Home => self.go_home(),
            Action::Travel(way) => self.travel(way),
            Action::Differ(differ) => self.differ(differ),
            Action::Guess(guessing) => self.guess(guessing),
            _ => Vec::new(),
        }
    }

    /// What the engine says of the past, of other runs and of links.
    pub(super) fn hear_of_time(&mut self, message: HistoryUpdate) -> Vec<Effect> {
        match message {
            HistoryUpdate::Visiting { terminals, at_us, visit } => return self.visiting(terminals, at_us, visit),
            HistoryUpdate::Resumed { terminals, began_us, last_input_us } => {
                self.terminals.restore(terminals);
                self.moments_resume(began_us, last_input_us);
            }
            HistoryUpdate::BackNow => return self.back_now(),
            HistoryUpdate::Begun => return self.begin_run(),
            HistoryUpdate::GoesOnWith { terminals } => return self.go_on_with(terminals),
            HistoryUpdate::Linked { says, lesson } => return self.linked(says, lesson),
            HistoryUpdate::Line { anew, moments } => self.hear_line(anew, moments),
            HistoryUpdate::OtherRuns(runs) => return self.hear_runs(runs),
            HistoryUpdate::Compared(both) => self.compared(both),
            HistoryUpdate::Question(question) => self.hear_question(question),
            HistoryUpdate::Beside(view) => self.see_beside(*view),
            HistoryUpdate::Link(link) => self.sharing.make_mut().link = Some(link),
        }
        Vec::new()
    }

    /// A person goes along the line.
    pub(super) fn travel(&mut self, way: Way) -> Vec<Effect> {
        let at_us = self.at_us();
        let to_us = match way {
            Way::To(to_us) => to_us,
            Way::Event { next: true } => self.line.next(at_us).map_or(u64::MAX, |mark| mark.at_us),
            Way::Event { next: false } => {
                let before = self.line.marks.partition_point(|mark| mark.at_us < at_us);
                last(&self.line.marks[..before], u64::MAX).map_or(self.first_us(), |mark| mark.at_us)
            }
            Way::Now => u64::MAX,
            Way::Undo if self.line.deed(at_us).is_none() => return Vec::new(),
            Way::Undo => {
                self.line.asked_us = Some(at_us);
                return vec![engine(HistoryRequest::Undo)];
            }
            Way::Run(run) => {
                self.line.asked_us = Some(at_us);
                return vec![engine(HistoryRequest::GoOnWith { run })];
            }
            Way::Left => {
                let left = self.line.others.iter().map(|run| run.id).max();
                return left.map(|run| self.travel(Way::Run(run))).unwrap_or_default();
            }
            Way::Drop(run) => return vec![engine(HistoryRequest::Drop { run })],
        };
        if self.line.asked_us.is_some() {
            self.line.wanted_us = Some(to_us.min(self.newest_us()));
            return Vec::new();
        }
        self.ask_for(to_us)
    }

    fn ask_for(&mut self, to_us: u64) -> Vec<Effect> {
        let newest_us = self.newest_us();
        if to_us >= newest_us && self.line.visit.is_none() {
            return Vec::new();
        }
        self.line.asked_us = Some(to_us.min(newest_us));
        vec![engine(if to_us >= newest_us {
            Request::History(HistoryRequest::Now)
        } else {
            Request::History(HistoryRequest::Visit { at_us: to_us })
        })]
    }

    /// The lab is shown as it was at another moment.
    pub(super) fn visiting(&mut self, terminals: u32, at_us: u64, visit: Visit) -> Vec<Effect> {
        let now = self.terminals.turn_back(terminals);
        self.line.left.get_or_insert(now);
        self.line.visit = Some(visit);
        self.picture.turn_to(at_us);
        self.trail.enter_history(&self.progress);
        self.requested_step = None;
        if visit.undone {
            self.lay_back(at_us, true);
        }
        self.arrive()
    }

    /// The lab is as it was left when somebody began to look at its past.
    pub(super) fn back_now(&mut self) -> Vec<Effect> {
        if let (Some(left), Some(visit)) = (self.line.left.take(), self.line.visit.take()) {
            self.terminals = left;
            if visit.undone {
                self.lay_back(self.picture.now_us, false);
            }
            self.picture.turn_to(visit.now_us);
        }
        self.trail.past = None;
        self.arrive()
    }

    /// Another run goes on.
    pub(super) fn go_on_with(&mut self, terminals: u32) -> Vec<Effect> {
        drop(self.terminals.turn_back(terminals));
        self.terminals.look_back(false);
        (self.line.left, self.line.visit) = (None, None);
        self.clear_run_state();
        self.trail.past = None;
        self.events = Shared::default();
        let mut effects = self.answers();
        effects.extend(self.arrive());
        effects
    }

    /// The run is back at the start of the open step, in a new branch.
    pub(super) fn step_restarted(&mut self, terminals: u32) -> Vec<Effect> {
        self.clear_run_state();
        // The restart also ends a look at the history.
        (self.line.left, self.line.visit) = (None, None);
        self.trail.past = None;
        let mut effects = self.back(terminals);
        effects.extend(self.answers());
        effects
    }

    /// The engine has answered: it is asked for the moment that was wanted since.
    fn arrive(&mut self) -> Vec<Effect> {
        self.editing.clear();
        self.asked = None;
        let asked_us = self.line.asked_us.take();
        let mut effects = self.watch_ends();
        let wanted_us = self.line.wanted_us.take().filter(|wanted_us| asked_us != Some(*wanted_us));
        effects.extend(wanted_us.into_iter().flat_map(|to_us| self.ask_for(to_us)));
        effects
    }

    /// A line that was taken back stands at its prompt again, or no longer.
    fn lay_back(&mut self, at_us: u64, stands: bool) {
        let undone = self.line.moments.iter().find_map(|moment| match &moment.what {
            Told::Did { input: LabInput::Type { terminal, text }, .. } if moment.at_us >= at_us => {
                Some((*terminal, text.clone()))
            }
            _ => None,
        });
        let Some((terminal, text)) = undone else { return };
        let (before, after) = if stands { (String::new(), text) } else { (text, String::new()) };
        self.terminals.offer(Offers { terminal, before, from: 0, words: vec![after] });
    }

    /// Something is done in the past: there a run of its own begins.
    pub(super) fn begin_run(&mut self) -> Vec<Effect> {
        if self.line.visit.take().is_none() {
            return Vec::new();
        }
        let now_us = self.picture.now_us;
        self.clear_run_state();
        self.line.left = None;
        self.terminals.look_back(false);
        self.events.make_mut().retain(|event| event.at_us <= now_us);
        self.line.moments.retain(|moment| moment.at_us <= now_us);
        self.line.untold = None;
        self.trail.branch(&mut self.progress);
        self.moments_begin_at(now_us);
        self.go_on();
        if self.trail.theirs.is_none() {
            self.announce_fork(Notice::SecondRun);
        }
        let mut effects = self.answers();
        effects.extend(self.request_step());
        effects
    }

    /// What comes next is not the learner's: it gets a run of its own, and theirs is left as it is. In the past that happens by itself.
    pub(super) fn part(&mut self) -> Option<Effect> {
        if self.line.visit.is_some() || self.engine != Engine::Running {
            return None;
        }
        self.announce_fork(Notice::Shown);
        Some(engine(HistoryRequest::Part))
    }

    /// The other runs that there are.
    pub(super) fn hear_runs(&mut self, runs: Vec<OtherRun>) -> Vec<Effect> {
        let made = self.made(&runs);
        self.line.others = Shared::new(runs);
        made
    }

    /// New moments of the run.
    pub(super) fn hear_line(&mut self, anew: bool, moments: Vec<Moment>) {
        if anew {
            self.line.moments.clear();
        }
        for moment in moments {
            let place = self.line.moments.partition_point(|other| other.at_us <= moment.at_us);
            self.line.moments.insert(place, moment);
        }
        self.line.untold = None;
    }

    /// Draws the line anew if it has something new, or tells more or less of it.
    pub(super) fn renew_marks(&mut self) {
        let untold = self.untold();
        if self.line.untold != Some(untold) {
            let is_told = |moment: &Moment| {
                let is_done = match &moment.what {
                    // What the learner did themselves is no secret.
                    Told::Did { .. } => return true,
                    Told::Happened(event) => matches!(event.what, Happened::Fault(_)),
                    _ => false,
                };
                untold.tells(moment.at_us, is_done)
            };
            self.line.marks = Shared::new(marks(&self.line.moments, &is_told));
            self.line.untold = Some(untold);
        }
    }
}

#[cfg(test)]
#[path = "line_tests.rs"]
mod tests;
