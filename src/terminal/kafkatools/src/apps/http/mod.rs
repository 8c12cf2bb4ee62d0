//! HTTP for the ledger, the search index and their clients.

mod client;
mod server;

pub use client::{AttemptResult, RetryingClient};
pub use ottla_http::{Address, Exchange, Failure, Request, Response};
pub use server::{Resource, Server};
