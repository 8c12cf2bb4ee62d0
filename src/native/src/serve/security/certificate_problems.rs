//! Names the cause when rustls cannot use a certificate or key. Java accepts several that rustls does not.

use crate::messages::msg;
use ottla_security::KeyStore;
use std::io;
use tokio_rustls::rustls::{CertificateError, Error};

/// The encoded object identifiers of RSA keys, of elliptic-curve keys, and of the curves P-256 and P-384.
const RSA: &[u8] = &[6, 9, 0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 1, 1, 1];
const ELLIPTIC_CURVE: &[u8] = &[6, 7, 0x2a, 0x86, 0x48, 0xce, 0x3d, 2, 1];
const CURVES: [&[u8]; 2] = [&[6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7], &[6, 5, 0x2b, 0x81, 4, 0, 0x22]];

/// Why rustls has refused the brokers' key store, and what to do.
pub(super) fn key_store_problem(store: &KeyStore, error: &Error) -> String {
    let certificate = store.chain().first().map_or(&[][..], |first| first.der());
    let has = |id: &[u8]| certificate.windows(id.len()).any(|bytes| bytes == id);
    match error {
        _ if is_other(error, "UnsupportedCertVersion") => msg!(cli_serve_certificate_version_1).to_owned(),
        Error::InconsistentKeys(_) => msg!(cli_serve_foreign_key).to_owned(),
        Error::General(_) if has(RSA) => msg!(cli_serve_rsa_size).to_owned(),
        Error::General(_) if has(ELLIPTIC_CURVE) && CURVES.into_iter().any(has) => {
            msg!(cli_serve_key_without_point).to_owned()
        }
        Error::General(_) => msg!(cli_serve_key_algorithm).to_owned(),
        _ => msg!(cli_serve_unusable_key, error),
    }
}

/// Why a handshake has failed and what to do, if the cause is the client's certificate.
pub(in crate::serve) fn client_certificate_problem(error: &io::Error) -> Option<&'static str> {
    Some(match error.get_ref()?.downcast_ref()? {
        Error::NoCertificatesPresented => msg!(cli_serve_client_no_certificate),
        Error::InvalidCertificate(CertificateError::UnknownIssuer) => msg!(cli_serve_client_unknown_issuer),
        Error::InvalidCertificate(CertificateError::Expired | CertificateError::ExpiredContext { .. }) => {
            msg!(cli_serve_client_expired)
        }
        Error::InvalidCertificate(CertificateError::BadSignature) => msg!(cli_serve_client_bad_signature),
        error if is_other(error, "UnsupportedCertVersion") => msg!(cli_serve_certificate_version_1),
        error if is_other(error, "CaUsedAsEndEntity") => msg!(cli_serve_client_is_ca),
        _ => return None,
    })
}

/// Whether the error wraps this error of webpki, for which rustls has no variant.
fn is_other(error: &Error, name: &str) -> bool {
    matches!(error, Error::InvalidCertificate(CertificateError::Other(other)) if format!("{other:?}").contains(name))
}
