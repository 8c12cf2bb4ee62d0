//! Tests of a three-server ensemble: election, request forwarding, failover and convergence.

mod common;

use common::{Client, answers, spawn};
use ottla_world::{Fault, HostId, Pid, Rng, Signal, Time, World, WorldConfig};
use ottla_zookeeper::{CreateMode, Member, Request, ServerConfig, ServerNode, ServerRole, Session, Tree};

const SERVERS: u32 = 3;

struct Bench {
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

impl Bench {
    fn new(seed: u64) -> Bench {
        let mut world = World::new(WorldConfig { seed, ..WorldConfig::default() });
        let mut bench = Bench { hosts: Vec::new(), servers: Vec::new(), world: world.clone() };
        for id in 1..=SERVERS {
            let host = world.add_host(&format!("zookeeper-{id}"));
            for port in [2180, 2887, 3887] {
                world.assign_port(port + id as u16, host);
            }
            bench.hosts.push(host);
        }
        bench.hosts.push(world.add_host("laptop"));
        bench.world = world;
        bench.servers = (1..=SERVERS).map(|id| bench.start(id)).collect();
        bench
    }

    fn start(&mut self, id: u32) -> Pid {
        spawn(&mut self.world, self.hosts[id as usize - 1], ServerNode::new(config(id)))
    }

    fn until(&mut self, seconds: u64) {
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

    /// A client that may talk to these servers.
    fn client(&mut self, servers: &[u32], requests: Vec<Request>) -> Pid {
        let address = |id: &u32| (format!("zookeeper-{id}"), 2180 + *id as u16);
        let session = Session::new(servers.iter().map(address).collect(), 12_000);
        let client = Client { session, requests, next: None, received: Vec::new() };
        spawn(&mut self.world, self.hosts[SERVERS as usize], client)
    }

    fn answered(&self, client: Pid) -> usize {
        answers(&self.world.process::<Client>(client).unwrap().received).iter().filter(|answer| answer.is_ok()).count()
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
    let mut bench = Bench::new(1);
    bench.until(2);
    let leader = bench.leader().expect("they have found one");
    let follower = if leader == 1 { 2 } else { 1 };
    assert_eq!(bench.role(follower), ServerRole::Following);
    let mut requests = vec![Request::create("/e", None, CreateMode::Ephemeral), Request::Sync { path: "/".into() }];
    requests.extend(sequential_creates(3));
    let client = bench.client(&[follower], requests);
    bench.until(20);
    assert_eq!(bench.answered(client), 5);
    assert!((2..=SERVERS).all(|id| bench.tree(id) == bench.tree(1)) && bench.tree(1).node("/e").is_some());
    bench.world.cause(&Fault::Signal { pid: client, signal: Signal::Kill });
    bench.until(40);
    assert!(
        (1..=SERVERS).all(|id| bench.tree(id).node("/e").is_none()),
        "the leader ends sessions of followers' clients"
    );
}

#[test]
fn leader_failure_loses_no_acknowledged_writes() {
    for seed in 1..=5 {
        let mut bench = Bench::new(seed);
        let client = bench.client(&[1, 2, 3], sequential_creates(60));
        bench.until(20);
        let leader = bench.leader().unwrap();
        bench.kill(leader);
        bench.until(40);
        let next = bench.leader().expect("the other two go on");
        assert_ne!(next, leader);
        let pid = bench.start(leader);
        bench.servers[leader as usize - 1] = pid;
        bench.until(100);
        assert!((2..=SERVERS).all(|id| bench.tree(id) == bench.tree(1)), "seed {seed}");
        let children = bench.tree(1).node("/").unwrap().children().filter(|name| name.starts_with("n-")).count();
        let answered = bench.answered(client);
        assert!(answered >= 55 && children >= answered, "seed {seed}: {children} of {answered}");
    }
}

#[test]
fn a_minority_does_not_serve_clients() {
    let mut bench = Bench::new(1);
    bench.until(2);
    bench.kill(1);
    bench.kill(2);
    let client = bench.client(&[3], sequential_creates(1));
    bench.until(30);
    assert_eq!((bench.answered(client), bench.role(3)), (0, ServerRole::Looking));
    let pid = bench.start(1);
    bench.servers[0] = pid;
    bench.until(100);
    assert_eq!(bench.answered(client), 1);
}

#[test]
fn a_lagging_follower_receives_a_snapshot() {
    let mut bench = Bench::new(1);
    bench.until(2);
    let away = (1..=SERVERS).find(|id| Some(*id) != bench.leader()).unwrap();
    bench.kill(away);
    let many = Request::Multi((0..2).map(|_| Request::create("/m-", None, CreateMode::PersistentSequential)).collect());
    for _ in 0..6 {
        bench.client(&[1, 2, 3], vec![many.clone(); 100]);
    }
    bench.until(130);
    let pid = bench.start(away);
    bench.servers[away as usize - 1] = pid;
    bench.until(140);
    assert!((2..=SERVERS).all(|id| bench.tree(id) == bench.tree(1)));
    assert!(bench.tree(away).nodes().len() > 1000);
}

#[test]
fn power_cuts_lose_no_acknowledged_writes() {
    for seed in 1..=8 {
        let mut bench = Bench::new(seed);
        let clients: Vec<Pid> = (0..3).map(|_| bench.client(&[1, 2, 3], sequential_creates(150))).collect();
        let mut rng = Rng::new(seed);
        for round in 1..=10 {
            let unlucky = rng.below(u64::from(SERVERS)) as usize;
            let host = bench.hosts[unlucky];
            bench.world.run_until(Time::from_millis(round * 15_000 + rng.below(1000)));
            bench.world.cause(&Fault::PowerCut { host });
            bench.world.run_until(bench.world.now().plus_millis(rng.below(8000)));
            bench.world.cause(&Fault::PowerOn { host });
            bench.servers[unlucky] = bench.start(unlucky as u32 + 1);
        }
        bench.until(220);
        assert!((2..=SERVERS).all(|id| bench.tree(id) == bench.tree(1)), "seed {seed}");
        let children = bench.tree(1).node("/").unwrap().children().filter(|name| name.starts_with("n-")).count();
        let answered: usize = clients.iter().map(|client| bench.answered(*client)).sum();
        assert!(answered > 200 && children >= answered, "seed {seed}: {children} of {answered}");
    }
}
