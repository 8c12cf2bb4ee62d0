//! Decides which programs play a lesson's actors, and describes what they did for the diagram.
//!
//! An actor is a named producer or consumer in the lesson's diagram. A program with the actor's role plays it if it
//! completed the actor's task, in any terminal, or if it runs in the actor's terminal. So does one whose command line
//! contains the actor's `runs`. A refused attempt in another actor's terminal plays the actor of its task.

use crate::{
    progress::Progress,
    task::{KILLED, Task, record_limit},
};
use ottla_collections::OrderedMap;
use ottla_lab::{Action, ActionId, Behavior, Command, Lab, ProgramRun};
use ottla_lesson_format::{Actor, ActorRole};
use ottla_view::{ActorCard, RecordCell};
use ottla_world::{Pid, ProcessState, Time};

/// The maximum number of received records that a card lists.
const MAX_RECEIVED: usize = 24;

/// The number of seconds for which a card has a byte rate.
const RATE_SECONDS: u64 = 20;

/// The exit status after an uncaught error.
const FAILED: u8 = 1;

/// The maximum length of an error message on a card, in characters.
const MAX_ERROR_CHARS: usize = 120;

/// A program that plays an actor.
pub(crate) struct Player<'a> {
    pid: Pid,
    command: &'a str,
    terminal: Option<u32>,
    exit: Option<u8>,
    started_at: Time,
    killed_at: Option<Time>,
    has_done_task: bool,
    behavior: &'a Behavior,
}

impl<'a> Player<'a> {
    fn new(command: &'a Command, terminal: Option<u32>, has_done_task: bool, behavior: &'a Behavior) -> Self {
        Player {
            pid: command.pid,
            command: &command.line,
            terminal,
            exit: command.ended.map(|(_, status)| status),
            started_at: command.at,
            killed_at: command.ended.filter(|(_, status)| *status == KILLED).map(|(at, _)| at),
            has_done_task,
            behavior,
        }
    }
}

fn has_role(actor: &Actor, behavior: &Behavior) -> bool {
    match actor.role {
        ActorRole::Producer => behavior.producer.is_some() && behavior.consumer.is_none(),
        _ => behavior.consumer.is_some(),
    }
}

/// Whether a program's command is closer to the open task than to any task of the terminal that it runs in.
fn is_misplaced_attempt(run: &ProgramRun, open: &Task, tasks: &[Task]) -> bool {
    let has_word = |task: &Task, word: &str| task.text.split_whitespace().any(|other| other == word);
    let shared_words = |task: &Task| run.command.split_whitespace().filter(|word| has_word(task, word)).count();
    let own = tasks.iter().filter(|task| task.terminal == run.terminal).map(shared_words).max();
    open.code().is_none() && own.is_some_and(|own| shared_words(open) > own)
}

/// In a puzzle, the learner may restart an actor of the setup, which has no terminal or task of its own.
fn can_restart(actor: &Actor, open: Option<&Task>) -> bool {
    actor.terminal.is_none() && open.is_some_and(|task| task.check.is_puzzle)
}

/// The programs that the learner started, each with its action.
fn program_runs(lab: &Lab) -> OrderedMap<Pid, (ActionId, &ProgramRun)> {
    let runs = lab.actions_after(ActionId::default()).filter_map(|(id, action)| match action {
        Action::Program(run) => Some((run.pid, (id, run))),
        _ => None,
    });
    runs.collect()
}

/// One card per actor.
pub(crate) fn cards(actors: &[Actor], tasks: &[Task], progress: &Progress, lab: &Lab) -> Vec<ActorCard> {
    if actors.is_empty() {
        return Vec::new();
    }
    let runs = program_runs(lab);
    let actor_of_terminal = |terminal: u32| actors.iter().position(|actor| actor.terminal == Some(terminal + 1));
    // The actor of each command line that completed a task. All runs of a loop belong to it.
    let actor_by_line = progress.done().filter_map(|(task, action)| {
        let task = tasks.get(task as usize).filter(|task| task.code().is_none())?;
        let (_, run) = runs.values().find(|(id, _)| *id == action)?;
        Some((run.line?, actor_of_terminal(task.terminal)))
    });
    let actor_by_line: OrderedMap<u64, Option<usize>> = actor_by_line.collect();
    let mut terminal_overrides = OrderedMap::new();
    let mut players: Vec<Vec<Player<'_>>> = actors.iter().map(|_| Vec::new()).collect();
    for command in lab.activity().commands() {
        let Some(behavior) = lab.activity().behavior(command.pid) else { continue };
        let run = runs.get(&command.pid).map(|(_, run)| *run);
        let fits = |actor: &usize| has_role(&actors[*actor], behavior);
        // A task without an actor may need several instances, which the learner can start with more than one line.
        let repeats_actorless_task = |run: &&ProgramRun| {
            let mut same =
                runs.values().filter(|(_, other)| other.terminal == run.terminal && other.command == run.command);
            run.exit.is_none()
                && same.any(|(_, other)| other.line.is_some_and(|line| actor_by_line.get(&line) == Some(&None)))
        };
        let task_actor = run
            .and_then(|run| actor_by_line.get(&run.line?).copied())
            .or_else(|| run.filter(repeats_actorless_task).map(|_| None));
        // Two actors with one command may be started in either order.
        let is_playing =
            |actor: usize| players[actor].iter().any(|other| other.exit.is_none() && other.command == command.line);
        let terminal_actor =
            run.and_then(|run| actor_of_terminal(run.terminal)).filter(|actor| fits(actor) && !is_playing(*actor));
        let by_task = task_actor
            .flatten()
            .filter(fits)
            .map(|actor| terminal_actor.filter(|_| is_playing(actor)).unwrap_or(actor));
        if let (Some(actor), Some(run)) = (by_task, run) {
            terminal_overrides.insert(run.terminal, actor);
        }
        // If the program completed a task that has no actor, do not assign it an actor by its terminal.
        let assignable = run.filter(|_| task_actor != Some(None));
        let by_terminal = || {
            let (id, run) = *runs.get(&assignable?.pid)?;
            let owner = terminal_overrides.get(&run.terminal).copied().or(actor_of_terminal(run.terminal));
            let attempted = progress.task_at(tasks, id).filter(|open| is_misplaced_attempt(run, open, tasks));
            attempted.and_then(|task| actor_of_terminal(task.terminal)).filter(fits).or(owner.filter(fits))
        };
        let has_words = |actor: &Actor| actor.runs.as_ref().is_some_and(|words| command.line.contains(words.as_str()));
        // The command line of `pkill -f WORDS` contains the same words.
        let by_words = || actors.iter().position(has_words).filter(|_| !command.line.starts_with("pkill"));
        // A program also plays the actor whose task another command completed in the same terminal.
        let by_later_task = || {
            let terminal = assignable?.terminal;
            let mut later = runs.values().filter(|(_, other)| other.terminal == terminal);
            later.find_map(|(_, other)| actor_by_line.get(&other.line?).copied().flatten().filter(fits))
        };
        let open = || progress.task_at(tasks, runs.get(&command.pid)?.0);
        let restarted = by_words().filter(|actor| can_restart(&actors[*actor], open()));
        if let Some(actor) = restarted.or(by_task).or_else(by_terminal).or_else(by_words).or_else(by_later_task) {
            players[actor].retain(|earlier| earlier.pid != command.pid);
            players[actor].push(Player::new(command, run.map(|run| run.terminal), by_task.is_some(), behavior));
        }
    }
    actors.iter().zip(&players).map(|(actor, players)| with_command(card(actor, players, lab), &runs, lab)).collect()
}

fn with_command(mut card: ActorCard, runs: &OrderedMap<Pid, (ActionId, &ProgramRun)>, lab: &Lab) -> ActorCard {
    let line = card.pids.last().and_then(|pid| lab.command_text(runs.get(&Pid(*pid))?.1.line?));
    card.command = line.filter(|line| !line.contains([';', '|', '&', '\n'])).map(str::to_owned);
    card
}

fn card(actor: &Actor, players: &[Player<'_>], lab: &Lab) -> ActorCard {
    let mut card = ActorCard::default();
    // A refused attempt may still run after the accepted one has exited.
    let accepted = players.iter().rposition(|player| player.has_done_task).unwrap_or(0);
    let is_refused = |index: usize, player: &Player<'_>| {
        index < accepted && !player.has_done_task && player.terminal.is_some() && has_role(actor, player.behavior)
    };
    // An actor may consist of a client and a service.
    let running = || {
        let all = players.iter().enumerate();
        all.filter(|(index, player)| player.exit.is_none() && !is_refused(*index, player)).map(|(_, player)| player)
    };
    let client = running().rfind(|player| has_role(actor, player.behavior));
    let Some(newest) = client.or(running().next_back()).or(players.last()) else { return card };
    card.pids =
        players.iter().map(|player| player.pid.0).filter(|pid| *pid != newest.pid.0).chain([newest.pid.0]).collect();
    (card.terminal, card.exit) = (newest.terminal, newest.exit);
    let previous = players.iter().rfind(|player| player.pid.0 < newest.pid.0 && has_role(actor, player.behavior));
    card.is_restarted = previous.and_then(|player| player.killed_at).is_some_and(|at| at <= newest.started_at);
    card.is_paused = lab.world().process_info(newest.pid).is_some_and(|info| info.state == ProcessState::Stopped);
    let heartbeats = lab.activity().members().heartbeats().filter(|(_, pid)| card.pids.contains(&pid.0));
    card.heartbeats_us = heartbeats.map(|(at, _)| at.as_micros()).collect();
    let is_caller = |player: &&Player<'_>| player.exit.is_some() && !has_role(actor, player.behavior);
    card.responses = players.iter().filter(is_caller).map(|player| player.behavior.http.last()?.status).collect();
    card.last_error = last_error(newest, lab);
    let is_producer = actor.role == ActorRole::Producer;
    let Some(client) = (if is_producer { &newest.behavior.producer } else { &newest.behavior.consumer }) else {
        return card;
    };
    let setting = |name: &str| {
        client.settings.iter().find(|(key, value)| *key == name && !value.is_empty()).map(|(_, value)| value.clone())
    };
    (card.topics, card.group, card.acks) =
        (client.topics.iter().cloned().collect(), setting("group.id"), setting("acks"));
    let in_effect = client.settings.iter().filter(|(_, value)| !value.is_empty());
    card.settings = in_effect.map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
    if is_producer {
        add_sent(&mut card, newest, lab);
        let quota = |client_id: Option<&str>| lab.client_quota(client_id, "producer_byte_rate");
        card.quota_bytes =
            setting("client.id").and_then(|id| quota(Some(&id))).or_else(|| quota(None)).map(|rate| rate as u64);
        card.bytes_per_second = bytes_per_second(newest, lab);
    } else {
        add_received(&mut card, newest, lab);
    }
    card
}

/// A program that has failed without a Java exception is described by its last error message.
fn last_error(player: &Player<'_>, lab: &Lab) -> Option<(String, Option<String>)> {
    let reports = || lab.activity().diagnostics().iter().rev().filter(|it| it.pid == player.pid);
    let exception = reports().find_map(|it| Some((it.cause.exceptions.last()?.clone(), it.cause.setting)));
    let message = || {
        let line = &reports().next().filter(|_| player.exit == Some(FAILED))?.line;
        let text = line.split_once("ERROR").map_or(line.as_str(), |(_, text)| text);
        Some((text.trim_start_matches([' ', ':']).chars().take(MAX_ERROR_CHARS).collect(), None))
    };
    exception.or_else(message).map(|(error, setting)| (error, setting.map(str::to_owned)))
}

fn add_sent(card: &mut ActorCard, newest: &Player<'_>, lab: &Lab) {
    let batches = card.topics.iter().flat_map(|topic| lab.ledger().acknowledged(topic));
    card.records = batches.filter(|batch| card.pids.contains(&batch.pid.0)).map(|batch| batch.records).sum();
    let acknowledged = lab.activity().record_history().written().iter().rfind(|record| record.pid == newest.pid);
    // With several requests in flight, the latest acknowledgement can be for an earlier record.
    let is_earlier = |value: &String| {
        let sent = &newest.behavior.sent;
        let position = sent.iter().rposition(|sent| sent.value.as_ref() == Some(value));
        lab.activity().records_of(newest.pid) < sent.len() as u64 && position.is_some_and(|at| at + 1 < sent.len())
    };
    let acknowledged = acknowledged.filter(|record| !is_earlier(&record.value));
    card.last_sent = newest.behavior.sent.last().map(|sent| match acknowledged.filter(|record| record.at >= sent.at) {
        Some(record) => (record.value.clone(), true),
        None => (sent.value.clone().unwrap_or_default(), false),
    });
}

/// The acknowledged bytes in each second, up to the program's last request, or to now if it is running. At most the
/// last [`RATE_SECONDS`] seconds are returned.
fn bytes_per_second(player: &Player<'_>, lab: &Lab) -> Vec<u64> {
    let batches = || lab.ledger().acknowledged_to(player.pid).map(|(_, batch)| batch);
    let Some(start) = batches().map(|batch| batch.asked_at).min() else { return Vec::new() };
    let last = batches().map(|batch| batch.asked_at).max().filter(|_| player.exit.is_some()).unwrap_or(lab.now());
    let count = last.millis_since(start) / 1000 + 1;
    let skipped = count.saturating_sub(RATE_SECONDS);
    let mut seconds = vec![0; (count - skipped) as usize];
    for batch in batches() {
        if let Some(index) = (batch.asked_at.millis_since(start) / 1000).checked_sub(skipped) {
            seconds[index as usize] += batch.bytes;
        }
    }
    seconds
}

fn add_received(card: &mut ActorCard, newest: &Player<'_>, lab: &Lab) {
    let starts = &newest.behavior.starts;
    card.start =
        starts.values().next().filter(|_| starts.len() == 1).map(|at| (at.offset, at.offset >= at.high_watermark));
    let limit = record_limit(newest.command);
    card.records = lab.ledger().fetched_by(newest.pid).min(limit as u64);
    let received: Vec<_> = lab
        .activity()
        .record_history()
        .delivered()
        .iter()
        .filter(|record| record.pid == newest.pid)
        .take(limit)
        .collect();
    for record in &received[received.len().saturating_sub(MAX_RECEIVED)..] {
        let mut batches = lab.ledger().acknowledged_in(&record.topic, record.partition);
        let batch = batches.rfind(|batch| batch.base_offset <= record.offset);
        card.received.push(RecordCell {
            offset: record.offset,
            key: record.key.clone(),
            value: (!record.is_tombstone).then(|| record.value.clone()),
            writer: batch.map(|batch| batch.pid.0),
            ..RecordCell::default()
        });
    }
}

#[cfg(test)]
mod tests;
