//! Tests that connect a [`ClientChannel`] to a [`ServerChannel`], and their helpers.

mod fuzz;
mod jaas;
mod sasl;
mod tls;

use crate::*;
use bytes::Bytes;
use ottla_wire::{
    ApiKey, KafkaVersion,
    messages::{ApiVersionsResponse, api_versions_response::ApiVersion},
    scram::ScramMechanism,
};
use ottla_world::{ConnectionId, Context, Disk, Ids, Output, Rng, Time};
use std::{collections::BTreeMap, sync::LazyLock};

const CONNECTION: ConnectionId = ConnectionId(1);
/// A day in 2026.
const WALL_MS: i64 = 1_790_000_000_000;
const PLAIN_MODULE: &str = "org.apache.kafka.common.security.plain.PlainLoginModule required";
const SCRAM_MODULE: &str = "org.apache.kafka.common.security.scram.ScramLoginModule required";
/// The user whose SCRAM password is `pencil`. SCRAM must escape the name.
const SCRAM_USER: &str = "a=b,c";

/// Calls `read` with the settings in `lines`, of which later ones win. Files are the ready-made ones and `jaas.conf`.
fn with_settings<T>(lines: &str, jaas: Option<&[u8]>, read: impl FnOnce(SecuritySettings<'_>) -> T) -> T {
    let values: BTreeMap<&str, &str> = lines.lines().filter_map(|line| line.trim().split_once('=')).collect();
    let read_file = |path: &str| match path {
        "jaas.conf" => jaas.map(Bytes::copy_from_slice),
        "store.jks" => Some(Bytes::from_static(&[0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2])),
        _ => ready_made::file(&format!("{}/{path}", ready_made::DIRECTORY)).map(Bytes::from),
    };
    let get = |key: &str| values.get(key).map(|value| (*value).to_owned());
    read(SecuritySettings { get: &get, read_file: &read_file, jaas_file: jaas.map(|_| "jaas.conf") })
}

fn pem(name: &str) -> &'static str {
    ready_made::file(&format!("{}/{name}", ready_made::DIRECTORY)).unwrap()
}

fn try_client(lines: &str) -> Result<ClientSecurity, SecurityConfigError> {
    with_settings(lines, None, ClientSecurity::from_settings).map(Option::unwrap)
}

/// A listener `L` with the ready-made broker certificate and all mechanisms, unless `extra` changes that.
fn try_listener(
    protocol: SecurityProtocol,
    extra: &str,
    version: KafkaVersion,
) -> Result<ListenerSecurity, SecurityConfigError> {
    let lines = format!(
        "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
         listener.name.l.plain.sasl.jaas.config={PLAIN_MODULE} username=admin password=admin user_mara=secret;
         listener.name.l.scram-sha-256.sasl.jaas.config={SCRAM_MODULE};
         listener.name.l.scram-sha-512.sasl.jaas.config={SCRAM_MODULE};
         ssl.keystore.type=PEM\nssl.keystore.location=broker.pem\nssl.truststore.type=PEM\nssl.truststore.location=ca.crt
         {extra}"
    );
    with_settings(&lines, None, |settings| ListenerSecurity::from_settings(settings, "L", protocol, version))
        .map(Option::unwrap)
}

fn listener(protocol: SecurityProtocol, extra: &str) -> ListenerSecurity {
    try_listener(protocol, extra, KafkaVersion::V4_3).unwrap()
}

fn sasl_client(mechanism: &str, user: &str, password: &str) -> ClientSecurity {
    ClientSecurity::new(None, Some(SaslCredentials::new(SaslMechanism::from_name(mechanism).unwrap(), user, password)))
        .unwrap()
}

fn scram_credential(user: &str, mechanism: ScramMechanism) -> Option<ScramCredential> {
    static CREDENTIALS: LazyLock<[ScramCredential; 2]> = LazyLock::new(|| {
        ScramMechanism::ALL.map(|mechanism| {
            let keys = mechanism.keys(&mechanism.salted_password(b"pencil", b"salt", 4096));
            ScramCredential { salt: b"salt".to_vec(), keys, iterations: 4096 }
        })
    });
    (user == SCRAM_USER).then(|| CREDENTIALS[usize::from(mechanism == ScramMechanism::Sha512)].clone())
}

fn api_versions(_: i16) -> ApiVersionsResponse {
    let own = ApiVersion::default().with_api_key(ApiKey::ApiVersions as i16).with_max_version(4);
    ApiVersionsResponse::default().with_api_keys(vec![own])
}

const SERVER: ServerState<'static> = ServerState { api_versions: &api_versions, scram_credential: &scram_credential };

/// The clock and random numbers of both peers, and the events that they have reported.
struct Wire {
    now: Time,
    rng: Rng,
    events: Vec<LoginEvent>,
}

impl Wire {
    fn new(seed: u64) -> Wire {
        Wire { now: Time::ZERO, rng: Rng::new(seed), events: Vec::new() }
    }

    /// Returns the result of `work` and the frame that it sent.
    fn run<T>(&mut self, work: impl FnOnce(&mut Context<'_>) -> T) -> (T, Option<Bytes>) {
        let (mut disk, mut ids, processes, mut outputs) =
            (Disk::default(), Ids::default(), BTreeMap::new(), Vec::new());
        let result = work(&mut Context::detached(
            self.now,
            WALL_MS,
            &mut disk,
            &mut self.rng,
            &mut ids,
            &processes,
            &mut outputs,
        ));
        let mut sent = None;
        for output in outputs {
            match output {
                Output::Send { frame, .. } => assert!(sent.replace(frame).is_none()),
                Output::Note { note } => self.events.extend(note.fact::<LoginEvent>().cloned()),
                _ => panic!("a channel only sends and reports"),
            }
        }
        (result, sent)
    }

    /// Gives the server a frame, and waits out the delay of a refusal.
    fn serve(&mut self, server: &mut ServerChannel, frame: &Bytes) -> (ServerProgress, Option<Bytes>) {
        let result = self.run(|cx| server.receive(cx, frame, SERVER));
        let Some(at) = server.next_wakeup() else { return result };
        assert_eq!(result, (ServerProgress::Pending, None));
        self.now = at;
        self.run(|cx| server.wake(cx))
    }

    /// Runs the handshakes until neither side sends. `alter` sees each frame with its number, from 0.
    fn connect(
        &mut self,
        client: &ClientSecurity,
        listener: &ListenerSecurity,
        host: &str,
        mut alter: impl FnMut(usize, Bytes) -> Bytes,
    ) -> (ClientProgress, ServerProgress) {
        let (channel, mut frame) = self.run(|cx| ClientChannel::start(cx, client, CONNECTION, host, "test"));
        let (mut client, mut server) = (channel.unwrap(), ServerChannel::new(listener, CONNECTION));
        let mut progress = (ClientProgress::Pending, ServerProgress::Pending);
        for number in 0.. {
            let Some(sent) = frame.take().map(|frame| alter(number, frame)) else { break };
            if number % 2 == 1 {
                (progress.0, frame) = self.run(|cx| client.receive(cx, &sent));
            } else if progress.1 == ServerProgress::Pending {
                (progress.1, frame) = self.serve(&mut server, &sent);
            }
        }
        progress
    }

    fn reason(&self) -> RefusalReason {
        self.events.last().unwrap().refusal.clone().unwrap().reason
    }
}

/// Returns the principal, or the message of the client's innermost exception and the server's reason.
fn login(client: &ClientSecurity, listener: &ListenerSecurity, host: &str) -> Result<String, (String, RefusalReason)> {
    let mut wire = Wire::new(1);
    match wire.connect(client, listener, host, |_, frame| frame) {
        (ClientProgress::Ready, ServerProgress::Authenticated(principal)) => Ok(principal.to_string()),
        (ClientProgress::Failed(failure), ServerProgress::Refused) => {
            Err((failure.exceptions().pop().unwrap().message, wire.reason()))
        }
        (_, ServerProgress::Refused) => Err((String::new(), wire.reason())),
        other => panic!("{other:?}"),
    }
}

/// The innermost exception, or the `[ottla]` message.
fn cause(error: SecurityConfigError) -> String {
    match error {
        SecurityConfigError::Invalid(mut chain) => chain.pop().unwrap().message,
        SecurityConfigError::Unsupported(text) => text,
    }
}
