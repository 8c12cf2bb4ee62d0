//! Prints the server's messages. Unlike `println!`, these functions ignore write errors, so the server keeps running if its
//! output is closed.

use super::{control::Reply, security::Security};
use crate::stdout::print;
use ottla_lab::{Lab, NodeKind};
use serde_json::json;
use std::{
    fmt::Display,
    io::{self, Write as _},
};

/// The format of standard output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Output {
    Text,
    /// Prints only the ready line and the replies, as JSON, so that a program reads one reply for each control line that it
    /// writes.
    Json,
}

impl Output {
    /// Prints a status message, such as a port opening. Does nothing in JSON mode.
    pub(super) fn status(self, line: impl Display) {
        if self == Output::Text {
            print(line);
        }
    }

    pub(super) fn ready(
        self,
        lab: &Lab,
        security: Option<&Security>,
        console_port: Option<u16>,
        registry_port: Option<u16>,
    ) {
        security.and_then(Security::warning).into_iter().for_each(log);
        if self == Output::Text {
            security.map(Security::instructions).into_iter().for_each(print);
            return print("ready");
        }
        let nodes = |kind| lab.node_ports(kind).map(|(id, port)| (id, format!("localhost:{port}")));
        let list = |kind| nodes(kind).map(|(_, address)| address).collect::<Vec<_>>().join(",");
        let brokers: Vec<_> =
            nodes(NodeKind::Broker).map(|(id, address)| json!({ "id": id, "address": address })).collect();
        let mut line = json!({ "ready": true, "bootstrap_servers": list(NodeKind::Broker), "brokers": brokers, "pid": std::process::id() });
        if let Some(listener) = &lab.config().external_listener {
            let ports = (listener.base_port..).take(brokers.len());
            let addresses: Vec<_> = ports.map(|port| format!("{}:{port}", listener.host)).collect();
            line["external_bootstrap_servers"] = addresses.join(",").into();
        }
        if let Some(security) = security {
            security.describe(&mut line);
        } else if nodes(NodeKind::ZooKeeper).next().is_some() {
            line["zookeeper"] = list(NodeKind::ZooKeeper).into();
        }
        if let Some(port) = console_port {
            line["console"] = format!("http://localhost:{port}/").into();
        }
        if let Some(port) = registry_port {
            line["schema_registry"] = format!("http://localhost:{port}").into();
        }
        print(line);
    }

    pub(super) fn reply(self, reply: Reply) {
        match (self, reply) {
            (Output::Text, Reply::Done(message) | Reply::Number(.., message)) => print(message),
            (Output::Text, Reply::Failed(error)) => log(error),
            (Output::Json, Reply::Done(message)) => print(json!({ "ok": true, "message": message })),
            (Output::Json, Reply::Number(field, number, message)) => {
                print(json!({ "ok": true, field: number, "message": message }))
            }
            (Output::Json, Reply::Failed(error)) => print(json!({ "ok": false, "error": error })),
        }
    }
}

/// Writes a line to standard error.
pub(super) fn log(line: impl Display) {
    writeln!(io::stderr(), "{line}").ok();
}
