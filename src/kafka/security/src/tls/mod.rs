//! The lab's model of TLS.
//!
//! Certificates are real, and the handshake checks their issuer, validity and names. It verifies no signature and encrypts
//! nothing, so that views can read the frames that follow. `ottla serve` terminates real TLS at its sockets.

mod certificate;
mod distinguished_name;
mod pem;
mod principal_mapper;
mod record;
mod stores;
mod verify;

pub use certificate::Certificate;
pub use pem::{KeyFormat, KeyStore, PemError};
pub(crate) use principal_mapper::PrincipalMapper;
pub use record::{TlsAlert, TlsRecord, TlsVersions, tls_record_size};
pub(crate) use stores::Stores;
pub use verify::CertificateProblem;
pub(crate) use verify::{Purpose, verify_chain, verify_host_name};
