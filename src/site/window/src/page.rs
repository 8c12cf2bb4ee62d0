//! Connects the UI, the engine's worker and the lock that decides which tab owns the saved lab.
//!
//! There is at most one worker, and it learns whether it owns the storage before it opens a lab. A crashed worker is
//! replaced immediately. After repeated crashes, the replacement does not open a lab.

use std::cell::{Cell, RefCell};

use js_sys::Promise;
use ottla_ui::{
    Page,
    host::{WindowEvent, WindowRequest},
};
use ottla_view::{
    LabInput,
    messages::{
        ClockRequest, CodeUpdate, InputRequest, InspectUpdate, LessonUpdate, SessionRequest, SessionUpdate,
        WorkerRequest, WorkerUpdate,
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
    page_cache, persistence, queries,
    tab_lock::{self, Claim, TabLock},
    update, visibility,
};

/// The name of the lock that all tabs of the site share.
const LOCK: &str = "ottla-lab";

#[wasm_bindgen]
extern "C" {
    /// The engine's wasm module, provided by `www/boot.js`.
    #[wasm_bindgen(js_name = ottlaEngine)]
    fn engine_module() -> Promise;
    /// The engine's lazy chunk, once it has been downloaded. The promise never rejects.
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
    /// Starts the engine's worker; see `www/engine-worker.js`.
    #[wasm_bindgen(js_name = ottlaStartWorker, catch)]
    fn start_worker() -> Result<web_sys::Worker, JsValue>;
}

/// State that lives as long as the window.
#[derive(Default)]
struct Window {
    page: RefCell<Option<Page>>,
    engine: RefCell<Option<Client<WorkerRequest>>>,
    lock: RefCell<Option<TabLock>>,
    /// The open lesson, which a replacement worker reopens.
    lesson: RefCell<Option<String>>,
    failures: RefCell<Failures>,
    run: RefCell<LastRun>,
    /// The engine crashed repeatedly, so no lab is opened until the user asks for one.
    given_up: Cell<bool>,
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
    page_cache::watch(stop_if_owner);
    let page = Page::start_with_engine(root, asked, forward);
    WINDOW.with(|window| *window.page.borrow_mut() = Some(page));
    visibility::watch(|hidden| send(&ClockRequest::Hidden(hidden).into()));
    queries::relay(|query| send(&query.into()));
    automation::relay(|request| {
        WINDOW.with(|window| {
            if let Some(page) = &*window.page.borrow() {
                page.forward(request);
            }
        });
    });
    update::watch(|| tell(WindowEvent::Newer));
}

/// Handles a request from the UI.
fn asked(request: WindowRequest) {
    match request {
        WindowRequest::Open { lesson } => {
            WINDOW.with(|window| *window.lesson.borrow_mut() = lesson);
            spawn_local(claim(false));
        }
        WindowRequest::Text { lesson } => spawn_local(async move {
            let text = JsFuture::from(lesson_text(&lesson)).await.ok().and_then(|text| text.as_string());
            tell(WindowEvent::Text { lesson, text });
        }),
        WindowRequest::Engine(request) => forward(request.into()),
        WindowRequest::OpenFile(file) => WINDOW.with(|window| {
            if let Some(engine) = &*window.engine.borrow() {
                engine.send_file(&file);
            }
        }),
        WindowRequest::ReportChallenge(outcome) => framed::tell(&framed::challenge(&outcome)),
        WindowRequest::TakeOver => spawn_local(claim(true)),
        WindowRequest::Restart if WINDOW.with(|window| window.outdated.get()) => reload(),
        WindowRequest::Restart => renew(),
        WindowRequest::Renew => {
            send(&ClockRequest::Hidden(true).into()); // makes the engine save everything
            spawn_local(update::switch());
        }
    }
}

/// Passes a request from the UI to the engine.
fn forward(message: WorkerRequest) {
    if let WorkerRequest::Session(SessionRequest::OpenLesson { lesson }) = &message {
        WINDOW.with(|window| window.lesson.borrow_mut().clone_from(lesson));
    }
    // The page opens terminals by itself; every other input comes from the learner.
    if matches!(&message, WorkerRequest::Input(InputRequest::Apply(input)) if *input != LabInput::OpenTerminal) {
        protect_storage();
    }
    match message {
        // A worker that only lists labs does not yet know whether it owns the storage.
        WorkerRequest::Session(SessionRequest::OpenLesson { .. }) if WINDOW.with(|window| window.given_up.get()) => {
            open(false)
        }
        WorkerRequest::Session(SessionRequest::Reset) if WINDOW.with(|window| window.given_up.get()) => open(true),
        message => send(&message),
    }
}

/// Requests the storage lock, then opens the saved lab, or an in-memory lab if the lock is taken. A takeover starts a
/// new worker, because the current one runs a different lab.
async fn claim(take_over: bool) {
    let lock = match tab_lock::claim(&ottla_ui::storage_name(LOCK), take_over, lost).await {
        Claim::Granted(lock) => Some(lock),
        Claim::Taken => None,
    };
    let owned = lock.is_some();
    WINDOW.with(|window| *window.lock.borrow_mut() = lock);
    tell(WindowEvent::Storage { owned });
    if take_over { renew() } else { open(false) }
}

/// Requests persistent storage at the learner's first input to a stored lab. Before that there is nothing to lose.
fn protect_storage() {
    if WINDOW.with(|window| window.lock.borrow().is_some() && !window.persistence_requested.replace(true)) {
        spawn_local(async {
            if persistence::ask().await {
                tell(WindowEvent::ForgetsSoon);
            }
        });
    }
}

/// Handles another tab taking the lock. This tab stops saving, and its lab continues in memory.
fn lost() {
    if WINDOW.with(|window| window.lock.borrow_mut().take()).is_some() {
        send(&SessionRequest::Release.into());
        tell(WindowEvent::Storage { owned: false });
    }
}

/// Terminates the worker and releases the lock, if this tab owns the storage. Otherwise the worker must survive,
/// because its lab is not saved.
fn stop_if_owner() -> bool {
    WINDOW.with(|window| {
        let Some(_lock) = window.lock.take() else { return false };
        window.engine.take();
        true
    })
}

/// Starts a new worker and opens the lesson in it.
fn renew() {
    spawn_engine();
    open(false);
}

/// Tells the worker to open the saved lab, or a new one if `afresh` is set.
fn open(afresh: bool) {
    let (lesson, owns_storage) = WINDOW.with(|window| {
        window.given_up.set(false);
        (window.lesson.borrow().clone(), window.lock.borrow().is_some())
    });
    send(&SessionRequest::Open { lesson, owns_storage, afresh }.into());
}

/// Starts a worker, terminating the previous one.
fn spawn_engine() {
    // Terminate the old worker first, so that two engines never write to the same storage.
    WINDOW.with(|window| {
        window.engine.borrow_mut().take();
        window.has_responded.set(false);
    });
    // Handle a crash in a separate task: the worker's handlers must not be dropped while one of them is running.
    match start_worker() {
        Ok(worker) => {
            let client = Client::connect(worker, handle_update, |death| spawn_local(async move { died(death) }));
            client.hand(engine_module());
            client.hand(engine_chunk());
            WINDOW.with(|window| *window.engine.borrow_mut() = Some(client));
        }
        Err(error) => {
            mark("stopped");
            tell(WindowEvent::Died { words: format!("{error:?}"), restarting: false, run: None });
        }
    }
}

fn handle_update(message: WorkerUpdate) {
    WINDOW.with(|window| {
        window.has_responded.set(true);
        window.run.borrow_mut().follow(&message);
    });
    match &message {
        WorkerUpdate::Inspect(InspectUpdate::Console { id, response })
        | WorkerUpdate::Code(CodeUpdate::CodeResponse { id, response }) => {
            return queries::answer(*id, response.as_deref());
        }
        WorkerUpdate::Session(SessionUpdate::Ready) if WINDOW.with(|window| window.given_up.get()) => {}
        WorkerUpdate::Session(SessionUpdate::Ready) => mark("running"),
        WorkerUpdate::Session(SessionUpdate::StorageLost) => lost(),
        WorkerUpdate::Lesson(LessonUpdate::Goals(rows)) => {
            framed::tell(&WINDOW.with(|window| framed::goals(window.lesson.borrow().as_deref(), rows)));
        }
        WorkerUpdate::Session(SessionUpdate::GoesTo { lesson }) => {
            WINDOW.with(|window| window.lesson.borrow_mut().clone_from(lesson))
        }
        WorkerUpdate::Session(SessionUpdate::Opened { .. }) => {
            WINDOW.with(|window| {
                window.failures.borrow_mut().opened();
                window.given_up.set(false);
            });
            mark("running");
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
fn died(death: WorkerFailure) {
    mark("stopped");
    let words = match death {
        WorkerFailure::Failed(words) => words.unwrap_or_else(|| msg!(crash_no_message).to_owned()),
        WorkerFailure::OtherBuild => {
            WINDOW.with(|window| window.outdated.set(true));
            msg!(crash_outdated).to_owned()
        }
    };
    let (run, restarting, of_use) = WINDOW.with(|window| {
        let run = window.run.take().file(&words);
        let is_hopeless = window.given_up.get() || window.outdated.get();
        let restarting = !is_hopeless && window.failures.borrow_mut().died(now_ms());
        window.given_up.set(!restarting);
        (run, restarting, window.has_responded.get())
    });
    if restarting {
        spawn_engine();
        send(&SessionRequest::AfterCrash.into());
        open(false);
    } else if of_use {
        spawn_engine();
    } else {
        WINDOW.with(|window| window.engine.borrow_mut().take());
        show_start_failure(&words);
    }
    // Notify the UI last, so that the new worker receives any requests it makes in response.
    tell(WindowEvent::Died { words, restarting, run });
}

fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}

fn send(message: &WorkerRequest) {
    WINDOW.with(|window| {
        if let Some(engine) = &*window.engine.borrow() {
            engine.send(message);
        }
    });
}

fn tell(event: WindowEvent) {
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
fn mark(state: &str) {
    if let Some(root) = root() {
        // The attribute name is valid, so this cannot fail.
        drop(root.set_attribute("data-engine", state));
    }
}
