//! The history of a lab and its other branches. Viewing the history never changes the open run, and an input in the
//! past starts a new branch.
//!
//! A point between two checkpoints is reconstructed by replay, since the seed and the inputs determine the run.

mod branches;
mod checkpoints;
mod divergence;
mod player;
mod prediction;
mod saved_branches;
mod step_starts;
mod timeline;
mod what_if;

pub use self::saved_branches::left_key;
use self::{branches::Branches, checkpoints::Checkpoints, timeline::Timeline, what_if::WhatIf};
pub(super) use self::{
    player::{Player, RunReplay},
    step_starts::LessonProgress,
    timeline::is_user_input,
};
use super::{AT_ONCE, Engine, snapshot::Snapshot};
use ottla_lab::{Lab, protocol::LabInput};
use ottla_lesson::Session;
use ottla_view::{
    EventLine, LabView, RewindPosition, TerminalChunk,
    messages::{HistoryRequest, HistoryUpdate, Notice, SessionUpdate, WorkerUpdate},
};
use ottla_world::{JournalEntry, Time};

/// The history and branches of a lab.
#[derive(Debug, Default)]
pub(super) struct History {
    /// The checkpoints of the open run.
    checkpoints: Checkpoints,
    line: Timeline,
    /// The newest state of the open run, while an earlier one is shown.
    away: Option<Rewound>,
    others: Branches,
    what_if: Option<WhatIf>,
}

/// The state that is set aside while the history is shown.
#[derive(Debug)]
struct Rewound {
    newest: Box<Snapshot>,
    /// Whether the clock was playing.
    is_playing: bool,
    undone: bool,
}

impl History {
    /// Whether the history is shown.
    pub(super) fn is_away(&self) -> bool {
        self.away.is_some()
    }

    /// The newest moment, if it is not the one that is shown.
    pub(super) fn newest(&mut self) -> Option<&mut Snapshot> {
        self.away.as_mut().map(|away| &mut *away.newest)
    }

    /// The time of the newest state, while the history is shown.
    pub(super) fn until(&self) -> Option<Time> {
        self.away.as_ref().map(|away| away.newest.lab.now())
    }

    /// Whether another run is shown beside this one.
    pub(super) fn is_compared(&self) -> bool {
        self.what_if.is_some()
    }

    /// Advances the compared run to `until`.
    pub(super) fn advance_what_if(&mut self, until: Time) {
        if let Some(what_if) = &mut self.what_if {
            what_if.shown.pass(until);
        }
    }

    /// Reports that the worker's memory has grown to `bytes`.
    pub(super) fn grew(&mut self, bytes: usize) {
        self.checkpoints.grew(bytes);
    }

    /// Records an input that is about to be applied.
    pub(super) fn does(&mut self, lab: &Lab, input: &LabInput) {
        self.line.does(lab, input);
    }

    /// Records event log lines on the timeline.
    pub(super) fn happened(&mut self, events: &[EventLine]) {
        self.line.happened(events);
    }

    /// Records terminal output on the timeline, unless it is a replay of the history.
    pub(super) fn printed(&mut self, now: Time, chunks: &[TerminalChunk]) {
        if !self.is_away() {
            self.line.printed(now, chunks);
        }
    }

    /// Records a view's lost records on the timeline, unless the history is shown.
    pub(super) fn booked(&mut self, view: &LabView) {
        if !self.is_away() {
            self.line.booked(view.now_us, &view.ledger);
        }
    }

    /// Takes the timeline update for the page, if there is one.
    pub(super) fn news(&mut self) -> Option<WorkerUpdate> {
        self.line.news()
    }
}

impl Engine {
    /// Handles the page's messages about history, branches, predictions and sharing.
    pub(super) fn handle_history(&mut self, message: &HistoryRequest) -> Vec<WorkerUpdate> {
        match message {
            HistoryRequest::Visit { at_us } => self.visit(*at_us),
            HistoryRequest::Now if self.times.is_compared() => self.visit(u64::MAX),
            HistoryRequest::Now => self.return_to_present(),
            HistoryRequest::Undo => self.undo(),
            HistoryRequest::Part => self.part(),
            HistoryRequest::GoOnWith { run } => self.go_on_with(*run),
            HistoryRequest::Drop { run } => self.drop_run(*run),
            HistoryRequest::Differently(change) => self.differently(change),
            HistoryRequest::Compare { run } => self.compare(*run),
            HistoryRequest::Guess => vec![self.guess()],
            HistoryRequest::Share { says, with_lesson } => vec![self.share(says, *with_lesson)],
        }
    }

    /// Starts the history at the current state, so that earlier events do not appear. A replayed run already has its
    /// history.
    pub(super) fn start_history(&mut self) {
        if self.times.checkpoints.begin().is_some() {
            return;
        }
        self.times.line = Timeline::new(self.lab.now());
        self.times.checkpoints.add(self.snapshot());
    }

    /// Adopts the final state and the history of a replay.
    pub(super) fn was_played(&mut self, player: Player) {
        let Player { moment, checkpoints, line, .. } = player;
        drop(self.show(moment));
        self.times = History { checkpoints, line, ..History::default() };
    }

    /// Takes a checkpoint if one is due.
    pub(super) fn checkpoint_if_due(&mut self) {
        if !self.times.is_away() && self.times.checkpoints.is_due(&self.lab, self.clock.speed()) {
            self.times.checkpoints.add(self.snapshot());
        }
    }

    /// The newest state of the open run.
    pub(super) fn newest(&self) -> &Lab {
        self.times.away.as_ref().map_or(&self.lab, |away| &away.newest.lab)
    }

    /// Applies an input at the newest moment of the open run, without branching.
    pub(super) fn apply_at_newest(&mut self, input: &LabInput) {
        let lab = self.times.away.as_mut().map_or(&mut self.lab, |away| &mut away.newest.lab);
        self.times.line.does(lab, input);
        lab.apply(input);
    }

    /// Runs the events that are due at the newest moment of the open run, without advancing its time.
    pub(super) fn settle_newest(&mut self) {
        let lab = self.times.away.as_mut().map_or(&mut self.lab, |away| &mut away.newest.lab);
        lab.run_until(lab.now());
    }

    /// Changes the lesson's session at the moment that is shown and at the newest moment.
    pub(super) fn update_sessions(&mut self, update: impl FnMut(&mut Session)) {
        let newest = self.times.newest().and_then(|newest| newest.session.as_mut());
        self.session.iter_mut().chain(newest).for_each(update);
    }

    /// The lesson progress at the newest moment of the open run.
    pub(super) fn newest_progress(&self) -> LessonProgress {
        let session = self.times.away.as_ref().map_or(&self.session, |away| &away.newest.session);
        LessonProgress::capture(session.as_ref(), &self.times.checkpoints)
    }

    /// Whether time runs at the newest moment of the open run.
    pub(super) fn is_newest_playing(&self) -> bool {
        self.times.away.as_ref().map_or(self.clock.is_playing(), |away| away.is_playing)
    }

    /// Shows the lab as it was at `at_us`.
    pub(super) fn visit(&mut self, at_us: u64) -> Vec<WorkerUpdate> {
        let Some(begin) = self.times.checkpoints.begin() else { return Vec::new() };
        let at = Time::from_micros(at_us).max(begin);
        let newest = self.newest();
        if at >= newest.now() && self.times.what_if.is_none() {
            return self.return_to_present();
        }
        let at = at.min(newest.now());
        let inputs = newest.entries().partition_point(|entry| entry.at <= at);
        let moment = self.moment(at, inputs);
        moment.map(|moment| self.look_at(moment, false)).unwrap_or_default()
    }

    /// Rewinds to just before the last user action that precedes the moment shown.
    pub(super) fn undo(&mut self) -> Vec<WorkerUpdate> {
        let entries = self.lab.entries();
        let Some(mut inputs) = entries.iter().rposition(|entry| is_user_input(&entry.input)) else { return Vec::new() };
        // A command of several lines is one action.
        if let LabInput::Type { terminal, .. } = entries[inputs].input {
            let is_line =
                |at: &usize| matches!(entries[*at].input, LabInput::Type { terminal: own, .. } if own == terminal);
            inputs = (0..=inputs).rev().filter(is_line).nth(self.lab.continued_lines(terminal)).unwrap_or(inputs);
        }
        let moment = self.moment(entries[inputs].at, inputs);
        moment.map(|moment| self.look_at(moment, true)).unwrap_or_default()
    }

    /// Whether the history reaches back to `at`. It does not reach beyond a recovery from disks.
    pub(super) fn has_history_at(&self, at: Time) -> bool {
        self.times.checkpoints.begin().is_some_and(|begin| begin <= at)
    }

    /// Continues from an earlier moment in a new branch. Returns false if that moment cannot be reconstructed.
    pub(super) fn branch_at(&mut self, at: Time, inputs: usize) -> bool {
        let Some(moment) = self.moment(at, inputs) else { return false };
        let left = self.show(moment);
        // The moment comes with the inputs that followed it.
        self.playback.leave();
        if let (Some(session), Some(newest)) = (&mut self.session, &left.session) {
            session.rewind(newest, &self.lab);
        }
        self.leave_run(left);
        true
    }

    /// The lab of the open run at time `at`, with at least `inputs` inputs applied.
    pub(super) fn lab_at(&mut self, at: Time, inputs: usize) -> Option<Lab> {
        let later = self.newest().entries().iter().skip(inputs);
        let inputs = inputs + later.take_while(|entry| entry.input == LabInput::OpenTerminal && entry.at == at).count();
        self.moment(at, inputs).map(|moment| moment.lab)
    }

    /// Reconstructs the open run at time `at` with `inputs` inputs applied.
    fn moment(&mut self, at: Time, inputs: usize) -> Option<Snapshot> {
        let History { checkpoints, away, .. } = &mut self.times;
        checkpoints.moment(away.as_ref().map_or(&self.lab, |away| &away.newest.lab), at, inputs)
    }

    fn look_at(&mut self, moment: Snapshot, undone: bool) -> Vec<WorkerUpdate> {
        self.follow_what_if(moment.lab.now());
        let shown = self.show(moment);
        match &mut self.times.away {
            Some(away) => away.undone = undone,
            None => {
                let is_playing = self.clock.is_playing();
                self.times.away = Some(Rewound { newest: Box::new(shown), is_playing, undone });
            }
        }
        self.clock.set(false, self.clock.speed());
        let now_us = self.newest().now().as_micros();
        let (terminals, at_us) = (self.terminals, self.lab.now().as_micros());
        let mut all =
            vec![HistoryUpdate::Visiting { terminals, at_us, visit: RewindPosition { now_us, undone } }.into()];
        all.extend(self.screen.messages());
        all.push(self.clock_message());
        all.extend(self.news(AT_ONCE));
        all
    }

    /// Returns to the newest state of the open run.
    pub(super) fn return_to_present(&mut self) -> Vec<WorkerUpdate> {
        let Some(away) = self.times.away.take() else { return Vec::new() };
        drop(self.show(*away.newest));
        self.clock.set(away.is_playing, self.clock.speed());
        let mut all = vec![HistoryUpdate::BackNow.into(), self.clock_message()];
        all.extend(self.news(AT_ONCE));
        all
    }

    /// Starts a new branch if an input is about to be applied in the past.
    pub(super) fn begin_run(&mut self) -> Vec<WorkerUpdate> {
        let Some(away) = self.times.away.take() else { return Vec::new() };
        self.playback.leave();
        self.clock.set(away.is_playing, self.clock.speed());
        self.leave_run(*away.newest);
        self.begun()
    }

    /// Starts a new branch at the moment that is shown.
    fn part(&mut self) -> Vec<WorkerUpdate> {
        if self.times.is_away() {
            return self.begin_run();
        }
        let left = self.snapshot();
        self.leave_run(left);
        self.begun()
    }

    fn begun(&mut self) -> Vec<WorkerUpdate> {
        let mut all: Vec<WorkerUpdate> = self
            .leave_what_if()
            .into_iter()
            .chain([WorkerUpdate::History(HistoryUpdate::Begun), self.journal_message().into()])
            .collect();
        all.extend(self.run_updates());
        all.push(self.clock_message());
        all
    }

    /// Ends the side-by-side comparison.
    pub(super) fn leave_what_if(&mut self) -> Option<WorkerUpdate> {
        self.times.what_if.take().map(|_| WorkerUpdate::History(HistoryUpdate::Compared(None)))
    }

    /// Makes the previously open run an inactive branch and continues from the lab that is shown.
    pub(super) fn leave_run(&mut self, newest: Snapshot) {
        let (checkpoints, line) = (self.times.checkpoints.clone(), self.times.line.clone());
        self.times.others.add(newest, checkpoints, line);
        self.times.checkpoints.retain_history_of(&self.lab);
        self.times.line.cut(self.lab.now(), self.lab.entries());
        self.force_full_save();
    }

    /// The messages with the whole timeline and the list of other branches.
    pub(super) fn run_updates(&mut self) -> Vec<WorkerUpdate> {
        self.times.line.resend_all();
        let line = self.times.line.news();
        line.into_iter().chain([self.other_runs()]).collect()
    }

    fn other_runs(&self) -> WorkerUpdate {
        HistoryUpdate::OtherRuns(self.times.others.rows(self.newest())).into()
    }

    /// Switches to another branch.
    pub(super) fn go_on_with(&mut self, run: u32) -> Vec<WorkerUpdate> {
        let notice = self.wake(run, Time::MAX);
        let Some(other) = self.times.others.take(run) else { return Vec::new() };
        let compared = self.leave_what_if();
        drop(self.return_to_present());
        let left = self.show(other.newest);
        let checkpoints = std::mem::replace(&mut self.times.checkpoints, other.checkpoints);
        let line = std::mem::replace(&mut self.times.line, other.line);
        self.times.others.add(left, checkpoints, line);
        self.expect_step_start();
        self.force_full_save();
        let mut all: Vec<WorkerUpdate> = compared.into_iter().collect();
        all.push(HistoryUpdate::GoesOnWith { terminals: self.terminals }.into());
        all.extend(self.screen.messages());
        all.push(self.journal_message().into());
        all.extend(self.run_updates());
        all.push(self.clock_message());
        all.extend(self.news(AT_ONCE));
        // The branch may have been saved by another version and replayed by this one.
        let other_version = self.playback.other_version.take();
        all.extend(
            other_version.map(|version| WorkerUpdate::Session(SessionUpdate::Notice(Notice::OtherVersion(version)))),
        );
        all.extend(notice);
        all
    }

    /// Deletes another branch.
    pub(super) fn drop_run(&mut self, run: u32) -> Vec<WorkerUpdate> {
        drop(self.times.others.take(run));
        vec![self.other_runs()]
    }
}

/// The number of inputs before the first user action at or after `at`.
fn inputs_before(lab: &Lab, at: Time) -> usize {
    let entries = lab.entries();
    entries.iter().position(|entry| entry.at >= at && is_user_input(&entry.input)).unwrap_or(entries.len())
}

/// The user actions among a run's inputs.
fn user_inputs(entries: &[JournalEntry<LabInput>]) -> impl Iterator<Item = &JournalEntry<LabInput>> {
    entries.iter().filter(|entry| is_user_input(&entry.input))
}

#[cfg(test)]
mod tests;
#[cfg(test)]
mod what_if_tests;
