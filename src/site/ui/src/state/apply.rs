//! The reducer: applies actions to [`State`]. It has no side effects, and nothing else changes the state.

use super::{
    Clock, Crash, Dialog, Effect, Engine, MAX_EVENTS, State,
    action::Action,
    layout::Pane,
    notices::PageNotice,
    runs,
    typing::lab,
    variant::PendingLab,
    xray::{OpenXray, Script},
};
use crate::{
    course,
    host::{WindowEvent, WindowRequest},
    model::{path, route::Route, vocabulary::Vocabulary},
    protocol::{
        ClusterUpdate, CodeUpdate, DiagramUpdate, InspectRequest, InspectUpdate, LabsRequest, LessonRequest,
        LessonUpdate, Notice, SessionRequest, SessionUpdate, TerminalUpdate, WorkerRequest, WorkerUpdate,
    },
    shared::Shared,
    text::pause::past,
};
use ottla_view::DiagramView;

/// The id of the diagram's element.
pub const STAGE: &str = "stage";

impl State {
    /// Applies an action and returns the side effects to perform.
    pub fn apply(&mut self, action: Action) -> Vec<Effect> {
        if self.refuse_if_outdated(&action) {
            return Vec::new();
        }
        let mut effects: Vec<Effect> = self.leave_editor(&action).into_iter().collect();
        effects.extend(self.submit_before(&action));
        effects.extend(self.change(action));
        effects.extend(self.continue_start(&effects));
        effects.extend(self.branch_on_input(&effects));
        self.watch_report(&effects);
        self.watch_fork();
        effects.extend(self.recheck_offers());
        self.renew_marks();
        effects.extend(self.follow_turn());
        effects
    }

    fn change(&mut self, action: Action) -> Vec<Effect> {
        self.touch(&action);
        match action {
            Action::Host(event) => self.host(event),
            Action::Update(update) => self.heard(*update),
            Action::Route(route) => self.route(&route),
            Action::Engine(message) => vec![engine(message)],
            Action::Lab(input) => vec![lab(input)],
            Action::UndoAttempts(next) => self.undo_attempts(next),
            Action::Shortcut(_) => Vec::new(),
            Action::RestartPrograms => self.restart_programs(),
            Action::Console(action) => self.console_action(action),
            Action::Challenge(action) => self.challenge_action(action),
            Action::Incident(action) => self.incident_action(action),
            Action::Turn(action) => self.turn_action(action),
            Action::Line { .. }
            | Action::Paste { .. }
            | Action::EndOfInput(_)
            | Action::Interrupt(_)
            | Action::Run { .. }
            | Action::Feed { .. }
            | Action::Typed { .. }
            | Action::Withdraw { .. }
            | Action::Clear(_)
            | Action::Terminal(_)
            | Action::PageKeys(_)
            | Action::OpenTerminal => self.terminal(action),
            Action::Play(playing) => vec![engine(self.play(playing))],
            Action::Share(..) | Action::Replay | Action::Home => self.handle_history_action(action),
            Action::Travel(_) | Action::Differ(_) | Action::Guess(_) => self.handle_history_action(action),
            Action::Speed(speed) => vec![engine(self.run_at(speed))],
            Action::Show(_)
            | Action::Go(_)
            | Action::Back
            | Action::Full(_)
            | Action::Resize(..)
            | Action::Resized
            | Action::Tables
            | Action::Everything
            | Action::Internal
            | Action::Runs
            | Action::Toggle(_)
            | Action::Events => self.panes(action),
            Action::Offer(action) => self.offer_action(action),
            Action::Make(spec) => self.submit_cluster(spec),
            Action::ReplaceForCompose => self.replace_for_compose(),
            Action::Start(action) => self.start_action(action),
            Action::Files(action) => self.file_action(action),
            Action::Dialog(dialog) => self.turn_to(dialog),
            Action::Inspect(_) | Action::OpenLane(_) => self.toggle_details(action),
            Action::Xray(_) | Action::OpenExchange(_) | Action::Script(_) => self.look_back(&action),
            Action::Theme(_) | Action::Keys(_) | Action::Dismiss(_) => self.choose(&action),
            Action::TakeOver
            | Action::Restart
            | Action::Renew
            | Action::SaveCrash
            | Action::Again
            | Action::Reset
            | Action::OpenRun(_)
            | Action::Labs(_)
            | Action::OpenFile(_) => self.other_lab(action),
            Action::Predict { .. }
            | Action::Hint(_)
            | Action::ExportProgress
            | Action::ImportProgress(_)
            | Action::SavedElsewhere => self.course(action),
            Action::Step(_) | Action::AllSteps(_) | Action::TryAgain | Action::GoBackTo(_) => self.go_step(&action),
        }
    }

    /// Opens or closes a dialog.
    pub(super) fn turn_to(&mut self, dialog: Option<Dialog>) -> Vec<Effect> {
        // Restore the URL when a manual page closes, so that the same link can open it again.
        let left = self.dialog == Some(Dialog::Tool);
        self.dialog = dialog;
        if left { vec![Effect::Address(Route::hash(self.lesson.as_deref()))] } else { Vec::new() }
    }

    /// Handles the actions that replace or manage the lab.
    fn other_lab(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::TakeOver => {
                self.terminals.close();
                vec![Effect::Host(WindowRequest::TakeOver)]
            }
            Action::Restart => {
                self.engine = Engine::Starting;
                vec![Effect::Host(WindowRequest::Restart)]
            }
            Action::Renew => vec![Effect::Host(WindowRequest::Renew)],
            Action::SaveCrash => {
                let name = format!("ottla-{}-failed.json", self.lesson.as_deref().unwrap_or("sandbox"));
                let text = self.crash.run.clone();
                text.map(|text| Effect::Download { name, text }).into_iter().collect()
            }
            Action::Again if self.touched => {
                self.dialog = Some(Dialog::Again);
                Vec::new()
            }
            Action::Reset | Action::Again => {
                self.wake();
                self.dialog = None;
                self.terminals.close();
                [engine(self.reset_request())].into_iter().chain(self.clear_answers()).collect()
            }
            Action::OpenRun(text) => {
                self.dialog = None;
                self.linked.is_coming = true;
                vec![engine(SessionRequest::OpenRun(text))]
            }
            Action::Labs(request) => {
                if matches!(request, LabsRequest::TryAgain { .. }) {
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

    fn choose(&mut self, action: &Action) -> Vec<Effect> {
        match action {
            Action::Theme(theme) => self.settings.theme = *theme,
            Action::Keys(keys) => self.settings.keys = *keys,
            Action::Dismiss(page_notice) => {
                self.notices.dismiss(page_notice);
                return Vec::new();
            }
            _ => return Vec::new(),
        }
        vec![Effect::KeepSettings]
    }

    fn host(&mut self, event: WindowEvent) -> Vec<Effect> {
        match event {
            WindowEvent::Engine(message) => return self.heard((*message).into()),
            WindowEvent::Died { words, restarting, run } => self.died(words, restarting, run),
            WindowEvent::Text { lesson, text } => return self.text(&lesson, text.as_deref()),
            WindowEvent::ForgetsSoon if !self.settings.warned_of_eviction => {
                self.settings.warned_of_eviction = true;
                self.notices.tell(PageNotice::ForgetsSoon);
                return vec![Effect::KeepSettings];
            }
            WindowEvent::ForgetsSoon => {}
            WindowEvent::Newer => self.notices.tell(PageNotice::Newer),
            WindowEvent::Storage { owned: true } => self.notices.owned_now(),
            WindowEvent::Storage { owned: false } => {
                let page_notice = if self.engine == Engine::Starting {
                    PageNotice::Engine(Notice::SecondTab)
                } else {
                    PageNotice::TakenAway
                };
                self.notices.tell(page_notice);
            }
        }
        Vec::new()
    }

    fn died(&mut self, words: String, restarting: bool, run: Option<String>) {
        // Input queued for the crashed lab is dropped. Input queued for a lab that had not opened yet stays queued.
        if self.terminals.is_open() {
            self.terminals.close();
        }
        self.close_files();
        (self.new_cluster.checking, self.challenge.report, self.replayed) = (None, None, None);
        let run = run.or_else(|| self.crash.run.clone());
        let page_notice = PageNotice::Died { words: words.clone(), has_run: run.is_some() };
        self.crash = Shared::new(Crash { words, run });
        if restarting {
            self.engine = Engine::Starting;
            self.notices.tell(page_notice);
        } else {
            // The cluster pane explains the crash, so no notice is needed.
            self.engine = Engine::Stopped;
            self.linked.abandon_shared_run();
            self.notices.dismiss_like(&page_notice);
            self.layout.current = Pane::Cluster;
            self.layout.full = None;
        }
    }

    /// Leaves the stopped state, because a lab has been requested.
    pub(super) fn wake(&mut self) {
        if self.engine == Engine::Stopped {
            self.engine = Engine::Starting;
        }
    }

    fn heard(&mut self, message: WorkerUpdate) -> Vec<Effect> {
        match message {
            WorkerUpdate::Session(update) => self.session_update(update),
            WorkerUpdate::Terminal(update) => self.terminal_update(update),
            WorkerUpdate::Cluster(update) => self.cluster_update(update),
            WorkerUpdate::Lesson(update) => self.lesson_update(update),
            WorkerUpdate::History(update) => self.handle_history_update(update),
            WorkerUpdate::Files(update) => self.files_update(update),
            WorkerUpdate::Inspect(update) => self.inspect_update(update),
            WorkerUpdate::Revision(crate::protocol::RevisionUpdate::OutdatedLab) => self.handle_outdated_lab(),
            WorkerUpdate::Resume(update) => self.resume_update(update),
            WorkerUpdate::Attempt(update) => self.attempt_update(&update),
            WorkerUpdate::Why(update) => self.offer_update(&update),
            WorkerUpdate::Challenge(update) => self.challenge_update(update),
            WorkerUpdate::Incident(update) => self.incident_update(update),
            WorkerUpdate::Editor(update) => self.editor_update(update),
            WorkerUpdate::Code(CodeUpdate::TestRun(seed)) => {
                self.handle_test_run(seed);
                if seed.is_none() { self.show_report() } else { Vec::new() }
            }
            WorkerUpdate::Diagram(DiagramUpdate::Shown(view)) => self.see(*view),
            WorkerUpdate::Diagram(DiagramUpdate::Compared(view)) => {
                self.set_compared_view(*view);
                Vec::new()
            }
            _ => Vec::new(),
        }
    }

    fn session_update(&mut self, update: SessionUpdate) -> Vec<Effect> {
        match update {
            SessionUpdate::Opened { lesson, restored, terminals } => return self.opened(&lesson, restored, terminals),
            SessionUpdate::Ready | SessionUpdate::Run(_) => {}
            SessionUpdate::GoesTo { lesson } => return self.goes_to(lesson),
            SessionUpdate::Labs(labs) => self.labs = Shared::new(labs),
            SessionUpdate::Commands(commands) => {
                self.terminals.all.iter_mut().for_each(|terminal| {
                    terminal.make_mut().queue.sort(|line| runs(&commands, line));
                });
                self.vocabulary.make_mut().set_commands(&commands);
                self.commands.renew(commands);
            }
            SessionUpdate::Manual(page) => {
                if let (Some(page), true) = (page, std::mem::take(&mut self.awaits_manual)) {
                    self.manual = Shared::new(*page);
                    self.dialog = Some(Dialog::Tool);
                }
            }
            SessionUpdate::ClusterChecked(problems) => return self.cluster_checked(problems),
            SessionUpdate::StorageLost => {}
            SessionUpdate::Applied { id } => return vec![Effect::Acknowledge("data-applied", id)],
            SessionUpdate::Saved { id } => return vec![Effect::Acknowledge("data-saved", id)],
            SessionUpdate::Notice(notice) => self.handle_notice(notice),
        }
        Vec::new()
    }

    fn terminal_update(&mut self, update: TerminalUpdate) -> Vec<Effect> {
        match update {
            TerminalUpdate::Running(running) => self.terminals.run(running),
            TerminalUpdate::Past { terminals, others } => {
                self.starts.record_output(&terminals);
                self.terminals.recall(terminals, &past(&others));
            }
            TerminalUpdate::Output(chunks) => self.terminals.print(chunks),
            TerminalUpdate::Marks(marks) => self.terminals.mark(&marks),
            TerminalUpdate::Offers(offers) => self.terminals.offer(offers),
            // `EditorUpdate::EditorStarted` accompanies it.
            TerminalUpdate::Edit(_) => {}
        }
        Vec::new()
    }

    fn cluster_update(&mut self, update: ClusterUpdate) -> Vec<Effect> {
        match update {
            ClusterUpdate::View(view) => return self.see((*view).into()),
            ClusterUpdate::Clock { playing, speed, waits } => {
                self.time(Clock { playing, speed, waits, watches: false });
            }
            // Events replayed from history are already in the log.
            ClusterUpdate::Events(_) if self.line.visit.is_some() => {}
            ClusterUpdate::Events(lines) => {
                let watch = self.watch(&lines);
                let events = self.events.make_mut();
                events.extend(lines);
                events.drain(..events.len().saturating_sub(MAX_EVENTS));
                return watch;
            }
        }
        Vec::new()
    }

    fn lesson_update(&mut self, update: LessonUpdate) -> Vec<Effect> {
        match update {
            LessonUpdate::Progress(status) => return self.handle_progress(*status),
            LessonUpdate::Goals(goals) => return self.goals(goals),
            LessonUpdate::Again { terminals } => return self.step_restarted(terminals),
            LessonUpdate::Missed(missed) => self.missed = missed,
            LessonUpdate::Say(words) => {
                self.said.retain(|said| *said != words);
                self.said.push(words);
            }
        }
        Vec::new()
    }

    fn inspect_update(&mut self, update: InspectUpdate) -> Vec<Effect> {
        match update {
            InspectUpdate::Why(why) => self.answer(why),
            InspectUpdate::Xray { line, view } => self.looked.make_mut().receive(line, view.map(|view| *view)),
            InspectUpdate::XrayExchange(exchange) => self.looked.make_mut().hear_exchange(*exchange),
            InspectUpdate::Script { terminal, text } if terminal == self.script.terminal => {
                self.script = Shared::new(Script { terminal, text: Some(text) });
            }
            InspectUpdate::Script { .. } | InspectUpdate::Console { .. } => {}
            InspectUpdate::Journal(text) => {
                let name = format!("ottla-{}.json", self.lesson.as_deref().unwrap_or("sandbox"));
                return vec![Effect::Download { name, text }];
            }
        }
        Vec::new()
    }

    fn handle_notice(&mut self, notice: Notice) {
        match notice {
            Notice::KeepsAgain => self.notices.keeps_again(),
            // A challenge has no steps, and its pane says whether it must be restarted.
            Notice::Recovered { reason, .. } if self.is_challenge() => {
                self.notices.tell(PageNotice::Engine(Notice::Recovered { reason, can_restart_step: false }));
            }
            Notice::Recovered { reason, can_restart_step: false } if self.lesson.is_some() => {
                self.notices.tell(PageNotice::RecoveredLesson(reason));
            }
            Notice::DamagedRun(_) => {
                self.linked.abandon_shared_run();
                self.notices.tell(PageNotice::Engine(notice));
            }
            _ => self.notices.tell(PageNotice::Engine(notice)),
        }
    }

    /// Opens or closes the details panel or an expanded partition.
    fn toggle_details(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Inspect(what) => {
                let closes = what.is_none() && self.inspected.is_some();
                let asks = self.ask(what.as_ref());
                self.inspected = what;
                return closes.then_some(Effect::Focus(STAGE)).into_iter().chain(asks).collect();
            }
            Action::OpenLane(lane) => {
                self.open_lane.clone_from(&lane);
                return vec![engine(InspectRequest::Look(lane.into_iter().collect()))];
            }
            _ => {}
        }
        Vec::new()
    }

    /// Opens the trace or script dialog and requests its contents from the engine.
    fn look_back(&mut self, action: &Action) -> Vec<Effect> {
        let message = match *action {
            Action::Xray(line) => {
                self.looked = Shared::new(OpenXray::at(line));
                self.dialog = Some(Dialog::Xray);
                InspectRequest::Xray { line }
            }
            Action::OpenExchange(number) if self.looked.opened.contains_key(&number) => return Vec::new(),
            Action::OpenExchange(number) => InspectRequest::XrayExchange { line: self.looked.line, number },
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
    fn goes_to(&mut self, lesson: Option<String>) -> Vec<Effect> {
        self.leave();
        self.lesson.clone_from(&lesson);
        let text = self.read_lesson();
        self.progress.make_mut().last.clone_from(&lesson);
        let rest = [Effect::Address(Route::hash(lesson.as_deref())), Effect::KeepProgress];
        text.into_iter().chain(rest).collect()
    }

    /// Leaves the current lab, because another lesson's lab has been requested.
    pub(super) fn leave(&mut self) {
        self.terminals.close();
        self.clear_lab_state();
        self.new_cluster = Default::default();
        self.is_leaving = true;
    }

    fn opened(&mut self, lesson: &Option<String>, restored: bool, terminals: u32) -> Vec<Effect> {
        (self.engine, self.replayed) = (Engine::Running, None);
        if self.is_leaving && *lesson != self.lesson {
            // This lab answers an earlier request. Queued input waits for the latest one.
            return Vec::new();
        }
        if self.is_challenge() && *lesson == self.lesson && !self.linked.is_coming {
            (self.challenge.pending, self.challenge.variant) = (Some(PendingLab { restored, terminals }), None);
            self.is_leaving = true;
            return Vec::new();
        }
        self.enter_lab(restored, terminals)
    }

    /// Starts using the lab that has opened, and sends it the queued input.
    pub(super) fn enter_lab(&mut self, restored: bool, terminals: u32) -> Vec<Effect> {
        self.is_leaving = false;
        self.touched = restored;
        let choices = if self.terminals.is_open() { Default::default() } else { self.turn.choices() };
        let typed = self.terminals.open(terminals);
        self.clear_lab_state();
        self.turn = choices;
        self.trail = Default::default();
        let link = self.link_opens();
        self.open_starts(restored);
        // A new lab starts at its own speed, so none needs to be restored.
        drop(self.reset_event_times());
        let begun = self.handle_lab_opened(restored);
        let files = self.list_working_directory();
        let first = self.send_starters().into_iter().chain(self.answers());
        let mut effects: Vec<_> =
            first.chain(begun).chain(typed.into_iter().map(lab)).chain(link).chain(files).collect();
        effects.extend(self.open_compose(restored));
        effects
    }

    fn see(&mut self, view: DiagramView) -> Vec<Effect> {
        self.vocabulary
            .renew(Vocabulary { commands: self.vocabulary.commands.clone(), ..Vocabulary::from_view(&view) });
        if self.line.visit.is_none() {
            self.is_concealed = view.is_concealed;
        }
        self.picture.renew(view);
        crate::text::learn_nodes(&self.picture);
        self.check_outcome();
        if self.line.visit.is_some() {
            return Vec::new();
        }
        self.moment()
    }

    fn goals(&mut self, goals: Vec<crate::protocol::GoalRow>) -> Vec<Effect> {
        self.goals.renew(goals);
        let Some(lesson) = self.lesson.as_ref().filter(|_| self.line.visit.is_none()) else { return Vec::new() };
        // Goals met in a shared run do not count towards the learner's progress.
        let news = self.trail.theirs.is_none() && self.progress.make_mut().goals(lesson, &self.goals);
        if news { vec![Effect::KeepProgress] } else { Vec::new() }
    }

    fn route(&mut self, route: &Route) -> Vec<Effect> {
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
        let (lesson, unknown) = course::lesson_of(route, self.progress.last.as_deref());
        if let Some(id) = unknown {
            self.notices.tell(PageNotice::NoLesson(id));
        }
        // The browser's Back button leaves a shared run too, even for the lesson that is shown beside it.
        let leaves_link = self.leave_link();
        if lesson == self.lesson && !leaves_link {
            return self.route_variant(route);
        }
        if let (Some(from), Some(to)) = (&self.lesson, &lesson) {
            path::follow(from, to, self.progress.make_mut());
        }
        self.leave();
        self.lesson.clone_from(&lesson);
        let text = self.read_lesson();
        self.progress.make_mut().last.clone_from(&lesson);
        self.layout.current = Pane::Lesson;
        self.wake();
        self.notices.dismiss(&PageNotice::NoVariant);
        let open = [engine(SessionRequest::OpenLesson { lesson }), Effect::KeepProgress];
        let variant = self.default_variant(route).map(Effect::Engine);
        text.into_iter().chain(variant).chain(open).chain(self.route_variant(route)).collect()
    }

    fn panes(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Show(pane) => {
                self.layout.current = pane;
                self.layout.full = self.layout.full.filter(|full| *full == pane);
                return Vec::new();
            }
            Action::Go(pane) => {
                self.panes(Action::Show(pane));
                let terminal = self.terminals.current;
                let is_terminal = pane == Pane::Terminals;
                return vec![if is_terminal { Effect::FocusTerminal(terminal) } else { Effect::Focus(pane.id()) }];
            }
            Action::Back => {
                self.panes(Action::Show(Pane::Lesson));
                return vec![Effect::FocusBack];
            }
            Action::Full(pane) => {
                self.layout.full = pane;
                self.layout.current = pane.unwrap_or(self.layout.current);
                return Vec::new();
            }
            Action::Resize(separator, percent) => {
                self.layout.resize(separator, percent);
                return Vec::new();
            }
            Action::Tables => self.layout.tables = !self.layout.tables,
            Action::Everything => self.layout.everything = !self.layout.everything,
            Action::Internal => self.layout.internal = !self.layout.internal,
            Action::Events => self.layout.events = !self.layout.events,
            Action::Runs => self.layout.runs = !self.layout.runs,
            Action::Toggle(part) => self.layout.toggle(part),
            _ => {}
        }
        vec![Effect::KeepLayout]
    }

    fn course(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Predict { question, answer, words } => {
                let Some(lesson) = self.lesson.clone() else { return Vec::new() };
                self.record_prediction(&lesson, question, answer);
                if self.line.visit.is_some() {
                    return Vec::new();
                }
                vec![Effect::KeepProgress, engine(LessonRequest::Predict { question, answer: words })]
            }
            Action::Hint(goal) => {
                let Some(lesson) = self.lesson.clone() else { return Vec::new() };
                self.course_mut().lesson_mut(&lesson).hints += 1;
                self.record_hint();
                vec![Effect::KeepProgress, engine(LessonRequest::Hint { goal })]
            }
            Action::SavedElsewhere => vec![Effect::MergeProgress],
            Action::ExportProgress => vec![Effect::ExportProgress],
            Action::ImportProgress(text) => vec![Effect::ImportProgress(text)],
            _ => Vec::new(),
        }
    }
}

pub(super) fn engine(message: impl Into<WorkerRequest>) -> Effect {
    Effect::Engine(message.into())
}

#[cfg(test)]
#[path = "apply_tests.rs"]
mod tests;
