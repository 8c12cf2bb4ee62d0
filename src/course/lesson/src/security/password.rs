//! Tests a password against a SCRAM credential.

use ottla_security::ScramCredential;
use ottla_wire::scram::ScramMechanism;
use std::cell::RefCell;

/// The size of the cache.
const MAX_RESULTS: usize = 8;

thread_local! {
    /// A cache of the latest results. A goal is judged at every update of the page, and PBKDF2 is slow on purpose.
    static RESULTS: RefCell<Vec<(ScramCredential, String, bool)>> = const { RefCell::new(Vec::new()) };
}

/// Whether a credential was derived from this password.
pub(crate) fn matches(credential: ScramCredential, mechanism: ScramMechanism, password: &str) -> bool {
    RESULTS.with_borrow_mut(|results| {
        if let Some((.., is_match)) = results.iter().find(|(known, tried, _)| *known == credential && tried == password)
        {
            return *is_match;
        }
        let salted =
            mechanism.salted_password(password.as_bytes(), &credential.salt, credential.iterations.unsigned_abs());
        let is_match = mechanism.keys(&salted) == credential.keys;
        results.truncate(MAX_RESULTS - 1);
        results.insert(0, (credential, password.to_owned(), is_match));
        is_match
    })
}
