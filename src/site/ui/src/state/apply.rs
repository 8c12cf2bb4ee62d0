//! The reducer: applies actions to [`State`]. Browser calls and requests to the engine are returned as [`Effect`]s for
//! the root component to perform.

use super::{
    Clock, Crash, Dialog, Effect, Engine, MAX_EVENTS, State,
    action::Action,
    is_shell_command,
    layout::Pane,
    notices::PageNotice,
    puzzle::PuzzleRoute,
    typing::lab,
    variant::PendingLab,
    xray::{OpenXray, Script},
};
use crate::{
    course,
    host::{WindowEvent, WindowRequest},
    model::{path, route::Route, vocabulary::Vocabulary},
    shared::Shared,
    text::pause::restart_note,
};
use ottla_view::{
    LabView,
    messages::{
        ClusterUpdate, CodeUpdate, InspectRequest, InspectUpdate, LabsRequest, LessonRequest, LessonUpdate, Notice,
        Request, SessionRequest, SessionUpdate, TerminalUpdate, Update,
    },
};

/// The id of the diagram's element.
pub(crate) const DIAGRAM_ID: &str = "stage";

impl State {
    /// Applies an action and returns the side effects to perform.
    pub(crate) fn apply(&mut self, action: Action) -> Vec<Effect> {
        if self.refuse_if_outdated(&action) {
            return Vec::new();
        }
        let mut effects: Vec<Effect> = self.leave_editor(&action).into_iter().collect();
        effects.extend(self.submit_before(&action));
        self.note_input(&action);
        self.note_moment_request(&action);
        self.mark_modified(&action);
        effects.extend(self.reduce(action));
        effects.extend(self.continue_start(&effects));
        effects.extend(self.branch_on_input(&effects));
        self.mark_report_stale(&effects);
        self.note_unsaved_line(&effects);
        self.expire_fork_notice();
        effects.extend(self.recheck_offers());
        self.update_marks();
        effects.extend(self.update_step_state());
        effects.extend(self.watch_moments());
        effects.extend(self.hold_while_selecting());
        effects.extend(self.follow_puzzle_route());
        effects
    }

    fn reduce(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Host(event) => self.host_event(event),
            Action::Update(update) => self.worker_update(*update),
            Action::Route(route) => self.navigate(&route),
            Action::Engine(message) => vec![engine(message)],
            Action::Lab(input) => vec![lab(input)],
            Action::UndoAttempts(next) => self.undo_attempts(next),
            Action::Shortcut(_) => Vec::new(),
            Action::RestartPrograms => self.restart_programs(),
            Action::Console(action) => self.console_action(action),
            Action::Challenge(action) => self.challenge_action(action),
            Action::Incident(action) => self.incident_action(action),
            Action::InStep(action) => self.step_action(action),
            Action::Line { .. }
            | Action::Paste { .. }
            | Action::EndOfInput(_)
            | Action::Interrupt(_)
            | Action::Run { .. }
            | Action::SendInput { .. }
            | Action::TypingFinished { .. }
            | Action::Withdraw { .. }
            | Action::Clear(_)
            | Action::Terminal(_)
            | Action::ShortcutMode(_)
            | Action::OpenTerminal => self.terminal_action(action),
            Action::Play(playing) => vec![engine(self.play(playing))],
            Action::Share(..) | Action::Replay | Action::LeaveSharedRun => self.handle_history_action(action),
            Action::Timeline(_) | Action::WhatIf(_) | Action::Prediction(_) => self.handle_history_action(action),
            Action::Speed(speed) => vec![engine(self.set_speed(speed))],
            Action::ShowPane(_)
            | Action::FocusPane(_)
            | Action::FocusLesson
            | Action::Maximize(_)
            | Action::Resize(..)
            | Action::Resized
            | Action::ToggleTables
            | Action::ToggleDetailedView
            | Action::ToggleInternalTopics
            | Action::ToggleExpandedTimeline
            | Action::Toggle(_)
            | Action::ToggleEventLog => self.layout_action(action),
            Action::WhyOffer(action) => self.offer_action(action),
            Action::CreateCluster(spec) => self.submit_cluster(spec),
            Action::ReplaceForCompose => self.replace_for_compose(),
            Action::Start(action) => self.start_action(action),
            Action::Files(action) => self.file_action(action),
            Action::Dialog(dialog) => self.set_dialog(dialog),
            Action::Inspect(_) | Action::OpenLane(_) | Action::Select(_) => self.diagram_action(action),
            Action::Operate(_) | Action::SubmitForm(_) => self.diagram_action(action),
            Action::Xray(_) | Action::OpenExchange(_) | Action::Script(_) => self.inspect_action(&action),
            Action::Theme(_) | Action::EnableShortcuts(_) | Action::Dismiss(_) => self.settings_action(&action),
            Action::RestartEngine
            | Action::UpdateSite
            | Action::SaveCrash
            | Action::ConfirmReset
            | Action::Reset
            | Action::OpenRun(_)
            | Action::Labs(_)
            | Action::OpenFile(_) => self.lab_action(action),
            Action::Predict { .. }
            | Action::Hint(_)
            | Action::ExportProgress
            | Action::ImportProgress(_)
            | Action::SavedElsewhere => self.course_action(action),
            Action::Step(_) | Action::AllSteps(_) | Action::RestartStep | Action::GoBackTo(_) => self.set_step(&action),
            Action::UseLessonCluster => self.set_step(&action),
        }
    }

    /// Opens or closes a dialog.
    pub(super) fn set_dialog(&mut self, dialog: Option<Dialog>) -> Vec<Effect> {
        // Restore the URL when a manual page closes, so that the same link can open it again.
        let was_manual = self.dialog == Some(Dialog::Tool);
        (self.dialog, self.run_contents) = (dialog, Shared::default());
        if dialog == Some(Dialog::Settings) {
            self.forget_labs();
        }
        let address = was_manual.then(|| Effect::SetFragment(Route::hash(self.lesson.as_deref())));
        address.into_iter().chain(self.list_download()).collect()
    }

    /// Empties the list of saved labs before it is shown again. Other tabs may have deleted some, and new labs may have their keys.
    fn forget_labs(&mut self) {
        self.labs = Shared::default();
    }

    /// Asks what the download of the open dialog contains.
    fn list_download(&mut self) -> Option<Effect> {
        let request = match self.dialog? {
            Dialog::Settings => InspectRequest::ListRunContents,
            Dialog::FailedRun => InspectRequest::ListJournalContents(self.crash.journal.clone()?),
            _ => return None,
        };
        self.run_contents = Shared::default();
        Some(engine(request))
    }

    /// Handles the actions that replace or manage the lab.
    fn lab_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::RestartEngine => {
                self.engine = Engine::Starting;
                vec![Effect::Host(WindowRequest::Restart)]
            }
            Action::UpdateSite => vec![Effect::Host(WindowRequest::Renew)],
            Action::SaveCrash => {
                let name = format!("ottla-{}-failed.json", self.lesson.as_deref().unwrap_or("sandbox"));
                let text = self.crash.journal.clone();
                text.map(|text| Effect::Download { name, text }).into_iter().collect()
            }
            Action::ConfirmReset if self.is_modified => {
                self.dialog = Some(Dialog::ConfirmReset);
                Vec::new()
            }
            Action::Reset | Action::ConfirmReset => {
                self.leave_stopped_state();
                self.dialog = None;
                self.terminals.close();
                let answers = if self.is_shared_run() { None } else { self.clear_answers() };
                [engine(self.reset_request())].into_iter().chain(answers).collect()
            }
            Action::OpenRun(text) => {
                self.dialog = None;
                self.request_temporary_run();
                vec![engine(SessionRequest::OpenRun(text))]
            }
            Action::Labs(request) => {
                if matches!(request, LabsRequest::Open { .. }) {
                    self.dialog = None;
                }
                vec![engine(SessionRequest::Labs(request))]
            }
            Action::OpenFile(file) => {
                self.dialog = None;
                vec![Effect::Host(WindowRequest::OpenFile(file))]
            }
            _ => Vec::new(),
        }
    }

    fn settings_action(&mut self, action: &Action) -> Vec<Effect> {
        match action {
            Action::Theme(theme) => self.settings.theme = *theme,
            Action::EnableShortcuts(is_enabled) => self.settings.shortcuts = *is_enabled,
            Action::Dismiss(page_notice) => {
                self.notices.dismiss(page_notice);
                return Vec::new();
            }
            _ => return Vec::new(),
        }
        vec![Effect::SaveSettings]
    }

    fn host_event(&mut self, event: WindowEvent) -> Vec<Effect> {
        match event {
            WindowEvent::Died { words: error, restarting, run } => return self.handle_crash(error, restarting, run),
            WindowEvent::Text { lesson, text } => return self.handle_lesson_text(&lesson, text.as_deref()),
            WindowEvent::ForgetsSoon if !self.settings.warned_of_eviction => {
                self.settings.warned_of_eviction = true;
                self.notices.show(PageNotice::StorageExpires);
                return vec![Effect::SaveSettings];
            }
            WindowEvent::ForgetsSoon => {}
            WindowEvent::Newer => self.notices.show(PageNotice::UpdateReady),
        }
        Vec::new()
    }

    fn handle_crash(&mut self, message: String, restarting: bool, run: Option<String>) -> Vec<Effect> {
        // Input queued for the crashed lab is dropped. Input queued for a lab that had not opened yet stays queued.
        if self.terminals.is_open() {
            self.terminals.close();
        }
        self.close_files();
        (self.new_cluster.checking, self.challenge.report, self.replay_progress) = (None, None, None);
        let run = run.or_else(|| self.crash.journal.clone());
        let page_notice = PageNotice::Crashed { message: message.clone(), has_journal: run.is_some() };
        self.crash = Shared::new(Crash { message, journal: run });
        (self.has_unsaved_work, self.has_unsaved_line) = (false, false);
        // The next engine opens the user's own lab, so the page must show that lesson.
        let effects = if self.is_shared_run() { self.return_to_own_lesson() } else { Vec::new() };
        if restarting {
            self.engine = Engine::Starting;
            if self.shared_run.is_requested {
                self.shared_run.abandon_shared_run();
            }
            self.notices.show(page_notice);
        } else {
            // The cluster pane explains the crash, so no notice is needed.
            self.engine = Engine::Stopped;
            self.forget_labs();
            self.shared_run.abandon_shared_run();
            self.notices.dismiss_kind(&page_notice);
            self.layout.current = Pane::Cluster;
            self.layout.maximized = None;
        }
        effects
    }

    /// Leaves the stopped state, because a lab has been requested.
    pub(super) fn leave_stopped_state(&mut self) {
        if self.engine == Engine::Stopped {
            self.engine = Engine::Starting;
        }
    }

    fn worker_update(&mut self, message: Update) -> Vec<Effect> {
        match message {
            Update::Session(update) => self.session_update(update),
            Update::Terminal(update) => self.terminal_update(update),
            Update::Cluster(update) => self.cluster_update(update),
            Update::Lesson(update) => self.lesson_update(update),
            Update::History(update) => self.handle_history_update(update),
            Update::Files(update) => self.files_update(update),
            Update::Inspect(update) => self.inspect_update(update),
            Update::Challenge(update) => self.challenge_update(update),
            Update::Incident(update) => self.incident_update(update),
            Update::Editor(update) => self.editor_update(update),
            Update::Code(CodeUpdate::TestRun(seed)) => {
                self.handle_test_run(seed);
                if seed.is_none() { self.show_report() } else { Vec::new() }
            }
            // The window answers the Code view's queries without the components.
            Update::Code(CodeUpdate::CodeResponse { .. }) => Vec::new(),
        }
    }

    fn session_update(&mut self, update: SessionUpdate) -> Vec<Effect> {
        match update {
            SessionUpdate::Opened { lesson, restored, terminals } => {
                return self.handle_opened(&lesson, restored, terminals);
            }
            SessionUpdate::Ready | SessionUpdate::Run(_) => {}
            SessionUpdate::SwitchingLesson { lesson } => return self.switch_lesson(lesson),
            SessionUpdate::Labs(labs) => self.labs = Shared::new(labs),
            SessionUpdate::Commands(commands) => {
                self.terminals.all.iter_mut().for_each(|terminal| {
                    terminal.make_mut().queue.reclassify(|line| is_shell_command(&commands, line));
                });
                self.vocabulary.make_mut().set_commands(&commands);
                self.commands.update(commands);
            }
            SessionUpdate::Manual(page) => {
                if let (Some(page), true) = (page, std::mem::take(&mut self.awaits_manual)) {
                    self.manual = Shared::new(*page);
                    self.dialog = Some(Dialog::Tool);
                }
            }
            SessionUpdate::ClusterChecked(problems) => return self.cluster_checked(problems),
            SessionUpdate::Saving(state) => return self.set_save_state(state),
            SessionUpdate::UnsavedWork(has_unsaved_work) => self.has_unsaved_work = has_unsaved_work,
            SessionUpdate::InputsSaved => self.has_unsaved_line = false,
            SessionUpdate::StoredAs(_) => {}
            SessionUpdate::Applied { id } => return vec![Effect::Acknowledge("data-applied", id)],
            SessionUpdate::Saved { id } => return vec![Effect::Acknowledge("data-saved", id)],
            SessionUpdate::Notice(notice) => return self.handle_notice(notice),
            SessionUpdate::OutdatedLab => return self.handle_outdated_lab(),
            SessionUpdate::Replaying(thousandths) => self.replay_progress = Some(thousandths),
            // These are from a lab that the learner has left.
            SessionUpdate::StoppedPrograms(_) | SessionUpdate::SavedCheck { .. } if self.is_leaving => {}
            SessionUpdate::StoppedPrograms(commands) => self.notices.show(PageNotice::StoppedPrograms(commands)),
            SessionUpdate::SavedCheck { report, is_stale } => self.challenge.restore(report, is_stale),
        }
        Vec::new()
    }

    fn terminal_update(&mut self, update: TerminalUpdate) -> Vec<Effect> {
        match update {
            TerminalUpdate::Running(running) => self.terminals.set_running(running),
            TerminalUpdate::Restored { terminals, others } => {
                self.starts.record_output(&terminals);
                self.terminals.restore_before_restart(terminals, &restart_note(&others));
            }
            TerminalUpdate::Output(chunks) => self.terminals.print(chunks),
            TerminalUpdate::Marks(marks) => self.terminals.mark_traced(&marks),
            TerminalUpdate::Completions(completions) => self.terminals.set_completions(completions),
            // The engine also sends `EditorUpdate::EditorStarted`, which opens the editor.
            TerminalUpdate::Edit(_) => {}
        }
        Vec::new()
    }

    fn cluster_update(&mut self, update: ClusterUpdate) -> Vec<Effect> {
        match update {
            ClusterUpdate::View(view) => return self.handle_view(*view),
            ClusterUpdate::ComparedView(view) => self.set_compared_view(*view),
            ClusterUpdate::Clock { playing, speed, waits: pause_reason } => {
                self.set_clock(Clock { playing, speed, pause_reason, is_slowed: false });
            }
            // Events replayed from history are already in the log.
            ClusterUpdate::Events(_) if self.timeline.rewind.is_some() => {}
            ClusterUpdate::Events(lines) => {
                let effects = self.slow_down_for(&lines);
                let events = self.events.make_mut();
                events.extend(lines);
                events.drain(..events.len().saturating_sub(MAX_EVENTS));
                return effects;
            }
        }
        Vec::new()
    }

    fn lesson_update(&mut self, update: LessonUpdate) -> Vec<Effect> {
        match update {
            LessonUpdate::Progress(status) => return self.handle_progress(*status),
            LessonUpdate::Goals(goals) => return self.handle_goals(goals),
            LessonUpdate::StepRestarted { terminals } => return self.step_restarted(terminals),
            LessonUpdate::Feedback(feedback) => {
                self.feedback.retain(|earlier| *earlier != feedback);
                self.feedback.push(feedback);
            }
            LessonUpdate::Leftovers(leftovers) => self.attempts.leftovers = leftovers,
            LessonUpdate::StepVerdict(verdict) => self.attempts.verdict = Some(verdict),
            LessonUpdate::Recovered(report) => self.attempts.report = Some(report),
            LessonUpdate::AttemptsUndone | LessonUpdate::AttemptsKept => return self.finish_undo(),
        }
        Vec::new()
    }

    fn inspect_update(&mut self, update: InspectUpdate) -> Vec<Effect> {
        match update {
            InspectUpdate::Why(why) => self.handle_explanation(why),
            InspectUpdate::Report { markdown, causes } => return self.set_link_report(markdown, &causes),
            InspectUpdate::CausesKnown(results) => self.why_offers.update(&results),
            InspectUpdate::Xray { line, view } => self.xray.make_mut().receive(line, view.map(|view| *view)),
            InspectUpdate::XrayExchange(exchange) => self.xray.make_mut().receive_exchange(*exchange),
            InspectUpdate::Script { terminal, text } if terminal == self.script.terminal => {
                self.script = Shared::new(Script { terminal, text: Some(text) });
            }
            InspectUpdate::Script { .. } | InspectUpdate::Console { .. } => {}
            InspectUpdate::RunContents(contents) => self.run_contents = Shared::new(Some(contents)),
            InspectUpdate::RunForLesson(journal) => return vec![Effect::WriteLesson(journal)],
            InspectUpdate::Journal(text) => {
                let name = format!("ottla-{}.json", self.lesson.as_deref().unwrap_or("sandbox"));
                return vec![Effect::Download { name, text }];
            }
        }
        Vec::new()
    }

    fn handle_notice(&mut self, notice: Notice) -> Vec<Effect> {
        match notice {
            // A challenge has no steps, and its pane says whether it must be restarted.
            Notice::Recovered { reason, .. } if self.is_challenge() => {
                self.notices.show(PageNotice::Engine(Notice::Recovered { reason, can_restart_step: false }));
            }
            Notice::Recovered { reason, can_restart_step: false } if self.lesson.is_some() => {
                self.notices.show(PageNotice::RecoveredLesson(reason));
            }
            Notice::DamagedRun(_) | Notice::DamagedLink(_) => {
                self.shared_run.abandon_shared_run();
                self.notices.show(PageNotice::Engine(notice));
                // A page that was loaded at the link has no other lab.
                if self.engine == Engine::Starting {
                    return vec![engine(SessionRequest::Open { lesson: self.lesson.clone() })];
                }
            }
            Notice::BranchNotReplayed => {
                self.notices.show(PageNotice::Engine(notice));
                return self.finish_seek();
            }
            _ => self.notices.show(PageNotice::Engine(notice)),
        }
        Vec::new()
    }

    /// Handles a click in the diagram, or in what it has opened.
    fn diagram_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Inspect(subject) => {
                let closes = subject.is_none() && self.inspected.is_some();
                let request = self.request_explanation(subject.as_ref());
                (self.inspected, self.selection) = (subject, None);
                return closes.then_some(Effect::Focus(DIAGRAM_ID)).into_iter().chain(request).collect();
            }
            Action::Select(selection) => return self.select(selection),
            Action::Operate(operation) => return self.operate(operation),
            Action::SubmitForm(form) => return self.submit_form(&form),
            Action::OpenLane(lane) => {
                self.open_lane.clone_from(&lane);
                return vec![engine(InspectRequest::Watch(lane.into_iter().collect()))];
            }
            _ => {}
        }
        Vec::new()
    }

    /// Opens the trace or script dialog and requests its contents from the engine.
    fn inspect_action(&mut self, action: &Action) -> Vec<Effect> {
        let message = match *action {
            Action::Xray(line) => {
                self.xray = Shared::new(OpenXray::for_line(line));
                self.dialog = Some(Dialog::Xray);
                InspectRequest::Xray { line }
            }
            Action::OpenExchange(number) if self.xray.opened.contains_key(&number) => return Vec::new(),
            Action::OpenExchange(number) => InspectRequest::XrayExchange { line: self.xray.line, number },
            Action::Script(terminal) => {
                self.script = Shared::new(Script { terminal, text: None });
                self.dialog = Some(Dialog::Script);
                InspectRequest::Script { terminal }
            }
            _ => return Vec::new(),
        };
        vec![engine(message)]
    }

    /// Switches to the lesson that an imported or saved lab belongs to.
    fn switch_lesson(&mut self, lesson: Option<String>) -> Vec<Effect> {
        // Otherwise the new address would count as leaving the shared run, and open the lesson's saved lab instead.
        if self.temporary_progress.shared_run.take().is_some() {
            self.leave_link();
        }
        self.leave_lab();
        self.lesson.clone_from(&lesson);
        let text = self.request_lesson_text();
        self.progress.make_mut().last.clone_from(&lesson);
        let rest = [Effect::SetFragment(Route::hash(lesson.as_deref())), Effect::SaveProgress];
        text.into_iter().chain(rest).collect()
    }

    /// Leaves the current lab, because another lesson's lab has been requested.
    pub(super) fn leave_lab(&mut self) {
        self.terminals.close();
        self.terminals.current = 0;
        self.clear_lab_state();
        self.close_cluster_form();
        self.is_leaving = true;
    }

    fn handle_opened(&mut self, lesson: &Option<String>, restored: bool, terminals: u32) -> Vec<Effect> {
        (self.engine, self.replay_progress) = (Engine::Running, None);
        if self.is_leaving && *lesson != self.lesson {
            // The user has requested another lesson since. Queued input waits for that lesson's lab.
            return Vec::new();
        }
        if self.is_challenge() && *lesson == self.lesson && !self.shared_run.is_requested {
            (self.challenge.pending, self.challenge.variant) = (Some(PendingLab { restored, terminals }), None);
            self.is_leaving = true;
            return Vec::new();
        }
        self.enter_lab(restored, terminals)
    }

    /// Starts using the lab that has opened, and sends it the queued input.
    pub(super) fn enter_lab(&mut self, restored: bool, terminals: u32) -> Vec<Effect> {
        self.is_leaving = false;
        self.is_modified = restored;
        let choices = if self.terminals.is_open() { Default::default() } else { self.step_state.choices() };
        let typed = self.terminals.open(terminals);
        self.clear_lab_state();
        self.step_state = choices;
        self.temporary_progress = Default::default();
        let link = self.open_pending_link();
        self.open_starts(restored);
        // The request that ends a slowdown is dropped, because a new lab sets its own speed.
        drop(self.reset_event_times());
        let lesson_effects = self.handle_lab_opened(restored);
        let files = self.list_working_directory();
        let first = self.send_starter_code().into_iter().chain(self.resend_answers());
        let mut effects: Vec<_> =
            first.chain(lesson_effects).chain(typed.into_iter().map(lab)).chain(link).chain(files).collect();
        effects.extend(self.open_compose(restored));
        // These are about the previous lab.
        self.dialog.take_if(|dialog| matches!(dialog, Dialog::Share | Dialog::Form));
        effects.extend(self.list_download());
        effects
    }

    fn handle_view(&mut self, view: LabView) -> Vec<Effect> {
        self.vocabulary
            .update(Vocabulary { commands: self.vocabulary.commands.clone(), ..Vocabulary::from_view(&view) });
        if self.timeline.rewind.is_none() {
            self.is_concealed = view.is_concealed;
        }
        self.snapshot.update(view);
        crate::text::set_node_roles(&self.snapshot);
        self.check_outcome();
        self.follow_moments();
        if self.timeline.rewind.is_some() {
            return Vec::new();
        }
        self.advance_event_times()
    }

    fn handle_goals(&mut self, goals: Vec<ottla_view::messages::GoalRow>) -> Vec<Effect> {
        self.goals.update(goals);
        let Some(lesson) = self.lesson.as_ref().filter(|_| self.timeline.rewind.is_none()) else { return Vec::new() };
        // Goals met in a shared run do not count towards the learner's progress.
        let has_progressed =
            self.temporary_progress.shared_run.is_none() && self.progress.make_mut().record_goals(lesson, &self.goals);
        if has_progressed { vec![Effect::SaveProgress] } else { Vec::new() }
    }

    fn navigate(&mut self, route: &Route) -> Vec<Effect> {
        if *route == Route::Console {
            return self.open_console();
        }
        if let Route::Run(link) = route {
            return self.open_link(link);
        }
        if let Route::Tool(name) = route {
            (self.dialog, self.awaits_manual) = (None, true);
            return vec![engine(SessionRequest::Manual(name.clone()))];
        }
        (self.dialog, self.awaits_manual) = (None, false);
        self.console.forget_choice();
        self.puzzle_route = if matches!(route, Route::Puzzle(_)) { PuzzleRoute::Wanted } else { PuzzleRoute::None };
        let (lesson, unknown) = course::resolve_route(route, self.progress.last.as_deref());
        if let Some(id) = unknown {
            self.notices.show(PageNotice::UnknownLesson(id));
        }
        // The browser's Back button leaves a shared run too, even for the lesson that is shown beside it.
        let leaves_link = self.leave_link();
        if lesson == self.lesson && !leaves_link {
            return self.route_variant(route);
        }
        if let (Some(from), Some(to)) = (&self.lesson, &lesson) {
            path::keep_path(from, to, self.progress.make_mut());
        }
        self.leave_lab();
        self.lesson.clone_from(&lesson);
        let text = self.request_lesson_text();
        self.progress.make_mut().last.clone_from(&lesson);
        self.layout.current = Pane::Lesson;
        self.leave_stopped_state();
        self.notices.dismiss(&PageNotice::UnknownVariant);
        let open = [engine(SessionRequest::Open { lesson }), Effect::SaveProgress];
        let variant = self.default_variant(route).map(Effect::Engine);
        text.into_iter().chain(variant).chain(open).chain(self.route_variant(route)).collect()
    }

    fn layout_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::ShowPane(pane) => {
                self.layout.current = pane;
                self.layout.maximized = self.layout.maximized.filter(|full| *full == pane);
                return Vec::new();
            }
            Action::FocusPane(pane) => {
                self.layout_action(Action::ShowPane(pane));
                let terminal = self.terminals.current;
                let is_terminal = pane == Pane::Terminals;
                return vec![if is_terminal { Effect::FocusTerminal(terminal) } else { Effect::Focus(pane.id()) }];
            }
            Action::FocusLesson => {
                self.layout_action(Action::ShowPane(Pane::Lesson));
                return vec![Effect::FocusLesson];
            }
            Action::Maximize(pane) => {
                self.layout.maximized = pane;
                self.layout.current = pane.unwrap_or(self.layout.current);
                return Vec::new();
            }
            Action::Resize(separator, percent) => {
                self.layout.resize(separator, percent);
                return Vec::new();
            }
            Action::ToggleTables => self.layout.tables = !self.layout.tables,
            Action::ToggleDetailedView => self.layout.detailed = !self.layout.detailed,
            Action::ToggleInternalTopics => self.layout.internal = !self.layout.internal,
            Action::ToggleEventLog => self.layout.event_log = !self.layout.event_log,
            Action::ToggleExpandedTimeline => self.layout.timeline_expanded = !self.layout.timeline_expanded,
            Action::Toggle(part) => self.layout.toggle(part),
            _ => {}
        }
        vec![Effect::SaveLayout]
    }

    fn course_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Predict { question, answer, text: answer_text } => {
                let Some(lesson) = self.lesson.clone() else { return Vec::new() };
                self.record_prediction(&lesson, question, answer);
                if self.timeline.rewind.is_some() {
                    return Vec::new();
                }
                vec![Effect::SaveProgress, engine(LessonRequest::Predict { question, answer: answer_text })]
            }
            Action::Hint(goal) => {
                let Some(lesson) = self.lesson.clone() else { return Vec::new() };
                self.displayed_progress_mut().lesson_mut(&lesson).hints += 1;
                self.record_hint();
                vec![Effect::SaveProgress, engine(LessonRequest::Hint { goal })]
            }
            Action::SavedElsewhere => vec![Effect::MergeProgress],
            Action::ExportProgress => vec![Effect::ExportProgress],
            Action::ImportProgress(text) => vec![Effect::ImportProgress(text)],
            _ => Vec::new(),
        }
    }
}

pub(super) fn engine(message: impl Into<Request>) -> Effect {
    Effect::Engine(message.into())
}

#[cfg(test)]
#[path = "apply_tests.rs"]
mod tests;
