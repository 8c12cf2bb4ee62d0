//! PLAIN and SCRAM logins, and the requests that a listener answers before one.

use super::*;
use ottla_wire::{
    ResponseKind, decode_response, encode_message,
    messages::{ApiVersionsRequest, SaslHandshakeRequest},
    str_bytes,
};

fn sasl_listener() -> ListenerSecurity {
    listener(SecurityProtocol::SaslPlaintext, "")
}

fn handshake(version: i16, mechanism: &str) -> Bytes {
    encode_message(version, 1, None, &SaslHandshakeRequest::default().with_mechanism(str_bytes(mechanism))).unwrap()
}

#[test]
fn each_mechanism_accepts_only_the_right_password() {
    let listener = sasl_listener();
    for (mechanism, user, password) in
        [("PLAIN", "mara", "secret"), ("SCRAM-SHA-256", SCRAM_USER, "pencil"), ("SCRAM-SHA-512", SCRAM_USER, "pencil")]
    {
        let attempt = |user, password| login(&sasl_client(mechanism, user, password), &listener, "localhost");
        assert_eq!(attempt(user, password), Ok(format!("User:{user}")));
        // `admin` is unknown: in the listener's JAAS entry, only `user_NAME` options define users, and `username` does not.
        let (wrong, unknown) = (attempt(user, "typo").unwrap_err(), attempt("admin", "admin").unwrap_err());
        assert_eq!(wrong.0, unknown.0);
        assert_eq!((wrong.1, unknown.1), (RefusalReason::WrongPassword, RefusalReason::UnknownUser));
    }
}

#[test]
fn a_refusal_is_delayed_and_lists_the_mechanisms_in_kafkas_order() {
    let client = sasl_client("PLAIN", "mara", "secret");
    for (delay, expected_ms) in [("", 300), ("connection.failed.authentication.delay.ms=0", 0)] {
        let extra = format!("listener.name.l.sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512\n{delay}");
        let mut wire = Wire::new(1);
        let (progress, _) =
            wire.connect(&client, &listener(SecurityProtocol::SaslPlaintext, &extra), "", |_, frame| frame);
        let enabled = vec!["SCRAM-SHA-512".to_owned(), "SCRAM-SHA-256".to_owned()];
        assert_eq!(
            progress,
            ClientProgress::Failed(AuthenticationFailure::UnsupportedMechanism { mechanism: "PLAIN", enabled })
        );
        assert_eq!(wire.now.as_millis(), expected_ms);
    }
}

#[test]
fn version_0_of_the_handshake_is_followed_by_raw_tokens() {
    for (token, is_accepted) in
        [("\0mara\0secret", true), ("mara\0mara\0secret", true), ("admin\0mara\0secret", false), ("", false)]
    {
        let (mut wire, mut server) = (Wire::new(1), ServerChannel::new(&sasl_listener(), CONNECTION));
        wire.serve(&mut server, &handshake(0, "PLAIN"));
        let accepted = (ServerProgress::Authenticated(KafkaPrincipal::user("mara")), Some(Bytes::new()));
        assert_eq!(
            wire.serve(&mut server, &Bytes::from(token)),
            if is_accepted { accepted } else { (ServerProgress::Refused, None) }
        );
    }
}

#[test]
fn every_other_request_closes_the_connection_without_a_response() {
    let listener = sasl_listener();
    for key in (0..100_i16).filter(|key| *key != ApiKey::ApiVersions as i16 && *key != ApiKey::SaslHandshake as i16) {
        for has_handshake in [false, true] {
            let (mut wire, mut server) = (Wire::new(1), ServerChannel::new(&listener, CONNECTION));
            if has_handshake {
                wire.serve(&mut server, &handshake(1, "PLAIN"));
            }
            let frame = Bytes::from([&key.to_be_bytes()[..], &[0; 8]].concat());
            assert_eq!(wire.serve(&mut server, &frame), (ServerProgress::Refused, None), "{key}");
            if key == ApiKey::FindCoordinator as i16 && !has_handshake {
                let message = "SASL failed: Unexpected Kafka request of type FIND_COORDINATOR during SASL handshake.";
                assert_eq!(
                    (wire.events[0].to_string().as_str(), wire.reason()),
                    (message, RefusalReason::ClientWithoutSasl)
                );
            }
        }
    }
}

#[test]
fn api_versions_is_answered_once_after_any_number_of_unsupported_versions() {
    let (mut wire, mut server) = (Wire::new(1), ServerChannel::new(&sasl_listener(), CONNECTION));
    let (_, response) = wire.serve(&mut server, &Bytes::from_static(&[0, 18, 0, 99, 0, 0, 0, 7]));
    let Ok((7, ResponseKind::ApiVersions(response))) = decode_response(ApiKey::ApiVersions, 0, &response.unwrap())
    else {
        panic!()
    };
    assert_eq!((response.error_code, response.api_keys[0].max_version), (35, 4));
    let request = encode_message(0, 8, None, &ApiVersionsRequest::default()).unwrap();
    assert_eq!(wire.serve(&mut server, &request).0, ServerProgress::Pending);
    assert_eq!(wire.serve(&mut server, &request).0, ServerProgress::Refused);
}

#[test]
fn a_frame_above_the_receive_limit_is_refused() {
    let small = listener(SecurityProtocol::SaslPlaintext, "sasl.server.max.receive.size=40");
    assert!(login(&sasl_client("PLAIN", "mara", "secret"), &small, "").is_ok());
    assert_eq!(
        login(&sasl_client("PLAIN", "mara", &"x".repeat(40)), &small, ""),
        Err((String::new(), RefusalReason::Malformed))
    );
}

#[test]
fn a_recorded_scram_login_cannot_be_replayed() {
    let (listener, mut frames) = (sasl_listener(), Vec::new());
    Wire::new(1).connect(&sasl_client("SCRAM-SHA-256", SCRAM_USER, "pencil"), &listener, "", |_, frame| {
        frames.push(frame.clone());
        frame
    });
    let (mut wire, mut server) = (Wire::new(2), ServerChannel::new(&listener, CONNECTION));
    let progress: Vec<_> = frames.iter().step_by(2).map(|frame| wire.serve(&mut server, frame).0).collect();
    assert_eq!(progress[2..], [ServerProgress::Pending, ServerProgress::Refused]);
}

#[test]
fn unsupported_settings_are_refused() {
    for (extra, named) in [
        ("sasl.enabled.mechanisms=PLAIN,GSSAPI", "GSSAPI"),
        ("sasl.enabled.mechanisms=OAUTHBEARER", "OAUTHBEARER"),
        ("connections.max.reauth.ms=1000", "connections.max.reauth.ms"),
        ("listener.name.l.plain.sasl.server.callback.handler.class=x", "sasl.server.callback.handler.class"),
        ("principal.builder.class=x", "principal.builder.class"),
        ("ssl.cipher.suites=x", "ssl.cipher.suites"),
        ("ssl.key.password=x", "Encrypted"),
        ("listener.name.l.ssl.client.auth=require", "ssl.client.auth"),
        ("ssl.keystore.type=JKS\nssl.keystore.location=store.jks\nssl.keystore.password=x", "JKS"),
    ] {
        let text = cause(try_listener(SecurityProtocol::SaslSsl, extra, KafkaVersion::V4_3).unwrap_err());
        assert!(text.starts_with("[ottla]") && text.contains(named), "{text}");
    }
}

#[test]
fn debug_output_has_no_password() {
    assert!(!format!("{:?} {:?}", sasl_listener(), sasl_client("PLAIN", "mara", "secret")).contains("secret"));
}
