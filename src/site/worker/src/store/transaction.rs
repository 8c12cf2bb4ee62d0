//! IndexedDB transactions and error conversion for [`super::Store`].
//!
//! Three rules prevent hangs and partial writes. A transaction awaits only its own requests or its own completion. The
//! completion handlers are installed before it can complete. A failed transaction is aborted explicitly, because a
//! dropped one commits.

use crate::messages::msg;
use idb::Transaction;
use js_sys::Promise;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DomException, IdbTransaction};

use super::StoreError;

/// Waits for a transaction to commit or roll back. `issued` is the result of issuing its requests; an error there aborts
/// it.
pub async fn finish(transaction: Transaction, issued: Result<(), idb::Error>) -> Result<(), StoreError> {
    let inner = IdbTransaction::from(transaction);
    // Install the handlers before the transaction can end. `abort` also fires for failed requests and for a quota
    // error at commit.
    let ended = Promise::new(&mut |resolve, reject| {
        inner.set_oncomplete(Some(&resolve));
        inner.set_onabort(Some(&reject));
    });
    let sent = match issued {
        // A dropped transaction would commit partially. If the abort fails, the transaction has already ended.
        Err(error) => {
            drop(inner.abort());
            Err(store_error(error))
        }
        Ok(()) => Ok(()),
    };
    let committed = JsFuture::from(ended).await.is_ok();
    sent?;
    match inner.error() {
        _ if committed => Ok(()),
        Some(error) => Err(StoreError::named(&error.name(), &error.message())),
        None => Err(StoreError::Other(msg!(error_storage_rolled_back).into())),
    }
}

/// Converts an `idb` error, using the browser's exception inside it if there is one.
pub fn store_error(error: idb::Error) -> StoreError {
    use idb::Error as E;
    let exception = match &error {
        E::DomException(exception) => Some(exception.clone()),
        E::AddFailed(value)
        | E::UpdateFailed(value)
        | E::DeleteFailed(value)
        | E::GetFailed(value)
        | E::GetAllFailed(value)
        | E::GetAllKeysFailed(value)
        | E::IndexedDbOpenFailed(value)
        | E::IndexedDbDeleteFailed(value)
        | E::ObjectStoreNotFound(value)
        | E::TransactionOpenFailed(value) => value.dyn_ref::<DomException>().cloned(),
        _ => None,
    };
    match exception {
        Some(exception) => StoreError::named(&exception.name(), &exception.message()),
        None => StoreError::Other(error.to_string()),
    }
}
