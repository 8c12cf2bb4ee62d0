//! The client cards around a topic: producers above it, and consumers below it, boxed by group.

use super::{
    SceneContext,
    actor::{self, Player},
    kit::{flag, inspect, name, program_places, whereabouts},
    outside,
};
use crate::model::order::distinct;
use crate::{
    messages::msg,
    model::stage::{is_alone, short},
    state::Inspected,
    text::{stage as words, units::list},
};
use ottla_prose::{ActorRole, Figure, Mark, Term};
use ottla_view::{ClientCard, EndedClient, GroupRow, PositionRow};
use yew::prelude::*;

/// The number of a producer's records that are buffered or in flight.
pub fn waiting(client: &ClientCard) -> u64 {
    client.producer.iter().flat_map(|producer| &producer.partitions).map(|row| row.waiting + row.in_flight).sum()
}

/// The `transactional.id` that a client shares with another running client, if any.
fn shared_transactional_id<'a>(s: &SceneContext<'a>, pid: u32, command: &str) -> Option<&'a str> {
    let mut others = s.clients().filter(|other| other.pid != pid).filter_map(|other| other.producer.as_ref());
    others.find_map(|producer| {
        let (id, _) = producer.transaction.as_ref()?;
        let is_its = |word: &str| word == id || word.rsplit_once('=').is_some_and(|(_, value)| value == id);
        command.split_whitespace().any(is_its).then_some(id.as_str())
    })
}

/// The error with which brokers are rejecting a client's records, if any.
pub fn refusal(s: &SceneContext<'_>, client: &ClientCard) -> Html {
    let Some(error) = &client.refused else { return Html::default() };
    // The usual explanation would be false for an injected error.
    let text = match s.is_live() {
        true => msg!(diagram_rejected, reason = error),
        false => words::refused(error, shared_transactional_id(s, client.pid, &client.command)),
    };
    html! { <span class="refused" data-place="mark:refused">{ text }</span> }
}

/// The error with which the records of an exited producer were rejected.
pub fn last_refusal(s: &SceneContext<'_>, client: &EndedClient) -> Html {
    let error = client.refused.as_deref().unwrap_or_default();
    html! { <span class="refused" data-place="mark:refused">{ words::refused(error, shared_transactional_id(s, client.pid, &client.command)) }</span> }
}

/// A producer that exited because its records were rejected.
fn ended(s: &SceneContext<'_>, client: &EndedClient) -> Html {
    html! {
        <div key={client.pid} class="program is-ended">
            <strong>{ msg!(diagram_producer_stopped, name = words::program(&client.command, client.terminal)) }</strong>
            { last_refusal(s, client) }
        </div>
    }
}

/// A topic's producers that `is_wanted` accepts, and those that exited after being rejected.
pub fn producers(s: &SceneContext<'_>, topic: &str, is_wanted: impl Fn(&ClientCard) -> bool) -> Html {
    let (players, mut others) = (s.cast_of(topic, ActorRole::Producer), s.producers(topic));
    others.retain(|client| is_wanted(client) && s.is_extra(client));
    html! {
        <div class="side writers">
            { for players.iter().map(|player| actor::card(s, *player, topic, players.len() + others.len())) }
            { for others.iter().map(|client| producer_card(s, client)) }
            { for s.refused(topic).filter(|client| s.player(client.pid).is_none() || !s.draws(client.pid)).map(|client| ended(s, client)) }
        </div>
    }
}

/// A producer's card.
pub fn producer_card(s: &SceneContext<'_>, client: &ClientCard) -> Html {
    let waits = waiting(client);
    let mut place = program_places("writer", client);
    if waits > 0 {
        place.push_str(" mark:waiting");
    }
    html! {
        <button type="button" key={client.pid} class={classes!("program", "is-writer", (waits > 0).then_some("is-waiting"))} data-pid={client.pid.to_string()}
            data-place={place} onclick={inspect(s, Inspected::Program(client.pid))}>
            <strong>{ msg!(diagram_producer, name = name(client)) }{ whereabouts(s, client) }</strong>
            if let Some(real) = s.picture.outside_client(client.pid) {
                { outside::identity(client, real) }{ outside::delivery(client) }
            } else {
                if let Some(producer) = client.producer.as_ref().filter(|_| s.labels(Term::Acks)) {
                    <span class="acks"><code>{ words::acks(producer.acks) }</code><span class="aside">{ " " }{ words::acks_about(producer.acks) }</span></span>
                }
                <span class="program-counts">
                    <span class="told">{ words::completed(&short(client.records), client.producer.as_ref().map(|producer| producer.acks)) }</span>
                    if waits > 0 { <span class="waits">{ msg!(diagram_waiting, count = short(waits)) }</span> }
                </span>
            }
            { refusal(s, client) }
        </button>
    }
}

/// The brokers that a consumer fetches from, if they have racks or are the scene's subject.
pub fn sources(s: &SceneContext<'_>, client: &ClientCard, topic: Option<&str>) -> Html {
    let rows = client.positions.iter().filter(|row| topic.is_none_or(|topic| row.topic == topic));
    let ids = distinct(rows.filter_map(|row| row.fetches_from));
    let racks = distinct(ids.iter().filter_map(|id| s.rack(*id)));
    html! {
        if !racks.is_empty() {
            <span class="fetches">{ msg!(diagram_fetches_from, count = ids.len(), brokers = list(&ids), racks = list(&racks)) }</span>
        } else if !ids.is_empty() && s.drawing.figure == Some(Figure::Brokers) && s.labels(Term::Leaders) {
            <span class="fetches">{ msg!(diagram_fetches_from_brokers, count = ids.len(), brokers = list(&ids)) }</span>
        }
    }
}

fn group_of<'a>(s: &SceneContext<'a>, client: &ClientCard) -> Option<&'a GroupRow> {
    s.picture.groups.iter().find(|group| Some(&group.id) == client.group.as_ref()).map(|group| &**group)
}

/// Whether a consumer is a member of a settled group, and has no partition.
pub fn is_idle(s: &SceneContext<'_>, client: &ClientCard) -> bool {
    let is_settled = |group: &GroupRow| group.kind != "share" && group.members.len() > 1 && group.state == "Stable";
    client.positions.is_empty() && group_of(s, client).is_some_and(is_settled)
}

/// The partitions of a topic that a consumer reads, in words.
pub fn assignment(s: &SceneContext<'_>, client: &ClientCard, topic: Option<&str>) -> String {
    let rows = client.positions.iter().filter(|row| topic.is_none_or(|topic| row.topic == topic));
    let mine: Vec<i32> = rows.map(|row| row.partition).collect();
    match client.positions.as_slice() {
        _ if group_of(s, client).is_some_and(|group| group.kind == "share") => msg!(diagram_share_consumer).to_owned(),
        _ if is_idle(s, client) => if s.hides("mark:idle") { "?" } else { msg!(diagram_idle) }.to_owned(),
        _ if mine.is_empty() => msg!(diagram_joining).to_owned(),
        [PositionRow { partition, position: Some(offset), .. }] if s.labels(Term::Positions) => {
            msg!(diagram_assignment_position, partition, offset)
        }
        _ => words::assignment(&mine),
    }
}

/// A consumer's card.
pub fn consumer_card(s: &SceneContext<'_>, client: &ClientCard, topic: Option<&str>) -> Html {
    let idle = is_idle(s, client);
    let mut place = program_places("reader", client);
    if idle {
        place.push_str(" mark:idle");
    }
    let covered = idle && s.hides("mark:idle");
    html! {
        <button type="button" key={client.pid} class={classes!("program", "is-reader", (idle && !covered).then_some("is-idle"))} data-pid={client.pid.to_string()}
            data-place={place} onclick={inspect(s, Inspected::Program(client.pid))}>
            <strong>{ flag(s, client) }{ msg!(diagram_consumer, name = name(client)) }{ whereabouts(s, client) }</strong>
            if let Some(real) = s.picture.outside_client(client.pid) {
                { outside::identity(client, real) }{ outside::assignment(client, topic) }
            } else {
                <span class="reads">{ assignment(s, client, topic) }</span>
                if is_alone(client.group.as_deref()) { <span class="aside">{ msg!(diagram_consumed, count = short(client.records)) }</span> }
            }
            { sources(s, client, topic) }
        </button>
    }
}

/// A topic's consumers, by group.
pub fn consumers(s: &SceneContext<'_>, topic: &str) -> Html {
    let (players, mut clients) = (s.cast_of(topic, ActorRole::Consumer), s.consumers(topic));
    clients.retain(|client| s.is_extra(client));
    let count = players.len() + clients.len();
    let of_player = |player: &Player<'_>| (player.group().map(str::to_owned), actor::card(s, *player, topic, count));
    let of_client = |client: &&ClientCard| {
        (client.group.clone().filter(|group| !is_alone(Some(group))), consumer_card(s, client, Some(topic)))
    };
    let mut groups: Vec<(Option<String>, Vec<Html>)> = Vec::new();
    for (group, card) in players.iter().map(of_player).chain(clients.iter().map(of_client)) {
        let group = group.filter(|_| s.labels(Term::Groups));
        match groups.iter_mut().find(|(other, _)| *other == group) {
            Some((_, members)) => members.push(card),
            None => groups.push((group, vec![card])),
        }
    }
    let group = |(group, members): &(Option<String>, Vec<Html>)| {
        let cards: Html = members.iter().cloned().collect();
        match group {
            None => html! { <div class="loose">{ cards }</div> },
            Some(group) => html! {
                <section class="squad" data-place={format!("group:{group}")} aria-label={msg!(diagram_group, group)}>
                    <h4>{ msg!(diagram_group, group) }{ group_warning(s, group) }</h4><div class="side">{ cards }</div>
                </section>
            },
        }
    };
    html! {
        <div class="side readers">
            { for groups.iter().map(group) }
            if groups.is_empty() && s.marks(Mark::Bookmarks) { { for s.groups().filter(|group| !is_alone(Some(&group.id)) && !has_client(s, group)).filter_map(|group| abandoned(group, topic)) } }
        </div>
    }
}

fn has_client(s: &SceneContext<'_>, group: &GroupRow) -> bool {
    s.clients().any(|client| client.group.as_ref() == Some(&group.id))
}

/// A note for an empty group that has a committed offset in exactly one of the topic's partitions.
fn abandoned(group: &GroupRow, topic: &str) -> Option<Html> {
    let mut places = group.committed.iter().filter(|(name, ..)| name == topic);
    let (Some((.., offset)), None) = (places.next(), places.next()) else { return None };
    Some(html! { <p key={group.id.clone()} class="nobody">{ msg!(diagram_group_empty, group = group.id, offset) }</p> })
}

/// A label shown while a group is rebalancing or has no coordinator.
fn group_warning(s: &SceneContext<'_>, group: &str) -> Html {
    let row = s.picture.groups.iter().find(|row| row.id == group);
    if let Some(row) = row.filter(|_| s.is_live()) {
        return outside::group_state(row);
    }
    let warning = row.and_then(|row| words::group_warning(&row.state));
    warning.map_or_else(Html::default, |warning| html! { <span class="waits">{ " " }{ warning }</span> })
}
