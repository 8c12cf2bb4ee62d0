//! The server's side of a secured connection.

mod channel;
mod listener;
mod sasl_requests;

pub use channel::{ServerChannel, ServerProgress, ServerState};
pub use listener::{ClientAuth, ListenerSecurity, ServerTls};
