//! Hosts the engine in the worker: the tick timer, the window's messages and the browser's storage.
//!
//! The engine's batches are written in order, one transaction at a time. Virtual time pauses if the storage falls
//! behind.

mod code;
mod handover;
mod labs;
mod lessons;
mod opening;
pub mod python;
mod recorded;
mod rehearsal;
mod replay;
mod saving;

use self::{handover::Call, opening::OpenRequest, recorded::RecordedRun, saving::SaveQueue};
use crate::{
    engine::{Engine, reference},
    messages::msg,
    port::{self, Port},
};
use gloo_timers::callback::Interval;
use ottla_view::messages::{
    ClockRequest, FilesUpdate, InspectRequest, InspectUpdate, LessonRequest, Notice, ResumeRequest, SessionRequest,
    SessionUpdate, WorkerRequest, WorkerUpdate,
};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::{JsCast, UnwrapThrowExt};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, BlobPropertyBag};

/// Real time between two ticks, in milliseconds.
const TICK_MS: u32 = 33;
/// The size of a wasm memory page.
const PAGE_BYTES: usize = 64 << 10;

struct Host {
    port: Port<WorkerUpdate>,
    engine: Option<Engine>,
    save_queue: SaveQueue,
    opening: bool,
    /// The request for the lab that is open or being opened.
    open_request: Option<OpenRequest>,
    /// A request that arrived while another lab was being opened. Only the latest is retained.
    next: Option<OpenRequest>,
    last_tick_ms: f64,
    /// When the lab was requested. For the first lab, this is when the worker started.
    requested_ms: f64,
    /// Whether the previous engine crashed and no lab has been opened since.
    after_crash: bool,
    /// Whether the user has asked to skip the replay that is in progress.
    skips_replay: bool,
    /// The variant for the lesson that is opened next, unless it has a saved lab.
    default_variant: Option<u64>,
    /// How often a lab or a recorded run has been requested. A link that waits for Python is dropped when this changes.
    open_count: u32,
    /// Whether a task is running the time slices of Test under faults.
    is_test_scheduled: bool,
    /// The number of the [`SessionRequest::AwaitApplied`] that waits for a lab to open.
    awaited_id: Option<u32>,
    rehearsals: rehearsal::Rehearsals,
}

type Shared = Rc<RefCell<Host>>;

impl Host {
    fn post_all(&self, messages: &[WorkerUpdate]) {
        messages.iter().for_each(|message| self.port.post(message));
    }

    fn acknowledge_applied(&mut self) {
        if let Some(id) = self.awaited_id.take_if(|_| !self.opening) {
            self.port.post(&SessionUpdate::Applied { id }.into());
        }
    }

    fn rehearse(&mut self) {
        let Some(engine) = self.engine.as_mut().filter(|_| !self.opening) else { return };
        let updates = self.rehearsals.tick(engine);
        if !updates.is_empty() {
            self.post_all(&updates);
            self.save_queue.save_soon();
        }
    }

    fn notice(&self, notice: Notice) {
        self.port.post(&SessionUpdate::Notice(notice).into());
    }
}

/// Serves the window's messages for the lifetime of the worker.
pub fn start() {
    ottla_interpreter::register(&python::WasmInstances);
    let host = Rc::new(RefCell::new(Host {
        port: Port::new(),
        engine: None,
        save_queue: SaveQueue::default(),
        opening: false,
        open_request: None,
        next: None,
        last_tick_ms: 0.0,
        requested_ms: 0.0,
        after_crash: false,
        skips_replay: false,
        default_variant: None,
        open_count: 0,
        is_test_scheduled: false,
        awaited_id: None,
        rehearsals: Default::default(),
    }));
    let Some(handover) = handover::start() else {
        host.borrow().post_all(&[SessionUpdate::Ready.into(), SessionUpdate::Commands(reference::names()).into()]);
        return serve(host);
    };
    spawn_local(async move {
        handover.resume(&host).await;
        serve(host);
    });
}

fn serve(host: Shared) {
    host.borrow_mut().last_tick_ms = now_ms();
    let for_ticks = host.clone();
    Interval::new(TICK_MS, move || tick(&for_ticks)).forget();
    let for_files = host.clone();
    port::on_file(move |file| labs::open_file(&for_files, file));
    port::serve(|_: Port<WorkerUpdate>| {
        move |request| {
            handover::request_started(&request);
            dispatch(&host, request, false);
            handover::request_finished();
        }
    });
}

/// The browser's monotonic clock, in milliseconds.
fn now_ms() -> f64 {
    let scope: web_sys::DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    scope.performance().expect_throw("a worker has a clock").now()
}

/// Handles a request. `is_announced` means that the previous worker has sent the updates that precede it.
fn dispatch(host: &Shared, message: WorkerRequest, is_announced: bool) {
    match message {
        WorkerRequest::Session(request) => handle_session(host, request),
        WorkerRequest::Resume(ResumeRequest::SkipReplay) => host.borrow_mut().skips_replay = true,
        WorkerRequest::Resume(ResumeRequest::DefaultVariant(number)) => {
            host.borrow_mut().default_variant = Some(number.into());
        }
        WorkerRequest::Code(_) | WorkerRequest::Challenge(_) => code::handle(host, &message),
        WorkerRequest::Lesson(LessonRequest::TryAgain) if is_step_start_lost(host, None) => {
            handle_session(host, SessionRequest::Reset)
        }
        WorkerRequest::Lesson(LessonRequest::GoBackTo { step }) if is_step_start_lost(host, Some(step)) => {
            handle_session(host, SessionRequest::Reset)
        }
        // The console polls, so its queries must not trigger a save as other requests do.
        WorkerRequest::Inspect(InspectRequest::Console { id, .. }) => {
            let mut host = host.borrow_mut();
            let updates = host.engine.as_mut().map(|engine| engine.respond(&message));
            handover::request_applied();
            host.post_all(&updates.unwrap_or_else(|| vec![InspectUpdate::Console { id, response: None }.into()]));
        }
        // The page repeats this query while it shows a problem, so it must not trigger a save either.
        WorkerRequest::Why(_) => {
            let mut host = host.borrow_mut();
            let updates = host.engine.as_mut().map(|engine| engine.respond(&message)).unwrap_or_default();
            handover::request_applied();
            host.post_all(&updates);
        }
        other => {
            if matches!(other, WorkerRequest::History(_)) {
                python::check_again();
            }
            let mut borrowed = host.borrow_mut();
            let is_pausing = matches!(
                other,
                WorkerRequest::Clock(ClockRequest::Pause) | WorkerRequest::Clock(ClockRequest::Hidden(true))
            );
            let journal_updates = borrowed.engine.as_mut().map(|engine| engine.announce(&other)).unwrap_or_default();
            if !is_announced {
                borrowed.post_all(&journal_updates);
            }
            handover::request_announced();
            let messages = borrowed.engine.as_mut().map(|engine| engine.respond(&other)).unwrap_or_default();
            handover::request_applied();
            borrowed.post_all(&messages);
            borrowed.save_queue.save_soon();
            drop(borrowed);
            if is_pausing {
                saving::flush(host);
            }
        }
    }
}

fn handle_session(host: &Shared, request: SessionRequest) {
    if matches!(request, SessionRequest::DownloadFile(_) | SessionRequest::Labs(_) | SessionRequest::Export) {
        host.borrow_mut().engine.iter_mut().for_each(Engine::write_drafts);
        handover::record_call(Call::WriteDrafts);
    }
    match request {
        SessionRequest::Panic => panic!("asked to"),
        SessionRequest::Open { lesson, owns_storage, afresh } => {
            let variant = host.borrow_mut().default_variant.take();
            opening::open(host, OpenRequest { afresh, variant, ..OpenRequest::new(lesson, owns_storage) });
        }
        SessionRequest::OpenLesson { lesson } => {
            let owns = host.borrow().open_request.as_ref().is_some_and(|open_request| open_request.owns_storage);
            let variant = host.borrow_mut().default_variant.take();
            opening::open(host, OpenRequest { variant, ..OpenRequest::new(lesson, owns) });
        }
        SessionRequest::Reset => restart(host, None),
        SessionRequest::OpenVariant(variant) => restart(host, Some(variant.into())),
        SessionRequest::Make(spec) => match ottla_lab::config_from_spec(&spec) {
            Ok(sandbox) => {
                let owns = host.borrow().open_request.as_ref().is_some_and(|open_request| open_request.owns_storage);
                opening::open(host, OpenRequest { afresh: true, sandbox, ..OpenRequest::new(None, owns) });
            }
            Err(error) => host.borrow().port.post(&SessionUpdate::ClusterChecked(error.problems).into()),
        },
        SessionRequest::CheckCluster(spec) => {
            let problems = ottla_lab::check_spec(&spec).err().map(|error| error.problems).unwrap_or_default();
            host.borrow().port.post(&SessionUpdate::ClusterChecked(problems).into());
        }
        SessionRequest::DownloadFile(path) => download(&host.borrow(), path),
        SessionRequest::AfterCrash => host.borrow_mut().after_crash = true,
        SessionRequest::Release => saving::release(host),
        SessionRequest::Labs(request) => labs::handle(host, request),
        SessionRequest::Manual(name) => {
            host.borrow().port.post(&SessionUpdate::Manual(reference::page(&name).map(Box::new)).into());
        }
        SessionRequest::OpenRun(text) => recorded::open(host, RecordedRun::Journal(text)),
        SessionRequest::OpenLink(text) => recorded::open(host, RecordedRun::Link(text)),
        SessionRequest::Export => export(&host.borrow()),
        SessionRequest::AwaitApplied { id } => {
            let mut host = host.borrow_mut();
            host.awaited_id = Some(id);
            host.acknowledge_applied();
        }
        SessionRequest::AwaitSaved { id } => host.borrow_mut().save_queue.await_save(id),
    }
}

/// Replaces the lab with a new one. A sandbox keeps its configuration, and a challenge its variant unless another is given.
fn restart(shared: &Shared, variant: Option<u64>) {
    // An outdated lab is archived, so its disk needs the editor's text. A saved lab opens only after the lazy chunk has
    // arrived, so this call need not be recorded for a handover.
    shared.borrow_mut().engine.iter_mut().filter(|engine| engine.is_outdated()).for_each(Engine::write_drafts);
    // Restart the lab that was requested last, even if another one is still opening.
    let latest = shared.borrow().next.clone().or_else(|| shared.borrow().open_request.clone()).unwrap_or_default();
    let mut request = OpenRequest { afresh: true, imported: None, keeps_previous: variant.is_some(), ..latest };
    if let Some(engine) = &mut shared.borrow_mut().engine {
        request.sandbox = engine.lab().config().clone();
        request.variant = engine.variant();
        // The other variant replaces the editor's files, so the archived lab needs them on its disk.
        if variant.is_some() {
            engine.write_edits();
        }
        request.keeps_previous &= engine.has_unfinished_work();
        // A recovery ended this incident, so carry the learner's files over. Archive the old lab too, for files that
        // are too large to copy.
        if variant.is_none() && engine.is_interrupted_incident() && !engine.is_outdated() {
            engine.write_drafts();
            (request.previous_files, request.keeps_previous) = (engine.own_files(), true);
        }
    }
    opening::open(shared, OpenRequest { variant: variant.or(request.variant), ..request });
}

fn is_step_start_lost(host: &Shared, step: Option<u32>) -> bool {
    host.borrow().engine.as_ref().is_some_and(|engine| engine.is_step_start_lost(step))
}

/// Offers the lab for download as a ZIP file for a real cluster.
fn export(host: &Host) {
    let Some(engine) = &host.engine else { return };
    let archive = match engine.lab().export() {
        Ok(files) => ottla_lab::archive(&files),
        Err(reason) => return host.notice(Notice::NotExported(reason.to_string())),
    };
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(archive.as_slice()));
    match Blob::new_with_u8_array_sequence(&parts) {
        Ok(blob) => host.port.post_file("ottla-lab.zip", &blob),
        Err(_) => host.notice(Notice::NotExported(msg!(error_export_memory).to_owned())),
    }
}

/// Offers one of the lab's files as a download.
fn download(host: &Host, path: String) {
    let Some(engine) = &host.engine else { return };
    let blob = engine.lab().download(&path).and_then(|bytes| {
        // With any other type, browsers may add an extension to the name.
        let options = BlobPropertyBag::new();
        options.set_type("application/octet-stream");
        let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(&bytes[..]));
        Blob::new_with_u8_array_sequence_and_options(&parts, &options)
            .map_err(|_| ottla_view::FileError::TooLargeToDownload)
    });
    match blob {
        Ok(blob) => host.port.post_file(path.rsplit('/').next().unwrap_or_default(), &blob),
        Err(error) => host.port.post(&FilesUpdate::DownloadFailed { path, error }.into()),
    }
}

fn tick(shared: &Shared) {
    let mut host = shared.borrow_mut();
    host.acknowledge_applied();
    let now = now_ms();
    let elapsed_us = ((now - host.last_tick_ms).max(0.0) * 1000.0) as u64;
    host.last_tick_ms = now;
    let elapsed_us = if host.save_queue.is_behind() { 0 } else { elapsed_us };
    let Some(engine) = &mut host.engine else { return };
    let messages = advance(engine, elapsed_us);
    engine.report_memory(core::arch::wasm32::memory_size::<0>() * PAGE_BYTES);
    handover::record_call(Call::Advance(elapsed_us));
    host.post_all(&messages);
    host.rehearse();
    drop(host);
    saving::save_if_due(shared, now);
}

fn advance(engine: &mut Engine, elapsed_us: u64) -> Vec<WorkerUpdate> {
    python::hold_time(engine.lab());
    engine.advance_time(elapsed_us)
}
