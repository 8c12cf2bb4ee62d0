//! The static file server of `ottla page` and `cargo xtask serve`, which differ only in where their [`Files`] come from.
//!
//! `xtask` includes this file and `http.rs` by path, so they use only the standard library.

use super::http::{Request, Response};
use std::{
    borrow::Cow,
    io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, TcpListener, TcpStream},
    thread,
    time::Duration,
};

/// How long a listener has to answer a probe, and how long accepting pauses after an error.
const SHORT_WAIT: Duration = Duration::from_millis(100);

/// A file's `Content-Encoding`, if it is compressed, and its bytes.
pub type Content = (Option<&'static str>, Cow<'static, [u8]>);

/// The files of a site.
pub trait Files: Sync {
    /// Returns a file, in an encoding that the request accepts.
    fn content(&self, name: &str, request: &Request) -> Option<Content>;

    /// Lets an implementation handle a request itself, for example to send an event stream. Returns `None`, the default, to
    /// leave the request to [`Files::respond`].
    fn intercept(&self, _request: &Request, _stream: &TcpStream) -> Option<io::Result<()>> {
        None
    }

    /// Returns the response to a request for a file.
    fn respond(&self, request: &Request) -> Response {
        if !request.is_for_file() {
            return Response::error("405 Method Not Allowed");
        }
        match request.file().and_then(|name| Some((self.content(&name, request)?, name))) {
            Some(((encoding, body), name)) => Response::file(request, &name, encoding, body),
            None => Response::error("404 Not Found"),
        }
    }
}

/// Serves `files` until the process ends, with one thread per connection.
pub fn serve(listener: &TcpListener, files: &impl Files) {
    accept(listener, &|stream| {
        let request = Request::read(stream)?;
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

/// Fails with `AddrInUse` if a program answers at this port of `localhost`, over IPv4 or IPv6.
///
/// Binding does not tell: macOS and Windows let a loopback address be bound while another program listens on all addresses.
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
