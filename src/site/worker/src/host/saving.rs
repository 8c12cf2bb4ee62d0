//! Writes the engine's batches to the browser's storage and handles failures.
//!
//! Transactions are written in order, and a failed one is retried before any other. If writes are abandoned, the next
//! batch stores the full state, so there is never a gap. Transient errors are retried, and reported only if they last
//! for [`GRACE_PERIOD_MS`].

use super::{
    Host, Shared,
    handover::{self, Call},
    now_ms,
};
use crate::store::{Batch, Store, StoreError, StoreOp};
use gloo_timers::future::TimeoutFuture;
use ottla_view::messages::{Notice, SessionUpdate};
use std::{collections::VecDeque, rc::Rc};
use wasm_bindgen_futures::spawn_local;

/// The real time between two batches, in milliseconds.
const SAVE_INTERVAL_MS: f64 = 300.0;
/// The size of the write backlog, in bytes, above which virtual time pauses.
const MAX_WAITING_BYTES: usize = 48 << 20;
/// How long a storage failure may last before it is reported, in milliseconds.
const GRACE_PERIOD_MS: f64 = 8_000.0;
/// The initial and maximum retry backoff, in milliseconds.
const RETRY_MS: (u32, u32) = (100, 10_000);
/// The retry delay after a quota error, in milliseconds.
const RETRY_FULL_MS: f64 = 30_000.0;

/// The storage connection and its write queue.
#[derive(Default)]
pub(super) struct SaveQueue {
    /// `None` while closed. It is reopened on the next write if `writer` is set.
    store: Option<Rc<Store>>,
    /// The token that allows this worker to write, or `None` if nothing is saved.
    writer: Option<u64>,
    waiting: VecDeque<(u32, Vec<StoreOp>)>,
    writing: bool,
    last_save_ms: f64,
    failure: Option<StorageFailure>,
    awaited: Option<AwaitedSave>,
}

/// A save that the window wants acknowledged.
struct AwaitedSave {
    id: u32,
    /// Whether a batch has been queued since the request, and has not been discarded.
    is_queued: bool,
}

struct StorageFailure {
    since_ms: f64,
    reported: bool,
    next_wait_ms: u32,
}

impl SaveQueue {
    /// Whether the backlog is so large that virtual time should pause.
    pub(super) fn is_behind(&self) -> bool {
        self.failure.is_none() && self.waiting_bytes() > MAX_WAITING_BYTES
    }

    /// Whether a write is in progress and the storage is not failing.
    pub(super) fn is_writing(&self) -> bool {
        self.writing && self.failure.is_none()
    }

    /// Schedules a save for the next tick, so that a reload right after an input still finds it.
    pub(super) fn save_soon(&mut self) {
        if self.failure.is_none() {
            self.last_save_ms = f64::MIN;
        }
    }

    /// Acknowledges the next regular batch with this number, once it has been committed.
    pub(super) fn await_save(&mut self, id: u32) {
        self.awaited = Some(AwaitedSave { id, is_queued: false });
    }

    /// Adopts the writer token of the worker that this one replaces.
    pub(super) fn adopt_writer(&mut self, writer: Option<u64>) {
        self.writer = writer;
    }

    fn waiting_bytes(&self) -> usize {
        let bytes = |op: &StoreOp| match op {
            StoreOp::Chunk { data, .. } => data.len(),
            StoreOp::Block { data, .. } => data.len(),
            _ => 0,
        };
        self.waiting.iter().flat_map(|(_, list)| list).map(bytes).sum()
    }
}

/// Returns the store, opening it if necessary.
pub(super) async fn store(host: &Shared) -> Result<Rc<Store>, StoreError> {
    if let Some(store) = host.borrow().save_queue.store.clone() {
        return Ok(store);
    }
    let store = Rc::new(Store::open().await?);
    host.borrow_mut().save_queue.store = Some(store.clone());
    Ok(store)
}

/// Returns the store and the writer token, claiming the storage if necessary.
pub(super) async fn writer(host: &Shared) -> Result<(Rc<Store>, u64), StoreError> {
    let store = store(host).await?;
    let known = host.borrow().save_queue.writer;
    let writer = match known {
        Some(writer) => writer,
        None => store.claim().await?,
    };
    host.borrow_mut().save_queue.writer = Some(writer);
    handover::storage_claimed(writer);
    Ok((store, writer))
}

/// Drops a failed connection, so that the next use opens a new one.
pub(super) fn disconnect(host: &Shared) {
    host.borrow_mut().save_queue.store = None;
}

/// Releases the storage to another tab. This tab's lab continues in memory.
pub(super) fn release(shared: &Shared) {
    handover::storage_released();
    let mut host = shared.borrow_mut();
    host.save_queue = SaveQueue { writing: host.save_queue.writing, ..SaveQueue::default() };
    if let Some(open_request) = &mut host.open_request {
        open_request.owns_storage = false;
    }
    if let Some(engine) = &mut host.engine {
        engine.stop_saving();
    }
}

/// Flushes the page caches to the simulated disks and saves the disks, because the user may close the page.
pub(super) fn flush(shared: &Shared) {
    if let Some(engine) = &mut shared.borrow_mut().engine
        && engine.lab_writer().is_some()
    {
        engine.sync();
        handover::record_call(Call::Sync);
    }
    collect(&mut shared.borrow_mut());
    write(shared);
}

/// Collects and writes a batch if the interval has elapsed.
pub(super) fn save_if_due(shared: &Shared, now: f64) {
    let mut host = shared.borrow_mut();
    if now - host.save_queue.last_save_ms < SAVE_INTERVAL_MS || host.save_queue.writer.is_none() {
        return;
    }
    host.save_queue.last_save_ms = now;
    collect(&mut host);
    // An unchanged lab needs no write.
    acknowledge_saved(&mut host);
    drop(host);
    write(shared);
}

fn collect(host: &mut Host) {
    // Do not queue more while the storage is failing. A later batch includes the changes.
    if host.save_queue.writer.is_none() || host.save_queue.failure.is_some() && !host.save_queue.waiting.is_empty() {
        return;
    }
    if host.save_queue.waiting_bytes() > MAX_WAITING_BYTES {
        return;
    }
    if let (Some(awaited), Some(engine)) = (&mut host.save_queue.awaited, &mut host.engine) {
        engine.include_screen_in_next_batch();
        awaited.is_queued = engine.lab_writer().is_some();
    }
    let batch = host.engine.as_mut().and_then(|engine| engine.take_batch(js_sys::Date::now() as i64));
    if let Some(Batch { number, lists }) = batch {
        let lists = lists.into_iter().filter(|list| !list.is_empty());
        host.save_queue.waiting.extend(lists.map(|list| (number, list)));
    }
}

/// Writes the queued transactions in order.
fn write(shared: &Shared) {
    let mut host = shared.borrow_mut();
    if host.save_queue.writing || host.save_queue.waiting.is_empty() || host.save_queue.writer.is_none() {
        return;
    }
    host.save_queue.writing = true;
    drop(host);
    let shared = shared.clone();
    spawn_local(async move {
        while let Some((number, list)) = next(&shared) {
            let written = match writer(&shared).await {
                Ok((store, writer)) => store.commit(writer, number, &list).await,
                Err(error) => Err(error),
            };
            match written {
                Ok(()) => on_write_succeeded(&shared),
                Err(error) => on_write_failed(&shared, error, number, list).await,
            }
        }
        let mut host = shared.borrow_mut();
        host.save_queue.writing = false;
        acknowledge_saved(&mut host);
    });
}

/// Acknowledges the awaited save if all its transactions have been committed.
fn acknowledge_saved(host: &mut Host) {
    let is_drained = !host.save_queue.writing && host.save_queue.waiting.is_empty();
    if let Some(AwaitedSave { id, .. }) = host.save_queue.awaited.take_if(|awaited| awaited.is_queued && is_drained) {
        host.port.post(&SessionUpdate::Saved { id }.into());
    }
}

fn next(shared: &Shared) -> Option<(u32, Vec<StoreOp>)> {
    let mut host = shared.borrow_mut();
    let save_queue = &mut host.save_queue;
    save_queue.writer.and_then(|_| save_queue.waiting.pop_front())
}

fn on_write_succeeded(shared: &Shared) {
    let mut host = shared.borrow_mut();
    if host.save_queue.failure.take().is_some_and(|failure| failure.reported) {
        host.notice(Notice::KeepsAgain);
    }
}

/// Handles a failed transaction, then waits before the next attempt.
async fn on_write_failed(shared: &Shared, error: StoreError, number: u32, list: Vec<StoreOp>) {
    let wait_ms = {
        let mut host = shared.borrow_mut();
        if host.save_queue.writer.is_none() {
            return; // the storage was released during the write
        }
        match error {
            StoreError::Lost => {
                drop(host);
                release(shared);
                shared.borrow().port.post(&SessionUpdate::StorageLost.into());
                return;
            }
            StoreError::Quota => {
                discard_queue(&mut host, list, false);
                record_failure(&mut host, Notice::StorageFull, 0.0);
                host.save_queue.last_save_ms = now_ms() + RETRY_FULL_MS;
                return;
            }
            StoreError::Emptied => {
                host.save_queue.writer = None;
                discard_queue(&mut host, list, true);
                0
            }
            error => {
                host.save_queue.store = None;
                host.save_queue.waiting.push_front((number, list));
                record_failure(&mut host, Notice::MemoryOnly(error.to_string()), GRACE_PERIOD_MS)
            }
        }
    };
    TimeoutFuture::new(wait_ms).await;
    if shared.borrow().save_queue.writer.is_none() {
        // The storage was cleared, so its previous owner may claim it again.
        drop(writer(shared).await);
    }
}

/// Discards the queue, so that the next batch stores the full state. `is_cleared` means that the stored chunks are lost too.
fn discard_queue(host: &mut Host, list: Vec<StoreOp>, is_cleared: bool) {
    if let Some(awaited) = &mut host.save_queue.awaited {
        awaited.is_queued = false;
    }
    let lists: Vec<_> = std::mem::take(&mut host.save_queue.waiting).into_iter().map(|(_, list)| list).collect();
    if let Some(engine) = &mut host.engine {
        engine.writes_failed(std::iter::once(&list).chain(&lists).flatten(), is_cleared);
    }
}

/// Records a failure and reports it once it has lasted `grace_ms`. Returns the backoff before the next attempt, in
/// milliseconds.
fn record_failure(host: &mut Host, notice: Notice, grace_ms: f64) -> u32 {
    let now = now_ms();
    let failure = host.save_queue.failure.get_or_insert(StorageFailure {
        since_ms: now,
        reported: false,
        next_wait_ms: RETRY_MS.0,
    });
    let wait_ms = failure.next_wait_ms;
    failure.next_wait_ms = (wait_ms * 2).min(RETRY_MS.1);
    let should_report = !failure.reported && now - failure.since_ms >= grace_ms;
    failure.reported |= should_report;
    if should_report {
        host.notice(notice);
    }
    wait_ms
}
