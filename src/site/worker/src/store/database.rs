//! The store in IndexedDB: the database `ottla`, with the labs' records, chunks and blocks, and named values.
//!
//! A connection is closed when it is dropped or when another tab wants to upgrade the database. Format 1 labs are in separate
//! object stores that are never added to.

use crate::messages::msg;
use std::{cell::RefCell, collections::BTreeMap, rc::Rc};

use idb::{Database, DatabaseEvent as _, Factory, KeyRange, ObjectStoreParams, Query, Transaction, TransactionMode};
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{
    LabKey, StoreError,
    format_1::{self, Format1File},
    transaction::{self, Turns, store_error},
};

const VERSION: u32 = 2;

/// Key `lab`: a record's text.
pub(super) const LABS: &str = "labs";
/// Key `[lab, hash]`: a `Uint8Array`.
pub(super) const CHUNKS: &str = "chunks";
/// Key `[lab, number]`: a `Uint8Array`.
pub(super) const BLOCKS: &str = "blocks";
/// Key and value are strings.
pub(super) const VALUES: &str = "kv";
const STORES: &[&str] = &[LABS, CHUNKS, BLOCKS, VALUES];

/// Format 1. Key `[lab, host, path, index]`: a `Uint8Array`.
const FORMAT_1_EXTENTS: &str = "extents";
/// Format 1. Key `[lab, host, path]`: the file's length in bytes.
const FORMAT_1_FILES: &str = "files";
/// Format 1. Key `[lab, index]`: an input's text.
const FORMAT_1_JOURNAL: &str = "journal";
pub(super) const FORMAT_1_STORES: &[&str] = &[FORMAT_1_EXTENTS, FORMAT_1_FILES, FORMAT_1_JOURNAL];

/// The number of chunks per read.
const CHUNKS_PER_READ: usize = 128;

type Result<T> = std::result::Result<T, StoreError>;
pub(super) type IdbResult<T> = std::result::Result<T, idb::Error>;

/// The name of a database or lock of this site. Sites that share an origin have different suffixes, which `www/worker.js` sets.
pub fn storage_name(name: &str) -> String {
    let suffix = js_sys::Reflect::get(&js_sys::global(), &"ottlaStorageSuffix".into()).ok();
    format!("{name}{}", suffix.and_then(|suffix| suffix.as_string()).unwrap_or_default())
}

/// An open database. Dropping it closes the connection.
#[derive(Debug)]
pub struct Store {
    database: Database,
    turns: Turns,
    /// Whether the database has the object stores of format 1.
    pub(super) has_format_1: bool,
}

impl Store {
    /// Opens the site's database, creating it if necessary.
    ///
    /// # Errors
    /// `Unavailable` if the browser provides no storage; `Blocked` while another tab has an older version open.
    pub async fn open() -> Result<Self> {
        Self::open_named(&storage_name("ottla")).await
    }

    /// Opens a database with another name, for tests.
    ///
    /// # Errors
    /// Fails like [`Store::open`].
    pub async fn open_named(name: &str) -> Result<Self> {
        let factory = Factory::new().map_err(|_| StoreError::Unavailable)?;
        let mut request = factory.open(name, Some(VERSION)).map_err(store_error)?;
        request.on_upgrade_needed(|event| {
            if let Ok(database) = event.database()
                && create(&database).is_err()
            {
                // The database is unusable without its object stores. Later reads and writes report the error.
                database.close();
            }
        });
        let mut blocked = None;
        let answered = Promise::new(&mut |resolve, _| blocked = Some(resolve));
        let answer = blocked.expect("a promise runs its executor at once");
        let on_blocked = answer.clone();
        request.on_blocked(move |_| drop(on_blocked.call0(&JsValue::NULL)));
        let outcome = Rc::new(RefCell::new(Some(Err(StoreError::Blocked))));
        let slot = outcome.clone();
        // If the request were dropped while blocked, a later success would call a closure that no longer exists.
        spawn_local(async move {
            let opened = request.await.map_err(store_error).map(Self::from_database);
            if let Some(waiting) = slot.borrow_mut().as_mut() {
                *waiting = opened;
            }
            drop(answer.call0(&JsValue::NULL));
        });
        drop(JsFuture::from(answered).await);
        outcome.take().unwrap_or(Err(StoreError::Blocked))
    }

    fn from_database(mut database: Database) -> Self {
        database.on_version_change(|event| {
            if let Ok(database) = event.database() {
                database.close(); // let another tab upgrade or delete it
            }
        });
        let has_format_1 = database.store_names().iter().any(|name| name == FORMAT_1_FILES);
        Self { database, turns: Turns::default(), has_format_1 }
    }

    pub(super) async fn read<T>(
        &self,
        stores: &[&str],
        work: impl AsyncFnOnce(&Transaction) -> IdbResult<T>,
    ) -> Result<T> {
        let _turn = self.turns.wait().await;
        transaction::run(&self.database, stores, TransactionMode::ReadOnly, work).await
    }

    pub(super) async fn write<T>(&self, work: impl AsyncFnOnce(&Transaction) -> IdbResult<T>) -> Result<T> {
        let stores = [STORES, if self.has_format_1 { FORMAT_1_STORES } else { &[] }].concat();
        let _turn = self.turns.wait().await;
        transaction::run(&self.database, &stores, TransactionMode::ReadWrite, work).await
    }

    /// Deletes a database and all its contents.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn delete_named(name: &str) -> Result<()> {
        let factory = Factory::new().map_err(|_| StoreError::Unavailable)?;
        factory.delete(name).map_err(store_error)?.await.map_err(store_error)
    }

    /// The key and record text of every saved lab. For format 1, the text is the lab's metadata.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn labs(&self) -> Result<Vec<(LabKey, String)>> {
        self.read(&[LABS, VALUES], labs).await
    }

    /// Calls `each` with every chunk of a lab, loading only a few at a time.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn chunks(&self, lab: u32, mut each: impl FnMut(Uint8Array)) -> Result<()> {
        let read = async |transaction: &Transaction| {
            let store = transaction.object_store(CHUNKS)?;
            let keys = store.get_all_keys(Some(prefix_range(&[lab.into()])?), None)?.await?;
            for page in keys.chunks(CHUNKS_PER_READ) {
                let (Some(first), Some(last)) = (page.first(), page.last()) else { continue };
                let range = KeyRange::bound(first, last, None, None)?;
                let values = store.get_all(Some(Query::KeyRange(range)), None)?.await?;
                values.into_iter().filter_map(|value| value.dyn_into().ok()).for_each(&mut each);
            }
            Ok(())
        };
        self.read(&[CHUNKS], read).await
    }

    /// The blocks of a lab with numbers in `from..to`.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn blocks(&self, lab: u32, (from, to): (u64, u64)) -> Result<Vec<Uint8Array>> {
        let key = |number: u64| key(&[lab.into(), (number as f64).into()]);
        let read = async |transaction: &Transaction| {
            let range = KeyRange::bound(&key(from), &key(to), None, Some(true))?;
            transaction.object_store(BLOCKS)?.get_all(Some(Query::KeyRange(range)), None)?.await
        };
        let values = self.read(&[BLOCKS], read).await?;
        Ok(values.into_iter().filter_map(|value| value.dyn_into().ok()).collect())
    }

    /// The files of a format 1 lab.
    ///
    /// # Errors
    /// Returns the browser's error, or `Other` for data that no release wrote.
    pub async fn format_1_files(&self, lab: &str) -> Result<Vec<Format1File>> {
        if !self.has_format_1 {
            return Ok(Vec::new());
        }
        let read = async |transaction: &Transaction| {
            let range = prefix_range(&[lab.into()])?;
            let extents = rows(transaction, FORMAT_1_EXTENTS, Some(range.clone())).await?;
            Ok((extents, rows(transaction, FORMAT_1_FILES, Some(range)).await?))
        };
        let (extents, files) = self.read(&[FORMAT_1_EXTENTS, FORMAT_1_FILES], read).await?;
        join_extents(files, extents)
    }

    /// Reads named values in one transaction, and returns those that exist.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn values(&self, keys: impl IntoIterator<Item = String>) -> Result<BTreeMap<String, String>> {
        let read = async |transaction: &Transaction| {
            let mut values = BTreeMap::new();
            for key in keys {
                let value = text(transaction, VALUES, key.as_str().into()).await?;
                values.extend(value.map(|value| (key, value)));
            }
            Ok(values)
        };
        self.read(&[VALUES], read).await
    }
}

/// An open connection would block other tabs until the garbage collector finds it.
impl Drop for Store {
    fn drop(&mut self) {
        self.database.close();
    }
}

/// Creates the missing object stores.
fn create(database: &Database) -> IdbResult<()> {
    let existing = database.store_names();
    let missing = STORES.iter().filter(|name| !existing.iter().any(|old| old == *name));
    missing.into_iter().try_for_each(|name| database.create_object_store(name, ObjectStoreParams::new()).map(drop))
}

/// The string under a key.
pub(super) async fn text(transaction: &Transaction, store: &str, key: JsValue) -> IdbResult<Option<String>> {
    let found = transaction.object_store(store)?.get(Query::Key(key))?.await?;
    Ok(found.and_then(|value| value.as_string()))
}

/// See [`Store::labs`].
pub(super) async fn labs(transaction: &Transaction) -> IdbResult<Vec<(LabKey, String)>> {
    let format_1_range = KeyRange::bound(&format_1::META.into(), &"lab;".into(), None, Some(true))?;
    let records = rows(transaction, LABS, None).await?;
    let format_1_records = rows(transaction, VALUES, Some(format_1_range.into())).await?;
    let text = |value: &JsValue| value.as_string().unwrap_or_default();
    let numbered = records.iter().filter_map(|(key, value)| Some((LabKey::Number(key.as_f64()? as u32), text(value))));
    let named = format_1_records.iter().filter_map(|(key, value)| {
        let lab = key.as_string()?.strip_prefix(format_1::META)?.to_owned();
        Some((LabKey::First(lab), text(value)))
    });
    Ok(numbered.chain(named).collect())
}

/// The keys and values that match a query, in key order.
async fn rows(transaction: &Transaction, name: &str, query: Option<Query>) -> IdbResult<Vec<Row>> {
    let store = transaction.object_store(name)?;
    let (keys, values) = (store.get_all_keys(query.clone(), None)?, store.get_all(query, None)?);
    Ok(keys.await?.into_iter().zip(values.await?).collect())
}

pub(super) fn key(parts: &[JsValue]) -> JsValue {
    parts.iter().collect::<Array>().into()
}

/// The range of all keys that start with `parts`. In IndexedDB, arrays sort after numbers and strings.
pub(super) fn prefix_range(parts: &[JsValue]) -> IdbResult<Query> {
    let last = parts.iter().cloned().chain([Array::new().into()]).collect::<Array>();
    KeyRange::bound(&key(parts), &last, None, None).map(Query::KeyRange)
}

type Row = (JsValue, JsValue);

/// Joins files with their extents. Both lists are in key order, so a file's extents are adjacent.
fn join_extents(files: Vec<Row>, extents: Vec<Row>) -> Result<Vec<Format1File>> {
    let mut extents = extents.into_iter().peekable();
    let mut joined = Vec::with_capacity(files.len());
    for (file, len) in files {
        let (host, path) = names(&file)?;
        let len = len.as_f64().ok_or_else(foreign_data_error)? as u64;
        let mut parts = Vec::new();
        // Skip orphaned extents, whose file has no length entry.
        while let Some((extent, _)) = extents.peek()
            && names(extent)? <= (host.clone(), path.clone())
        {
            let Some((extent, bytes)) = extents.next() else { break };
            if names(&extent)? == (host.clone(), path.clone()) {
                let index = Array::from(&extent).get(3).as_f64().ok_or_else(foreign_data_error)?;
                let bytes = bytes.dyn_into::<Uint8Array>().map_err(|_| foreign_data_error())?;
                parts.push((index as u64, bytes.to_vec()));
            }
        }
        joined.push(Format1File { host, path, len, extents: parts });
    }
    Ok(joined)
}

/// Host and path in the key of a file or an extent.
fn names(key: &JsValue) -> Result<(String, String)> {
    let parts = Array::from(key);
    let text = |at| parts.get(at).as_string().ok_or_else(foreign_data_error);
    Ok((text(1)?, text(2)?))
}

/// The error for a stored value that no release wrote.
fn foreign_data_error() -> StoreError {
    StoreError::Other(msg!(error_storage_foreign).into())
}
