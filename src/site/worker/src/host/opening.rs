//! Opens a saved lab or creates a new one. A lab that cannot be read is set aside instead of deleted, and nothing is
//! written while the storage itself is failing.

use super::{
    Host, Shared,
    handover::{self, Opened},
    lessons, now_ms, python, replay,
    saving::{disconnect, flush, store, writer},
};
use crate::{
    engine::{Engine, Reopening, RunValues, code_key, in_variant, stored_revision},
    messages::msg,
    store::{
        LabAssembler, LabKey, LabRecord, StorageSlot, Store, StoreError, StoreOp, StoredLab, Summary, Unreadable,
        current, format_1, set_aside,
    },
};
use gloo_timers::future::TimeoutFuture;
use ottla_lab::LabConfig;
use ottla_lesson::LessonDefinition;
use ottla_view::messages::Notice;
use serde::{Deserialize, Serialize};
use std::{collections::BTreeMap, rc::Rc};
use wasm_bindgen_futures::spawn_local;

/// The name of the lab without a lesson.
const SANDBOX: &str = "sandbox";
/// The number of attempts for a read, and the backoff before the first retry in milliseconds.
const MAX_ATTEMPTS: u32 = 5;
const INITIAL_BACKOFF_MS: u32 = 60;

/// A request to open a lab.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct OpenRequest {
    pub lesson: Option<String>,
    pub owns_storage: bool,
    /// Whether to ignore the saved lab and start a new one.
    pub afresh: bool,
    /// Whether the saved lab that a new one replaces is set aside instead of deleted.
    pub keeps_previous: bool,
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
    pub fn new(lesson: Option<String>, owns_storage: bool) -> OpenRequest {
        OpenRequest { lesson, owns_storage, ..OpenRequest::default() }
    }

    pub fn lab(&self) -> &str {
        self.lesson.as_deref().unwrap_or(SANDBOX)
    }

    /// The part of the request that describes the lab while it is open.
    fn without_one_time_options(&self) -> OpenRequest {
        let (lesson, sandbox) = (self.lesson.clone(), self.sandbox.clone());
        OpenRequest { variant: self.variant, sandbox, ..OpenRequest::new(lesson, self.owns_storage) }
    }
}

/// The result of looking up a lab in the store.
#[derive(Default)]
struct Lookup {
    /// Where to save the lab, or `None` if nothing may be written.
    slot: Option<StorageSlot>,
    stored: Option<StoredLab>,
    values: RunValues,
    /// The stored source files. They outlive a restart of the lab.
    code: Option<String>,
    notice: Option<Notice>,
}

/// Opens a lab from the storage if that is allowed and possible, and creates a new one otherwise.
pub(super) fn open(host: &Shared, mut open_request: OpenRequest) {
    // A tab that does not own the storage could not read the source files back.
    if let Some(engine) = host.borrow_mut().engine.as_mut().filter(|_| open_request.afresh) {
        open_request.code = engine.stored_code(open_request.lab());
    }
    // Save the previous lab's pending changes.
    flush(host);
    handover::lab_requested(&open_request);
    {
        let mut host = host.borrow_mut();
        host.open_count += 1;
        if host.opening {
            host.next = Some(open_request);
            return;
        }
        host.opening = true;
        if host.engine.take().is_some() {
            host.requested_ms = now_ms();
        }
        host.open_request = Some(open_request.without_one_time_options());
    }
    let shared = host.clone();
    spawn_local(async move {
        download_and_open(&shared, open_request).await;
        let next = shared.borrow_mut().next.take();
        if let Some(open_request) = next {
            open(&shared, open_request);
        }
    });
}

/// Downloads the lesson and opens its lab. The storage is not touched before that, so a failed download cannot set a
/// saved lab aside.
async fn download_and_open(shared: &Shared, mut open_request: OpenRequest) {
    let Some(id) = &open_request.lesson else { return open_now(shared, open_request, None).await };
    let Some(lesson) = lessons::download_with_retries(id, || shared.borrow().next.is_some()).await else {
        let mut host = shared.borrow_mut();
        host.opening = false;
        if host.next.is_none() {
            host.notice(Notice::DamagedLab(msg!(error_no_lesson).into()));
        }
        return;
    };
    open_request.owns_storage &= owns_storage(&shared.borrow());
    open_now(shared, open_request, Some(&lesson)).await;
}

/// Whether this tab still owns the storage. Another tab may take it over during a download.
fn owns_storage(host: &Host) -> bool {
    host.open_request.as_ref().is_some_and(|current| current.owns_storage)
}

async fn open_now(shared: &Shared, open_request: OpenRequest, lesson: Option<&LessonDefinition>) {
    let mut lookup = if open_request.owns_storage {
        wait_for_writes(shared).await;
        find(shared, &open_request, lesson).await
    } else {
        Lookup { notice: Some(Notice::SecondTab), ..Lookup::default() }
    };
    if let Some(imported) = &open_request.imported {
        lookup.stored = Some(imported.clone());
    }
    if lookup.stored.is_some() && !handover::has_chunk() {
        handover::wait_for_chunk(|| shared.borrow().next.is_some()).await;
        return retry(shared, open_request);
    }
    let code = open_request.code.clone().or(lookup.code.take());
    let after_crash = std::mem::take(&mut shared.borrow_mut().after_crash);
    let opened = match &lookup.stored {
        Some(stored) => reopen(shared, &open_request, lesson.cloned(), (&lookup, stored), after_crash).await,
        None => python::without_download(|| open_new(&open_request, lesson.cloned(), &lookup)),
    };
    let Some(mut opened) = opened else {
        if shared.borrow().next.is_none() {
            python::ready_unless(|| shared.borrow().next.is_some()).await;
        }
        return retry(shared, open_request);
    };
    // Saved branches are replayed later, in a request that cannot wait for Python's download, so start it now.
    if lookup.values.may_have_python_branch() {
        python::preload();
    }
    if let (Err(reason), true) = (&opened, lookup.stored.is_some() && open_request.imported.is_none()) {
        lookup = archive_and_allocate(shared, &open_request, reason.clone()).await;
        opened = open_new(&open_request, lesson.cloned(), &lookup);
    }
    let mut host = shared.borrow_mut();
    host.opening = false;
    match opened {
        Ok(mut engine) => {
            engine.restore_code(open_request.lab(), code.as_deref());
            install_engine(&mut host, engine, lookup, code);
        }
        Err(reason) => {
            web_sys::console::error_1(&reason.as_str().into());
            host.notice(Notice::DamagedLab(msg!(error_no_lesson).into()));
        }
    }
}

/// Creates the lab that the previous worker had open, without telling the page. It replaces what that worker has saved.
pub(super) async fn repeat(shared: &Shared, open_request: OpenRequest, opened: Opened) -> Option<Engine> {
    shared.borrow_mut().open_request = Some(open_request.without_one_time_options());
    let open_request = OpenRequest { afresh: true, ..open_request.without_one_time_options() };
    let lesson = match &open_request.lesson {
        Some(id) => lessons::download_with_retries(id, || false).await,
        None => None,
    };
    let is_saved = opened.is_saved && open_request.owns_storage;
    let lookup = if is_saved { find(shared, &open_request, lesson.as_ref()).await } else { Lookup::default() };
    let mut engine = open_new(&open_request, lesson, &lookup).ok()?;
    engine.restore_code(open_request.lab(), opened.code.as_deref());
    engine.first_messages();
    engine.journal_message();
    engine.set_startup_delay(opened.waited_us);
    lookup.notice.into_iter().for_each(|notice| shared.borrow().notice(notice));
    Some(engine)
}

/// Repeats a request that had to wait for a download, unless another lab has been requested meanwhile.
fn retry(shared: &Shared, mut open_request: OpenRequest) {
    let mut host = shared.borrow_mut();
    open_request.owns_storage &= owns_storage(&host);
    host.next.get_or_insert(open_request);
    host.opening = false;
}

fn open_new(open_request: &OpenRequest, lesson: Option<LessonDefinition>, lookup: &Lookup) -> Result<Engine, String> {
    let lesson = in_variant(lesson, open_request.variant)?;
    let mut engine = Engine::open_lesson(lesson, None, open_request.sandbox.clone())?;
    engine.add_previous_files(&open_request.previous_files);
    if let Some(slot) = &lookup.slot {
        engine.start_saving(slot.clone());
    }
    Ok(engine)
}

/// Reopens a stored lab. Returns `None` if the replay needs Python, which has not arrived, or if another lab has been requested.
async fn reopen(
    shared: &Shared,
    open_request: &OpenRequest,
    lesson: Option<LessonDefinition>,
    (lookup, stored): (&Lookup, &StoredLab),
    after_crash: bool,
) -> Option<Result<Engine, String>> {
    let slot = lookup.slot.clone().unwrap_or_else(|| StorageSlot::fresh(0, open_request.lab()));
    let mut opened = match Reopening::new(lesson, stored, slot, &lookup.values, after_crash) {
        Ok(reopening) => replay::run(shared, reopening).await?,
        Err(reason) => Err(reason),
    };
    // A lab file can be opened in a tab that does not own the storage, and another tab may take it during the replay.
    if lookup.slot.is_none() || !owns_storage(&shared.borrow()) {
        opened.iter_mut().for_each(Engine::stop_saving);
    }
    Some(opened)
}

fn install_engine(host: &mut Host, mut engine: Engine, lookup: Lookup, code: Option<String>) {
    host.post_all(&engine.first_messages());
    host.port.post(&engine.journal_message().into());
    lookup.notice.into_iter().for_each(|notice| host.notice(notice));
    host.last_tick_ms = now_ms();
    let waited_us = ((host.last_tick_ms - host.requested_ms) * 1000.0) as u64;
    engine.set_startup_delay(waited_us);
    if host.next.is_none() {
        handover::lab_opened(Opened { is_saved: lookup.slot.is_some(), code, waited_us });
    }
    host.engine = Some(engine);
}

/// Waits up to two seconds for pending writes to finish, because the next lab may be the same one.
async fn wait_for_writes(shared: &Shared) {
    for _ in 0..200 {
        if !shared.borrow().save_queue.is_writing() {
            return;
        }
        TimeoutFuture::new(10).await;
    }
}

/// Looks up the lab, retrying on errors because browsers' storage fails transiently.
async fn find(shared: &Shared, open_request: &OpenRequest, lesson: Option<&LessonDefinition>) -> Lookup {
    let revision = lesson.map_or(0, |lesson| lesson.revision.steps);
    let mut wait_ms = INITIAL_BACKOFF_MS;
    for attempt in 1.. {
        match try_find(shared, open_request, revision).await {
            Ok(lookup) => return lookup,
            Err(error) if attempt == MAX_ATTEMPTS || error == StoreError::Newer => {
                return Lookup { notice: Some(Notice::MemoryOnly(error.to_string())), ..Lookup::default() };
            }
            Err(_) => disconnect(shared),
        }
        TimeoutFuture::new(wait_ms).await;
        wait_ms *= 3;
    }
    Lookup::default()
}

async fn try_find(shared: &Shared, open_request: &OpenRequest, revision: u32) -> Result<Lookup, StoreError> {
    let (store, writer) = writer(shared).await?;
    let labs = store.labs().await?;
    let slot = StorageSlot::fresh(next_number(&labs), open_request.lab());
    let code = store.value(&code_key(open_request.lab())).await?.filter(|_| open_request.imported.is_none());
    let Some((key, text)) = current(&labs, open_request.lab()).cloned() else {
        return Ok(Lookup { slot: Some(slot), code, ..Lookup::default() });
    };
    if open_request.imported.is_some() {
        // Set aside the lab that the file replaces, so that it is not lost.
        archive(&store, writer, &key, &text, open_request.lab(), msg!(error_replaced_by_file)).await?;
        store.commit(writer, 0, &[StoreOp::Delete { key: code_key(open_request.lab()) }]).await?;
        return Ok(Lookup { slot: Some(slot), ..Lookup::default() });
    }
    // A restart could not create a lab of another revision again, so that is archived too.
    let is_outdated = LabRecord::present(&text).map_or(0, |point| stored_revision(&point.meta)) != revision;
    if open_request.keeps_previous || (open_request.afresh && is_outdated) {
        let reason = match (is_outdated, open_request.previous_files.is_empty()) {
            (true, _) => msg!(error_replaced_by_revision),
            (false, true) => msg!(error_replaced_by_variant),
            (false, false) => msg!(error_replaced_by_restart),
        };
        archive(&store, writer, &key, &text, open_request.lab(), reason).await?;
        return Ok(Lookup { slot: Some(slot), code, ..Lookup::default() });
    }
    if open_request.afresh {
        return Ok(Lookup { slot: Some(StorageSlot { replaces: Some(key), ..slot }), code, ..Lookup::default() });
    }
    match read(&store, &key, &text).await? {
        Ok((stored, known)) => {
            let slot = match (&key, known) {
                (LabKey::Number(number), Some(known)) => StorageSlot { number: *number, ..known },
                // The lab is written completely in the current format before the old copy is deleted.
                _ => StorageSlot { replaces: Some(key), ..slot },
            };
            // A failed read is retried, because continuing without the journal would overwrite it.
            let mut values = BTreeMap::new();
            for key in RunValues::keys(open_request.lab()) {
                let value = store.value(&key).await?;
                values.extend(value.map(|value| (key, value)));
            }
            let values = RunValues::read(open_request.lab(), |key| values.remove(&key));
            Ok(Lookup { slot: Some(slot), stored: Some(stored), values, code, notice: None })
        }
        Err(reason) => {
            archive(&store, writer, &key, &text, open_request.lab(), &reason.to_string()).await?;
            let notice = Some(Notice::DamagedLab(reason.to_string()));
            Ok(Lookup { slot: Some(slot), code, notice, ..Lookup::default() })
        }
    }
}

fn next_number(labs: &[(LabKey, String)]) -> u32 {
    let numbers =
        labs.iter().filter_map(|(key, _)| if let LabKey::Number(number) = key { Some(*number) } else { None });
    numbers.max().map_or(1, |last| last + 1)
}

/// Sets a lab aside, so that its lesson no longer opens it. A format 1 lab needs no mark, because
/// any newer lab takes precedence.
async fn archive(
    store: &Store,
    writer: u64,
    key: &LabKey,
    text: &str,
    lab: &str,
    reason: &str,
) -> Result<(), StoreError> {
    match key {
        LabKey::Number(number) => {
            store.commit(writer, *number, &[StoreOp::Record(set_aside(text, lab, Some(reason)))]).await
        }
        LabKey::First(_) => Ok(()),
    }
}

/// Sets aside a saved lab that is readable but fails to open, and prepares a new one.
async fn archive_and_allocate(shared: &Shared, open_request: &OpenRequest, reason: String) -> Lookup {
    let aside = async {
        let (store, writer) = writer(shared).await?;
        let labs = store.labs().await?;
        if let Some((key, text)) = current(&labs, open_request.lab()) {
            archive(&store, writer, key, text, open_request.lab(), &reason).await?;
        }
        Ok::<_, StoreError>(StorageSlot::fresh(next_number(&labs), open_request.lab()))
    };
    let slot = aside.await.ok();
    Lookup { slot, notice: Some(Notice::DamagedLab(reason)), ..Lookup::default() }
}

/// Reads a lab and its location from the store. The outer error may be transient; the inner one is permanent.
pub(super) async fn read(
    store: &Rc<Store>,
    key: &LabKey,
    text: &str,
) -> Result<Result<(StoredLab, Option<StorageSlot>), Unreadable>, StoreError> {
    let number = match key {
        LabKey::Number(number) => *number,
        LabKey::First(lab) => {
            let files = store.format_1_files(lab).await?;
            return Ok(format_1::read(text, &files).map(|stored| (stored, None)));
        }
    };
    let mut assembler = match LabAssembler::new(text) {
        Ok(assembler) => assembler,
        Err(reason) => return Ok(Err(reason)),
    };
    store.chunks(number, |chunk| assembler.chunk(chunk.to_vec())).await?;
    let blocks = store.blocks(number, assembler.blocks()).await?;
    if let Err(reason) = blocks.iter().try_for_each(|block| assembler.block(&block.to_vec())) {
        return Ok(Err(reason));
    }
    let (chunks, next_block, lab) = (assembler.chunks(), assembler.blocks().1, assembler.lab().to_owned());
    let slot = StorageSlot { number, lab, chunks, next_block, replaces: None };
    Ok(assembler.finish().map(|stored| (stored, Some(slot))))
}

/// Makes the lab with this key the one that its lesson opens, and returns the request to open it.
pub(super) async fn make_current(shared: &Shared, key: &LabKey) -> Result<Option<OpenRequest>, StoreError> {
    let (store, writer) = (store(shared).await?, writer(shared).await?.1);
    if store.labs().await?.iter().all(|(other, _)| other != key) {
        return Ok(None);
    }
    // The open lab is saved for the last time now, because a later save would remove the mark that sets it aside.
    flush(shared);
    shared.borrow_mut().engine.iter_mut().for_each(Engine::stop_saving);
    wait_for_writes(shared).await;
    let labs = store.labs().await?;
    let Some((_, text)) = labs.iter().find(|(other, _)| other == key) else { return Ok(None) };
    let lab = match key {
        LabKey::First(lab) => lab.clone(),
        LabKey::Number(_) => Summary::parse(text).lab,
    };
    // Set aside the lesson's other labs, or the newest would take precedence.
    for (other, text) in labs.iter().filter(|(other, _)| other != key) {
        let summary = Summary::parse(text);
        if summary.lab == lab && summary.aside.is_none() {
            archive(&store, writer, other, text, &lab, msg!(error_replaced)).await?;
        }
    }
    if let LabKey::Number(number) = key {
        store.commit(writer, *number, &[StoreOp::Record(set_aside(text, &lab, None))]).await?;
    }
    // This lab's source files are on its disk.
    store.commit(writer, 0, &[StoreOp::Delete { key: code_key(&lab) }]).await?;
    Ok(Some(OpenRequest::new((lab != SANDBOX).then_some(lab), true)))
}
