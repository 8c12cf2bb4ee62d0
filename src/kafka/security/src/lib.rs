//! SASL, the lab's model of TLS, and ACLs, for both servers and clients.
//!
//! A client has a [`ClientSecurity`] and runs a [`ClientChannel`] on each new connection. A secured listener has a
//! [`ListenerSecurity`] and runs a [`ServerChannel`] on each accepted one. Plaintext connections use none of them.

pub mod acl;
pub mod authorization;
mod client;
mod denial;
mod dynamic_update;
mod exception;
mod jaas;
mod login_event;
mod principal;
mod protocol;
pub mod ready_made;
mod sasl;
mod server;
mod settings;
#[cfg(test)]
mod tests;
mod tls;
pub mod user_znode;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use client::{
    AuthenticationFailure, ClientChannel, ClientProgress, ClientSecurity, ClientStage, ClientTls, TlsLibrary,
};
pub use denial::Denial;
pub use dynamic_update::dynamic_update_refusal;
pub use exception::{JavaException, SecurityConfigError};
pub use jaas::jaas_file_in;
pub use login_event::{LoginEvent, LoginLayer, Refusal, RefusalReason, UnverifiedServer};
pub use principal::KafkaPrincipal;
pub use protocol::SecurityProtocol;
pub use sasl::{SaslCredentials, SaslMechanism, ScramCredential, set_nonce_source};
pub use server::{ClientAuth, ListenerSecurity, ServerChannel, ServerProgress, ServerState, ServerTls};
pub use settings::SecuritySettings;
pub use tls::{
    Certificate, CertificateProblem, KeyFormat, KeyStore, PemError, TlsAlert, TlsRecord, TlsVersions, tls_record_size,
};
