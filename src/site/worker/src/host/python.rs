//! Runs Python programs in instances of the interpreter's wasm module, which `www/interpreter/python.js` downloads on first use.
//!
//! A run must not depend on when the module arrives. A program announces itself shortly before it starts, and virtual
//! time then stops until the module is there ([`hold_time`]). A replay that finds it missing is discarded and repeated
//! ([`without_download`]). In all other cases the worker blocks on the download.

use gloo_timers::future::TimeoutFuture;
use ottla_interpreter::{Backend, Failure, Instance};
use ottla_lab::Lab;
use ottla_world::Time;
use std::cell::Cell;
use wasm_bindgen::prelude::*;

/// How much later than its announcement a program may start, in milliseconds of virtual time.
const LOOKAHEAD_MS: u64 = 500;
/// The interval at which [`ready_unless`] checks, in milliseconds.
const POLL_MS: u32 = 30;

#[wasm_bindgen]
extern "C" {
    /// Starts the download, unless it has been started. It is retried until it succeeds, and the page shows its progress.
    #[wasm_bindgen(js_namespace = ottlaPython)]
    pub fn preload();
    /// Whether the module has arrived.
    #[wasm_bindgen(js_namespace = ottlaPython, js_name = isReady)]
    pub fn is_ready() -> bool;
    #[wasm_bindgen(js_namespace = ottlaPython, js_name = downloadSync, catch)]
    fn download_sync() -> Result<(), js_sys::Error>;
    #[wasm_bindgen(js_namespace = ottlaPython, catch)]
    fn instantiate() -> Result<WasmInstance, js_sys::Error>;

    type WasmInstance;
    #[wasm_bindgen(method, catch)]
    fn respond(this: &WasmInstance, request: &[u8]) -> Result<Vec<u8>, JsValue>;
    #[wasm_bindgen(method, js_name = isOutOfFuel)]
    fn is_out_of_fuel(this: &WasmInstance) -> bool;
    #[wasm_bindgen(method, js_name = hasGrown)]
    fn has_grown(this: &WasmInstance) -> bool;
}

thread_local! {
    /// Inside [`without_download`], whether a program has needed the missing module.
    static WAS_MISSED: Cell<Option<bool>> = const { Cell::new(None) };
    /// The time and the number of inputs of the lab that [`hold_time`] last found to need the module.
    static HELD_AT: Cell<Option<(Time, usize)>> = const { Cell::new(None) };
    /// Whether [`hold_time`] has withdrawn an announcement.
    static HAS_WITHDRAWN: Cell<bool> = const { Cell::new(false) };
}

/// The interpreter backend for the browser.
pub(super) struct WasmInstances;

impl Backend for WasmInstances {
    fn spawn(&self) -> Result<Box<dyn Instance>, Failure> {
        if !is_ready() && WAS_MISSED.get().is_some() {
            WAS_MISSED.set(Some(true));
            return Err(Failure::NoBackend);
        }
        // If this fails, the worker must end before it saves a run in which the program did not start.
        download_sync().unwrap_or_else(|error| panic!("Python could not be downloaded ({})", error.message()));
        match instantiate() {
            Ok(instance) => Ok(Box::new(instance)),
            Err(error) => Err(Failure::NotStarted(error.message().into())),
        }
    }

    fn is_ready(&self) -> bool {
        is_ready()
    }
}

impl Instance for WasmInstance {
    fn exchange(&mut self, request: &[u8]) -> Result<Vec<u8>, Failure> {
        self.respond(request).map_err(|_| if self.is_out_of_fuel() { Failure::TooSlow } else { Failure::Crashed })
    }

    fn is_reusable(&self) -> bool {
        !self.has_grown()
    }
}

/// Downloads the module and waits for it.
pub async fn ready() {
    ready_unless(|| false).await;
}

/// Downloads the module and waits until it has arrived or `is_cancelled` returns `true`.
pub(super) async fn ready_unless(is_cancelled: impl Fn() -> bool) {
    preload();
    while !is_ready() && !is_cancelled() {
        TimeoutFuture::new(POLL_MS).await;
    }
}

/// Calls `run`, and discards its result if it started a program before the module had arrived. It must have no other effect.
pub(super) fn without_download<T>(run: impl FnOnce() -> T) -> Option<T> {
    WAS_MISSED.set(Some(false));
    let result = run();
    (WAS_MISSED.take() == Some(false)).then_some(result)
}

/// Starts the download if a program has been announced. The engine advances no time during an announcement, so it is
/// withdrawn if the program will not start after all, as after Ctrl-C.
pub(super) fn hold_time(lab: &Lab) {
    let position = (lab.now(), lab.entries().len());
    if !ottla_interpreter::is_announced() || HELD_AT.get() == Some(position) {
        return;
    }
    preload();
    let is_needed = without_download(|| lab.clone().run_for_ms(LOOKAHEAD_MS)).is_none();
    HELD_AT.set(is_needed.then_some(position));
    if !is_needed {
        ottla_interpreter::withdraw_announcement();
        HAS_WITHDRAWN.set(true);
    }
}

/// Makes [`hold_time`] check again after a move to another moment or branch, where a withdrawn program may be about to start.
pub(super) fn check_again() {
    if HAS_WITHDRAWN.get() {
        ottla_interpreter::announce();
    }
}
