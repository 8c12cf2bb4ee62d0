//! Reads the `ssl.*` and `sasl.*` properties.

use super::{super::settings::Settings, Release};
use bytes::Bytes;
use ottla_security::{
    Certificate, ClientSecurity, ClientTls, KeyStore, PemError, SaslCredentials, SaslMechanism, SecurityConfigError,
    SecurityProtocol, TlsLibrary, TlsVersions,
};

const UNSUPPORTED: [&str; 7] = [
    "ssl.cipher.suites",
    "ssl.crl.location",
    "ssl.curves.list",
    "ssl.engine.location",
    "ssl.keystore.location",
    "ssl.providers",
    "ssl.sigalgs.list",
];

/// Why a client cannot be created.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SecurityError {
    /// librdkafka's own message.
    Invalid(String),
    /// The `[ottla]` message for something that librdkafka supports and Ottla does not.
    Unsupported(String),
}

type ReadFile<'a> = &'a dyn Fn(&str) -> Option<Bytes>;

/// Reads the properties of a client that [`Settings::refusal`] has accepted.
///
/// # Errors
/// Fails if a file is missing or invalid, or if a property is not supported.
pub fn read_security(
    settings: &Settings,
    release: Release,
    read_file: ReadFile<'_>,
) -> Result<Option<ClientSecurity>, SecurityError> {
    let protocol = SecurityProtocol::from_name(settings.protocol()).unwrap_or_default();
    let sasl = protocol.has_sasl().then(|| read_credentials(settings)).transpose()?;
    let tls = protocol.has_tls().then(|| read_tls(settings, release, read_file)).transpose()?;
    Ok(ClientSecurity::new(tls, sasl))
}

fn read_credentials(settings: &Settings) -> Result<SaslCredentials, SecurityError> {
    let name = settings.value("sasl.mechanisms").unwrap_or("GSSAPI");
    let mechanism =
        SaslMechanism::from_name(name).ok_or_else(|| SecurityError::Unsupported(SaslMechanism::unsupported(name)))?;
    let value = |name| settings.value(name).unwrap_or_default();
    Ok(SaslCredentials::new(mechanism, value("sasl.username"), value("sasl.password")))
}

fn read_tls(settings: &Settings, release: Release, read_file: ReadFile<'_>) -> Result<ClientTls, SecurityError> {
    if let Some(name) = UNSUPPORTED.into_iter().find(|name| settings.value(name).is_some()) {
        let binary_store = PemError::BinaryStore.unsupported().filter(|_| name == "ssl.keystore.location");
        return Err(SecurityError::Unsupported(
            binary_store.unwrap_or_else(|| SecurityConfigError::unsupported_setting(name).to_string()),
        ));
    }
    let read = |part| Pem::read(settings, part, release, read_file);
    let trusted = read("ca")?.map(|pem| pem.certificates()).transpose()?.unwrap_or_default();
    let chain = read("certificate")?;
    chain.as_ref().map(Pem::certificates).transpose()?;
    let key_store = read("key")?.map(|key| key.key_store(chain.as_ref())).transpose()?;
    Ok(ClientTls {
        trusted,
        key_store,
        ignores_accepted_issuers: release == Release::Kcat,
        verifies_certificate: settings.value("enable.ssl.certificate.verification") != Some("false"),
        verifies_host_name: settings.value("ssl.endpoint.identification.algorithm") != Some("none"),
        versions: TlsVersions::ALL,
        library: TlsLibrary::OpenSsl,
    })
}

/// The text of `ssl.<part>.pem`, or of the file `ssl.<part>.location`.
struct Pem {
    part: &'static str,
    is_inline: bool,
    text: Bytes,
}

impl Pem {
    fn read(
        settings: &Settings,
        part: &'static str,
        release: Release,
        read_file: ReadFile<'_>,
    ) -> Result<Option<Pem>, SecurityError> {
        if let Some(text) = settings.value(&format!("ssl.{part}.pem")) {
            return Ok(Some(Pem { part, is_inline: true, text: Bytes::copy_from_slice(text.as_bytes()) }));
        }
        // `probe` searches the system's CAs, and the lab has none.
        let Some(path) = settings.value(&format!("ssl.{part}.location")).filter(|path| *path != "probe") else {
            return Ok(None);
        };
        let cause = match (part, release) {
            ("ca", Release::Kcat) => "05880002:x509 certificate routines::system",
            ("ca", Release::Python) => "05880020:x509 certificate routines::BIO",
            _ => "0A080002:SSL routines::system",
        };
        let missing = || SecurityError::Invalid(format!("ssl.{part}.location failed: error:{cause} lib"));
        Ok(Some(Pem { part, is_inline: false, text: read_file(path).ok_or_else(missing)? }))
    }

    fn certificates(&self) -> Result<Vec<Certificate>, SecurityError> {
        Certificate::from_pem(&self.text).map_err(|error| self.invalid(error))
    }

    fn key_store(&self, chain: Option<&Pem>) -> Result<KeyStore, SecurityError> {
        let invalid = |text: String| Err(SecurityError::Invalid(text));
        match KeyStore::from_pem(chain.map_or(&[], |chain| &chain.text), &self.text) {
            Ok(store) if store.key_matches() => Ok(store),
            Ok(_) => invalid(format!(
                "{} failed: error:05800074:x509 certificate routines::key values mismatch",
                self.property()
            )),
            Err(PemError::NoCertificate) => {
                invalid("Private key check failed: error:0A0000B1:SSL routines::no certificate assigned".into())
            }
            Err(error) => Err(self.invalid(error)),
        }
    }

    fn property(&self) -> String {
        format!("ssl.{}.{}", self.part, if self.is_inline { "pem" } else { "location" })
    }

    fn invalid(&self, error: PemError) -> SecurityError {
        let cause = match (self.part, self.is_inline) {
            ("ca", false) => "error:05800088:x509 certificate routines::no certificate or crl found",
            (_, false) => "error:0A080009:SSL routines::PEM lib",
            ("key", true) => {
                "not in PEM format?: error:1E08010C:DECODER routines::unsupported: No supported data to decode. Input type: PEM"
            }
            (_, true) => "not in PEM format?: error:0480006C:PEM routines::no start line: Expecting: CERTIFICATE",
        };
        let step = match (self.part, self.is_inline) {
            ("ca", true) => "failed to read certificate #0 from ssl.ca.pem".to_owned(),
            _ => format!("{} failed", self.property()),
        };
        error
            .unsupported()
            .map_or_else(|| SecurityError::Invalid(format!("{step}: {cause}")), SecurityError::Unsupported)
    }
}
