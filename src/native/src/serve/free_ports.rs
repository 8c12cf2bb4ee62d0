//! Finds the ports for `--base-port 0`. The nodes' ports are at fixed offsets from the base port, so the OS cannot choose them.

use super::{clock, listener::on_localhost};
use ottla_lab::LabConfig;
use std::{io, net::SocketAddr, ops::Range};
use tokio::net::TcpSocket;

/// The candidate base ports, which are below the ephemeral port range.
const CANDIDATES: Range<u16> = 10_000..32_000;
const MAX_ATTEMPTS: usize = 200;

/// Keeps other programs off the cluster's ports while a node is down.
///
/// On Linux, a socket that is bound but not listening refuses connections as a closed port does. Other systems may leave them
/// unanswered, so nothing stays reserved there.
#[derive(Default)]
pub(super) struct Reservation(Vec<(u16, TcpSocket)>);

impl Reservation {
    /// Picks a random base port at which the cluster's ports are free, stores it in `config`, and reserves the ports.
    pub(super) fn choose(config: &mut LabConfig) -> io::Result<Reservation> {
        let mut result = Err(io::ErrorKind::AddrInUse.into());
        for _ in 0..MAX_ATTEMPTS {
            config.base_port = CANDIDATES.start + (clock::random_seed() % CANDIDATES.len() as u64) as u16;
            // The check finds an overlap with the external listener.
            result = config.check().map_err(io::Error::other).and_then(|()| Reservation::new(config));
            if result.is_ok() {
                break;
            }
        }
        result
    }

    fn new(config: &LabConfig) -> io::Result<Reservation> {
        let brokers = (config.base_port..).take(config.brokers as usize);
        let others = config.voters().map(|(_, port)| port).chain(config.zookeepers().map(|(_, [port, ..])| port));
        let mut sockets = Vec::new();
        for port in brokers.chain(others) {
            sockets.extend(on_localhost(port, reserve)?.map(|socket| (port, socket)));
        }
        Ok(Reservation(if cfg!(target_os = "linux") { sockets } else { Vec::new() }))
    }

    /// Prepares a socket to bind a port, which it shares with the reservation if there is one.
    pub(super) fn share_if_reserved(&self, socket: &TcpSocket, port: u16) -> io::Result<()> {
        if self.0.iter().any(|(reserved, _)| *reserved == port) { enable_reuseport(socket) } else { Ok(()) }
    }
}

fn reserve(socket: TcpSocket, address: SocketAddr) -> io::Result<TcpSocket> {
    // Binding first makes this fail for a port that another server has reserved.
    socket.bind(address)?;
    enable_reuseport(&socket)?;
    Ok(socket)
}

#[cfg(target_os = "linux")]
fn enable_reuseport(socket: &TcpSocket) -> io::Result<()> {
    socket.set_reuseport(true)
}

#[cfg(not(target_os = "linux"))]
fn enable_reuseport(_: &TcpSocket) -> io::Result<()> {
    Ok(())
}
