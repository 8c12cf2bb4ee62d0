//! kcat's initial Metadata request. It tries the `-b` servers in turn until one responds or the timeout expires.

use super::{addresses::Server, options::Options};
use crate::tools::tool::Tool;
use ottla_wire::{
    ApiKey, RequestKind, ResponseKind,
    messages::{MetadataRequest, MetadataResponse, metadata_request::MetadataRequestTopic},
    topic_name,
};
use ottla_world::{ConnectError, ConnectionId, Input, Time};
use std::net::IpAddr;

/// A request version that old brokers also support.
const VERSION: i16 = 11;
/// The delay before trying the next server, in milliseconds.
const RETRY_MS: u64 = 1000;

/// A metadata lookup in progress.
#[derive(Clone, Debug)]
pub struct MetadataLookup {
    /// The bootstrap servers and their failure counts.
    servers: Vec<(Server, u32)>,
    topic: Option<String>,
    auto_create: bool,
    /// The client type in log lines: `producer` or `consumer`.
    role: &'static str,
    current: usize,
    connection: Option<ConnectionId>,
    retry_at: Option<Time>,
    deadline: Time,
    errors: Vec<String>,
    quiet: bool,
}

/// A Metadata response and the server that sent it.
#[derive(Clone, Debug)]
pub struct MetadataReply {
    /// The metadata.
    pub metadata: MetadataResponse,
    /// The bootstrap server's address, such as `localhost:9092`.
    pub server: String,
}

/// The status of a lookup.
#[derive(Clone, Debug)]
pub enum Outcome {
    /// No response yet.
    Waiting,
    /// A server responded.
    Received(Box<MetadataReply>),
    /// No server responded before the deadline.
    TimedOut,
}

impl MetadataLookup {
    /// Looks up one topic or all topics. `auto_create` allows automatic topic creation.
    pub fn new(
        tool: &Tool<'_, '_>,
        options: &Options,
        topic: Option<&str>,
        auto_create: bool,
        timeout_ms: u64,
    ) -> MetadataLookup {
        MetadataLookup {
            servers: options.servers.all.iter().map(|server| (server.clone(), 0)).collect(),
            topic: topic.map(str::to_owned),
            auto_create,
            role: options.role(),
            current: 0,
            connection: None,
            retry_at: None,
            deadline: tool.cx.now().plus_millis(timeout_ms),
            errors: Vec::new(),
            quiet: options.quiet,
        }
    }

    /// Handles an input and reconnects if a retry is due.
    pub fn advance(&mut self, tool: &mut Tool<'_, '_>, input: &Input) -> Outcome {
        match input {
            Input::Connected { connection } if self.connection == Some(*connection) => self.send(tool, *connection),
            Input::ConnectFailed { connection, error } if self.connection == Some(*connection) => {
                self.on_connect_failed(tool, *error);
            }
            Input::Closed { connection } if self.connection == Some(*connection) => self.on_disconnected(tool),
            Input::Frame { connection, frame } if self.connection == Some(*connection) => {
                tool.cx.close(*connection);
                let reply = ottla_wire::decode_response(ApiKey::Metadata, VERSION, frame);
                if let Ok((_, ResponseKind::Metadata(metadata))) = reply {
                    self.connection = None;
                    let server = self.servers[self.current].0.to_string();
                    return Outcome::Received(Box::new(MetadataReply { metadata, server }));
                }
                self.schedule_retry(tool);
            }
            _ => {}
        }
        let now = tool.cx.now();
        if now >= self.deadline {
            return Outcome::TimedOut;
        }
        if self.connection.is_none()
            && self.retry_at.is_none_or(|at| at <= now)
            && let Some((Server { host, port }, _)) = self.servers.get(self.current)
        {
            self.retry_at = None;
            self.connection = Some(tool.cx.connect(host, *port));
        }
        Outcome::Waiting
    }

    /// The time of the next retry or the deadline.
    pub fn next_wakeup(&self) -> Option<Time> {
        Some(self.retry_at.map_or(self.deadline, |at| at.min(self.deadline)))
    }

    fn send(&self, tool: &mut Tool<'_, '_>, connection: ConnectionId) {
        let topic = |name: &String| MetadataRequestTopic::default().with_name(Some(topic_name(name)));
        let topics = self.topic.as_ref().map(|name| vec![topic(name)]);
        let request = MetadataRequest::default().with_topics(topics).with_allow_auto_topic_creation(self.auto_create);
        let frame = ottla_wire::encode_request(VERSION, 1, Some("rdkafka"), &RequestKind::Metadata(request));
        if let Ok(frame) = frame {
            tool.cx.send(connection, frame);
        }
    }

    fn schedule_retry(&mut self, tool: &Tool<'_, '_>) {
        self.connection = None;
        self.current = (self.current + 1) % self.servers.len();
        self.retry_at = Some(tool.cx.now().plus_millis(RETRY_MS));
    }

    fn on_connect_failed(&mut self, tool: &mut Tool<'_, '_>, error: ConnectError) {
        let Some((server, _)) = self.servers.get(self.current) else { return };
        let (kind, reason) = connect_failure(server, error);
        self.report_failure(tool, 3, kind, &reason, "CONNECT");
    }

    /// Handles a connection that the server closed without responding. This happens if `-b` points at ZooKeeper, for example.
    fn on_disconnected(&mut self, tool: &mut Tool<'_, '_>) {
        let reason = "Disconnected while requesting ApiVersion: might be caused by incorrect security.protocol configuration \
                   (connecting to a SSL listener?) or broker version is < 0.10 (see api.version.request)";
        self.report_failure(tool, 6, "Broker transport failure", reason, "APIVERSION_QUERY");
    }

    fn report_failure(&mut self, tool: &mut Tool<'_, '_>, level: u8, kind: &str, reason: &str, state: &str) {
        let Some((server, failures)) = self.servers.get_mut(self.current) else { return };
        let suppressed = match *failures {
            0 => String::new(),
            count => format!(", {count} identical error(s) suppressed"),
        };
        *failures += 1;
        let text = format!("{server}/bootstrap: {reason} (after 0ms in state {state}{suppressed})");
        let line = format!("[thrd:{server}/bootstrap]: {text}");
        if !self.quiet {
            log(tool, level, "FAIL", self.role, &line);
        }
        if suppressed.is_empty() {
            self.errors.push(format!("Local: {kind}: {text}"));
        }
        self.schedule_retry(tool);
    }

    /// Drains the connection errors.
    pub fn take_errors(&mut self) -> Vec<String> {
        std::mem::take(&mut self.errors)
    }

    /// Whether every server has failed at least once.
    pub fn all_brokers_down(&self) -> bool {
        self.servers.iter().all(|(_, failures)| *failures > 0)
    }
}

/// librdkafka's error name and message for a failed connection.
pub fn connect_failure(server: &Server, error: ConnectError) -> (&'static str, String) {
    let Server { host, port } = server;
    let connect =
        |ip: &str, reason: &str| ("Broker transport failure", format!("Connect to ipv4#{ip}:{port} failed: {reason}"));
    match (error, host.parse::<IpAddr>()) {
        (ConnectError::Refused, _) => connect("127.0.0.1", "Connection refused"),
        (ConnectError::UnknownHost, Ok(ip)) => connect(&ip.to_string(), "Network is unreachable"),
        (ConnectError::UnknownHost, Err(_)) => {
            // An invalid host name fails without a DNS lookup.
            let may_exist = host.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
            let reason = if may_exist { "Temporary failure in name resolution" } else { "Name or service not known" };
            ("Host resolution failure", format!("Failed to resolve '{server}': {reason}"))
        }
    }
}

/// Prints a librdkafka log line.
pub fn log(tool: &mut Tool<'_, '_>, level: u8, facility: &str, role: &str, text: &str) {
    let ms = tool.cx.wall_ms();
    let line = format!("%{level}|{}.{:03}|{facility}|rdkafka#{role}-1| {text}", ms / 1000, ms % 1000);
    // Syslog levels: 4 is a warning, and lower ones are errors.
    if level <= 4 { tool.error_line(line) } else { tool.eprintln(line) }
}
