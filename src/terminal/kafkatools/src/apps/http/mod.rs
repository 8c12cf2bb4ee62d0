//! HTTP for the ledger, the search index and their clients.

mod caller;
mod server;

pub use caller::{AttemptResult, RetryingClient};
pub use ottla_http::{Address, Exchange, Failure, Request, Response};
pub use server::{Resource, Server};
