//! Writing what the engine wants kept, and what to do when the browser refuses.
//!
//! Serves the host. Invariants: lists are written in their order; one that failed is written again before any other; what
//! was given up is made good by a whole new state, never by a gap. A trouble that passes is nobody's business.

use super::{Host, Shared, now_ms};
use crate::store::{Batch, Store, StoreError, StoreOp};
use gloo_timers::future::TimeoutFuture;
use ottla_view::messages::{Notice, SessionUpdate};
use std::{collections::VecDeque, rc::Rc};
use wasm_bindgen_futures::spawn_local;

/// Real time between two batches, in milliseconds.
const KEEP_EVERY_MS: f64 = 300.0;
/// With so many bytes waiting virtual time stands still.
const MOST_WAITING_BYTES: usize = 48 << 20;
/// How long a trouble may last before it is told, in milliseconds.
const PATIENCE_MS: f64 = 8_000.0;
/// Between two tries, in milliseconds: the first, and the longest.
const RETRY_MS: (u32, u32) = (100, 10_000);
/// After the storage was full, in milliseconds.
const RETRY_FULL_MS: f64 = 30_000.0;

/// The storage, and what waits for it.
#[derive(Default)]
pub(super) struct Keeping {
    /// `None`: not open; where `writer` is known, it is opened again.
    store: Option<Rc<Store>>,
    /// The number that lets this worker write. `None`: nothing is kept.
    writer: Option<u64>,
    waiting: VecDeque<(u32, Vec<StoreOp>)>,
    writing: bool,
    last_keep_ms: f64,
    trouble: Option<Trouble>,
}

struct Trouble {
    since_ms: f64,
    told: bool,
    next_wait_ms: u32,
}

impl Keeping {
    /// Whether virtual time had better wait.
    pub(super) fn is_behind(&self) -> bool {
        self.trouble.is_none() && self.waiting_bytes() > MOST_WAITING_BYTES
    }

    /// Whether something is still on its way to the storage.
    pub(super) fn is_writing(&self) -> bool {
        self.writing && self.trouble.is_none()
    }

    /// Takes the next batch at the next tick, so that a reload right after an input still finds it.
    pub(super) fn hurry(&mut self) {
        if self.trouble.is_none() {
            self.last_keep_ms = f64::MIN;
        }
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

/// The storage, opened if it is not open.
pub(super) async fn store(host: &Shared) -> Result<Rc<Store>, StoreError> {
    if let Some(store) = host.borrow().keeping.store.clone() {
        return Ok(store);
    }
    let store = Rc::new(Store::open().await?);
    host.borrow_mut().keeping.store = Some(store.clone());
    Ok(store)
}

/// The storage with the right to write it.
pub(super) async fn writer(host: &Shared) -> Result<(Rc<Store>, u64), StoreError> {
    let store = store(host).await?;
    let known = host.borrow().keeping.writer;
    let writer = match known {
        Some(writer) => writer,
        None => store.claim().await?,
    };
    host.borrow_mut().keeping.writer = Some(writer);
    Ok((store, writer))
}

/// Closes a connection that failed: the next use opens another.
pub(super) fn disconnect(host: &Shared) {
    host.borrow_mut().keeping.store = None;
}

/// Another tab keeps the lab from now on; this one's goes on in memory.
pub(super) fn release(shared: &Shared) {
    let mut host = shared.borrow_mut();
    host.keeping = Keeping { writing: host.keeping.writing, ..Keeping::default() };
    if let Some(wish) = &mut host.wish {
        wish.owns_storage = false;
    }
    if let Some(engine) = &mut host.engine {
        engine.keep_no_more();
    }
}

/// Brings all that stands in page caches to the disks and the disks to the storage: the person may leave.
pub(super) fn flush(shared: &Shared) {
    if let Some(engine) = &mut shared.borrow_mut().engine
        && engine.keeper().is_some()
    {
        engine.sync();
    }
    collect(&mut shared.borrow_mut());
    write(shared);
}

/// Now and then takes what is new and writes it.
pub(super) fn keep(shared: &Shared, now: f64) {
    let mut host = shared.borrow_mut();
    if now - host.keeping.last_keep_ms < KEEP_EVERY_MS || host.keeping.writer.is_none() {
        return;
    }
    host.keeping.last_keep_ms = now;
    collect(&mut host);
    drop(host);
    write(shared);
}

fn collect(host: &mut Host) {
    // While the storage is in trouble nothing piles up: a whole state makes it good afterwards.
    if host.keeping.writer.is_none() || host.keeping.trouble.is_some() && !host.keeping.waiting.is_empty() {
        return;
    }
    if host.keeping.waiting_bytes() > MOST_WAITING_BYTES {
        return;
    }
    let batch = host.engine.as_mut().and_then(|engine| engine.take_batch(js_sys::Date::now() as i64));
    if let Some(Batch { number, lists }) = batch {
        let lists = lists.into_iter().filter(|list| !list.is_empty());
        host.keeping.waiting.extend(lists.map(|list| (number, list)));
    }
}

/// Writes what waits, one list after the other.
fn write(shared: &Shared) {
    let mut host = shared.borrow_mut();
    if host.keeping.writing || host.keeping.waiting.is_empty() || host.keeping.writer.is_none() {
        return;
    }
    host.keeping.writing = true;
    drop(host);
    let shared = shared.clone();
    spawn_local(async move {
        while let Some((number, list)) = next(&shared) {
            let written = match writer(&shared).await {
                Ok((store, writer)) => store.commit(writer, number, &list).await,
                Err(error) => Err(error),
            };
            match written {
                Ok(()) => fine(&shared),
                Err(error) => failed(&shared, error, number, list).await,
            }
        }
        shared.borrow_mut().keeping.writing = false;
    });
}

fn next(shared: &Shared) -> Option<(u32, Vec<StoreOp>)> {
    let mut host = shared.borrow_mut();
    let keeping = &mut host.keeping;
    keeping.writer.and_then(|_| keeping.waiting.pop_front())
}

fn fine(shared: &Shared) {
    let mut host = shared.borrow_mut();
    if host.keeping.trouble.take().is_some_and(|trouble| trouble.told) {
        host.notice(Notice::KeepsAgain);
    }
}

/// Makes the best of a list that was not written, and waits a while.
async fn failed(shared: &Shared, error: StoreError, number: u32, list: Vec<StoreOp>) {
    let wait_ms = {
        let mut host = shared.borrow_mut();
        if host.keeping.writer.is_none() {
            return; // released while it was being written
        }
        match error {
            StoreError::Lost => {
                drop(host);
                release(shared);
                shared.borrow().port.post(&SessionUpdate::StorageLost.into());
                return;
            }
            StoreError::Quota => {
                give_up(&mut host, list, false);
                trouble(&mut host, Notice::StorageFull, 0.0);
                host.keeping.last_keep_ms = now_ms() + RETRY_FULL_MS;
                return;
            }
            StoreError::Emptied => {
                host.keeping.writer = None;
                give_up(&mut host, list, true);
                0
            }
            error => {
                host.keeping.store = None;
                host.keeping.waiting.push_front((number, list));
                trouble(&mut host, Notice::MemoryOnly(error.to_string()), PATIENCE_MS)
            }
        }
    };
    TimeoutFuture::new(wait_ms).await;
    if shared.borrow().keeping.writer.is_none() {
        // Emptied: whoever owned it may claim it again.
        drop(writer(shared).await);
    }
}

/// Nothing that waits will be written: the next batch is a whole state. `all`: not even the chunks are there.
fn give_up(host: &mut Host, list: Vec<StoreOp>, all: bool) {
    let lists: Vec<_> = std::mem::take(&mut host.keeping.waiting).into_iter().map(|(_, list)| list).collect();
    if let Some(engine) = &mut host.engine {
        engine.writes_failed(std::iter::once(&list).chain(&lists).flatten(), all);
    }
}

/// Notes a trouble, tells it once it has lasted; how long to wait before the next try.
fn trouble(host: &mut Host, notice: Notice, patience_ms: f64) -> u32 {
    let now = now_ms();
    let trouble = host.keeping.trouble.get_or_insert(Trouble { since_ms: now, told: false, next_wait_ms: RETRY_MS.0 });
    let wait_ms = trouble.next_wait_ms;
    trouble.next_wait_ms = (wait_ms * 2).min(RETRY_MS.1);
    let tell = !trouble.told && now - trouble.since_ms >= patience_ms;
    trouble.told |= tell;
    if tell {
        host.notice(notice);
    }
    wait_ms
}
