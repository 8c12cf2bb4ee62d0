//! The events that report the outcome of a TLS handshake or a SASL login.

use crate::{Certificate, CertificateProblem, JavaException, KafkaPrincipal, SecurityProtocol, TlsAlert};
use ottla_world::ConnectionId;
use std::fmt::{Display, Formatter};

/// The outcome of one layer of one connection.
///
/// A secured listener reports one for TLS and then one for SASL, as far as the client gets. A client reports one only when
/// it finds that the listener lacks a layer, since a plaintext listener reports nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoginEvent {
    /// The connection.
    pub connection: ConnectionId,
    /// The listener's name, or `None` if the client reports the event.
    pub listener: Option<String>,
    /// The protocol of the side that reports the event.
    pub protocol: SecurityProtocol,
    /// The layer that succeeded or failed.
    pub layer: LoginLayer,
    /// The listener's certificate.
    pub server_certificate: Option<Certificate>,
    /// The certificate that the client presented.
    pub client_certificate: Option<Certificate>,
    /// The SASL mechanism that the client asked for.
    pub mechanism: Option<String>,
    /// The user name that the client gave.
    pub user: Option<String>,
    /// The connection's principal, if this layer was the last and succeeded.
    pub principal: Option<KafkaPrincipal>,
    /// Why the layer failed, if it did.
    pub refusal: Option<Refusal>,
}

/// A client's report that it accepted a server's certificate without a check. The server cannot know this.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnverifiedServer {
    /// The connection.
    pub connection: ConnectionId,
    /// Whether the client checked the issuer and the validity, and so skipped only the host name.
    pub has_checked_issuer: bool,
}

/// A layer below Kafka's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LoginLayer {
    /// The TLS handshake.
    Tls,
    /// The SASL exchange.
    Sasl,
}

/// A failed handshake or login.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The cause, which may say more than Kafka tells the client.
    pub reason: RefusalReason,
    /// The exceptions on the side that reports the event, outermost first.
    pub exceptions: Vec<JavaException>,
    /// Whether Kafka's `Selector` logs `Failed authentication with … (first message)` at INFO. Otherwise it logs
    /// `Unexpected error from …; closing connection` at WARN, with the exceptions.
    pub is_authentication_error: bool,
}

/// The cause of a [`Refusal`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RefusalReason {
    /// The listener uses TLS, and the client does not.
    ClientWithoutTls,
    /// The client uses TLS, and the listener does not.
    ListenerWithoutTls,
    /// The listener uses SASL, and the client sent another request in place of logging in.
    ClientWithoutSasl,
    /// The client uses SASL, and the listener does not.
    ListenerWithoutSasl,
    /// The client rejected the listener's certificate.
    ServerCertificate(CertificateProblem),
    /// The listener rejected the client's certificate.
    ClientCertificate(CertificateProblem),
    /// The listener has `ssl.client.auth=required`, and the client presented no certificate.
    NoClientCertificate,
    /// The handshake failed for another reason, such as a listener without a key store.
    Alert(TlsAlert),
    /// No rule of `ssl.principal.mapping.rules` matches the certificate's subject.
    NoMappingRule,
    /// The mechanism is not among the listener's, which are given.
    MechanismNotEnabled(Vec<String>),
    /// The user has no credential for the mechanism.
    UnknownUser,
    /// The password is wrong.
    WrongPassword,
    /// A frame or token is invalid, too large or out of order.
    Malformed,
}

impl Display for LoginEvent {
    fn fmt(&self, f: &mut Formatter<'_>) -> std::fmt::Result {
        f.write_str(if self.layer == LoginLayer::Tls { "TLS" } else { "SASL" })?;
        match (&self.refusal, &self.principal) {
            (Some(refusal), _) => write!(f, " failed: {}", refusal.exceptions.last().map_or("", |last| &last.message)),
            (None, Some(principal)) => write!(f, " succeeded as {principal}"),
            (None, None) => f.write_str(" succeeded"),
        }
    }
}

impl Display for UnverifiedServer {
    fn fmt(&self, f: &mut Formatter<'_>) -> std::fmt::Result {
        write!(f, "TLS {} not checked", if self.has_checked_issuer { "host name" } else { "certificate" })
    }
}
