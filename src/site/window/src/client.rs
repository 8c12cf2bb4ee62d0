//! The window's connection to the engine, which runs in a dedicated module worker.
//!
//! Messages sent before the worker is ready are queued and then posted in order. A crash is reported once, and never
//! after the client has been dropped.

use std::{cell::RefCell, marker::PhantomData, rc::Rc};

use gloo_timers::callback::Timeout;
use js_sys::Promise;
use serde::{Serialize, de::DeserializeOwned};
use wasm_bindgen::{JsCast, prelude::*};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{ErrorEvent, MessageEvent, Worker, WorkerOptions, WorkerType};

use ottla_view::envelope::{FromWorker, decode, encode};

use crate::messages::msg;

/// How long the `error` event waits for the panic message, which arrives separately, in milliseconds.
const PANIC_MESSAGE_WAIT_MS: u32 = 100;

#[wasm_bindgen]
extern "C" {
    /// Shows the progress of the Python interpreter's download, provided by `www/boot.js`.
    #[wasm_bindgen(js_name = ottlaPythonStatus)]
    fn show_python_status(status: &JsValue);
}

/// Messages queued until the worker is ready; `None` once it is.
type PendingMessages = Rc<RefCell<Option<Vec<String>>>>;

/// Why a worker can no longer be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkerFailure {
    /// It crashed with this message. `None` if there was no message, as when it runs out of memory.
    Failed(Option<String>),
    /// It loaded files from a different build than the page.
    OtherBuild,
}

type OnFailure = Box<dyn FnOnce(WorkerFailure)>;

/// Reports a worker's crash at most once.
struct CrashReporter {
    on_failure: RefCell<Option<OnFailure>>,
    /// The first panic message. Later panics are usually consequences of the first.
    panic_message: RefCell<Option<String>>,
}

impl CrashReporter {
    fn report(&self, failure: WorkerFailure) {
        let on_failure = self.on_failure.borrow_mut().take();
        if let Some(on_failure) = on_failure {
            on_failure(failure);
        }
    }
}

/// A running worker. Dropping it terminates the worker.
pub struct Client<In> {
    worker: Worker,
    pending: PendingMessages,
    crash_reporter: Rc<CrashReporter>,
    messages: PhantomData<fn(In)>,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut(ErrorEvent)>,
}

impl<In: Serialize> Client<In> {
    /// Starts a named worker from `url`, which is relative to the page. `on_message` receives its messages. `on_failure`
    /// is called when it becomes unusable; the caller should then drop it and start another.
    ///
    /// # Errors
    /// Fails if the browser does not support module workers or blocks this one.
    pub fn spawn<Out: DeserializeOwned + 'static>(
        url: &str,
        name: &str,
        on_message: impl Fn(Out) + 'static,
        on_failure: impl FnOnce(WorkerFailure) + 'static,
    ) -> Result<Self, JsValue> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        options.set_name(name);
        Ok(Self::connect(Worker::new_with_options(url, &options)?, on_message, on_failure))
    }

    /// Like [`Client::spawn`], for a worker that has just been started.
    pub(crate) fn connect<Out: DeserializeOwned + 'static>(
        worker: Worker,
        on_message: impl Fn(Out) + 'static,
        on_failure: impl FnOnce(WorkerFailure) + 'static,
    ) -> Self {
        let pending: PendingMessages = Rc::new(RefCell::new(Some(Vec::new())));
        let crash_reporter = Rc::new(CrashReporter {
            on_failure: RefCell::new(Some(Box::new(on_failure))),
            panic_message: RefCell::default(),
        });
        let on_message = message_handler(worker.clone(), pending.clone(), on_message, crash_reporter.clone());
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        let on_error = error_handler(crash_reporter.clone());
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Self { worker, pending, crash_reporter, messages: PhantomData, _on_message: on_message, _on_error: on_error }
    }

    /// Posts the promise's value, which the worker needs to start, once it resolves. A rejection is reported as a
    /// crash.
    pub fn send_when_resolved(&self, start: Promise) {
        let (worker, crash_reporter) = (self.worker.clone(), self.crash_reporter.clone());
        spawn_local(async move {
            let posted = JsFuture::from(start).await.and_then(|start| worker.post_message(&start));
            let Err(error) = posted else { return };
            let name = js_sys::Reflect::get(&error, &"name".into()).ok().and_then(|name| name.as_string());
            crash_reporter.report(match name.as_deref() {
                Some("OtherBuild") => WorkerFailure::OtherBuild,
                _ => {
                    WorkerFailure::Failed(Some(msg!(crash_load_error, error = js_sys::Object::from(error).to_string())))
                }
            });
        });
    }

    /// Posts a file without queueing. The user chose it in the page, so the worker is already ready.
    pub fn send_file(&self, file: &web_sys::File) {
        if let Err(error) = self.worker.post_message(file) {
            web_sys::console::error_1(&error);
        }
    }

    /// Sends a message, or queues it until the worker is ready.
    pub fn send(&self, message: &In) {
        let text = encode(message);
        match self.pending.borrow_mut().as_mut() {
            Some(pending) => pending.push(text),
            None => post(&self.worker, &text),
        }
    }
}

impl<In> Drop for Client<In> {
    fn drop(&mut self) {
        self.crash_reporter.on_failure.borrow_mut().take();
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

fn message_handler<Out: DeserializeOwned + 'static>(
    worker: Worker,
    pending: PendingMessages,
    on_message: impl Fn(Out) + 'static,
    crash_reporter: Rc<CrashReporter>,
) -> Closure<dyn FnMut(MessageEvent)> {
    Closure::new(move |event: MessageEvent| {
        if let Some((name, blob)) = file_in(&event.data()) {
            ottla_ui::offer_file(&name, &blob);
            return;
        }
        if let Some(status) = js_sys::Reflect::get(&event.data(), &"python".into()).ok().filter(JsValue::is_object) {
            return show_python_status(&status);
        }
        match decode::<FromWorker<Out>>(&event.data().as_string().unwrap_or_default()) {
            Ok(FromWorker::Ready) => {
                let queued = pending.borrow_mut().take();
                queued.into_iter().flatten().for_each(|text| post(&worker, &text));
            }
            Ok(FromWorker::Message(message)) => on_message(message),
            Ok(FromWorker::Panicked(panic_message)) => {
                crash_reporter.panic_message.borrow_mut().get_or_insert(panic_message);
            }
            Ok(FromWorker::OtherBuild) => crash_reporter.report(WorkerFailure::OtherBuild),
            Err(error) => crash_reporter.report(WorkerFailure::Failed(Some(msg!(crash_invalid_message, error)))),
        }
    })
}

fn error_handler(crash_reporter: Rc<CrashReporter>) -> Closure<dyn FnMut(ErrorEvent)> {
    Closure::new(move |event: ErrorEvent| {
        event.prevent_default(); // avoid reporting the error twice
        let (crash_reporter, event_message) = (crash_reporter.clone(), error_message(&event));
        Timeout::new(PANIC_MESSAGE_WAIT_MS, move || {
            let panic_message = crash_reporter.panic_message.borrow_mut().take();
            crash_reporter.report(WorkerFailure::Failed(panic_message.or(event_message)));
        })
        .forget();
    })
}

/// Extracts a file's name and contents from a message. Files are posted as blobs rather than as JSON.
fn file_in(data: &JsValue) -> Option<(String, web_sys::Blob)> {
    let parts = data.dyn_ref::<js_sys::Array>()?;
    Some((parts.get(0).as_string()?, parts.get(1).dyn_into().ok()?))
}

fn post(worker: &Worker, text: &str) {
    // Posting a string cannot fail, because strings can always be cloned.
    if let Err(error) = worker.post_message(&text.into()) {
        web_sys::console::error_1(&error);
    }
}

/// The message for an `error` event. A script that fails to load has no message of its own. Running out of memory or
/// aborting without a panic only reports `unreachable`, which gives `None`.
fn error_message(event: &ErrorEvent) -> Option<String> {
    let message = js_sys::Reflect::get(event, &"message".into()).ok().and_then(|message| message.as_string());
    let Some(message) = message.filter(|text| !text.is_empty()) else { return Some(msg!(crash_not_loaded).into()) };
    (!message.contains("unreachable")).then_some(message)
}
