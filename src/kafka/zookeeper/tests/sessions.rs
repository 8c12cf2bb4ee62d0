//! Tests of sessions on a standalone server: watches, reconnection, expiry and durability.

mod common;

use bytes::Bytes;
use common::{Client, responses, spawn};
use ottla_world::{Fault, HostId, Pid, Signal, Time, World, WorldConfig};
use ottla_zookeeper::{Answer, CreateMode, EventKind, Request, ServerConfig, ServerNode, Session, SessionEvent};

struct Fixture {
    world: World,
    hosts: [HostId; 2],
    server: Pid,
}

impl Fixture {
    fn new() -> Fixture {
        let mut world = World::new(WorldConfig::default());
        let hosts = [world.add_host("zookeeper"), world.add_host("laptop")];
        world.assign_port(2181, hosts[0]);
        let server = spawn(&mut world, hosts[0], ServerNode::new(ServerConfig::new(1, 2181, "data")));
        Fixture { world, hosts, server }
    }

    fn client(&mut self, requests: Vec<Request>) -> Pid {
        let session = Session::new(vec![("zookeeper".into(), 2181)], 6000);
        let client = Client { session, requests, next: None, received: Vec::new() };
        spawn(&mut self.world, self.hosts[1], client)
    }

    fn run_until_secs(&mut self, seconds: u64) {
        self.world.run_until(Time::from_millis(seconds * 1000));
    }

    fn received(&self, client: Pid) -> Vec<SessionEvent> {
        self.world.process::<Client>(client).unwrap().received.clone()
    }

    fn has(&self, path: &str) -> bool {
        let server = self.world.process::<ServerNode>(self.server).unwrap();
        server.tree().unwrap().node(path).is_some()
    }
}

#[test]
fn session_expiry_deletes_ephemerals_and_fires_watches() {
    let mut fixture = Fixture::new();
    let owner = fixture.client(vec![Request::create("/controller", Some(Bytes::from("1")), CreateMode::Ephemeral)]);
    fixture.run_until_secs(1);
    let watcher = fixture.client(vec![Request::exists("/controller", true), Request::exists("/controller", false)]);
    fixture.run_until_secs(30);
    assert!(fixture.has("/controller"), "pings keep the session alive");
    fixture.world.cause(&Fault::Signal { pid: owner, signal: Signal::Kill });
    fixture.run_until_secs(35);
    assert!(fixture.has("/controller"), "the session has not expired yet");
    fixture.run_until_secs(45);
    assert!(!fixture.has("/controller"));
    let received = fixture.received(watcher);
    let notified = |event: &SessionEvent| matches!(event, SessionEvent::Watched(e) if e.kind == EventKind::NodeDeleted);
    assert_eq!(received.iter().filter(|event| notified(event)).count(), 1);
    assert!(
        responses(&received)
            .iter()
            .all(|response| matches!(response, Ok(Answer::Stat(stat)) if stat.ephemeral_owner != 0))
    );
}

#[test]
fn a_session_reconnects_and_restores_its_watches() {
    let mut fixture = Fixture::new();
    let requests = vec![
        Request::create("/a", None, CreateMode::Persistent),
        Request::create("/b", None, CreateMode::Ephemeral),
        Request::get("/a", true),
    ];
    let client = fixture.client(requests);
    fixture.run_until_secs(5);
    fixture.world.cause(&Fault::Signal { pid: fixture.server, signal: Signal::Kill });
    fixture.run_until_secs(8);
    let host = fixture.hosts[0];
    fixture.server = spawn(&mut fixture.world, host, ServerNode::new(ServerConfig::new(1, 2181, "data")));
    fixture.run_until_secs(20);
    assert!(fixture.has("/a") && fixture.has("/b"), "the znodes and session survive the restart");
    fixture.client(vec![Request::set("/a", "x", -1)]);
    fixture.run_until_secs(25);
    let received = fixture.received(client);
    let kinds: Vec<&SessionEvent> = received.iter().filter(|e| !matches!(e, SessionEvent::Answered(..))).collect();
    assert!(
        matches!(
            kinds[..],
            [SessionEvent::Connected, SessionEvent::Disconnected, SessionEvent::Connected, SessionEvent::Watched(_)]
        ),
        "{kinds:?}"
    );
}

#[test]
fn a_partitioned_session_expires() {
    let mut fixture = Fixture::new();
    let client = fixture.client(vec![Request::create("/b", None, CreateMode::Ephemeral)]);
    fixture.run_until_secs(5);
    let [server, laptop] = fixture.hosts;
    for (from, to) in [(server, laptop), (laptop, server)] {
        fixture.world.cause(&Fault::CutLink { from, to });
    }
    fixture.run_until_secs(20);
    assert!(!fixture.has("/b"));
    for (from, to) in [(server, laptop), (laptop, server)] {
        fixture.world.cause(&Fault::HealLink { from, to });
    }
    fixture.run_until_secs(30);
    assert_eq!(fixture.received(client).last(), Some(&SessionEvent::Expired));
}

#[test]
fn acknowledged_writes_survive_a_power_cut() {
    let mut fixture = Fixture::new();
    let client =
        fixture.client((0..20).map(|_| Request::create("/n-", None, CreateMode::PersistentSequential)).collect());
    fixture.world.run_until(Time::from_micros(14_001_700));
    let acknowledged = responses(&fixture.received(client)).len();
    let host = fixture.hosts[0];
    fixture.world.cause(&Fault::PowerCut { host });
    fixture.world.cause(&Fault::PowerOn { host });
    fixture.server = spawn(&mut fixture.world, host, ServerNode::new(ServerConfig::new(1, 2181, "data")));
    fixture.run_until_secs(16);
    assert!(acknowledged >= 14 && fixture.has(&format!("/n-{:010}", acknowledged - 1)), "{acknowledged}");
}

#[test]
fn a_container_is_deleted_after_its_last_child() {
    let mut fixture = Fixture::new();
    let container = |path| Request::create(path, None, CreateMode::Container);
    let child = Request::create("/c/a", None, CreateMode::Persistent);
    let delete = Request::Delete { path: "/c/a".into(), version: -1 };
    fixture.client(vec![container("/c"), container("/unused"), child, delete]);
    fixture.run_until_secs(10);
    assert!(fixture.has("/c") && !fixture.has("/c/a"));
    fixture.run_until_secs(75);
    assert!(!fixture.has("/c") && fixture.has("/unused"));
}
