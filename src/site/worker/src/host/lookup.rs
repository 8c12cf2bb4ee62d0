//! Finds and reads the stored lab that a request opens. It deletes a lab only if the user has reset it.

use super::{
    Shared, locks,
    opening::{OpenRequest, Previous},
    saver::{Failure, Saver, new_token},
    saving::{self, store},
};
use crate::{
    engine::{RunValues, stored_revision},
    messages::msg,
    store::{
        Claim, LabAssembler, LabKey, LabRecord, StorageSlot, Store, StoreError, StoredLab, Unreadable, changes,
        current, format_1, keys,
    },
    tab_lock::LockMode,
};
use gloo_timers::future::TimeoutFuture;
use ottla_view::messages::Notice;

/// The number of attempts for a read, and the backoff before the first retry in milliseconds.
const MAX_ATTEMPTS: u32 = 5;
const INITIAL_BACKOFF_MS: u32 = 60;

/// What a lab opens from, and how it is saved.
pub(super) struct Lookup {
    pub stored: Option<(StoredLab, StorageSlot)>,
    pub values: RunValues,
    /// The stored source files. They outlive a restart of the lab.
    pub code: Option<String>,
    pub saver: Saver,
    pub notice: Option<Notice>,
}

impl Lookup {
    pub(super) fn empty(lab: &str) -> Lookup {
        Lookup { stored: None, values: RunValues::default(), code: None, saver: Saver::new(lab), notice: None }
    }

    /// Starts a new lab in place of one that cannot be opened, which is then archived.
    pub(super) fn give_up(&mut self, reason: String) {
        self.saver = Saver { replaces: Some(reason.clone()), ..Saver::new(&self.saver.lab) };
        (self.stored, self.notice) = (None, Some(Notice::DamagedLab(reason)));
    }
}

/// Saves the previous lab, locks the requested one and looks it up. `revision` is that of its lesson.
pub(super) async fn find(shared: &Shared, request: &OpenRequest, revision: u32) -> Lookup {
    let _turn = saving::turn(shared).await;
    saving::save_all(shared).await;
    let is_chosen = request.imported.is_some() || request.chosen.is_some();
    let mode = if is_chosen { LockMode::Steal } else { LockMode::Exclusive };
    let has_lock = locks::lock_lab_patiently(shared, request.lab(), mode).await;
    let mut lookup = find_with_retries(shared, request, revision, has_lock).await;
    if let Some(imported) = &request.imported {
        (lookup.stored, lookup.code) = (Some((imported.clone(), StorageSlot::fresh(0, request.lab()))), None);
    }
    if let Previous::Archive(reason) = &request.previous {
        lookup.saver.replaces = Some(reason.clone());
    }
    lookup
}

/// Browsers' storage fails transiently.
async fn find_with_retries(shared: &Shared, request: &OpenRequest, revision: u32, has_lock: bool) -> Lookup {
    let (mut attempt, mut wait_ms) = (1, INITIAL_BACKOFF_MS);
    loop {
        match try_find(shared, request, revision, has_lock).await {
            Ok(lookup) => return lookup,
            Err(error) if attempt == MAX_ATTEMPTS || error == StoreError::Newer => {
                let mut lookup = Lookup::empty(request.lab());
                lookup.saver.failure = Some(Failure::lasting(error));
                return lookup;
            }
            Err(_) => shared.borrow_mut().storage.disconnect(),
        }
        TimeoutFuture::new(wait_ms).await;
        (attempt, wait_ms) = (attempt + 1, wait_ms * 3);
    }
}

async fn try_find(shared: &Shared, request: &OpenRequest, revision: u32, has_lock: bool) -> Result<Lookup, StoreError> {
    let (store, lab) = (store(shared).await?, request.lab());
    let labs = store.labs().await?;
    let mut lookup = Lookup::empty(lab);
    lookup.code = store.values([keys::code(lab)]).await?.into_values().next();
    if let Previous::Leave { copy, had_work } = request.previous {
        // The new lab has the copy's code, so it must be saved in its place.
        lookup.saver.replaces = had_work.then(|| msg!(archived_by_tab).to_owned());
        if let Some(number) = copy {
            store.change(None, |labs, _| (changes::delete_copy(labs, number), ())).await?;
        }
    }
    let newest = current(&labs, lab);
    let chosen = labs.iter().find(|(key, _)| Some(key) == request.chosen.as_ref());
    let own = labs.iter().find(|(key, record)| {
        let has_number = request.reloaded.map(LabKey::Number).as_ref() == Some(key);
        has_number && changes::lab_of(key, record) == lab && !changes::is_reserved(record)
    });
    let Some((key, record)) = chosen.or(own).or(newest) else { return Ok(lookup) };
    match &request.previous {
        Previous::Resume => {}
        // A restart could not create a lab of another revision again.
        Previous::Reset if LabRecord::present(record).map_or(0, |point| stored_revision(&point.meta)) != revision => {
            lookup.saver.replaces = has_lock.then(|| msg!(archived_by_revision).to_owned());
            return Ok(lookup);
        }
        Previous::Reset if has_lock => {
            shared.borrow_mut().storage.forget(lab);
            store.change(None, |labs, _| (changes::reset(labs, lab), ())).await?;
            return Ok(lookup);
        }
        Previous::Reset | Previous::Leave { .. } | Previous::Archive(_) => return Ok(lookup),
    }
    let is_archived = newest.is_none_or(|(newest, _)| newest != key);
    if is_archived {
        let reason = if own.is_some() { msg!(archived_by_tab) } else { msg!(archived_by_lab) };
        (lookup.code, lookup.saver.replaces) = (None, Some(reason.to_owned()));
    }
    match key {
        LabKey::Number(number) => {
            let (lab, epoch, token) = (lab.to_owned(), store.epoch().await?, new_token());
            let claim = Claim { number: *number, lab, is_archived, epoch, token, record: record.clone() };
            // A tab writes its own copy without the lock.
            read_numbered(&store, claim, has_lock || (is_archived && own.is_some()), &mut lookup).await?;
        }
        // The lab is written completely in the current format before the old copy is deleted.
        LabKey::First(_) => match read(&store, key, record).await? {
            Ok(stored) => {
                lookup.saver.replaces = has_lock.then(|| msg!(archived_by_lab).to_owned());
                (lookup.stored, lookup.saver.migrates) = (Some(stored), Some(key.clone()));
            }
            Err(reason) => lookup.give_up(reason.to_string()),
        },
    }
    Ok(lookup)
}

async fn read_numbered(store: &Store, claim: Claim, may_write: bool, lookup: &mut Lookup) -> Result<(), StoreError> {
    let key = LabKey::Number(claim.number);
    // From here on, a tab that had the lab before can no longer write. In a full storage, it cannot anyway.
    if may_write
        && let Err(error) = store.commit(&claim, &[]).await
        && error != StoreError::Quota
    {
        return Err(error);
    }
    let stored = read(store, &key, &claim.record).await?;
    // A failed read is retried, because continuing without the journal would overwrite it.
    let mut values = store.values(keys::all(&claim.lab).map(|key| claim.key(&key))).await?;
    lookup.code = values.remove(&claim.key(&keys::code(&claim.lab)));
    lookup.values = RunValues::read(&claim.lab, |key| values.remove(&claim.key(&key)));
    match stored {
        Ok(stored) => (lookup.stored, lookup.saver.claim) = (Some(stored), may_write.then_some(claim)),
        // The tab that has the lock has replaced the blocks during the read.
        Err(_) if !store.labs().await?.contains(&(key, claim.record)) => return Err(StoreError::Lost),
        Err(reason) => lookup.give_up(reason.to_string()),
    }
    Ok(())
}

/// Reads a lab and its location. The outer error may be transient; the inner one is permanent.
pub(super) async fn read(
    store: &Store,
    key: &LabKey,
    record: &str,
) -> Result<Result<(StoredLab, StorageSlot), Unreadable>, StoreError> {
    let number = match key {
        LabKey::Number(number) => *number,
        LabKey::First(lab) => {
            let files = store.format_1_files(lab).await?;
            return Ok(format_1::read(record, &files).map(|stored| (stored, StorageSlot::fresh(0, lab))));
        }
    };
    let mut assembler = match LabAssembler::new(record) {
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
    Ok(assembler.finish().map(|stored| (stored, slot)))
}
