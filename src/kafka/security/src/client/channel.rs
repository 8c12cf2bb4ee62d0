//! The frames that a client exchanges before its first request: TLS, then ApiVersions, SaslHandshake and SaslAuthenticate.

use crate::{
    AuthenticationFailure, ClientSecurity, ClientTls, LoginEvent, LoginLayer, Refusal, RefusalReason, SaslCredentials,
    TlsAlert, TlsRecord, UnverifiedServer,
    sasl::{ClientExchange, ClientLogin},
    tls::{Purpose, verify_chain, verify_host_name},
    tls_record_size,
};
use bytes::Bytes;
use ottla_wire::{
    ApiKey, ErrorCode, ResponseKind, decode_response, encode_message,
    messages::{ApiVersionsRequest, SaslAuthenticateRequest, SaslHandshakeRequest},
    protocol::Request,
    str_bytes,
};
use ottla_world::{ConnectionId, Context};

/// The first of the correlation IDs that the Java client reserves for SASL.
const FIRST_CORRELATION_ID: i32 = i32::MAX - 7;
/// Every supported Kafka version has these versions of the APIs.
const API_VERSIONS_VERSION: i16 = 0;
const HANDSHAKE_VERSION: i16 = 1;
const AUTHENTICATE_VERSION: i16 = 2;

/// The handshakes of one new connection. It sends its own frames, and never closes the connection.
///
/// Give it every frame until it is ready or has failed, then drop it. After [`ClientProgress::Ready`], the client continues
/// as on a new plaintext connection, with its own ApiVersions request.
#[derive(Clone, Debug)]
pub struct ClientChannel {
    security: ClientSecurity,
    connection: ConnectionId,
    host: String,
    client_id: String,
    correlation_id: i32,
    state: State,
}

/// The state of a [`ClientChannel`] after a frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientProgress {
    /// It waits for another frame.
    Pending,
    /// The connection is ready for requests.
    Ready,
    /// The caller must close the connection.
    Failed(AuthenticationFailure),
}

/// The response that a [`ClientChannel`] is waiting for, or was when it failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientStage {
    /// A part of the TLS handshake.
    Tls,
    /// ApiVersions.
    ApiVersions,
    /// SaslHandshake.
    SaslHandshake,
    /// SaslAuthenticate.
    SaslAuthenticate,
}

#[derive(Clone, Debug)]
enum State {
    ServerHello,
    TlsAccepted { is_1_3: bool },
    ApiVersions,
    SaslHandshake,
    SaslAuthenticate(ClientExchange),
}

type Step = Result<ClientProgress, AuthenticationFailure>;

impl ClientChannel {
    /// Sends the first frame on a connection that has just been established. `host` is the name that the client connected to.
    ///
    /// # Errors
    /// Fails with [`AuthenticationFailure::NoSaslClient`], without sending anything.
    pub fn start(
        cx: &mut Context<'_>,
        security: &ClientSecurity,
        connection: ConnectionId,
        host: &str,
        client_id: &str,
    ) -> Result<ClientChannel, AuthenticationFailure> {
        if let Some(ClientLogin::Unavailable(mechanism)) = security.login.as_deref() {
            return Err(AuthenticationFailure::NoSaslClient(mechanism.clone()));
        }
        let mut channel = ClientChannel {
            security: security.clone(),
            connection,
            host: host.to_owned(),
            client_id: client_id.to_owned(),
            correlation_id: FIRST_CORRELATION_ID - 1,
            state: State::ServerHello,
        };
        if let Some(tls) = &security.tls {
            cx.send(connection, TlsRecord::ClientHello { versions: tls.versions, library: tls.library }.encode());
        } else {
            channel.start_sasl(cx)?;
        }
        Ok(channel)
    }

    /// Handles a frame from the server.
    pub fn receive(&mut self, cx: &mut Context<'_>, frame: &Bytes) -> ClientProgress {
        let security = self.security.clone();
        let step = match (self.stage(), &security.tls, security.credentials()) {
            (ClientStage::Tls, Some(tls), _) => self.receive_tls(cx, tls, frame),
            _ if tls_record_size(frame).is_some() => Err(AuthenticationFailure::UnexpectedTls),
            (_, _, Some(credentials)) => self.receive_sasl(cx, credentials, frame),
            _ => Err(invalid_response()),
        };
        step.unwrap_or_else(ClientProgress::Failed)
    }

    /// Handles the server's closing of the connection during the handshakes. This is not an authentication error, so clients
    /// retry.
    pub fn closed(&self, cx: &mut Context<'_>) {
        // A TLS listener always answers a ClientHello, so one that closes instead does not use TLS.
        if matches!(self.state, State::ServerHello) {
            self.report(cx, LoginLayer::Tls, RefusalReason::ListenerWithoutTls, None);
        }
    }

    /// The response that the channel is waiting for.
    pub fn stage(&self) -> ClientStage {
        match self.state {
            State::ServerHello | State::TlsAccepted { .. } => ClientStage::Tls,
            State::ApiVersions => ClientStage::ApiVersions,
            State::SaslHandshake => ClientStage::SaslHandshake,
            State::SaslAuthenticate(_) => ClientStage::SaslAuthenticate,
        }
    }

    fn receive_tls(&mut self, cx: &mut Context<'_>, tls: &ClientTls, frame: &Bytes) -> Step {
        match (&self.state, TlsRecord::decode(frame)) {
            (State::ServerHello, Some(TlsRecord::ServerHello { is_1_3, chain, has_key, client_issuers })) => {
                let checked = match chain.first() {
                    _ if !has_key => Err(crate::CertificateProblem::WrongKey),
                    _ if !tls.verifies_certificate => Ok(()),
                    leaf => {
                        verify_chain(&chain, &tls.trusted, Purpose::Server, tls.library, cx.wall_ms()).and_then(|()| {
                            leaf.filter(|_| tls.verifies_host_name)
                                .map_or(Ok(()), |leaf| verify_host_name(leaf, &self.host))
                        })
                    }
                };
                if let Err(problem) = checked {
                    let alert = TlsRecord::Alert { alert: problem.alert(tls.library), problem: Some(problem.clone()) };
                    cx.send(self.connection, alert.encode());
                    return Err(AuthenticationFailure::Certificate(problem));
                }
                if !(tls.verifies_certificate && tls.verifies_host_name) {
                    cx.note(UnverifiedServer {
                        connection: self.connection,
                        has_checked_issuer: tls.verifies_certificate,
                    });
                }
                let presented = tls.key_store.as_ref().zip(client_issuers).filter(|(store, issuers)| {
                    tls.ignores_accepted_issuers
                        || issuers.is_empty()
                        || store
                            .chain()
                            .iter()
                            .any(|certificate| issuers.iter().any(|name| name == certificate.issuer()))
                });
                let (chain, has_key) =
                    presented.map_or((Vec::new(), true), |(store, _)| (store.chain().to_vec(), store.key_matches()));
                cx.send(self.connection, TlsRecord::ClientFinished { chain, has_key }.encode());
                self.state = State::TlsAccepted { is_1_3 };
                Ok(ClientProgress::Pending)
            }
            (State::TlsAccepted { .. }, Some(TlsRecord::ServerFinished)) => self.start_sasl(cx),
            (state, record) => {
                let alert = match record {
                    Some(TlsRecord::Alert { alert, .. }) => alert,
                    _ => TlsAlert::UnexpectedMessage,
                };
                let is_after_handshake = matches!(state, State::TlsAccepted { is_1_3: true });
                Err(AuthenticationFailure::Alert { alert, is_after_handshake })
            }
        }
    }

    fn start_sasl(&mut self, cx: &mut Context<'_>) -> Step {
        if self.security.login.is_none() {
            return Ok(ClientProgress::Ready);
        }
        self.state = State::ApiVersions;
        self.send(cx, API_VERSIONS_VERSION, &ApiVersionsRequest::default())
    }

    fn receive_sasl(&mut self, cx: &mut Context<'_>, credentials: &SaslCredentials, frame: &Bytes) -> Step {
        let (api, version) = match self.state {
            State::SaslHandshake => (ApiKey::SaslHandshake, HANDSHAKE_VERSION),
            State::SaslAuthenticate(_) => (ApiKey::SaslAuthenticate, AUTHENTICATE_VERSION),
            _ => (ApiKey::ApiVersions, API_VERSIONS_VERSION),
        };
        let response = decode_response(api, version, frame).ok().filter(|(id, _)| *id == self.correlation_id);
        let mechanism = credentials.mechanism().name();
        let token = match (response.ok_or_else(invalid_response)?.1, &mut self.state) {
            (ResponseKind::ApiVersions(_), _) => {
                self.state = State::SaslHandshake;
                let request = SaslHandshakeRequest::default().with_mechanism(str_bytes(mechanism));
                return self.send(cx, HANDSHAKE_VERSION, &request);
            }
            (ResponseKind::SaslHandshake(response), _) if response.error_code == 0 => {
                let (exchange, token) = ClientExchange::start(credentials, cx.rng());
                self.state = State::SaslAuthenticate(exchange);
                token
            }
            (ResponseKind::SaslHandshake(response), _) if response.error_code == ErrorCode::IllegalSaslState.code() => {
                let failure = AuthenticationFailure::IllegalState { mechanism };
                self.report(cx, LoginLayer::Sasl, RefusalReason::ListenerWithoutSasl, Some(&failure));
                return Err(failure);
            }
            (ResponseKind::SaslHandshake(response), _) => {
                let enabled = response.mechanisms.iter().map(ToString::to_string).collect();
                return Err(AuthenticationFailure::UnsupportedMechanism { mechanism, enabled });
            }
            (ResponseKind::SaslAuthenticate(response), _) if response.error_code != 0 => {
                return Err(AuthenticationFailure::Refused(response.error_message.unwrap_or_default().to_string()));
            }
            (ResponseKind::SaslAuthenticate(response), State::SaslAuthenticate(exchange)) => {
                match exchange.evaluate(credentials, &response.auth_bytes) {
                    Ok(Some(token)) => token,
                    Ok(None) => return Ok(ClientProgress::Ready),
                    Err(message) => return Err(AuthenticationFailure::InvalidResponse(message.to_owned())),
                }
            }
            _ => return Err(invalid_response()),
        };
        self.send(cx, AUTHENTICATE_VERSION, &SaslAuthenticateRequest::default().with_auth_bytes(token.into()))
    }

    fn send<R: Request>(&mut self, cx: &mut Context<'_>, version: i16, request: &R) -> Step {
        self.correlation_id = self.correlation_id.wrapping_add(1);
        let frame = encode_message(version, self.correlation_id, Some(&self.client_id), request)
            .map_err(|error| AuthenticationFailure::InvalidResponse(error.to_string()))?;
        cx.send(self.connection, frame);
        Ok(ClientProgress::Pending)
    }

    fn report(
        &self,
        cx: &mut Context<'_>,
        layer: LoginLayer,
        reason: RefusalReason,
        failure: Option<&AuthenticationFailure>,
    ) {
        let credentials = self.security.credentials();
        let exceptions = failure.map(AuthenticationFailure::exceptions).unwrap_or_default();
        cx.note(LoginEvent {
            connection: self.connection,
            listener: None,
            protocol: self.security.protocol(),
            layer,
            server_certificate: None,
            client_certificate: None,
            mechanism: credentials.map(|credentials| credentials.mechanism().name().to_owned()),
            user: credentials.map(|credentials| credentials.username().to_owned()),
            principal: None,
            refusal: Some(Refusal { reason, exceptions, is_authentication_error: failure.is_some() }),
        });
    }
}

fn invalid_response() -> AuthenticationFailure {
    AuthenticationFailure::InvalidResponse(
        "Invalid SASL mechanism response, server may be expecting a different protocol".into(),
    )
}
