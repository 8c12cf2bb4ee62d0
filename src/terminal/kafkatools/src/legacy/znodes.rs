//! Runs the `--zookeeper` tools. A tool sends requests in rounds and receives each round's responses together, in request
//! order.

use ottla_client::JavaError;
use ottla_java::{Main, Tool};
use ottla_world::{Input, Time};
use ottla_zookeeper::{Answer, ConnectString, Request, RequestId, Session, SessionEvent, ZkError};
use std::fmt::Debug;

/// The connection and session timeout.
const TIMEOUT_MS: u32 = 30_000;

/// The responses of a round.
pub(super) type Responses = Vec<Result<Answer, ZkError>>;

/// A tool's next action.
#[derive(Clone, Debug)]
pub(super) enum Round {
    /// Send these requests.
    Send(Vec<Request>),
    /// Exit with this code.
    Exit(u8),
}

/// A tool that accesses ZooKeeper directly.
pub(super) trait ZnodeCommand: Clone + Debug + 'static {
    /// The main class, as `jps` shows it.
    const CLASS: &'static str;
    /// Parses the command line. Returns the connect string, or an exit code.
    fn start(&mut self, tool: &mut Tool<'_, '_>) -> Result<String, u8>;
    /// Handles a round's responses and returns the next action. On the first call, `responses` is empty.
    fn advance(&mut self, tool: &mut Tool<'_, '_>, responses: Responses) -> Round;
    /// Handles lines of standard input, or its end. Returns the next action if the tool was waiting for it.
    fn handle_input(&mut self, _tool: &mut Tool<'_, '_>, _lines: Option<&str>) -> Option<Round> {
        None
    }
}

/// Runs a [`ZnodeCommand`] and owns its session.
#[derive(Clone, Debug, Default)]
pub(super) struct ZnodeMain<C> {
    command: C,
    session: Option<Session>,
    pending: Vec<RequestId>,
    responses: Responses,
    connect_deadline: Option<Time>,
}

impl<C: ZnodeCommand> ZnodeMain<C> {
    fn next_round(&mut self, tool: &mut Tool<'_, '_>) {
        let responses = std::mem::take(&mut self.responses);
        let round = self.command.advance(tool, responses);
        self.start_round(tool, round);
    }

    fn handle_stdin(&mut self, tool: &mut Tool<'_, '_>, lines: Option<&str>) {
        if let Some(round) = self.command.handle_input(tool, lines) {
            self.start_round(tool, round);
        }
    }

    fn start_round(&mut self, tool: &mut Tool<'_, '_>, round: Round) {
        match round {
            Round::Exit(code) => {
                if let Some(session) = &mut self.session {
                    session.close(tool.cx);
                }
                tool.exit(code);
            }
            Round::Send(requests) => {
                let session = self.session.as_mut();
                self.pending = session.map(|s| requests.into_iter().map(|r| s.send(r)).collect()).unwrap_or_default();
            }
        }
    }

    fn handle_events(&mut self, tool: &mut Tool<'_, '_>, events: Vec<SessionEvent>) {
        for event in events {
            match event {
                SessionEvent::Connected => self.connect_deadline = None,
                SessionEvent::Answered(id, response) if self.pending.contains(&id) => {
                    self.responses.push(response);
                    if self.responses.len() == self.pending.len() {
                        self.next_round(tool);
                    }
                }
                _ => {}
            }
        }
    }
}

impl<C: ZnodeCommand> Main for ZnodeMain<C> {
    const CLASS: &'static str = C::CLASS;

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        match input {
            Input::Start => match self.command.start(tool) {
                Ok(servers) => {
                    let connect = ConnectString::parse(&servers).unwrap_or_default();
                    self.session = Some(Session::from_connect_string(connect, TIMEOUT_MS));
                    self.connect_deadline = Some(tool.cx.now().plus_millis(u64::from(TIMEOUT_MS)));
                    self.next_round(tool);
                }
                Err(code) => return tool.exit(code),
            },
            Input::Signal(signal) => return tool.exit(128 + signal.number()),
            Input::Stdin(data) => self.handle_stdin(tool, Some(String::from_utf8_lossy(data).trim_end())),
            Input::StdinClosed => self.handle_stdin(tool, None),
            input => {
                let events = self.session.as_mut().and_then(|session| session.handle(tool.cx, input));
                self.handle_events(tool, events.unwrap_or_default());
            }
        }
        while !tool.has_exited() {
            let events = self.session.as_mut().map(|session| session.poll(tool.cx)).unwrap_or_default();
            if events.is_empty() {
                break;
            }
            self.handle_events(tool, events);
        }
        if self.connect_deadline.is_some_and(|at| at <= tool.cx.now()) && !tool.has_exited() {
            let text = "Timed out waiting for connection while in state: CONNECTING";
            tool.uncaught(&JavaError::new("kafka.zookeeper.ZooKeeperClientTimeoutException", text));
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.session.as_ref().and_then(Session::next_wakeup).into_iter().chain(self.connect_deadline).min()
    }
}

/// A znode's children; empty if the request failed.
pub(super) fn names(response: Option<&Result<Answer, ZkError>>) -> Vec<String> {
    match response {
        Some(Ok(Answer::Children { names, .. })) => names.clone(),
        _ => Vec::new(),
    }
}

/// A znode's data as JSON; `null` if missing or invalid.
pub(super) fn json(response: Option<&Result<Answer, ZkError>>) -> serde_json::Value {
    match response {
        Some(Ok(Answer::Data { data: Some(data), .. })) => serde_json::from_slice(data).unwrap_or_default(),
        _ => serde_json::Value::Null,
    }
}
