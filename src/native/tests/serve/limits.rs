//! Tests what the server does with its machine's descriptors and ports, with cut links, and with requests that are too large.
#![cfg(unix)]

use super::{
    Folder,
    harness::{JsonServer, in_shell, serve},
    tls_client::tcp,
};
use std::{
    io::{self, Write as _},
    net::{TcpListener, TcpStream},
};

const SMALL: &str = "--brokers 1 --controllers 1 --topic orders";

/// Holds 300 connections while a client that connected earlier keeps producing. Returns the server's log.
fn log_after_many_connections(ulimit: &str, folder: &Folder) -> String {
    let mut server = JsonServer::spawn(&mut in_shell(&format!(r#"{ulimit}; exec "$@""#), SMALL, Some(&folder.0)));
    let mut client = server.client();
    client.produce("orders", 1, b"lamp", -1).unwrap();
    let streams: Vec<TcpStream> = (0..300).map(|_| tcp(&server.addresses()[0])).collect();
    client.produce("orders", 2, b"desk", -1).unwrap();
    server.control("wait healthy");
    drop(streams);
    server.signal("TERM");
    let (code, log) = server.exit();
    assert_eq!(code, Some(0), "{log}");
    log
}

#[test]
fn a_low_limit_on_open_files_is_raised_or_else_refuses_connections() {
    let refusal = "refusing connections, because this process may have only 256 open files";
    assert!(!log_after_many_connections("ulimit -Sn 256", &Folder::new("soft-limit")).contains(refusal));
    assert!(log_after_many_connections("ulimit -n 256", &Folder::new("hard-limit")).contains(refusal));
}

#[test]
fn a_port_on_which_another_program_listens_is_not_taken() {
    // A machine may have no IPv6.
    for other in ["127.0.0.1:0", "[::1]:0"].into_iter().filter_map(|address| TcpListener::bind(address).ok()) {
        let port = other.local_addr().unwrap().port();
        let mut child = serve(&format!("{SMALL} --console --console-port {port}"), None).spawn().unwrap();
        let first_line = io::BufRead::lines(io::BufReader::new(child.stdout.take().unwrap())).next();
        child.kill().unwrap();
        let log = String::from_utf8(child.wait_with_output().unwrap().stderr).unwrap();
        assert!(first_line.is_none() && log.contains(&port.to_string()), "{other:?}: {log}");
    }
}

#[test]
fn a_cut_client_link_stops_new_connections() {
    let mut server = JsonServer::start(SMALL, None);
    let address = server.addresses().remove(0);
    server.control("link 0 1 cut");
    assert!(TcpStream::connect(&address).is_err());
    server.control("heal");
    server.client().produce("orders", 1, b"lamp", -1).unwrap();
}

#[test]
fn an_oversized_console_request_gets_413() {
    let server = JsonServer::start(&format!("{SMALL} --console --console-port 0"), None);
    let mut stream = tcp(server.ready["console"].as_str().unwrap().trim_start_matches("http://").trim_end_matches('/'));
    let body = vec![b' '; 40 << 20];
    let headers = format!("Host: localhost\r\nContent-Type: application/json\r\nContent-Length: {}", body.len());
    write!(stream, "POST /api/query HTTP/1.1\r\n{headers}\r\n\r\n").unwrap();
    stream.write_all(&body).unwrap();
    assert!(io::read_to_string(stream).unwrap().starts_with("HTTP/1.1 413"));
}
