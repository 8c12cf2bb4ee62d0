//! The nodes of a lab: their hosts and ports, and how they are started and restarted. A node keeps its host and disk;
//! only its process is replaced.

use crate::machines::{
    LabConfig,
    hosts::state::{self as hosts, Exit},
    installation,
    networks::APP_CONTAINER,
    node_spec::{LAPTOP_NAME, NodeSpec},
    server::{self, ServerNode, ServerPlan, StartError, StartFile, ZooKeeperServer},
};
use ottla_broker::{BrokerConfig, BrokerNode};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_controller::{ControllerConfig, ControllerNode};
use ottla_log::CLEAN_SHUTDOWN_FILE;
use ottla_shell::files::KAFKA_HOME;
use ottla_view::{LAPTOP, NodeAction, NodeState};
use ottla_wire::KafkaVersion;
use ottla_world::{Fault, HostId, Pid, Process, ProcessInfo, ProcessState, Rng, Signal, Sink, SpawnSpec, Stdio, World};
use ottla_zookeeper as zookeeper;
use std::{collections::BTreeMap, sync::Arc};

/// The role of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeKind {
    /// A broker, which stores partitions.
    Broker,
    /// A KRaft controller, which is a voter in the metadata quorum.
    Controller,
    /// A ZooKeeper server, which stores the metadata of older Kafka versions.
    ZooKeeper,
}

#[derive(Clone, Debug)]
pub(crate) struct Node {
    pub(crate) kind: NodeKind,
    pub(crate) spec: Arc<NodeSpec>,
    pub(crate) host: HostId,
    pub(crate) port: u16,
    pub(crate) pid: Option<Pid>,
    stopping: bool,
    /// The configuration of a server that the user started, by hand or with Compose. Such a server may be both broker and controller.
    plan: Option<Box<ServerPlan>>,
    /// The configuration file of a server that the user started by hand.
    pub(crate) file: Option<Box<StartFile>>,
    /// For a built-in node, the configuration that it read from a file at its last start. `None` if it started with the
    /// defaults.
    loaded: Option<Box<ServerPlan>>,
    /// The error that it logged, if its configuration prevented its last start.
    pub(crate) start_error: Option<String>,
    /// How its last process ended.
    pub(crate) exit: Option<Exit>,
}

impl Node {
    fn new(kind: NodeKind, spec: NodeSpec, host: HostId) -> Node {
        let (pid, plan, loaded, start_error, spec) = (None, None, None, None, Arc::new(spec));
        let port = spec.ports.first().map_or(0, |(_, port)| *port);
        Node { kind, spec, host, port, pid, stopping: false, plan, file: None, loaded, start_error, exit: None }
    }

    /// The ports of `localhost` that are forwarded to one of its ports.
    pub(crate) fn published(&self, port: u16) -> impl Iterator<Item = u16> {
        let is_container = self.spec.container.is_some();
        let published = self.spec.ports.iter().filter(move |(_, inside)| is_container && *inside == port);
        published.map(|(outside, _)| *outside).chain((!is_container).then_some(port))
    }

    /// The port at which the terminals reach it in a role: the first published one of its listeners, or else its own port.
    pub(crate) fn address_port(&self, kind: NodeKind) -> Option<u16> {
        let port = self.port_as(kind)?;
        let plan = self.plan.as_ref().filter(|_| kind == NodeKind::Broker && self.spec.container.is_some());
        let listener = plan.and_then(|plan| plan.published_listener(&self.spec.ports));
        listener.or(self.published(port).next()).or(Some(port))
    }

    /// Whether it is part of the lab's configuration, as opposed to a server that the user added.
    pub(crate) fn is_built_in(&self) -> bool {
        self.plan.is_none()
    }

    /// The node's port for a role, or `None` if it does not have that role.
    pub(crate) fn port_as(&self, kind: NodeKind) -> Option<u16> {
        match (&self.plan, kind) {
            (None, _) => (self.kind == kind).then_some(self.port),
            (Some(plan), NodeKind::Broker) => plan.broker,
            (Some(plan), NodeKind::Controller) => plan.controller,
            (Some(plan), NodeKind::ZooKeeper) => plan.zookeeper.first().copied(),
        }
    }
}

/// The output file of a server that runs as a daemon.
const DAEMON_LOG: &str = "logs/kafkaServer.out";
const ZOOKEEPER_LOG: &str = "logs/zookeeper.out";
/// ZooKeeper's main class.
pub(crate) const ZOOKEEPER_MAIN: &str = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

/// The startup delay of a node, in microseconds. It models the JVM's startup time.
pub(crate) const STARTUP_DELAY_US: u64 = 1_000_000;
/// The startup delay of a ZooKeeper-mode broker after an unclean shutdown, in microseconds. Until its old session
/// expires (`zookeeper.session.timeout.ms`), the broker would fail to register and exit.
pub(crate) const SESSION_EXPIRY_DELAY_US: u64 = 21_000_000;

/// The hosts and nodes of a lab.
#[derive(Clone, Debug)]
pub struct Cluster {
    config: LabConfig,
    cluster_id: String,
    laptop: HostId,
    pub(crate) nodes: OrderedMap<i32, Node>,
    /// The nodes that were healed while they were stopping. Each restarts when it has exited.
    pub(crate) restarting: Vec<i32>,
}

impl Cluster {
    /// Adds all hosts to a world; nothing runs yet.
    pub(crate) fn build(world: &mut World, config: &LabConfig) -> Cluster {
        let laptop = world.add_host(LAPTOP_NAME);
        let mut nodes = OrderedMap::new();
        for (id, kind, spec) in config.node_specs() {
            let host = spec.provision(world);
            nodes.insert(id, Node::new(kind, spec, host));
        }
        if config.docker {
            world.add_container(APP_CONTAINER, None);
        }
        let id = Rng::stream(config.seed, "cluster-id", 0).uuid_bytes();
        let cluster_id = ottla_wire::java::uuid_text(ottla_wire::Uuid::from_bytes(id));
        Cluster { config: config.clone(), cluster_id, laptop, nodes, restarting: Vec::new() }
    }

    /// Sets up the machine of the broker that `config` has in addition.
    pub(super) fn add_broker(&mut self, world: &mut World, config: LabConfig, id: i32) -> Option<HostId> {
        let (_, kind, spec) = config.node_specs().into_iter().find(|(node, ..)| *node == id)?;
        let host = spec.provision(world);
        self.config = config;
        self.nodes.insert(id, Node::new(kind, spec, host));
        hosts::install(world, self);
        Some(host)
    }

    /// The hosts that share the disk budget: the laptop and the brokers.
    pub(crate) fn budgeted_hosts(&self) -> Vec<HostId> {
        let brokers = self.nodes.values().filter(|node| node.kind == NodeKind::Broker).map(|node| node.host);
        let hosts: OrderedSet<HostId> = [self.laptop].into_iter().chain(brokers).collect();
        hosts.into_iter().collect()
    }

    /// The configuration that the cluster was built from.
    pub(crate) fn config(&self) -> &LabConfig {
        &self.config
    }

    /// The Kafka version.
    pub fn version(&self) -> KafkaVersion {
        self.config.version
    }

    /// Changes the version of a lab that has no nodes.
    pub(crate) fn set_version(&mut self, world: &mut World, version: KafkaVersion) {
        if std::mem::replace(&mut self.config.version, version) != version {
            installation::install_distribution(world.disk_mut(self.laptop), version);
        }
    }

    /// The laptop: the simulated host that runs the terminals, their programs, and any servers started by hand.
    pub fn laptop(&self) -> HostId {
        self.laptop
    }

    /// The ids of the nodes of a kind, in order.
    pub fn ids(&self, kind: NodeKind) -> impl Iterator<Item = i32> {
        self.nodes.iter().filter(move |(_, n)| n.port_as(kind).is_some()).map(|(id, _)| *id)
    }

    /// The node's host. Id 0 means the laptop, unless a node in a container has that id.
    pub fn host(&self, id: i32) -> Option<HostId> {
        if id == self.laptop_id() { Some(self.laptop) } else { self.nodes.get(&id).map(|n| n.host) }
    }

    /// The id that stands for the laptop in link faults.
    pub(crate) fn laptop_id(&self) -> i32 {
        if self.nodes.get(&0).is_some_and(|node| node.host != self.laptop) { LAPTOP } else { 0 }
    }

    /// The id of the node on a host, or the id for which [`Cluster::host`] returns the laptop.
    pub fn node_on(&self, host: HostId) -> i32 {
        self.node_owning(host).unwrap_or_else(|| self.laptop_id())
    }

    /// The node that runs on a host. `None` for the laptop, which several nodes may share.
    pub(crate) fn node_owning(&self, host: HostId) -> Option<i32> {
        self.nodes.iter().find(|(_, node)| node.host == host && host != self.laptop).map(|(id, _)| *id)
    }

    /// The node that a host's port belongs to, whether or not it is running.
    pub(crate) fn node_at(&self, (host, port): (HostId, u16)) -> Option<i32> {
        let on_laptop = || self.nodes.iter().find(|(_, node)| (node.host, node.port) == (host, port));
        self.node_owning(host).or_else(|| on_laptop().map(|(id, _)| *id))
    }

    /// The node that a process belongs to or runs on, or [`LAPTOP`] for a program on the laptop.
    pub fn node_of(&self, info: &ProcessInfo) -> i32 {
        let is_node = self.nodes.iter().find(|(_, n)| n.pid == Some(info.pid));
        match is_node {
            Some((id, _)) => *id,
            None if info.host == self.laptop => LAPTOP,
            None => self.node_owning(info.host).unwrap_or(LAPTOP),
        }
    }

    /// The node id of a process, if it is a broker or controller.
    pub(crate) fn kafka_server(&self, pid: Pid) -> Option<i32> {
        let is_match = |node: &Node| node.pid == Some(pid) && node.kind != NodeKind::ZooKeeper;
        self.nodes.iter().find(|(_, node)| is_match(node)).map(|(id, _)| *id)
    }

    /// The directory of a node's logs on its host's disk.
    pub fn log_dir(&self, id: i32) -> String {
        let plan = self.nodes.get(&id).and_then(|node| node.plan.as_ref());
        plan.map_or_else(|| format!("node-{id}"), |plan| plan.log_dir.clone())
    }

    /// The properties in a node's `server.properties`.
    pub(crate) fn settings(&self, id: i32) -> BTreeMap<String, String> {
        let Some(node) = self.nodes.get(&id) else { return self.config.broker_settings(id) };
        node.loaded.as_ref().map_or_else(|| node.spec.properties.clone(), |plan| plan.settings())
    }

    /// The cluster id. If the user starts the servers, this is the id that their log directories were formatted with.
    pub(crate) fn cluster_id(&self) -> &str {
        let mut plans = self.nodes.values().filter_map(|node| node.plan.as_ref());
        plans.next().filter(|_| self.config.is_bare()).map_or(&self.cluster_id, |plan| &plan.cluster_id)
    }

    /// The node's process, while it has one.
    pub fn pid(&self, world: &World, id: i32) -> Option<Pid> {
        self.nodes.get(&id)?.pid.filter(|pid| world.is_alive(*pid))
    }

    /// The state of a live broker.
    pub fn broker<'w>(&self, world: &'w World, id: i32) -> Option<&'w BrokerNode> {
        let pid = self.pid(world, id)?;
        world.process(pid).or_else(|| world.process::<ServerNode>(pid)?.broker())
    }

    /// The state of a live controller.
    pub fn controller<'w>(&self, world: &'w World, id: i32) -> Option<&'w ControllerNode> {
        let pid = self.pid(world, id)?;
        world.process(pid).or_else(|| world.process::<ServerNode>(pid)?.controller())
    }

    /// The state of a live ZooKeeper server.
    pub fn zookeeper<'w>(&self, world: &'w World, id: i32) -> Option<&'w zookeeper::ServerNode> {
        let pid = self.pid(world, id)?;
        world.process(pid).or_else(|| Some(world.process::<ZooKeeperServer>(pid)?.server()))
    }

    /// Whether a node is running, stopping, paused, down or without power.
    pub fn state(&self, world: &World, id: i32) -> NodeState {
        let Some(node) = self.nodes.get(&id) else { return NodeState::Down };
        let info = node.pid.and_then(|pid| world.processes().find(|info| info.pid == pid));
        match info {
            _ if !world.host_is_up(node.host) => NodeState::NoPower,
            None => NodeState::Down,
            Some(info) if info.state == ProcessState::Stopped => NodeState::Paused,
            Some(_) if node.stopping => NodeState::Stopping,
            Some(_) => NodeState::Running,
        }
    }

    /// Starts all nodes, ZooKeeper servers and controllers first.
    pub(crate) fn start_all(&mut self, world: &mut World) {
        installation::install(world, self);
        hosts::install(world, self);
        let mut ids: Vec<i32> = self.ids(NodeKind::ZooKeeper).chain(self.ids(NodeKind::Controller)).collect();
        ids.extend(self.ids(NodeKind::Broker));
        for id in ids {
            let (node, has_zookeeper) = (&self.nodes[&id], self.config.version.has_zookeeper());
            let has = |file: &str| world.disk(node.host).exists(&format!("node-{id}/{file}"));
            let had_unclean_shutdown = has("meta.properties") && !has(CLEAN_SHUTDOWN_FILE);
            let awaits_session_expiry = has_zookeeper && node.kind == NodeKind::Broker && had_unclean_shutdown;
            self.start(world, id, self.delay_us(id) + if awaits_session_expiry { SESSION_EXPIRY_DELAY_US } else { 0 });
        }
    }

    /// The startup delay of a node. With ZooKeeper, the first broker to start becomes the controller, so the other
    /// brokers start later, as they would if started by hand.
    fn delay_us(&self, id: i32) -> u64 {
        let is_later = self.config.version.has_zookeeper() && self.config.broker_ids().skip(1).any(|later| later == id);
        if is_later { STARTUP_DELAY_US } else { 0 }
    }

    /// Applies an action to a node. An action that does not apply, such as pausing a node that is down, has no effect.
    pub(crate) fn act(&mut self, world: &mut World, id: i32, action: NodeAction) {
        let Some(host) = self.nodes.get(&id).map(|n| n.host) else { return };
        if action == NodeAction::PowerCut && host == self.laptop {
            // This would also kill the terminals.
            return;
        }
        if matches!(action, NodeAction::Kill | NodeAction::Stop | NodeAction::PowerCut) {
            self.restarting.retain(|node| *node != id);
        }
        let signal = |signal| match self.pid(world, id) {
            Some(pid) => vec![Fault::Signal { pid, signal }],
            None => Vec::new(),
        };
        let faults = match action {
            NodeAction::Kill => signal(Signal::Kill),
            NodeAction::Stop => signal(Signal::Terminate),
            NodeAction::Pause => signal(Signal::Stop),
            NodeAction::Resume => signal(Signal::Continue),
            NodeAction::PowerCut => vec![Fault::PowerCut { host }],
            NodeAction::Start if !world.host_is_up(host) => vec![Fault::PowerOn { host }],
            NodeAction::Start => Vec::new(),
            NodeAction::SlowDisk(ms) => vec![Fault::SlowDisk { host, extra_us: ms.saturating_mul(1000) }],
            NodeAction::FullDisk => vec![Fault::FullDisk { host }],
            NodeAction::FailDisk => vec![Fault::FailDisk { host }],
            NodeAction::HealDisk => vec![Fault::HealDisk { host }],
            NodeAction::SkewClock(skew_ms) => vec![Fault::SkewClock { host, skew_ms }],
        };
        faults.iter().for_each(|fault| world.cause(fault));
        if let Some(node) = self.nodes.get_mut(&id) {
            node.stopping = action == NodeAction::Stop || (node.stopping && action != NodeAction::Start);
        }
        if action == NodeAction::Start && self.pid(world, id).is_none() {
            self.start(world, id, STARTUP_DELAY_US);
        }
    }

    fn start(&mut self, world: &mut World, id: i32, delay_us: u64) {
        let from_file = self.read_edited_file(world, id);
        let has_log = from_file.is_some() || !self.nodes[&id].is_built_in();
        let process = match from_file {
            Some(process) => Ok(process),
            None => self.reread_start_file(world, id).and_then(|()| self.process(world, id).map_err(|log| (1, log))),
        };
        let process = process.unwrap_or_else(|error| server::failed_start(self, id, error));
        let command = self.command(id);
        let Some(node) = self.nodes.get_mut(&id) else { return };
        let log = Sink::File(if node.kind == NodeKind::ZooKeeper { ZOOKEEPER_LOG } else { DAEMON_LOG }.to_owned());
        let stdio = if has_log { Stdio { stdout: log.clone(), stderr: log, ..Stdio::null() } } else { Stdio::null() };
        // The error is reported at once, so the node must not look as if it were starting.
        let delay_us = if node.start_error.is_some() { 0 } else { delay_us };
        world.grant_reserve_space(node.host);
        let pid = world.spawn(SpawnSpec { process, host: node.host, stdio, command, reads_stdin: false, delay_us });
        world.run_remotely(pid, node.host, self.laptop);
        if node.is_built_in() {
            hosts::supervise_node(world, pid);
        }
        (node.pid, node.stopping) = (Some(pid), false);
    }

    /// A node's command line, as `ps` shows it.
    pub(crate) fn command(&self, id: i32) -> String {
        let node = &self.nodes[&id];
        let main = if node.kind == NodeKind::ZooKeeper { ZOOKEEPER_MAIN } else { "kafka.Kafka" };
        match &node.plan {
            Some(plan) => format!("{main} {}", plan.file),
            None => format!("{main} /{KAFKA_HOME}/{}", installation::config_path(self, id)),
        }
    }

    /// The process for a built-in node whose file the user has edited; `None` if it starts with the defaults.
    fn read_edited_file(&mut self, world: &mut World, id: i32) -> Option<Box<dyn Process>> {
        self.nodes.get_mut(&id)?.start_error = None;
        let node = self.nodes.get_mut(&id).filter(|node| node.is_built_in())?;
        if node.loaded.take().is_some() {
            node.port = node.spec.ports.first().map_or(node.port, |(_, port)| *port);
            world.assign_port(node.port, node.host);
        }
        let (disk, path) = (world.disk_mut(self.laptop), installation::config_path(self, id));
        if !disk.exists(&path) {
            installation::install_config(disk, self, id);
        }
        if disk.is_preinstalled(&path) { None } else { server::from_edited_file(self, world, id, &path) }
    }

    /// Applies the edits to the file of a server that was started by hand.
    fn reread_start_file(&mut self, world: &mut World, id: i32) -> Result<(), StartError> {
        let node = self.nodes.get_mut(&id);
        let Some((mut file, last)) = node.and_then(|node| Some((node.file.take()?, node.plan.clone()?))) else {
            return Ok(());
        };
        let edited = file.reread(self, world, &last);
        if let Ok(Some(plan)) = &edited {
            self.adopt(world, NodeSpec::started_by_hand(plan), plan, None);
        }
        self.nodes.entry(id).and_modify(|node| node.file = Some(file));
        edited.map(drop)
    }

    /// Records that a built-in node starts with this plan.
    pub(crate) fn load(&mut self, world: &mut World, plan: &ServerPlan) {
        let Some(node) = self.nodes.get_mut(&plan.id) else { return };
        // A container publishes the same port, whatever its broker listens on.
        if !world.is_container(node.host) {
            plan.ports().for_each(|port| world.assign_port(port, node.host));
            node.port = plan.main_port().map_or(node.port, |(_, port)| port);
        }
        (node.loaded, node.start_error, node.stopping) = (Some(Box::new(plan.clone())), None, false);
    }

    /// Registers a server that the user started as process `pid`, and returns whether it became a node. If another host or a
    /// live server already has its id, it runs but is not shown in the diagram.
    pub(crate) fn adopt(&mut self, world: &mut World, spec: NodeSpec, plan: &ServerPlan, pid: Option<Pid>) -> bool {
        let host = spec.provision(world);
        let known = self.nodes.get(&plan.id);
        if known.is_some_and(|node| node.host != host) || self.pid(world, plan.id).is_some() {
            return false;
        }
        let (kind, port) = plan.main_port().unwrap_or((NodeKind::Controller, 0));
        let plan = Box::new(plan.clone());
        self.nodes.insert(plan.id, Node { pid, port, plan: Some(plan), ..Node::new(kind, spec, host) });
        true
    }

    /// Like [`Cluster::adopt`], for a server whose start script ran in the directory `cwd`.
    pub(crate) fn adopt_started_by_hand(
        &mut self,
        world: &mut World,
        plan: &ServerPlan,
        cwd: &str,
        pid: Option<Pid>,
    ) -> bool {
        let is_node = self.adopt(world, NodeSpec::started_by_hand(plan), plan, pid);
        if is_node {
            self.remember_start_file(world, plan, cwd);
        }
        is_node
    }

    fn remember_start_file(&mut self, world: &World, plan: &ServerPlan, cwd: &str) {
        let file = Box::new(StartFile::new(world.disk(self.laptop), cwd, plan));
        self.nodes.entry(plan.id).and_modify(|node| node.file = Some(file));
    }

    /// Restarts the servers that the user had running when the lab was saved.
    pub(crate) fn resume(&mut self, world: &mut World) {
        for plan in ServerPlan::previously_running((self.config.version, &self.cluster_id), world.disk(self.laptop)) {
            let is_node = self.adopt(world, NodeSpec::started_by_hand(&plan), &plan, None);
            let awaits_session_expiry = plan.version.has_zookeeper() && plan.broker.is_some();
            self.start(world, plan.id, if awaits_session_expiry { SESSION_EXPIRY_DELAY_US } else { STARTUP_DELAY_US });
            // Only later starts read the file, so that an unfinished edit cannot prevent the recovery.
            if is_node {
                self.remember_start_file(world, &plan, "");
            }
        }
    }

    /// The node whose server uses a directory of a host now.
    pub(crate) fn node_using_dir(&self, world: &World, host: HostId, log_dir: &str) -> Option<i32> {
        let ids = self.nodes.iter().filter(|(_, node)| node.host == host).map(|(id, _)| *id);
        ids.filter(|id| self.log_dir(*id) == log_dir).find(|id| self.pid(world, *id).is_some())
    }

    /// The process of a node, or the error to log if its TLS or SASL configuration cannot be loaded.
    fn process(&self, world: &World, id: i32) -> Result<Box<dyn Process>, String> {
        if let Some(plan) = &self.nodes[&id].plan {
            let mut plan = (**plan).clone();
            plan.load_security(world.disk(self.laptop), world.wall_ms(self.laptop))?;
            return Ok(plan.into_process());
        }
        let voters = self.config.voters().collect();
        let (cluster_id, log_dir) = (self.cluster_id.clone(), format!("node-{id}"));
        let settings = self.nodes[&id].spec.properties.clone();
        let has_security = self.config.has_secured_listener()
            || server::has_security(&settings)
            || self.config.settings.keys().any(|key| key.starts_with(server::SCRAM_USER_PREFIX));
        let security = |properties: &dyn Fn() -> BTreeMap<String, String>| {
            has_security.then(|| server::security::built_in(self, world, &properties())).transpose()
        };
        Ok(match self.nodes[&id].kind {
            NodeKind::Broker => {
                let port = self.nodes[&id].port;
                let version = self.config.version;
                let config = BrokerConfig { version, node_id: id, port, cluster_id, voters, log_dir, settings };
                let security = security(&|| config.given())?;
                Box::new(BrokerNode::new(config).with_security(security))
            }
            NodeKind::Controller => {
                let config = ControllerConfig { node_id: id, cluster_id, voters, log_dir, settings };
                let security = security(&|| config.given())?;
                Box::new(ControllerNode::new(config).with_security(security))
            }
            NodeKind::ZooKeeper => Box::new(zookeeper::ServerNode::new(self.zookeeper_config(id))),
        })
    }

    fn zookeeper_config(&self, id: i32) -> zookeeper::ServerConfig {
        let servers: Vec<_> = self.config.zookeepers().collect();
        let port = self.nodes[&id].port;
        // ZooKeeper's own server ids are 1, 2, 3 and so on.
        let own_id = |id: i32| id.unsigned_abs() - 20;
        let member = |(id, [_, quorum_port, election_port]): &(i32, [u16; 3])| zookeeper::Member {
            id: own_id(*id),
            host: format!("zookeeper-{id}"),
            quorum_port: *quorum_port,
            election_port: *election_port,
        };
        zookeeper::ServerConfig {
            release: match self.config.version {
                KafkaVersion::V2_8 => zookeeper::Release::V3_5,
                KafkaVersion::V3_9 | KafkaVersion::V4_3 => zookeeper::Release::V3_8,
            },
            members: if servers.len() > 1 { servers.iter().map(member).collect() } else { Vec::new() },
            // Allow all four-letter commands, so that learners can try them.
            commands: vec!["*".to_owned()],
            ..zookeeper::ServerConfig::new(own_id(id), port, format!("node-{id}"))
        }
    }
}
