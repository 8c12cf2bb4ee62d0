//! The window's side of the message pump: one dedicated module worker.
//!
//! Serves the page. Invariants: nothing is posted before the worker is ready (what is sent earlier waits here, in order);
//! a worker that died is said to be dead once, and one that was dropped never.

use std::{cell::RefCell, marker::PhantomData, rc::Rc};

use gloo_timers::callback::Timeout;
use js_sys::Promise;
use serde::{Serialize, de::DeserializeOwned};
use wasm_bindgen::{JsCast, prelude::*};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{ErrorEvent, MessageEvent, Worker, WorkerOptions, WorkerType};

use ottla_view::envelope::{FromWorker, decode, encode};

use crate::messages::msg;

/// The browser's event and the words of a panic travel apart: so long one waits for the other, in milliseconds.
const WORDS_MS: u32 = 100;

/// What has been sent and not been posted yet; `None`: the worker is ready.
type Waiting = Rc<RefCell<Option<Vec<String>>>>;

/// Why a worker is of no use any more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Death {
    /// It failed with these words; `None`: without any, as a program does that gets no memory.
    Failed(Option<String>),
    /// What came for it is of another build than the page.
    OtherBuild,
}

type OnDeath = Box<dyn FnOnce(Death)>;

/// Told of a death once.
struct Mourner {
    on_death: RefCell<Option<OnDeath>>,
    /// The first words are the cause; a worker that has panicked may go on to stumble over what it left.
    words: RefCell<Option<String>>,
}

impl Mourner {
    fn tell(&self, death: Death) {
        let on_death = self.on_death.borrow_mut().take();
        if let Some(on_death) = on_death {
            on_death(death);
        }
    }
}

/// A running worker. Dropping it ends the worker.
pub struct Client<In> {
    worker: Worker,
    waiting: Waiting,
    mourner: Rc<Mourner>,
    messages: PhantomData<fn(In)>,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut(ErrorEvent)>,
}

impl<In: Serialize> Client<In> {
    /// Starts the worker at `url` (relative to the page) under a name. `on_message` gets what it posts; `on_death` gets to know when it
    /// is of no use any more: drop it and start another.
    ///
    /// # Errors
    /// The browser has no module workers, or forbids this one.
    pub fn spawn<Out: DeserializeOwned + 'static>(
        url: &str,
        name: &str,
        on_message: impl Fn(Out) + 'static,
        on_death: impl FnOnce(Death) + 'static,
    ) -> Result<Self, JsValue> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        options.set_name(name);
        let worker = Worker::new_with_options(url, &options)?;
        let waiting: Waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let mourner = Rc::new(Mourner { on_death: RefCell::new(Some(Box::new(on_death))), words: RefCell::default() });
        let on_message = message_handler(worker.clone(), waiting.clone(), on_message, mourner.clone());
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        let on_error = error_handler(mourner.clone());
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Ok(Self { worker, waiting, mourner, messages: PhantomData, _on_message: on_message, _on_error: on_error })
    }

    /// Hands over what the worker starts with, as soon as it is there; a worker that gets nothing is of no use.
    pub fn hand(&self, start: Promise) {
        let (worker, mourner) = (self.worker.clone(), self.mourner.clone());
        spawn_local(async move {
            let handed = JsFuture::from(start).await.and_then(|start| worker.post_message(&start));
            let Err(error) = handed else { return };
            let name = js_sys::Reflect::get(&error, &"name".into()).ok().and_then(|name| name.as_string());
            mourner.tell(match name.as_deref() {
                Some("OtherBuild") => Death::OtherBuild,
                _ => Death::Failed(Some(msg!(crash_load_error, error = js_sys::Object::from(error).to_string()))),
            });
        });
    }

    /// Hands a file over. The person chose it in the page, so the worker is ready by then.
    pub fn send_file(&self, file: &web_sys::File) {
        if let Err(error) = self.worker.post_message(file) {
            web_sys::console::error_1(&error);
        }
    }

    /// Sends a message; it is posted as soon as the worker is ready.
    pub fn send(&self, message: &In) {
        let text = encode(message);
        match self.waiting.borrow_mut().as_mut() {
            Some(waiting) => waiting.push(text),
            None => post(&self.worker, &text),
        }
    }
}

impl<In> Drop for Client<In> {
    fn drop(&mut self) {
        self.mourner.on_death.borrow_mut().take();
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

fn message_handler<Out: DeserializeOwned + 'static>(
    worker: Worker,
    waiting: Waiting,
    on_message: impl Fn(Out) + 'static,
    mourner: Rc<Mourner>,
) -> Closure<dyn FnMut(MessageEvent)> {
    Closure::new(move |event: MessageEvent| {
        if let Some((name, blob)) = file_in(&event.data()) {
            ottla_ui::offer_file(&name, &blob);
            return;
        }
        match decode::<FromWorker<Out>>(&event.data().as_string().unwrap_or_default()) {
            Ok(FromWorker::Ready) => {
                let waited = waiting.borrow_mut().take();
                waited.into_iter().flatten().for_each(|text| post(&worker, &text));
            }
            Ok(FromWorker::Message(message)) => on_message(message),
            Ok(FromWorker::Panicked(words)) => {
                mourner.words.borrow_mut().get_or_insert(words);
            }
            Ok(FromWorker::OtherBuild) => mourner.tell(Death::OtherBuild),
            Err(error) => mourner.tell(Death::Failed(Some(msg!(crash_invalid_message, error)))),
        }
    })
}

fn error_handler(mourner: Rc<Mourner>) -> Closure<dyn FnMut(ErrorEvent)> {
    Closure::new(move |event: ErrorEvent| {
        event.prevent_default(); // it is told here, not twice
        let (mourner, said) = (mourner.clone(), words_of(&event));
        Timeout::new(WORDS_MS, move || {
            let words = mourner.words.borrow_mut().take();
            mourner.tell(Death::Failed(words.or(said)));
        })
        .forget();
    })
}

/// The file in a message, if it is one: files travel as themselves, beside the texts.
fn file_in(data: &JsValue) -> Option<(String, web_sys::Blob)> {
    let parts = data.dyn_ref::<js_sys::Array>()?;
    Some((parts.get(0).as_string()?, parts.get(1).dyn_into().ok()?))
}

fn post(worker: &Worker, text: &str) {
    // A string can always be cloned: posting one does not fail.
    if let Err(error) = worker.post_message(&text.into()) {
        web_sys::console::error_1(&error);
    }
}

/// A script that cannot be loaded gives an event without a message; one that has no more memory, or was ended without a panic, only
/// says that it was where it should not be.
fn words_of(event: &ErrorEvent) -> Option<String> {
    let message = js_sys::Reflect::get(event, &"message".into()).ok().and_then(|message| message.as_string());
    let Some(message) = message.filter(|text| !text.is_empty()) else { return Some(msg!(crash_not_loaded).into()) };
    (!message.contains("unreachable")).then_some(message)
}
