//! State stores, their caches, and the formats of their changelogs.

mod binary;
mod cache;
mod formats;
mod spec;
mod store;
mod unlogged;
mod windows;

pub(crate) use binary::{Reader, put_varint};
pub(crate) use cache::Update;
pub(crate) use formats::{Suppressed, decode_non_joined, encode_non_joined};
pub(crate) use spec::{StoreKey, StoreKind, StoreSpec};
pub(crate) use store::{Entry, Store};
pub use windows::{JoinWindows, SessionWindows, TimeWindows};
