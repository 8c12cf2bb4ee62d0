//! The ShareFetch and ShareAcknowledge handlers.

mod acknowledge;
mod delayed;
mod fetch;

pub(crate) use delayed::{AcknowledgeStatus, ShareRequest};
