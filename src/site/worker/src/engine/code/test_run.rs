//! Shows a failing run of Test under faults or of a challenge's check. It has an engine of its own, so the
//! learner's run waits unchanged.

use super::Engine;
use crate::engine::{AT_ONCE, history::Player, link::play};
use ottla_lab::LabJournal;
use ottla_view::messages::{
    ClockRequest, CodeUpdate, EditorRequest, HistoryUpdate, LessonRequest, LessonUpdate, WorkerRequest, WorkerUpdate,
};
use ottla_world::Time;

/// A failing run that is open.
#[derive(Debug)]
pub(super) struct TestRun {
    pub(super) engine: Box<Engine>,
}

/// Shows the failing run of the last test, at the moment of its fault. Returns `None` if there is no such run.
pub(super) fn open(own: &mut Engine) -> Option<Vec<WorkerUpdate>> {
    let report = own.code.report.clone()?;
    let failure = report.failure.as_ref()?;
    let journal = LabJournal::parse(&failure.journal).ok()?;
    let end = journal.entries.last().map_or(Time::ZERO, |last| last.at);
    let (engine, player) = play(journal, end).ok()?;
    let mut all = own.show_test_run(failure.seed, engine, player);
    own.update_sessions(|session| session.record_run_opened(&report));
    // The page saves a verdict only if it arrives before the rewind.
    own.last_status = None;
    all.extend(own.code_verdict());
    all.extend(own.test_engine()?.visit(failure.at_us));
    Some(all)
}

impl Engine {
    /// Shows the run that `player` has replayed, in an engine of its own.
    pub(in crate::engine) fn show_test_run(
        &mut self,
        number: u32,
        mut engine: Engine,
        mut player: Player,
    ) -> Vec<WorkerUpdate> {
        let events =
            player.take_resume_messages().into_iter().filter(|update| matches!(update, WorkerUpdate::Cluster(_)));
        engine.was_played(player);
        let mut all = self.return_to_own_run();
        all.push(CodeUpdate::TestRun(Some(number)).into());
        all.extend(engine.all_updates());
        all.extend(events);
        self.code.test_run = Some(TestRun { engine: Box::new(engine) });
        all
    }

    /// Shows the newest moment of the learner's own run.
    pub(in crate::engine) fn return_to_own_run(&mut self) -> Vec<WorkerUpdate> {
        let mut all = self.close_test_run();
        all.extend(self.leave_what_if());
        all.extend(self.return_to_present());
        all
    }

    /// The engine of the test run, while that is shown.
    pub(in crate::engine) fn test_engine(&mut self) -> Option<&mut Engine> {
        self.code.test_run.as_mut().map(|run| &mut *run.engine)
    }

    /// The lab of the test run, while that is shown.
    pub(in crate::engine) fn test_lab(&self) -> Option<&ottla_lab::Lab> {
        self.code.test_run.as_ref().map(|run| &run.engine.lab)
    }

    /// Handles a request while a test run is shown. Returns `None` if the request is for the learner's own run.
    pub(in crate::engine) fn handle_in_test_run(&mut self, request: &WorkerRequest) -> Option<Vec<WorkerUpdate>> {
        let step = self.session.as_ref().map(|session| session.step());
        let engine = &mut self.code.test_run.as_mut()?.engine;
        match request {
            WorkerRequest::Code(_)
            | WorkerRequest::Editor(EditorRequest::OpenTab { .. })
            | WorkerRequest::Challenge(_)
            | WorkerRequest::Incident(_)
            | WorkerRequest::Session(_)
            | WorkerRequest::Lesson(LessonRequest::Hint { .. }) => None,
            WorkerRequest::Lesson(LessonRequest::Predict { question, .. }) => {
                self.auto_pause.answered(*question);
                Some(Vec::new())
            }
            // The page confirms the open step after each branch.
            WorkerRequest::Lesson(LessonRequest::Begin { step: opened }) if Some(*opened) == step => {
                self.last_status = None;
                Some(self.progress())
            }
            WorkerRequest::Lesson(_) | WorkerRequest::Attempt(_) => {
                let mut all = self.close_test_run();
                all.retain(|update| !matches!(update, WorkerUpdate::Lesson(LessonUpdate::Progress(_))));
                all.extend(self.respond(request));
                Some(all)
            }
            _ => {
                if let WorkerRequest::Clock(ClockRequest::Hidden(hidden)) = request {
                    self.clock.rest(*hidden);
                }
                Some(engine.respond(request))
            }
        }
    }

    /// Returns to the learner's own run.
    pub(super) fn close_test_run(&mut self) -> Vec<WorkerUpdate> {
        let Some(mut run) = self.code.test_run.take() else { return Vec::new() };
        let mut all: Vec<WorkerUpdate> = run.engine.leave_what_if().into_iter().collect();
        all.push(CodeUpdate::TestRun(None).into());
        all.extend(self.all_updates());
        all
    }

    /// The updates that make a page show this run in place of another.
    fn all_updates(&mut self) -> Vec<WorkerUpdate> {
        self.forget_sent_updates();
        let mut all = vec![HistoryUpdate::GoesOnWith { terminals: self.terminals }.into()];
        all.extend(self.screen.messages());
        all.push(self.journal_message().into());
        all.extend(self.run_updates());
        all.push(self.clock_message());
        all.extend(self.news(AT_ONCE));
        all
    }
}
