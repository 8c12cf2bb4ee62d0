//! The ways in which a client fails to open a secured connection.

use crate::{
    CertificateProblem, JavaException, TlsAlert,
    exception::{ILLEGAL_SASL_STATE, IO, KAFKA, SASL_AUTHENTICATION, SSL_AUTHENTICATION, UNSUPPORTED_MECHANISM},
};

/// Why a client could not open a secured connection. Each client library has its own error messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthenticationFailure {
    /// The client rejected the server's certificate.
    Certificate(CertificateProblem),
    /// The server ended the TLS handshake.
    Alert {
        /// The server's alert.
        alert: TlsAlert,
        /// Whether the client had finished its part, as it has in TLS 1.3 when its certificate is refused.
        is_after_handshake: bool,
    },
    /// The listener uses TLS and this client does not. A real client reads the server's alert as the size of a response.
    UnexpectedTls,
    /// The listener has not enabled the mechanism.
    UnsupportedMechanism {
        /// The client's mechanism.
        mechanism: &'static str,
        /// The listener's mechanisms.
        enabled: Vec<String>,
    },
    /// The listener does not use SASL (`ILLEGAL_SASL_STATE`).
    IllegalState {
        /// The client's mechanism.
        mechanism: &'static str,
    },
    /// The server refused the credentials, with this message.
    Refused(String),
    /// The server's response is invalid, or does not prove that it knows the SCRAM credential.
    InvalidResponse(String),
    /// Java cannot create a `SaslClient` for this mechanism: its name is unknown, or the JAAS entry has the wrong module or lacks
    /// an option. Java logs `Error connecting to node` and retries.
    NoSaslClient(String),
}

impl AuthenticationFailure {
    /// Whether Java throws an `AuthenticationException`, which fails the application's call rather than being retried.
    pub fn is_fatal(&self) -> bool {
        !matches!(self, Self::UnexpectedTls | Self::NoSaslClient(_))
    }

    /// The exceptions of the Java client, outermost first. There is at least one.
    pub fn exceptions(&self) -> Vec<JavaException> {
        let one = |class, message: String| vec![JavaException::new(class, message)];
        let tls = |message, causes| [vec![JavaException::new(SSL_AUTHENTICATION, message)], causes].concat();
        match self {
            Self::Certificate(problem) => tls("SSL handshake failed", problem.exceptions()),
            Self::Alert { alert, is_after_handshake: false } => tls("SSL handshake failed", vec![alert.exception()]),
            Self::Alert { alert, .. } => tls("Failed to process post-handshake messages", vec![alert.exception()]),
            Self::UnexpectedTls => one("java.lang.OutOfMemoryError", "Java heap space".into()),
            Self::UnsupportedMechanism { mechanism, enabled } => one(
                UNSUPPORTED_MECHANISM,
                format!(
                    "Client SASL mechanism '{mechanism}' not enabled in the server, enabled mechanisms are [{}]",
                    enabled.join(", ")
                ),
            ),
            Self::IllegalState { mechanism } => one(
                ILLEGAL_SASL_STATE,
                format!("Unexpected handshake request with client mechanism {mechanism}, enabled mechanisms are []"),
            ),
            Self::Refused(message) | Self::InvalidResponse(message) => one(SASL_AUTHENTICATION, message.clone()),
            Self::NoSaslClient(mechanism) => {
                let configure = JavaException::new(SASL_AUTHENTICATION, "Failed to configure SaslClientAuthenticator");
                vec![
                    JavaException::new(
                        IO,
                        "Channel could not be created for socket java.nio.channels.SocketChannel[closed]",
                    ),
                    JavaException::new(KAFKA, configure.to_string()),
                    configure,
                    JavaException::new(
                        SASL_AUTHENTICATION,
                        format!("Failed to create SaslClient with mechanism {mechanism}"),
                    ),
                ]
            }
        }
    }
}
