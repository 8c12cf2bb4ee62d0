//! The frames of the modelled handshake.
//!
//! A frame starts with the four bytes that start the real record, since a peer without TLS reads them as a size, and then
//! has a marker that no Kafka frame has in that place.

use crate::{Certificate, CertificateProblem, JavaException, TlsLibrary, exception::SSL_HANDSHAKE};
use bytes::{Buf, BufMut, Bytes};

const MARKER: &[u8; 12] = b"modelled TLS";
/// The JDK's limit for a chain (`jdk.tls.maxCertificateChainLength`).
const MAX_CHAIN_LENGTH: usize = 10;
const OPENSSL_HELLO: i32 = 0x1603_0101;
const JAVA_HANDSHAKE: i32 = 0x1603_0301;
const ALERT: i32 = 0x1503_0300;

/// If `frame` belongs to the modelled handshake, returns the size that a peer without TLS reads from its first bytes.
///
/// A plaintext server logs it as `Invalid receive (size = 369295617 larger than …)`. A plaintext Java client runs out of
/// memory when it allocates that much.
#[inline(always)]
pub fn tls_record_size(frame: &[u8]) -> Option<i32> {
    let (size, rest) = frame.split_first_chunk::<4>()?;
    rest.starts_with(MARKER).then(|| i32::from_be_bytes(*size))
}

/// The TLS versions that a peer has enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TlsVersions {
    /// TLS 1.2.
    pub has_1_2: bool,
    /// TLS 1.3.
    pub has_1_3: bool,
}

impl TlsVersions {
    /// Both versions, which is the default.
    pub const ALL: TlsVersions = TlsVersions { has_1_2: true, has_1_3: true };
}

/// A fatal TLS alert. The discriminant is its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TlsAlert {
    /// The peer sent something other than the next handshake message.
    UnexpectedMessage = 10,
    /// The server has no certificate, or a signature is wrong.
    HandshakeFailure = 40,
    /// The client has no certificate, or OpenSSL found the wrong name in one.
    BadCertificate = 42,
    /// OpenSSL found that a certificate has expired.
    CertificateExpired = 45,
    /// Java rejected a certificate.
    CertificateUnknown = 46,
    /// OpenSSL does not trust the issuer.
    UnknownCa = 48,
    /// The peers have no version in common.
    ProtocolVersion = 70,
}

impl TlsAlert {
    const ALL: [TlsAlert; 7] = [
        Self::UnexpectedMessage,
        Self::HandshakeFailure,
        Self::BadCertificate,
        Self::CertificateExpired,
        Self::CertificateUnknown,
        Self::UnknownCa,
        Self::ProtocolVersion,
    ];

    /// The name in RFC 8446, such as `bad_certificate`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::UnexpectedMessage => "unexpected_message",
            Self::HandshakeFailure => "handshake_failure",
            Self::BadCertificate => "bad_certificate",
            Self::CertificateExpired => "certificate_expired",
            Self::CertificateUnknown => "certificate_unknown",
            Self::UnknownCa => "unknown_ca",
            Self::ProtocolVersion => "protocol_version",
        }
    }

    pub(crate) fn exception(self) -> JavaException {
        JavaException::new(SSL_HANDSHAKE, format!("Received fatal alert: {}", self.name()))
    }
}

/// A frame of the modelled handshake. The first four are sent in this order, and an alert can replace any but the first.
///
/// A program that terminates real TLS sends `ClientHello` and `ClientFinished` for its peer, and drops the listener's two
/// replies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TlsRecord {
    /// The client starts the handshake.
    ClientHello {
        /// The client's versions.
        versions: TlsVersions,
        /// The client's implementation.
        library: TlsLibrary,
    },
    /// The server presents its certificate.
    ServerHello {
        /// Whether the version is TLS 1.3 rather than 1.2.
        is_1_3: bool,
        /// The server's certificate, followed by its issuers.
        chain: Vec<Certificate>,
        /// Whether the server has the certificate's private key. This replaces a signature.
        has_key: bool,
        /// The subjects of the trusted issuers, if the server asks for a certificate.
        client_issuers: Option<Vec<String>>,
    },
    /// The client accepts the server's certificate.
    ClientFinished {
        /// The client's certificate and its issuers, or nothing.
        chain: Vec<Certificate>,
        /// Whether the client has the certificate's private key.
        has_key: bool,
    },
    /// The server accepts the client.
    ServerFinished,
    /// Either side ends the handshake.
    Alert {
        /// The alert.
        alert: TlsAlert,
        /// What the client found wrong with the server's certificate. Real TLS does not send this; the lab's views show it.
        problem: Option<CertificateProblem>,
    },
}

impl TlsRecord {
    /// Encodes the record as a frame.
    pub fn encode(&self) -> Bytes {
        let start = match self {
            TlsRecord::ClientHello { library: TlsLibrary::OpenSsl, .. } => OPENSSL_HELLO,
            TlsRecord::Alert { .. } => ALERT,
            _ => JAVA_HANDSHAKE,
        };
        let mut out = [&start.to_be_bytes()[..], MARKER].concat();
        match self {
            TlsRecord::ClientHello { versions, .. } => {
                out.extend([0, versions.has_1_2.into(), versions.has_1_3.into()])
            }
            TlsRecord::ServerHello { is_1_3, chain, has_key, client_issuers } => {
                out.extend([1, u8::from(*is_1_3), u8::from(*has_key), client_issuers.is_some().into()]);
                put_list(&mut out, chain.iter().map(Certificate::der).collect());
                put_list(&mut out, client_issuers.iter().flatten().map(String::as_bytes).collect());
            }
            TlsRecord::ClientFinished { chain, has_key } => {
                out.extend([2, u8::from(*has_key)]);
                put_list(&mut out, chain.iter().map(Certificate::der).collect());
            }
            TlsRecord::ServerFinished => out.push(3),
            TlsRecord::Alert { alert, problem } => {
                out.extend([4, *alert as u8]);
                if let Some(problem) = problem {
                    put_problem(&mut out, problem);
                }
            }
        }
        out.into()
    }

    /// Decodes a frame, or returns `None` if it is not a valid record.
    pub fn decode(frame: &[u8]) -> Option<TlsRecord> {
        let library = if tls_record_size(frame)? == OPENSSL_HELLO { TlsLibrary::OpenSsl } else { TlsLibrary::Java };
        Some(match frame.get(4 + MARKER.len()..)? {
            &[0, tls_1_2, tls_1_3] => TlsRecord::ClientHello {
                versions: TlsVersions { has_1_2: tls_1_2 == 1, has_1_3: tls_1_3 == 1 },
                library,
            },
            [1, is_1_3, has_key, requests_certificate, rest @ ..] => {
                let mut rest = rest;
                let chain = get_chain(&mut rest)?;
                let issuers = get_list(&mut rest)?.into_iter().map(|name| String::from_utf8_lossy(name).into_owned());
                let client_issuers = (*requests_certificate == 1).then(|| issuers.collect());
                TlsRecord::ServerHello { is_1_3: *is_1_3 == 1, chain, has_key: *has_key == 1, client_issuers }
            }
            [2, has_key, rest @ ..] => {
                TlsRecord::ClientFinished { chain: get_chain(&mut &*rest)?, has_key: *has_key == 1 }
            }
            [3] => TlsRecord::ServerFinished,
            [4, number, rest @ ..] => {
                let alert = TlsAlert::ALL.into_iter().find(|alert| *alert as u8 == *number)?;
                TlsRecord::Alert { alert, problem: get_problem(rest) }
            }
            _ => return None,
        })
    }
}

fn put_list(out: &mut Vec<u8>, items: Vec<&[u8]>) {
    out.put_u32(items.len() as u32);
    for item in items {
        out.put_u32(item.len() as u32);
        out.extend(item);
    }
}

fn get_list<'a>(input: &mut &'a [u8]) -> Option<Vec<&'a [u8]>> {
    let mut items = Vec::new();
    for _ in 0..input.try_get_u32().ok()? {
        let size = input.try_get_u32().ok()? as usize;
        items.push(input.split_off(..size)?);
    }
    Some(items)
}

fn get_chain(input: &mut &[u8]) -> Option<Vec<Certificate>> {
    let items = get_list(input).filter(|items| items.len() <= MAX_CHAIN_LENGTH)?;
    items.into_iter().map(Certificate::from_der).collect()
}

fn put_problem(out: &mut Vec<u8>, problem: &CertificateProblem) {
    match problem {
        CertificateProblem::UntrustedIssuer => out.push(0),
        CertificateProblem::Expired { not_after_ms: ms } | CertificateProblem::NotYetValid { not_before_ms: ms } => {
            out.push(if matches!(problem, CertificateProblem::Expired { .. }) { 1 } else { 2 });
            out.put_i64(*ms);
        }
        CertificateProblem::HostName { host, has_alternative_names } => {
            out.extend([3, u8::from(*has_alternative_names)]);
            out.extend(host.as_bytes());
        }
        CertificateProblem::WrongKey => out.push(4),
        CertificateProblem::WrongPurpose { is_server } => out.extend([5, u8::from(*is_server)]),
    }
}

fn get_problem(input: &[u8]) -> Option<CertificateProblem> {
    Some(match input {
        [0] => CertificateProblem::UntrustedIssuer,
        [1, ms @ ..] => CertificateProblem::Expired { not_after_ms: i64::from_be_bytes(ms.try_into().ok()?) },
        [2, ms @ ..] => CertificateProblem::NotYetValid { not_before_ms: i64::from_be_bytes(ms.try_into().ok()?) },
        [3, has_names, host @ ..] => CertificateProblem::HostName {
            host: str::from_utf8(host).ok()?.to_owned(),
            has_alternative_names: *has_names == 1,
        },
        [4] => CertificateProblem::WrongKey,
        [5, is_server] => CertificateProblem::WrongPurpose { is_server: *is_server == 1 },
        _ => return None,
    })
}
