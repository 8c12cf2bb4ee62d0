//! TLS and SASL on the connections of a broker or controller.
//!
//! Every input of the process passes through [`SecureConnections`], which runs the handshakes. The server gets a connection's
//! frames only after the login, so neither its request handlers nor its clients of other servers need handshake code.

mod config;
mod connections;
mod log;

pub use config::{ServerFiles, ServerSecurity};
pub use connections::{Destinations, SecureConnections, SecuredServer};
pub use log::{SecurityLogLine, SocketLog};
