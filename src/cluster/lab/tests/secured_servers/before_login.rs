//! How servers handle a connection's requests before SASL authentication has succeeded.

use super::*;
use bytes::Bytes;
use ottla_wire::{
    ApiKey, ResponseKind,
    api::{Role, advertised, advertised_in_zk_mode},
    decode_response, encode_message,
    messages::{ApiVersionsRequest, MetadataRequest, SaslAuthenticateRequest, SaslHandshakeRequest},
    str_bytes,
};
use ottla_world::{ConnectionId, Input};

const CONTROLLER_PORT: u16 = 9192;

fn secured_lab(version: KafkaVersion) -> Lab {
    let controller =
        "listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT\nsasl.mechanism.controller.protocol=PLAIN\n";
    let settings = one_listener("SASL_PLAINTEXT", "PLAIN") + controller + &sasl_listener("CONTROLLER", "PLAIN");
    start(config(version, 1, &settings))
}

/// Sends frames without waiting for responses. Returns the responses, and whether the server closed the connection.
fn exchange(lab: &mut Lab, connection: ConnectionId, frames: &[Bytes]) -> (Vec<Bytes>, bool) {
    lab.run_for_ms(10);
    frames.iter().for_each(|frame| lab.send_outside(connection, frame.clone()));
    lab.run_for_ms(400);
    let inputs = lab.take_outside();
    let is_closed = inputs.contains(&Input::Closed { connection });
    let frame = |input| if let Input::Frame { frame, .. } = input { Some(frame) } else { None };
    (inputs.into_iter().filter_map(frame).collect(), is_closed)
}

fn handshake() -> Bytes {
    encode_message(1, 1, None, &SaslHandshakeRequest::default().with_mechanism(str_bytes("PLAIN"))).unwrap()
}

fn authenticate(password: &str) -> Bytes {
    let request = SaslAuthenticateRequest::default().with_auth_bytes(format!("\0admin\0{password}").into());
    encode_message(2, 2, None, &request).unwrap()
}

fn api_versions() -> Bytes {
    encode_message(0, 3, None, &ApiVersionsRequest::default()).unwrap()
}

/// A request with no client ID, in which every number is 0 and every string and array is empty or null.
fn blank_request(api_key: i16, version: i16) -> Bytes {
    [&api_key.to_be_bytes()[..], &version.to_be_bytes(), &[0, 0, 0, 7, 0, 0], &[0; 64]].concat().into()
}

#[test]
fn only_api_versions_and_the_sasl_exchange_are_answered() {
    let open = [ApiKey::ApiVersions as i16, ApiKey::SaslHandshake as i16];
    for version in VERSIONS {
        let mut lab = secured_lab(version);
        let servers: Vec<(u16, Vec<_>)> = match version.has_zookeeper() {
            true => vec![(9092, advertised_in_zk_mode(version).collect())],
            false => vec![
                (9092, advertised(Role::Broker).collect()),
                (CONTROLLER_PORT, advertised(Role::Controller).collect()),
            ],
        };
        for (port, apis) in servers {
            let connection = lab.connect_outside(port);
            let (responses, _) = exchange(&mut lab, connection, &[api_versions()]);
            let (_, ResponseKind::ApiVersions(response)) =
                decode_response(ApiKey::ApiVersions, 0, &responses[0]).unwrap()
            else {
                panic!("not ApiVersions");
            };
            assert_eq!(response.api_keys.len(), apis.len());
            let mut connections = Vec::new();
            for (key, min, max) in apis.into_iter().filter(|(key, ..)| !open.contains(key)) {
                connections.extend([min, max].map(|version| (lab.connect_outside(port), key, version)));
            }
            lab.run_for_ms(10);
            connections
                .iter()
                .for_each(|(connection, key, version)| lab.send_outside(*connection, blank_request(*key, *version)));
            lab.run_for_ms(1000);
            let inputs = lab.take_outside();
            for (connection, key, api_version) in connections {
                let case = format!("{version} port {port}: API {key} v{api_version}");
                assert!(inputs.contains(&Input::Closed { connection }), "{case}");
                let is_response =
                    |input: &&Input| matches!(input, Input::Frame { connection: other, .. } if *other == connection);
                // SaslAuthenticate out of order may get an error response.
                assert!(
                    key == ApiKey::SaslAuthenticate as i16 || !inputs.iter().any(|input| is_response(&input)),
                    "{case}"
                );
            }
        }
    }
}

#[test]
fn a_request_behind_a_failed_login_is_dropped() {
    let mut lab = secured_lab(KafkaVersion::V4_3);
    let metadata = encode_message(1, 3, None, &MetadataRequest::default()).unwrap();
    for (port, request) in [(9092, metadata), (CONTROLLER_PORT, api_versions())] {
        for (password, expected) in [("admin-secret", (3, false)), ("wrong", (2, true))] {
            let connection = lab.connect_outside(port);
            let (responses, is_closed) =
                exchange(&mut lab, connection, &[handshake(), authenticate(password), request.clone()]);
            assert_eq!((responses.len(), is_closed), expected, "{port} {password}");
        }
    }
    let log = SHELL.ok(&mut lab, "cat logs/1/server.log logs/11/server.log");
    for role in ["BROKER, nodeId=1]", "CONTROLLER, nodeId=11]"] {
        assert_contains(
            &log,
            &format!("INFO [SocketServer listenerType={role} Failed authentication with /127.0.0.1 (channelId="),
        );
    }
    assert_contains(
        &log,
        "(Authentication failed: Invalid username or password) (org.apache.kafka.common.network.Selector)",
    );
    assert!(!log.contains("secret"));
}

#[test]
fn a_malformed_handshake_closes_only_its_connection() {
    let settings = one_listener("SASL_PLAINTEXT", "PLAIN").replace(":9092", ":9092,SSL://:9292");
    let mut lab = start(config(KafkaVersion::V4_3, 1, &settings));
    let logged_in = lab.connect_outside(9092);
    exchange(&mut lab, logged_in, &[handshake(), authenticate("admin-secret")]);
    let truncated = |frame: Bytes| frame.slice(..frame.len() - 3);
    let mistakes = [
        vec![Bytes::new()],
        vec![Bytes::from_static(&[0xff; 40])],
        vec![truncated(handshake())],
        vec![handshake(), handshake()],
        vec![handshake(), truncated(authenticate("admin-secret"))],
        vec![handshake(), authenticate(&"x".repeat(600_000))],
    ];
    for (port, frames) in [9092, 9292].into_iter().flat_map(|port| mistakes.iter().map(move |frames| (port, frames))) {
        let connection = lab.connect_outside(port);
        assert!(exchange(&mut lab, connection, frames).1, "{port}");
        let (responses, is_closed) = exchange(&mut lab, logged_in, &[api_versions()]);
        assert_eq!((responses.len(), is_closed), (1, false));
    }
    assert_contains(&SHELL.ok(&mut lab, "cat logs/1/server.log"), "(SSL handshake failed)");
}
