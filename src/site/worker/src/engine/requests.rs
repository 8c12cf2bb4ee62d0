//! Dispatches the window's requests, with one handler per group.

use super::{Engine, FORCE_UPDATE_US, MAX_WATCHED_PARTITIONS, history::is_user_input};
use ottla_view::{
    Explanation, LabInput, Symptom,
    messages::{
        AttemptRequest, ClockRequest, HistoryRequest, IncidentRequest, InputRequest, InspectRequest, InspectUpdate,
        LessonRequest, TerminalUpdate, WhyRequest, WhyUpdate, WorkerRequest, WorkerUpdate,
    },
};

impl Engine {
    /// Handles a message from the page. The host handles the messages that open another lab, access storage or trigger
    /// a panic.
    pub(crate) fn respond(&mut self, message: &WorkerRequest) -> Vec<WorkerUpdate> {
        if let Some(updates) = self.handle_in_test_run(message) {
            return updates;
        }
        if self.is_forbidden(message) {
            return Vec::new();
        }
        self.idle.watch(message);
        self.watch_check(message);
        if reads_files(message) {
            self.write_drafts();
        } else {
            self.sync_workspace();
        }
        let mut updates = self.interrupt_moments(message);
        updates.extend(self.dispatch(message));
        updates
    }

    fn dispatch(&mut self, message: &WorkerRequest) -> Vec<WorkerUpdate> {
        match message {
            WorkerRequest::Moment(request) => self.handle_moments(request),
            WorkerRequest::Input(request) => self.handle_input(request),
            WorkerRequest::Clock(request) => self.handle_clock(request),
            WorkerRequest::Lesson(_) if self.is_outdated() => Vec::new(),
            WorkerRequest::Lesson(request) => self.handle_lesson(request),
            WorkerRequest::Attempt(AttemptRequest::UndoAttempts) => self.undo_attempts(),
            WorkerRequest::Attempt(AttemptRequest::UseLessonCluster) => self.use_lesson_cluster(None),
            WorkerRequest::Attempt(AttemptRequest::OpenPuzzle) => self.open_puzzle(),
            WorkerRequest::History(request) => self.handle_history(request),
            WorkerRequest::Inspect(request) => self.handle_inspect(request),
            WorkerRequest::Why(WhyRequest::CheckCauses(symptoms)) => {
                let known = symptoms.iter().map(|symptom| (symptom.clone(), self.why(symptom).is_some()));
                vec![WhyUpdate::CausesKnown(known.collect()).into()]
            }
            WorkerRequest::Files(request) => vec![self.handle_files(request).into()],
            WorkerRequest::Code(request) => self.handle_code(request),
            WorkerRequest::Editor(request) => self.handle_editor(request),
            WorkerRequest::Challenge(request) => self.handle_challenge(request),
            WorkerRequest::Incident(IncidentRequest::ResolveIncident) => self.resolve_incident(),
            _ => Vec::new(),
        }
    }

    fn handle_input(&mut self, request: &InputRequest) -> Vec<WorkerUpdate> {
        match request {
            InputRequest::Apply(input) => self.input(input),
            InputRequest::Complete { terminal, before } => {
                vec![TerminalUpdate::Offers(self.lab.completions(*terminal, before, &self.last_view)).into()]
            }
        }
    }

    fn handle_clock(&mut self, request: &ClockRequest) -> Vec<WorkerUpdate> {
        match request {
            ClockRequest::Play => {
                self.auto_pause.resume(&self.lab);
                self.set_clock(true, self.clock.speed())
            }
            ClockRequest::Pause => self.set_clock(false, self.clock.speed()),
            ClockRequest::Speed(speed) => self.set_clock(self.clock.is_playing(), *speed),
            ClockRequest::Step { interesting } => {
                self.step(*interesting);
                self.finish_history_playback().unwrap_or_else(|| self.collect_updates(FORCE_UPDATE_US))
            }
            ClockRequest::Advance { ms } => self.advance_by(u64::from(*ms)),
            ClockRequest::Hidden(hidden) => {
                self.clock.set_hidden(*hidden);
                if *hidden { Vec::new() } else { self.collect_updates(FORCE_UPDATE_US) }
            }
        }
    }

    fn handle_lesson(&mut self, request: &LessonRequest) -> Vec<WorkerUpdate> {
        match request {
            LessonRequest::Predict { question, .. } => {
                self.auto_pause.record_answer(*question);
                self.collect_updates(0)
            }
            LessonRequest::Begin { step } => self.begin_step(*step),
            LessonRequest::TryAgain => self.restart_step(None),
            LessonRequest::GoBackTo { step } => self.restart_step(Some(*step)),
            LessonRequest::ImportProgress { step, tasks } => self.import_progress(*step, tasks),
            LessonRequest::Hint { goal } => {
                if let Some(session) = &mut self.session {
                    session.hint(goal);
                }
                self.goals()
            }
        }
    }

    fn handle_inspect(&mut self, request: &InspectRequest) -> Vec<WorkerUpdate> {
        match request {
            InspectRequest::Look(partitions) => {
                self.watched_partitions = partitions.iter().take(MAX_WATCHED_PARTITIONS).cloned().collect();
                self.collect_updates(FORCE_UPDATE_US)
            }
            &InspectRequest::Xray { line } => {
                vec![InspectUpdate::Xray { line, view: self.lab.xray(line).map(Box::new) }.into()]
            }
            InspectRequest::XrayExchange { line, number } => self
                .lab
                .xray_exchange(*line, *number)
                .map(Box::new)
                .map(InspectUpdate::XrayExchange)
                .map(WorkerUpdate::from)
                .into_iter()
                .collect(),
            InspectRequest::Why(symptom) => vec![InspectUpdate::Why(self.why(symptom).map(Box::new)).into()],
            &InspectRequest::Script { terminal } => {
                vec![InspectUpdate::Script { terminal, text: self.lab.script(terminal) }.into()]
            }
            InspectRequest::Console { id, query } => {
                self.lab.note_console_view(query);
                vec![InspectUpdate::Console { id: *id, response: Some(self.lab.console_query(query)) }.into()]
            }
            InspectRequest::DownloadJournal => vec![InspectUpdate::Journal(self.newest().journal().to_text()).into()],
            InspectRequest::DownloadSharedRun => {
                vec![InspectUpdate::Journal(self.shared_lab().journal().to_text()).into()]
            }
            InspectRequest::ListJournalContents(_) => Vec::new(),
            InspectRequest::ListRunContents => vec![InspectUpdate::RunContents(self.newest().contents(None)).into()],
        }
    }

    /// The causes of a problem, unless the lesson conceals them.
    fn why(&self, symptom: &Symptom) -> Option<Explanation> {
        if self.newest().is_concealed() { None } else { self.lab.why(symptom) }
    }

    /// Prepares for a user's input: branches if the history is shown, and stops any playback. Before a typed line, it
    /// writes the editor's unsaved text to the disk.
    pub(super) fn prepare_input(&mut self, input: &LabInput) -> Vec<WorkerUpdate> {
        self.sync_workspace();
        let updates = self.branch_if_rewound();
        self.playback.stop();
        self.reveal_without_lesson();
        if matches!(input, LabInput::Type { .. }) {
            self.write_drafts();
        }
        updates
    }

    /// Applies a user's input to the lab.
    pub(super) fn input(&mut self, input: &LabInput) -> Vec<WorkerUpdate> {
        let mut updates = self.prepare_input(input);
        if *input == LabInput::OpenTerminal {
            self.terminals += 1;
        }
        if let (Some(rehearser), Some(session)) = (&mut self.rehearser, &self.session) {
            rehearser.record_input(&self.lab, session, input);
        }
        self.edits += u64::from(is_user_input(input));
        self.expect_moments(input);
        self.auto_pause.record_input(input, self.lab.now());
        self.history.record_input(&self.lab, input);
        self.lab.apply(input);
        updates.extend(self.upload_outcome(input).map(WorkerUpdate::from));
        if let (Some(until), startup_delay_us @ 1..) =
            (self.clock.target(self.lab.now(), 0), std::mem::take(&mut self.startup_delay_us))
        {
            self.advance_to(until + startup_delay_us);
        }
        updates.extend(self.collect_updates(FORCE_UPDATE_US));
        updates
    }
}

/// Whether a request shows the lab's files or exports them.
fn reads_files(request: &WorkerRequest) -> bool {
    matches!(
        request,
        WorkerRequest::Files(_)
            | WorkerRequest::Input(InputRequest::Complete { .. })
            | WorkerRequest::History(HistoryRequest::Share { .. })
            | WorkerRequest::Inspect(InspectRequest::DownloadJournal | InspectRequest::ListRunContents)
    )
}
