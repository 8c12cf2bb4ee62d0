//! The store's writes, and the checks that stop two tabs from writing the same lab.
//!
//! A tab of 0.1.0 claims the whole storage by incrementing `owner`, and writes while that value is unchanged. This build shares
//! the storage among its tabs by setting `owner` and `shared-owner` to the same new value, the epoch.

use idb::{KeyRange, Query, Transaction};
use js_sys::Uint8Array;
use wasm_bindgen::JsValue;

use super::{
    Claim, LabKey, Store, StoreError, StoreOp,
    changes::{Changes, Labs},
    database::{BLOCKS, CHUNKS, FORMAT_1_STORES, IdbResult, LABS, VALUES, key, labs, prefix_range, text},
    format_1, keys,
};

const OWNER: &str = "owner";
const SHARED_OWNER: &str = "shared-owner";

impl Store {
    /// A number that changes whenever a tab of 0.1.0 claims the storage.
    ///
    /// # Errors
    /// Returns the browser's error.
    pub async fn epoch(&self) -> Result<u64, StoreError> {
        self.read(&[VALUES], async |transaction| Ok(epoch(transaction).await?.0)).await
    }

    /// Applies a running lab's operations atomically.
    ///
    /// # Errors
    /// `Lost` if the claim has ended; `Quota` if the storage is full; `Unavailable` if the connection was closed.
    pub async fn commit(&self, claim: &Claim, ops: &[StoreOp]) -> Result<(), StoreError> {
        self.apply(Some(claim), async |_, _| Ok((claim.changes(ops), ()))).await
    }

    /// Applies what `plan` computes from the labs and the epoch, in the transaction that reads them.
    ///
    /// # Errors
    /// Fails like [`Store::commit`].
    pub async fn change<T>(
        &self,
        claim: Option<&Claim>,
        plan: impl FnOnce(&Labs, u64) -> (Changes, T),
    ) -> Result<T, StoreError> {
        self.apply(claim, async |transaction, epoch| Ok(plan(&labs(transaction).await?, epoch))).await
    }

    async fn apply<T>(
        &self,
        claim: Option<&Claim>,
        plan: impl AsyncFnOnce(&Transaction, u64) -> IdbResult<(Changes, T)>,
    ) -> Result<T, StoreError> {
        let work = async |transaction: &Transaction| {
            let (epoch, is_shared) = epoch(transaction).await?;
            if let Some(claim) = claim {
                let token = text(transaction, VALUES, keys::token(claim.number).into()).await?;
                let record = text(transaction, LABS, claim.number.into()).await?;
                if !claim.holds(epoch, token.as_deref(), record.as_deref()) {
                    return Ok(Err(StoreError::Lost));
                }
            }
            let (mut changes, result) = plan(transaction, epoch).await?;
            if !is_shared && changes.iter().any(|(_, op)| op.needs_room()) {
                let put = |key: &str| (0, StoreOp::Put { key: key.to_owned(), value: epoch.to_string() });
                changes.extend([OWNER, SHARED_OWNER].map(put));
            }
            for (lab, op) in &changes {
                issue_requests(transaction, *lab, op, self.has_format_1).await?;
            }
            Ok(Ok(result))
        };
        self.write(work).await?
    }
}

/// The epoch, and whether it is stored already.
async fn epoch(transaction: &Transaction) -> IdbResult<(u64, bool)> {
    let owner = text(transaction, VALUES, OWNER.into()).await?;
    let is_shared = owner.is_some() && owner == text(transaction, VALUES, SHARED_OWNER.into()).await?;
    let owner: u64 = owner.and_then(|owner| owner.parse().ok()).unwrap_or(0);
    Ok((owner + u64::from(!is_shared), is_shared))
}

/// Issues the requests for one operation. The transaction's completion reports the result of the writes.
async fn issue_requests(transaction: &Transaction, lab: u32, op: &StoreOp, has_format_1: bool) -> IdbResult<()> {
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
            let [first, last] = ["", "\u{ffff}"].map(|key| JsValue::from(keys::numbered(*other, key)));
            store(VALUES)?.delete(Query::KeyRange(KeyRange::bound(&first, &last, None, None)?))?;
        }
        StoreOp::DropLab(LabKey::First(name)) => {
            store(VALUES)?.delete(Query::Key(format_1::meta_key(name).into()))?;
            for store_name in FORMAT_1_STORES.iter().filter(|_| has_format_1) {
                store(store_name)?.delete(prefix_range(&[name.into()])?)?;
            }
        }
        StoreOp::Put { key, value } => drop(store(VALUES)?.put(&value.into(), Some(&key.into()))?),
        StoreOp::Delete { key } => drop(store(VALUES)?.delete(Query::Key(key.into()))?),
        StoreOp::CopyValue { from, to } => match store(VALUES)?.get(Query::Key(from.into()))?.await? {
            Some(value) => drop(store(VALUES)?.put(&value, Some(&to.into()))?),
            None => drop(store(VALUES)?.delete(Query::Key(to.into()))?),
        },
    }
    Ok(())
}

fn chunk_key(lab: u32, hash: u128) -> JsValue {
    key(&[lab.into(), format!("{hash:032x}").into()])
}
