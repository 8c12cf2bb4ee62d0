//! The web server of `ottla serve --console`. It listens on loopback only.

mod access;
mod handle;

pub use handle::{Job, LabHandle};

use crate::{
    messages::msg,
    page::{
        http::{Request, Response},
        server,
    },
};
use std::{
    io::{self, BufReader},
    net::{Ipv4Addr, TcpListener, TcpStream},
    thread,
    time::Duration,
};

/// The port of kafbat UI and Redpanda Console.
const DEFAULT_PORT: u16 = 8080;
/// How long a connection may stay silent.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// Headers of every response. No other page may frame the console, because its buttons change the cluster.
const SECURITY_HEADERS: [(&str, &str); 2] = [
    (
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; \
         form-action 'none'; frame-ancestors 'none'",
    ),
    ("X-Content-Type-Options", "nosniff"),
];

/// Starts the web server on a thread that ends with the program, and prints its address.
///
/// # Errors
/// The port cannot be used.
pub fn start(port: Option<u16>, lab: LabHandle) -> Result<(), String> {
    let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    let failed = |error| msg!(cli_serve_console_no_port, port = port.unwrap_or(DEFAULT_PORT), error);
    let listener = port.map_or_else(|| bind(DEFAULT_PORT).or_else(|_| bind(0)), bind).map_err(failed)?;
    println!("{}", msg!(cli_serve_console_address, port = listener.local_addr().map_err(failed)?.port()));
    let web = Web { lab };
    thread::spawn(move || server::accept(&listener, &|stream| web.handle(stream)));
    Ok(())
}

struct Web {
    lab: LabHandle,
}

impl Web {
    fn handle(&self, stream: &TcpStream) -> io::Result<()> {
        stream.set_read_timeout(Some(IDLE_TIMEOUT))?;
        let request = Request::read_buffered(&mut BufReader::new(stream))?;
        let mut response = match access::is_allowed(&request) {
            true => self.route(&request).unwrap_or_else(|| Response::error("503 Service Unavailable")),
            false => Response::error("403 Forbidden"),
        };
        response.headers.extend(SECURITY_HEADERS.map(|(name, value)| (name, value.into())));
        response.write(&request, io::BufWriter::new(stream))
    }

    /// Returns `None` if the cluster has stopped.
    fn route(&self, request: &Request) -> Option<Response> {
        match (request.method(), request.file().unwrap_or_default().as_str()) {
            ("GET", "ready") => self.lab.call(|lab| lab.is_ready()).map(|is_ready| match is_ready {
                true => text("text/plain", "ready\n".to_owned()),
                false => Response::error("503 Service Unavailable"),
            }),
            _ => Some(Response::error("404 Not Found")),
        }
    }
}

/// A response that must not be cached.
fn text(content_type: &'static str, body: String) -> Response {
    let headers = vec![("Content-Type", content_type.into()), ("Cache-Control", "no-store".into())];
    Response { status: "200 OK", headers, body: body.into_bytes().into() }
}
