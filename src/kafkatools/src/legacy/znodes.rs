//! Tools that ask ZooKeeper themselves, as those of old do. Serves `--zookeeper`; invariant: a tool asks in rounds, and each round's answers
//! come together, in the order of its questions.

use crate::tools::{Main, Tool};
use ottla_client::JavaError;
use ottla_world::{Input, Time};
use ottla_zookeeper::{Answer, ConnectString, Request, RequestId, Session, SessionEvent, ZkError};
use std::fmt::Debug;

/// How long such a tool waits for a server, and its session outlives silence, in milliseconds.
const TIMEOUT_MS: u32 = 30_000;

/// The answers of a round.
pub(super) type Answers = Vec<Result<Answer, ZkError>>;

/// What a tool does next.
#[derive(Clone, Debug)]
pub(super) enum Round {
    /// Ask all of these.
    Ask(Vec<Request>),
    /// End with this code.
    Exit(u8),
}

/// A tool on znodes.
pub(super) trait ZnodeCommand: Clone + Debug + 'static {
    /// The main class, as `jps` shows it.
    const CLASS: &'static str;
    /// Reads the command line; the servers to ask, or the code to end with.
    fn start(&mut self, tool: &mut Tool<'_, '_>) -> Result<String, u8>;
    /// Goes on with a round's answers; the first round has none.
    fn go_on(&mut self, tool: &mut Tool<'_, '_>, answers: Answers) -> Round;
}

/// The program around such a tool.
#[derive(Clone, Debug, Default)]
pub(super) struct ZnodeMain<C> {
    command: C,
    session: Option<Session>,
    asked: Vec<RequestId>,
    answers: Answers,
    connect_deadline: Option<Time>,
}

impl<C: ZnodeCommand> ZnodeMain<C> {
    fn next(&mut self, tool: &mut Tool<'_, '_>) {
        let answers = std::mem::take(&mut self.answers);
        match self.command.go_on(tool, answers) {
            Round::Exit(code) => {
                if let Some(session) = &mut self.session {
                    session.close(tool.cx);
                }
                tool.exit(code);
            }
            Round::Ask(requests) => {
                let session = self.session.as_mut();
                self.asked = session.map(|s| requests.into_iter().map(|r| s.send(r)).collect()).unwrap_or_default();
            }
        }
    }

    fn take(&mut self, tool: &mut Tool<'_, '_>, events: Vec<SessionEvent>) {
        for event in events {
            match event {
                SessionEvent::Connected => self.connect_deadline = None,
                SessionEvent::Answered(id, answer) if self.asked.contains(&id) => {
                    self.answers.push(answer);
                    if self.answers.len() == self.asked.len() {
                        self.next(tool);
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
                    self.next(tool);
                }
                Err(code) => return tool.exit(code),
            },
            Input::Signal(signal) => return tool.exit(128 + signal.number()),
            input => {
                let events = self.session.as_mut().and_then(|session| session.handle(tool.cx, input));
                self.take(tool, events.unwrap_or_default());
            }
        }
        while !tool.has_exited() {
            let events = self.session.as_mut().map(|session| session.poll(tool.cx)).unwrap_or_default();
            if events.is_empty() {
                break;
            }
            self.take(tool, events);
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

/// The names of a node's children, none if it is not there.
pub(super) fn names(answer: Option<&Result<Answer, ZkError>>) -> Vec<String> {
    match answer {
        Some(Ok(Answer::Children { names, .. })) => names.clone(),
        _ => Vec::new(),
    }
}

/// A node's data as JSON; `null` if there are none.
pub(super) fn json(answer: Option<&Result<Answer, ZkError>>) -> serde_json::Value {
    match answer {
        Some(Ok(Answer::Data { data: Some(data), .. })) => serde_json::from_slice(data).unwrap_or_default(),
        _ => serde_json::Value::Null,
    }
}
