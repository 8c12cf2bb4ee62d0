//! Tests of a three-server ensemble: election, request forwarding, failover and convergence.

mod common;

use common::{Client, responses, spawn};
use ottla_world::{Fault, HostId, Pid, Rng, Signal, Time, World, WorldConfig};
use ottla_zookeeper::{CreateMode, Member, Request, ServerConfig, ServerNode, ServerRole, Session, Tree};

const SERVERS: u32 = 3;

struct Fixture {
    world: World,
    hosts: Vec<HostId>,
    servers: Vec<Pid>,
}

fn config(id: u32) -> ServerConfig {
    let member = |id: u32| Member {
        id,
        host: format!("zookeeper-{id}"),
        quorum_port: 2887 + id as u16,
        election_port: 3887 + id as u16,
    };
    let members = (1..=SERVERS).map(member).collect();
    ServerConfig { members, snap_count: 40, ..ServerConfig::new(id, 2180 + id as u16, "data") }
}

impl Fixture {
    fn new(seed: u64) -> Fixture {
        let mut world = World::new(WorldConfig { seed, ..WorldConfig::default() });
        let mut fixture = Fixture { hosts: Vec::new(), servers: Vec::new(), world: world.clone() };
        for id in 1..=SERVERS {
            let host = world.add_host(&format!("zookeeper-{id}"));
            for port in [2180, 2887, 3887] {
                world.assign_port(port + id as u16, host);
            }
            fixture.hosts.push(host);
        }
        fixture.hosts.push(world.add_host("laptop"));
        fixture.world = world;
        fixture.servers = (1..=SERVERS).map(|id| fixture.start(id)).collect();
        fixture
    }

    fn start(&mut self, id: u32) -> Pid {
        spawn(&mut self.world, self.hosts[id as usize - 1], ServerNode::new(config(id)))
    }

    fn run_until_secs(&mut self, seconds: u64) {
        self.world.run_until(Time::from_millis(seconds * 1000));
    }

    fn server(&self, id: u32) -> &ServerNode {
        self.world.process(self.servers[id as usize - 1]).unwrap()
    }

    fn role(&self, id: u32) -> ServerRole {
        self.server(id).view(self.world.now()).unwrap().role
    }

    fn leader(&self) -> Option<u32> {
        let alive = |id: &u32| self.world.is_alive(self.servers[*id as usize - 1]);
        (1..=SERVERS).filter(alive).find(|id| self.role(*id) == ServerRole::Leading)
    }

    fn tree(&self, id: u32) -> &Tree {
        self.server(id).tree().unwrap()
    }

    /// Spawns a client that connects to one of `servers` and sends `requests`.
    fn client(&mut self, servers: &[u32], requests: Vec<Request>) -> Pid {
        let address = |id: &u32| (format!("zookeeper-{id}"), 2180 + *id as u16);
        let session = Session::new(servers.iter().map(address).collect(), 12_000);
        let client = Client { session, requests, next: None, received: Vec::new() };
        spawn(&mut self.world, self.hosts[SERVERS as usize], client)
    }

    fn acknowledged(&self, client: Pid) -> usize {
        responses(&self.world.process::<Client>(client).unwrap().received)
            .iter()
            .filter(|response| response.is_ok())
            .count()
    }

    fn kill(&mut self, id: u32) {
        self.world.cause(&Fault::Signal { pid: self.servers[id as usize - 1], signal: Signal::Kill });
    }
}

fn sequential_creates(count: usize) -> Vec<Request> {
    (0..count).map(|_| Request::create("/n-", Some("x".into()), CreateMode::PersistentSequential)).collect()
}

#[test]
fn a_client_of_a_follower_writes_through_the_leader() {
    let mut fixture = Fixture::new(1);
    fixture.run_until_secs(2);
    let leader = fixture.leader().expect("a leader was elected");
    let follower = if leader == 1 { 2 } else { 1 };
    assert_eq!(fixture.role(follower), ServerRole::Following);
    let mut requests = vec![Request::create("/e", None, CreateMode::Ephemeral), Request::Sync { path: "/".into() }];
    requests.extend(sequential_creates(3));
    let client = fixture.client(&[follower], requests);
    fixture.run_until_secs(20);
    assert_eq!(fixture.acknowledged(client), 5);
    assert!((2..=SERVERS).all(|id| fixture.tree(id) == fixture.tree(1)) && fixture.tree(1).node("/e").is_some());
    fixture.world.cause(&Fault::Signal { pid: client, signal: Signal::Kill });
    fixture.run_until_secs(40);
    assert!(
        (1..=SERVERS).all(|id| fixture.tree(id).node("/e").is_none()),
        "the leader expires sessions that are connected to a follower"
    );
}

#[test]
fn leader_failure_loses_no_acknowledged_writes() {
    for seed in 1..=5 {
        let mut fixture = Fixture::new(seed);
        let client = fixture.client(&[1, 2, 3], sequential_creates(60));
        fixture.run_until_secs(20);
        let leader = fixture.leader().unwrap();
        fixture.kill(leader);
        fixture.run_until_secs(40);
        let next = fixture.leader().expect("the remaining servers elect a leader");
        assert_ne!(next, leader);
        let pid = fixture.start(leader);
        fixture.servers[leader as usize - 1] = pid;
        fixture.run_until_secs(100);
        assert!((2..=SERVERS).all(|id| fixture.tree(id) == fixture.tree(1)), "seed {seed}");
        let children = fixture.tree(1).node("/").unwrap().children().filter(|name| name.starts_with("n-")).count();
        let acknowledged = fixture.acknowledged(client);
        assert!(acknowledged >= 55 && children >= acknowledged, "seed {seed}: {children} of {acknowledged}");
    }
}

#[test]
fn a_minority_does_not_serve_clients() {
    let mut fixture = Fixture::new(1);
    fixture.run_until_secs(2);
    fixture.kill(1);
    fixture.kill(2);
    let client = fixture.client(&[3], sequential_creates(1));
    fixture.run_until_secs(30);
    assert_eq!((fixture.acknowledged(client), fixture.role(3)), (0, ServerRole::Looking));
    let pid = fixture.start(1);
    fixture.servers[0] = pid;
    fixture.run_until_secs(100);
    assert_eq!(fixture.acknowledged(client), 1);
}

#[test]
fn a_follower_behind_the_retained_history_catches_up() {
    let mut fixture = Fixture::new(1);
    fixture.run_until_secs(2);
    let lagging = (1..=SERVERS).find(|id| Some(*id) != fixture.leader()).unwrap();
    fixture.kill(lagging);
    let multi =
        Request::Multi((0..2).map(|_| Request::create("/m-", None, CreateMode::PersistentSequential)).collect());
    for _ in 0..6 {
        fixture.client(&[1, 2, 3], vec![multi.clone(); 100]);
    }
    fixture.run_until_secs(130);
    let pid = fixture.start(lagging);
    fixture.servers[lagging as usize - 1] = pid;
    fixture.run_until_secs(140);
    assert!((2..=SERVERS).all(|id| fixture.tree(id) == fixture.tree(1)));
    assert!(fixture.tree(lagging).nodes().len() > 1000);
}

#[test]
fn power_cuts_lose_no_acknowledged_writes() {
    for seed in 1..=8 {
        let mut fixture = Fixture::new(seed);
        let clients: Vec<Pid> = (0..3).map(|_| fixture.client(&[1, 2, 3], sequential_creates(150))).collect();
        let mut rng = Rng::new(seed);
        for round in 1..=10 {
            let victim = rng.below(u64::from(SERVERS)) as usize;
            let host = fixture.hosts[victim];
            fixture.world.run_until(Time::from_millis(round * 15_000 + rng.below(1000)));
            fixture.world.cause(&Fault::PowerCut { host });
            fixture.world.run_until(fixture.world.now().plus_millis(rng.below(8000)));
            fixture.world.cause(&Fault::PowerOn { host });
            fixture.servers[victim] = fixture.start(victim as u32 + 1);
        }
        fixture.run_until_secs(220);
        assert!((2..=SERVERS).all(|id| fixture.tree(id) == fixture.tree(1)), "seed {seed}");
        let children = fixture.tree(1).node("/").unwrap().children().filter(|name| name.starts_with("n-")).count();
        let acknowledged: usize = clients.iter().map(|client| fixture.acknowledged(*client)).sum();
        assert!(acknowledged > 200 && children >= acknowledged, "seed {seed}: {children} of {acknowledged}");
    }
}

#[test]
fn every_server_answers_a_sync_that_is_queued_behind_a_write() {
    let mut fixture = Fixture::new(1);
    fixture.run_until_secs(2);
    for id in 1..=SERVERS {
        let mut session = Session::new(vec![(format!("zookeeper-{id}"), 2180 + id as u16)], 12_000);
        for write in sequential_creates(5) {
            session.send(write);
            session.send(Request::Sync { path: "/".into() });
        }
        let client = Client { session, requests: Vec::new(), next: None, received: Vec::new() };
        let client = spawn(&mut fixture.world, fixture.hosts[SERVERS as usize], client);
        fixture.run_until_secs(2 + 2 * u64::from(id));
        assert_eq!(fixture.acknowledged(client), 10, "server {id}");
    }
}
