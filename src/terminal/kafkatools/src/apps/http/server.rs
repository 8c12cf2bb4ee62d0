//! The HTTP server behind the ledger and the search index. Changes are flushed to disk before they are acknowledged, so they
//! survive a restart.

use super::{Request, Response};
use crate::messages::msg;
use ottla_http::RequestId;
use ottla_world::{Context, Fd, Input, Process, Time};
use std::{any::Any, fmt::Debug, sync::Arc};

/// A service's state and request handler.
pub trait Resource: Clone + Debug + Default + 'static {
    /// The service's name, as `jps` shows it.
    const NAME: &'static str;
    /// The path of the change log.
    const FILE: &'static str;
    /// Handles a request. Returns the response and any lines to append to the change log.
    fn handle_request(&self, request: &Request) -> (Response, Vec<String>);
    /// Applies one line of the change log.
    fn replay(&mut self, line: &str);
}

/// A process that serves a [`Resource`] over HTTP.
#[derive(Clone, Debug)]
pub struct Server<R> {
    http: ottla_http::Server,
    /// Copy-on-write, so checkpoints share unchanged state.
    resource: Arc<R>,
}

impl<R: Resource> Server<R> {
    /// Creates a server that will listen on `port`.
    pub fn new(port: u16) -> Server<R> {
        Server { http: ottla_http::Server::unbound(port), resource: Arc::default() }
    }

    /// The service's state.
    pub fn resource(&self) -> &R {
        &self.resource
    }

    /// The port that the server listens on.
    pub fn port(&self) -> u16 {
        self.http.port()
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        let own_pid = cx.pid();
        let other =
            cx.processes().values().find(|info| info.name == R::NAME && info.pid != own_pid).map(|info| info.pid.0);
        if let Some(other) = other {
            cx.print(Fd::Stderr, msg!(app_already_running, name = R::NAME, pid = other) + "\n");
            return cx.exit(1);
        }
        let change_log = cx.disk().read_all(R::FILE).unwrap_or_default();
        self.replay(String::from_utf8_lossy(&change_log).lines());
        cx.listen(self.port());
        cx.print(Fd::Stdout, msg!(app_listening, name = R::NAME, port = self.port()) + "\n");
    }

    fn replay<'a>(&mut self, lines: impl Iterator<Item = &'a str>) {
        let resource = Arc::make_mut(&mut self.resource);
        lines.for_each(|line| resource.replay(line));
    }

    fn handle_request(&mut self, cx: &mut Context<'_>, id: RequestId, mut request: Request) {
        // These services read `+` as a space in the path too, and stored runs depend on it.
        request.target = request.target.replace('+', "%20");
        let (response, lines) = self.resource.handle_request(&request);
        if lines.is_empty() {
            return self.http.respond(cx, id, response);
        }
        let text = lines.iter().map(|line| format!("{line}\n")).collect::<String>();
        if cx.disk().append(R::FILE, text.as_bytes()).is_err() {
            return self.http.respond(cx, id, Response::json(500, r#"{"error":"the disk refuses to keep it"}"#));
        }
        self.replay(lines.iter().map(String::as_str));
        let flush = cx.flush(vec![R::FILE.to_owned()]);
        self.http.respond_after(cx, flush, id, response);
    }
}

impl<R: Resource> Process for Server<R> {
    fn name(&self) -> &str {
        R::NAME
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        match input {
            Input::Start => self.start(cx),
            Input::Signal(signal) => cx.exit(128 + signal.number()),
            input => {
                self.http.handle(cx, &input);
                while let Some((id, request)) = self.http.poll_request() {
                    self.handle_request(cx, id, request);
                }
            }
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        None
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
