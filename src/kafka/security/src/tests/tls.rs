//! The checks of the modelled handshake, and PEM input.

use super::*;
use SecurityProtocol::{SaslSsl, Ssl};

const TRUSTING: &str =
    "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location=ca.crt\nssl.keystore.type=PEM";

fn client(extra: &str) -> ClientSecurity {
    try_client(&format!("{TRUSTING}\n{extra}")).unwrap()
}

fn openssl_client(chain: &str, key: &str) -> ClientSecurity {
    let tls = ClientTls {
        trusted: Certificate::from_pem(pem("ca.crt").as_bytes()).unwrap(),
        key_store: KeyStore::from_pem(pem(chain).as_bytes(), pem(key).as_bytes()).ok(),
        ignores_accepted_issuers: true,
        verifies_certificate: true,
        verifies_host_name: true,
        versions: TlsVersions::ALL,
        library: TlsLibrary::OpenSsl,
    };
    ClientSecurity::new(Some(tls), None).unwrap()
}

#[test]
fn a_client_checks_issuer_dates_and_name() {
    for (store, extra, host, expected) in [
        ("broker", "", "LOCALHOST", "User:ANONYMOUS"),
        ("broker", "", "127.0.0.1", "User:ANONYMOUS"),
        ("broker", "", "[::1]", "User:ANONYMOUS"),
        ("broker", "", "kafka-3", "User:ANONYMOUS"),
        ("broker", "ssl.truststore.location=broker.pem", "kafka", "User:ANONYMOUS"),
        (
            "broker",
            "ssl.truststore.location=other-ca.crt",
            "kafka",
            "unable to find valid certification path to requested target",
        ),
        ("expired", "", "localhost", "NotAfter: Tue Dec 31 23:59:59 UTC 2019"),
        ("misnamed", "", "localhost", "No subject alternative DNS name matching localhost found."),
        ("misnamed", "", "127.0.0.1", "No subject alternative names matching IP address 127.0.0.1 found"),
        ("misnamed", "ssl.endpoint.identification.algorithm=", "localhost", "User:ANONYMOUS"),
        ("mara", "", "mara", "User:ANONYMOUS"),
        ("mara", "", "localhost", "No name matching localhost found"),
        ("mara", "", "127.0.0.1", "No subject alternative names present"),
    ] {
        let listener = listener(Ssl, &format!("listener.name.l.ssl.keystore.location={store}.pem"));
        let outcome = login(&client(extra), &listener, host).unwrap_or_else(|(message, reason)| {
            assert!(matches!(reason, RefusalReason::ServerCertificate(_)));
            message
        });
        assert_eq!(outcome, expected, "{store} {extra} {host}");
    }
}

#[test]
fn client_authentication_decides_the_principal() {
    let (mara, stranger) = (client("ssl.keystore.location=mara.pem"), client("ssl.keystore.location=stranger.pem"));
    let rejected = |problem| Err(RefusalReason::ClientCertificate(problem));
    for (mode, client, expected) in [
        ("none", &mara, Ok("User:ANONYMOUS")),
        ("requested", &mara, Ok("User:CN=mara,O=Harbour")),
        ("requested", &stranger, Ok("User:ANONYMOUS")),
        ("required", &stranger, Err(RefusalReason::NoClientCertificate)),
        ("required", &client(""), Err(RefusalReason::NoClientCertificate)),
        ("required", &openssl_client("mara.crt", "mara.key"), Ok("User:CN=mara,O=Harbour")),
        ("required", &openssl_client("mara.crt", "broker.pem"), rejected(CertificateProblem::WrongKey)),
        ("requested", &openssl_client("stranger.pem", "stranger.pem"), rejected(CertificateProblem::UntrustedIssuer)),
    ] {
        let outcome = login(client, &listener(Ssl, &format!("ssl.client.auth={mode}")), "localhost");
        assert_eq!(outcome.map_err(|(_, reason)| reason), expected.map(str::to_owned), "{mode} {client:?}");
    }
}

#[test]
fn a_sasl_listener_requires_a_certificate_only_with_its_prefix() {
    let client = client(&format!(
        "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config={PLAIN_MODULE} username=mara password=secret;"
    ));
    assert_eq!(login(&client, &listener(SaslSsl, "ssl.client.auth=required"), "localhost").unwrap(), "User:mara");
    let refused = login(&client, &listener(SaslSsl, "listener.name.l.ssl.client.auth=required"), "localhost");
    assert_eq!(refused, Err(("Received fatal alert: bad_certificate".into(), RefusalReason::NoClientCertificate)));
}

#[test]
fn mapping_rules_shorten_the_subject() {
    let mara = client("ssl.keystore.location=mara.pem");
    for (rules, expected) in [
        ("RULE:^CN=(.*?),O=(.*)$/$1@$2/U", Ok("User:MARA@HARBOUR")),
        (r"RULE:CN=ma/x/, RULE:CN=(\w{1,9}),O=(.*)/$2\/$10$3/L ,DEFAULT", Ok("User:harbour/mara0$3")),
        ("RULE:^OU=(.*)$/$1/,DEFAULT", Ok("User:CN=mara,O=Harbour")),
        ("RULE:^OU=(.*)$/$1/", Err(RefusalReason::NoMappingRule)),
    ] {
        let listener = listener(Ssl, &format!("ssl.client.auth=required\nssl.principal.mapping.rules={rules}"));
        assert_eq!(login(&mara, &listener, "localhost").map_err(|(_, reason)| reason), expected.map(str::to_owned));
    }
    for rules in ["default", "DEFAULT/L", "RULE:a/b", "RULE:a/b/LU", "RULE:a)(b/c/"] {
        assert!(
            try_listener(Ssl, &format!("ssl.principal.mapping.rules={rules}"), KafkaVersion::V4_3).is_err(),
            "{rules}"
        );
    }
}

#[test]
fn mismatched_protocols_and_versions_are_refused() {
    let reason = |client, listener| login(&client, &listener, "localhost").unwrap_err().1;
    assert_eq!(reason(sasl_client("PLAIN", "mara", "secret"), listener(SaslSsl, "")), RefusalReason::ClientWithoutTls);
    assert_eq!(reason(client(""), listener(SecurityProtocol::SaslPlaintext, "")), RefusalReason::ListenerWithoutTls);
    let (old, new) = (client("ssl.protocol=TLSv1.2"), listener(Ssl, "ssl.enabled.protocols=TLSv1.3"));
    assert_eq!(reason(old, new), RefusalReason::Alert(TlsAlert::ProtocolVersion));
}

#[test]
fn the_inter_broker_listener_must_trust_itself() {
    assert_eq!(listener(Ssl, "").check_inter_broker(WALL_MS), Ok(()));
    let error = listener(Ssl, "ssl.truststore.location=other-ca.crt").check_inter_broker(WALL_MS).unwrap_err();
    assert!(cause(error).contains("PKIX path building failed"));
}

#[test]
fn pem_can_be_inline_or_saved_on_windows() {
    let line = |name| pem(name).replace('\n', " ");
    let inline =
        client(&format!("ssl.keystore.key={}\nssl.keystore.certificate.chain={}", line("mara.key"), line("mara.crt")));
    assert_eq!(inline, client("ssl.keystore.location=mara.pem"));
    let windows = format!("\u{feff}subject=é\n{}", pem("ca.crt")).replace('\n', "\r\n");
    let wide: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for file in [windows.as_bytes(), &wide] {
        assert_eq!(Certificate::from_pem(file).unwrap()[0].subject(), "CN=Ottla Lab CA");
    }
    let encrypted = pem("mara.key").replace("PRIVATE", "ENCRYPTED PRIVATE");
    assert_eq!(KeyStore::from_pem(pem("mara.crt").as_bytes(), encrypted.as_bytes()), Err(PemError::EncryptedKey));
}
