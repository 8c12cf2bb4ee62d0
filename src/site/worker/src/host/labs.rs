//! Lists, downloads, deletes, reopens and imports saved labs. This does not need a running engine, so a lab that always
//! crashes the engine can still be downloaded and deleted.

use super::{
    Shared, locks, lookup,
    opening::{OpenRequest, Previous, navigate_and_open},
    saving::{self, store},
};
use crate::{
    messages::msg,
    store::{
        LabAssembler, LabKey, Store, StoreError, Summary,
        changes::{self, lab_of},
        current,
        file::{self, Piece, Reader},
    },
    tab_lock::LockMode,
};
use js_sys::{Array, Uint8Array};
use ottla_view::messages::{LabsRequest, Notice, SavedLab, SessionUpdate};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, File};

/// The number of bytes per read of a file.
const SLICE_BYTES: f64 = 4_194_304.0;

/// Handles a request from the window, then sends the list of saved labs.
pub(super) fn handle(shared: &Shared, request: LabsRequest) {
    saving::flush(shared);
    let (shared, turn) = (shared.clone(), saving::turn(shared));
    spawn_local(async move {
        let _turn = turn.await;
        match respond(&shared, &request).await {
            Ok(labs) => shared.borrow().port.post(&SessionUpdate::Labs(labs).into()),
            Err(error) => {
                shared.borrow_mut().storage.disconnect();
                shared.borrow().notice(Notice::LabsUnavailable(error.to_string()));
            }
        }
    });
}

async fn respond(shared: &Shared, request: &LabsRequest) -> Result<Vec<SavedLab>, StoreError> {
    let store = store(shared).await?;
    let labs = store.labs().await?;
    let find = |key: &str| labs.iter().find(|(other, _)| other.to_text() == key);
    let mut refused = None;
    match request {
        LabsRequest::Download { key } if let Some((key, record)) = find(key) => {
            download(shared, &store, key, record).await?
        }
        LabsRequest::Open { key } if let Some((key, record)) = find(key) => {
            // An unreadable lab must not cost its lesson the lab that it has.
            match lookup::read(&store, key, record).await? {
                Ok(_) => {
                    let chosen = Some(key.clone());
                    navigate_and_open(shared, OpenRequest { chosen, ..OpenRequest::named(lab_of(key, record)) });
                }
                Err(reason) => shared.borrow().notice(Notice::DamagedFile(reason.to_string())),
            }
        }
        LabsRequest::Delete { key } if let Some((key, record)) = find(key) => {
            let lab = lab_of(key, record);
            let is_current = current(&labs, &lab).is_some_and(|(newest, _)| newest == key);
            refused = (!delete(shared, &store, key, lab, is_current).await?).then_some(key);
        }
        // Another tab may have deleted the lab since it was listed.
        _ => {}
    }
    list(shared, &store, refused).await
}

/// Whether this tab is writing the lab with this key.
fn is_running(shared: &Shared, key: &LabKey) -> bool {
    let number = shared.borrow().saver().and_then(|saver| Some(saver.borrow().claim.as_ref()?.number));
    number.is_some_and(|number| *key == LabKey::Number(number))
}

async fn list(shared: &Shared, store: &Store, refused: Option<&LabKey>) -> Result<Vec<SavedLab>, StoreError> {
    let labs = store.labs().await?;
    let stored = |(key, record): &(LabKey, String)| {
        let (summary, lab) = (Summary::parse(record), lab_of(key, record));
        let is_current = current(&labs, &lab).is_some_and(|(newest, _)| newest == key);
        SavedLab {
            key: key.to_text(),
            lab,
            running: is_running(shared, key),
            is_open_elsewhere: refused == Some(key),
            aside: (!is_current).then(|| summary.aside.unwrap_or_default()),
            saved_ms: summary.saved_ms,
            bytes: summary.bytes,
        }
    };
    Ok(labs.iter().map(stored).collect())
}

/// Deletes a lab, and starts a new one if it is the running one. Returns `false` if another tab may have it open.
async fn delete(
    shared: &Shared,
    store: &Store,
    key: &LabKey,
    lab: String,
    is_current: bool,
) -> Result<bool, StoreError> {
    let needs_lock = is_current && !shared.borrow().locks.has_lab(&lab);
    let lock = if needs_lock { locks::request_lab(&lab, LockMode::Exclusive).await } else { None };
    if needs_lock && lock.is_none() || !locks::lock_storage(shared).await {
        return Ok(false);
    }
    store.change(None, |labs, _| (changes::delete(labs, key), ())).await?;
    let was_running = is_running(shared, key);
    if was_running {
        navigate_and_open(shared, OpenRequest::named(lab.clone()));
    }
    if was_running || is_current {
        shared.borrow_mut().storage.forget(&lab);
    }
    saving::retry_now(shared);
    Ok(true)
}

/// Offers a lab as a file. A damaged one is offered as its stored pieces.
async fn download(shared: &Shared, store: &Store, key: &LabKey, record: &str) -> Result<(), StoreError> {
    let (parts, lab) = (Array::of1(&Uint8Array::from(file::begin().as_slice())), lab_of(key, record));
    let add = |piece: Piece, data: &Uint8Array| {
        parts.push(&Uint8Array::from(file::head(piece, data.length() as usize).as_slice()));
        parts.push(data);
    };
    let add_all = |pieces: Vec<(Piece, bytes::Bytes)>| {
        pieces.iter().for_each(|(piece, data)| add(*piece, &Uint8Array::from(data.as_ref())))
    };
    match (lookup::read(store, key, record).await?, key) {
        (Ok((stored, _)), _) => add_all(file::from_stored(&lab, Summary::parse(record).saved_ms, &stored)),
        (Err(_), LabKey::First(_)) => add_all(file::from_format_1(&lab, record, &store.format_1_files(&lab).await?)),
        (Err(_), LabKey::Number(number)) => {
            add(Piece::Record, &Uint8Array::from(record.as_bytes()));
            store.chunks(*number, |chunk| add(Piece::Chunk, &chunk)).await?;
            let wanted = LabAssembler::new(record).map_or((0, u64::MAX >> 12), |assembler| assembler.blocks());
            store.blocks(*number, wanted).await?.iter().for_each(|block| add(Piece::Block, block));
        }
    }
    add(Piece::End, &Uint8Array::new_with_length(0));
    let blob = Blob::new_with_u8_array_sequence(&parts).map_err(|_| StoreError::Quota)?;
    shared.borrow().port.post_file(&format!("ottla-{lab}.lab"), &blob);
    Ok(())
}

/// Opens the lab in a file that the window passed in.
pub(super) fn open_file(host: &Shared, file: File) {
    let shared = host.clone();
    spawn_local(async move {
        match read_file(&file).await {
            Ok((lab, stored)) => {
                let previous = Previous::Archive(msg!(archived_by_file).to_owned());
                navigate_and_open(&shared, OpenRequest { imported: Some(stored), previous, ..OpenRequest::named(lab) });
            }
            Err(reason) => shared.borrow().notice(Notice::DamagedFile(reason)),
        }
    });
}

async fn read_file(file: &File) -> Result<(String, crate::store::StoredLab), String> {
    let mut reader = Reader::default();
    let mut at = 0.0;
    while at < file.size() {
        let end = (at + SLICE_BYTES).min(file.size());
        let slice = file.slice_with_f64_and_f64(at, end).map_err(|_| msg!(error_file_unreadable).to_owned())?;
        let buffer = JsFuture::from(slice.array_buffer()).await.map_err(|_| msg!(error_file_unreadable).to_owned())?;
        let bytes = Uint8Array::new(buffer.unchecked_ref::<JsValue>()).to_vec();
        reader.feed(&bytes).map_err(|error| error.to_string())?;
        at = end;
    }
    let lab = reader.lab().to_owned();
    Ok((lab, reader.finish().map_err(|error| error.to_string())?))
}
