//! Lists, downloads, deletes, reopens and imports saved labs. This does not need a running engine, so a lab that always
//! crashes the engine can still be downloaded and deleted.

use super::{
    Shared,
    opening::{self, OpenRequest, make_current},
    saving::{flush, store, writer},
};
use crate::{
    engine::{RunValues, code_key},
    messages::msg,
    store::{
        LabAssembler, LabKey, StoreError, StoreOp, Summary, current,
        file::{self, Piece, Reader},
    },
};
use js_sys::{Array, Uint8Array};
use ottla_view::messages::{LabsRequest, Notice, SavedLab, SessionUpdate};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, File};

/// The number of bytes per read of a file.
const SLICE_BYTES: f64 = 4_194_304.0;

/// Handles a request from the window, then sends the list of saved labs.
pub(super) fn handle(host: &Shared, request: LabsRequest) {
    flush(host);
    let shared = host.clone();
    spawn_local(async move {
        let done = match &request {
            LabsRequest::List => Ok(()),
            LabsRequest::Download { key } => download(&shared, key).await,
            LabsRequest::Delete { key } => delete(&shared, key).await,
            LabsRequest::TryAgain { key } => reopen_archived(&shared, key).await,
        };
        let listed = match done {
            Ok(()) => list(&shared).await,
            Err(error) => Err(error),
        };
        let host = shared.borrow();
        match listed {
            Ok(labs) => host.port.post(&SessionUpdate::Labs(labs).into()),
            Err(error) => host.notice(Notice::MemoryOnly(error.to_string())),
        }
    });
}

async fn list(shared: &Shared) -> Result<Vec<SavedLab>, StoreError> {
    let labs = store(shared).await?.labs().await?;
    let running = {
        let mut host = shared.borrow_mut();
        host.engine.as_mut().and_then(|engine| engine.lab_writer()).map(|lab_writer| lab_writer.slot().number)
    };
    let stored = |(key, text): &(LabKey, String)| {
        let summary = Summary::parse(text);
        let lab = if let LabKey::First(lab) = key { lab.clone() } else { summary.lab };
        let newest = current(&labs, &lab).is_some_and(|(newest, _)| newest == key);
        SavedLab {
            key: key.to_text(),
            lab,
            running: matches!((key, running), (LabKey::Number(number), Some(running)) if *number == running),
            aside: if newest { None } else { Some(summary.aside.unwrap_or_default()) },
            saved_ms: summary.saved_ms,
            bytes: summary.bytes,
        }
    };
    Ok(labs.iter().map(stored).collect())
}

fn parse_key(key: &str) -> Result<LabKey, StoreError> {
    LabKey::parse(key).ok_or_else(|| StoreError::Other(msg!(error_no_lab, key)))
}

async fn delete(shared: &Shared, key: &str) -> Result<(), StoreError> {
    let (store, writer) = writer(shared).await?;
    let (key, labs) = (parse_key(key)?, store.labs().await?);
    // The journal and the other values are stored by lesson, and belong to the lab that the lesson opens.
    let lab = labs.iter().find(|(other, _)| *other == key).map(|(_, text)| Summary::parse(text).lab);
    let lab = lab.filter(|lab| current(&labs, lab).is_some_and(|(newest, _)| *newest == key));
    let keys = lab.iter().flat_map(|lab| RunValues::keys(lab).into_iter().chain([code_key(lab)]));
    let values = keys.map(|key| StoreOp::Delete { key });
    let ops: Vec<StoreOp> = values.chain([StoreOp::DropLab(key)]).collect();
    store.commit(writer, 0, &ops).await
}

async fn reopen_archived(shared: &Shared, key: &str) -> Result<(), StoreError> {
    if let Some(open_request) = make_current(shared, &parse_key(key)?).await? {
        navigate_and_open(shared, open_request);
    }
    Ok(())
}

/// Opens a lab that may belong to a lesson other than the one the window shows.
fn navigate_and_open(shared: &Shared, open_request: OpenRequest) {
    shared.borrow().port.post(&SessionUpdate::GoesTo { lesson: open_request.lesson.clone() }.into());
    opening::open(shared, open_request);
}

/// Builds a lab file from the stored pieces as they are, even if they are damaged.
async fn download(shared: &Shared, key: &str) -> Result<(), StoreError> {
    let (store, key) = (store(shared).await?, parse_key(key)?);
    let labs = store.labs().await?;
    let Some((_, text)) = labs.iter().find(|(other, _)| *other == key) else { return Ok(()) };
    let parts = Array::new();
    let add = |piece: Piece, data: &JsValue, len: usize| {
        parts.push(&Uint8Array::from(file::head(piece, len).as_slice()));
        parts.push(data);
    };
    parts.push(&Uint8Array::from(file::begin().as_slice()));
    let bytes = |data: &[u8]| JsValue::from(Uint8Array::from(data));
    let name = match &key {
        LabKey::Number(number) => {
            add(Piece::Record, &bytes(text.as_bytes()), text.len());
            store.chunks(*number, |chunk| add(Piece::Chunk, &chunk, chunk.length() as usize)).await?;
            let wanted = LabAssembler::new(text).map_or((0, u64::MAX >> 12), |assembler| assembler.blocks());
            for block in store.blocks(*number, wanted).await? {
                add(Piece::Block, &block, block.length() as usize);
            }
            Summary::parse(text).lab
        }
        LabKey::First(lab) => {
            let files = store.format_1_files(lab).await?;
            for (piece, data) in file::from_format_1(lab, text, &files) {
                add(piece, &bytes(&data), data.len());
            }
            lab.clone()
        }
    };
    add(Piece::End, &bytes(&[]), 0);
    let blob = Blob::new_with_u8_array_sequence(&parts).map_err(|_| StoreError::Quota)?;
    shared.borrow().port.post_file(&format!("ottla-{name}.lab"), &blob);
    Ok(())
}

/// Opens the lab in a file that the window passed in.
pub(super) fn open_file(host: &Shared, file: File) {
    let shared = host.clone();
    spawn_local(async move {
        match read_file(&file).await {
            Ok((lab, stored)) => {
                // If this worker has never opened a lab, assume that no other tab owns the storage.
                let owns_storage =
                    shared.borrow().open_request.as_ref().is_none_or(|open_request| open_request.owns_storage);
                let lesson = (lab != "sandbox").then_some(lab);
                navigate_and_open(
                    &shared,
                    OpenRequest { imported: Some(stored), ..OpenRequest::new(lesson, owns_storage) },
                );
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
