//! The ShareFetch and ShareAcknowledge handlers.

mod acknowledge;
mod fetch;
mod waiting;

pub(crate) use waiting::{AcknowledgeStatus, ShareRequest};
