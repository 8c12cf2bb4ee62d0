//! Tests a secured server over real sockets: TLS, logins, the other ports, and restarts.

use super::{
    Folder,
    harness::JsonServer,
    tls_client::{TlsClient, tcp},
};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{CreateAclsRequest, create_acls_request::AclCreation},
    str_bytes,
};
use ottla_world::Rng;
use std::{
    fs,
    io::{self, Read, Write as _},
    net::{Shutdown, TcpStream},
    process::Command,
    time::{Duration, Instant},
};

/// Has every character that JAAS or a properties file escapes.
const PASSWORD: &str = r#"p"a\s;s=é'$"#;
/// `TOPIC_AUTHORIZATION_FAILED`.
const DENIED: i16 = 29;

fn start(folder: &Folder, options: &str) -> JsonServer {
    let (certificates, users) = (folder.0.join("certificates"), folder.0.join("users"));
    fs::write(&users, format!("admin:{PASSWORD}\nshop:shop-secret\n")).unwrap();
    let options = options.replace("USERS", &format!("--users-file {} --super-user admin", users.display()));
    let options = format!(
        "--brokers 1 --controllers 1 --topic orders --example-certificates {} {options}",
        certificates.display()
    );
    JsonServer::start(&options, Some(&folder.0.join("data")))
}

fn connect(server: &JsonServer) -> TlsClient {
    TlsClient::connect(&server.addresses()[0], "ca.crt", None)
}

fn log_in(server: &JsonServer, user: &str, password: &str) -> TlsClient {
    let mut client = connect(server);
    assert_eq!(client.authenticate("PLAIN", &format!("\0{user}\0{password}")).0, 0);
    client
}

fn assert_closed(mut stream: impl Read) {
    let error = stream.read_to_end(&mut Vec::new()).err().map(|error| error.kind());
    assert!(!matches!(error, Some(io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut)));
}

/// Whether the port at this offset from the first broker's accepts connections. The server has reserved it.
fn is_open(server: &JsonServer, offset: u16) -> bool {
    let base: u16 = server.addresses()[0].rsplit(':').next().unwrap().parse().unwrap();
    TcpStream::connect(("localhost", base + offset)).is_ok()
}

#[test]
fn bad_handshakes_and_logins_close_only_their_own_connection() {
    let folder = Folder::new("handshakes");
    let server = start(&folder, "--security-protocol SASL_SSL USERS");
    let address = &server.addresses()[0];
    assert_eq!(server.ready["client_properties"]["security.protocol"], "SASL_SSL");
    assert!(!server.ready.to_string().contains("shop-secret"));
    let (mut admin, _stalled) = (log_in(&server, "admin", PASSWORD), tcp(address));

    let mut rng = Rng::new(1);
    for start in [&b""[..], b"\0\0\0\x0a\0\x12", b"\x16\x03\x01\xff\xff", b"\x16\x03\x01\x00\x40\x01\0\0\x3c\x03\x03"] {
        let mut stream = tcp(address);
        stream
            .write_all(&start.iter().copied().chain((0..80).map(|_| rng.below(256) as u8)).collect::<Vec<_>>())
            .unwrap();
        stream.shutdown(Shutdown::Write).ok();
        assert_closed(stream);
    }
    let untrusted = TlsClient::connect(address, "other-ca.crt", None).describe().unwrap_err();
    assert!(untrusted.to_string().contains("UnknownIssuer"), "{untrusted}");
    assert!(connect(&server).describe().is_err(), "a request before the login");
    for user in ["admin", "ottla-server"] {
        let (code, _) = connect(&server).authenticate("PLAIN", &format!("\0{user}\0wrong"));
        assert_eq!(code, ErrorCode::SaslAuthenticationFailed.code());
    }
    let mut large = connect(&server);
    large.0.write_all(&[&(50i32 << 20).to_be_bytes()[..], &[0; 600_000]].concat()).ok();
    assert_closed(large.0);

    assert_eq!(admin.describe().unwrap(), 0);
    assert_eq!(log_in(&server, "shop", "shop-secret").describe().unwrap(), DENIED);
    assert!(!is_open(&server, 100), "the controller");
}

#[test]
fn a_client_certificate_is_the_principal() {
    for (mode, without_certificate) in [("required", None), ("requested", Some(DENIED))] {
        let folder = Folder::new(mode);
        let server =
            start(&folder, &format!("--security-protocol SSL --ssl-client-auth {mode} --super-user CN=mara,O=Harbour"));
        let describe = |key_store| TlsClient::connect(&server.addresses()[0], "ca.crt", key_store).describe().ok();
        assert_eq!(describe(Some("mara.pem")), Some(0));
        assert_eq!(describe(Some("stranger.pem")), None);
        assert_eq!(describe(None), without_certificate);
    }
}

#[test]
fn users_and_acls_survive_a_restart_and_no_password_is_stored() {
    for version in ["4.3", "2.8"] {
        let folder = Folder::new(&format!("secured-{version}"));
        let server = start(&folder, &format!("--version {version} --security-protocol SASL_SSL USERS"));
        assert!(server.ready["zookeeper"].is_null() && !is_open(&server, if version == "2.8" { 110 } else { 100 }));
        let acl = AclCreation::default().with_resource_type(2).with_resource_name(str_bytes("orders"));
        let acl = acl.with_resource_pattern_type(3).with_principal(str_bytes("User:shop")).with_host(str_bytes("*"));
        let request = CreateAclsRequest::default().with_creations(vec![acl.with_operation(8).with_permission_type(3)]);
        let response = log_in(&server, "admin", PASSWORD).call(2, request).unwrap();
        assert!(matches!(&response, ResponseKind::CreateAcls(body) if body.results[0].error_code == 0), "{response:?}");
        let challenge = |server: &JsonServer| connect(server).authenticate("SCRAM-SHA-256", "n,,n=shop,r=abc");
        let first = challenge(&server);
        drop(server);

        let server = JsonServer::start("", Some(&folder.0.join("data")));
        let (mut shop, since) = (log_in(&server, "shop", "shop-secret"), Instant::now());
        while shop.describe().unwrap() != 0 {
            assert!(since.elapsed() < Duration::from_secs(120));
        }
        let second = challenge(&server);
        assert_eq!((first.0, second.0), (0, 0));
        assert_ne!(first.1.split(',').next(), second.1.split(',').next(), "the nonce");
        let grep = Command::new("grep").args(["-r", "shop-secret"]).arg(folder.0.join("data")).status().unwrap();
        assert_eq!(grep.code(), Some(1));
    }
}

#[test]
fn the_console_and_the_registry_ask_for_their_users_password() {
    let folder = Folder::new("logins");
    let services = "--console --console-port 0 --console-user admin --schema-registry --schema-registry-user admin";
    let server = start(&folder, &format!("--security-protocol SASL_SSL USERS --ssl-client-auth required {services}"));
    let call = |service: &str, line: &str, login: &str, body: &str| {
        let mut stream =
            tcp(server.ready[service].as_str().unwrap().trim_start_matches("http://").trim_end_matches('/'));
        let (login, length) = (STANDARD.encode(login), body.len());
        let headers = format!(
            "Host: localhost\r\nContent-Type: application/json\r\nContent-Length: {length}\r\nConnection: close"
        );
        write!(stream, "{line} HTTP/1.1\r\nAuthorization: Basic {login}\r\n{headers}\r\n\r\n{body}").unwrap();
        io::read_to_string(stream).unwrap()
    };
    let admin = format!("admin:{PASSWORD}");
    for (service, line, body) in [
        ("console", "GET /", ""),
        ("console", "GET /metrics", ""),
        ("console", "POST /api/query", r#"{"cluster":{}}"#),
        ("console", "POST /api/terminal", r#"{"since":0}"#),
        ("schema_registry", "POST /subjects/a/versions", r#"{"schema":"\"int\""}"#),
    ] {
        for login in ["", "admin:", "shop:shop-secret", &format!("{admin}x")] {
            assert!(call(service, line, login, body).starts_with("HTTP/1.1 401"), "{line} as {login}");
        }
        assert!(call(service, line, &admin, body).starts_with("HTTP/1.1 200"), "{line}");
    }
    let address = &server.addresses()[0];
    let line = format!(
        "kafka-topics.sh --bootstrap-server {address} --command-config admin.properties --list | wc -l; \
         kcat -b {address} -F kcat.conf -L | grep -c orders; echo finished$?"
    );
    let exchange = |body: &str| call("console", "POST /api/terminal", &admin, body);
    let (mut output, since) = (exchange(&format!(r#"{{"since":0,"input":{{"line":"{line}"}}}}"#)), Instant::now());
    while !output.contains("finished0") {
        assert!(!output.contains("finished1") && since.elapsed() < Duration::from_secs(120), "{output}");
        std::thread::sleep(Duration::from_millis(50));
        output = exchange(r#"{"since":0}"#);
    }
    assert!(output.contains(r#""2\n"#), "{output}");
}

#[test]
fn only_the_enabled_tls_versions_are_used() {
    for (enabled, expected) in [("TLSv1.2", "TLSv1_2"), ("TLSv1.3", "TLSv1_3"), ("TLSv1.2,TLSv1.3", "TLSv1_3")] {
        let folder = Folder::new("tls-versions");
        let server = start(&folder, &format!("--security-protocol SSL --config ssl.enabled.protocols={enabled}"));
        let mut client = connect(&server);
        assert_eq!(client.describe().unwrap(), 0);
        assert_eq!(format!("{:?}", client.0.conn.protocol_version().unwrap()), expected);
    }
}

#[test]
fn a_refused_client_certificate_is_explained_once() {
    let folder = Folder::new("client-advice");
    let mut server =
        start(&folder, "--security-protocol SSL --ssl-client-auth required --super-user CN=mara,O=Harbour");
    for _ in 0..3 {
        assert!(connect(&server).describe().is_err());
    }
    server.control("wait healthy");
    server.signal("TERM");
    let log = server.exit().1;
    assert_eq!(log.matches("the client sent no certificate").count(), 1, "{log}");
}
