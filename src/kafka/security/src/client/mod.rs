//! The client's side of a secured connection.

mod channel;
mod failure;
mod security;

pub use channel::{ClientChannel, ClientProgress, ClientStage};
pub use failure::AuthenticationFailure;
pub use security::{ClientSecurity, ClientTls, TlsLibrary};
