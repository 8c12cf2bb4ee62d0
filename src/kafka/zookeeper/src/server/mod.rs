//! The ZooKeeper server process. Its state comes only from its connections and its own disk.

mod client;
mod config;
mod connect;
mod ensemble;
mod following;
mod four_letter_words;
mod leading;
mod primary;
mod requests;
mod role;
mod running;
mod view;

pub use config::{Member, Release, ServerConfig};
pub use view::{ServerRole, ServerView, SessionView};

pub(crate) use primary::{Primary, Submission};

use crate::tree::Tree;
use ottla_fact::Fact;
use ottla_world::{Context, Input, Process, Time};
use running::Running;
use std::any::Any;

/// The exit code after a disk error.
const DISK_ERROR_EXIT_CODE: u8 = 10;

/// A ZooKeeper server.
#[derive(Clone, Debug)]
pub struct ServerNode {
    config: ServerConfig,
    running: Option<Running>,
}

impl ServerNode {
    /// Creates a server that has not started yet.
    pub fn new(config: ServerConfig) -> ServerNode {
        ServerNode { config, running: None }
    }

    /// The server's configuration.
    pub fn config(&self) -> &ServerConfig {
        &self.config
    }

    /// The server's data tree, or `None` before startup.
    pub fn tree(&self) -> Option<&Tree> {
        self.running.as_ref().map(|running| &running.tree)
    }

    /// A snapshot of the server's state for the diagram, or `None` before startup.
    pub fn view(&self, now: Time) -> Option<ServerView> {
        self.running.as_ref().map(|running| view::view(running, now))
    }
}

impl Process for ServerNode {
    fn name(&self) -> &str {
        "QuorumPeerMain"
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        match &input {
            Input::Start => {
                // Discard any disk error left by a previous process.
                cx.disk().take_refusal();
                self.running = Some(Running::start(cx, self.config.clone()));
            }
            Input::Signal(signal) => return cx.exit(128 + signal.number()),
            _ => {}
        }
        let Some(running) = &mut self.running else { return };
        running.handle(cx, &input);
        if let Some(error) = cx.disk().take_refusal() {
            cx.note(Fact::Fatal(format!("Severe unrecoverable error, exiting: {error}")));
            cx.exit(DISK_ERROR_EXIT_CODE);
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.running.as_ref().and_then(Running::next_wakeup)
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
