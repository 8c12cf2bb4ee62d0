//! What a client needs to open a secured connection.

use crate::{
    Certificate, KeyStore, SaslCredentials, SecurityConfigError, SecurityProtocol, SecuritySettings, TlsVersions,
    exception::{ILLEGAL_ARGUMENT, KAFKA},
    sasl::ClientLogin,
    settings::Scope,
    tls::Stores,
};
use std::sync::Arc;

/// The TLS and SASL configuration of a client. It is cheap to clone, and its `Debug` text has no secret.
///
/// A plaintext client has none: hold an `Option<ClientSecurity>`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientSecurity {
    pub(super) tls: Option<Arc<ClientTls>>,
    pub(super) login: Option<Arc<ClientLogin>>,
}

/// The TLS configuration of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientTls {
    /// The trusted certificates. The lab has no public CAs, so a client without a trust store trusts nothing.
    pub trusted: Vec<Certificate>,
    /// The client's certificate and key.
    pub key_store: Option<KeyStore>,
    /// Whether the client presents its certificate even if the server does not list the issuer. Java does not.
    pub ignores_accepted_issuers: bool,
    /// Whether the server's certificate is checked at all.
    pub verifies_certificate: bool,
    /// Whether the certificate must be for the host name that the client connects to.
    pub verifies_host_name: bool,
    /// The enabled versions.
    pub versions: TlsVersions,
    /// The implementation whose behavior is modelled.
    pub library: TlsLibrary,
}

/// An implementation of TLS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TlsLibrary {
    /// The JDK. Any certificate in the trust store ends a chain.
    Java,
    /// OpenSSL, in librdkafka and Python. A chain must end at a self-signed certificate.
    OpenSsl,
}

impl ClientSecurity {
    /// Combines the layers of a client that is not written in Java. Returns `None` if it has neither.
    pub fn new(tls: Option<ClientTls>, sasl: Option<SaslCredentials>) -> Option<ClientSecurity> {
        let login = sasl.map(|credentials| Arc::new(ClientLogin::Ready(credentials)));
        (tls.is_some() || login.is_some()).then(|| ClientSecurity { tls: tls.map(Arc::new), login })
    }

    /// Reads a Java client's properties. Returns `None` for `security.protocol=PLAINTEXT`, which ignores all the others.
    ///
    /// # Errors
    /// Fails if Kafka could not create the client, or if a setting is not supported.
    pub fn from_settings(settings: SecuritySettings<'_>) -> Result<Option<ClientSecurity>, SecurityConfigError> {
        let scope = Scope { settings, listener: None };
        let Some(name) = scope.get("security.protocol") else { return Ok(None) };
        let protocol = SecurityProtocol::from_name(&name).ok_or_else(|| {
            let message = format!("No enum constant org.apache.kafka.common.security.auth.SecurityProtocol.{name}");
            SecurityConfigError::new(ILLEGAL_ARGUMENT, message)
        })?;
        ClientSecurity::read(scope, protocol, scope.get("sasl.mechanism").as_deref())
    }

    /// Reads how a server connects to the listener `listener` of other servers. `mechanism` is the value of
    /// `sasl.mechanism.inter.broker.protocol` or `sasl.mechanism.controller.protocol`, if that is set.
    ///
    /// # Errors
    /// Fails if the server could not start, or if a setting is not supported.
    pub fn for_server(
        settings: SecuritySettings<'_>,
        listener: &str,
        protocol: SecurityProtocol,
        mechanism: Option<&str>,
    ) -> Result<Option<ClientSecurity>, SecurityConfigError> {
        ClientSecurity::read(Scope { settings, listener: Some(listener) }, protocol, mechanism)
    }

    fn read(
        scope: Scope<'_>,
        protocol: SecurityProtocol,
        mechanism: Option<&str>,
    ) -> Result<Option<ClientSecurity>, SecurityConfigError> {
        let login = protocol.has_sasl().then(|| ClientLogin::read(scope, mechanism)).transpose()?.map(Arc::new);
        let tls = protocol.has_tls().then(|| ClientTls::read(scope)).transpose();
        let tls = tls.map_err(|error| if login.is_some() { error.wrapped_in(KAFKA) } else { error })?.map(Arc::new);
        Ok((protocol != SecurityProtocol::Plaintext).then_some(ClientSecurity { tls, login }))
    }

    /// The protocol, which is never `PLAINTEXT`.
    pub fn protocol(&self) -> SecurityProtocol {
        match (&self.tls, &self.login) {
            (Some(_), Some(_)) => SecurityProtocol::SaslSsl,
            (Some(_), None) => SecurityProtocol::Ssl,
            (None, _) => SecurityProtocol::SaslPlaintext,
        }
    }

    /// The SASL mechanism, user and password, if the client can log in.
    pub fn credentials(&self) -> Option<&SaslCredentials> {
        match self.login.as_deref()? {
            ClientLogin::Ready(credentials) => Some(credentials),
            ClientLogin::Unavailable(_) => None,
        }
    }
}

impl ClientTls {
    fn read(scope: Scope<'_>) -> Result<ClientTls, SecurityConfigError> {
        let Stores { key_store, trusted, versions } = Stores::read(scope)?;
        // A context for TLS 1.2 does not offer TLS 1.3, whatever is enabled.
        let has_1_3 = versions.has_1_3 && scope.get("ssl.protocol").is_none_or(|name| name != "TLSv1.2");
        let algorithm = scope.get("ssl.endpoint.identification.algorithm");
        Ok(ClientTls {
            trusted,
            key_store,
            ignores_accepted_issuers: false,
            verifies_certificate: true,
            verifies_host_name: algorithm.is_none_or(|name| !name.is_empty()),
            versions: TlsVersions { has_1_3, ..versions },
            library: TlsLibrary::Java,
        })
    }
}
