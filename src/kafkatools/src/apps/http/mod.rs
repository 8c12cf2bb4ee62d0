//! HTTP for the ledger, the search index and their clients.
//!
//! Each frame must hold exactly one complete request or response.

mod caller;
mod exchange;
mod message;
mod server;

pub use caller::{AttemptResult, RetryingClient};
pub use exchange::{Address, Exchange, Failure};
pub use message::{Request, Response};
pub use server::{Resource, Server};
