//! Tests `ottla serve` as a test fixture: free ports, `--topic`, `--json`, control lines and `--max-memory`.

use super::{
    Folder,
    harness::{JsonServer, serve},
};
use ottla_world::Rng;
use std::net::{TcpListener, TcpStream};

#[test]
fn a_test_can_kill_the_leader_and_wait_for_recovery() {
    let timeouts = "--config broker.session.timeout.ms=1000 --config broker.heartbeat.interval.ms=200";
    let mut server = JsonServer::start(&format!("--topic orders:3:3 {timeouts}"), None);
    server.client().produce("orders", 1, b"lamp", -1).unwrap();
    let leader = server.control("leader orders 0")["leader"].as_u64().unwrap();
    let address = server.ready["brokers"][leader as usize - 1]["address"].as_str().unwrap().to_owned();
    server.control(&format!("kill {leader}"));
    assert!(TcpStream::connect(&address).is_err());
    assert!(cfg!(not(target_os = "linux")) || TcpListener::bind(&address).is_err(), "the port stays reserved");
    assert_ne!(server.control("leader orders 0")["leader"], leader);
    server.send(b"wait healthy 0\n");
    assert_eq!(server.reply()["error"], format!("timed out after 0 s: node {leader} is not running"));
    for line in [&format!("start {leader}"), "wait healthy", "stop 2", "wait down 2", "start 2", "wait healthy"] {
        server.control(line);
    }
    TcpStream::connect(&address).unwrap();
    assert_eq!(server.client().topics()["orders"], (3, 3));
    assert_eq!(server.client().keys("orders"), [1].into());
}

#[test]
fn each_line_gets_one_reply_in_order() {
    let mut server = JsonServer::start("--topic orders --verbose --console --console-port 0", None);
    assert!(server.ready["console"].as_str().unwrap().starts_with("http://localhost:"));
    let long = [b'x'; 10_000];
    let cases: [(&[u8], _, _); 10] = [
        (b"\xef\xbb\xbfwait healthy\r\n", "message", "is healthy"),
        (b"help", "message", "wait healthy"),
        (b"\xff \"quoted\"", "error", ""),
        (&long, "error", ""),
        (b"leader order 0", "error", "orders"),
        (b"leader orders 1", "error", "partition"),
        (b"wait down 77", "error", "77"),
        (b"wait healthy soon", "error", "seconds"),
        (b"wait down 1 0", "error", "has not exited"),
        (b"leader orders 0\nwait down 11 999", "message", "is the leader of orders-0"),
    ];
    cases.iter().for_each(|(line, ..)| server.send(&[line, &b"\n"[..]].concat()));
    for (_, field, text) in cases {
        let reply = server.reply();
        assert!(reply[field].as_str().is_some_and(|found| found.contains(text)), "{text}: {reply}");
        assert_eq!(reply["ok"], field == "message");
    }
    server.signal("TERM");
    assert_eq!(server.exit().0, Some(0));
    assert_eq!(server.reply()["error"], "the server is shutting down");
    assert!(server.lines.next().is_none());
}

#[test]
fn topic_option_creates_topics_or_reports_the_error_in_every_version() {
    for version in ["2.8", "3.9", "4.3"] {
        let server = JsonServer::start(
            &format!("--version {version} --config num.partitions=4 --topic a --topic b:2 --topic c:5:3"),
            None,
        );
        assert_eq!(server.client().topics().into_values().collect::<Vec<_>>(), [(4, 1), (2, 1), (5, 3)]);
        let failed = serve(&format!("--version {version} --topic c:1:4"), None).output().unwrap();
        let log = String::from_utf8_lossy(&failed.stderr);
        assert!(log.contains("cannot create topic c") && log.contains("eplication factor"), "{log}");
        assert_eq!((failed.status.code(), failed.stdout.len()), (Some(2), 0));
    }
}

#[test]
fn at_the_memory_limit_only_produce_requests_fail() {
    let (folder, mut rng) = (Folder::new("memory"), Rng::new(1));
    let mut value = || (0..100_000).map(|_| rng.below(256) as u8).collect::<Vec<_>>();
    let server = JsonServer::start("--max-memory 4MB --topic orders:1:3 --topic more", Some(&folder.0));
    let mut client = server.client();
    let (count, error) =
        (0..60).find_map(|key| Some((key, client.produce("orders", key, &value(), -1).err()?))).unwrap();
    assert!((30..=41).contains(&count) && error.to_string().contains("--max-memory"), "{count} {error}");
    drop(server);

    // A directory that exceeds the limit is still loaded completely.
    let mut server = JsonServer::start("--max-memory 2MB", Some(&folder.0));
    let mut client = server.client();
    assert!(client.produce("more", 1, b"lamp", -1).is_err());
    assert_eq!(client.keys("orders"), (0..count).collect());
    client.init().and_then(|_| client.commit("orders", 5)).unwrap();
    // Broker 3 misses the deletion, so its replica becomes a stray log.
    server.control("stop 3");
    server.control("wait down 3");
    server.client().delete_topic("orders").unwrap();
    server.control("start 3");
    server.control("wait healthy");
    server.client().produce("more", 1, b"lamp", -1).unwrap();
    server.signal("TERM");
    let (code, log) = server.exit();
    assert!(code == Some(0) && log.contains("--max-memory") && log.contains("accepted again"), "{log}");
}
