//! The cards of a lesson's actors. An actor is drawn before its program starts, and stays after it exits.

use super::{
    SceneContext,
    kit::{color, inspect, program_places},
    program::{assignment, is_idle, last_refusal, refusal, sources, waiting},
};
use crate::{
    messages::msg,
    model::{
        chips::{chip, hue},
        stage::{is_alone, label, short},
        tile::Tile,
    },
    state::Inspected,
};
use ottla_prose::{Actor, ActorRole, Coloring, Term};
use ottla_view::{ActorCard, ClientCard, RecordCell};
use yew::prelude::*;

/// The width of a character in a received record, and the padding and gap of such a record, in CSS pixels.
const LETTER: f64 = 7.3;
const PADDING: f64 = 11.0;
/// The same on a phone.
const NARROW_LETTER: f64 = 6.7;
const NARROW_PADDING: f64 = 7.0;
/// The padding and gap of a card, and its largest width, in CSS pixels.
const CARD_PADDING: f64 = 42.0;
const MAX_CARD_WIDTH: f64 = 820.0;
/// The room for records in the card of a group member. Five such cards fit in a row.
const MEMBER_ROOM: Room = Room { width: 128.0, has_two_rows: false };

/// The room for received records in a card.
#[derive(Clone, Copy)]
struct Room {
    /// In CSS pixels.
    width: f64,
    has_two_rows: bool,
}

impl Room {
    fn new(s: &SceneContext<'_>, neighbours: usize) -> Room {
        match neighbours {
            // On a phone, two cards are stacked if their records need the width.
            ..=2 if s.is_narrow => Room { width: s.width - CARD_PADDING, has_two_rows: neighbours < 2 },
            _ => {
                let width = ((s.width - 48.0) / neighbours.max(1) as f64).min(MAX_CARD_WIDTH) - CARD_PADDING;
                Room { width, has_two_rows: false }
            }
        }
    }
}

/// An actor and what it has done.
#[derive(Clone, Copy)]
pub struct Player<'a> {
    /// Its index in the lesson.
    pub index: usize,
    /// Its name and role.
    pub actor: &'a Actor,
    /// What it has done.
    pub card: &'a ActorCard,
}

impl Player<'_> {
    /// Its chip.
    pub fn chip(&self) -> Html {
        Html::from_html_unchecked(chip(self.index, self.actor).into())
    }

    /// The CSS class of its colour.
    pub fn hue(&self) -> String {
        hue(self.index)
    }

    /// Its group, unless a console tool generated that.
    pub fn group(&self) -> Option<&str> {
        self.card.group.as_deref().filter(|group| !is_alone(Some(group)))
    }
}

impl<'a> SceneContext<'a> {
    /// All of the lesson's actors.
    pub fn players(&self) -> impl Iterator<Item = Player<'a>> + use<'a> {
        let both = self.actors.iter().zip(self.picture.actors.iter()).enumerate();
        both.map(|(index, (actor, card))| Player { index, actor, card })
    }

    /// The actor that a process plays.
    pub fn player(&self, pid: u32) -> Option<Player<'a>> {
        self.players().find(|player| player.card.pids.contains(&pid))
    }

    /// The actors that the step draws.
    pub fn cast(&self) -> Vec<Player<'a>> {
        let is_drawn = |player: &Player<'_>| match &self.drawing.actors {
            Some(names) => names.contains(&player.actor.name),
            None => !player.card.pids.is_empty(),
        };
        self.players().filter(is_drawn).collect()
    }

    /// Whether a process is drawn, as itself or as an actor.
    pub fn draws(&self, pid: u32) -> bool {
        self.player(pid).is_none_or(|player| self.cast().iter().any(|drawn| drawn.index == player.index))
    }

    /// Whether a client gets a card of its own. It does unless it is an actor's newest program, or its actor is not drawn.
    pub fn is_extra(&self, client: &ClientCard) -> bool {
        self.draws(client.pid)
            && self.player(client.pid).is_none_or(|player| player.card.pids.last() != Some(&client.pid))
    }

    /// The drawn actors with this role that belong beside a topic.
    pub fn cast_of(&self, topic: &str, role: ActorRole) -> Vec<Player<'a>> {
        let topics = self.topics();
        let is_drawn =
            |name: &&String| topics.iter().any(|topic| topic.name == **name) || self.scene.topics.contains(name);
        let is_beside = |player: &Player<'_>| match player.card.topics.iter().any(|name| is_drawn(&name)) {
            true => player.card.topics.iter().any(|name| name == topic),
            false => {
                let first = self.scene.topics.first().or(topics.first().map(|topic| &topic.name));
                player.actor.topic.as_ref().filter(is_drawn).or(first).is_some_and(|name| name == topic)
            }
        };
        self.cast().into_iter().filter(|player| player.actor.role == role && is_beside(player)).collect()
    }
}

/// Whether an actor's program is running, or how it ended.
pub fn state(s: &SceneContext<'_>, player: Player<'_>, has_run: bool) -> Html {
    let (class, word) = match player.card.exit {
        _ if !has_run && s.outlines(&player.actor.place()) => {
            return html! { <span class="goal-badge">{ msg!(actor_goal) }</span> };
        }
        // A service that is not a Kafka client has exited.
        Some(_) if !has_run && player.card.topics.is_empty() && player.actor.role == ActorRole::Consumer => {
            ("is-bad", msg!(actor_down))
        }
        _ if !has_run && (player.card.exit.is_none() || !player.card.topics.is_empty()) => {
            ("", msg!(actor_not_started))
        }
        None if player.card.is_paused => ("is-paused", msg!(actor_paused)),
        None => ("is-running", msg!(actor_running)),
        Some(0 | 130 | 143) => ("", msg!(actor_exited)),
        Some(137) => ("is-bad", msg!(actor_crashed)),
        Some(_) => ("is-bad", msg!(actor_failed)),
    };
    html! { <span class={classes!("actor-state", class)}>{ word }</span> }
}

/// An actor's card beside a topic. `neighbours` is the number of cards in its row, itself included.
pub fn card(s: &SceneContext<'_>, player: Player<'_>, topic: &str, neighbours: usize) -> Html {
    let Player { actor, card, .. } = player;
    let (pid, is_producer) = (card.pids.last().copied(), actor.role == ActorRole::Producer);
    let client = s.clients().find(|client| Some(client.pid) == pid);
    let is_here = card.topics.iter().any(|name| name == topic);
    let has_run = is_here || (pid.is_some() && card.exit.is_none());
    let waits = client.is_some_and(|client| waiting(client) > 0);
    let is_idle = client.is_some_and(|client| is_idle(s, client)) && !s.hides("mark:idle");
    let places = [
        Some(actor.place()),
        client.map(|client| program_places(if is_producer { "writer" } else { "reader" }, client)),
        waits.then(|| "mark:waiting".to_owned()),
        is_idle.then(|| "mark:idle".to_owned()),
    ];
    let class = classes!(
        "program",
        "is-actor",
        if is_producer { "is-writer" } else { "is-reader" },
        waits.then_some("is-waiting"),
        is_idle.then_some("is-idle"),
        (!is_here).then_some("is-absent"),
        (!has_run && s.outlines(&actor.place())).then_some("is-goal"),
    );
    let room = Room::new(s, neighbours);
    html! {
        <button type="button" key={actor.name.clone()} {class} data-pid={pid.map(|pid| pid.to_string())} disabled={client.is_none()}
            data-place={places.into_iter().flatten().collect::<Vec<_>>().join(" ")} onclick={pid.map(|pid| inspect(s, Inspected::Program(pid)))}>
            <span class="actor-head">
                { player.chip() }
                if let Some(acks) = card.acks.as_ref().filter(|_| is_here && s.labels(Term::Acks)) { <code>{ "acks=" }{ acks }</code> }
                { state(s, player, has_run) }
            </span>
            if !is_here {
                <span class="actor-line">{ absent(player, has_run) }</span>
            } else if is_producer {
                { sent(s, player, waits) }{ for client.map(|client| refusal(s, client)) }
                { for s.refused(topic).filter(|ended| Some(ended.pid) == pid).map(|ended| last_refusal(s, ended)) }
            } else if let Some(to) = output(s, topic) {
                <span class="actor-line">{ crate::text::units::capitalized(&msg!(diagram_processor, from = topic, to)) }</span>
                if lacks_commit(s, player) { <b class="actor-line">{ msg!(actor_no_commit) }</b> }
            } else {
                { received(s, player, client.map(|client| (client, topic)), room) }
                { for client.map(|client| sources(s, client, Some(topic))) }
                if lacks_commit(s, player) { <b class="actor-line">{ msg!(actor_no_commit) }</b> }
            }
        </button>
    }
}

/// Whether the scene marks committed offsets, and the actor's group has none.
fn lacks_commit(s: &SceneContext<'_>, player: Player<'_>) -> bool {
    let has_commit = |id: &str| s.picture.groups.iter().any(|group| group.id == id && !group.committed.is_empty());
    s.marks(ottla_prose::Mark::Bookmarks) && player.group().is_some_and(|id| !has_commit(id))
}

/// The topic that the consumers of `topic` produce to, if the scene is a pipeline. That topic shows what they did.
fn output<'a>(s: &SceneContext<'a>, topic: &str) -> Option<&'a str> {
    match &s.scene.topics[..] {
        [from, to, ..] if from == topic && s.scene.show == ottla_prose::Show::Transactions => Some(to.as_str()),
        _ => None,
    }
}

/// The role of an actor that has not used the topic, or the topic that it uses instead.
fn absent(player: Player<'_>, has_run: bool) -> String {
    match player.card.topics.first().filter(|_| has_run) {
        Some(topic) => msg!(actor_other_topic, topic),
        None if player.actor.role == ActorRole::Producer => msg!(actor_producer).to_owned(),
        None => msg!(actor_consumer).to_owned(),
    }
}

/// A producer's count, or the state of its last record if the step is about acknowledgements.
fn sent(s: &SceneContext<'_>, player: Player<'_>, waits: bool) -> Html {
    let card = player.card;
    let Some((value, is_acknowledged)) = card.last_sent.as_ref().filter(|_| s.labels(Term::Acks)) else {
        return html! { <span class="actor-line">{ msg!(actor_sent, count = card.records, shown = short(card.records)) }</span> };
    };
    let (class, word) = match card.acks.as_deref() {
        Some("0") => ("", msg!(actor_unanswered)),
        _ if waits => ("waits", msg!(actor_waiting)),
        _ if *is_acknowledged => ("told", msg!(actor_acknowledged)),
        _ => ("bad", msg!(actor_not_acknowledged)),
    };
    html! { <span class="actor-line"><code>{ label(value) }</code><span {class}>{ word }</span></span> }
}

/// A group member's assignment, and the newest records that it received from those partitions.
fn assigned(s: &SceneContext<'_>, player: Player<'_>, client: &ClientCard, topic: &str) -> Html {
    let is_assigned = |record: &&RecordCell| {
        let logs = s.picture.brokers.iter().flat_map(|broker| &broker.replicas).filter(|log| log.topic == topic);
        logs.filter(|log| client.positions.iter().any(|row| row.topic == topic && row.partition == log.partition))
            .flat_map(|log| &log.cells)
            .any(|cell| (cell.offset, &cell.key) == (record.offset, &record.key))
    };
    let records: Vec<RecordCell> = player.card.received.iter().filter(is_assigned).cloned().collect();
    html! {
        <>
            <span class="actor-line">{ assignment(s, client, Some(topic)) }</span>
            if !is_idle(s, client) { { newest(s, &records, player.card.records, MEMBER_ROOM) } }
        </>
    }
}

/// A consumer's assignment, or where it started and the records that it received.
fn received(s: &SceneContext<'_>, player: Player<'_>, client: Option<(&ClientCard, &str)>, room: Room) -> Html {
    let card = player.card;
    if let Some((client, topic)) =
        client.filter(|_| s.labels(Term::Groups) && !s.labels(Term::Positions) && player.group().is_some())
    {
        return assigned(s, player, client, topic);
    }
    let count = msg!(actor_received, count = card.records, shown = short(card.records));
    let line = match card.start.filter(|_| s.labels(Term::Offsets)) {
        // A group member starts at its committed offset, even if that happens to be the end.
        Some((offset, true)) if offset > 0 && player.group().is_none() => msg!(actor_started_at_end, count),
        Some((offset, _)) => msg!(actor_started_at, offset, count),
        None => crate::text::units::capitalized(&count),
    };
    html! { <><span class="actor-line">{ line }</span>{ newest(s, &card.received, card.records, room) }</> }
}

/// As many of the newest records as fit in `room`. `total` also counts those that are not in `records`.
fn newest(s: &SceneContext<'_>, records: &[RecordCell], total: u64, room: Room) -> Html {
    let text = |record: &RecordCell| match Tile::new(record, &s.drawing.tiles) {
        Tile { heading: Some(key), text, is_field: false } if s.drawing.color != Coloring::Producer => {
            format!("{key}:{text}")
        }
        tile => tile.text,
    };
    let (letter, padding) = if s.is_narrow { (NARROW_LETTER, NARROW_PADDING) } else { (LETTER, PADDING) };
    // The rows that these records need, after an ellipsis if earlier ones are left out.
    let rows = |shown: &[RecordCell]| {
        let (mut rows, mut used) = (1, if (shown.len() as u64) < total { 2.0 * padding } else { 0.0 });
        for width in shown.iter().map(|record| text(record).chars().count() as f64 * letter + padding) {
            (rows, used) = if used + width > room.width { (rows + 1, width) } else { (rows, used + width) };
        }
        rows
    };
    let mut tails = (0..records.len()).map(|start| &records[start..]);
    let shown = tails.find(|tail| rows(tail) <= 1 + usize::from(room.has_two_rows)).unwrap_or_default();
    let is_complete = shown.len() as u64 >= total;
    html! {
        <span class={classes!("received", room.has_two_rows.then_some("is-wrapped"))}>
            if !is_complete && !shown.is_empty() { <span>{ "\u{2026}" }</span> }
            { for shown.iter().map(|record| html! { <span class={color(s, record)}>{ text(record) }</span> }) }
        </span>
    }
}
