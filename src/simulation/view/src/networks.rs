//! The view of a Docker lab: its containers and listeners, and the addresses that clients used.

use serde::{Deserialize, Serialize};

/// The two networks of a Docker lab.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NetworkView {
    /// The containers that run a broker.
    pub brokers: Vec<ContainerCard>,
    /// The latest client on the host and in each container, oldest first.
    pub clients: Vec<ClientRoute>,
}

/// A container that runs a broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContainerCard {
    /// Its name, which is its host name on the Docker network.
    pub name: String,
    /// The broker's id.
    pub broker: i32,
    /// The port that is published on the host.
    pub published_port: u16,
    /// The broker's listeners; none while it is down.
    pub listeners: Vec<ListenerRow>,
}

/// A listener of a broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListenerRow {
    /// Its name, such as `PLAINTEXT`.
    pub name: String,
    /// Its address in `listeners`, such as `:9092`.
    pub bound: String,
    /// The address that the broker advertises for it, if any.
    pub advertised: Option<String>,
}

/// How a client tried to reach the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientRoute {
    /// Its process id.
    pub pid: u32,
    /// Its command line.
    pub command: String,
    /// The container that it runs in; `None` on the host.
    pub container: Option<String>,
    /// The bootstrap address that it reached, or else the last one that it tried.
    pub bootstrap: AddressRow,
    /// The brokers' addresses in the last metadata that it received.
    pub advertised: Vec<AddressRow>,
}

/// An address and the result of the last attempt to connect to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddressRow {
    /// `HOST:PORT`.
    pub address: String,
    /// The result.
    pub status: AddressStatus,
}

/// The result of connecting to an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AddressStatus {
    /// The client has not tried it.
    Untried,
    /// A server listens there.
    Listening,
    /// Nothing listens there.
    Refused,
    /// The host name does not resolve.
    UnknownHost,
}

impl AddressStatus {
    /// Whether an attempt was made and failed.
    pub fn is_failure(self) -> bool {
        matches!(self, AddressStatus::Refused | AddressStatus::UnknownHost)
    }
}
