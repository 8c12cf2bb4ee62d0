//! Connects the UI and the engine's worker.
//!
//! There is at most one worker. A crashed one is replaced immediately. After repeated crashes, the replacement does not open a lab.

use std::cell::{Cell, RefCell};

use js_sys::Promise;
use ottla_ui::{
    Page,
    host::{WindowEvent, WindowRequest},
};
use ottla_view::{
    LabInput,
    messages::{
        ClockRequest, CodeUpdate, InputRequest, InspectUpdate, LessonUpdate, Notice, Request, SaveState,
        SessionRequest, SessionUpdate, Update,
    },
};
use wasm_bindgen::{JsValue, prelude::wasm_bindgen};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::{
    automation,
    client::{Client, WorkerFailure},
    failures::Failures,
    framed,
    last_run::LastRun,
    messages::msg,
    page_cache, queries, update, visibility,
};

#[wasm_bindgen]
extern "C" {
    /// The engine's wasm module, provided by `www/boot.js`.
    #[wasm_bindgen(js_name = ottlaEngine)]
    fn engine_module() -> Promise;
    /// The engine's chunks, once they have been downloaded. The promise never rejects.
    #[wasm_bindgen(js_name = ottlaEngineChunk)]
    fn engine_chunk() -> Promise;
    /// Shows that the engine could not be started, with a Reload button.
    #[wasm_bindgen(js_name = ottlaEngineFailed)]
    fn show_start_failure(reason: &str);
    /// Reloads the page, with the waiting update if there is one.
    #[wasm_bindgen(js_name = ottlaReload)]
    fn reload();
    /// Fetches the text of a lesson.
    #[wasm_bindgen(js_name = ottlaText)]
    fn lesson_text(lesson: &str) -> Promise;
    /// Resolves to whether the browser will still delete the site's data soon; see `www/storage.js`.
    #[wasm_bindgen(js_name = ottlaProtectStorage)]
    fn request_persistence() -> Promise;
    /// The number of the stored lab that this tab had, if the page was reloaded.
    #[wasm_bindgen(js_name = ottlaLabBeforeReload)]
    fn lab_before_reload() -> Option<u32>;
    #[wasm_bindgen(js_name = ottlaRememberLab)]
    fn remember_lab(number: Option<u32>);
    /// Starts the engine's worker; see `www/engine-worker.js`.
    #[wasm_bindgen(js_name = ottlaStartWorker, catch)]
    fn start_worker() -> Result<web_sys::Worker, JsValue>;
}

/// State that lives as long as the window.
#[derive(Default)]
struct Window {
    page: RefCell<Option<Page>>,
    engine: RefCell<Option<Client<Request>>>,
    saving: RefCell<SaveState>,
    has_unsaved_work: Cell<bool>,
    /// The open lesson, which a replacement worker reopens.
    lesson: RefCell<Option<String>>,
    /// Whether the worker runs or opens a shared or replayed run. A crash then says nothing about the user's own lab.
    runs_temporary: Cell<bool>,
    failures: RefCell<Failures>,
    run: RefCell<LastRun>,
    /// The engine crashed repeatedly, so no lab is opened until the user asks for one.
    restarts_stopped: Cell<bool>,
    /// The current worker has sent at least one message.
    has_responded: Cell<bool>,
    /// The site has been updated, so the page must reload before it can start an engine.
    outdated: Cell<bool>,
    persistence_requested: Cell<bool>,
}

thread_local! {
    static WINDOW: Window = Window::default();
}

/// Starts the engine's worker and mounts the UI in place of the static HTML. The live page has no worker.
pub fn start() {
    let root = web_sys::window().and_then(|window| window.document()?.get_element_by_id("app"));
    let Some(root) = root else { return };
    if root.has_attribute("data-live") {
        return ottla_ui::start_live_page(root);
    }
    spawn_engine();
    if let Some(number) = lab_before_reload() {
        send(&SessionRequest::Reloaded(number).into());
    }
    page_cache::watch(stop_if_saved);
    let page = Page::start(root, handle_request);
    WINDOW.with(|window| *window.page.borrow_mut() = Some(page));
    visibility::watch(|hidden| send(&ClockRequest::Hidden(hidden).into()));
    queries::relay(|query| send(&query));
    automation::relay(|request| {
        WINDOW.with(|window| {
            if let Some(page) = &*window.page.borrow() {
                page.forward(request);
            }
        });
    });
    update::watch(|| notify_ui(WindowEvent::Newer));
}

/// Handles a request from the UI.
fn handle_request(request: WindowRequest) {
    match request {
        WindowRequest::Open { lesson, link } => {
            WINDOW.with(|window| *window.lesson.borrow_mut() = lesson);
            match link {
                Some(link) => forward(SessionRequest::OpenLink(link).into()),
                None => open_lab(),
            }
        }
        WindowRequest::Text { lesson } => spawn_local(async move {
            let text = JsFuture::from(lesson_text(&lesson)).await.ok().and_then(|text| text.as_string());
            notify_ui(WindowEvent::Text { lesson, text });
        }),
        WindowRequest::Engine(request) => forward(request),
        WindowRequest::OpenFile(file) => WINDOW.with(|window| {
            if let Some(engine) = &*window.engine.borrow() {
                engine.send_file(&file);
            }
        }),
        WindowRequest::ReportChallenge(outcome) => framed::post_to_parent(&framed::challenge(&outcome)),
        WindowRequest::Restart if WINDOW.with(|window| window.outdated.get()) => reload(),
        WindowRequest::Restart => restart_engine(),
        WindowRequest::Renew => {
            send(&ClockRequest::Hidden(true).into()); // makes the engine save everything
            spawn_local(update::switch());
        }
    }
}

/// Passes a request from the UI to the engine.
fn forward(message: Request) {
    let message = WINDOW.with(|window| match message {
        Request::Session(SessionRequest::Open { ref lesson }) => {
            window.lesson.borrow_mut().clone_from(lesson);
            window.restarts_stopped.set(false);
            message
        }
        Request::Session(SessionRequest::OpenLink(_) | SessionRequest::OpenRun(_)) => {
            window.runs_temporary.set(true);
            message
        }
        // A worker that only lists labs does not know which one crashed.
        Request::Session(SessionRequest::Reset | SessionRequest::ResetTo(_)) if window.restarts_stopped.take() => {
            let lesson = window.lesson.borrow().clone();
            let is_own = !window.runs_temporary.get();
            if is_own { SessionRequest::OpenReset { lesson } } else { SessionRequest::Open { lesson } }.into()
        }
        message => message,
    });
    // The page opens terminals by itself; every other input comes from the learner.
    if matches!(&message, Request::Input(InputRequest::Apply(input)) if *input != LabInput::OpenTerminal) {
        protect_storage();
    }
    send(&message);
}

fn is_saved() -> bool {
    WINDOW.with(|window| matches!(*window.saving.borrow(), SaveState::Saved | SaveState::OtherTab))
}

/// Requests persistent storage at the learner's first input to a stored lab. Before that there is nothing to lose.
fn protect_storage() {
    if is_saved() && !WINDOW.with(|window| window.persistence_requested.replace(true)) {
        spawn_local(async {
            if JsFuture::from(request_persistence()).await.is_ok_and(|expires| expires.is_truthy()) {
                notify_ui(WindowEvent::ForgetsSoon);
            }
        });
    }
}

/// Terminates the worker, which releases its locks, unless its lab is not saved.
fn stop_if_saved() -> bool {
    is_saved() && WINDOW.with(|window| !window.has_unsaved_work.get() && window.engine.take().is_some())
}

/// Starts a new worker and opens the lesson in it.
fn restart_engine() {
    spawn_engine();
    open_lab();
}

fn open_lab() {
    forward(SessionRequest::Open { lesson: WINDOW.with(|window| window.lesson.borrow().clone()) }.into());
}

/// Starts a worker, terminating the previous one.
fn spawn_engine() {
    WINDOW.with(|window| window.has_unsaved_work.set(false));
    // Terminate the old worker first, so that two engines never write to the same storage.
    WINDOW.with(|window| {
        window.engine.borrow_mut().take();
        window.has_responded.set(false);
    });
    // Handle a crash in a separate task: the worker's handlers must not be dropped while one of them is running.
    match start_worker() {
        Ok(worker) => {
            let client =
                Client::connect(worker, handle_update, |failure| spawn_local(async move { handle_crash(failure) }));
            client.send_when_resolved(engine_module());
            client.send_when_resolved(engine_chunk());
            WINDOW.with(|window| *window.engine.borrow_mut() = Some(client));
        }
        Err(error) => {
            set_engine_status("stopped");
            notify_ui(WindowEvent::Died { words: format!("{error:?}"), restarting: false, run: None });
        }
    }
}

fn handle_update(message: Update) {
    WINDOW.with(|window| {
        window.has_responded.set(true);
        window.run.borrow_mut().record(&message);
    });
    match &message {
        Update::Inspect(InspectUpdate::Console { id, response })
        | Update::Code(CodeUpdate::CodeResponse { id, response }) => {
            return queries::answer(*id, response.as_deref());
        }
        Update::Session(SessionUpdate::Ready) if WINDOW.with(|window| window.restarts_stopped.get()) => {}
        Update::Session(SessionUpdate::Ready) => set_engine_status("running"),
        Update::Session(SessionUpdate::Saving(state)) => WINDOW.with(|window| {
            window.runs_temporary.set(*state == SaveState::Temporary);
            window.saving.borrow_mut().clone_from(state);
        }),
        Update::Session(SessionUpdate::StoredAs(number)) => return remember_lab(*number),
        Update::Session(SessionUpdate::UnsavedWork(has_unsaved_work)) => {
            WINDOW.with(|window| window.has_unsaved_work.set(*has_unsaved_work));
        }
        Update::Session(SessionUpdate::Notice(Notice::DamagedRun(_) | Notice::DamagedLink(_))) => {
            WINDOW.with(|window| window.runs_temporary.set(*window.saving.borrow() == SaveState::Temporary));
        }
        Update::Lesson(LessonUpdate::Goals(rows)) => {
            framed::post_to_parent(&WINDOW.with(|window| framed::goals(window.lesson.borrow().as_deref(), rows)));
        }
        Update::Session(SessionUpdate::SwitchingLesson { lesson }) => {
            WINDOW.with(|window| window.lesson.borrow_mut().clone_from(lesson))
        }
        Update::Session(SessionUpdate::Opened { .. }) => {
            WINDOW.with(|window| {
                window.failures.borrow_mut().opened();
                window.restarts_stopped.set(false);
            });
            set_engine_status("running");
            if visibility::is_hidden() {
                send(&ClockRequest::Hidden(true).into()); // a new lab does not know that the tab is hidden
            }
        }
        _ => {}
    }
    WINDOW.with(|window| {
        if let Some(page) = &*window.page.borrow() {
            page.receive(message);
        }
    });
}

/// Replaces a crashed worker. After repeated crashes, the replacement only lists, downloads and deletes labs.
fn handle_crash(failure: WorkerFailure) {
    set_engine_status("stopped");
    let message = match failure {
        WorkerFailure::Failed(message) => message.unwrap_or_else(|| msg!(crash_no_message).to_owned()),
        WorkerFailure::OtherBuild => {
            WINDOW.with(|window| window.outdated.set(true));
            msg!(crash_outdated).to_owned()
        }
    };
    let (run, restarting, has_responded) = WINDOW.with(|window| {
        let run = window.run.take().file(&message);
        let cannot_restart = window.restarts_stopped.get() || window.outdated.get();
        let restarting = !cannot_restart && window.failures.borrow_mut().died(now_ms());
        window.restarts_stopped.set(!restarting);
        (run, restarting, window.has_responded.get())
    });
    if restarting {
        spawn_engine();
        if !WINDOW.with(|window| window.runs_temporary.take()) {
            send(&SessionRequest::AfterCrash.into());
        }
        open_lab();
    } else if has_responded {
        spawn_engine();
    } else {
        WINDOW.with(|window| window.engine.borrow_mut().take());
        show_start_failure(&message);
    }
    // Notify the UI last, so that the new worker receives any requests it makes in response.
    notify_ui(WindowEvent::Died { words: message, restarting, run });
}

fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}

fn send(message: &Request) {
    WINDOW.with(|window| {
        if let Some(engine) = &*window.engine.borrow() {
            engine.send(message);
        }
    });
}

fn notify_ui(event: WindowEvent) {
    WINDOW.with(|window| {
        if let Some(page) = &*window.page.borrow() {
            page.notify(event);
        }
    });
}

fn root() -> Option<web_sys::Element> {
    web_sys::window()?.document()?.document_element()
}

/// Sets `data-engine` on the root element, for styles and tests.
fn set_engine_status(state: &str) {
    if let Some(root) = root() {
        // The attribute name is valid, so this cannot fail.
        drop(root.set_attribute("data-engine", state));
    }
}
