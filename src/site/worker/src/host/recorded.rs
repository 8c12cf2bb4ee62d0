//! Plays a journal or a shared link in place of the lab. The saved lab is not changed.

use super::{
    Shared,
    handover::{self, Call},
    lessons, now_ms, python, saving,
};
use crate::engine::Engine;
use ottla_lab::Link;
use ottla_lesson::LessonDefinition;
use ottla_view::messages::{Notice, SessionUpdate, WorkerUpdate};
use serde::{Deserialize, Serialize};
use wasm_bindgen_futures::spawn_local;

/// The text of a run.
#[derive(Clone, Serialize, Deserialize)]
pub(super) enum RecordedRun {
    Journal(String),
    Link(String),
}

impl RecordedRun {
    fn lesson_id(&self) -> Option<String> {
        let RecordedRun::Link(text) = self else { return None };
        Link::parse(text).ok()?.lesson
    }

    /// The run's engine, and its first updates for the page.
    fn engine(&self, lesson: Option<LessonDefinition>) -> Result<(Engine, Vec<WorkerUpdate>), String> {
        let (mut engine, target) = match self {
            RecordedRun::Journal(text) => (Engine::open_run(text)?, None),
            RecordedRun::Link(text) => Engine::open_link(text).map(|(engine, target)| (engine, Some(target)))?,
        };
        let mut updates = engine.first_messages();
        updates.extend([engine.journal_message().into(), SessionUpdate::Notice(Notice::RecordedRun).into()]);
        updates.extend(target.map(|target| engine.show_link(target, lesson)).unwrap_or_default());
        Ok((engine, updates))
    }

    /// Opens the run as the previous worker did, without telling the page.
    pub(super) async fn repeat(self) -> Option<Engine> {
        let lesson = match self.lesson_id() {
            Some(id) => lessons::download(&id, || false).await.unwrap_or_default(),
            None => None,
        };
        self.engine(lesson).ok().map(|(engine, _)| engine)
    }
}

/// Opens a run once its lesson has arrived, unless another lab or run is requested first.
pub(super) fn open(shared: &Shared, run: RecordedRun) {
    handover::run_wanted(Some(&run));
    let Some(id) = run.lesson_id() else { return open_now(shared, run, None) };
    shared.borrow_mut().open_count += 1;
    let (shared, open_count) = (shared.clone(), shared.borrow().open_count);
    spawn_local(async move {
        let is_superseded = || shared.borrow().open_count != open_count;
        // The run does not depend on its lesson, so it also opens if the download fails.
        let lesson = lessons::download(&id, is_superseded).await.unwrap_or_default();
        if !is_superseded() {
            open_now(&shared, run, lesson);
        }
    });
}

fn open_now(shared: &Shared, run: RecordedRun, lesson: Option<LessonDefinition>) {
    saving::flush(shared);
    let opened = python::without_download(|| run.engine(lesson.clone()));
    if opened.is_some() {
        handover::run_wanted(None);
    }
    let mut host = shared.borrow_mut();
    host.open_count += 1;
    match opened {
        Some(Err(reason)) => host.notice(Notice::DamagedRun(reason)),
        _ if host.opening => {}
        Some(Ok((engine, updates))) => {
            host.post_all(&updates);
            handover::record_call(Call::OpenRun(run));
            host.engine = Some(engine);
            host.last_tick_ms = now_ms();
        }
        None => {
            let (shared, open_count) = (shared.clone(), host.open_count);
            spawn_local(async move {
                let is_superseded = || shared.borrow().open_count != open_count;
                python::ready_unless(is_superseded).await;
                if !is_superseded() {
                    open_now(&shared, run, lesson);
                }
            });
        }
    }
}
