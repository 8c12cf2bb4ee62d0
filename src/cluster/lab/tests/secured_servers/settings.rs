//! The effects of a server's TLS and SASL settings.

use super::*;
use ottla_security::ready_made;

/// Starts a broker with the additional settings `server`, and creates a topic with the settings `client`. Returns the
/// broker's startup error, or else the tool's output and the broker's log.
fn outcome(server: &str, client: &str) -> String {
    let base = "listeners=SECURE://:9092,PLAINTEXT://:9292\nlistener.security.protocol.map=SECURE:SSL\n";
    let mut lab = Lab::new(config(KafkaVersion::V4_3, 1, &format!("{base}{server}"))).unwrap();
    if let Some((_, error)) = lab.start_errors().next() {
        return error;
    }
    assert!(lab.settle());
    let timeouts = "request.timeout.ms=1000\ndefault.api.timeout.ms=2000\n";
    write(&mut lab, "client.properties", &format!("security.protocol=SSL\n{timeouts}{TRUST_STORE}{client}"));
    SHELL.run(&mut lab, &format!("kafka-topics.sh {CLIENT} --create --topic t; cat logs/1/server.log"))
}

#[test]
fn each_setting_has_its_effect() {
    let pem = |name: &str| ready_made::file(&format!("/etc/kafka/tls/{name}")).unwrap().replace('\n', "\\n");
    let (broker, ca) = (pem("broker.pem"), pem("ca.crt"));
    let inline = format!(
        "ssl.keystore.type=PEM\nssl.keystore.key={broker}\nssl.keystore.certificate.chain={broker}\n\
         ssl.truststore.type=PEM\nssl.truststore.certificates={ca}\nssl.client.auth=required\n"
    );
    let mara = KEY_STORE.replace("broker", "mara");
    let authorizer = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n\
        super.users=User:ANONYMOUS;User:mara\n";
    let rules = "ssl.principal.mapping.rules=RULE:^CN=([^,]*).*/$1/\n";
    let sasl =
        format!("{KEY_STORE}listener.security.protocol.map=SECURE:SASL_SSL\n{}", sasl_listener("SECURE", "PLAIN"));
    let login =
        format!("security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config={};\n", login("PLAIN", "admin"));
    let typo = login.replace("-secret", "");
    let cases = [
        (KEY_STORE.to_owned(), "", "Created topic t"),
        (String::new(), "", "SSL handshake failed"),
        (inline.clone(), &mara, "Created topic t"),
        (inline.clone(), "", "post-handshake"),
        (format!("{inline}{authorizer}"), &mara, "Authorization failed"),
        (format!("{inline}{authorizer}{rules}"), &mara, "Created topic t"),
        (format!("{KEY_STORE}ssl.enabled.protocols=TLSv1.3"), "ssl.enabled.protocols=TLSv1.2", "protocol_version"),
        (format!("{KEY_STORE}ssl.key.password=x"), "", "Encrypted private keys are not supported"),
        (format!("{KEY_STORE}ssl.keystore.password=x"), "", "password cannot be specified with PEM"),
        (format!("{TRUST_STORE}ssl.truststore.password=x"), "", "password cannot be specified for PEM"),
        (format!("{KEY_STORE}ssl.cipher.suites=TLS_AES_128_GCM_SHA256"), "", "ssl.cipher.suites is not supported"),
        (sasl.clone(), &login, "Created topic t"),
        (sasl.clone(), &typo, "command : Authentication failed"),
        (format!("{sasl}connection.failed.authentication.delay.ms=60000"), &typo, "Timed out"),
        (format!("{sasl}sasl.server.max.receive.size=20"), &login, "Failed authentication"),
    ];
    for (server, client, expected) in cases {
        assert_contains(&outcome(&server, client), expected);
    }
}

#[test]
fn servers_check_each_others_host_names() {
    let settings = format!("listeners=SSL://:9092\n{TRUST_STORE}{}", KEY_STORE.replace("broker", "misnamed"));
    let settings = settings + "listener.security.protocol.map=CONTROLLER:SSL\n";
    let mut lab = Lab::new(config(KafkaVersion::V4_3, 1, &settings)).unwrap();
    lab.run_for_ms(3000);
    assert!(!lab.is_ready());
    let line = "[RaftManager id=1] Connection to node 11 (localhost/127.0.0.1:9192) failed authentication due to: SSL handshake";
    assert_contains(&SHELL.ok(&mut lab, "cat logs/1/server.log"), line);
    start(config(KafkaVersion::V4_3, 1, &(settings + "ssl.endpoint.identification.algorithm=\nssl.protocol=TLSv1.2")));
}
