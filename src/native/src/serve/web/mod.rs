//! The web server of `ottla serve --console`. It listens on loopback only.

mod handle;
mod live;
mod terminal;

pub use handle::{Job, LabHandle};
pub use live::LivePage;
pub use terminal::Terminal;

use super::{
    access, descriptors,
    security::{CHALLENGE, Login},
};
use crate::{
    manual,
    messages::msg,
    page::embedded::{Embedded, File},
};
use ottla_http::{
    Request, Response,
    socket::{self, Files as _},
};
use std::{
    io::{self, BufReader, Read},
    net::{Shutdown, TcpStream},
    thread,
    time::Duration,
};

/// The console's page, scripts and styles; see `build.rs`.
const FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/console.rs"));
const JSON: &str = "application/json";
const PROMETHEUS: &str = "text/plain; version=0.0.4; charset=utf-8";
/// The size limit of a request's body. A command can contain a record of a megabyte, in which every byte is escaped.
const MAX_BODY_BYTES: u64 = 8 << 20;
/// How much of a refused body is read, so that its client gets the response.
const MAX_DISCARDED_BYTES: u64 = 1 << 30;
/// The default port, which kafbat UI and Redpanda Console also use.
const DEFAULT_PORT: u16 = 8080;
/// The read and write timeout of a connection.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// Headers of every response. No other page may frame the console, because its buttons change the cluster.
const SECURITY_HEADERS: [(&str, &str); 2] = [
    (
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self'; connect-src 'self'; \
         base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    ),
    ("X-Content-Type-Options", "nosniff"),
];

/// Starts the web server on a thread that ends with the program, and returns its port.
///
/// # Errors
/// The port cannot be used.
pub fn start(
    port: Option<u16>,
    external_host: Option<String>,
    login: Option<Login>,
    lab: LabHandle,
    terminal: Terminal,
    live: LivePage,
) -> Result<u16, String> {
    let failed = |error| msg!(cli_serve_console_no_port, port = port.unwrap_or(DEFAULT_PORT), error);
    let listener = socket::bind_loopback(port, DEFAULT_PORT).map_err(failed)?;
    let port = listener.local_addr().map_err(failed)?.port();
    let web = Web { lab, terminal, live, external_host, login };
    thread::spawn(move || socket::accept(&listener, &|stream| web.handle(stream)));
    Ok(port)
}

struct Web {
    lab: LabHandle,
    terminal: Terminal,
    live: LivePage,
    external_host: Option<String>,
    /// The login that every request needs, if the cluster is secured.
    login: Option<Login>,
}

impl Web {
    fn handle(&self, stream: &TcpStream) -> io::Result<()> {
        if !descriptors::has_room_for(stream) {
            return Ok(());
        }
        stream.set_read_timeout(Some(IDLE_TIMEOUT))?;
        stream.set_write_timeout(Some(IDLE_TIMEOUT))?;
        let mut reader = BufReader::new(stream);
        let request = Request::read_head(&mut reader)?;
        // Closing a connection with unread data would reset it and lose the response. The body is therefore read even if the
        // request is refused. If `read_body` fails, the remaining input is discarded after the response is sent.
        let body = read_body(&request, &mut reader);
        let is_unread = body.is_err();
        let mut response = match body {
            _ if let Err(forbidden) = access::check(&request, self.external_host.as_deref()) => {
                Response { status: 403, ..text("text/plain", format!("{forbidden}\n")) }
            }
            _ if self.login.as_ref().is_some_and(|login| !login.accepts(&request)) => {
                let mut response = text("text/plain", format!("{}\n", msg!(cli_serve_login_required)));
                response.headers.push((CHALLENGE.0.into(), CHALLENGE.1.into()));
                Response { status: 401, ..response }
            }
            Ok(body) => self.route(&request, body).unwrap_or_else(|| Response::error(503)),
            Err(status) => Response::error(status),
        };
        response.headers.extend(SECURITY_HEADERS.map(|(name, value)| (name.into(), value.into())));
        response.write(&request, io::BufWriter::new(stream))?;
        if is_unread {
            stream.shutdown(Shutdown::Write)?;
            io::copy(&mut reader.take(MAX_DISCARDED_BYTES), &mut io::sink())?;
        }
        Ok(())
    }

    /// Dispatches a request by method and path. Returns `None` if the request needs the lab and the server has stopped.
    fn route(&self, request: &Request, body: String) -> Option<Response> {
        match (request.method.as_str(), request.file_path().unwrap_or_default().as_str()) {
            // An HTML form cannot send this content type.
            ("POST", _) if !request.header_values("content-type").any(|value| value.starts_with(JSON)) => {
                Some(Response::error(415))
            }
            ("POST", "api/query") => self.lab.call(move |lab| lab.console_query(&body)).map(|json| text(JSON, json)),
            ("POST", "api/terminal") => {
                let terminal = self.terminal.clone();
                let result = self.lab.call(move |lab| terminal.exchange(lab, &body))?;
                Some(result.map_or_else(|_| Response::error(400), |json| text(JSON, json)))
            }
            ("GET", "metrics") => self.lab.call(|lab| lab.prometheus_metrics()).map(|body| text(PROMETHEUS, body)),
            ("POST", "api/live") => self.live.poll(&self.lab, &body),
            ("POST", "api/fault") => live::inject(&self.lab, &body),
            ("GET" | "HEAD", "live") => Some(self.live.page(request)),
            ("GET" | "HEAD", "live/index.html") => {
                Some(Response { headers: vec![("Location".into(), "../live".into())], ..Response::error(302) })
            }
            (_, file) if file.starts_with("docs/") => Some(Embedded(manual::FILES).respond(request)),
            (_, file) if FILES.iter().any(|(name, ..)| *name == file) => Some(Embedded(FILES).respond(request)),
            _ => Some(self.live.respond(request)),
        }
    }
}

/// Reads a request body of up to `Content-Length` bytes. On failure, returns the HTTP status to respond with.
fn read_body(request: &Request, reader: impl Read) -> Result<String, u16> {
    let length = request.header_values("content-length").next().map_or(Ok(0), str::parse).map_err(|_| 400_u16)?;
    if length > MAX_BODY_BYTES {
        return Err(413);
    }
    io::read_to_string(reader.take(length)).map_err(|_| 400)
}

/// Builds a 200 response with `Cache-Control: no-store`.
fn text(content_type: &'static str, body: String) -> Response {
    Response::new(200, body).with_header("Content-Type", content_type).with_header("Cache-Control", "no-store")
}
