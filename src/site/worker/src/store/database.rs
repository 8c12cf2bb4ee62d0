//! The store in IndexedDB: the database `ottla`, with the labs' records, chunks and blocks, and named values.
//!
//! Only the tab that claimed the storage last can write labs, regardless of what other tabs assume. A connection is
//! closed when it is dropped or when another tab wants to upgrade the database. Format 1 labs are in separate object
//! stores that are never added to.

use crate::messages::msg;
use std::{cell::RefCell, rc::Rc};

use idb::{Database, DatabaseEvent as _, Factory, KeyRange, ObjectStoreParams, Query, Transaction, TransactionMode};
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{
    LabKey, StoreError, StoreOp,
    format_1::{self, Format1File},
    transaction::{TransactionQueue, store_error},
};

const VERSION: u32 = 2;

/// Key `lab`: a record's text.
const LABS: &str = "labs";
/// Key `[lab, hash]`: a `Uint8Array`.
const CHUNKS: &str = "chunks";
/// Key `[lab, number]`: a `Uint8Array`.
const BLOCKS: &str = "blocks";
/// Key and value are strings.
const VALUES: &str = "kv";
const STORES: &[&str] = &[LABS, CHUNKS, BLOCKS, VALUES];

/// Format 1. Key `[lab, host, path, index]`: a `Uint8Array`.
const FORMAT_1_EXTENTS: &str = "extents";
/// Format 1. Key `[lab, host, path]`: the file's length in bytes.
const FORMAT_1_FILES: &str = "files";
/// Format 1. Key `[lab, index]`: an input's text.
const FORMAT_1_JOURNAL: &str = "journal";
const FORMAT_1_STORES: &[&str] = &[FORMAT_1_EXTENTS, FORMAT_1_FILES, FORMAT_1_JOURNAL];

/// The key of the value that counts how often the storage was claimed.
const OWNER: &str = "owner";
/// The number of chunks per read.
const CHUNKS_PER_READ: usize = 128;

type Result<T> = std::result::Result<T, StoreError>;
type IdbResult<T> = std::result::Result<T, idb::Error>;

/// An open database. Dropping it closes the connection.
#[derive(Debug)]
pub struct Store {
    database: Database,
    queue: TransactionQueue,
    /// Whether the database has the object stores of format 1.
    has_format_1: bool,
}

impl Store {
    /// Opens the site's database, creating it if necessary.
    ///
    /// # Errors
    /// `Unavailable` if the browser provides no storage; `Blocked` while another tab has an older version open.
    pub async fn open() -> Result<Self> {
        // Sites that share an origin have separate databases; `www/worker.js` sets the suffix.
        let suffix = js_sys::Reflect::get(&js_sys::global(), &"ottlaStorageSuffix".into()).ok();
        Self::open_named(&format!("ottla{}", suffix.and_then(|suffix| suffix.as_string()).unwrap_or_default())).await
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
        Self { database, queue: TransactionQueue::default(), has_format_1 }
    }

    async fn read<T>(&self, stores: &[&str], work: impl AsyncFnOnce(&Transaction) -> IdbResult<T>) -> Result<T> {
        self.queue.run(&self.database, stores, TransactionMode::ReadOnly, work).await
    }

    async fn write<T>(&self, stores: &[&str], work: impl AsyncFnOnce(&Transaction) -> IdbResult<T>) -> Result<T> {
        self.queue.run(&self.database, stores, TransactionMode::ReadWrite, work).await
    }

    /// Deletes a database and all its contents.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn delete_named(name: &str) -> Result<()> {
        let factory = Factory::new().map_err(|_| StoreError::Unavailable)?;
        factory.delete(name).map_err(store_error)?.await.map_err(store_error)
    }

    /// Claims the storage as its only writer and returns the token for [`Store::commit`]. All earlier tokens become
    /// invalid.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn claim(&self) -> Result<u64> {
        let claim = async |transaction: &Transaction| {
            let owner = owner(transaction).await?.unwrap_or(0) + 1;
            transaction.object_store(VALUES)?.put(&owner.to_string().into(), Some(&OWNER.into()))?;
            Ok(owner)
        };
        self.write(&[VALUES], claim).await
    }

    /// Applies a list of operations to a lab atomically.
    ///
    /// # Errors
    /// `Lost` if another writer has claimed the storage; `Emptied` if the storage was cleared; `Quota` if it is full;
    /// `Unavailable` if the connection was closed.
    pub async fn commit(&self, writer: u64, lab: u32, ops: &[StoreOp]) -> Result<()> {
        if ops.is_empty() {
            return Ok(());
        }
        let drops_format_1 = ops.iter().any(|op| matches!(op, StoreOp::DropLab(LabKey::First(_))));
        let old_stores = if drops_format_1 && self.has_format_1 { FORMAT_1_STORES } else { &[] };
        let apply = async |transaction: &Transaction| {
            let owner = owner(transaction).await?;
            if owner == Some(writer) {
                ops.iter().try_for_each(|op| issue_requests(transaction, lab, op, !old_stores.is_empty()))?;
            }
            Ok(owner)
        };
        match self.write(&[STORES, old_stores].concat(), apply).await? {
            Some(owner) if owner == writer => Ok(()),
            Some(_) => Err(StoreError::Lost),
            None => Err(StoreError::Emptied),
        }
    }

    /// The key and record text of every saved lab. For format 1, the text is the lab's metadata.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn labs(&self) -> Result<Vec<(LabKey, String)>> {
        let read = async |transaction: &Transaction| {
            let format_1_range = KeyRange::bound(&format_1::META.into(), &"lab;".into(), None, Some(true))?;
            Ok((rows(transaction, LABS, None).await?, rows(transaction, VALUES, Some(format_1_range.into())).await?))
        };
        let (records, format_1_records) = self.read(&[LABS, VALUES], read).await?;
        let text = |value: &JsValue| value.as_string().unwrap_or_default();
        let numbered = records.iter().filter_map(|(key, value)| {
            let number = key.as_f64()? as u32;
            Some((LabKey::Number(number), text(value)))
        });
        let named = format_1_records.iter().filter_map(|(key, value)| {
            let lab = key.as_string()?.strip_prefix(format_1::META)?.to_owned();
            Some((LabKey::First(lab), text(value)))
        });
        Ok(numbered.chain(named).collect())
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

    /// Reads a named value.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn value(&self, key: &str) -> Result<Option<String>> {
        let read =
            async |transaction: &Transaction| transaction.object_store(VALUES)?.get(Query::Key(key.into()))?.await;
        let found = self.read(&[VALUES], read).await?;
        Ok(found.and_then(|value| value.as_string()))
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

async fn owner(transaction: &Transaction) -> IdbResult<Option<u64>> {
    let found = transaction.object_store(VALUES)?.get(Query::Key(OWNER.into()))?.await?;
    Ok(found.and_then(|value| value.as_string()?.parse().ok()))
}

/// The keys and values that match a query, in key order.
async fn rows(transaction: &Transaction, name: &str, query: Option<Query>) -> IdbResult<Vec<Row>> {
    let store = transaction.object_store(name)?;
    let (keys, values) = (store.get_all_keys(query.clone(), None)?, store.get_all(query, None)?);
    Ok(keys.await?.into_iter().zip(values.await?).collect())
}

/// Issues the requests for one operation without awaiting them. The transaction's completion reports the result.
fn issue_requests(transaction: &Transaction, lab: u32, op: &StoreOp, has_format_1: bool) -> IdbResult<()> {
    let store = |name| transaction.object_store(name);
    let number = |number: u64| key(&[lab.into(), (number as f64).into()]);
    match op {
        StoreOp::Chunk { hash, data } => {
            store(CHUNKS)?.put(&Uint8Array::from(data.as_ref()), Some(&chunk_key(lab, *hash)))?;
        }
        StoreOp::DropChunks(hashes) => {
            let chunks = store(CHUNKS)?;
            hashes.iter().try_for_each(|hash| chunks.delete(Query::Key(chunk_key(lab, *hash))).map(drop))?;
        }
        StoreOp::Block { number: at, data } => {
            store(BLOCKS)?.put(&Uint8Array::from(data.as_slice()), Some(&number(*at)))?;
        }
        StoreOp::DropBlocks { before } => {
            let range = KeyRange::bound(&number(0), &number(*before), None, Some(true));
            if *before > 0 {
                store(BLOCKS)?.delete(Query::KeyRange(range?))?;
            }
        }
        StoreOp::Record(text) => drop(store(LABS)?.put(&text.into(), Some(&lab.into()))?),
        StoreOp::DropLab(LabKey::Number(other)) => {
            store(LABS)?.delete(Query::Key((*other).into()))?;
            store(CHUNKS)?.delete(prefix_range(&[(*other).into()])?)?;
            store(BLOCKS)?.delete(prefix_range(&[(*other).into()])?)?;
        }
        StoreOp::DropLab(LabKey::First(name)) => {
            store(VALUES)?.delete(Query::Key(format_1::meta_key(name).into()))?;
            if has_format_1 {
                FORMAT_1_STORES
                    .iter()
                    .try_for_each(|store_name| store(store_name)?.delete(prefix_range(&[name.into()])?).map(drop))?;
            }
        }
        StoreOp::Put { key, value } => drop(store(VALUES)?.put(&value.into(), Some(&key.into()))?),
        StoreOp::Delete { key } => drop(store(VALUES)?.delete(Query::Key(key.into()))?),
    }
    Ok(())
}

fn chunk_key(lab: u32, hash: u128) -> JsValue {
    key(&[lab.into(), format!("{hash:032x}").into()])
}

fn key(parts: &[JsValue]) -> JsValue {
    parts.iter().collect::<Array>().into()
}

/// The range of all keys that start with `parts`. In IndexedDB, arrays sort after numbers and strings.
fn prefix_range(parts: &[JsValue]) -> IdbResult<Query> {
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
