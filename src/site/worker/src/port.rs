//! The worker's side of the message channel to the window. `Ready` is posted once, after the handler is installed.

use std::{cell::RefCell, marker::PhantomData};

use serde::{Serialize, de::DeserializeOwned};
use wasm_bindgen::{JsCast, prelude::*};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use ottla_view::envelope::{FromWorker, decode, encode};

/// Where the worker posts its messages. Cheap to clone; timers and promises may hold one.
#[derive(Debug)]
pub struct Port<Out> {
    scope: DedicatedWorkerGlobalScope,
    messages: PhantomData<fn(Out)>,
}

impl<Out> Clone for Port<Out> {
    fn clone(&self) -> Self {
        Self { scope: self.scope.clone(), messages: PhantomData }
    }
}

impl<Out: Serialize> Port<Out> {
    /// The port of this worker. From now on, a panic's message is posted to the window too.
    pub(crate) fn new() -> Self {
        post_panics();
        Self { scope: js_sys::global().unchecked_into(), messages: PhantomData }
    }

    /// Posts a message to the window.
    pub fn post(&self, message: &Out) {
        self.post_text(&encode(&FromWorker::Message(message)));
    }

    /// Sends a file to the window, which offers it for download.
    pub fn post_file(&self, name: &str, blob: &web_sys::Blob) {
        if let Err(error) = self.scope.post_message(&js_sys::Array::of2(&name.into(), blob)) {
            web_sys::console::error_1(&error);
        }
    }

    fn post_text(&self, text: &str) {
        // A string can always be cloned, so posting one does not fail.
        if let Err(error) = self.scope.post_message(&text.into()) {
            web_sys::console::error_1(&error);
        }
    }
}

/// Calls `handler` with each file that the window sends, for the lifetime of the worker.
pub fn on_file(handler: impl Fn(web_sys::File) + 'static) {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        if let Ok(file) = event.data().dyn_into() {
            handler(file);
        }
    });
    // Adding a message listener to a worker does not fail.
    drop(scope.add_event_listener_with_callback("message", on_message.as_ref().unchecked_ref()));
    on_message.forget();
}

/// Installs a panic hook that posts the panic message to the window before the worker dies.
fn post_panics() {
    std::panic::set_hook(Box::new(|panic| {
        console_error_panic_hook::hook(panic);
        let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
        // There is nothing left to do if it fails.
        drop(scope.post_message(&encode(&FromWorker::<()>::Panicked(panic.to_string())).into()));
    }));
}

/// Creates the worker's handler with `start`, calls it with each message from the window, and posts `Ready`.
///
/// A malformed message is logged to the console and ignored.
pub fn serve<In, Out, Handler>(start: impl FnOnce(Port<Out>) -> Handler)
where
    In: DeserializeOwned + 'static,
    Out: Serialize + 'static,
    Handler: FnMut(In) + 'static,
{
    let port = Port::new();
    let handler = RefCell::new(start(port.clone()));
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        let Some(text) = event.data().as_string() else { return }; // a file
        match decode::<In>(&text) {
            Ok(message) => (handler.borrow_mut())(message),
            Err(error) => web_sys::console::error_1(&format!("no message: {error}").into()),
        }
    });
    port.scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget(); // needed for the lifetime of the worker
    port.post_text(&encode(&FromWorker::<Out>::Ready));
}
