//! Tokens, with which a module finds out whether the program still refers to an object. Monty has no `weakref` or `__del__`.
//!
//! A token is a class that the host defines, and the watched object holds the only reference to it. Monty has one class object for
//! each id while that object is referenced, and sending the class again without attributes leaves its attributes alone. A token
//! that is sent again therefore has `_held` exactly if its holder is alive.

use monty_types::{MontyObject, MontyUuid, ObjectRef};

/// Answers `$new_tokens(*ids)` and `$find_tokens(*ids)` with a list. Returns `None` for any other call.
pub(crate) fn call(name: &str, ids: &[ObjectRef<'_>]) -> Option<MontyObject> {
    let is_new = match name {
        "$new_tokens" => true,
        "$find_tokens" => false,
        _ => return None,
    };
    let token = |id: i64| {
        let held = is_new.then(|| (MontyObject::string("_held"), MontyObject::none()));
        MontyObject::class_type("Token", MontyUuid::from_u128(id.unsigned_abs().into()), true, false, held)
    };
    Some(MontyObject::list(ids.iter().filter_map(ObjectRef::as_int).map(token)))
}
