//! A blocking HTTP server on real sockets, for `ottla page`, the console of `ottla serve` and `cargo xtask serve`.
//!
//! Each connection has its own thread and carries one request.

#![allow(clippy::disallowed_methods, reason = "this server runs outside the engine")]

mod files;
mod message;

pub use files::{Content, Files, has_hash};

use crate::Request;
use std::{
    io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, TcpListener, TcpStream},
    thread,
    time::Duration,
};

/// How long a listener has to answer a probe, and how long accepting pauses after an error.
const SHORT_WAIT: Duration = Duration::from_millis(100);

/// Serves `files` until the process ends, with one thread per connection.
pub fn serve(listener: &TcpListener, files: &impl Files) {
    accept(listener, &|stream| {
        let request = Request::read_head(io::BufReader::new(stream))?;
        files.intercept(&request, stream).unwrap_or_else(|| files.respond(&request).write(&request, stream))
    });
}

/// Accepts connections until the process ends, and handles each on its own thread.
pub fn accept(listener: &TcpListener, handle: &(impl Fn(&TcpStream) -> io::Result<()> + Sync)) {
    thread::scope(|scope| {
        for stream in listener.incoming() {
            match stream {
                // An error ends only its own connection, and the browser reports it.
                Ok(stream) => drop(scope.spawn(move || handle(&stream))),
                // The process may have run out of file descriptors.
                Err(_) => thread::sleep(SHORT_WAIT),
            }
        }
    });
}

/// Binds `port` on loopback. Without one, tries `default_port` and then any free port.
pub fn bind_loopback(port: Option<u16>, default_port: u16) -> io::Result<TcpListener> {
    let bind = |port| check_unused(port).and_then(|()| TcpListener::bind((Ipv4Addr::LOCALHOST, port)));
    port.map_or_else(|| bind(default_port).or_else(|_| bind(0)), bind)
}

/// Fails with `AddrInUse` if a program answers at this port of `localhost`, over IPv4 or IPv6.
///
/// Binding is not a reliable check: macOS and Windows can bind a loopback address while another program listens on all addresses.
pub fn check_unused(port: u16) -> io::Result<()> {
    let answers = |address: IpAddr| {
        let stream = TcpStream::connect_timeout(&(address, port).into(), SHORT_WAIT);
        // A connection to an unused ephemeral port can reach itself.
        stream.is_ok_and(|stream| stream.local_addr().is_ok_and(|local| local.port() != port))
    };
    match port != 0 && (answers(Ipv4Addr::LOCALHOST.into()) || answers(Ipv6Addr::LOCALHOST.into())) {
        true => Err(io::Error::new(io::ErrorKind::AddrInUse, "Address already in use")),
        false => Ok(()),
    }
}
