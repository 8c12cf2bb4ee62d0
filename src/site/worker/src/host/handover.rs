//! Continues a run in a new worker when the engine needs one of its chunks before the window has downloaded it.
//!
//! A call inside wasm cannot wait for a download. So until all chunks are there, the host records every call that changes the engine. If
//! the engine calls a lazy function, `www/worker.js` sends that record to the window and ends the worker. Once all have arrived,
//! `www/engine-worker.js` starts another. It repeats the calls and drops their updates, which the page already has.
//!
//! Opening a saved lab cannot be repeated, because the storage changes meanwhile. So a saved lab opens only once all
//! chunks have arrived.
//!
//! The host itself must not be interrupted, so `tools/src/split/place.rs` keeps it in the first module, by the names of its modules.

use super::{
    Shared, opening,
    opening::OpenRequest,
    temporary::{self, TemporaryRun},
};
use crate::store::Claim;
use gloo_timers::future::TimeoutFuture;
use ottla_view::{
    envelope::{decode, encode},
    messages::{Request, SessionRequest},
};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

/// The interval at which [`wait_for_chunk`] checks, in milliseconds.
const POLL_MS: u32 = 30;

#[wasm_bindgen]
extern "C" {
    /// Gives `www/worker.js` the function that returns this worker's record. Returns the record of the previous worker, if any.
    #[wasm_bindgen(js_name = ottlaExchangeHandover, catch)]
    fn exchange(record: &Closure<dyn Fn() -> String>) -> Result<Option<String>, JsValue>;
    #[wasm_bindgen(js_name = ottlaHasChunk, catch)]
    fn poll_chunk() -> Result<bool, JsValue>;
    /// Makes the page show the chunks' download.
    #[wasm_bindgen(js_name = ottlaShowChunkWait)]
    fn show_wait();
}

/// What a new worker needs to continue this one's run.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Handover {
    /// The number of requests that this worker has started on. The window sends the later ones again.
    received: u32,
    /// The lab that is open or being opened.
    lab: Option<OpenRequest>,
    /// `None` while that lab is being opened.
    opened: Option<Opened>,
    calls: Vec<Call>,
    /// The request that is being handled, as JSON.
    current: Option<String>,
    /// Whether the window has the journal update that precedes `current`.
    is_current_announced: bool,
    /// The link or journal that is being opened.
    wanted_run: Option<TemporaryRun>,
    /// The numbers of the latest `AwaitApplied` and `AwaitSaved`. Acknowledging one twice does no harm.
    awaited: [Option<u32>; 2],
}

/// The initial conditions of a new lab, needed to recreate it.
#[derive(Serialize, Deserialize)]
pub(super) struct Opened {
    /// Where it is stored. A new claim could take that lab from a tab that has opened it meanwhile.
    pub claim: Option<Claim>,
    /// Why it replaces the lab that its lesson opens, until it has done so.
    pub replaces: Option<String>,
    /// The stored source files that it began with.
    pub code: Option<String>,
    pub code_generation: u32,
    pub waited_us: u64,
}

/// A completed call that changed the engine.
#[derive(Serialize, Deserialize)]
pub(super) enum Call {
    /// A request, as JSON.
    Request(String),
    Advance(u64),
    Sync,
    WriteDrafts,
    OpenRun(TemporaryRun),
}

thread_local! {
    /// This worker's record. It is outside the host, because the host is borrowed when the engine calls a lazy function.
    static RECORD: RefCell<Handover> = RefCell::default();
}

/// Whether all chunks have arrived. Outside `www/worker.js` there is none to wait for.
pub(super) fn has_chunk() -> bool {
    poll_chunk().unwrap_or(true)
}

/// Waits until all chunks have arrived or `is_cancelled` returns `true`.
pub(super) async fn wait_for_chunk(is_cancelled: impl Fn() -> bool) {
    show_wait();
    while !has_chunk() && !is_cancelled() {
        TimeoutFuture::new(POLL_MS).await;
    }
}

/// Starts recording, and returns the previous worker's record if this worker replaces one.
pub(super) fn start() -> Option<Handover> {
    let record = Closure::<dyn Fn() -> String>::new(|| RECORD.with_borrow(encode));
    let previous = exchange(&record);
    record.forget(); // needed for the lifetime of the worker
    Some(decode(&previous.ok()??).expect_throw("both workers are of one build"))
}

/// Changes the record, unless all chunks have arrived. `change` must not call a lazy function: the handover would find
/// the record borrowed.
fn edit(change: impl FnOnce(&mut Handover)) {
    if !has_chunk() {
        RECORD.with_borrow_mut(change);
    }
}

pub(super) fn request_started(request: &Request) {
    if has_chunk() {
        return;
    }
    let json = encode(request);
    edit(|record| {
        record.received += 1;
        (record.current, record.is_current_announced) = (Some(json), false);
        match *request {
            Request::Session(SessionRequest::AwaitApplied { id }) => record.awaited[0] = Some(id),
            Request::Session(SessionRequest::AwaitSaved { id }) => record.awaited[1] = Some(id),
            _ => {}
        }
    });
}

pub(super) fn request_announced() {
    edit(|record| record.is_current_announced = true);
}

/// Records that the engine has handled the current request.
pub(super) fn request_applied() {
    edit(|record| record.calls.extend(record.current.take().map(Call::Request)));
}

pub(super) fn request_finished() {
    edit(|record| record.current = None);
}

pub(super) fn record_call(call: Call) {
    edit(|record| record.calls.push(call));
}

pub(super) fn lab_requested(request: &OpenRequest) {
    let lab = Some(request.clone());
    edit(|record| (record.lab, record.opened, record.calls, record.wanted_run) = (lab, None, Vec::new(), None));
}

pub(super) fn lab_opened(opened: Opened) {
    edit(|record| record.opened = Some(opened));
}

pub(super) fn run_wanted(run: Option<&TemporaryRun>) {
    edit(|record| (record.wanted_run, record.current) = (run.cloned(), None));
}

pub(super) fn lab_claimed(claim: &Claim) {
    edit(|record| {
        if let Some(opened) = &mut record.opened {
            opened.replaces.take_if(|_| !claim.is_archived);
            opened.claim = Some(claim.clone());
        }
    });
}

impl Handover {
    /// Brings a new host to where the previous one stopped, and finishes what that one had begun.
    pub(super) async fn resume(self, shared: &Shared) {
        let mut run = match (self.lab, self.opened) {
            (Some(lab), Some(opened)) => opening::repeat(shared, lab, opened).await,
            (lab, _) => {
                lab.into_iter().for_each(|lab| opening::open(shared, lab));
                None
            }
        };
        for call in self.calls {
            match (call, run.as_mut().map(|(engine, _)| engine)) {
                (Call::OpenRun(temporary), _) => {
                    // The lab that was left may have unsaved work.
                    shared.borrow_mut().adopt(run.take());
                    shared.borrow_mut().leave_lab();
                    shared.borrow_mut().locks.release_lab();
                    run = temporary.repeat().await;
                }
                (Call::Request(json), Some(engine)) => {
                    let request = parse(&json);
                    engine.announce(&request);
                    engine.respond(&request);
                }
                (Call::Advance(elapsed_us), Some(engine)) => drop(super::advance(engine, elapsed_us)),
                (Call::Sync, Some(engine)) => engine.sync(),
                (Call::WriteDrafts, Some(engine)) => engine.write_drafts(),
                (_, None) => {}
            }
        }
        shared.borrow_mut().adopt(run);
        let [applied, saved] = self.awaited;
        shared.borrow_mut().awaited_id = applied;
        shared.borrow_mut().storage.awaited_id = saved;
        self.wanted_run.into_iter().for_each(|run| temporary::open(shared, run));
        if let Some(json) = self.current {
            super::dispatch(shared, parse(&json), self.is_current_announced);
        }
    }
}

fn parse(json: &str) -> Request {
    decode(json).expect_throw("both workers are of one build")
}
