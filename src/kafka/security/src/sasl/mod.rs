//! The SASL mechanisms PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512.

mod credentials;
mod exchange;
mod login;
mod nonce;
mod plain;
mod scram;
mod scram_messages;

pub(crate) use credentials::Password;
pub use credentials::{SaslCredentials, SaslMechanism, ScramCredential};
pub(crate) use exchange::{ClientExchange, SaslError, ServerExchange, Verifier};
pub(crate) use login::{ClientLogin, ServerLogin};
pub use nonce::set_nonce_source;
