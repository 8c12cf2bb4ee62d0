//! How `kafka-server-start` gets its server: the lab looks at the plan, and the process that asked goes on as it. Serves the terminal;
//! invariant: what a machine refuses (a port, a directory in use) is refused before anything runs, in Kafka's words.

use super::{ServerNode, ServerPlan, ZooKeeperServer, said};
use crate::{Lab, NodeKind, cluster::ZOOKEEPER_MAIN};
use ottla_client::JavaError;
use ottla_wire::{KafkaVersion, config::server_absences_in};
use ottla_world::{HostId, Pid, World};
use std::collections::BTreeMap;

/// How long a server takes from its command to its first line, in microseconds.
const STARTUP_US: u64 = 400_000;
/// The files that Kafka brings for its servers, as facts: names and values are its own.
const FILES: &[(&str, &str)] = &[
    ("config/server.properties", include_str!("files/server.properties")),
    ("config/broker.properties", include_str!("files/broker.properties")),
    ("config/controller.properties", include_str!("files/controller.properties")),
];

/// The same of Kafka before 4.0.
const FILES_BESIDE: &[(&str, &str)] = &[
    ("config/server.properties", include_str!("files/beside/server.properties")),
    ("config/zookeeper.properties", include_str!("files/beside/zookeeper.properties")),
];

/// Puts Kafka's configuration files on a machine that has nothing yet.
pub(crate) fn unpack(world: &mut World, host: HostId, version: KafkaVersion) {
    for (path, text) in if version.has_zookeeper() { FILES_BESIDE } else { FILES } {
        // A new disk takes them.
        let _ = world.disk_mut(host).replace(path, text.as_bytes());
    }
}

fn pairs(properties: &[&str]) -> BTreeMap<String, String> {
    let pairs = properties.iter().filter_map(|pair| pair.split_once('='));
    pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

impl Lab {
    /// Lets a process go on as the server of a configuration file; the lines of the log if it can't be.
    pub(crate) fn start_server(&mut self, pid: Pid, file: &str, properties: &[&str]) -> Result<(), String> {
        let host = self.cluster.laptop();
        let properties = pairs(properties);
        let wall_ms = self.world.wall_ms(host);
        let fatal = |when: &str, error: &JavaError| {
            let text = format!("Exiting Kafka due to fatal exception{when}");
            let line = said::line(wall_ms, "ERROR", &text, "kafka.Kafka$");
            format!("{line}{}", ottla_shell::stack_trace(error))
        };
        let absent = server_absences_in(self.cluster.version(), &properties).next();
        let of = (self.cluster.version(), self.cluster.cluster_id());
        let plan = ServerPlan::read(of, file, properties, self.world.disk(host)).map_err(|error| fatal("", &error))?;
        if let Some(text) = absent {
            return Err(fatal("", &JavaError::new("org.apache.kafka.common.config.ConfigException", text)));
        }
        self.check_room(&plan).map_err(|error| fatal(" during startup.", &error))?;
        self.cluster.adopt(&mut self.world, &plan, Some(pid));
        let command = format!("kafka.Kafka {file}");
        self.world.go_on_as(pid, Box::new(ServerNode::new(plan)), command, STARTUP_US);
        Ok(())
    }

    /// Lets a process go on as the ZooKeeper server of a configuration file; its exit code and last lines if it can't be.
    pub(crate) fn start_zookeeper(&mut self, pid: Pid, file: &str, properties: &[&str]) -> Result<(), (u8, String)> {
        let host = self.cluster.laptop();
        let of = (self.cluster.version(), self.cluster.cluster_id());
        let fatal = |text: &str, logger: &str, trace: &str| {
            let text = format!("{text}, exiting abnormally");
            format!("{}{trace}\n", said::line(self.world.wall_ms(host), "ERROR", &text, logger))
        };
        let plan = ServerPlan::read_zookeeper(of, file, pairs(properties), self.world.disk(host)).map_err(|why| {
            let main = "org.apache.zookeeper.server.quorum.QuorumPeer";
            let trace = format!(
                "{main}Config$ConfigException: Error processing {file}\nCaused by: java.lang.IllegalArgumentException: {why}\nInvalid \
                 config, exiting abnormally"
            );
            (2, fatal("Invalid config", &format!("{main}Main"), &trace))
        })?;
        if self.check_room(&plan).is_err() {
            let trace = "java.net.BindException: Address already in use";
            return Err((1, fatal("Unexpected exception", "org.apache.zookeeper.server.ZooKeeperServerMain", trace)));
        }
        self.cluster.adopt(&mut self.world, &plan, Some(pid));
        let command = format!("{ZOOKEEPER_MAIN} {file}");
        self.world.go_on_as(pid, Box::new(ZooKeeperServer::new(plan)), command, STARTUP_US);
        Ok(())
    }

    /// Whether directory and ports are free.
    fn check_room(&self, plan: &ServerPlan) -> Result<(), JavaError> {
        let broken = |message: String| Err(JavaError::new("org.apache.kafka.common.KafkaException", message));
        if self.cluster.user_of(&self.world, &plan.log_dir).is_some() {
            return broken(format!(
                "Failed to acquire lock on file .lock in /{}. A Kafka instance in another process or thread is using this \
                 directory.",
                plan.log_dir
            ));
        }
        let elsewhere = |port: u16| {
            let others = self.cluster.nodes.values().filter(|node| node.host != self.cluster.laptop());
            let ports = others.flat_map(|node| [node.port_as(NodeKind::Broker), node.port_as(NodeKind::Controller)]);
            ports.flatten().any(|other| other == port)
        };
        match plan.ports().find(|port| self.world.is_listening(*port) || elsewhere(*port)) {
            None => Ok(()),
            Some(port) => broken(format!(
                "Socket server failed to bind to {}: Address already in use.\nCaused by: java.net.BindException: Address already \
                 in use",
                plan.address(port)
            )),
        }
    }
}
