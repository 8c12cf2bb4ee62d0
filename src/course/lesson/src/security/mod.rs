//! Judges logins, listeners and ACLs. Only a secured lab or a lesson about security calls this module, so it can load lazily.

pub(crate) mod access;
pub(crate) mod checks;
pub(crate) mod password;
#[cfg(test)]
mod tests;
