//! A test harness with scripted brokers. It drives clients the same way the tools do.

mod broker;
mod cluster;
mod group;
mod share;
mod tool;
mod transactions;

pub(crate) use broker::{FakeBroker, Override, Topics};
pub(crate) use tool::{AdminTool, ConsumerTool, ProducerTool};

use ottla_world::{HostId, Pid, Process, SpawnSpec, Stdio, Time, World, WorldConfig};
use std::collections::BTreeMap;

/// A simulated world with a client host and scripted brokers. Broker N listens on port 9091 + N.
pub(crate) struct Harness {
    pub(crate) world: World,
    pub(crate) brokers: Vec<Pid>,
    pub(crate) laptop: HostId,
}

/// The spawn spec for a process on `host`, with null standard streams.
pub(crate) fn spec(process: impl Process + 'static, host: HostId) -> SpawnSpec {
    SpawnSpec {
        process: Box::new(process),
        host,
        stdio: Stdio::null(),
        command: "x".into(),
        reads_stdin: false,
        delay_us: 0,
    }
}

/// Builds a client configuration from key-value pairs. `bootstrap.servers` defaults to broker 1.
pub(crate) fn settings(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
    let mut map = BTreeMap::from([("bootstrap.servers".to_owned(), "localhost:9092".to_owned())]);
    map.extend(pairs.iter().map(|(k, v)| ((*k).to_owned(), (*v).to_owned())));
    map
}

impl Harness {
    /// Starts brokers that host these topics. `overrides` applies to broker 1.
    pub(crate) fn new(brokers: i32, topics: &Topics, overrides: Vec<Override>) -> Harness {
        let mut world = World::new(WorldConfig::default());
        let mut pids = Vec::new();
        for id in 1..=brokers {
            let host = world.add_host(&format!("broker-{id}"));
            let port = 9091 + u16::try_from(id).unwrap();
            world.assign_port(port, host);
            let overrides = if id == 1 { overrides.clone() } else { Vec::new() };
            pids.push(world.spawn(spec(FakeBroker::new(id, brokers, topics.clone(), overrides), host)));
        }
        let laptop = world.add_host("laptop");
        Harness { world, brokers: pids, laptop }
    }

    /// Starts a client process on the client host.
    pub(crate) fn start(&mut self, tool: impl Process + 'static) -> Pid {
        self.world.spawn(spec(tool, self.laptop))
    }

    pub(crate) fn run_until_ms(&mut self, ms: u64) {
        self.world.run_until(Time::from_millis(ms));
    }

    pub(crate) fn broker(&self, id: usize) -> &FakeBroker {
        self.world.process(self.brokers[id - 1]).unwrap()
    }

    pub(crate) fn tool<T: 'static>(&self, pid: Pid) -> &T {
        self.world.process(pid).unwrap()
    }
}
