//! The client cards around a topic: producers above it, and consumers below it, boxed by group.

use super::{
    SceneContext,
    actor::{self, ActorView},
    build::{add_button, group_menu},
    kit::{client_name, flag, inspect, program_places, terminal_note},
    real_clients,
};
use crate::model::order::distinct;
use crate::{
    messages::msg,
    model::stage::{abbreviate, is_standalone},
    state::{Inspected, build::Build},
    text::{stage as strings, units::list},
    view::kit::with_names,
};
use ottla_lesson_format::{ActorRole, Mark, Show, Term};
use ottla_view::{ClientCard, ExitedProgram, GroupRow, PositionRow};
use yew::prelude::*;

/// The number of a producer's records that are buffered or in flight.
pub(super) fn pending_records(client: &ClientCard) -> u64 {
    client.producer.iter().flat_map(|producer| &producer.partitions).map(|row| row.waiting + row.in_flight).sum()
}

/// The `transactional.id` that a client shares with another running client, if any.
fn shared_transactional_id<'a>(cx: &SceneContext<'a>, pid: u32, command: &str) -> Option<&'a str> {
    let mut others = cx.clients().filter(|other| other.pid != pid).filter_map(|other| other.producer.as_ref());
    others.find_map(|producer| {
        let (id, _) = producer.transaction.as_ref()?;
        let names_id = |word: &str| word == id || word.rsplit_once('=').is_some_and(|(_, value)| value == id);
        command.split_whitespace().any(names_id).then_some(id.as_str())
    })
}

/// The error with which brokers are rejecting a client's records, if any.
pub(super) fn rejection(cx: &SceneContext<'_>, client: &ClientCard) -> Html {
    let Some(error) = &client.refused else { return Html::default() };
    // The usual explanation would be false for an injected error.
    let text = match cx.is_live() {
        true => msg!(diagram_rejected, reason = error),
        false => strings::rejection(error, shared_transactional_id(cx, client.pid, &client.command)),
    };
    html! { <span class="refused" data-place="mark:refused">{ text }</span> }
}

/// The error with which the records of an exited producer were rejected.
pub(super) fn last_rejection(cx: &SceneContext<'_>, client: &ExitedProgram) -> Html {
    let error = client.refused.as_deref().unwrap_or_default();
    html! { <span class="refused" data-place="mark:refused">{ strings::rejection(error, shared_transactional_id(cx, client.pid, &client.command)) }</span> }
}

/// A producer that exited because its records were rejected.
fn exited_card(cx: &SceneContext<'_>, client: &ExitedProgram) -> Html {
    html! {
        <div key={client.pid} class="program is-ended">
            <strong>{ with_names(&msg!(diagram_producer_stopped, name = strings::program(&client.command, client.terminal)), &[&strings::program(&client.command, client.terminal)]) }</strong>
            { last_rejection(cx, client) }
        </div>
    }
}

/// A topic's producers that `is_wanted` accepts, and those that exited after being rejected.
pub(super) fn producers(cx: &SceneContext<'_>, topic: &str, is_wanted: impl Fn(&ClientCard) -> bool) -> Html {
    let (actors, mut others) = (cx.actors_beside(topic, ActorRole::Producer), cx.producers(topic));
    others.retain(|client| is_wanted(client) && cx.needs_own_card(client));
    html! {
        <div class="side writers">
            { for actors.iter().map(|actor_view| actor::card(cx, *actor_view, topic, actors.len() + others.len())) }
            { for others.iter().map(|client| producer_card(cx, client)) }
            { for cx.rejected_producers(topic).filter(|client| cx.actor_of(client.pid).is_none() || !cx.draws(client.pid)).map(|client| exited_card(cx, client)) }
            { add_button(cx, Build::Producer(topic.to_owned())) }
        </div>
    }
}

fn suspension(cx: &SceneContext<'_>, client: &ClientCard) -> Html {
    html! { if client.is_suspended && cx.is_overview { <b class="waits">{ crate::text::node_state(ottla_view::NodeState::Paused) }</b> } }
}

/// A producer's card.
pub(super) fn producer_card(cx: &SceneContext<'_>, client: &ClientCard) -> Html {
    // On a busy topic, a few records are always on their way, and their label would flicker.
    let usual = client.writes.iter().flat_map(|topic| cx.busy_counts(topic)).map(|row| row.sent_per_s / 2).max();
    let pending = Some(pending_records(client)).filter(|count| Some(*count) > usual).unwrap_or(0);
    let mut place = program_places("producer", client);
    if pending > 0 {
        place.push_str(" mark:waiting");
    }
    html! {
        <button type="button" key={client.pid} class={classes!("program", "is-writer", (pending > 0).then_some("is-waiting"))} data-pid={client.pid.to_string()}
            data-place={place} onclick={inspect(cx, Inspected::Program(client.pid))}>
            <strong>{ with_names(&msg!(diagram_producer, name = client_name(client)), &[&client_name(client)]) }{ terminal_note(cx, client) }</strong>
            if let Some(real) = cx.snapshot.real_client(client.pid) {
                { real_clients::identity(client, real) }{ real_clients::delivery(client) }
            } else {
                if let Some(producer) = client.producer.as_ref().filter(|_| cx.shows_term(Term::Acks)) {
                    <span class="acks"><code>{ strings::acks(producer.acks) }</code><span class="aside">{ " " }{ strings::acks_description(producer.acks) }</span></span>
                }
                <span class="program-counts">
                    <span class="told">{ strings::completed(&abbreviate(client.produced), client.producer.as_ref().map(|producer| producer.acks)) }</span>
                    if pending > 0 { <span class="waits">{ msg!(diagram_waiting, count = abbreviate(pending)) }</span> }
                </span>
            }
            { suspension(cx, client) }{ rejection(cx, client) }
        </button>
    }
}

/// The brokers that a consumer fetches from, if they have racks or are the scene's subject.
pub(super) fn fetch_sources(cx: &SceneContext<'_>, client: &ClientCard, topic: Option<&str>) -> Html {
    let rows = client.positions.iter().filter(|row| topic.is_none_or(|topic| row.topic == topic));
    let ids = distinct(rows.filter_map(|row| row.fetches_from));
    let racks = distinct(ids.iter().filter_map(|id| cx.rack(*id)));
    html! {
        if !racks.is_empty() {
            <span class="fetches">{ msg!(diagram_fetches_from, count = ids.len(), brokers = list(&ids), racks = list(&racks)) }</span>
        } else if !ids.is_empty() && cx.scene.show == Show::Brokers && cx.shows_term(Term::Leaders) {
            <span class="fetches">{ msg!(diagram_fetches_from_brokers, count = ids.len(), brokers = list(&ids)) }</span>
        }
    }
}

fn group_of<'a>(cx: &SceneContext<'a>, client: &ClientCard) -> Option<&'a GroupRow> {
    cx.snapshot.groups.iter().find(|group| Some(&group.id) == client.group.as_ref()).map(|group| &**group)
}

/// Whether a consumer has no partition although its group is stable and has other members. Members of share groups
/// never count as idle.
pub(super) fn is_idle(cx: &SceneContext<'_>, client: &ClientCard) -> bool {
    // The group is still stable while a new consumer's request to join is on its way.
    let has_joined = |group: &GroupRow| client.member.as_ref().is_some_and(|it| it.generation >= group.generation);
    let is_stable = |group: &GroupRow| {
        group.kind != "share" && group.members.len() > 1 && group.state == "Stable" && has_joined(group)
    };
    // A moment can show the time in which the assignments are still on their way.
    let has_assignments =
        cx.moments().is_none() || cx.clients().any(|it| it.group == client.group && !it.positions.is_empty());
    client.positions.is_empty() && has_assignments && group_of(cx, client).is_some_and(is_stable)
}

/// Describes the partitions of a topic that are assigned to a consumer.
pub(super) fn assignment(cx: &SceneContext<'_>, client: &ClientCard, topic: Option<&str>) -> String {
    let rows = client.positions.iter().filter(|row| topic.is_none_or(|topic| row.topic == topic));
    let partitions: Vec<i32> = rows.map(|row| row.partition).collect();
    // An ordinary consumer can name a share group, but never joins it.
    let is_sharing = client.member.is_none() && group_of(cx, client).is_some_and(|group| group.kind == "share");
    match client.positions.as_slice() {
        _ if is_sharing => msg!(diagram_share_consumer).to_owned(),
        _ if is_idle(cx, client) => if cx.hides("mark:idle") { "?" } else { msg!(diagram_idle) }.to_owned(),
        _ if partitions.is_empty() => msg!(diagram_joining).to_owned(),
        [PositionRow { partition, position: Some(offset), .. }] if cx.shows_term(Term::Positions) => {
            msg!(diagram_assignment_position, partition, offset)
        }
        _ => strings::assignment(&partitions),
    }
}

/// A consumer's card.
pub(super) fn consumer_card(cx: &SceneContext<'_>, client: &ClientCard, topic: Option<&str>) -> Html {
    let idle = is_idle(cx, client);
    let mut place = program_places("consumer", client);
    if idle {
        place.push_str(" mark:idle");
    }
    let is_hidden = idle && cx.hides("mark:idle");
    html! {
        <button type="button" key={client.pid} class={classes!("program", "is-reader", (idle && !is_hidden).then_some("is-idle"))} data-pid={client.pid.to_string()}
            data-place={place} onclick={inspect(cx, Inspected::Program(client.pid))}>
            <strong>{ flag(cx, client) }{ with_names(&msg!(diagram_consumer, name = client_name(client)), &[&client_name(client)]) }{ terminal_note(cx, client) }</strong>
            if let Some(real) = cx.snapshot.real_client(client.pid) {
                { real_clients::identity(client, real) }{ real_clients::assignment(client, topic) }
            } else {
                <span class="reads">{ assignment(cx, client, topic) }</span>
                if is_standalone(client.group.as_deref()) { <span class="aside">{ msg!(diagram_consumed, count = abbreviate(client.records.saturating_sub(client.produced))) }</span> }
            }
            { suspension(cx, client) }{ fetch_sources(cx, client, topic) }
        </button>
    }
}

/// A topic's consumers, by group.
pub(super) fn consumers(cx: &SceneContext<'_>, topic: &str) -> Html {
    let (actors, mut clients) = (cx.actors_beside(topic, ActorRole::Consumer), cx.consumers(topic));
    clients.retain(|client| cx.needs_own_card(client));
    let count = actors.len() + clients.len();
    let actor_entry = |actor_view: &ActorView<'_>| {
        (actor_view.group().map(str::to_owned), actor::card(cx, *actor_view, topic, count))
    };
    let client_entry = |client: &&ClientCard| {
        (client.group.clone().filter(|group| !is_standalone(Some(group))), consumer_card(cx, client, Some(topic)))
    };
    let mut groups: Vec<(Option<String>, Vec<Html>)> = Vec::new();
    for (group, card) in actors.iter().map(actor_entry).chain(clients.iter().map(client_entry)) {
        let group = group.filter(|_| cx.shows_term(Term::Groups));
        match groups.iter_mut().find(|(other, _)| *other == group) {
            Some((_, members)) => members.push(card),
            None => groups.push((group, vec![card])),
        }
    }
    let stopped = cx.groups().filter(|group| cx.can_build && !is_standalone(Some(&group.id)) && !has_client(cx, group));
    for group in stopped.filter(|group| group.committed.iter().any(|(name, ..)| name == topic)) {
        groups.push((Some(group.id.clone()), vec![html! { <p class="nobody">{ msg!(build_no_consumer) }</p> }]));
    }
    let group = |(group, members): &(Option<String>, Vec<Html>)| {
        let cards: Html = members.iter().cloned().collect();
        match group {
            None => html! { <div class="loose">{ cards }</div> },
            Some(group) => html! {
                <section class="squad" data-place={format!("group:{group}")} aria-label={msg!(diagram_group, group)}>
                    <h3>{ with_names(&msg!(diagram_group, group), &[group]) }{ group_warning(cx, group) }{ super::tiles::read_rate(cx, topic, group) }{ group_menu(cx, group) }</h3>
                    <div class="side">{ cards }{ add_button(cx, Build::Consumer(group.clone())) }</div>
                </section>
            },
        }
    };
    html! {
        <div class="side readers">
            { for groups.iter().map(group) }
            if groups.is_empty() && cx.shows_mark(Mark::CommittedOffsets) { { for cx.groups().filter(|group| !is_standalone(Some(&group.id)) && !has_client(cx, group)).filter_map(|group| empty_group_note(group, topic)) } }
            { add_button(cx, Build::Group(topic.to_owned())) }
        </div>
    }
}

fn has_client(cx: &SceneContext<'_>, group: &GroupRow) -> bool {
    cx.clients().any(|client| client.group.as_ref() == Some(&group.id))
}

/// A note for an empty group that has a committed offset in exactly one of the topic's partitions.
fn empty_group_note(group: &GroupRow, topic: &str) -> Option<Html> {
    let mut commits = group.committed.iter().filter(|(name, ..)| name == topic);
    let (Some((.., offset)), None) = (commits.next(), commits.next()) else { return None };
    Some(
        html! { <p key={group.id.clone()} class="nobody">{ with_names(&msg!(diagram_group_empty, group = group.id, offset), &[&group.id]) }</p> },
    )
}

/// A label shown while a group is rebalancing or has no coordinator. The live page always shows the group's state instead.
fn group_warning(cx: &SceneContext<'_>, group: &str) -> Html {
    let row = cx.snapshot.groups.iter().find(|row| row.id == group);
    if let Some(row) = row.filter(|_| cx.is_live()) {
        return real_clients::group_state(row);
    }
    let warning = row.and_then(|row| strings::group_warning(&row.state));
    warning.map_or_else(Html::default, |warning| html! { <span class="waits">{ " " }{ warning }</span> })
}
