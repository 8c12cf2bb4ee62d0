//! The event loop of `ottla serve`, which passes frames between sockets and the lab in the order they arrive.
//!
//! Virtual time follows the machine's clock, and a port is open only while its node accepts connections.

use super::{
    clock::Clock,
    connection::{ClientConnection, ConnectionEvent, Port},
    data::{DataDir, DataError},
    listener::Listener,
    output,
    web::{Job, LabHandle, Terminal},
};
use crate::messages::msg;
use ottla_lab::{
    Lab, NodeKind,
    protocol::{LAPTOP, LabInput, NodeAction},
};
use ottla_world::{ConnectionId, Input, Time};
use std::{
    collections::BTreeMap,
    io::{self, BufRead as _},
    thread,
    time::{Duration, Instant},
};
use thiserror::Error;
use tokio::{
    net::TcpStream,
    sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel},
};

/// The maximum virtual time between two polls of the sockets, in microseconds.
const MAX_STEP_US: u64 = 20_000;
/// How far the lab may run ahead of the clock, in microseconds. This is the resolution of Tokio's timers.
const AHEAD_US: u64 = 1000;
/// The maximum time between two checks of the machine's clocks.
const MAX_WAIT: Duration = Duration::from_secs(1);
/// How long nodes may take to stop.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(30);

/// Why serving ended.
#[derive(Debug, Error)]
pub enum ServeError {
    /// A port cannot be bound.
    #[error("{}", msg!(cli_serve_port, port = _0, error = _1))]
    Port(u16, io::Error),
    /// The data directory cannot be written.
    #[error(transparent)]
    Data(#[from] DataError),
}

/// An input of the event loop.
#[derive(Debug)]
enum Event {
    Connected(u16, TcpStream),
    Connection(ConnectionId, ConnectionEvent),
    Fault(String),
    Job(Job),
    Interrupt,
}

/// A lab that is served.
pub struct Server {
    lab: Lab,
    data: Option<DataDir>,
    clock: Clock,
    connections: BTreeMap<ConnectionId, ClientConnection>,
    ports: BTreeMap<u16, Listener>,
    events: UnboundedReceiver<Event>,
    sender: UnboundedSender<Event>,
    is_ready: bool,
    is_verbose: bool,
    terminal: Terminal,
    stopping: Option<Stopping>,
}

/// The current phase of shutdown. Brokers stop first, because controlled shutdown needs a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Stopping {
    kind: NodeKind,
    since: Instant,
}

impl Server {
    pub fn new(mut lab: Lab, data: Option<DataDir>, is_verbose: bool) -> Server {
        if data.is_some() {
            lab.track_disks();
        }
        let (sender, events) = unbounded_channel();
        let (clock, connections, ports) = (Clock::new(lab.now()), BTreeMap::new(), BTreeMap::new());
        let terminal = Terminal::default();
        Server {
            lab,
            data,
            clock,
            connections,
            ports,
            events,
            sender,
            is_ready: false,
            is_verbose,
            terminal,
            stopping: None,
        }
    }

    /// The terminal in which the console runs its commands.
    pub fn terminal(&self) -> Terminal {
        self.terminal.clone()
    }

    /// Access to the lab for other threads.
    pub fn lab_handle(&self) -> LabHandle {
        let events = self.sender.clone();
        LabHandle::new(move |job| drop(events.send(Event::Job(job))))
    }

    /// Serves until Ctrl-C or SIGTERM.
    ///
    /// # Errors
    /// Fails if a port is in use at startup, or if the data directory cannot be written.
    pub async fn run(mut self) -> Result<(), ServeError> {
        self.watch_stdin_and_signals();
        loop {
            self.advance()?;
            self.update_listeners().await?;
            self.announce_ready();
            if self.has_ended() {
                return self.flush_and_save();
            }
            self.skip_shutdown_waits();
            self.wait().await;
        }
    }

    /// Skips idle time during shutdown. As in Kafka, the last ZooKeeper-mode broker retries its controlled shutdown for 15 seconds
    /// (`controlled.shutdown.max.retries`).
    fn skip_shutdown_waits(&mut self) {
        if let (Some(_), Some(next)) = (self.stopping, self.lab.next_event_at()) {
            self.clock.skip_to(next);
        }
    }

    /// Runs the lab up to the current time, saves its disk changes and sends its responses.
    fn advance(&mut self) -> Result<(), ServeError> {
        self.pass_idle_time();
        let now = self.clock.now() + AHEAD_US;
        self.lab.run_until(now.min(self.lab.now() + MAX_STEP_US));
        if let Some(data) = &self.data {
            data.keep(self.lab.take_disk_changes())?;
        }
        for event in self.lab.take_events().into_iter().filter(|_| self.is_verbose) {
            let place = match event.node {
                Some(LAPTOP) => "laptop: ".to_owned(),
                Some(node) => format!("node {node}: "),
                None => String::new(),
            };
            output::log(format_args!("{:>9} ms  {place}{}", event.at_us / 1000, event.text));
        }
        self.terminal.collect(&mut self.lab);
        for input in self.lab.take_outside() {
            match input {
                Input::Frame { connection, frame } => {
                    if let Some(client) = self.connections.get(&connection) {
                        client.send(frame);
                    }
                }
                Input::Closed { connection } | Input::ConnectFailed { connection, .. } => {
                    self.connections.remove(&connection);
                }
                _ => {}
            }
        }
        for (connection, client) in self.connections.iter_mut().filter(|(_, client)| client.has_unread()) {
            client.make_room(self.lab.unread_outside(*connection));
        }
        Ok(())
    }

    /// Saves unflushed writes too, because the page cache survives a process's exit.
    fn flush_and_save(&mut self) -> Result<(), ServeError> {
        self.lab.apply(&LabInput::Sync);
        match &self.data {
            Some(data) => Ok(data.keep(self.lab.take_disk_changes())?),
            None => Ok(()),
        }
    }

    /// Advances virtual time to the present or to the next event, so that new input gets the right timestamp.
    fn pass_idle_time(&mut self) {
        let jump_ms = self.clock.jump_ms(self.lab.now(), self.lab.world().true_wall_ms());
        // During shutdown, virtual time is ahead of the machine's clock.
        if let Some(ms) = jump_ms.filter(|_| self.stopping.is_none()) {
            self.lab.apply(&LabInput::Slept { ms });
        }
        let now = self.clock.now();
        let free = self.lab.next_event_at().map_or(now, |at| Time::from_micros(at.as_micros().saturating_sub(1)));
        self.lab.run_until(now.min(free));
    }

    /// Sleeps until something is due in the lab or something happens outside.
    async fn wait(&mut self) {
        // The socket tasks must run even when the lab is behind.
        tokio::task::yield_now().await;
        let latest = Instant::now() + MAX_WAIT;
        let due = self.lab.next_event_at().map_or(latest, |at| self.clock.instant(at).min(latest));
        let first = tokio::select! {
            biased;
            event = self.events.recv() => event,
            () = tokio::time::sleep_until(due.into()) => None,
        };
        self.pass_idle_time();
        first.into_iter().for_each(|event| self.handle(event));
        while let Ok(event) = self.events.try_recv() {
            self.handle(event);
        }
    }

    fn handle(&mut self, event: Event) {
        match event {
            Event::Connected(port, stream) => {
                let limits =
                    Port { max_bytes: self.lab.largest_request_at(port), takes_words: self.lab.takes_words_at(port) };
                let connection = self.lab.connect_outside(port);
                let client = ClientConnection::new(stream, connection, limits, self.sender.clone(), Event::Connection);
                self.connections.insert(connection, client);
            }
            Event::Connection(connection, ConnectionEvent::Frame(frame)) => {
                if let Some(client) = self.connections.get_mut(&connection) {
                    client.took_one();
                    self.lab.send_outside(connection, frame);
                }
            }
            // The next `advance` resumes reading.
            Event::Connection(_, ConnectionEvent::Drained) => {}
            Event::Connection(connection, ConnectionEvent::Gone) => {
                self.connections.remove(&connection);
                self.lab.close_outside(connection);
            }
            Event::Fault(line) => self.inject_fault(&line),
            Event::Job(job) => job.run(&mut self.lab),
            Event::Interrupt => self.stop(),
        }
    }

    /// Runs a line of standard input as the arguments of the `fault` command.
    fn inject_fault(&mut self, line: &str) {
        let words: Vec<&str> = line.split_whitespace().collect();
        match self.lab.fault(&words) {
            _ if words.is_empty() => {}
            Ok(text) => text.lines().for_each(output::status),
            Err(reason) => output::log(reason),
        }
    }

    /// Opens the ports of nodes that accept connections, and closes the others.
    async fn update_listeners(&mut self) -> Result<(), ServeError> {
        let wanted: BTreeMap<u16, i32> = self.lab.listening_nodes().map(|(id, port)| (port, id)).collect();
        let unwanted: Vec<u16> = self.ports.keys().copied().filter(|port| !wanted.contains_key(port)).collect();
        for port in unwanted {
            if let Some(listener) = self.ports.remove(&port) {
                listener.close().await;
            }
            output::status(msg!(cli_serve_port_closed, port));
        }
        for (port, id) in wanted {
            if self.ports.contains_key(&port) {
                continue;
            }
            let events = self.sender.clone();
            let on_accept = move |stream| drop(events.send(Event::Connected(port, stream)));
            match Listener::bind(port, on_accept).await {
                Ok(listener) => {
                    self.ports.insert(port, listener);
                    output::status(msg!(cli_serve_port_open, port, id));
                }
                // As in Kafka, only this node exits. Ending the process would lose the whole cluster's data.
                Err(error) if self.is_ready => {
                    self.lab.apply(&LabInput::Node { node: id, action: NodeAction::Kill });
                    output::log(msg!(cli_serve_node_port, id, port, error));
                    break;
                }
                Err(error) => return Err(ServeError::Port(port, error)),
            }
        }
        Ok(())
    }

    fn announce_ready(&mut self) {
        if !self.is_ready && self.lab.is_ready() {
            self.is_ready = true;
            self.lab.notices().iter().for_each(output::log);
            output::status("ready");
        }
    }

    /// Starts a controlled shutdown. A second call exits immediately.
    fn stop(&mut self) {
        if self.stopping.is_some() {
            std::process::exit(130);
        }
        output::status(msg!(cli_serve_stopping));
        self.stop_all(NodeKind::Broker);
    }

    fn stop_all(&mut self, kind: NodeKind) {
        let nodes: Vec<i32> = self.lab.cluster().ids(kind).collect();
        for node in nodes {
            // A paused process cannot handle SIGTERM.
            for action in [NodeAction::Resume, NodeAction::Stop] {
                self.lab.apply(&LabInput::Node { node, action });
            }
        }
        self.stopping = Some(Stopping { kind, since: Instant::now() });
    }

    fn has_ended(&mut self) -> bool {
        let Some(Stopping { kind, since }) = self.stopping else { return false };
        if !self.lab.all_down(kind) && since.elapsed() < SHUTDOWN_TIMEOUT {
            return false;
        }
        if kind == NodeKind::Broker {
            let has_zookeeper = self.lab.config().version.has_zookeeper();
            self.stop_all(if has_zookeeper { NodeKind::ZooKeeper } else { NodeKind::Controller });
        }
        kind != NodeKind::Broker
    }

    fn watch_stdin_and_signals(&self) {
        let faults = self.sender.clone();
        // Reading standard input cannot be cancelled, so this thread runs until the process exits.
        thread::spawn(move || {
            let lines = io::stdin().lock().lines().map_while(Result::ok);
            lines.map(Event::Fault).try_for_each(|fault| faults.send(fault))
        });
        let interrupts = self.sender.clone();
        tokio::spawn(async move { while interrupted().await.is_ok() && interrupts.send(Event::Interrupt).is_ok() {} });
    }
}

/// Ctrl-C, or SIGTERM where there is one.
#[cfg(unix)]
async fn interrupted() -> io::Result<()> {
    let mut terminate = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())?;
    tokio::select! {
        interrupt = tokio::signal::ctrl_c() => interrupt,
        _ = terminate.recv() => Ok(()),
    }
}

#[cfg(not(unix))]
async fn interrupted() -> io::Result<()> {
    tokio::signal::ctrl_c().await
}
