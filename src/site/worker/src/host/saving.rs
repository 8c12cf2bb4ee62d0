//! Decides when labs are saved, and tells the page whether they are.
//!
//! Whatever reads or writes labs does so in its [`turn`], so no two such tasks interleave.

use super::{
    Host, Shared, Subject,
    handover::{self, Call},
    locks, now_ms, opening,
    saver::{self, Saver},
};
use crate::{
    store::{Store, StoreError, Turns, current},
    tab_lock::LockMode,
};
use ottla_view::messages::{SaveState, SessionUpdate};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen_futures::spawn_local;

/// The real time between two batches, in milliseconds.
const SAVE_INTERVAL_MS: f64 = 300.0;
/// The real time between two requests for a lock that another tab has, in milliseconds.
const LOCK_INTERVAL_MS: f64 = 1_000.0;
/// The size of a batch, in bytes, above which virtual time pauses until it is written.
const MAX_WRITING_BYTES: usize = 48 << 20;

type SharedSaver = Rc<RefCell<Saver>>;

/// The connection to the storage, and the schedule of saves.
#[derive(Default)]
pub(super) struct Storage {
    store: Option<Rc<Store>>,
    turns: Turns,
    /// Labs that the page has left. One that has unsaved work stays here until it can be saved.
    left: Vec<SharedSaver>,
    is_saving: bool,
    save_at_ms: f64,
    lock_at_ms: f64,
    /// The number of the [`ottla_view::messages::SessionRequest::AwaitSaved`] that waits for a save.
    pub awaited_id: Option<u32>,
    /// What the page was last told.
    pub reported: Option<SaveState>,
    has_reported_unsaved_work: bool,
    /// The last [`SessionUpdate::StoredAs`], if there was one.
    reported_number: Option<SessionUpdate>,
    /// Whether a save has begun since the latest input.
    pub has_saved_inputs: bool,
}

impl Storage {
    /// Schedules a save for the next tick, so that a reload right after an input still finds it.
    pub(super) fn save_soon(&mut self) {
        self.save_at_ms = 0.0;
    }

    /// Drops a failed connection, so that the next use opens a new one.
    pub(super) fn disconnect(&mut self) {
        self.store = None;
    }

    /// Discards the unsaved work in a lab that the user has deleted or reset.
    pub(super) fn forget(&mut self, lab: &str) {
        self.left.retain(|saver| saver.borrow().lab != lab);
    }
}

impl Host {
    pub(super) fn saver(&self) -> Option<SharedSaver> {
        match &self.subject {
            Subject::Own { saver, .. } => Some(saver.clone()),
            Subject::None | Subject::Temporary(_) => None,
        }
    }

    /// Whether so much is being written that virtual time should pause.
    pub(super) fn is_storage_behind(&self) -> bool {
        self.saver().is_some_and(|saver| saver.borrow().writing_bytes > MAX_WRITING_BYTES)
    }

    /// Closes the open lab. If it is the user's own, the next save still stores it.
    pub(super) fn leave_lab(&mut self) {
        self.sync_disks();
        let engine = self.engine.take();
        if let Subject::Own { saver, .. } = std::mem::take(&mut self.subject) {
            saver.borrow_mut().left_engine = engine;
            self.storage.left.push(saver);
        }
    }

    fn sync_disks(&mut self) {
        if let (Subject::Own { .. }, Some(engine)) = (&self.subject, &mut self.engine) {
            engine.sync();
            handover::record_call(Call::Sync);
        }
    }

    /// Whether the open lab is being saved.
    pub(super) fn save_state(&self) -> Option<SaveState> {
        let saver = match &self.subject {
            Subject::None => return None,
            Subject::Temporary(_) => return Some(SaveState::Temporary),
            Subject::Own { saver, .. } => saver.borrow(),
        };
        Some(match saver.failure.as_ref().and_then(|failure| failure.state()) {
            _ if !self.locks.has_storage() => SaveState::OlderTab,
            Some(failing) => failing,
            None if self.locks.has_lab(&saver.lab) => SaveState::Saved,
            None => SaveState::OtherTab,
        })
    }

    /// Whether closing the page would lose work, in the open lab or in one that was left, because it cannot be saved now.
    fn has_unsaved_work(&self) -> bool {
        self.storage.left.iter().chain(&self.saver()).any(|saver| {
            let saver = saver.borrow();
            let engine = saver.left_engine.as_ref().or(self.engine.as_ref());
            (saver.failure.is_some() || !self.locks.has_storage()) && engine.is_some_and(|it| saver.has_own_work(it))
        })
    }

    /// Tells the page if the stored lab's number, [`Host::save_state`] or [`Host::has_unsaved_work`] has changed.
    pub(super) fn report_save_state(&mut self) {
        let number = SessionUpdate::StoredAs(self.saver().and_then(|it| Some(it.borrow().claim.as_ref()?.number)));
        if self.engine.is_some() && self.storage.reported_number.as_ref() != Some(&number) {
            self.port.post(&number.clone().into());
            self.storage.reported_number = Some(number);
        }
        if self.has_unsaved_work() != self.storage.has_reported_unsaved_work {
            self.storage.has_reported_unsaved_work ^= true;
            self.port.post(&SessionUpdate::UnsavedWork(self.storage.has_reported_unsaved_work).into());
        }
        if let Some(state) = self.save_state().filter(|state| self.storage.reported.as_ref() != Some(state)) {
            self.port.post(&SessionUpdate::Saving(state.clone()).into());
            self.storage.reported = Some(state);
        }
    }
}

/// Waits until no other task uses the labs. The turn ends when the result is dropped.
pub(super) fn turn(shared: &Shared) -> impl Future<Output = impl Sized + use<>> + use<> {
    shared.borrow().storage.turns.wait()
}

/// Returns the store, opening it if necessary.
pub(super) async fn store(shared: &Shared) -> Result<Rc<Store>, StoreError> {
    if let Some(store) = shared.borrow().storage.store.clone() {
        return Ok(store);
    }
    let store = Rc::new(Store::open().await?);
    shared.borrow_mut().storage.store = Some(store.clone());
    Ok(store)
}

/// Flushes the page caches to the simulated disks and saves the disks, because the user may close the page.
pub(super) fn flush(shared: &Shared) {
    shared.borrow_mut().sync_disks();
    let (shared, turn) = (shared.clone(), turn(shared));
    spawn_local(async move {
        let _turn = turn.await;
        save_all(&shared).await;
    });
}

/// Starts a save if one is due, after asking for the locks that this tab lacks.
pub(super) fn save_if_due(shared: &Shared, now: f64) {
    let storage = &mut shared.borrow_mut().storage;
    if storage.is_saving || now < storage.save_at_ms {
        return;
    }
    (storage.is_saving, storage.save_at_ms) = (true, now + SAVE_INTERVAL_MS);
    let asks_for_locks = now >= storage.lock_at_ms;
    if asks_for_locks {
        storage.lock_at_ms = now + LOCK_INTERVAL_MS;
    }
    let (shared, turn) = (shared.clone(), storage.turns.wait());
    spawn_local(async move {
        let _turn = turn.await;
        if asks_for_locks {
            take_lock(&shared, LockMode::Exclusive).await;
        }
        let has_new_inputs = !std::mem::replace(&mut shared.borrow_mut().storage.has_saved_inputs, true);
        save_all(&shared).await;
        let mut host = shared.borrow_mut();
        host.storage.is_saving = false;
        if has_new_inputs && host.storage.has_saved_inputs {
            host.port.post(&SessionUpdate::InputsSaved.into());
        }
    });
}

/// Takes the open lab from the tab that has it.
pub(super) fn take_over(shared: &Shared) {
    let (shared, turn) = (shared.clone(), turn(shared));
    spawn_local(async move {
        let _turn = turn.await;
        locks::steal_storage(&shared).await;
        take_lock(&shared, LockMode::Steal).await;
        save_all(&shared).await;
    });
}

/// Takes the open lab's lock if this tab lacks it. If nothing was changed here meanwhile, the stored lab is newer, so it opens.
async fn take_lock(shared: &Shared, mode: LockMode) {
    if !shared.borrow().storage.left.is_empty() {
        locks::lock_storage(shared).await;
    }
    let Some(saver) = shared.borrow().saver() else { return };
    let lab = saver.borrow().lab.clone();
    // A forgotten tab in the background must not take the lab from one that is being reloaded.
    let is_hidden = shared.borrow().engine.as_ref().is_some_and(|engine| engine.is_hidden());
    if is_hidden && !saver::has_own_work(shared, &saver) || shared.borrow().locks.has_lab(&lab) {
        return;
    }
    if !locks::lock_lab(shared, &lab, mode).await {
        return;
    }
    let is_stored = async { Ok::<_, StoreError>(current(&store(shared).await?.labs().await?, &lab).is_some()) };
    let is_stored = is_stored.await.unwrap_or(false);
    let is_replaceable = saver.borrow().left_engine.is_none() && !saver::has_own_work(shared, &saver);
    if is_stored && is_replaceable {
        opening::reopen_stored(shared);
    }
}

/// Saves the labs that were left, and then the open one. Call it during a [`turn`].
pub(super) async fn save_all(shared: &Shared) {
    let is_due = |saver: &SharedSaver| saver.borrow().failure.as_ref().is_none_or(|it| now_ms() >= it.retry_at_ms);
    let left = shared.borrow().storage.left.clone();
    for saver in left {
        let is_saved = is_due(&saver) && save_left(shared, &saver).await;
        if is_saved || !saver::has_own_work(shared, &saver) {
            shared.borrow_mut().storage.left.retain(|other| !Rc::ptr_eq(other, &saver));
        }
    }
    let Some(saver) = shared.borrow().saver().filter(is_due) else { return };
    let awaited_id = shared.borrow().storage.awaited_id;
    if awaited_id.is_some() {
        shared.borrow_mut().engine.iter_mut().for_each(|engine| engine.include_screen_in_next_batch());
    }
    let has_lock = shared.borrow().locks.has_lab(&saver.borrow().lab);
    let is_saved = saver::save(shared, &saver, has_lock).await && saver.borrow().left_engine.is_none();
    let mut host = shared.borrow_mut();
    host.report_save_state();
    if let Some(id) = host.storage.awaited_id.take_if(|id| is_saved && Some(*id) == awaited_id) {
        host.port.post(&SessionUpdate::Saved { id }.into());
    }
}

/// Saves a lab that the page has left. If it has work and no tab has its lesson open, it becomes the lab that the lesson opens.
async fn save_left(shared: &Shared, saver: &SharedSaver) -> bool {
    let lab = saver.borrow().lab.clone();
    if shared.borrow().locks.has_lab(&lab) {
        let is_replaced = shared.borrow().saver().is_some_and(|open| open.borrow().is_current());
        return saver::save(shared, saver, !is_replaced).await;
    }
    let needs_lock = !saver.borrow().is_current() && saver::has_own_work(shared, saver);
    let lock = if needs_lock { locks::request_lab(&lab, LockMode::Exclusive).await } else { None };
    saver::save(shared, saver, lock.is_some()).await
}

/// Makes the next save try again at once, because there may be room now.
pub(super) fn retry_now(shared: &Shared) {
    let host = shared.borrow();
    for saver in host.storage.left.iter().chain(&host.saver()) {
        saver.borrow_mut().failure.iter_mut().for_each(|failure| failure.retry_at_ms = 0.0);
    }
}
