//! The window's half: the components, the engine's worker, and the lock that says which tab owns the kept lab.
//!
//! Serves `src/main.rs`. Invariants: there is at most one worker, and it was told whether it owns the storage before anything
//! else; a worker that died is replaced at once, unless it keeps dying: then one that opens no lab takes its place.

use std::cell::{Cell, RefCell};

use js_sys::Promise;
use ottla_ui::{
    Page,
    host::{WindowEvent, WindowRequest},
};
use ottla_view::{
    LabInput,
    messages::{
        ClockRequest, InputRequest, InspectUpdate, LessonUpdate, Request, SessionRequest, SessionUpdate, Update,
    },
};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::{
    client::{Client, Death},
    console,
    failures::Failures,
    framed,
    last_run::LastRun,
    messages::msg,
    newer, persistence, sight,
    tab_lock::{self, Claim, TabLock},
};

/// The lock's name: all tabs of the site share it.
const LOCK: &str = "ottla-lab";

#[wasm_bindgen]
extern "C" {
    /// The engine's module for a worker; `www/boot.js` has it.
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
    /// The text of a lesson.
    #[wasm_bindgen(js_name = ottlaText)]
    fn lesson_text(lesson: &str) -> Promise;
    /// The address of the worker's script, by `www/boot.js`, too.
    #[wasm_bindgen(js_name = ottlaWorker)]
    fn worker_address() -> String;
}

/// What lives as long as the window.
#[derive(Default)]
struct Window {
    page: RefCell<Option<Page>>,
    engine: RefCell<Option<Client<Request>>>,
    lock: RefCell<Option<TabLock>>,
    /// The lesson that is open; a new worker opens it again.
    lesson: RefCell<Option<String>>,
    failures: RefCell<Failures>,
    run: RefCell<LastRun>,
    /// No lab is to be opened unless a person asks for it: engines kept dying.
    given_up: Cell<bool>,
    /// The present worker has said something.
    heard: Cell<bool>,
    /// The site has another build by now: only a page that is loaded again can start an engine.
    outdated: Cell<bool>,
    persistence_requested: Cell<bool>,
}

thread_local! {
    static WINDOW: Window = Window::default();
}

/// Starts the engine's worker and puts the page in place of what the HTML showed.
pub fn start() {
    let root = web_sys::window().and_then(|window| window.document()?.get_element_by_id("app"));
    let Some(root) = root else { return };
    spawn_engine();
    let page = Page::start(root, asked);
    WINDOW.with(|window| *window.page.borrow_mut() = Some(page));
    sight::watch(|hidden| send(&ClockRequest::Hidden(hidden).into()));
    console::relay_queries(|query| send(&query.into()));
    newer::watch(|| tell(WindowEvent::Newer));
}

/// The page asks for something.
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
        WindowRequest::Engine(message) => {
            if let Request::Session(SessionRequest::OpenLesson { lesson }) = &message {
                WINDOW.with(|window| window.lesson.borrow_mut().clone_from(lesson));
            }
            // The page opens terminals by itself; every other input comes from the learner.
            if matches!(&message, Request::Input(InputRequest::Apply(input)) if *input != LabInput::OpenTerminal) {
                protect_storage();
            }
            match message {
                // The worker that lists labs was not told whether it may open one.
                Request::Session(SessionRequest::OpenLesson { .. }) if WINDOW.with(|window| window.given_up.get()) => {
                    open(false)
                }
                Request::Session(SessionRequest::Reset) if WINDOW.with(|window| window.given_up.get()) => open(true),
                message => send(&message),
            }
        }
        WindowRequest::OpenFile(file) => WINDOW.with(|window| {
            if let Some(engine) = &*window.engine.borrow() {
                engine.send_file(&file);
            }
        }),
        WindowRequest::TakeOver => spawn_local(claim(true)),
        WindowRequest::Restart if WINDOW.with(|window| window.outdated.get()) => reload(),
        WindowRequest::Restart => renew(),
        WindowRequest::Renew => {
            send(&ClockRequest::Hidden(true).into()); // it writes down all it has
            spawn_local(newer::switch());
        }
    }
}

/// Asks for the kept lab and opens it, or a lab in memory. Taken over, it is opened by a new worker: the old one's lab is another.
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

/// Another tab took the kept lab: from now on this one writes nothing, and what runs here goes on in memory.
fn lost() {
    if WINDOW.with(|window| window.lock.borrow_mut().take()).is_some() {
        send(&SessionRequest::Release.into());
        tell(WindowEvent::Storage { owned: false });
    }
}

/// A new worker opens the lesson.
fn renew() {
    spawn_engine();
    open(false);
}

/// The first message to a worker that is to open a lab: as it was kept, or afresh.
fn open(afresh: bool) {
    let (lesson, owns_storage) = WINDOW.with(|window| {
        window.given_up.set(false);
        (window.lesson.borrow().clone(), window.lock.borrow().is_some())
    });
    send(&SessionRequest::Open { lesson, owns_storage, afresh }.into());
}

/// Starts a worker; one that ran before ends.
fn spawn_engine() {
    // The old one goes first: two engines never write to one storage.
    WINDOW.with(|window| {
        window.engine.borrow_mut().take();
        window.heard.set(false);
    });
    // The death is dealt with in a task of its own: the worker's handlers must not be dropped while one of them runs.
    let spawned = Client::spawn(&worker_address(), "engine", heard, |death| spawn_local(async move { died(death) }));
    match spawned {
        Ok(client) => {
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

fn heard(message: Update) {
    WINDOW.with(|window| {
        window.heard.set(true);
        window.run.borrow_mut().record(&message);
    });
    match &message {
        Update::Inspect(InspectUpdate::Console { id, response }) => return console::answer(*id, response.as_deref()),
        Update::Session(SessionUpdate::Ready) if WINDOW.with(|window| window.given_up.get()) => {}
        Update::Session(SessionUpdate::Ready) => mark("running"),
        Update::Session(SessionUpdate::StorageLost) => lost(),
        Update::Lesson(LessonUpdate::Goals(rows)) => {
            framed::tell(&WINDOW.with(|window| framed::goals(window.lesson.borrow().as_deref(), rows)));
        }
        Update::Session(SessionUpdate::GoesTo { lesson }) => {
            WINDOW.with(|window| window.lesson.borrow_mut().clone_from(lesson))
        }
        Update::Session(SessionUpdate::Opened { .. }) => {
            WINDOW.with(|window| {
                window.failures.borrow_mut().opened();
                window.given_up.set(false);
            });
            mark("running");
            if sight::is_hidden() {
                send(&ClockRequest::Hidden(true).into()); // a new lab knows nothing of the tab
            }
        }
        _ => {}
    }
    tell(WindowEvent::Engine(Box::new(message)));
}

/// Another worker takes the place of one that died. When engines keep dying it opens no lab: it only lists, saves and deletes them.
fn died(death: Death) {
    mark("stopped");
    let words = match death {
        Death::Failed(words) => words.unwrap_or_else(|| msg!(crash_no_message).to_owned()),
        Death::OtherBuild => {
            WINDOW.with(|window| window.outdated.set(true));
            msg!(crash_outdated).to_owned()
        }
    };
    let (run, restarting, of_use) = WINDOW.with(|window| {
        let run = window.run.take().file(&words);
        let is_hopeless = window.given_up.get() || window.outdated.get();
        let restarting = !is_hopeless && window.failures.borrow_mut().died(now_ms());
        window.given_up.set(!restarting);
        (run, restarting, window.heard.get())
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
    // Now there is a worker again that hears what the page asks for.
    tell(WindowEvent::Died { words, restarting, run });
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

/// Styles and tests read the engine's state from the page's root.
fn mark(state: &str) {
    if let Some(root) = root() {
        // An attribute of this name can always be set.
        drop(root.set_attribute("data-engine", state));
    }
}
