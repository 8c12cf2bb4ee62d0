//! X.509 certificates.

use super::{Purpose, distinguished_name};
use std::{
    fmt::{Debug, Formatter, Result},
    net::IpAddr,
    sync::Arc,
};
use x509_cert::{
    der::Decode,
    ext::pkix::{
        AuthorityKeyIdentifier, BasicConstraints, ExtendedKeyUsage, SubjectAltName, SubjectKeyIdentifier,
        name::GeneralName,
    },
};

const MAX_CERTIFICATE_BYTES: usize = 32 * 1024;
/// The encoded object identifiers of the extended key usages.
const SERVER_AUTH: &[u8] = &[0x2b, 6, 1, 5, 5, 7, 3, 1];
const CLIENT_AUTH: &[u8] = &[0x2b, 6, 1, 5, 5, 7, 3, 2];
const ANY_USAGE: &[u8] = &[0x55, 0x1d, 0x25, 0];

/// An X.509 certificate. It is cheap to clone.
#[derive(Clone)]
pub struct Certificate(Arc<Fields>);

#[derive(Default)]
struct Fields {
    der: Vec<u8>,
    subject: String,
    issuer: String,
    common_name: Option<String>,
    dns_names: Vec<String>,
    ip_addresses: Vec<IpAddr>,
    not_before_ms: i64,
    not_after_ms: i64,
    public_key: Vec<u8>,
    key_id: Option<Vec<u8>>,
    issuer_key_id: Option<Vec<u8>>,
    is_ca: bool,
    usages: Option<Vec<Vec<u8>>>,
}

impl Certificate {
    /// Parses a certificate in DER, or returns `None` if it is invalid.
    pub fn from_der(der: &[u8]) -> Option<Certificate> {
        let certificate =
            (der.len() <= MAX_CERTIFICATE_BYTES).then(|| x509_cert::Certificate::from_der(der).ok())??;
        let body = certificate.tbs_certificate();
        let mut fields = Fields {
            der: der.to_vec(),
            subject: distinguished_name::rfc_2253(body.subject()),
            issuer: distinguished_name::rfc_2253(body.issuer()),
            common_name: distinguished_name::common_name(body.subject()),
            not_before_ms: body.validity().not_before.to_unix_duration().as_millis() as i64,
            not_after_ms: body.validity().not_after.to_unix_duration().as_millis() as i64,
            public_key: body.subject_public_key_info().subject_public_key.raw_bytes().to_vec(),
            ..Fields::default()
        };
        // A certificate of version 1 has no extensions, and can be a root.
        fields.is_ca = body.extensions().is_none() && fields.subject == fields.issuer;
        for extension in body.extensions().into_iter().flatten() {
            if let [0x55, 0x1d, number] = extension.extn_id.as_bytes() {
                fields.read_extension(*number, extension.extn_value.as_bytes())?;
            }
        }
        Some(Certificate(Arc::new(fields)))
    }

    /// The certificate in DER.
    pub fn der(&self) -> &[u8] {
        &self.0.der
    }

    /// The subject in RFC 2253 format, such as `CN=mara,O=Harbour`.
    pub fn subject(&self) -> &str {
        &self.0.subject
    }

    /// The subject of the certificate that signed this one.
    pub fn issuer(&self) -> &str {
        &self.0.issuer
    }

    /// The subject's common name.
    pub fn common_name(&self) -> Option<&str> {
        self.0.common_name.as_deref()
    }

    /// The host names among the subject alternative names.
    pub fn dns_names(&self) -> &[String] {
        &self.0.dns_names
    }

    /// The addresses among the subject alternative names.
    pub fn ip_addresses(&self) -> &[IpAddr] {
        &self.0.ip_addresses
    }

    /// The start of the validity, in milliseconds since 1970.
    pub fn not_before_ms(&self) -> i64 {
        self.0.not_before_ms
    }

    /// The end of the validity, in milliseconds since 1970.
    pub fn not_after_ms(&self) -> i64 {
        self.0.not_after_ms
    }

    pub(super) fn public_key(&self) -> &[u8] {
        &self.0.public_key
    }

    pub(super) fn is_ca(&self) -> bool {
        self.0.is_ca
    }

    /// Whether `other` names this certificate as its issuer. Key identifiers tell apart two CAs with the same name.
    pub(super) fn has_issued(&self, other: &Certificate) -> bool {
        let ids = self.0.key_id.as_ref().zip(other.0.issuer_key_id.as_ref());
        self.subject() == other.issuer() && ids.is_none_or(|(own, named)| own == named)
    }

    pub(super) fn allows(&self, purpose: Purpose) -> bool {
        let needed = if purpose == Purpose::Server { SERVER_AUTH } else { CLIENT_AUTH };
        self.0.usages.as_ref().is_none_or(|usages| usages.iter().any(|usage| usage == needed || usage == ANY_USAGE))
    }
}

impl Fields {
    /// Reads the extension 2.5.29.`number`. Returns `None` if it is invalid.
    fn read_extension(&mut self, number: u8, value: &[u8]) -> Option<()> {
        match number {
            14 => self.key_id = Some(SubjectKeyIdentifier::from_der(value).ok()?.0.as_bytes().to_vec()),
            17 => {
                for name in SubjectAltName::from_der(value).ok()?.0 {
                    match name {
                        GeneralName::DnsName(name) => self.dns_names.push(name.as_str().to_owned()),
                        GeneralName::IpAddress(bytes) => {
                            let v4 = <[u8; 4]>::try_from(bytes.as_bytes()).map(IpAddr::from);
                            self.ip_addresses.extend(v4.or(<[u8; 16]>::try_from(bytes.as_bytes()).map(IpAddr::from)));
                        }
                        _ => {}
                    }
                }
            }
            19 => self.is_ca = BasicConstraints::from_der(value).ok()?.ca,
            35 => {
                let id = AuthorityKeyIdentifier::from_der(value).ok()?.key_identifier;
                self.issuer_key_id = id.map(|id| id.as_bytes().to_vec());
            }
            37 => {
                let usages = ExtendedKeyUsage::from_der(value).ok()?.0;
                self.usages = Some(usages.iter().map(|usage| usage.as_bytes().to_vec()).collect());
            }
            _ => {}
        }
        Some(())
    }
}

impl PartialEq for Certificate {
    fn eq(&self, other: &Certificate) -> bool {
        self.der() == other.der()
    }
}

impl Eq for Certificate {}

impl Debug for Certificate {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(self.subject())
    }
}
