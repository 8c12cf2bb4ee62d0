//! The frames that a secured listener exchanges before it serves a connection's requests.

use super::sasl_requests::{SaslRequests, SaslStep};
use crate::{
    Certificate, CertificateProblem, ClientAuth, JavaException, KafkaPrincipal, ListenerSecurity, LoginEvent,
    LoginLayer, Refusal, RefusalReason, ScramCredential, ServerTls, TlsAlert, TlsLibrary, TlsRecord,
    exception::{KAFKA, SSL_AUTHENTICATION, SSL_HANDSHAKE},
    tls::{Purpose, verify_chain},
};
use bytes::Bytes;
use ottla_wire::{messages::ApiVersionsResponse, scram::ScramMechanism};
use ottla_world::{ConnectionId, Context, Time};

/// The handshakes of one accepted connection. It sends its own frames and reports a [`LoginEvent`] for each layer.
///
/// Give it every frame until it has authenticated or refused the client, then drop it. It never closes the connection.
#[derive(Clone, Debug)]
pub struct ServerChannel {
    listener: ListenerSecurity,
    connection: ConnectionId,
    client_certificate: Option<Certificate>,
    sasl: SaslRequests,
    state: State,
}

/// What a [`ServerChannel`] needs from its server.
#[derive(Clone, Copy)]
pub struct ServerState<'a> {
    /// Returns the server's successful ApiVersions response for a request of the given version.
    pub api_versions: &'a dyn Fn(i16) -> ApiVersionsResponse,
    /// Returns a user's SCRAM credential.
    pub scram_credential: &'a dyn Fn(&str, ScramMechanism) -> Option<ScramCredential>,
}

/// The state of a [`ServerChannel`] after a frame or a wakeup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerProgress {
    /// It waits for another frame, or for [`ServerChannel::next_wakeup`].
    Pending,
    /// The following frames are requests of this principal.
    Authenticated(KafkaPrincipal),
    /// The caller must close the connection.
    Refused,
}

#[derive(Clone, Debug)]
enum State {
    ClientHello,
    ClientFinished,
    Sasl,
    /// The client has failed. Kafka delays the response, which slows down the guessing of passwords.
    Delaying {
        until: Time,
        response: Option<Bytes>,
    },
    Done,
}

/// A failed TLS handshake: the alert for the client, the reason, and the causes of the server's exception.
type TlsRefusal = (Option<TlsAlert>, RefusalReason, Vec<JavaException>);

impl ServerChannel {
    /// Starts waiting for the first frame of a connection.
    pub fn new(listener: &ListenerSecurity, connection: ConnectionId) -> ServerChannel {
        let state = if listener.tls().is_some() { State::ClientHello } else { State::Sasl };
        let sasl = SaslRequests::default();
        ServerChannel { listener: listener.clone(), connection, client_certificate: None, sasl, state }
    }

    /// Handles a frame from the client.
    pub fn receive(&mut self, cx: &mut Context<'_>, frame: &Bytes, server: ServerState<'_>) -> ServerProgress {
        let listener = self.listener.clone();
        match (&self.state, listener.tls()) {
            (State::Sasl, _) => self.receive_sasl(cx, frame, server),
            (State::Delaying { .. }, _) => self.wake(cx),
            (State::ClientHello | State::ClientFinished, Some(tls)) => {
                self.receive_tls(cx, tls, frame).unwrap_or_else(|refusal| self.refuse_tls(cx, refusal))
            }
            _ => ServerProgress::Refused,
        }
    }

    /// The time at which to call [`ServerChannel::wake`], while a refusal is being delayed.
    pub fn next_wakeup(&self) -> Option<Time> {
        if let State::Delaying { until, .. } = self.state { Some(until) } else { None }
    }

    /// Sends a delayed refusal if it is due. It may be called at any time.
    pub fn wake(&mut self, cx: &mut Context<'_>) -> ServerProgress {
        let State::Delaying { until, response } = &mut self.state else { return ServerProgress::Pending };
        if cx.now() < *until {
            return ServerProgress::Pending;
        }
        if let Some(response) = response.take() {
            cx.send(self.connection, response);
        }
        self.state = State::Done;
        ServerProgress::Refused
    }

    fn receive_tls(
        &mut self,
        cx: &mut Context<'_>,
        tls: &ServerTls,
        frame: &Bytes,
    ) -> Result<ServerProgress, TlsRefusal> {
        let failed = |alert, message: &str| {
            (Some(alert), RefusalReason::Alert(alert), vec![JavaException::new(SSL_HANDSHAKE, message)])
        };
        match (&self.state, TlsRecord::decode(frame)) {
            (State::ClientHello, Some(TlsRecord::ClientHello { versions, .. })) => {
                let is_1_3 = versions.has_1_3 && tls.versions.has_1_3;
                if !(is_1_3 || versions.has_1_2 && tls.versions.has_1_2) {
                    return Err(failed(TlsAlert::ProtocolVersion, "The client's protocol versions are not accepted"));
                }
                let store = tls.key_store.as_ref();
                let store =
                    store.ok_or_else(|| failed(TlsAlert::HandshakeFailure, "No available authentication scheme"))?;
                let client_issuers = (tls.client_auth != ClientAuth::None)
                    .then(|| tls.trusted.iter().map(|issuer| issuer.subject().to_owned()).collect());
                let (chain, has_key) = (store.chain().to_vec(), store.key_matches());
                cx.send(self.connection, TlsRecord::ServerHello { is_1_3, chain, has_key, client_issuers }.encode());
                self.state = State::ClientFinished;
                Ok(ServerProgress::Pending)
            }
            (State::ClientFinished, Some(TlsRecord::ClientFinished { chain, has_key })) => {
                if tls.client_auth != ClientAuth::None {
                    self.client_certificate = chain.first().cloned();
                    check_client(tls, &chain, has_key, cx.wall_ms())?;
                }
                self.finish_tls(cx)
            }
            (_, Some(TlsRecord::Alert { alert, problem })) => {
                let reason = problem.map_or(RefusalReason::Alert(alert), RefusalReason::ServerCertificate);
                Err((None, reason, vec![alert.exception()]))
            }
            (state, record) => {
                let is_plaintext = matches!(state, State::ClientHello) && record.is_none();
                let reason = if is_plaintext { RefusalReason::ClientWithoutTls } else { RefusalReason::Malformed };
                let cause =
                    JavaException::new("javax.net.ssl.SSLException", "Unrecognized SSL message, plaintext connection?");
                Err((Some(TlsAlert::UnexpectedMessage), reason, vec![cause]))
            }
        }
    }

    fn finish_tls(&mut self, cx: &mut Context<'_>) -> Result<ServerProgress, TlsRefusal> {
        let principal = match &self.client_certificate {
            _ if self.listener.protocol().has_sasl() => None,
            None => Some(KafkaPrincipal::anonymous()),
            Some(certificate) => {
                let subject = certificate.subject();
                let name = self.listener.0.mapper.name_of(subject).ok_or_else(|| {
                    let message = format!("Failed to map name for '{subject}' based on SSL principal mapping rules.");
                    (None, RefusalReason::NoMappingRule, vec![JavaException::new(KAFKA, message)])
                });
                // Kafka maps the name only after the handshake, so the client sees no TLS error.
                if name.is_err() {
                    cx.send(self.connection, TlsRecord::ServerFinished.encode());
                }
                Some(KafkaPrincipal::user(&name?))
            }
        };
        cx.send(self.connection, TlsRecord::ServerFinished.encode());
        self.report(cx, LoginLayer::Tls, principal.clone(), None);
        self.state = if principal.is_some() { State::Done } else { State::Sasl };
        Ok(principal.map_or(ServerProgress::Pending, ServerProgress::Authenticated))
    }

    fn refuse_tls(&mut self, cx: &mut Context<'_>, (alert, reason, mut exceptions): TlsRefusal) -> ServerProgress {
        if let Some(alert) = alert {
            cx.send(self.connection, TlsRecord::Alert { alert, problem: None }.encode());
        }
        let is_authentication_error = reason != RefusalReason::NoMappingRule;
        if is_authentication_error {
            exceptions.insert(0, JavaException::new(SSL_AUTHENTICATION, "SSL handshake failed"));
        }
        self.report(cx, LoginLayer::Tls, None, Some(Refusal { reason, exceptions, is_authentication_error }));
        self.state = State::Done;
        ServerProgress::Refused
    }

    fn receive_sasl(&mut self, cx: &mut Context<'_>, frame: &Bytes, server: ServerState<'_>) -> ServerProgress {
        match self.sasl.receive(&self.listener.0, frame, server, cx.rng()) {
            SaslStep::Respond(response) => {
                cx.send(self.connection, response);
                ServerProgress::Pending
            }
            SaslStep::Authenticated(response, principal) => {
                cx.send(self.connection, response);
                self.report(cx, LoginLayer::Sasl, Some(principal.clone()), None);
                self.state = State::Done;
                ServerProgress::Authenticated(principal)
            }
            SaslStep::Refused(response, refusal) => {
                let delay_ms = if refusal.is_authentication_error { self.listener.0.failure_delay_ms } else { 0 };
                self.report(cx, LoginLayer::Sasl, None, Some(refusal));
                self.state = State::Delaying { until: cx.now().plus_millis(delay_ms), response };
                self.wake(cx)
            }
        }
    }

    fn report(
        &self,
        cx: &mut Context<'_>,
        layer: LoginLayer,
        principal: Option<KafkaPrincipal>,
        refusal: Option<Refusal>,
    ) {
        let key_store = self.listener.tls().and_then(|tls| tls.key_store.as_ref());
        cx.note(LoginEvent {
            connection: self.connection,
            listener: Some(self.listener.name().to_owned()),
            protocol: self.listener.protocol(),
            layer,
            server_certificate: key_store.and_then(|store| store.chain().first().cloned()),
            client_certificate: self.client_certificate.clone(),
            mechanism: self.sasl.mechanism.clone(),
            user: self.sasl.user.clone(),
            principal,
            refusal,
        });
    }
}

fn check_client(tls: &ServerTls, chain: &[Certificate], has_key: bool, wall_ms: i64) -> Result<(), TlsRefusal> {
    let checked = match chain {
        [] if tls.client_auth == ClientAuth::Required => {
            let cause = JavaException::new(SSL_HANDSHAKE, "Empty client certificate chain");
            return Err((Some(TlsAlert::BadCertificate), RefusalReason::NoClientCertificate, vec![cause]));
        }
        [] => Ok(()),
        _ if !has_key => Err(CertificateProblem::WrongKey),
        _ => verify_chain(chain, &tls.trusted, Purpose::Client, TlsLibrary::Java, wall_ms),
    };
    checked.map_err(|problem| {
        let (alert, causes) = (problem.alert(TlsLibrary::Java), problem.exceptions());
        (Some(alert), RefusalReason::ClientCertificate(problem), causes)
    })
}
