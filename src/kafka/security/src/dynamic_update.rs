//! Servers load their security settings only when they start.

use crate::messages::msg;

/// The message that refuses a dynamic update of a security setting.
pub fn dynamic_update_refusal(key: &str) -> String {
    msg!(server_dynamic_update, key)
}
