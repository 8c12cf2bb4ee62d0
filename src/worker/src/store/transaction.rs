//! Transactions of IndexedDB, and the browser's errors in our words.
//!
//! Serves [`super::Store`]. Three rules keep it from hanging or tearing: a transaction awaits nothing but its own end or its
//! own requests; its end is listened to before it can come; what fails is aborted, for a dropped transaction commits.

use crate::messages::msg;
use idb::Transaction;
use js_sys::Promise;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DomException, IdbTransaction};

use super::StoreError;

/// The end of a transaction in which `asked` was asked for: committed, or rolled back and the reason.
pub async fn end(transaction: Transaction, asked: Result<(), idb::Error>) -> Result<(), StoreError> {
    let inner = IdbTransaction::from(transaction);
    // Listened to before it can come. `abort` also tells of requests that failed and of a quota met at the commit.
    let ended = Promise::new(&mut |resolve, reject| {
        inner.set_oncomplete(Some(&resolve));
        inner.set_onabort(Some(&reject));
    });
    let sent = match asked {
        // A dropped transaction would commit the half. An abort that fails comes too late: it has ended already.
        Err(error) => {
            drop(inner.abort());
            Err(typed(error))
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

/// idb's errors carry the browser's own inside.
pub fn typed(error: idb::Error) -> StoreError {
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
