//! TLS and SASL on the connections of a broker or controller.
//!
//! The handshakes run at the boundary of the process, in [`SecureConnections`]. The server behind it sees only connections
//! that have logged in, so neither its request handlers nor its clients of other servers contain a handshake.

mod config;
mod connections;
mod log;

pub use config::{ServerFiles, ServerSecurity};
pub use connections::{Destinations, SecureConnections, SecuredServer};
pub use log::{SecurityLogLine, SocketLog};
