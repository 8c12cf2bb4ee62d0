//! Opens one of the user's own labs, from the storage or as a new one.

use super::{
    Host, Shared, Subject,
    handover::{self, Opened},
    lessons, locks,
    lookup::{self, Lookup},
    now_ms, python, replay,
    saver::Saver,
    saving,
};
use crate::{
    engine::{Engine, Reopening, in_variant},
    messages::msg,
    store::{Claim, LabKey, StorageSlot, StoredLab},
    tab_lock::LockMode,
};
use ottla_lab::LabConfig;
use ottla_lesson::Lesson;
use ottla_view::messages::{Notice, SessionUpdate};
use serde::{Deserialize, Serialize};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen_futures::spawn_local;

/// The name of the lab without a lesson.
const SANDBOX: &str = "sandbox";

/// What becomes of the stored lab that the lesson opens.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) enum Previous {
    /// It opens.
    #[default]
    Resume,
    /// It is deleted, because the user has reset it or has done nothing in it.
    Reset,
    /// It is archived for this reason.
    Archive(String),
    /// It stays as it is, because another tab has it. The user has reset this tab's copy, so that is deleted if it is stored.
    Leave { copy: Option<u32>, had_work: bool },
}

/// A request to open a lab.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct OpenRequest {
    pub lesson: Option<String>,
    pub previous: Previous,
    /// The stored lab to open, if the user has chosen one from the list.
    pub chosen: Option<LabKey>,
    /// The stored lab that this tab had before a reload. It opens even if another tab has archived it meanwhile.
    pub reloaded: Option<u32>,
    /// The variant in which a new lab of a challenge starts.
    pub variant: Option<u64>,
    /// A lab imported from a file.
    #[serde(skip)]
    pub imported: Option<StoredLab>,
    /// The sandbox's configuration.
    pub sandbox: LabConfig,
    /// The source files of the lab that this one restarts.
    pub code: Option<String>,
    /// The files of the interrupted incident that this one restarts.
    #[serde(skip)]
    pub previous_files: Vec<(String, bytes::Bytes)>,
}

impl OpenRequest {
    pub(super) fn new(lesson: Option<String>) -> OpenRequest {
        OpenRequest { lesson, ..OpenRequest::default() }
    }

    /// The request for a lab by its stored name.
    pub(super) fn named(lab: String) -> OpenRequest {
        OpenRequest::new(Some(lab).filter(|lab| lab != SANDBOX))
    }

    /// A copy without the files and disks.
    fn summary(&self) -> OpenRequest {
        let (previous, chosen) = (self.previous.clone(), self.chosen.clone());
        OpenRequest {
            previous,
            chosen,
            variant: self.variant,
            reloaded: self.reloaded,
            ..OpenRequest::new(self.lesson.clone())
        }
    }

    pub(super) fn lab(&self) -> &str {
        self.lesson.as_deref().unwrap_or(SANDBOX)
    }
}

/// Opens a lab. If another is being opened, this one follows it.
pub(super) fn open(shared: &Shared, request: OpenRequest) {
    let mut host = shared.borrow_mut();
    if host.engine.is_some() {
        host.requested_ms = now_ms();
    }
    host.leave_lab();
    handover::lab_requested(&request);
    host.open_count += 1;
    host.held_inputs = None;
    if host.opening.is_some() {
        host.next = Some(request);
        return;
    }
    host.opening = Some(request.summary());
    let shared = shared.clone();
    spawn_local(async move {
        let mut request = Some(request);
        while let Some(wanted) = request {
            shared.borrow_mut().opening = Some(wanted.summary());
            let again = download_and_open(&shared, wanted).await;
            request = shared.borrow_mut().next.take().or(again);
        }
        shared.borrow_mut().opening = None;
        let held = shared.borrow_mut().held_inputs.take();
        held.into_iter().flatten().for_each(|input| super::dispatch(&shared, input, false));
    });
}

/// Opens a lab that the page did not ask for, and that may belong to another lesson than the one it shows.
pub(super) fn navigate_and_open(shared: &Shared, request: OpenRequest) {
    shared.borrow().port.post(&SessionUpdate::SwitchingLesson { lesson: request.lesson.clone() }.into());
    shared.borrow_mut().code_generation += 1;
    open(shared, request);
}

/// Replaces the open lab with its stored version. What the user types meanwhile goes to that.
pub(super) fn reopen_stored(shared: &Shared) {
    let Some(saver) = shared.borrow().saver() else { return };
    let lab = saver.borrow().lab.clone();
    navigate_and_open(shared, OpenRequest::named(lab));
    shared.borrow_mut().held_inputs = Some(Vec::new());
}

/// Downloads the lesson and opens its lab. Returns the request if it has waited for a download and must be repeated.
async fn download_and_open(shared: &Shared, mut request: OpenRequest) -> Option<OpenRequest> {
    let is_superseded = || shared.borrow().next.is_some();
    saving::flush(shared);
    let lesson = match &request.lesson {
        Some(id) => lessons::download_with_retries(id, is_superseded).await,
        None => None,
    };
    if request.lesson.is_some() && lesson.is_none() {
        if !is_superseded() {
            shared.borrow().notice(Notice::DamagedLab(msg!(error_no_lesson).into()));
        }
        return None;
    }
    let mut lookup = lookup::find(shared, &request, lesson.as_ref().map_or(0, |lesson| lesson.revision.steps)).await;
    if lookup.stored.is_some() && !handover::has_chunk() {
        handover::wait_for_chunk(is_superseded).await;
        return Some(request);
    }
    let Some(opened) = create_engine(shared, &request, lesson, &mut lookup).await else {
        if !is_superseded() {
            python::ready_unless(is_superseded).await;
        }
        return Some(request);
    };
    // Saved branches are replayed later, in a request that cannot wait for Python's download, so start it now.
    if lookup.values.may_have_python_branch() {
        python::preload();
    }
    match opened {
        Ok(engine) => {
            lookup.code = request.code.take().or(lookup.code);
            install_engine(&mut shared.borrow_mut(), engine, &request, lookup);
        }
        Err(reason) => {
            web_sys::console::error_1(&reason.as_str().into());
            shared.borrow().notice(Notice::DamagedLab(msg!(error_no_lesson).into()));
        }
    }
    None
}

/// Returns `None` if the lab needs Python, which has not arrived, or if another lab has been requested.
async fn create_engine(
    shared: &Shared,
    request: &OpenRequest,
    lesson: Option<Lesson>,
    lookup: &mut Lookup,
) -> Option<Result<Engine, String>> {
    let after_crash = std::mem::take(&mut shared.borrow_mut().after_crash);
    if let Some((stored, slot)) = &lookup.stored {
        let reopened = match Reopening::new(lesson.clone(), stored, slot.clone(), &lookup.values, after_crash) {
            Ok(reopening) => replay::run(shared, reopening).await?,
            Err(reason) => Err(reason),
        };
        match reopened {
            Err(reason) if request.imported.is_none() => lookup.give_up(reason),
            reopened => return Some(reopened),
        }
    }
    python::without_download(|| open_new(request, lesson))
}

fn open_new(request: &OpenRequest, lesson: Option<Lesson>) -> Result<Engine, String> {
    let mut engine = Engine::open(in_variant(lesson, request.variant)?, None, request.sandbox.clone())?;
    engine.add_previous_files(&request.previous_files);
    Ok(engine)
}

fn install_engine(host: &mut Host, mut engine: Engine, request: &OpenRequest, lookup: Lookup) {
    let Lookup { code, saver, notice, .. } = lookup;
    if saver.claim.is_none() {
        engine.stop_saving();
    }
    engine.restore_code(request.lab(), code.as_deref());
    engine.set_code_generation(host.code_generation);
    let replaces = saver.replaces.clone();
    host.leave_lab();
    host.subject = own_lab(request, saver);
    host.storage.reported = None;
    host.report_save_state();
    host.post_all(&engine.first_messages());
    host.port.post(&engine.journal_message().into());
    notice.into_iter().for_each(|notice| host.notice(notice));
    host.last_tick_ms = now_ms();
    let waited_us = ((host.last_tick_ms - host.requested_ms) * 1000.0) as u64;
    engine.set_startup_delay(waited_us);
    if host.next.is_none() {
        handover::lab_opened(Opened { code, code_generation: host.code_generation, replaces, claim: None, waited_us });
    }
    host.engine = Some(engine);
    host.storage.save_soon();
}

fn own_lab(request: &OpenRequest, saver: Saver) -> Subject {
    Subject::Own { lesson: request.lesson.clone(), saver: Rc::new(RefCell::new(saver)) }
}

/// Creates the lab that the previous worker had open, without telling the page. It continues that worker's claim.
pub(super) async fn repeat(shared: &Shared, request: OpenRequest, opened: Opened) -> Option<(Engine, Subject)> {
    let lesson = match &request.lesson {
        Some(id) => lessons::download_with_retries(id, || false).await,
        None => None,
    };
    locks::lock_lab_patiently(shared, request.lab(), LockMode::Exclusive).await;
    let mut engine = open_new(&request, lesson).ok()?;
    engine.restore_code(request.lab(), opened.code.as_deref());
    engine.set_code_generation(opened.code_generation);
    shared.borrow_mut().code_generation = opened.code_generation;
    if let Some(Claim { number, lab, .. }) = &opened.claim {
        engine.start_saving(StorageSlot::fresh(*number, lab));
    }
    engine.first_messages();
    engine.journal_message();
    engine.set_startup_delay(opened.waited_us);
    let saver = Saver { claim: opened.claim, replaces: opened.replaces, ..Saver::new(request.lab()) };
    Some((engine, own_lab(&request, saver)))
}
