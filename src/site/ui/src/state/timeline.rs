//! Timeline state and navigation.
//!
//! Only one seek request is in flight at a time; of those made meanwhile, only the last is sent. An input while the
//! history is shown starts a new run.

use super::{
    Effect, State, action::Action, apply::engine, notices::PageNotice as Notice, terminal::Terminals,
    watch::HiddenEvents,
};
use crate::{
    model::timeline::{Mark, last},
    protocol::{HistoryRequest, HistoryUpdate, WorkerRequest},
    shared::Shared,
    text::timeline::marks,
};
use ottla_view::{Branch, Completions, EventKind, LabInput, RewindPosition, TimelineEntry, TimelineEvent};

/// A timeline navigation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimelineAction {
    /// Seeks to a time, in microseconds.
    To(u64),
    /// Seeks to the previous or next event.
    Event {
        /// Whether to go forwards.
        next: bool,
    },
    /// Returns to the present.
    Now,
    /// Seeks to just before the last input.
    Undo,
    /// Switches to the run with this id.
    Run(u32),
    /// Switches to the most recently created other run.
    Left,
    /// Deletes the run with this id.
    Drop(u32),
}

/// The run's timeline.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    moments: Vec<TimelineEntry>,
    /// The markers drawn for its entries.
    pub marks: Shared<Vec<Mark>>,
    /// The other runs of the lab.
    pub others: Shared<Vec<Branch>>,
    /// Set while the history is shown.
    pub visit: Option<RewindPosition>,
    /// The terminals as they were before rewinding.
    left: Option<Terminals>,
    /// The time of the seek request in flight.
    asked_us: Option<u64>,
    /// The latest time requested while another seek was in flight.
    wanted_us: Option<u64>,
    /// The filter with which the markers were built; `None` if they need rebuilding.
    hidden: Option<HiddenEvents>,
}

impl Timeline {
    /// The next marker after the displayed time.
    pub fn next(&self, at_us: u64) -> Option<&Mark> {
        let is_undone = self.visit.is_some_and(|visit| visit.undone);
        self.marks
            .iter()
            .find(|mark| mark.at_us > at_us || (is_undone && mark.at_us == at_us && mark.user_input.is_some()))
    }

    /// The user inputs and their times.
    pub fn user_inputs(&self) -> impl DoubleEndedIterator<Item = (u64, &LabInput)> {
        self.moments.iter().filter_map(|moment| match &moment.what {
            TimelineEvent::Did { input, .. } => Some((moment.at_us, input)),
            _ => None,
        })
    }

    /// The description of the last input that can be undone.
    pub fn last_undoable(&self, at_us: u64) -> Option<&str> {
        self.marks.iter().rev().filter(|mark| mark.at_us <= at_us).find_map(|mark| mark.user_input.as_deref())
    }
}

impl State {
    /// The displayed time, or the target of a pending seek.
    pub fn at_us(&self) -> u64 {
        self.line.wanted_us.or(self.line.asked_us).unwrap_or(self.picture.now_us)
    }

    /// Whether a seek is in flight.
    pub fn is_going(&self) -> bool {
        self.line.asked_us.is_some()
    }

    /// The run's present time.
    pub fn newest_us(&self) -> u64 {
        self.line.visit.map_or(self.picture.now_us, |visit| visit.now_us)
    }

    /// The start of the timeline, which is the learner's first view.
    pub fn first_us(&self) -> u64 {
        let first = self.line.marks.first().map_or(u64::MAX, |mark| mark.at_us);
        first.min(self.begun_us()).min(self.at_us())
    }

    pub(super) fn handle_history_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Share(says, with_lesson) => self.share(says, with_lesson),
            Action::Replay => self.replay(),
            Action::Home => self.go_home(),
            // Going back would erase the harm that the learner has done.
            Action::Travel(_) if self.is_on_call() && self.test_run().is_none() && !self.is_theirs() => Vec::new(),
            Action::Travel(way) => self.travel(way),
            Action::Differ(differ) => self.differ(differ),
            Action::Guess(guessing) => self.guess(guessing),
            _ => Vec::new(),
        }
    }

    /// Handles engine messages about history, other runs and links.
    pub(super) fn handle_history_update(&mut self, message: HistoryUpdate) -> Vec<Effect> {
        match message {
            HistoryUpdate::Visiting { terminals, at_us, visit } => return self.visiting(terminals, at_us, visit),
            HistoryUpdate::Resumed { terminals, began_us, last_input_us } => {
                self.terminals.restore(terminals);
                self.moments_resume(began_us, last_input_us);
            }
            HistoryUpdate::BackNow => return self.return_to_present(),
            HistoryUpdate::Begun => return self.begin_run(),
            HistoryUpdate::GoesOnWith { terminals } => return self.switch_run(terminals),
            HistoryUpdate::Linked { says, lesson } => return self.linked(says, lesson),
            HistoryUpdate::Line { anew, moments } => self.add_timeline_entries(anew, moments),
            HistoryUpdate::OtherRuns(runs) => return self.handle_other_runs(runs),
            HistoryUpdate::Compared(both) => self.compared(both),
            HistoryUpdate::Question(question) => self.handle_question(question),
            HistoryUpdate::Beside(view) => self.set_compared_view((*view).into()),
            HistoryUpdate::Link(link) => self.sharing.make_mut().link = Some(link),
        }
        Vec::new()
    }

    /// Navigates the timeline.
    pub(super) fn travel(&mut self, way: TimelineAction) -> Vec<Effect> {
        let at_us = self.at_us();
        let to_us = match way {
            TimelineAction::To(to_us) => to_us,
            TimelineAction::Event { next: true } => self.line.next(at_us).map_or(u64::MAX, |mark| mark.at_us),
            TimelineAction::Event { next: false } => {
                let before = self.line.marks.partition_point(|mark| mark.at_us < at_us);
                last(&self.line.marks[..before], u64::MAX).map_or(self.first_us(), |mark| mark.at_us)
            }
            TimelineAction::Now => u64::MAX,
            TimelineAction::Undo if self.line.last_undoable(at_us).is_none() => return Vec::new(),
            TimelineAction::Undo => {
                self.line.asked_us = Some(at_us);
                return vec![engine(HistoryRequest::Undo)];
            }
            TimelineAction::Run(run) => {
                self.line.asked_us = Some(at_us);
                return vec![engine(HistoryRequest::GoOnWith { run })];
            }
            TimelineAction::Left => {
                let left = self.line.others.iter().map(|run| run.id).max();
                return left.map(|run| self.travel(TimelineAction::Run(run))).unwrap_or_default();
            }
            TimelineAction::Drop(run) => return vec![engine(HistoryRequest::Drop { run })],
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
            WorkerRequest::History(HistoryRequest::Now)
        } else {
            WorkerRequest::History(HistoryRequest::Visit { at_us: to_us })
        })]
    }

    /// Handles the engine rewinding to another time.
    pub(super) fn visiting(&mut self, terminals: u32, at_us: u64, visit: RewindPosition) -> Vec<Effect> {
        let now = self.terminals.turn_back(terminals);
        self.line.left.get_or_insert(now);
        self.line.visit = Some(visit);
        self.picture.turn_to(at_us);
        self.trail.enter_history(&self.progress);
        self.requested_step = None;
        if visit.undone {
            self.restore_undone_line(at_us, true);
        }
        self.arrive()
    }

    /// Handles the engine returning to the present.
    pub(super) fn return_to_present(&mut self) -> Vec<Effect> {
        if let (Some(left), Some(visit)) = (self.line.left.take(), self.line.visit.take()) {
            self.terminals = left;
            if visit.undone {
                self.restore_undone_line(self.picture.now_us, false);
            }
            self.picture.turn_to(visit.now_us);
        }
        self.trail.past = None;
        self.arrive()
    }

    /// Handles the engine switching to another run.
    pub(super) fn switch_run(&mut self, terminals: u32) -> Vec<Effect> {
        drop(self.terminals.turn_back(terminals));
        self.terminals.look_back(false);
        (self.line.left, self.line.visit) = (None, None);
        self.clear_run_state();
        self.trail.past = None;
        self.events = Shared::default();
        self.restore_own_run();
        let mut effects = self.answers();
        effects.extend(self.arrive());
        effects
    }

    /// The run is back at the start of the open step, in a new branch.
    pub(super) fn step_restarted(&mut self, terminals: u32) -> Vec<Effect> {
        self.clear_run_state();
        // The restart also leaves the history.
        (self.line.left, self.line.visit) = (None, None);
        self.trail.past = None;
        let mut effects = self.back(terminals);
        effects.extend(self.answers());
        effects
    }

    /// Completes a seek, and sends the next one if another was requested meanwhile.
    fn arrive(&mut self) -> Vec<Effect> {
        self.asked = None;
        let asked_us = self.line.asked_us.take();
        let mut effects = self.watch_ends();
        let wanted_us = self.line.wanted_us.take().filter(|wanted_us| asked_us != Some(*wanted_us));
        effects.extend(wanted_us.into_iter().flat_map(|to_us| self.ask_for(to_us)));
        effects
    }

    /// Puts an undone line back at its prompt, or removes it from there.
    fn restore_undone_line(&mut self, at_us: u64, stands: bool) {
        let undone = self.line.moments.iter().find_map(|moment| match &moment.what {
            TimelineEvent::Did { input: LabInput::Type { terminal, text }, .. } if moment.at_us >= at_us => {
                Some((*terminal, text.clone()))
            }
            _ => None,
        });
        let Some((terminal, text)) = undone else { return };
        let (before, after) = if stands { (String::new(), text) } else { (text, String::new()) };
        self.terminals.offer(Completions { terminal, before, from: 0, words: vec![after] });
    }

    /// Starts a new run at the displayed time, after an input in the history.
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
        self.line.hidden = None;
        self.trail.branch(&mut self.progress, self.lesson.as_deref());
        self.rebase_event_times(now_us);
        self.dismiss_shared_message();
        if self.trail.theirs.is_none() {
            self.announce_fork(Notice::SecondRun);
        }
        let mut effects = self.answers();
        effects.extend(self.request_step());
        effects
    }

    /// Stores the list of other runs.
    pub(super) fn handle_other_runs(&mut self, runs: Vec<Branch>) -> Vec<Effect> {
        let made = self.made(&runs);
        self.line.others = Shared::new(runs);
        made
    }

    /// Inserts new timeline entries.
    pub(super) fn add_timeline_entries(&mut self, replace: bool, moments: Vec<TimelineEntry>) {
        self.starts.record_history(&moments);
        if replace {
            self.line.moments.clear();
        }
        for moment in moments {
            let place = self.line.moments.partition_point(|other| other.at_us <= moment.at_us);
            self.line.moments.insert(place, moment);
        }
        self.line.hidden = None;
    }

    /// Rebuilds the markers if the entries or the set of hidden events have changed.
    pub(super) fn renew_marks(&mut self) {
        let hidden = self.hidden_events();
        if self.line.hidden != Some(hidden) {
            let is_visible = |moment: &TimelineEntry| {
                let is_done = match &moment.what {
                    // The learner's own inputs are never hidden.
                    TimelineEvent::Did { .. } => return true,
                    TimelineEvent::Complained { .. } if hidden.is_concealed => return true,
                    TimelineEvent::Happened(event) => matches!(event.what, EventKind::Fault(_)),
                    _ => false,
                };
                hidden.shows_event(moment.at_us, is_done)
            };
            self.line.marks = Shared::new(marks(&self.line.moments, &is_visible));
            self.line.hidden = Some(hidden);
        }
    }
}

#[cfg(test)]
#[path = "timeline_tests.rs"]
mod tests;
