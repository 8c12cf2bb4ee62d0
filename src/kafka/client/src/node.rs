//! A broker's ID and address. Bootstrap servers have negative IDs.

use std::net::IpAddr;

/// A broker endpoint, displayed as `localhost:9092 (id: 1 rack: null isFenced: false)`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Node {
    /// The node ID, which is negative for bootstrap servers.
    pub id: i32,
    /// The host name or IP address.
    pub host: String,
    /// The listener's port.
    pub port: u16,
    /// The broker's rack (`broker.rack`), if set.
    pub rack: Option<String>,
    /// Whether the controller has fenced the broker.
    pub is_fenced: bool,
}

impl Node {
    /// Creates an unfenced node without a rack.
    pub fn new(id: i32, host: impl Into<String>, port: u16) -> Node {
        Node { id, host: host.into(), port, rack: None, is_fenced: false }
    }

    /// The address as the JVM prints it: `localhost/127.0.0.1:9092`.
    pub fn socket_address(&self) -> String {
        match self.host.parse::<IpAddr>() {
            Ok(ip) => format!("/{ip}:{}", self.port),
            Err(_) => format!("{}/127.0.0.1:{}", self.host, self.port),
        }
    }
}

impl std::fmt::Display for Node {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let rack = self.rack.as_deref().unwrap_or("null");
        let Node { id, host, port, is_fenced, .. } = self;
        write!(f, "{host}:{port} (id: {id} rack: {rack} isFenced: {is_fenced})")
    }
}
