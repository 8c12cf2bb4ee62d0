//! Hosts the engine in the worker: the tick timer, the window's messages and the browser's storage.

mod code;
mod handover;
mod labs;
mod lessons;
mod locks;
mod lookup;
mod opening;
pub mod python;
mod rehearsal;
mod replay;
mod restart;
mod saver;
mod saving;
mod temporary;

use self::{
    handover::Call,
    opening::{OpenRequest, Previous},
    restart::{Restart, restart},
    saver::Saver,
    temporary::TemporaryRun,
};
use crate::{
    engine::{Engine, reference, tick_limit_us},
    messages::msg,
    port::{self, Port},
};
use gloo_timers::callback::Interval;
use ottla_lab::{LabConfig, LabJournal};
use ottla_view::messages::{
    ClockRequest, ClusterSpec, FilesUpdate, InspectRequest, InspectUpdate, LessonRequest, Notice, Request,
    SessionRequest, SessionUpdate, Update,
};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::{JsCast, UnwrapThrowExt};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, BlobPropertyBag};

/// Real time between two ticks, in milliseconds.
const TICK_MS: u32 = 33;
/// The size of a wasm memory page.
const PAGE_BYTES: usize = 64 << 10;

/// What the engine runs.
#[derive(Default)]
enum Subject {
    /// No lab is open.
    #[default]
    None,
    /// The user's lab of a lesson, or the sandbox.
    Own {
        lesson: Option<String>,
        saver: Rc<RefCell<Saver>>,
    },
    Temporary(TemporaryRun),
}

struct Host {
    port: Port<Update>,
    engine: Option<Engine>,
    subject: Subject,
    storage: saving::Storage,
    locks: locks::Locks,
    /// The lab that is being opened.
    opening: Option<OpenRequest>,
    /// The input that arrived while a lab was being opened that the page had not asked for.
    held_inputs: Option<Vec<Request>>,
    /// A request that arrived while another lab was being opened. Only the latest is retained.
    next: Option<OpenRequest>,
    last_tick_ms: f64,
    /// The real time that the next tick may catch up on.
    tick_limit_us: u64,
    /// When the lab was requested. For the first lab, this is when the worker started.
    requested_ms: f64,
    /// Whether the previous engine crashed and no lab has been opened since.
    after_crash: bool,
    /// Whether the user has asked to skip the replay that is in progress.
    skips_replay: bool,
    /// The variant for the lesson that is opened next, unless it has a saved lab.
    default_variant: Option<u64>,
    /// The stored lab that this tab had before a reload, until a lab is requested.
    reloaded: Option<u32>,
    /// How often a lab or a recorded run has been requested. A link that waits for Python is dropped when this changes.
    open_count: u32,
    /// How often a lab has opened that the page did not ask for.
    code_generation: u32,
    /// Whether a task is running the time slices of Test under faults.
    is_test_scheduled: bool,
    /// The number of the [`SessionRequest::AwaitApplied`] that waits for a lab to open.
    awaited_id: Option<u32>,
    rehearsals: rehearsal::Rehearsals,
}

type Shared = Rc<RefCell<Host>>;

impl Host {
    fn post_all(&self, messages: &[Update]) {
        messages.iter().for_each(|message| self.port.post(message));
    }

    fn acknowledge_applied(&mut self) {
        if let Some(id) = self.awaited_id.take_if(|_| self.opening.is_none()) {
            self.port.post(&SessionUpdate::Applied { id }.into());
        }
    }

    fn rehearse(&mut self) {
        let Some(engine) = self.engine.as_mut().filter(|_| self.opening.is_none()) else { return };
        let updates = self.rehearsals.tick(engine);
        if !updates.is_empty() {
            self.post_all(&updates);
            self.storage.save_soon();
        }
    }

    /// Continues the run of the previous worker, if there is one.
    fn adopt(&mut self, run: Option<(Engine, Subject)>) {
        if let Some((engine, subject)) = run {
            (self.engine, self.subject) = (Some(engine), subject);
        }
    }

    fn notice(&self, notice: Notice) {
        self.port.post(&SessionUpdate::Notice(notice).into());
    }
}

/// Serves the window's messages for the lifetime of the worker.
pub fn start() {
    register_python();
    let host = Rc::new(RefCell::new(Host {
        port: Port::new(),
        engine: None,
        subject: Subject::None,
        storage: Default::default(),
        locks: Default::default(),
        opening: None,
        held_inputs: None,
        next: None,
        last_tick_ms: 0.0,
        tick_limit_us: u64::MAX,
        requested_ms: 0.0,
        after_crash: false,
        skips_replay: false,
        default_variant: None,
        reloaded: None,
        open_count: 0,
        code_generation: 0,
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
    port::serve(|_: Port<Update>| {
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

/// The size of the worker's memory, which never shrinks.
fn memory_bytes() -> usize {
    core::arch::wasm32::memory_size::<0>() * PAGE_BYTES
}

/// Handles a request. `is_announced` means that the previous worker has sent the updates that precede it.
fn dispatch(host: &Shared, message: Request, is_announced: bool) {
    if matches!(message, Request::Input(_)) {
        host.borrow_mut().storage.has_saved_inputs = false;
    }
    if let (Request::Input(_), Some(held)) = (&message, &mut host.borrow_mut().held_inputs) {
        return held.push(message);
    }
    match message {
        Request::Session(request) => handle_session(host, request),
        Request::Code(_) | Request::Challenge(_) => code::handle(host, &message),
        Request::Lesson(LessonRequest::RestartStep) if is_step_start_lost(host, None) => {
            restart(host, Restart::LostStep)
        }
        Request::Lesson(LessonRequest::GoBackTo { step }) if is_step_start_lost(host, Some(step)) => {
            restart(host, Restart::LostStep)
        }
        // The console polls, so its queries must not trigger a save as other requests do.
        Request::Inspect(InspectRequest::Console { id, .. }) => {
            let mut host = host.borrow_mut();
            let updates = host.engine.as_mut().map(|engine| engine.respond(&message));
            handover::request_applied();
            host.post_all(&updates.unwrap_or_else(|| vec![InspectUpdate::Console { id, response: None }.into()]));
        }
        Request::Inspect(InspectRequest::ListJournalContents(text)) => {
            let contents = LabJournal::parse(&text).ok().and_then(|journal| ottla_lab::journal_contents(&journal));
            host.borrow().post_all(&Vec::from_iter(contents.map(|it| InspectUpdate::RunContents(it).into())));
        }
        // The page repeats this query while it shows a problem, so it must not trigger a save either.
        Request::Inspect(InspectRequest::CheckCauses(_)) => {
            let mut host = host.borrow_mut();
            let updates = host.engine.as_mut().map(|engine| engine.respond(&message)).unwrap_or_default();
            handover::request_applied();
            host.post_all(&updates);
        }
        other => {
            if matches!(other, Request::History(_)) {
                python::check_again();
            }
            let mut borrowed = host.borrow_mut();
            let is_pausing =
                matches!(other, Request::Clock(ClockRequest::Pause) | Request::Clock(ClockRequest::Hidden(true)));
            let journal_updates = borrowed.engine.as_mut().map(|engine| engine.announce(&other)).unwrap_or_default();
            if !is_announced {
                borrowed.post_all(&journal_updates);
            }
            handover::request_announced();
            let messages = borrowed.engine.as_mut().map(|engine| engine.respond(&other)).unwrap_or_default();
            handover::request_applied();
            borrowed.post_all(&messages);
            borrowed.storage.save_soon();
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
        SessionRequest::Open { lesson } => {
            let variant = host.borrow_mut().default_variant.take();
            let reloaded = host.borrow_mut().reloaded.take();
            opening::open(host, OpenRequest { variant, reloaded, ..OpenRequest::new(lesson) });
        }
        SessionRequest::OpenReset { lesson } => {
            opening::open(host, OpenRequest { previous: Previous::Reset, ..OpenRequest::new(lesson) });
        }
        SessionRequest::Reset => restart(host, Restart::Reset(None)),
        SessionRequest::ResetTo(spec) => with_config(host, &spec, |config| Restart::Reset(Some(config))),
        SessionRequest::OpenVariant(variant) => restart(host, Restart::Variant(variant.into())),
        SessionRequest::CreateCluster(spec) => with_config(host, &spec, Restart::Cluster),
        SessionRequest::CheckCluster(spec) => {
            let problems = ottla_lab::check_spec(&spec).err().map(|error| error.problems).unwrap_or_default();
            host.borrow().port.post(&SessionUpdate::ClusterChecked(problems).into());
        }
        SessionRequest::DownloadFile(path) => download(&host.borrow(), path),
        SessionRequest::AfterCrash => host.borrow_mut().after_crash = true,
        SessionRequest::SkipReplay => host.borrow_mut().skips_replay = true,
        SessionRequest::DefaultVariant(number) => host.borrow_mut().default_variant = Some(number.into()),
        SessionRequest::Reloaded(number) => host.borrow_mut().reloaded = Some(number),
        SessionRequest::TakeOver => saving::take_over(host),
        SessionRequest::Labs(request) => labs::handle(host, request),
        SessionRequest::Manual(name) => {
            host.borrow().port.post(&SessionUpdate::Manual(reference::page(&name).map(Box::new)).into());
        }
        SessionRequest::OpenRun(text) => temporary::open(host, TemporaryRun::Journal(text)),
        SessionRequest::OpenLink(text) => temporary::open(host, TemporaryRun::Link(text)),
        SessionRequest::OpenTemporary => temporary::open(host, TemporaryRun::Cluster(LabConfig::default())),
        SessionRequest::Export => export(&host.borrow()),
        SessionRequest::AwaitApplied { id } => {
            let mut host = host.borrow_mut();
            host.awaited_id = Some(id);
            host.acknowledge_applied();
        }
        SessionRequest::AwaitSaved { id } => host.borrow_mut().storage.awaited_id = Some(id),
    }
}

/// Restarts the lab with another cluster, or reports why that cannot be created.
fn with_config(host: &Shared, spec: &ClusterSpec, cause: fn(LabConfig) -> Restart) {
    match ottla_lab::config_from_spec(spec) {
        Ok(config) => restart(host, cause(config)),
        Err(error) => host.borrow().port.post(&SessionUpdate::ClusterChecked(error.problems).into()),
    }
}

fn is_step_start_lost(host: &Shared, step: Option<u32>) -> bool {
    host.borrow().engine.as_ref().is_some_and(|engine| engine.is_step_start_lost(step))
}

/// Offers the lab for download as a ZIP file for a real cluster.
fn export(host: &Host) {
    let Some(engine) = &host.engine else { return };
    let files = engine.lab().export().map_err(|reason| reason.to_string());
    let archive = match files.and_then(|files| ottla_lab::archive(&files).map_err(|error| error.to_string())) {
        Ok(archive) => archive,
        Err(reason) => return host.notice(Notice::NotExported(reason)),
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
    let elapsed_us = if host.is_storage_behind() { 0 } else { elapsed_us.min(host.tick_limit_us) };
    let Some(engine) = &mut host.engine else { return };
    let messages = advance(engine, elapsed_us);
    engine.report_memory(memory_bytes());
    host.tick_limit_us = tick_limit_us(elapsed_us, ((now_ms() - now) * 1000.0) as u64);
    handover::record_call(Call::Advance(elapsed_us));
    host.post_all(&messages);
    host.rehearse();
    host.report_save_state();
    drop(host);
    saving::save_if_due(shared, now);
}

fn advance(engine: &mut Engine, elapsed_us: u64) -> Vec<Update> {
    python::hold_time(engine.lab());
    engine.advance_time(elapsed_us)
}

/// Lets the labs of this worker run Python.
pub fn register_python() {
    ottla_interpreter::register(&python::WasmInstances);
}
