//! Deprecated aliases for public items that were renamed.

/// The former name of [`acl_ops`](crate::acl_ops).
#[deprecated(note = "renamed to `acl_ops`")]
pub mod allowed {
    pub use crate::acl_ops::*;
}
