//! The checks of a peer's certificate.

use crate::{Certificate, JavaException, TlsAlert, TlsLibrary, exception::SSL_HANDSHAKE};
use std::net::IpAddr;

const VALIDATOR: &str = "sun.security.validator.ValidatorException";
const CERTIFICATE: &str = "java.security.cert.CertificateException";

/// The reason for rejecting a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CertificateProblem {
    /// No chain leads from it to a certificate in the trust store.
    UntrustedIssuer,
    /// It, or one of its issuers, has expired.
    Expired {
        /// The end of the validity, in milliseconds since 1970.
        not_after_ms: i64,
    },
    /// It, or one of its issuers, is not valid yet.
    NotYetValid {
        /// The start of the validity, in milliseconds since 1970.
        not_before_ms: i64,
    },
    /// It is for another host.
    HostName {
        /// The name or address that the client connected to.
        host: String,
        /// Whether it has subject alternative names that could have matched.
        has_alternative_names: bool,
    },
    /// The peer's private key belongs to another certificate.
    WrongKey,
    /// Its extended key usage does not allow this side of a connection.
    WrongPurpose {
        /// Whether a server presented it.
        is_server: bool,
    },
}

/// The side that presents a certificate.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Server,
    Client,
}

/// Checks that `chain` leads to a trusted certificate, and is valid at `wall_ms`.
pub(crate) fn verify_chain(
    chain: &[Certificate],
    trusted: &[Certificate],
    purpose: Purpose,
    library: TlsLibrary,
    wall_ms: i64,
) -> Result<(), CertificateProblem> {
    let is_java = library == TlsLibrary::Java;
    let leaf = chain.first().ok_or(CertificateProblem::UntrustedIssuer)?;
    let is_anchor =
        |certificate: &Certificate| trusted.contains(certificate) && (is_java || certificate.has_issued(certificate));
    let (mut path, mut last) = (vec![leaf], leaf);
    while !is_anchor(last) {
        let issuer = trusted.iter().chain(chain).find(|issuer| {
            // Java does not examine the extensions of a trusted certificate.
            issuer.has_issued(last) && (issuer.is_ca() || is_java && trusted.contains(issuer)) && !path.contains(issuer)
        });
        last = issuer.ok_or(CertificateProblem::UntrustedIssuer)?;
        path.push(last);
    }
    // Java does not check the dates of the trusted certificate.
    for certificate in &path[..path.len() - usize::from(is_java)] {
        let (not_before_ms, not_after_ms) = (certificate.not_before_ms(), certificate.not_after_ms());
        if wall_ms < not_before_ms {
            return Err(CertificateProblem::NotYetValid { not_before_ms });
        }
        if wall_ms > not_after_ms {
            return Err(CertificateProblem::Expired { not_after_ms });
        }
    }
    if leaf.allows(purpose) {
        Ok(())
    } else {
        Err(CertificateProblem::WrongPurpose { is_server: purpose == Purpose::Server })
    }
}

/// Checks that a certificate is for `host`. The common name counts only if no alternative name is a DNS name.
pub(crate) fn verify_host_name(certificate: &Certificate, host: &str) -> Result<(), CertificateProblem> {
    let host = host.trim_start_matches('[').trim_end_matches(']');
    let (names, addresses) = (certificate.dns_names(), certificate.ip_addresses());
    let (is_match, has_alternative_names) = match host.parse::<IpAddr>() {
        Ok(address) => (addresses.contains(&address), !names.is_empty() || !addresses.is_empty()),
        Err(_) if names.is_empty() => (certificate.common_name().is_some_and(|name| matches_name(name, host)), false),
        Err(_) => (names.iter().any(|name| matches_name(name, host)), true),
    };
    if is_match { Ok(()) } else { Err(CertificateProblem::HostName { host: host.to_owned(), has_alternative_names }) }
}

/// A wildcard replaces the first label, and needs two more after it.
fn matches_name(pattern: &str, host: &str) -> bool {
    let host = host.strip_suffix('.').unwrap_or(host);
    match (pattern.strip_prefix("*."), host.split_once('.')) {
        (Some(domain), Some((_, rest))) => domain.contains('.') && domain.eq_ignore_ascii_case(rest),
        _ => pattern.eq_ignore_ascii_case(host),
    }
}

impl CertificateProblem {
    /// The alert that a peer sends when it finds the problem.
    pub(crate) fn alert(&self, library: TlsLibrary) -> TlsAlert {
        match (self, library) {
            (Self::WrongKey, _) => TlsAlert::HandshakeFailure,
            (_, TlsLibrary::Java) => TlsAlert::CertificateUnknown,
            (Self::UntrustedIssuer, _) => TlsAlert::UnknownCa,
            (Self::Expired { .. }, _) => TlsAlert::CertificateExpired,
            _ => TlsAlert::BadCertificate,
        }
    }

    /// Java's `SSLHandshakeException`, followed by its causes.
    pub(crate) fn exceptions(&self) -> Vec<JavaException> {
        let invalid = |class, message: String| {
            let cause = JavaException::new("java.security.cert.CertPathValidatorException", "validity check failed");
            let outer = JavaException::new(VALIDATOR, format!("PKIX path validation failed: {cause}"));
            vec![outer, cause, JavaException::new(class, message)]
        };
        let mut chain = match self {
            Self::UntrustedIssuer => {
                let cause = JavaException::new(
                    "sun.security.provider.certpath.SunCertPathBuilderException",
                    "unable to find valid certification path to requested target",
                );
                vec![JavaException::new(VALIDATOR, format!("PKIX path building failed: {cause}")), cause]
            }
            Self::Expired { not_after_ms } => invalid(
                "java.security.cert.CertificateExpiredException",
                format!("NotAfter: {}", java_date(*not_after_ms)),
            ),
            Self::NotYetValid { not_before_ms } => invalid(
                "java.security.cert.CertificateNotYetValidException",
                format!("NotBefore: {}", java_date(*not_before_ms)),
            ),
            Self::HostName { host, has_alternative_names } => {
                let message = match (host.parse::<IpAddr>().is_ok(), has_alternative_names) {
                    (true, true) => format!("No subject alternative names matching IP address {host} found"),
                    (true, false) => "No subject alternative names present".to_owned(),
                    (false, true) => format!("No subject alternative DNS name matching {host} found."),
                    (false, false) => format!("No name matching {host} found"),
                };
                vec![JavaException::new(CERTIFICATE, message)]
            }
            Self::WrongKey => return vec![JavaException::new(SSL_HANDSHAKE, "Invalid CertificateVerify signature")],
            Self::WrongPurpose { is_server } => {
                let side = if *is_server { "server" } else { "client" };
                vec![JavaException::new(
                    VALIDATOR,
                    format!("Extended key usage does not permit use for TLS {side} authentication"),
                )]
            }
        };
        chain.insert(0, JavaException::new(SSL_HANDSHAKE, chain[0].message.clone()));
        chain
    }
}

/// Formats a time as `java.util.Date` does in UTC.
fn java_date(ms: i64) -> String {
    let (days, seconds) = (ms.div_euclid(86_400_000), ms.rem_euclid(86_400_000) / 1000);
    let (year, month, day) = ottla_text::date::from_days(days);
    let weekday = &"ThuFriSatSunMonTueWed"[days.rem_euclid(7) as usize * 3..][..3];
    let month = &"JanFebMarAprMayJunJulAugSepOctNovDec"[(month as usize - 1) * 3..][..3];
    format!("{weekday} {month} {day:02} {:02}:{:02}:{:02} UTC {year}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}
