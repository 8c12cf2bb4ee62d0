//! HTTP between programs of a lab that are not Kafka: an external ledger, a search index, `curl`.
//!
//! Serves the applications. Invariant: a frame is one whole request or one whole answer; what is neither is refused.

mod caller;
mod exchange;
mod message;
mod server;

pub use caller::{CallStatus, Caller};
pub use exchange::{Address, Exchange, Failure};
pub use message::{Request, Response};
pub use server::{Resource, Server};
