//! The security configuration of a listener.

use crate::{
    Certificate, KeyStore, SecurityConfigError, SecurityProtocol, SecuritySettings, TlsLibrary, TlsVersions,
    exception::KAFKA,
    sasl::ServerLogin,
    settings::Scope,
    tls::{PrincipalMapper, Purpose, Stores, verify_chain},
};
use ottla_wire::KafkaVersion;
use std::sync::Arc;

const DEFAULT_FAILURE_DELAY_MS: u32 = 100;
/// The poll interval of an idle Kafka network thread. The failed-authentication delay is rounded up to a multiple of it.
const POLL_INTERVAL_MS: u64 = 300;

/// The TLS and SASL configuration of a listener. It is cheap to clone, and its `Debug` text has no secret.
///
/// A plaintext listener has none: hold an `Option<ListenerSecurity>`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListenerSecurity(pub(super) Arc<Listener>);

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Listener {
    pub name: String,
    pub protocol: SecurityProtocol,
    pub version: KafkaVersion,
    pub tls: Option<ServerTls>,
    pub login: Option<ServerLogin>,
    pub mapper: PrincipalMapper,
    pub failure_delay_ms: u64,
}

/// The TLS configuration of a listener.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerTls {
    /// The listener's certificate and key. Kafka starts without them, and then fails every handshake.
    pub key_store: Option<KeyStore>,
    /// The trusted issuers of client certificates.
    pub trusted: Vec<Certificate>,
    /// Whether clients present a certificate.
    pub client_auth: ClientAuth,
    /// The enabled versions.
    pub versions: TlsVersions,
}

/// A value of `ssl.client.auth`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientAuth {
    /// The listener does not ask for a certificate.
    None,
    /// A certificate is optional, but one that is presented must be valid.
    Requested,
    /// A client without a valid certificate is refused.
    Required,
}

impl ListenerSecurity {
    /// Reads the settings of the listener `name`, preferring those with the prefix `listener.name.<name>.`. Returns `None`
    /// for `PLAINTEXT`.
    ///
    /// # Errors
    /// Fails if Kafka could not open the listener, or if a setting is not supported.
    pub fn from_settings(
        settings: SecuritySettings<'_>,
        name: &str,
        protocol: SecurityProtocol,
        version: KafkaVersion,
    ) -> Result<Option<ListenerSecurity>, SecurityConfigError> {
        if protocol == SecurityProtocol::Plaintext {
            return Ok(None);
        }
        let scope = Scope { settings, listener: Some(name) };
        let builder = scope.get("principal.builder.class");
        if builder.is_some_and(|class| !class.ends_with(".authenticator.DefaultKafkaPrincipalBuilder")) {
            return Err(SecurityConfigError::unsupported_setting("principal.builder.class"));
        }
        let login = protocol.has_sasl().then(|| ServerLogin::read(scope)).transpose()?;
        let tls = protocol.has_tls().then(|| ServerTls::read(scope, protocol)).transpose();
        let tls = tls.map_err(|error| if login.is_some() { error.wrapped_in(KAFKA) } else { error })?;
        let rules = scope.get("ssl.principal.mapping.rules").filter(|_| protocol == SecurityProtocol::Ssl);
        let mapper = PrincipalMapper::parse(rules.as_deref().unwrap_or("DEFAULT"))?;
        let delay_ms = scope.get("connection.failed.authentication.delay.ms").and_then(|text| text.parse().ok());
        let failure_delay_ms =
            u64::from(delay_ms.unwrap_or(DEFAULT_FAILURE_DELAY_MS)).next_multiple_of(POLL_INTERVAL_MS);
        let listener = Listener { name: name.to_owned(), protocol, version, tls, login, mapper, failure_delay_ms };
        Ok(Some(ListenerSecurity(Arc::new(listener))))
    }

    /// Checks that the listener trusts its own certificate, as Kafka does for the inter-broker listener at startup.
    ///
    /// # Errors
    /// Fails if a broker with these settings could not connect to another.
    pub fn check_inter_broker(&self, wall_ms: i64) -> Result<(), SecurityConfigError> {
        let Some(tls) = self.tls() else { return Ok(()) };
        let cause = match &tls.key_store {
            None => format!("{}: No available authentication scheme", crate::exception::SSL_HANDSHAKE),
            Some(store) => {
                let verify = |purpose| verify_chain(store.chain(), &tls.trusted, purpose, TlsLibrary::Java, wall_ms);
                let checked = verify(Purpose::Server)
                    .and(if store.key_matches() { Ok(()) } else { Err(crate::CertificateProblem::WrongKey) })
                    .and(if tls.client_auth == ClientAuth::None { Ok(()) } else { verify(Purpose::Client) });
                let Err(problem) = checked else { return Ok(()) };
                problem.exceptions()[0].to_string()
            }
        };
        let message = format!(
            "Invalid value {cause} for configuration A client SSLEngine created with the provided settings can't connect to a \
             server SSLEngine created with those settings."
        );
        let error = SecurityConfigError::new("org.apache.kafka.common.config.ConfigException", message);
        Err(if self.0.login.is_some() { error.wrapped_in(KAFKA) } else { error })
    }

    /// The listener's name.
    pub fn name(&self) -> &str {
        &self.0.name
    }

    /// The protocol, which is never `PLAINTEXT`.
    pub fn protocol(&self) -> SecurityProtocol {
        self.0.protocol
    }

    /// The TLS configuration, if the protocol has TLS.
    pub fn tls(&self) -> Option<&ServerTls> {
        self.0.tls.as_ref()
    }

    /// The enabled SASL mechanisms, in the order in which Kafka lists them.
    pub fn mechanisms(&self) -> &[crate::SaslMechanism] {
        self.0.login.as_ref().map_or(&[], |login| &login.mechanisms)
    }

    /// The names of the users who can log in with PLAIN, in order.
    pub fn plain_users(&self) -> impl Iterator<Item = &str> {
        self.0.login.iter().flat_map(|login| login.plain_users.keys().map(String::as_str))
    }
}

impl ServerTls {
    fn read(scope: Scope<'_>, protocol: SecurityProtocol) -> Result<ServerTls, SecurityConfigError> {
        let Stores { key_store, trusted, versions } = Stores::read(scope)?;
        // For compatibility, Kafka applies the setting to a SASL_SSL listener only if it has the listener's prefix.
        let value = if protocol.has_sasl() { scope.prefixed("ssl.client.auth") } else { scope.get("ssl.client.auth") };
        let client_auth = match value.map(|value| value.to_ascii_lowercase()).as_deref() {
            None | Some("none") => ClientAuth::None,
            Some("requested") => ClientAuth::Requested,
            Some("required") => ClientAuth::Required,
            Some(other) => {
                let text = crate::messages::msg!(unsupported_client_auth, value = other).to_string();
                return Err(SecurityConfigError::Unsupported(text));
            }
        };
        Ok(ServerTls { key_store, trusted, client_auth, versions })
    }
}
