//! Tests of sessions on a standalone server: watches, reconnection, expiry and durability.

mod common;

use bytes::Bytes;
use common::{Client, answers, spawn};
use ottla_world::{Fault, HostId, Pid, Signal, Time, World, WorldConfig};
use ottla_zookeeper::{Answer, CreateMode, EventKind, Request, ServerConfig, ServerNode, Session, SessionEvent};

struct Bench {
    world: World,
    hosts: [HostId; 2],
    server: Pid,
}

impl Bench {
    fn new() -> Bench {
        let mut world = World::new(WorldConfig::default());
        let hosts = [world.add_host("zookeeper"), world.add_host("laptop")];
        world.assign_port(2181, hosts[0]);
        let server = spawn(&mut world, hosts[0], ServerNode::new(ServerConfig::new(1, 2181, "data")));
        Bench { world, hosts, server }
    }

    fn client(&mut self, requests: Vec<Request>) -> Pid {
        let session = Session::new(vec![("zookeeper".into(), 2181)], 6000);
        let client = Client { session, requests, next: None, received: Vec::new() };
        spawn(&mut self.world, self.hosts[1], client)
    }

    fn until(&mut self, seconds: u64) {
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
    let mut bench = Bench::new();
    let owner = bench.client(vec![Request::create("/controller", Some(Bytes::from("1")), CreateMode::Ephemeral)]);
    bench.until(1);
    let watcher = bench.client(vec![Request::exists("/controller", true), Request::exists("/controller", false)]);
    bench.until(30);
    assert!(bench.has("/controller"), "pings keep the session alive");
    bench.world.cause(&Fault::Signal { pid: owner, signal: Signal::Kill });
    bench.until(35);
    assert!(bench.has("/controller"), "its session outlives it");
    bench.until(45);
    assert!(!bench.has("/controller"));
    let received = bench.received(watcher);
    let notified = |event: &SessionEvent| matches!(event, SessionEvent::Watched(e) if e.kind == EventKind::NodeDeleted);
    assert_eq!(received.iter().filter(|event| notified(event)).count(), 1);
    assert!(
        answers(&received).iter().all(|answer| matches!(answer, Ok(Answer::Stat(stat)) if stat.ephemeral_owner != 0))
    );
}

#[test]
fn a_session_reconnects_and_restores_its_watches() {
    let mut bench = Bench::new();
    let requests = vec![
        Request::create("/a", None, CreateMode::Persistent),
        Request::create("/b", None, CreateMode::Ephemeral),
        Request::get("/a", true),
    ];
    let client = bench.client(requests);
    bench.until(5);
    bench.world.cause(&Fault::Signal { pid: bench.server, signal: Signal::Kill });
    bench.until(8);
    let host = bench.hosts[0];
    bench.server = spawn(&mut bench.world, host, ServerNode::new(ServerConfig::new(1, 2181, "data")));
    bench.until(20);
    assert!(bench.has("/a") && bench.has("/b"), "the log has them, and the session goes on");
    bench.client(vec![Request::set("/a", "x", -1)]);
    bench.until(25);
    let received = bench.received(client);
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
    let mut bench = Bench::new();
    let client = bench.client(vec![Request::create("/b", None, CreateMode::Ephemeral)]);
    bench.until(5);
    let [server, laptop] = bench.hosts;
    for (from, to) in [(server, laptop), (laptop, server)] {
        bench.world.cause(&Fault::CutLink { from, to });
    }
    bench.until(20);
    assert!(!bench.has("/b"));
    for (from, to) in [(server, laptop), (laptop, server)] {
        bench.world.cause(&Fault::HealLink { from, to });
    }
    bench.until(30);
    assert_eq!(bench.received(client).last(), Some(&SessionEvent::Expired));
}

#[test]
fn acknowledged_writes_survive_a_power_cut() {
    let mut bench = Bench::new();
    let client =
        bench.client((0..20).map(|_| Request::create("/n-", None, CreateMode::PersistentSequential)).collect());
    bench.world.run_until(Time::from_micros(14_001_700));
    let known = answers(&bench.received(client)).len();
    let host = bench.hosts[0];
    bench.world.cause(&Fault::PowerCut { host });
    bench.world.cause(&Fault::PowerOn { host });
    bench.server = spawn(&mut bench.world, host, ServerNode::new(ServerConfig::new(1, 2181, "data")));
    bench.until(16);
    assert!(known >= 14 && bench.has(&format!("/n-{:010}", known - 1)), "{known}");
}
