//! The clients of a run: their settings, when they ran, and what the user did to them.

use super::clock;
use crate::{
    lab::Lab,
    messages::msg,
    observers::{
        activity::{Behavior, ClientSetup, Command},
        history::Intervention,
    },
};
use ottla_collections::OrderedMap;
use ottla_text::markdown::code;
use ottla_world::{Signal, Time};
use std::fmt::Write as _;

/// The client settings that decide what is lost or repeated.
const SETTINGS: [&str; 14] = [
    "acks",
    "enable.idempotence",
    "retries",
    "delivery.timeout.ms",
    "transactional.id",
    "group.id",
    "group.protocol",
    "auto.offset.reset",
    "enable.auto.commit",
    "isolation.level",
    "max.poll.records",
    "max.poll.interval.ms",
    "session.timeout.ms",
    "partition.assignment.strategy",
];
/// The options of the sample applications that do so.
const OPTIONS: [&str; 4] = ["--rate", "--count", "--commit", "--work-ms"];

/// A process with a producer or a consumer.
pub(super) struct Client<'a> {
    command: &'a Command,
    behavior: &'a Behavior,
    /// The signals that it got, oldest first.
    signals: Vec<(Time, Signal)>,
}

impl Lab {
    /// The clients that the lab remembers, oldest first.
    pub(super) fn report_clients(&self) -> Vec<Client<'_>> {
        // A shell or a wrapper that replaces itself with its command has that command's process.
        let commands = OrderedMap::from_iter(self.activity.commands().iter().map(|command| (command.pid, command)));
        let mut clients = Vec::new();
        for command in commands.values() {
            let Some(behavior) = self.activity.behavior(command.pid) else { continue };
            let signals = self.history.interventions().filter_map(|(at, what)| match what {
                Intervention::Signal(pid, signal) if *pid == command.pid => Some((*at, *signal)),
                _ => None,
            });
            if behavior.producer.is_some() || behavior.consumer.is_some() {
                clients.push(Client { command, behavior, signals: signals.collect() });
            }
        }
        clients
    }
}

impl Client<'_> {
    fn setups(&self) -> impl Iterator<Item = &ClientSetup> {
        self.behavior.producer.iter().chain(&self.behavior.consumer)
    }

    fn settings(&self) -> impl Iterator<Item = &(&'static str, String)> {
        self.setups().flat_map(|setup| &setup.settings).filter(|(_, value)| !value.is_empty())
    }

    fn program(&self) -> &str {
        self.command.line.split(' ').next().unwrap_or_default()
    }

    fn name(&self) -> &str {
        self.settings().find(|(name, _)| *name == "client.id").map_or(self.program(), |(_, id)| id)
    }

    /// When it ended, or was told to. Its replacement may start while it still shuts down.
    fn end(&self) -> Option<Time> {
        let (exited, _) = self.command.ended?;
        let request = self.signals.iter().find(|(_, signal)| matches!(signal, Signal::Terminate | Signal::Interrupt));
        Some(request.map_or(exited, |(at, _)| *at))
    }

    fn describe(&self) -> String {
        let topics = self.setups().flat_map(|setup| &setup.topics).map(|topic| code(topic));
        let settings = self.settings().filter(|(name, _)| SETTINGS.contains(name));
        let mut parts = Vec::from_iter(settings.map(|(name, value)| code(&format!("{name}={value}"))));
        let words = Vec::from_iter(self.command.line.split([' ', '=']));
        parts.extend(words.windows(2).filter(|pair| OPTIONS.contains(&pair[0])).map(|pair| code(&pair.join(" "))));
        parts.extend(words.contains(&"--idempotent").then(|| code("--idempotent")));
        let (program, topics) = (code(self.program()), Vec::from_iter(topics));
        msg!(report_client, program, count = topics.len(), topics = topics.join(", "), settings = parts.join(", "))
    }
}

/// The most of these clients that ran at the same time.
fn most_at_once<'a>(clients: impl Iterator<Item = &'a Client<'a>> + Clone) -> usize {
    let running_at = |at: Time| {
        clients.clone().filter(|other| other.command.at <= at && other.end().is_none_or(|end| at < end)).count()
    };
    clients.clone().map(|client| running_at(client.command.at)).max().unwrap_or(0)
}

/// A list with the size of the system, and one item for all clients with the same settings.
pub(super) fn list(clients: &[Client<'_>]) -> String {
    let producers = most_at_once(clients.iter().filter(|client| client.behavior.producer.is_some()));
    let consumers = most_at_once(clients.iter().filter(|client| client.behavior.consumer.is_some()));
    let mut text = format!("- {}\n", msg!(report_most_clients, producers, consumers));
    let descriptions = Vec::from_iter(clients.iter().map(Client::describe));
    for (index, description) in descriptions.iter().enumerate() {
        if descriptions[..index].contains(description) {
            continue;
        }
        let alike = clients.iter().zip(&descriptions).filter(|(_, it)| *it == description).map(|(client, _)| client);
        let (count, from) = (most_at_once(alike.clone()), clock(clients[index].command.at));
        let ends: Option<Vec<Time>> = alike.map(Client::end).collect();
        let line = match ends.and_then(|ends| ends.into_iter().max()) {
            Some(end) => msg!(report_clients_until, from, until = clock(end), count, description),
            None => msg!(report_clients_since, from, count, description),
        };
        _ = writeln!(text, "- {line}");
    }
    text
}

/// The pauses, abnormal ends and restarts of the clients, each with its time.
pub(super) fn faults(clients: &[Client<'_>]) -> Vec<(Time, String)> {
    let mut faults = Vec::new();
    for client in clients {
        let (name, mut is_paused) = (code(client.name()), false);
        let failure = |it: &Client<'_>| it.command.ended.filter(|(_, code)| *code != 0);
        let mut namesakes =
            clients.iter().filter(|it| it.command.pid < client.command.pid && it.name() == client.name());
        if namesakes.next_back().is_some_and(|it| failure(it).is_some() && it.end() <= Some(client.command.at)) {
            faults.push((client.command.at, msg!(report_client_restarted, name)));
        }
        for (at, signal) in &client.signals {
            match signal {
                Signal::Stop if !is_paused => faults.push((*at, msg!(report_client_paused, name))),
                Signal::Continue if is_paused => faults.push((*at, msg!(report_client_resumed, name))),
                _ => continue,
            }
            is_paused = !is_paused;
        }
        if let (Some((_, code)), Some(at)) = (failure(client), client.end()) {
            faults.push((at, msg!(report_client_ended, name, code)));
        }
    }
    faults
}
