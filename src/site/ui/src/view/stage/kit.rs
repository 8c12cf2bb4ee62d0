//! The building blocks of all scenes: node icons, records and position flags.
//!
//! Each looks the same in every scene, and every state has a label or a shape as well as a colour.

use super::SceneContext;
use crate::{
    messages::msg,
    model::{key_color, tile::Tile},
    state::{Inspected, action::Action},
    text::{self, stage as words},
};
use ottla_prose::Coloring;
use ottla_view::{ClientCard, NodeState, RecordCell};
use yew::prelude::*;

/// The CSS class for a node's state.
pub fn state_class(state: NodeState) -> &'static str {
    match state {
        NodeState::Running => "is-running",
        NodeState::Paused => "is-paused",
        NodeState::Stopping => "is-stopping",
        NodeState::Down | NodeState::NoPower => "is-down",
    }
}

/// A node's icon: a square with its id. `role` is the CSS class for its role in this context.
pub fn token(s: &SceneContext<'_>, id: i32, role: &'static str) -> Html {
    let state = s.state(id);
    html! {
        <span class={classes!("node", state_class(state), role)} title={msg!(diagram_node_state, node = text::node_name(id), state = text::node_state(state))}>{ id }</span>
    }
}

/// A partition's name, which is abbreviated on narrow screens.
pub fn partition_name(number: i32) -> Html {
    html! { <span class="abbreviated" data-short={msg!(diagram_partition_short, number)}><span class="aside">{ msg!(diagram_partition, number) }</span></span> }
}

/// A click handler that opens the details panel.
pub fn inspect(s: &SceneContext<'_>, what: Inspected) -> Callback<MouseEvent> {
    s.act.reform(move |_: MouseEvent| Action::Inspect(Some(what.clone())))
}

/// A record's size, if its label shows only a tiny part of it.
pub fn large_size(record: &RecordCell) -> String {
    const LARGE_BYTES: u64 = 10_000;
    if record.value_bytes >= LARGE_BYTES { words::size(record.value_bytes) } else { String::new() }
}

/// How a record is drawn.
#[derive(Clone, Debug, Default)]
pub struct Look {
    /// Its CSS classes.
    pub class: Classes,
    /// The process id of the consumer that its status refers to.
    pub by: Option<u32>,
    /// Its status label.
    pub word: String,
    /// Additional `data-place` names.
    pub places: String,
}

impl Look {
    /// The text below the record, for measuring its width. A consumer's flag counts as three characters.
    pub fn written(&self) -> String {
        format!("{}{}", if self.by.is_some() { "   " } else { "" }, self.word)
    }
}

/// The CSS class for a record's colour.
pub fn color(s: &SceneContext<'_>, record: &RecordCell) -> String {
    match s.drawing.color {
        Coloring::Producer => {
            record.writer.and_then(|pid| s.player(pid)).map_or(key_color::class(None).to_owned(), |player| player.hue())
        }
        Coloring::Value => s.picture.marks.value(record.value.as_deref()),
        _ => s.picture.marks.key(record.key.as_deref()),
    }
}

/// A record's text. If the colours tell several producers apart, so does a letter.
pub fn tile(s: &SceneContext<'_>, record: &RecordCell) -> Tile {
    // Real values are long, and often binary.
    if s.is_live() {
        return Tile { heading: None, text: record.offset.to_string(), is_field: false };
    }
    let tile = Tile::new(record, &s.drawing.tiles);
    let has_rival = |index: usize| {
        s.actors.iter().enumerate().any(|(other, actor)| other != index && actor.role == s.actors[index].role)
    };
    let signs = s.drawing.color == Coloring::Producer
        && (tile.is_field || tile.heading.is_none())
        && !s.labels(ottla_prose::Term::Acks);
    match record.writer.and_then(|pid| s.player(pid)).filter(|player| signs && has_rival(player.index)) {
        Some(player) => tile.signed(player.actor.letter(), !s.is_narrow),
        None => tile,
    }
}

/// A record's width in CSS pixels, with `word` below it. `letter` is the width of a character.
pub fn width(s: &SceneContext<'_>, record: &RecordCell, word: &str, letter: f64, is_stacked: bool) -> f64 {
    let (padding, min) = match s.is_staged() {
        true => (8.0, 24.0),
        false => (if letter > 9.0 { 34.0 } else { 22.0 }, 42.0),
    };
    tile(s, record).width(word, letter, padding, is_stacked).max(min)
}

/// A consumer's letter, and the CSS class of its actor's colour.
pub fn letter(s: &SceneContext<'_>, pid: u32) -> (char, Option<String>) {
    if s.is_live() {
        // T is a consumer in the console's terminal.
        return (s.picture.outside_client(pid).and_then(|client| client.letter).unwrap_or('T'), None);
    }
    s.player(pid).map_or((s.picture.marks.letter(pid), None), |player| (player.actor.letter(), Some(player.hue())))
}

/// A record, with its key, value and status label.
pub fn cell(s: &SceneContext<'_>, lane: &str, record: &RecordCell, look: Look) -> Html {
    let Look { class, by, word, places } = look;
    // A lesson's reference to an offset means the leader's record, so a diverged one must not match it.
    let place = if class.contains("is-wrong") && places.contains("mark:o") {
        places.clone()
    } else {
        format!("record:{lane}@{} {places}", record.offset)
    };
    let covered = places.split(' ').any(|place| !place.is_empty() && s.hides(place));
    let Tile { heading, text, is_field } = tile(s, record);
    let on = inspect(s, Inspected::Record(lane.to_owned(), record.offset));
    html! {
        <button type="button" class={classes!("record", color(s, record), class, is_field.then_some("is-field"), covered.then_some("is-covered"))} data-place={place}
            data-record={record.offset.to_string()} title={record.value.clone().unwrap_or_else(|| msg!(details_null).to_owned())} onclick={on}>
            <span class="record-text">
                if let Some(heading) = heading { <i>{ heading }</i> }
                <b>{ text }</b>
            </span>
            if !word.is_empty() {
                <em>if let Some((letter, hue)) = by.map(|pid| letter(s, pid)) { <span class={classes!("flag", "is-small", hue)}>{ letter }</span>{ " " } }{ word }</em>
            }
        </button>
    }
}

/// The flag that marks a consumer's position.
pub fn flag(s: &SceneContext<'_>, client: &ClientCard) -> Html {
    let (letter, hue) = letter(s, client.pid);
    let name = s.player(client.pid).map_or_else(|| name(client), |player| player.actor.name.clone());
    html! { <span class={classes!("flag", hue)} data-reader={client.pid.to_string()} title={msg!(diagram_position_of, name)}>{ letter }</span> }
}

/// A client's display name: its `group.instance.id` if it has one, or else its terminal or command.
pub fn name(client: &ClientCard) -> String {
    if client.pid >= ottla_view::live::FIRST_OUTSIDE_PID {
        return client.command.clone();
    }
    let instance = client.member.as_ref().and_then(|member| member.instance.clone());
    instance.unwrap_or_else(|| words::program(&client.command, client.terminal))
}

/// A client's terminal, if another client has the same name.
pub fn whereabouts(s: &SceneContext<'_>, client: &ClientCard) -> Html {
    let is_double = || s.clients().any(|other| other.pid != client.pid && name(other) == name(client));
    match client.terminal.filter(|_| is_double()) {
        Some(terminal) => html! { <span>{ msg!(diagram_in_terminal, number = terminal + 1) }</span> },
        None => Html::default(),
    }
}

/// The `data-place` names by which a lesson can refer to a client.
pub fn program_places(kind: &str, client: &ClientCard) -> String {
    let by_name = format!("{kind}:{}", ottla_prose::tool(&client.command));
    client.terminal.map_or_else(|| by_name.clone(), |terminal| format!("{kind}:{} {by_name}", terminal + 1))
}
