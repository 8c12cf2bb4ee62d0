//! Kafka's installation on the laptop: `/opt/kafka`, the ready-made certificates and each node's configuration file.
//!
//! All of it is preinstalled (see [`Disk::preinstall`]), so a lab stores only the files that the user has changed.

use crate::{
    machines::{Cluster, NodeKind},
    messages::msg,
};
use ottla_security::ready_made;
use ottla_shell::{
    CommandKind,
    files::{KAFKA_HOME, preinstall_directory, preinstall_script},
    program::catalogue,
    registry,
};
use ottla_wire::KafkaVersion;
use ottla_world::{Disk, World};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Installs Kafka. Files that the user has written are left alone.
pub(crate) fn install(world: &mut World, cluster: &Cluster) {
    let disk = world.disk_mut(cluster.laptop());
    install_distribution(disk, cluster.version());
    for id in cluster.nodes.keys() {
        install_config(disk, cluster, *id);
    }
    if cluster.config().zookeepers().count() > 1 {
        for (number, id) in (1..).zip(cluster.ids(NodeKind::ZooKeeper)) {
            let myid = format!("{}/myid", cluster.log_dir(id));
            world.disk_mut(cluster.nodes[&id].host).preinstall(&myid, format!("{number}\n").as_bytes());
        }
    }
}

/// Installs Kafka's scripts in the `bin` of a directory, with this file extension.
pub(crate) fn install_scripts(disk: &mut Disk, version: KafkaVersion, home: &str, extension: &str) {
    let tools = catalogue(version).commands().filter(|info| info.kind == CommandKind::Kafka);
    // kcat is not part of Kafka.
    for name in tools.map(|info| info.name).filter(|name| name.contains('-')) {
        let script = format!("#!/bin/bash\n# {}\nexec {name} \"$@\"\n", msg!(installation_script));
        preinstall_script(disk, &format!("{home}/bin/{name}{extension}"), &script);
    }
}

pub(crate) fn install_distribution(disk: &mut Disk, version: KafkaVersion) {
    install_scripts(disk, version, KAFKA_HOME, ".sh");
    let libraries = format!("{KAFKA_HOME}/libs/");
    // A Compose file can change the version.
    for path in disk.list(&libraries).filter(|path| disk.is_preinstalled(path)).map(str::to_owned).collect::<Vec<_>>() {
        disk.remove(&path);
    }
    for library in ["kafka_2.13", "kafka-clients", "kafka-tools", "connect-file"] {
        let path = format!("{libraries}{library}-{}.jar", release(version));
        disk.preinstall(&path, format!("{}\n", msg!(installation_jar)).as_bytes());
    }
    preinstall_directory(disk, &format!("{KAFKA_HOME}/config"));
    preinstall_directory(disk, &format!("{KAFKA_HOME}/logs"));
    preinstall_directory(disk, "config");
    for path in registry::CONFIG_PATHS {
        disk.preinstall(path, registry::STOCK_CONFIG.as_bytes());
    }
    for (name, text) in ready_made::FILES {
        disk.preinstall(&format!("{}/{name}", &ready_made::DIRECTORY[1..]), text.as_bytes());
    }
    for (name, text) in ottla_shell::connect::CONFIG_FILES {
        disk.preinstall(&format!("config/{name}"), text.as_bytes());
    }
}

/// The full version number.
pub(crate) fn release(version: KafkaVersion) -> &'static str {
    match version {
        KafkaVersion::V2_8 => "2.8.2",
        KafkaVersion::V3_9 => "3.9.1",
        KafkaVersion::V4_3 => "4.3.1",
    }
}

/// The path of a node's configuration file, relative to both the home directory and `/opt/kafka`.
pub(crate) fn config_path(cluster: &Cluster, id: i32) -> String {
    let config = cluster.config();
    let (name, first) = match cluster.nodes.get(&id).map(|node| node.kind) {
        Some(NodeKind::Controller) => ("controller", None),
        Some(NodeKind::ZooKeeper) => ("zookeeper", config.zookeepers().next().map(|(id, _)| id)),
        _ => ("server", config.broker_ids().next()),
    };
    if first == Some(id) { format!("config/{name}.properties") } else { format!("config/{name}-{id}.properties") }
}

/// Installs the file that describes how the lab starts a node, unless it exists.
pub(crate) fn install_config(disk: &mut Disk, cluster: &Cluster, id: i32) {
    let (node, path) = (&cluster.nodes[&id], config_path(cluster, id));
    let mut settings = if node.kind == NodeKind::ZooKeeper { BTreeMap::new() } else { cluster.settings(id) };
    let unit = if node.kind == NodeKind::ZooKeeper { "zookeeper" } else { "kafka" };
    let mut text = msg!(installation_config_header, id, unit) + "\n\n";
    for (key, value) in identity(cluster, id) {
        let value = settings.remove(&key).unwrap_or(value);
        _ = writeln!(text, "{key}={}", property_value(&value));
    }
    text.push('\n');
    for (key, value) in &settings {
        _ = writeln!(text, "{}={}", property_value(key), property_value(value));
    }
    disk.preinstall(&path, text.as_bytes());
}

/// The settings that say which node a server is, and where it listens and stores its data.
fn identity(cluster: &Cluster, id: i32) -> Vec<(String, String)> {
    let (config, node) = (cluster.config(), &cluster.nodes[&id]);
    let (port, directory) = (node.port, format!("/{}", cluster.log_dir(id)));
    let mut lines = Vec::new();
    let mut set = |key: &str, value: &str| lines.push((key.to_owned(), value.to_owned()));
    if node.kind == NodeKind::ZooKeeper {
        set("dataDir", &directory);
        set("clientPort", &port.to_string());
        set("4lw.commands.whitelist", "*");
        for (number, (id, [_, quorum, election])) in (1..).zip(config.zookeepers()).filter(|_| config.controllers > 1) {
            set(&format!("server.{number}"), &format!("zookeeper-{id}:{quorum}:{election}"));
        }
        return lines;
    }
    let is_broker = node.kind == NodeKind::Broker;
    if config.version.has_zookeeper() {
        set("broker.id", &id.to_string());
    } else {
        let voters: Vec<String> = config.voters().map(|(id, port)| format!("{id}@localhost:{port}")).collect();
        set("process.roles", if is_broker { "broker" } else { "controller" });
        set("node.id", &id.to_string());
        set("controller.quorum.voters", &voters.join(","));
        set("controller.listener.names", "CONTROLLER");
    }
    if is_broker {
        set("listeners", &format!("PLAINTEXT://:{port}"));
        set("advertised.listeners", &format!("PLAINTEXT://localhost:{port}"));
    } else {
        set("listeners", &format!("CONTROLLER://:{port}"));
    }
    set("log.dirs", &directory);
    lines
}

/// Escapes a value for `java.util.Properties`.
pub(crate) fn property_value(value: &str) -> String {
    let mut out = String::new();
    for unit in value.encode_utf16() {
        match u8::try_from(unit).map(char::from) {
            Ok('\\') => out.push_str(r"\\"),
            Ok(' ') if out.is_empty() => out.push_str(r"\ "),
            Ok(c) if c == ' ' || c.is_ascii_graphic() => out.push(c),
            _ => _ = write!(out, "\\u{unit:04x}"),
        }
    }
    out
}
