//! What members of share groups ask for: records, and to take note of what they did with them. Serves ShareFetch and ShareAcknowledge; invariant: a request
//! that waits is answered once, when its records are there, its acknowledgements are kept, or its time is over.

mod acknowledge;
mod fetch;
mod waiting;

pub(crate) use waiting::{AcknowledgeStatus, ShareRequest};
